//! The record of a playout's messages, and the faults that give them the same fates in the simulator.

use model::Op;
use protocol_scripts::Message;
use sim::{Action, MessageSelector, ProcessId, Span, Time};

use super::LATENCY;

/// The time between sending a message and a fault that hits it.
const FAULT_AFTER: Span = Span(1);

/// A message, which the network keeps so that it can deliver it at any time.
pub(super) struct Sent {
    pub(super) from: ProcessId,
    pub(super) to: ProcessId,
    pub(super) at: Time,
    /// Its place among the messages and timers that are due at the same time.
    pub(super) order: u32,
    /// The number of messages that led to it since a request or a timer.
    pub(super) hop: u8,
    /// Whether it was due while no two nodes were connected.
    pub(super) is_stalled: bool,
    pub(super) message: Message,
    pub(super) arrivals: Vec<Time>,
}

/// A message or a copy, as the simulator has it.
struct Flight {
    link: (ProcessId, ProcessId),
    from: Time,
    until: Time,
}

/// Returns the faults under which the first `decided` messages arrive when they did.
pub(super) fn faults(sent: &[Sent], decided: usize) -> Vec<(Time, Action<Op>)> {
    let (mut faults, mut flights) = (Vec::new(), Vec::<Flight>::new());
    for (index, message) in sent[..decided].iter().enumerate() {
        let (link, at) = ((message.from, message.to), message.at + FAULT_AFTER);
        flights.retain(|flight| flight.until >= at);
        let selector = |nth: usize| MessageSelector::Matching {
            kind: None,
            from: Some(link.0.into()),
            to: Some(link.1.into()),
            index: nth as u8,
        };
        let original = selector(flights.iter().filter(|flight| flight.link == link && flight.from < at).count());
        let Some((&first, copies)) = message.arrivals.split_first() else {
            faults.push((at, Action::DropMessage(original)));
            continue;
        };
        flights.push(Flight { link, from: message.at, until: first });
        for &arrival in copies {
            // A copy comes after all that were sent at the same moment.
            let behind =
                sent[index + 1..].iter().take_while(|it| it.at == message.at).filter(|it| (it.from, it.to) == link);
            let copy = selector(flights.iter().filter(|flight| flight.link == link).count() + behind.count());
            faults.push((at, Action::DuplicateMessage(original.clone())));
            faults.push((at, Action::DelayMessage { selector: copy, delay: arrival.since(at + LATENCY) }));
            flights.push(Flight { link, from: at, until: arrival });
        }
        if first > message.at + LATENCY {
            faults.push((at, Action::DelayMessage { selector: original, delay: first.since(message.at + LATENCY) }));
        }
    }
    faults
}
