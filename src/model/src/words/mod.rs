//! The one place where events, refusals and findings become sentences.
//!
//! Everything stays typed up to here, so that the page, the text view and the command line agree. Sentences are in the
//! present tense, name the cause after a colon, give units, and end without a full stop. A protocol's [`Describe`]
//! follows the same style.

mod action;
mod cause_link;
mod format;
pub mod lazy;
mod names;
mod op;
#[cfg(test)]
mod tests;

use sim::{By, ClockChange, Event, EventId, EventKind, Loss, OpId, ProcessId, Span, TimerOf, Trace};

use self::format::distance;
use self::op::{completed, describe_task_outcome, invoked};
use crate::choice::choice_name;
use crate::op::Op;
use crate::past::Past;
use crate::system::System;

pub(crate) use action::links;
pub use action::{describe_action, refusal_reason, refusal_sentence};
pub use cause_link::describe_cause_link;
pub(crate) use format::{clock_off, drift, share, work};
pub use format::{count_with_noun, describe_epoch, epoch_ring_label, format_span_rounded, join_with_and, with_commas};
pub use names::Names;
pub use op::{describe_admin, describe_op, describe_outcome};
pub(crate) use op::{describe_setting_change, verdict};

/// Describes a protocol's events in words.
///
/// Code that plays a run must reach the `describe_*` functions through [`lazy`] only, or they end up in the first WASM
/// module.
pub trait Describe: System {
    /// The invariants: the name of each, and what it guarantees.
    const INVARIANTS: &'static [(&'static str, &'static str)];

    /// Returns the index in [`Self::INVARIANTS`] of the invariant that was violated.
    fn violated_invariant_index(violation: &sim::ViolationOf<Self>) -> usize;

    /// Describes the facts that violate an invariant.
    fn describe_violation(names: &Names, violation: &sim::ViolationOf<Self>) -> String;

    /// Describes a note that the process `who` has made.
    fn describe_note(names: &Names, who: ProcessId, note: &sim::NoteOf<Self>) -> String;

    /// Describes a message: `RequestVote for term 3`.
    fn describe_message(_names: &Names, message: &sim::MsgOf<Self>) -> String {
        Self::kind(message).to_owned()
    }

    /// Describes a timer that has fired after running for `after`.
    fn describe_timer(names: &Names, who: ProcessId, timer: TimerOf<Self>, after: Span) -> String {
        format!("{}'s {} timer runs out after {}", names.of(who), Self::timer_name(timer), format_span_rounded(after))
    }

    /// Describes an operation that is neither a read nor a write, in the infinitive: `place an order`.
    fn describe_custom_op(_op: &Op) -> Option<String> {
        None
    }

    /// Returns the name of a timer, such as `election`.
    fn timer_name(timer: TimerOf<Self>) -> &'static str {
        choice_name(Self::TIMERS, timer)
    }
}

