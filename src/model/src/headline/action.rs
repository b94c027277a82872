//! Headlines for the external actions of the reader and the lesson.

use sim::{
    ClockChange, DropReason, Event, EventId, EventKind as Kind, Initiator, Latency, LinkOverride, ProcessId,
    SettingChange, Share, Span,
};

use super::{Importance, Narrate, Narration, NarrationContext, first_fitting_text, format_span};
use crate::protocol_view::kind;
use crate::words::{self, Names, capitalize, join_with_and};

/// Actions within this time of each other share a headline.
const GROUPING_WINDOW: Span = Span::from_millis(50);

/// Narrates one author's recent actions in one sentence: `You crash DNS and auth.`, `D crashes and restarts.`
pub(super) fn narrate<P: Narrate>(ctx: &NarrationContext<'_, P>, event: &Event<P>) -> Option<Narration> {
    let by = event.kind.initiator().filter(|_| !matches!(event.kind, Kind::Refused { .. }))?;
    if let Kind::Requested { op, .. } = &event.kind {
        let request = words::describe_request::<P>(ctx.names, op);
        let text = format!("You ask {} to {request}.", ctx.name(event.process?));
        return (by == Initiator::Reader).then(|| Narration::new(Importance::ExternalAction, text));
    }
    if by == Initiator::Lesson && event.process.is_some_and(|id| !ctx.protocol.is_drawn(id)) {
        return None;
    }
    if let Some(text) = P::narrate_fault(ctx, event) {
        return Some(Narration::new(Importance::ExternalAction, text));
    }
    let mut groups = recent_groups(ctx, event, by);
    // Leave out a heal if a cut followed it.
    let cut =
        groups.iter().flatten().filter(|action| matches!(action.kind, Kind::Cut { .. })).map(|action| action.id).max();
    groups.retain(|group| {
        !group.iter().all(|action| matches!(action.kind, Kind::Healed { .. }) && Some(action.id) < cut)
    });
    // Leave out a cut if everything has been healed.
    if ctx.is_fully_connected(event) {
        groups.retain(|group| !matches!(group[0].kind, Kind::Cut { .. }) || group[0].id == event.id);
    }
    let clauses: Vec<Clause> = groups.iter().filter_map(|group| clause(ctx, group)).collect();
    let last = clauses.last()?;
    let text =
        first_fitting_text([sentence(ctx.names, by, &clauses), sentence(ctx.names, by, core::slice::from_ref(last))]);
    let text = ctx.append_stale_leader_remark(text, cut_off_leader(ctx, event));
    Some(Narration::new(importance(event, by), text))
}

/// Ranks an action. It is only a step if the lesson fires a timer early or interferes with a single message.
fn importance<P: Narrate>(event: &Event<P>, by: Initiator) -> Importance {
    match event.kind {
        Kind::Expired { .. } | Kind::Dropped { .. } | Kind::Delayed { .. } | Kind::Duplicated { .. }
            if by == Initiator::Lesson =>
        {
            Importance::IntermediateStep
        }
        _ => Importance::ExternalAction,
    }
}

/// Groups an event and its author's actions shortly before it by kind.
fn recent_groups<'a, P: Narrate>(
    ctx: &NarrationContext<'a, P>,
    event: &'a Event<P>,
    by: Initiator,
) -> Vec<Vec<&'a Event<P>>> {
    let is_recent = |action: &&Event<P>| event.at.since(action.at) < GROUPING_WINDOW;
    let alike =
        |action: &&Event<P>| action.kind.initiator() == Some(by) && importance(action, by) == importance(event, by);
    let mut actions: Vec<&Event<P>> = ctx.past.actions_before(event.id).take_while(is_recent).filter(alike).collect();
    actions.reverse();
    actions.push(event);
    let mut groups: Vec<Vec<&Event<P>>> = Vec::new();
    for action in actions {
        match groups.iter_mut().find(|group| share_clause(group[0], action)) {
            Some(group) => group.push(action),
            None => groups.push(vec![action]),
        }
    }
    groups
}

/// Returns whether one clause can describe both events. A fault and its repair can be the same kind of event.
fn share_clause<P: Narrate>(one: &Event<P>, other: &Event<P>) -> bool {
    match (&one.kind, &other.kind) {
        (Kind::ClockSet { change: a, .. }, Kind::ClockSet { change: b, .. }) => a == b,
        (a, b) => core::mem::discriminant(a) == core::mem::discriminant(b) && kind::<P>(one) == kind::<P>(other),
    }
}

