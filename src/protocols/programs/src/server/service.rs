//! A service instance, which runs its program once for each request. A crash loses all requests in progress.

use sim::{ProcessId, Span};

use super::execution::{Execution, Flow, Lane};
use crate::code::Code;
use crate::io::Io;
use crate::message::{CustomerOrder, Failure, Request, Response};
use crate::note::RequestOrigin;
use crate::{DiskWrite, DurableState, Message, Note, Timer};

const REQUESTS_MAX: usize = 500;

#[derive(Clone, Debug)]
pub(crate) struct Service {
    /// The service's index in the settings.
    nth: u8,
    /// The requests in progress, oldest first.
    pub(crate) requests: Vec<Execution>,
    /// The response and program version of the latest finished request.
    pub(crate) latest: Option<(Response, u8)>,
    /// The number of requests accepted since startup.
    begun: u32,
}

impl Service {
    pub(crate) const fn new(nth: u8) -> Self {
        Self { nth, requests: Vec::new(), latest: None, begun: 0 }
    }

    /// Returns an instance's current and previous version.
    pub(crate) fn versions(code: &Code, nth: u8, disk: &DurableState) -> (u8, u8) {
        let first = code.config.service_by_index(nth).initial_version();
        disk.versions.unwrap_or((first, first))
    }

    pub(crate) fn on_message(&mut self, from: ProcessId, message: Message, io: &mut Io<'_, '_>) {
        match message {
            Message::Request { seq, request: Request::RunProgram(order, version) } => {
                self.begin(RequestOrigin::DirectCall(from, seq), order, version, io);
            }
            Message::DeliverQueued(number, order) => {
                self.begin(RequestOrigin::QueuedMessage(from, number), order, None, io);
            }
            // Requests in progress finish on the version they started with.
            Message::Request { seq, request: Request::SwitchVersion(version) } => {
                let (now, before) = Self::versions(io.code, self.nth, io.disk);
                let next = version.unwrap_or(before);
                // Both are idempotent, so an interrupted deployment or rollback can be run again.
                if next != now {
                    io.write(DiskWrite::SetCurrentAndPrevVersion(next, if version.is_some() { now } else { before }));
                }
                let name = &io.code.config.service_by_index(self.nth).program_versions[usize::from(next)].name;
                io.note(Note::VersionDeployed(name.as_str().into()));
                io.respond(from, seq, Response::Success);
                self.latest = None;
            }
            Message::Response { seq, response } => {
                let waits = |request: &Execution| request.awaiting == Some((from, seq));
                let Some(index) = self.requests.iter().position(waits) else { return };
                let flow = self.requests[index].on_response(response, io);
                self.proceed(index, flow, io);
            }
            // These are for stores.
            Message::Request { request: Request::Statement(..), .. } | Message::Ack(_) => {}
        }
    }

    pub(crate) fn on_timer(&mut self, timer: Timer, id: u32, io: &mut Io<'_, '_>) {
        let Some(index) = self.requests.iter().position(|request| request.id == id) else { return };
        let request = &mut self.requests[index];
        let flow = match (timer, request.awaiting) {
            (Timer::RequestTimeout, Some((silent, _))) => {
                request.on_response(Response::Failed(Failure::Timeout(silent), true), io)
            }
            (Timer::RunProgramLine, _) => request.run_line(io),
            _ => request.next_line(),
        };
        self.proceed(index, flow, io);
    }

    fn begin(&mut self, origin: RequestOrigin, order: CustomerOrder, version: Option<u8>, io: &mut Io<'_, '_>) {
        let version = version.unwrap_or_else(|| Self::versions(io.code, self.nth, io.disk).0);
        self.begun += 1;
        io.note(Note::RequestAttemptStarted(order.number, false));
        let mut request = Execution::new(self.begun, origin, order, (self.nth, version));
        if io.code.config.broken_rules.ack_before_processing && matches!(origin, RequestOrigin::QueuedMessage(..)) {
            request.respond(Response::Success, io);
        }
        let full = self.requests.len() >= REQUESTS_MAX;
        self.requests.push(request);
        let flow = if full { Flow::Finish(Response::Failed(Failure::Overloaded, false)) } else { Flow::EnterLine };
        self.proceed(self.requests.len() - 1, flow, io);
    }

    /// Advances a request until it has to wait or ends.
    fn proceed(&mut self, index: usize, mut flow: Flow, io: &mut Io<'_, '_>) {
        loop {
            flow = match flow {
                Flow::Wait => return,
                Flow::EnterLine => self.requests[index].enter_line(io),
                Flow::AcquireLane(lane) => {
                    let taken = self.requests.iter().any(|other| other.lane == Lane::Holding(lane));
                    let request = &mut self.requests[index];
                    request.lane = if taken { Lane::Waiting(lane, io.ctx.clock()) } else { Lane::Holding(lane) };
                    if taken { Flow::Wait } else { request.next_line() }
                }
                Flow::Finish(response) => return self.end(index, response, io),
            }
        }
    }

    fn end(&mut self, index: usize, response: Response, io: &mut Io<'_, '_>) {
        let mut request = self.requests.remove(index);
        let (order, origin, queued) = (request.order.number, request.origin, request.queued);
        io.note(Note::RequestFinished { order_number: order, origin, response: response.clone(), queue_time: queued });
        request.respond(response.clone(), io);
        self.latest = Some((response, request.program.1));
        for next in &mut self.requests {
            if let Lane::Waiting(lane, since) = next.lane
                && request.lane == Lane::Holding(lane)
            {
                (next.lane, next.queued) = (request.lane, io.ctx.clock().since(since));
                return io.set_deadline(Timer::SleepFinished, next.id, Span::ZERO);
            }
        }
    }
}
