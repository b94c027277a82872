//! The history of a cluster's members: each command, crash and cut, with the voters that it left.

use model::Op;
use model::collections::members::Members;
use model::op::Admin;
use model::view::{CutSpan, EventKind, Role, Status, TimelineMark};
use sim::{Action, ProcessId, Span, Time};

use crate::lab::snapshot::Snapshot;
use crate::lab::state::LabState;
use crate::stage::timeline::band::commit_stalls;

/// A leader learns that a new voter is behind from its first response, which takes at most this long.
const FIRST_RESPONSE_MAX: Span = Span::from_millis(500);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Change {
    #[default]
    Start,
    AddVoter(ProcessId),
    AddLearner(ProcessId),
    Promote(ProcessId),
    Remove(ProcessId),
    /// Any other change of the voters, such as either half of a joint consensus.
    Reconfigure,
    HandOver(ProcessId),
    Becomes(ProcessId, Status),
    CatchesUp(ProcessId),
    /// The election that follows the loss of a leader.
    Elected(ProcessId),
    Cut,
    /// The end of a cut.
    Heal,
    /// The repair of some links, which leaves a cut in force.
    HealLinks,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Step {
    pub at: Time,
    pub change: Change,
    /// Whether it is a command that was refused, and so changed nothing.
    pub is_refused: bool,
    pub voters: Members,
    pub learners: Members,
    /// The servers that are neither down nor paused.
    pub running: Members,
    /// The running servers that the best-connected voter can't reach.
    pub cut_off: Members,
    /// Whether a voter that is running and not cut off was the leader.
    pub has_leader: bool,
    /// The new voter that is running, but that writes have to wait for.
    pub behind: Option<ProcessId>,
    /// How long no leader could commit, from this step until the next that wasn't refused.
    pub stall: Span,
    /// Whether no leader could commit when it began.
    pub begins_stalled: bool,
    /// Whether it is the latest step, and no leader can commit yet.
    pub is_waiting: bool,
}

impl Step {
    pub(super) fn is_server_ready(&self, id: ProcessId) -> bool {
        self.running.contains(id) && !self.cut_off.contains(id) && self.behind != Some(id)
    }

    pub(super) fn ready_voter_count(&self) -> u8 {
        self.voters.iter().map(|id| u8::from(self.is_server_ready(id))).sum()
    }

    pub(super) fn majority_size(&self) -> u8 {
        self.voters.len() / 2 + 1
    }

    pub(super) fn lacks_majority(&self) -> bool {
        self.ready_voter_count() < self.majority_size()
    }

    /// Whether it left a majority without a leader. A step that brings a majority back says itself when writes resume.
    fn has_lost_leader(&self) -> bool {
        let is_loss =
            matches!(self.change, Change::Cut | Change::Remove(_) | Change::Becomes(_, Status::Down | Status::Paused));
        is_loss && !self.has_leader && !self.lacks_majority()
    }

    /// Fills in who was running, who was cut off and whether anybody led at the time of the step.
    fn with_server_health(self, snapshot: &Snapshot) -> Self {
        let (mut running, mut leaders) = (Members::EMPTY, Members::EMPTY);
        for lane in snapshot.overview.server_lanes.iter().filter(|lane| !snapshot.was_never_up(lane.process, self.at)) {
            let span = lane.role_spans.iter().rfind(|span| span.from <= self.at);
            if span.is_none_or(|span| span.status == Status::Up) {
                running = running.with(lane.process);
            }
            if span.is_some_and(|span| span.role == Role::Leader) {
                leaders = leaders.with(lane.process);
            }
        }
        let voters = self.voters.intersection(running);
        let servers = Members::first_n(snapshot.view.nodes.len() as u8);
        let cut_from =
            |id| servers.iter().filter(|other| is_link_cut_at(snapshot, id, *other, self.at)).collect::<Members>();
        let isolation = |id, cut: Members| (cut.intersection(voters).len(), cut.len(), !leaders.contains(id));
        let best_connected = voters.iter().map(|id| (id, cut_from(id))).min_by_key(|(id, cut)| isolation(*id, *cut));
        let cut_off = best_connected.map(|(_, cut)| cut).unwrap_or_default().intersection(running);
        let has_leader = leaders.intersection(voters).iter().any(|id| !cut_off.contains(id));
        Self { running, cut_off, has_leader, ..self }
    }
}

/// Whether the link between two servers was cut at a time, in either direction.
pub(super) fn is_link_cut_at(snapshot: &Snapshot, a: ProcessId, b: ProcessId, at: Time) -> bool {
    let is_latest = !link_heal_times(snapshot).any(|healed_at| at < healed_at && healed_at <= snapshot.view.at);
    let separates = |cut: &CutSpan| match snapshot.view.cuts.iter().find(|now| now.event == cut.event) {
        // Which links are left of a cut that is partly healed is known only for the present.
        Some(now) if is_latest => now.links.contains(&(a, b)) || now.links.contains(&(b, a)),
        _ => {
            let side = |id| cut.sides.iter().position(|side| side.contains(&id));
            side(a).zip(side(b)).is_some_and(|(one, other)| one != other)
        }
    };
    snapshot.overview.cuts.iter().filter(|cut| cut.from <= at && cut.to.is_none_or(|to| at < to)).any(separates)
}

/// Returns the times at which cut links were healed.
fn link_heal_times(snapshot: &Snapshot) -> impl Iterator<Item = Time> {
    let is_heal = |mark: &&TimelineMark| {
        let is_in_force = |cut: &CutSpan| cut.from <= mark.event.at && cut.to.is_none_or(|to| mark.event.at <= to);
        mark.label == "heal" && snapshot.overview.cuts.iter().any(is_in_force)
    };
    snapshot.overview.marks.iter().filter(is_heal).map(|mark| mark.event.at)
}

/// Returns the steps up to the cursor, oldest first.
pub(super) fn steps_until_cursor(state: &LabState, snapshot: &Snapshot) -> Vec<Step> {
    let (overview, now) = (&snapshot.overview, snapshot.view.at);
    let voters_at = |at: Time| match overview.voters.iter().rfind(|(since, _)| *since <= at) {
        Some((_, voters)) => voters.iter().copied().collect(),
        None => snapshot.membership().unwrap_or_default().voters,
    };
    let voters = overview.voters.first().map_or_else(|| voters_at(now), |(since, _)| voters_at(*since));
    let start = Step { voters, ..Step::default() }.with_server_health(snapshot);
    let mut steps = vec![start];
    for (at, change, is_refused) in changes_until_cursor(state, snapshot) {
        let before = steps[steps.len() - 1];
        let voters = if overview.voters.iter().any(|(since, _)| *since <= at) { voters_at(at) } else { before.voters };
        let is_learner = |id| before.learners.contains(id);
        let change = match change {
            Change::AddVoter(id) if is_learner(id) => Change::Promote(id),
            Change::Becomes(id, _) if !before.voters.contains(id) && !is_learner(id) => continue,
            Change::Reconfigure if voters == before.voters && !is_refused => continue,
            Change::Elected(_) if !steps.iter().rfind(|step| !step.is_refused).is_some_and(Step::has_lost_leader) => {
                continue;
            }
            other => other,
        };
        let learners = match change {
            _ if is_refused => before.learners,
            Change::AddLearner(id) => before.learners.with(id),
            Change::Remove(id) => before.learners.iter().filter(|other| *other != id).collect(),
            _ => before.learners.iter().filter(|id| !voters.contains(*id)).collect(),
        };
        steps.push(Step { at, change, is_refused, voters, learners, ..start }.with_server_health(snapshot));
    }
    let (stalls, mut until) = (commit_stalls(overview, now), now);
    for &stall in &stalls {
        mark_voter_catching_up(&mut steps, stall, now);
    }
    let mut is_waiting = stalls.last().is_some_and(|(_, to)| *to == now);
    for step in steps.iter_mut().rev().filter(|step| !step.is_refused) {
        step.stall = Span(stalls.iter().map(|(from, to)| until.min(*to).0.saturating_sub(step.at.max(*from).0)).sum());
        step.begins_stalled = stalls.iter().any(|(from, to)| *from < step.at && step.at <= *to);
        step.is_waiting = core::mem::take(&mut is_waiting);
        until = step.at;
    }
    steps
}

/// If a stall follows the addition of a voter although a majority is running, blames that voter, and adds a step for its end.
fn mark_voter_catching_up(steps: &mut Vec<Step>, (from, to): (Time, Time), now: Time) {
    let Some(first) = steps.iter().rposition(|step| step.at <= from && !step.is_refused) else { return };
    let (Change::AddVoter(id) | Change::Promote(id)) = steps[first].change else { return };
    let caught_up = Step { at: to, change: Change::CatchesUp(id), ..steps[first] };
    let is_needed = !caught_up.lacks_majority() && Step { behind: Some(id), ..caught_up }.lacks_majority();
    if !is_needed || from.since(steps[first].at) > FIRST_RESPONSE_MAX {
        return;
    }
    let end = first + 1 + steps[first + 1..].iter().take_while(|step| step.is_refused && step.at <= to).count();
    for step in &mut steps[first..end] {
        step.behind = Some(id);
    }
    if to < now && steps.get(end).is_none_or(|next| next.at >= to) {
        steps.insert(end, caught_up);
    }
}

/// Returns what has happened up to the cursor, in order, each with whether it was refused.
fn changes_until_cursor(state: &LabState, snapshot: &Snapshot) -> Vec<(Time, Change, bool)> {
    let (overview, now) = (&snapshot.overview, snapshot.view.at);
    let mut changes = Vec::new();
    for lane in &overview.server_lanes {
        let terms =
            lane.role_spans.windows(2).filter(|pair| pair[0].role != Role::Leader && pair[1].role == Role::Leader);
        changes.extend(terms.map(|pair| (pair[1].from, Change::Elected(lane.process), false)));
        for pair in lane.role_spans.windows(2).filter(|pair| pair[0].status != pair[1].status) {
            if !snapshot.was_never_up(lane.process, pair[1].from) || pair[1].status == Status::Up {
                changes.push((pair[1].from, Change::Becomes(lane.process, pair[1].status), false));
            }
        }
    }
    changes.extend(overview.cuts.iter().map(|cut| (cut.from, Change::Cut, false)));
    let ends_cut = |at| overview.cuts.iter().any(|cut| cut.to == Some(at));
    changes.extend(
        link_heal_times(snapshot).map(|at| (at, if ends_cut(at) { Change::Heal } else { Change::HealLinks }, false)),
    );
    let commands: Vec<(Time, Change)> = state.with_script(|script| {
        script
            .iter()
            .filter(|step| step.at <= now)
            .filter_map(|step| Some((step.at, change_of_action(&step.action)?)))
            .collect()
    });
    for together in commands.chunk_by(|one, next| one.0 == next.0) {
        let events = state.with_run(|run| run.notable_events(together[0].0, together[0].0));
        // A leader takes one change at a time, so it is the last ones that it refuses.
        let refusals = events.iter().filter(|event| event.kind == EventKind::ActionRefused).count();
        let accepted = together.len().saturating_sub(refusals);
        changes.extend(together.iter().enumerate().map(|(nth, &(at, change))| (at, change, nth >= accepted)));
    }
    changes.extend(overview.voters.iter().map(|(at, _)| (*at, Change::Reconfigure, false)));
    changes.retain(|(at, ..)| *at <= now);
    changes.sort_by_key(|(at, ..)| *at);
    changes.dedup();
    changes
}

fn change_of_action(action: &Action<Op>) -> Option<Change> {
    let Action::Request { op: Op::Admin(command), .. } = action else { return None };
    match *command {
        Admin::AddVoter(id) => Some(Change::AddVoter(id)),
        Admin::AddLearner(id) => Some(Change::AddLearner(id)),
        Admin::Remove(id) => Some(Change::Remove(id)),
        Admin::TransferLeader(id) => Some(Change::HandOver(id)),
        Admin::Reconfigure(_) => Some(Change::Reconfigure),
        Admin::CompactLog | Admin::TargetedByRole(..) => None,
    }
}