/// An action in two phrasings: as the reader does it (`crash A`), and as a subject and predicate (`A`, `crashes`).
struct Clause {
    active: String,
    subject: String,
    predicate: String,
}

/// The processes that a group of actions was done to.
struct Targets {
    names: String,
    is_plural: bool,
}

impl Targets {
    fn new(names: &Names, mut ids: Vec<ProcessId>) -> Self {
        ids.sort_unstable();
        ids.dedup();
        Self { names: names.join_with_and(&ids), is_plural: ids.len() > 1 }
    }

    /// Takes the reader's phrasing, with `#` for the targets, and the singular and plural predicates.
    fn clause(&self, active: &str, to_one: &str, to_many: &str) -> Clause {
        let predicate = if self.is_plural { to_many } else { to_one }.to_owned();
        Clause { active: active.replace('#', &self.names), subject: self.names.clone(), predicate }
    }
}

/// Describes a group of actions of the same kind.
fn clause<P: Narrate>(ctx: &NarrationContext<'_, P>, group: &[&Event<P>]) -> Option<Clause> {
    let targets = Targets::new(ctx.names, group.iter().filter_map(|action| action.process).collect());
    let clause = |active: &str, to_one: &str, to_many: &str| Some(targets.clause(active, to_one, to_many));
    match &group.last()?.kind {
        Kind::Crashed { .. } => clause("crash #", "crashes", "crash"),
        Kind::Restarted { .. } => clause("restart #", "restarts", "restart"),
        Kind::Paused { .. } => clause("pause #", "is paused", "are paused"),
        Kind::Resumed { .. } => clause("resume #", "resumes", "resume"),
        Kind::Wiped { .. } => clause("wipe the disk of #", "loses its data", "lose their data"),
        Kind::Slowed { ms_per_input: 0, .. } => {
            clause("let # run at full speed", "runs at full speed", "run at full speed")
        }
        Kind::Slowed { .. } => clause("slow # down", "becomes slow", "become slow"),
        Kind::FsyncSet { is_lying: true, .. } => {
            clause("make fsync lie on #", "has a disk that lies", "have disks that lie")
        }
        Kind::FsyncSet { .. } => clause("fix fsync on #", "has a disk that works", "have disks that work"),
        Kind::ClockSet { change, .. } => Some(clock(&targets.names, *change)),
        Kind::Expired { timer, .. } => {
            let timer = P::timer_name(*timer);
            clause(
                &format!("let the {timer} timer of # run out"),
                &format!("has its {timer} timer run out early"),
                &format!("have their {timer} timers run out early"),
            )
        }
        Kind::Reconfigured { .. } => {
            Some(settings(ctx.names, &group.iter().flat_map(|it| changes_of(it)).cloned().collect::<Vec<_>>()))
        }
        Kind::Cut { by, sides, links } if group.len() == 1 => {
            cut(ctx.names, ctx.protocol.server_count(), *by, sides, links)
        }
        Kind::Cut { .. } => {
            let links = format!("{} links", group.len());
            Some(Clause { active: format!("cut {links}"), subject: links, predicate: "are cut".to_owned() })
        }
        Kind::Healed { links, .. } => Some(healed(ctx, group, links)),
        Kind::Shaped { links, change, .. } => {
            let links = words::links(ctx.names, links);
            let one = links.starts_with("the link ");
            let active = format!("change {links}");
            Some(Clause { active, subject: links, predicate: describe_quality(change.as_ref(), one) })
        }
        Kind::Delayed { sent, .. } => message(ctx, *sent, "delay", "is delayed"),
        Kind::Duplicated { sent, .. } => message(ctx, *sent, "duplicate", "is duplicated"),
        Kind::Dropped { sent, reason: DropReason::Injected(_), .. } => message(ctx, *sent, "drop", "is lost"),
        Kind::Sent { .. } | Kind::Delivered { .. } | Kind::Dropped { .. } | Kind::Queued { .. } => None,
        Kind::TimerFired { .. } | Kind::Noted(_) | Kind::Invoked { .. } | Kind::Completed { .. } => None,
        Kind::Started | Kind::Requested { .. } | Kind::Refused { .. } | Kind::Violated(_) | Kind::Halted(_) => None,
    }
}

fn changes_of<P: Narrate>(event: &Event<P>) -> &[SettingChange] {
    if let Kind::Reconfigured { changes, .. } = &event.kind { changes } else { &[] }
}