/// Describes an event in a short sentence. `op` looks up an operation by id.
#[must_use]
pub fn describe_event<'a, P: Describe>(
    names: &Names,
    past: &Past<'_, P>,
    event: &Event<P>,
    op: impl Fn(OpId) -> Option<&'a Op>,
) -> String {
    let trace = past.trace;
    let who = event.process.unwrap_or(ProcessId(u8::MAX));
    let me = names.of(who);
    let sent_message = |sent: EventId| SentMessage::find(names, trace, sent);
    match &event.kind {
        EventKind::Started => format!("{me} starts"),
        EventKind::Crashed { by, kept: 0 } => format!("{} crashes {me}", author(*by)),
        EventKind::Crashed { by, kept } => {
            let (by, writes) = (author(*by), count_with_noun(u64::from(*kept), "write"));
            format!("{by} crashes {me} in the middle of writing: {writes} without fsync reached its disk")
        }
        EventKind::Restarted { by } => format!("{} restarts {me}", author(*by)),
        EventKind::Cut { by, sides, links } => cut(names, *by, sides, links),
        EventKind::Healed { by, links } => healed(names, *by, links),
        EventKind::Requested { by, op } => format!("{} asks {me} to {}", author(*by), task::<P>(names, op)),
        EventKind::Refused { by, action, why } => {
            format!("{} can't {}: {}", author(*by), describe_action(names, action), refusal_reason(names, why))
        }
        EventKind::Sent { to, message, .. } => {
            format!("{me} sends {} {}", names.of(*to), P::describe_message(names, message))
        }
        EventKind::Delivered { from, sent, .. } => {
            format!("{me} receives {} from {}", sent_message(*sent).what, names.of(*from))
        }
        EventKind::Dropped { from, to, sent, loss, .. } => {
            let (what, from, to) = (sent_message(*sent).what, names.of(*from), names.of(*to));
            match loss {
                Loss::CutInFlight | Loss::SentIntoCut => {
                    format!("The link from {from} to {to} loses {what}: cut by {}", cut_author(trace, event))
                }
                Loss::ReceiverDown => format!("{what} from {from} is lost: {to} is down"),
                Loss::Chance => format!("The link from {from} to {to} loses {what} by chance"),
                Loss::Picked(by) => format!("{} drops {what} from {from} to {to}", author(*by)),
                Loss::NoLink => format!("{what} from {from} is lost: there is no link to {to}"),
                Loss::InboxFull => format!("{what} from {from} is lost: too much waits at {to} already"),
            }
        }
        EventKind::TimerFired { timer, set_at } => {
            match event.cause.and_then(|cause| trace.get(cause)).map(|e| &e.kind) {
                Some(EventKind::Expired { by, .. }) => {
                    format!("{me}'s {} timer runs out before its time: {} did it", P::timer_name(*timer), by_name(*by))
                }
                _ => P::describe_timer(names, who, *timer, event.at.since(*set_at)),
            }
        }
        EventKind::Noted(note) => P::describe_note(names, who, note),
        EventKind::Invoked { op, .. } => {
            P::describe_custom_op(op).map_or_else(|| invoked(names, me, op), |task| format!("{me} asks to {task}"))
        }
        EventKind::Completed { id, outcome } => match op(*id).and_then(P::describe_custom_op) {
            Some(task) => format!("{me}'s request to {task} {}", describe_task_outcome(outcome)),
            None => completed(names, me, op(*id), outcome),
        },
        EventKind::Violated(violation) => {
            format!(
                "The promise “{}” is broken: {}",
                P::INVARIANTS[P::violated_invariant_index(violation)].0,
                P::describe_violation(names, violation)
            )
        }
        EventKind::Wiped { by } => format!("{} empties {me}'s disk", author(*by)),
        EventKind::FsyncSet { by, lies: true } => {
            format!("{} makes {me}'s fsync lie: it does nothing and says that it did", author(*by))
        }
        EventKind::FsyncSet { by, lies: false } => format!("{} makes {me}'s fsync work again", author(*by)),
        EventKind::Paused { by } => format!("{} pauses {me}", author(*by)),
        EventKind::Resumed { by } => format!("{} resumes {me}", author(*by)),
        EventKind::Slowed { by, times: 0 } => format!("{} makes {me} as fast as at first", author(*by)),
        EventKind::Slowed { by, times } => {
            format!("{} makes {me} slow: each input takes it {}", author(*by), work(*times))
        }
        EventKind::ClockSet { by, change } => clock_set(me, author(*by), *change),
        EventKind::Expired { by, timer } => {
            format!("{} lets {me}'s {} timer run out before its time", author(*by), P::timer_name(*timer))
        }
        EventKind::Shaped { by, links, change } => {
            let (by, links) = (author(*by), action::links(names, links));
            match change {
                Some(change) => format!("{by} changes {links}: {}", action::change(change)),
                None => format!("{by} makes {links} as at first"),
            }
        }
        EventKind::Delayed { by, sent, due, .. } => {
            format!("{} holds up {}: it arrives at {due}", author(*by), sent_message(*sent).with_route(names))
        }
        EventKind::Duplicated { by: Some(by), sent, .. } => {
            format!("{} doubles {}", author(*by), sent_message(*sent).with_route(names))
        }
        EventKind::Duplicated { by: None, sent, .. } => {
            let SentMessage { what, from, to } = sent_message(*sent);
            format!("The link from {} to {} doubles {what} by chance", names.of(from), names.of(to))
        }
        EventKind::Waits { from, sent, .. } => {
            let why = if past.active_pause(who, event.id).is_some() { "paused" } else { "busy" };
            format!("{}'s {} waits at {me}: it is {why}", names.of(*from), sent_message(*sent).what)
        }
        EventKind::Halted(limit) => format!("The run stops here: {limit}"),
    }
}

/// Names an author at the start of a sentence.
fn author(by: By) -> &'static str {
    match by {
        By::Lesson => "The lesson",
        By::Reader => "The reader",
    }
}

/// Names an author within a sentence.
fn by_name(by: By) -> &'static str {
    match by {
        By::Lesson => "the lesson",
        By::Reader => "the reader",
    }
}

/// Names the author of the cut that lost a message.
fn cut_author<P: Describe>(trace: &Trace<P>, dropped: &Event<P>) -> &'static str {
    match dropped.cause.and_then(|cause| trace.get(cause)).map(|cause| &cause.kind) {
        Some(EventKind::Cut { by, .. }) => by_name(*by),
        _ => by_name(By::Lesson),
    }
}

/// A message's description, sender and receiver, taken from its `Sent` event.
struct SentMessage {
    what: String,
    from: ProcessId,
    to: ProcessId,
}

