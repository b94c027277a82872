//! Sampled requests, each with the tree of calls that it caused, and the rate of calls to each tier.

use model::chart::METRICS_WINDOW;
use scene_data::fan_out::{CallOutcome, CallTreeView, TreeCall};
use sim::{ProcessId, Span, Time};

use crate::Member;
use crate::calls::{CallEvent, Caller, Settlement};
use crate::client::RequestEvent;
use crate::message::CallId;
use crate::note::CallFailure;

/// The most calls in a tree: enough for three layers with the most retries. Further ones are only counted.
const CALLS_MAX: usize = 1_500;
/// The age from which an unfinished request says more about the system than the last finished one.
const OVERDUE: Span = Span::from_millis(250);
const WINDOWS_PER_SECOND: u64 = Span::from_secs(1).0 / METRICS_WINDOW.0;

/// A count for the client, and for each tier.
type LayerCounts = [u32; CallTreeView::TIERS_MAX + 1];

#[derive(Clone, Debug, Default)]
pub(crate) struct TreeSampler {
    finished: Option<Sample>,
    /// At most two, oldest first. The second is replaced once it is overdue, so that a recovery shows promptly.
    open: Vec<Sample>,
    /// The calls sent in the latest windows, each with the window's number.
    windows: Vec<(u64, LayerCounts)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Sample {
    number: u32,
    started: Time,
    pub calls: Vec<TreeCall>,
    pub counts: LayerCounts,
    /// The sender and the id of each of `calls`; `None` for the request.
    ids: Vec<Option<(ProcessId, CallId)>>,
    /// The sender, sequence number and index of each pending call.
    pending: Vec<(ProcessId, u32, usize)>,
}

impl TreeSampler {
    /// Returns the request that best describes the system.
    pub fn sample(&self, now: Time) -> Option<&Sample> {
        let oldest = self.open.first();
        oldest.filter(|it| now.since(it.started) >= OVERDUE).or(self.finished.as_ref()).or(oldest)
    }

    /// Returns the calls sent to a layer in the last second of whole windows.
    pub fn per_second(&self, layer: usize, now: Time) -> Option<u32> {
        let current = now.0 / METRICS_WINDOW.0;
        let second = current.checked_sub(WINDOWS_PER_SECOND)?..current;
        Some(self.windows.iter().filter(|(window, _)| second.contains(window)).map(|(_, counts)| counts[layer]).sum())
    }

    pub(super) fn observe(&mut self, at: Time, who: ProcessId, processes: &[Option<Member>]) {
        let process = processes[who.index()].as_ref();
        for event in process.and_then(Member::client).map_or(&[][..], |client| client.request_events()) {
            if let RequestEvent::Started(number) = *event {
                self.count(at, 0);
                self.start(at, number);
            }
        }
        let layer = process.and_then(Member::server).map_or(0, |server| server.one_based_tier() as usize) + 1;
        for event in call_events(process) {
            if matches!(event, CallEvent::Sent { .. }) {
                self.count(at, layer);
            }
        }
        // A call that timed out in a queue can still cause others.
        if let Some(sample) = &mut self.finished {
            sample.observe(who, process, layer);
        }
        for index in (0..self.open.len()).rev() {
            if self.open[index].observe(who, process, layer) && self.open[index].is_finished(processes) {
                self.finished = self.open.drain(..=index).next_back();
                break;
            }
        }
    }

    fn start(&mut self, at: Time, number: u32) {
        if self.open.last().is_none_or(|last| at.since(last.started) >= OVERDUE) {
            let calls = vec![TreeCall { parent: 0, layer: 0, outcome: CallOutcome::Pending }];
            let counts = core::array::from_fn(|layer| u32::from(layer == 0));
            self.open.truncate(1);
            self.open.push(Sample { number, started: at, calls, counts, ids: vec![None], pending: Vec::new() });
        }
    }