/// `api's timeout changes to 300 ms`. More than two settings are only counted.
fn settings(names: &Names, changes: &[SettingChange]) -> Clause {
    let (verb, subject, predicate) = match changes {
        [(key, Some(value))] => ("set", names.of_setting(key), ["changes to ", &words::describe_value(value)].concat()),
        [(key, None)] => ("revert", names.of_setting(key), "is rolled back".to_owned()),
        [(_, None), ..] => ("revert", format!("{} settings", changes.len()), "are rolled back".to_owned()),
        [_, _] => ("set", "a change".to_owned(), ["sets ", &words::describe_settings(names, changes)].concat()),
        _ => ("change", format!("{} settings", changes.len()), "change at once".to_owned()),
    };
    let object = if verb == "set" { words::describe_settings(names, changes) } else { subject.clone() };
    Clause { active: [verb, " ", &object].concat(), subject, predicate }
}

fn clock(who: &str, change: ClockChange) -> Clause {
    let (active, predicate) = match change {
        ClockChange::Step(us) => {
            let off = format!("{} {}", format_span(Span(us.unsigned_abs())), if us < 0 { "back" } else { "ahead" });
            (format!("set the clock of {who} {off}"), format!("jumps {off}"))
        }
        ClockChange::Drift(0) => (format!("fix the clock of {who}"), "runs right again".to_owned()),
        ClockChange::Drift(ppm) => {
            let way = if ppm < 0 { "too slow" } else { "too fast" };
            (format!("make the clock of {who} run {way}"), format!("runs {way}"))
        }
    };
    Clause { active, subject: format!("the clock of {who}"), predicate }
}

/// `cut A and B off`, or `the link between A and M is cut`. A reader's cut also names the clients that go along.
fn cut(
    names: &Names,
    server_count: u8,
    by: Initiator,
    sides: &[Vec<ProcessId>],
    links: &[(ProcessId, ProcessId)],
) -> Option<Clause> {
    let is_cut = |id: ProcessId| links.iter().any(|&(a, b)| a == id || b == id);
    let members = |side: &[ProcessId]| {
        let mut members = servers_or_clients(server_count, side);
        if by == Initiator::Reader && members.len() < side.len() {
            members.extend(side.iter().filter(|id| id.0 >= server_count && is_cut(**id)));
        }
        members
    };
    let one_way = !links.iter().any(|&(a, b)| links.contains(&(b, a)));
    if let [from, to] = sides
        && (one_way || from.len() + to.len() == 2)
    {
        if from.len() + to.len() > 2 {
            let (from, to) = (members(from), members(to));
            let (unheard, subject) = (names.join_with_and(&from), names.join_with_and(&to));
            let hear = if to.len() == 1 { "hears" } else { "hear" };
            let active = format!("cut the way from {unheard} to {subject}");
            return Some(Clause { active, subject, predicate: format!("no longer {hear} {unheard}") });
        }
        let (first, second) = if one_way { ("from", "to") } else { ("between", "and") };
        let subject = format!("the link {first} {} {second} {}", names.join_with_and(from), names.join_with_and(to));
        return Some(Clause { active: format!("cut {subject}"), subject, predicate: "is cut".to_owned() });
    }
    // A server on neither side still reaches both.
    let has_all_servers = count_servers(server_count, sides.iter()) == usize::from(server_count);
    let size = |side: &[ProcessId]| servers_or_clients(server_count, side).len();
    let mut sides: Vec<&[ProcessId]> = sides.iter().map(Vec::as_slice).collect();
    sides.sort_by_key(|side| size(side));
    let (smallest, rest) = sides.split_first()?;
    let cut_off = members(smallest);
    let subject = names.join_with_and(&cut_off);
    let off = match rest {
        [other] if has_all_servers && size(other) > size(smallest) => "off".to_owned(),
        [other] => format!("off from {}", names.join_with_and(&members(other))),
        _ => {
            let (active, subject) = ("cut the network in pieces".to_owned(), "the network".to_owned());
            return Some(Clause { active, subject, predicate: "is cut into pieces".to_owned() });
        }
    };
    let are = if cut_off.len() == 1 { "is" } else { "are" };
    Some(Clause { active: format!("cut {subject} {off}"), subject, predicate: format!("{are} cut {off}") })
}

fn count_servers<'a>(server_count: u8, sides: impl Iterator<Item = &'a Vec<ProcessId>>) -> usize {
    sides.flatten().filter(|id| id.0 < server_count).count()
}

