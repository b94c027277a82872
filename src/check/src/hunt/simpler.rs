//! What counts as simpler when a scenario is shrunk.

use core::iter;

use model::chunks::AnyConfig as _;
use model::op::{Admin, Op};
use model::scenario::Scheduled;
use model::settings::{FieldRef, ListKind, Table};
use registry::Scenario;
use sim::{Action, Change, ProcessId, Target, Targets};

use super::panics::caught;

/// Actions that are simpler than this one and may do as well, the simplest first. Each is simpler by a measure that
/// only falls (fewer directions cut, fewer members, a process instead of a part, fewer things changed), so that
/// replacing again and again ends.
pub(super) fn simpler(action: &Action<Op>, servers: usize) -> Vec<Action<Op>> {
    let mut found = with_processes(action, servers);
    match action {
        Action::Partition { groups } => {
            found.extend(pairs(groups).map(|(from, to)| Action::Cut { from, to, both: true }));
            found.extend(smaller(groups).map(|groups| Action::Partition { groups }));
        }
        Action::PartitionOneWay { groups } => {
            found.extend(pairs(groups).map(|(from, to)| Action::Cut { from, to, both: false }));
            found.extend(smaller(groups).map(|groups| Action::PartitionOneWay { groups }));
        }
        Action::Isolate(who) => {
            let others = (0..servers).filter_map(|id| u8::try_from(id).ok()).map(|id| Target::Process(ProcessId(id)));
            let others = others.filter(|other| other != who);
            found.extend(others.map(|to| Action::Cut { from: who.clone(), to, both: true }));
        }
        Action::Cut { from, to, both: true } => {
            found.push(Action::Cut { from: from.clone(), to: to.clone(), both: false });
            found.push(Action::Cut { from: to.clone(), to: from.clone(), both: false });
        }
        Action::CrashTorn { who, .. } => found.push(Action::Crash(who.clone())),
        Action::DelayMessage { pick, .. } => found.push(Action::DropMessage(pick.clone())),
        Action::Shape { from, to, both, change: Some(change) } => {
            let shape = |change, both| Action::Shape { from: from.clone(), to: to.clone(), both, change: Some(change) };
            found.extend(smaller_change(change).into_iter().map(|change| shape(change, *both)));
            if *both {
                found.push(shape(*change, false));
            }
        }
        Action::Request { to, op: Op::Append { key, value } | Op::Cas { key, value, .. } } => {
            let op = Op::Put { key: key.clone(), value: value.clone() };
            found.push(Action::Request { to: to.clone(), op });
        }
        Action::Cut { .. } | Action::Heal { .. } | Action::HealAll | Action::Shape { .. } => {}
        Action::Crash(_) | Action::Restart(_) | Action::Wipe(_) | Action::Pause(_) | Action::Resume(_) => {}
        Action::SetFsync { .. } | Action::Slow { .. } | Action::SetClock { .. } | Action::Expire { .. } => {}
        Action::DropMessage(_) | Action::DuplicateMessage(_) | Action::Request { .. } => {}
    }
    found
}

/// The action with each process in the place of a part that it means, for actions that mean one.
fn with_processes(action: &Action<Op>, servers: usize) -> Vec<Action<Op>> {
    let Targets::Process(Target::Role { .. }) = action.targets() else { return Vec::new() };
    let named = |id| action.clone().map_targets(|_| Some(ProcessId(id).into()), |op| Some(op.clone()));
    (0..).take(servers).filter_map(named).collect()
}

/// The pairs of members of different groups.
fn pairs(groups: &[Vec<Target>]) -> impl Iterator<Item = (Target, Target)> {
    groups.iter().enumerate().flat_map(move |(place, group)| {
        let later = groups[place + 1..].iter().flatten();
        later.flat_map(move |to| group.iter().map(move |from| (from.clone(), to.clone())))
    })
}

/// The groups with one member less, as long as there are two with somebody in them.
fn smaller(groups: &[Vec<Target>]) -> impl Iterator<Item = Vec<Vec<Target>>> {
    let members = groups.iter().enumerate().flat_map(|(group, members)| (0..members.len()).map(move |at| (group, at)));
    let less = members.map(move |(group, at)| {
        let mut groups = groups.to_vec();
        groups[group].remove(at);
        groups.retain(|group| !group.is_empty());
        groups
    });
    less.filter(|groups| groups.len() >= 2)
}

/// The change with one thing less, as long as something changes.
fn smaller_change(change: &Change) -> Vec<Change> {
    let less = [
        Change { latency: None, ..*change },
        Change { loss: None, ..*change },
        Change { duplication: None, ..*change },
        Change { reordering: None, ..*change },
    ];
    less.into_iter().filter(|less| less != change && *less != Change::default()).collect()
}