    fn count(&mut self, at: Time, layer: usize) {
        let current = at.0 / METRICS_WINDOW.0;
        if self.windows.last().is_none_or(|(window, _)| *window != current) {
            self.windows.retain(|(window, _)| window + WINDOWS_PER_SECOND >= current);
            self.windows.push((current, LayerCounts::default()));
        }
        if let Some((_, counts)) = self.windows.last_mut() {
            counts[layer] += 1;
        }
    }

    pub(super) fn bytes(&self) -> usize {
        let of_sample = |it: &Sample| {
            size_of_val(it) + size_of_val(&it.calls[..]) + size_of_val(&it.ids[..]) + size_of_val(&it.pending[..])
        };
        size_of::<Self>()
            + size_of_val(&self.windows[..])
            + self.open.iter().chain(&self.finished).map(of_sample).sum::<usize>()
    }
}

impl Sample {
    /// Records a step or a crash of a process that calls `layer`. Returns whether it may have finished the request.
    fn observe(&mut self, who: ProcessId, process: Option<&Member>, layer: usize) -> bool {
        let Some(member) = process else {
            while self.close(who, None, CallOutcome::Unanswered) {}
            return true;
        };
        let mut has_progressed = false;
        for event in call_events(process) {
            match *event {
                CallEvent::Sent { call, request, owner } if request.sequence == self.number => {
                    self.counts[layer] += 1;
                    let incoming = member.server().and_then(|server| server.incoming_call(owner));
                    if self.calls.len() < CALLS_MAX
                        && let Some(parent) = self.ids.iter().rposition(|id| *id == incoming)
                        && self.calls[parent].layer + 1 == layer
                    {
                        self.pending.push((who, call.sequence, self.calls.len()));
                        self.ids.push(Some((who, call)));
                        self.calls.push(TreeCall { parent, layer, outcome: CallOutcome::Pending });
                    }
                }
                CallEvent::Closed { call, failure } => has_progressed |= self.close(who, Some(call), outcome(failure)),
                CallEvent::Settled { request, how, .. } if request.sequence == self.number => {
                    has_progressed = true;
                    // A client that leaves refusals out of its statistics doesn't report their end.
                    if layer == 1 && how == Settlement::Failed {
                        self.calls[0].outcome = CallOutcome::Failed;
                    }
                }
                CallEvent::Sent { .. } | CallEvent::Settled { .. } => {}
            }
        }
        for event in member.client().map_or(&[][..], |client| client.request_events()) {
            if let RequestEvent::Ended(number, failure) = *event
                && number == self.number
            {
                (self.calls[0].outcome, has_progressed) = (outcome(failure), true);
            }
        }
        has_progressed
    }

    /// Ends a process's pending call with this sequence number, or any of them. Returns whether there was one.
    fn close(&mut self, who: ProcessId, call: Option<u32>, outcome: CallOutcome) -> bool {
        let found = self
            .pending
            .iter()
            .position(|&(sender, sequence, _)| sender == who && call.is_none_or(|it| it == sequence));
        let Some(found) = found else { return false };
        let (.., index) = self.pending.swap_remove(found);
        self.calls[index].outcome = outcome;
        true
    }

    /// Whether the request has ended, and nobody waits for one of its calls or is about to retry one.
    fn is_finished(&self, processes: &[Option<Member>]) -> bool {
        let mut unsettled = processes.iter().flatten().filter_map(caller).flat_map(Caller::unsettled);
        self.calls[0].outcome != CallOutcome::Pending
            && self.pending.is_empty()
            && unsettled.all(|(request, ..)| request.sequence != self.number)
    }
}

fn caller(process: &Member) -> Option<&Caller> {
    process.client().map(|client| &client.outgoing_calls).or_else(|| process.server()?.outgoing_calls.as_ref())
}

fn call_events(process: Option<&Member>) -> &[CallEvent] {
    process.and_then(caller).map_or(&[], |caller| &caller.events)
}

const fn outcome(failure: Option<CallFailure>) -> CallOutcome {
    match failure {
        None => CallOutcome::Succeeded,
        Some(CallFailure::TimedOut) => CallOutcome::Unanswered,
        Some(_) => CallOutcome::Failed,
    }
}