/// Returns the servers of a side, or its clients if it has no servers.
fn servers_or_clients(server_count: u8, side: &[ProcessId]) -> Vec<ProcessId> {
    let servers: Vec<_> = side.iter().copied().filter(|id| id.0 < server_count).collect();
    if servers.is_empty() { side.to_vec() } else { servers }
}

fn healed<P: Narrate>(ctx: &NarrationContext<'_, P>, group: &[&Event<P>], links: &[(ProcessId, ProcessId)]) -> Clause {
    let one = group.len() == 1 && links.iter().all(|&(a, b)| links[0] == (a, b) || links[0] == (b, a));
    let (subject, predicate) = if one {
        (words::links(ctx.names, links), "works again")
    } else if group.last().is_some_and(|last| !ctx.is_fully_connected(last)) {
        ("some links".to_owned(), "work again")
    } else {
        ("the network".to_owned(), "is whole again")
    };
    Clause { active: format!("heal {subject}"), subject, predicate: predicate.to_owned() }
}

/// Describes the new quality of one or more links.
fn describe_quality(change: Option<&LinkOverride>, one: bool) -> String {
    let Some(change) = change else { return if one { "works as before" } else { "work as before" }.to_owned() };
    let s = if one { "s" } else { "" };
    let share = |verb: &str, share: Share| format!("{verb}{s} {} of the messages", words::share(share));
    let latency = change.latency.map(|latency| match latency {
        Latency::Fixed(span) => format!("take{s} {}", format_span(span)),
        Latency::Uniform(_, most) | Latency::LongTail { most, .. } => format!("take{s} up to {}", format_span(most)),
    });
    let mut ways: Vec<String> = latency.into_iter().collect();
    ways.extend(change.loss.map(|lost| share("lose", lost)));
    ways.extend(change.duplication.map(|copied| share("duplicate", copied)));
    ways.extend(change.reordering.map(|late| share("reorder", late)));
    format!("now {}", join_with_and(&ways))
}

/// Describes an action on a single message: `the reply from S to c1 is lost`.
fn message<P: Narrate>(ctx: &NarrationContext<'_, P>, sent: EventId, active: &str, predicate: &str) -> Option<Clause> {
    let sent = ctx.past.trace.get(sent)?;
    let Kind::Sent { to, message, .. } = &sent.kind else { return None };
    let what = ctx.protocol.brief_message_display(message).kind;
    let subject = format!("the {what} from {} to {}", ctx.name(sent.process?), ctx.name(*to));
    Some(Clause { active: format!("{active} {subject}"), subject, predicate: predicate.to_owned() })
}

/// Returns the leader that a cut separates from the majority. For a while it will think that it still leads.
fn cut_off_leader<P: Narrate>(ctx: &NarrationContext<'_, P>, event: &Event<P>) -> Option<ProcessId> {
    let Kind::Cut { sides, .. } = &event.kind else { return None };
    let leader = ctx.claimed_leaders_at(event.at).pop()?;
    let side = sides.iter().find(|side| side.contains(&leader))?;
    let server_count = ctx.protocol.server_count();
    let unreachable = count_servers(server_count, sides.iter().filter(|other| *other != side));
    let few = unreachable * 2 >= usize::from(server_count);
    let parts = sides.iter().map(Vec::len).sum::<usize>() > 2;
    (few && parts).then_some(leader)
}

/// Joins clauses into a sentence, without capitalizing a process's name.
fn sentence(names: &Names, by: Initiator, clauses: &[Clause]) -> String {
    if by == Initiator::Reader {
        let active: Vec<&str> = clauses.iter().map(|clause| clause.active.as_str()).collect();
        return format!("You {}.", join_with_and(&active));
    }
    let mut by_subject: Vec<(&str, Vec<&str>)> = Vec::new();
    for clause in clauses {
        match by_subject.iter_mut().find(|(subject, _)| *subject == clause.subject) {
            Some((_, predicate)) => predicate.push(&clause.predicate),
            None => by_subject.push((&clause.subject, vec![&clause.predicate])),
        }
    }
    let parts: Vec<String> =
        by_subject.into_iter().map(|(subject, predicate)| format!("{subject} {}", join_with_and(&predicate))).collect();
    let text = match parts.as_slice() {
        [] | [_] => parts.concat(),
        [first @ .., last] => format!("{}, and {last}", first.join(", ")),
    };
    let first_word = text.split([' ', ',', '\'']).next().unwrap_or_default();
    let text = if names.has(first_word) { text } else { capitalize(&text) };
    text + "."
}
