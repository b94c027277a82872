//! Sentences and headlines about a run of a scripted Raft.

pub(crate) mod changes;
mod headline;
pub(crate) mod messages;
mod violations;

use model::Op;
use model::words::{Describe, Names, format_span_rounded};
use protocol_scripts::Scripts;
use sim::{ProcessId, Span, World};

use crate::invariants::Violation;
use crate::message::Message;
use crate::server::{ELECTION_TIMER, HEARTBEAT_TIMER};
use crate::{Note, OwnRaft, Timer, progress};

impl Describe for OwnRaft {
    const SCENARIO_AUTHOR: &'static str = "attack";

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        violations::describe_violation(names, violation)
    }

    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        match note {
            Note::Script(note) => Scripts::describe_note(names, who, note),
            Note::Changed(change) => format!("{} {}", names.of(who), changes::predicate(names, change, false)),
        }
    }

    fn describe_message(names: &Names, message: &Message) -> String {
        match &message.body {
            protocol_scripts::Message::Peer(content) => messages::summarize(content),
            body => Scripts::describe_message(names, body),
        }
    }

    fn describe_custom_op(op: &Op) -> Option<String> {
        Some(messages::describe_op(op))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Election => ELECTION_TIMER,
            Timer::Heartbeat => HEARTBEAT_TIMER,
            Timer::Other(timer) => Scripts::timer_name(timer),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        match timer {
            Timer::Other(timer) => Scripts::describe_timer(names, who, timer, after),
            _ => format!(
                "{}'s {} timer fires after {}",
                names.of(who),
                Self::timer_name(timer),
                format_span_rounded(after)
            ),
        }
    }

    fn describe_unanswered(names: &Names, world: &World<Self>) -> Option<String> {
        progress::find_stall(world).map(|stall| violations::describe_stall(names, &stall))
    }
}