impl SentMessage {
    fn find<P: Describe>(names: &Names, trace: &Trace<P>, sent: EventId) -> Self {
        let nobody = ProcessId(u8::MAX);
        match trace.get(sent).map(|event| (event.process, &event.kind)) {
            Some((from, EventKind::Sent { to, message, .. })) => {
                Self { what: P::describe_message(names, message), from: from.unwrap_or(nobody), to: *to }
            }
            _ => Self { what: "a message".to_owned(), from: nobody, to: nobody },
        }
    }

    fn with_route(&self, names: &Names) -> String {
        format!("{} from {} to {}", self.what, names.of(self.from), names.of(self.to))
    }
}

fn cut(names: &Names, by: By, sides: &[Vec<ProcessId>], links: &[(ProcessId, ProcessId)]) -> String {
    let author = author(by);
    // A one-way cut contains no link in both directions.
    let one_way = links.first().is_some_and(|_| !links.iter().any(|&(a, b)| links.contains(&(b, a))));
    match (sides, links) {
        ([from, to], &[(a, b)]) if from.len() == 1 && to.len() == 1 => {
            format!("{author} cuts the link from {} to {}", names.of(a), names.of(b))
        }
        ([a, b], _) if a.len() == 1 && b.len() == 1 => {
            format!("{author} cuts the link between {} and {}", names.of(a[0]), names.of(b[0]))
        }
        ([first, rest @ ..], _) => {
            let rest: Vec<String> = rest.iter().map(|side| names.join_with_and(side)).collect();
            let what = format!("{author} cuts {} from {}", names.join_with_and(first), rest.join(" from "));
            if one_way { format!("{what}, one way only: {}", action::one_way(names, sides)) } else { what }
        }
        ([], _) => format!("{author} cuts nothing"),
    }
}

fn healed(names: &Names, by: By, links: &[(ProcessId, ProcessId)]) -> String {
    let author = author(by);
    match *links {
        [(a, b)] => format!("{author} heals the link from {} to {}", names.of(a), names.of(b)),
        [(a, b), (c, d)] if (a, b) == (d, c) => {
            format!("{author} heals the link between {} and {}", names.of(a), names.of(b))
        }
        _ => format!("{author} heals all links"),
    }
}

fn clock_set(me: &str, author: &str, change: ClockChange) -> String {
    match change {
        ClockChange::Step(us) if us < 0 => format!("{author} sets {me}'s clock back by {}", distance(us)),
        ClockChange::Step(us) => format!("{author} sets {me}'s clock ahead by {}", distance(us)),
        ClockChange::Drift(0) => format!("{author} makes {me}'s clock run as true time does"),
        ClockChange::Drift(ppm) => {
            let way = if ppm < 0 { "slow" } else { "fast" };
            format!("{author} makes {me}'s clock run {way}: {}", drift(ppm))
        }
    }
}

/// Returns the word or two that label an action or a violation on the timeline.
pub(crate) fn mark<P: Describe>(event: &Event<P>) -> &'static str {
    match event.kind {
        EventKind::Crashed { .. } => "crash",
        EventKind::Restarted { .. } => "restart",
        EventKind::Wiped { .. } => "wipe",
        EventKind::Cut { .. } => "cut",
        EventKind::Healed { .. } => "heal",
        EventKind::FsyncSet { lies: true, .. } => "fsync lies",
        EventKind::FsyncSet { lies: false, .. } => "fsync works",
        EventKind::Paused { .. } => "pause",
        EventKind::Resumed { .. } => "resume",
        EventKind::Slowed { times: 0, .. } => "fast",
        EventKind::Slowed { .. } => "slow",
        EventKind::ClockSet { .. } => "clock",
        EventKind::Expired { .. } => "timeout",
        EventKind::Shaped { change: None, .. } => "heal",
        EventKind::Shaped { .. } => "bad link",
        EventKind::Delayed { .. } => "hold up",
        EventKind::Duplicated { .. } => "double",
        EventKind::Dropped { .. } => "drop",
        EventKind::Violated(_) => "broken",
        EventKind::Refused { .. } => "refused",
        EventKind::Halted(_) => "end",
        EventKind::Started | EventKind::Sent { .. } | EventKind::Delivered { .. } | EventKind::Waits { .. } => "",
        EventKind::TimerFired { .. } | EventKind::Noted(_) | EventKind::Requested { .. } => "",
        EventKind::Invoked { .. } | EventKind::Completed { .. } => "",
    }
}

/// Describes an operation in the infinitive, in its protocol's terms.
pub(crate) fn task<P: Describe>(names: &Names, op: &Op) -> String {
    P::describe_custom_op(op).unwrap_or_else(|| describe_op(names, op))
}