/// The scenario without this process: what it did or what was done to it goes, and those after it move up. `None` if
/// the scenario can't be run without it, or if another name would change its role.
pub(super) fn without(scenario: &Scenario, gone: ProcessId) -> Option<Scenario> {
    let mut less = scenario.clone();
    match gone.index().checked_sub(scenario.nodes.len()) {
        Some(client) => drop(less.clients.remove(client)),
        None if scenario.protocol.fault_search_profile(scenario.nodes.len()).node_exempt_from_shrinking
            == Some(gone) =>
        {
            return None;
        }
        None => drop(less.nodes.remove(gone.index())),
    }
    let move_up = MoveUp { gone };
    for client in &mut less.clients {
        let was_near_some = !client.linked_servers.is_empty();
        client.linked_servers = move_up.all(&client.linked_servers);
        // Near nobody would mean near everybody.
        if was_near_some && client.linked_servers.is_empty() {
            return None;
        }
    }
    less.network.links.retain(|(from, to, _)| *from != gone && *to != gone);
    for (from, to, _) in &mut less.network.links {
        (*from, *to) = (move_up.one(*from)?, move_up.one(*to)?);
    }
    move_up.settings(less.protocol.settings()?, scenario.nodes.len())?;
    less.script = scenario.script.iter().filter_map(|scheduled| move_up.scheduled(scheduled)).collect();
    less.validate().ok()?;
    let mut kept = roles(scenario)?;
    kept.remove(gone.index());
    (roles(&less)? == kept).then_some(less)
}

/// What each process is at the start, by id: its role, its epoch (which may stand for its region), and what the settings
/// give to its position.
fn roles(scenario: &Scenario) -> Option<Vec<(&'static str, u64, u64)>> {
    let view = caught(|| scenario.start().map(|run| run.brief_view())).ok()?.ok()?;
    let by_position = scenario
        .protocol
        .fault_search_profile(scenario.nodes.len())
        .settings_fingerprint_by_process
        .into_iter()
        .chain(iter::repeat(0));
    let all =
        view.nodes.iter().map(|node| (node.role_name, node.epoch)).chain(view.clients.iter().map(|_| ("Client", 0)));
    Some(all.zip(by_position).map(|((role, epoch), given)| (role, epoch, given)).collect())
}

/// Numbers of processes after one of them has gone.
struct MoveUp {
    gone: ProcessId,
}

impl MoveUp {
    fn one(&self, id: ProcessId) -> Option<ProcessId> {
        match id.cmp(&self.gone) {
            core::cmp::Ordering::Less => Some(id),
            core::cmp::Ordering::Equal => None,
            core::cmp::Ordering::Greater => Some(ProcessId(id.0 - 1)),
        }
    }

    fn all(&self, ids: &[ProcessId]) -> Vec<ProcessId> {
        ids.iter().filter_map(|id| self.one(*id)).collect()
    }

    /// Renumbers the nodes that a table names, of which there were so many. `None` if it is about the one that has gone.
    fn settings(&self, table: &mut dyn Table, nodes: usize) -> Option<()> {
        for place in table.fields() {
            match place {
                FieldRef::Node(id) => *id = self.one(*id)?,
                FieldRef::OptionalNode(id) => *id = id.and_then(|id| self.one(id)),
                FieldRef::Nodes(ids) => *ids = self.all(ids),
                FieldRef::Table(table) => self.settings(table, nodes)?,
                FieldRef::List(list, kind) => {
                    let count = list.items().len();
                    for nth in (0..count).rev() {
                        let its_own =
                            matches!(kind, ListKind::OnePerDeclaredNode(_)) && self.gone.index() + count == nodes + nth;
                        if its_own || self.settings(list.items()[nth], nodes).is_none() {
                            list.remove(nth);
                        }
                    }
                }
                FieldRef::Switch(_) | FieldRef::Choice(_) | FieldRef::Name(_) | FieldRef::Custom(_) => {}
                FieldRef::Period(_) | FieldRef::OptionalPeriod(_) | FieldRef::Range(_) | FieldRef::Duration(..) => {}
                FieldRef::Share(_) | FieldRef::Latency(_) => {}
                FieldRef::Number(..) | FieldRef::OptionalNumber(..) | FieldRef::NodeCount(_) => {}
                FieldRef::Drift(_) | FieldRef::Number64(..) | FieldRef::Numbers(..) | FieldRef::Lines(..) => {}
            }
        }
        Some(())
    }

    fn target(&self, target: &Target) -> Option<Target> {
        match target {
            Target::Process(id) => self.one(*id).map(Target::Process),
            Target::Role { .. } => Some(target.clone()),
        }
    }

    fn op(&self, op: &Op) -> Option<Op> {
        let Op::Admin(admin) = op else { return Some(op.clone()) };
        let admin = match admin {
            Admin::TransferLeader(id) => Admin::TransferLeader(self.one(*id)?),
            Admin::AddLearner(id) => Admin::AddLearner(self.one(*id)?),
            Admin::AddVoter(id) => Admin::AddVoter(self.one(*id)?),
            Admin::Remove(id) => Admin::Remove(self.one(*id)?),
            Admin::Reconfigure(voters) => {
                Admin::Reconfigure(Some(self.all(voters)).filter(|voters| !voters.is_empty())?)
            }
            Admin::CompactLog => Admin::CompactLog,
            Admin::TargetedByRole(about, whom) => {
                let left: Vec<Target> = whom.iter().filter_map(|target| self.target(target)).collect();
                Admin::TargetedByRole(*about, Some(left).filter(|left| !left.is_empty())?)
            }
        };
        Some(Op::Admin(admin))
    }

    fn scheduled(&self, scheduled: &Scheduled) -> Option<Scheduled> {
        let (at, by) = (scheduled.at, scheduled.by);
        let action = scheduled.action.clone().map_targets(|target| self.target(target), |op| self.op(op))?;
        Some(Scheduled { at, by, action })
    }
}
