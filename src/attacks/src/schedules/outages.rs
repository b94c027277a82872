//! One process is unreachable from the middle of a request on: for a long time, or during a burst of other requests.

use model::scenario::Scheduled;
use protocol_scripts::{Request, Service};
use sim::{Action, Initiator, ProcessId, Span};

use super::{AttackedScript, LATENCY, START};

const LONGEST: Span = Span::from_secs(90 * 60);
/// The time between the requests of a burst.
const BURST_GAP: Span = Span::from_millis(70);

/// An outage of any length.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outage {
    victim: ProcessId,
    /// It begins while the request's nth message in a row is under way. The request itself is number 0.
    hop: u64,
    /// Whether it lasts for a burst of requests, and not for a long time.
    pub has_burst: bool,
    /// Whether all nodes restart at its end, and so have to recover a long history.
    has_restart: bool,
}

impl AttackedScript {
    /// Returns the outages that are worth a run.
    pub(crate) fn outages(&self) -> Vec<Outage> {
        let hops: &[u64] = match (self.node_count(), self.service()) {
            (1, _) => &[1],
            (_, Service::Transfer | Service::Consensus) => &[1, 2, 3],
            _ => &[1, 2],
        };
        let mut outages = Vec::new();
        for victim in (0..=self.node_count()).map(ProcessId) {
            let hops = if victim == self.client(0) { &hops[..1] } else { hops };
            outages.extend(hops.iter().map(|&hop| Outage { victim, hop, has_burst: false, has_restart: false }));
            let hop = if self.service() == Service::Transfer { 3 } else { 1 };
            outages.extend((victim.0 > 0).then_some(Outage { victim, hop, has_burst: true, has_restart: false }));
        }
        outages.push(Outage { victim: self.client(1), hop: 1, has_burst: true, has_restart: self.faults.crashes });
        outages
    }

    /// Returns the schedule of an outage, with its length divided by `divisor`.
    pub(crate) fn outage(
        &self,
        Outage { victim, hop, has_burst, has_restart }: Outage,
        divisor: u64,
    ) -> Vec<Scheduled> {
        let service = self.service();
        let mut at = START + Span(hop * LATENCY.0 + LATENCY.0 / 2);
        let mut script = vec![(START, self.request(0, &service.update(0, 0)))];
        let (fault, repair) = if self.faults.losses {
            Some((Action::Isolate(victim.into()), Action::HealAll))
        } else {
            (self.faults.crashes && victim.0 < self.node_count())
                .then(|| (Action::Crash(victim.into()), Action::Restart(victim.into())))
        }
        .unzip();
        script.extend(fault.map(|fault| (at, fault)));
        if has_burst {
            let client = u8::from(victim == self.client(0));
            for nth in 1..=burst_size(service) / divisor {
                at += BURST_GAP;
                // Small transfers, so that the payer can afford them all.
                let update = if service == Service::Transfer {
                    Request::Transfer(2)
                } else {
                    service.update(client, nth as usize)
                };
                script.push((at, self.request(client, &update)));
            }
        } else {
            at += Span(LONGEST.0 / divisor / LATENCY.0 * LATENCY.0);
        }
        at += BURST_GAP;
        script.extend(repair.map(|repair| (at, repair)));
        for node in (0..self.node_count()).map(ProcessId).filter(|_| has_restart) {
            script.extend([(at, Action::Crash(node.into())), (at, Action::Restart(node.into()))]);
        }
        // The interrupted request is retried first.
        at += Span::from_secs(3);
        script.extend(service.final_requests().map(|(client, request)| (at, self.request(client, &request))));
        script.into_iter().map(|(at, action)| Scheduled { at, by: Initiator::Lesson, action }).collect()
    }
}

/// Returns about as many requests as a simple solution can keep within the limits.
const fn burst_size(service: Service) -> u64 {
    match service {
        Service::Counter => 520,
        Service::Register | Service::Orders | Service::Transfer => 130,
        Service::Consensus => 30,
    }
}
