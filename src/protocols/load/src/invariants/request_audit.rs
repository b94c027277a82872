//! The monitor's own record of one client's requests: those in flight, and their total time in the system.

use litemap::LiteMap;
use sim::{ProcessId, Time};

use super::Violation;
use super::meters::Meters;
use crate::client::{Client, RequestEvent, RequestStats};

#[derive(Clone, Debug, Default)]
pub(super) struct RequestAudit {
    /// The stopwatch start of each request in flight.
    open: LiteMap<u32, Time>,
    /// The sum of those start times, in µs.
    since: u64,
    /// The total latency of the finished requests.
    ended_us: u64,
    /// The number in flight at the last observation, and its time.
    in_flight: (u32, Time),
    /// That number, integrated over time, in µs.
    integral: u64,
}

impl RequestAudit {
    /// Records and checks one step of the client.
    pub(super) fn observe(
        &mut self,
        at: Time,
        process: ProcessId,
        client: &Client,
        meters: &mut Meters,
        violations: &mut Vec<Violation>,
    ) {
        let (before, seen) = self.in_flight;
        self.integral += u64::from(before) * at.since(seen).0;
        self.in_flight = (client.in_flight(), at);
        for step in client.request_events() {
            match *step {
                RequestEvent::Started(request_seq) => {
                    self.start(request_seq, at);
                    meters.offered();
                }
                RequestEvent::LatencyTimerReset(request_seq) => {
                    self.stop(request_seq);
                    self.start(request_seq, at);
                }
                RequestEvent::Ended(request_seq, failure) => match self.stop(request_seq) {
                    Some(since) => {
                        self.ended_us += at.since(since).0;
                        meters.ended(at, at.since(since), failure);
                    }
                    None => violations.push(Violation::RequestEndedTwice { client: process, request_seq }),
                },
            }
        }
        meters.in_system(before, client.in_flight());
        let RequestStats { offered, answered, refused_or_failed, timed_out } = client.stats;
        let ended = u64::from(answered) + u64::from(refused_or_failed) + u64::from(timed_out);
        let (started, in_flight) = (u64::from(offered), u64::from(client.in_flight()));
        if started != ended + in_flight {
            violations.push(Violation::RequestsUnaccountedFor { process, started, ended, in_flight });
        }
        let sojourn_time_sum = self.ended_us + (self.open.len() as u64 * at.0).saturating_sub(self.since);
        if self.integral != sojourn_time_sum {
            violations.push(Violation::LittlesLawMismatch {
                client: process,
                in_flight_integral: self.integral,
                sojourn_time_sum,
            });
        }
    }

    fn start(&mut self, number: u32, at: Time) {
        self.open.insert(number, at);
        self.since += at.0;
    }

    fn stop(&mut self, number: u32) -> Option<Time> {
        let since = self.open.remove(&number)?;
        self.since -= since.0;
        Some(since)
    }

    pub(super) fn bytes(&self) -> usize {
        size_of::<Self>() + self.open.len() * size_of::<(u32, Time)>()
    }
}
