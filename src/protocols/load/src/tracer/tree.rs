//! Sampled requests, each with the tree of calls that it caused.

use model::view::scene::fan_out::{CallOutcome, CallTreeView, TreeCall};
use model::view::scene::queue::Flow;
use sim::{ProcessId, Span, Time};

use crate::LoadProcess;
use crate::calls::{CallEvent, Caller, Settlement};
use crate::client::RequestEvent;
use crate::message::CallId;
use crate::note::CallFailure;

/// The most calls in a tree: enough for three layers with the most retries. Further ones are only counted.
const CALLS_MAX: usize = 1_500;
/// The age from which an unfinished request says more about the system than the last finished one.
const OVERDUE: Span = Span::from_millis(250);

#[derive(Clone, Debug, Default)]
pub(crate) struct TreeSampler {
    finished: Option<Sample>,
    /// At most two, oldest first. The second is replaced once it is overdue, so that a recovery shows promptly.
    open: Vec<Sample>,
}

#[derive(Clone, Debug)]
pub(crate) struct Sample {
    number: u32,
    started: Time,
    pub calls: Vec<TreeCall>,
    /// The calls to each layer, including those beyond [`CALLS_MAX`].
    pub counts: [u32; CallTreeView::TIERS_MAX + 1],
    /// The sender and the id of each of `calls`; `None` for the request.
    ids: Vec<Option<(ProcessId, CallId)>>,
    /// The sender, sequence number and index of each pending call.
    pending: Vec<(ProcessId, u32, usize)>,
}

impl TreeSampler {
    /// Returns the request that best describes the system.
    pub(crate) fn sample(&self, now: Time) -> Option<&Sample> {
        let oldest = self.open.first();
        oldest.filter(|it| now.since(it.started) >= OVERDUE).or(self.finished.as_ref()).or(oldest)
    }

    pub(super) fn observe(&mut self, at: Time, who: ProcessId, processes: &[Option<LoadProcess>]) {
        let process = processes[who.index()].as_ref();
        for event in process.and_then(LoadProcess::client).map_or(&[][..], |client| client.request_events()) {
            if let RequestEvent::Started(number) = *event {
                self.start(at, number);
            }
        }
        let layer = process.and_then(LoadProcess::server).map_or(0, |server| server.one_based_tier() as usize) + 1;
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
            let calls = vec![TreeCall { parent: 0, layer: 0, attempt: Flow::First, outcome: CallOutcome::Pending }];
            let counts = core::array::from_fn(|layer| u32::from(layer == 0));
            self.open.truncate(1);
            self.open.push(Sample { number, started: at, calls, counts, ids: vec![None], pending: Vec::new() });
        }
    }

    pub(super) fn bytes(&self) -> usize {
        let of_sample = |it: &Sample| {
            size_of_val(it) + size_of_val(&it.calls[..]) + size_of_val(&it.ids[..]) + size_of_val(&it.pending[..])
        };
        size_of::<Self>() + self.open.iter().chain(&self.finished).map(of_sample).sum::<usize>()
    }
}

impl Sample {
    /// Records a step or a crash of a process that calls `layer`. Returns whether it may have finished the request.
    fn observe(&mut self, who: ProcessId, process: Option<&LoadProcess>, layer: usize) -> bool {
        let Some(process) = process else {
            while self.close(who, None, CallOutcome::Unanswered) {}
            return true;
        };
        let mut has_progressed = false;
        for event in process.caller().map_or(&[][..], |caller| &caller.events) {
            match *event {
                CallEvent::Sent { call, request, owner, attempt } if request.sequence == self.number => {
                    self.counts[layer] += 1;
                    let incoming = process.server().and_then(|server| server.incoming_call(owner));
                    if self.calls.len() < CALLS_MAX
                        && let Some(parent) = self.ids.iter().rposition(|id| *id == incoming)
                        && self.calls[parent].layer + 1 == layer
                    {
                        self.pending.push((who, call.sequence, self.calls.len()));
                        self.ids.push(Some((who, call)));
                        self.calls.push(TreeCall { parent, layer, attempt, outcome: CallOutcome::Pending });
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
        for event in process.client().map_or(&[][..], |client| client.request_events()) {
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
    fn is_finished(&self, processes: &[Option<LoadProcess>]) -> bool {
        let mut unsettled = processes.iter().flatten().filter_map(LoadProcess::caller).flat_map(Caller::unsettled);
        self.calls[0].outcome != CallOutcome::Pending
            && self.pending.is_empty()
            && unsettled.all(|(request, ..)| request.sequence != self.number)
    }
}

const fn outcome(failure: Option<CallFailure>) -> CallOutcome {
    match failure {
        None => CallOutcome::Succeeded,
        Some(CallFailure::TimedOut) => CallOutcome::Unanswered,
        Some(_) => CallOutcome::Failed,
    }
}
