//! Describes notes, timers and violations for [`model::words`].

mod headline;

use model::headline::format_span;
use model::view::scene::Belief;
use model::words::{Describe, Names, count_with_noun};
use sim::{ProcessId, Span};

use crate::update::Status;
use crate::{Gossip, Invariant, Note, Timer, Violation};

impl Describe for Gossip {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let does = match *note {
            Note::ProbesIndirectly { target, helper_count: 0 } => format!("has no ack from {} yet", names.of(target)),
            Note::ProbesIndirectly { target, helper_count } => {
                let others = count_with_noun(helper_count.into(), "other node");
                format!("has no ack from {}, and asks {others} to probe it", names.of(target))
            }
            Note::Suspects(node) => format!("suspects {}: its probe got no ack", names.of(node)),
            Note::DeclaresDead { node, after: Span::ZERO } => format!("declares {} dead at once", names.of(node)),
            Note::DeclaresDead { node, after } => {
                format!("declares {} dead: it has seen no refutation for {}", names.of(node), format_span(after))
            }
            Note::Refutes { accuser, was_declared_dead, incarnation } => {
                let accusation = if was_declared_dead { "its death" } else { "a suspicion" };
                format!("refutes {accusation}, from {}, with incarnation {incarnation}", names.of(accuser))
            }
            Note::Reconnects(peer) => format!("tries to reconnect to {}", names.of(peer)),
            Note::Reconnected(peer) => format!("reaches {}, which it had declared dead", names.of(peer)),
            Note::StallBegins => "stalls: its packets are held up, but its timers keep running".to_owned(),
            Note::StallEnds { held_packets } => {
                format!("catches up, and sends {}", count_with_noun(held_packets.into(), "delayed packet"))
            }
        };
        [names.of(who), " ", &does].concat()
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, _after: Span) -> String {
        let what = match timer {
            Timer::Probe => "next probe is due",
            Timer::ProbeTimeout => "probe times out",
            Timer::RelayTimeout => "probe for another node times out",
            Timer::Suspicion => "suspicion timeout runs out",
            Timer::Gossip => "round of gossip is due",
            Timer::PushPull => "exchange of lists is due",
            Timer::Reconnect => "check for dead members is due",
            Timer::Stall => "load changes",
        };
        [names.of(who), "'s ", what].concat()
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let (observer, subject) = (names.of(violation.observer), names.of(violation.subject));
        let (old, new) = (describe_status(violation.old), describe_status(violation.new));
        match violation.invariant {
            Invariant::OwnIncarnation => format!("{observer} lists {subject} as {new}, which {subject} never reached"),
            Invariant::NewerWins => format!("{observer} had {subject} as {old}, and goes back to {new}"),
            Invariant::TimeToRefute => format!("{observer} declares {subject} dead without giving it time to refute"),
        }
    }
}

fn describe_status(status: Status) -> String {
    let belief = match status.belief {
        Belief::Alive => "alive",
        Belief::Suspect => "suspect",
        Belief::Dead => "dead",
    };
    format!("{belief} in incarnation {}", status.incarnation)
}
