//! How a protocol says whether it still works. It tells which servers would serve a request, and [`crate::service`]
//! works out the rest: for which clients, since when, and whether it will recover.

use sim::{MsgOf, NoteOf, ProcessId, Protocol, Span, Time, ViolationOf, World};

use crate::collections::members::Members;
use crate::op::Op;
use crate::view::service::{Absence, Headcount, Obstacle, Operation, Population, Service, Support, Trouble};

/// With the defaults, a system reports what it has seen of its clients' requests, and promises nothing.
pub trait ReportsService<P: Protocol> {
    /// Returns what it does for its users, the main thing first.
    fn operations(&self) -> Vec<Operation> {
        vec![Operation::Requests]
    }

    /// Returns whether a client asks for an operation.
    fn is_asked_by(&self, operation: Operation, _client: ProcessId) -> bool {
        matches!(operation, Operation::Writes | Operation::Reads | Operation::Requests)
    }

    /// Returns whether a request is sure to succeed at the servers that [`Self::supplies`] names. If not, it is only
    /// sure to fail at the others.
    fn can_tell(&self, _operation: Operation) -> bool {
        false
    }

    /// Returns whether the past stops of an operation are worth finding, which takes a replay of the run.
    fn can_tell_of_stops(&self, operation: Operation) -> bool {
        self.can_tell(operation)
    }

    /// Returns who serves an operation, with one item for each equal share of the data.
    fn supplies(&self, _operation: Operation, _world: &World<P>, reach: &Reach) -> Vec<Supply> {
        vec![Supply::of_any(reach.servers(), reach)]
    }

    /// Returns whether a note can change the supplies. Actions, and changes of roles and quorums, always can.
    fn changes_supplies(&self, _note: &NoteOf<P>) -> bool {
        false
    }

    /// Returns whether a process can change the supplies without a note, just by receiving a message.
    fn changes_supplies_silently(&self, _receiver: ProcessId) -> bool {
        false
    }

    /// Returns the next time at which the supplies can change without any event, as when a lease runs out.
    fn next_expiry(&self, _world: &World<P>) -> Option<Time> {
        None
    }

    /// Returns a time within which it recovers, if it ever does by itself.
    fn recovery_time(&self) -> Span {
        Span::ZERO
    }

    /// Returns how long a client waits before it gives up, if requests are a load.
    fn load_timeout(&self) -> Span {
        Span::ZERO
    }

    /// Returns whether a request that began before some time is still waiting, if requests are a load.
    fn has_load_from_before(&self, _time: Time, _world: &World<P>) -> bool {
        false
    }

    /// Returns whether a client would accept a server's answer.
    fn is_trusted_by(&self, _server: ProcessId, _client: ProcessId, _world: &World<P>) -> bool {
        true
    }

    /// Returns what is holding a client's requests up, if no lost message tells. It is asked only while some fail or
    /// wait. `op` is one of them, unless they are a load.
    fn bottleneck(&self, _client: ProcessId, _op: Option<&Op>, _world: &World<P>, _reach: &Reach) -> Option<Obstacle> {
        None
    }

    /// Returns whether the request that has set a message off may be waiting for what comes of it.
    fn is_awaited(&self, _message: &MsgOf<P>) -> bool {
        true
    }

    /// Returns whether a server is a spare that has never been put to work, so that it isn't missed.
    fn is_in_reserve(&self, _server: ProcessId, _world: &World<P>) -> bool {
        false
    }

    /// Returns the machines that follow the service's data without being its clients, and can't get any of it now.
    fn left_behind(&self, _world: &World<P>, _reach: &Reach) -> Members {
        Members::EMPTY
    }

    /// Returns the whole report, if the system has no requests and keeps its own account.
    fn own_account(&self, _world: &World<P>, _reach: &Reach) -> Option<Service> {
        None
    }

    /// Returns how to search for its cut sets, if it [has groups](crate::system::Descriptor::has_groups).
    fn probe_plan(&self) -> Option<ProbePlan> {
        None
    }

    /// Returns whether a violation means that a confirmed write is gone.
    fn loses_confirmed_write(&self, _violation: &ViolationOf<P>) -> bool {
        false
    }
}

impl<P: Protocol> ReportsService<P> for () {}

/// What a search for cut sets has to know of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProbePlan {
    /// The machines whose failure could stop writes.
    pub roles: Vec<MachineRole>,
    /// The servers that clients ask.
    pub asked: Members,
    /// The longest of the timeouts that a recovery waits for.
    pub timeout: Span,
    /// The longest that a write waits for anything but messages.
    pub write_delay: Span,
    /// A key for each set of replicas. Empty if all keys are alike.
    pub keys: Vec<String>,
    /// Whether only the leader or primary answers a write, so that two who answer are rivals.
    pub has_one_writer: bool,
    /// Whether the first client has a part in a story, and so can't be a probe.
    pub is_first_client_reserved: bool,
}

/// Machines that start out alike.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MachineRole {
    pub members: Members,
    /// Its plural adds an s.
    pub noun: &'static str,
}

impl ProbePlan {
    /// Returns the plan for servers that are all alike.
    pub fn of_servers(servers: Members, timeout: Span) -> Self {
        Self {
            roles: vec![MachineRole { members: servers, noun: "server" }],
            asked: servers,
            timeout,
            ..Self::default()
        }
    }
}

/// Who serves an operation on one share of the data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Supply {
    /// The servers at which a request would succeed now.
    pub serving: Members,
    /// Those, and the servers that might come to serve without any repair.
    pub candidates: Members,
    /// Why they serve, or why none does.
    pub reason: Result<Option<Support>, Obstacle>,
    /// For each server that leads beside those, why it can't commit.
    pub stalled_leaders: Vec<(ProcessId, Obstacle)>,
    /// Whether the next request will itself bring the recovery about.
    pub recovers_on_request: bool,
    /// The keys in this share that the scenario uses.
    pub keys: Vec<String>,
}

impl Supply {
    pub const fn open(serving: Members, support: Option<Support>) -> Self {
        Self {
            serving,
            candidates: serving,
            reason: Ok(support),
            stalled_leaders: Vec::new(),
            recovers_on_request: false,
            keys: Vec::new(),
        }
    }

    /// Creates a supply that needs a repair, unless it gets [candidates](Self::with_candidates).
    pub const fn blocked(obstacle: Obstacle) -> Self {
        let nobody = Members::EMPTY;
        Self {
            serving: nobody,
            candidates: nobody,
            reason: Err(obstacle),
            stalled_leaders: Vec::new(),
            recovers_on_request: false,
            keys: Vec::new(),
        }
    }

    /// Creates the supply of servers that each answer by themselves.
    pub fn of_any(servers: Members, reach: &Reach) -> Self {
        match servers.intersection(reach.running()) {
            Members::EMPTY => Self::blocked(reach.none_running(servers)),
            running => Self::open(running, Some(Support::AnyServer)),
        }
    }

    #[must_use]
    pub fn with_candidates(self, candidates: Members) -> Self {
        Self { candidates: self.candidates.union(candidates), ..self }
    }
}

/// Who is running at one moment, and who can talk to whom.
#[derive(Clone, Debug)]
pub struct Reach {
    servers: Members,
    running: Members,
    /// By process id.
    processes: Vec<Standing>,
}

#[derive(Clone, Copy, Debug)]
struct Standing {
    /// It is never a cut.
    trouble: Option<Trouble>,
    /// The servers that it has links to.
    linked: Members,
    /// Those of them with no cut in either direction, and itself.
    connected: Members,
}

impl Reach {
    pub(crate) fn of<P: Protocol>(world: &World<P>, server_count: u8) -> Self {
        let standing = |(id, process): (u8, &Option<P::Process>)| {
            let id = ProcessId(id);
            let trouble = match process {
                None => Some(Trouble::Down),
                Some(_) if world.is_paused(id) => Some(Trouble::Paused),
                Some(_) => (world.ms_per_input(id) > 0).then_some(Trouble::Slow),
            };
            let linked: Members = (0..server_count).map(ProcessId).filter(|to| world.is_linked(id, *to)).collect();
            let mut connected = linked;
            if !world.cuts().is_empty() {
                connected = linked.iter().filter(|to| !world.is_cut(id, *to) && !world.is_cut(*to, id)).collect();
            }
            Standing { trouble, linked, connected: if id.0 < server_count { connected.with(id) } else { connected } }
        };
        let servers = Members::first_n(server_count);
        let running = servers.iter().filter(|id| world.process(*id).is_some() && !world.is_paused(*id)).collect();
        Self { servers, running, processes: (0..=u8::MAX).zip(world.processes()).map(standing).collect() }
    }

    /// Returns all processes that aren't clients.
    pub const fn servers(&self) -> Members {
        self.servers
    }

    pub(crate) fn clients(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..=u8::MAX).take(self.processes.len()).skip(self.servers.len().into()).map(ProcessId)
    }

    /// Whether a process is neither down nor paused.
    pub fn is_running(&self, id: ProcessId) -> bool {
        !matches!(self.processes[id.index()].trouble, Some(Trouble::Down | Trouble::Paused))
    }

    pub const fn running(&self) -> Members {
        self.running
    }

    /// Returns the running servers with which a process can exchange messages. A server reaches itself.
    pub fn reached_by(&self, id: ProcessId) -> Members {
        if self.is_running(id) {
            self.processes[id.index()].connected.intersection(self.running)
        } else {
            Members::EMPTY
        }
    }

    /// Returns the servers that a process has links to, whether or not those work.
    pub(crate) fn linked_to(&self, id: ProcessId) -> Members {
        self.processes[id.index()].linked
    }

    /// Returns whether a process is down or paused.
    pub fn halt_of(&self, process: ProcessId) -> Option<Absence> {
        self.trouble_of(process).filter(|_| !self.is_running(process))
    }

    /// Returns whether a process is down, paused or slow.
    pub(crate) fn trouble_of(&self, process: ProcessId) -> Option<Absence> {
        Some(Absence { process, trouble: self.processes[process.index()].trouble? })
    }

    /// Returns why `asker` would get no answer from `process`, if it wouldn't.
    pub fn absence(&self, asker: ProcessId, process: ProcessId) -> Option<Absence> {
        self.halt_of(process).or_else(|| self.cut_off(asker, process))
    }

    /// The same as an obstacle. It names both a halt and a cut, because the repair of one isn't enough.
    pub fn obstacle_between(&self, asker: ProcessId, process: ProcessId) -> Option<Obstacle> {
        match (self.halt_of(process), self.cut_off(asker, process)) {
            (Some(halt), Some(cut)) => Some(Obstacle::Dependencies { absences: vec![halt, cut] }),
            (halt, cut) => halt.or(cut).map(Obstacle::Dependency),
        }
    }

    /// Returns whether the link between the two is cut, whether or not they are running.
    pub(crate) fn cut_off(&self, asker: ProcessId, process: ProcessId) -> Option<Absence> {
        // Servers have the lower ids.
        let Standing { linked, connected, .. } = self.processes[asker.max(process).index()];
        let is_cut = linked.contains(asker.min(process)) && !connected.contains(asker.min(process));
        is_cut.then_some(Absence { process, trouble: Trouble::CutOffFrom(asker) })
    }

    /// Counts the members that the best-connected of `askers` reaches.
    pub fn headcount(&self, population: Population, members: Members, needed: u8, askers: Members) -> Headcount {
        let is_paused = |id: &ProcessId| self.processes[id.index()].trouble == Some(Trouble::Paused);
        Headcount {
            population,
            members,
            running: members.intersection(self.running()).len(),
            paused: members.iter().filter(is_paused).collect::<Members>().len(),
            reached: askers.iter().map(|id| self.reached_by(id).intersection(members).len()).max().unwrap_or(0),
            needed,
        }
    }

    /// Returns the obstacle that none of these servers is running.
    pub fn none_running(&self, servers: Members) -> Obstacle {
        let only = servers.iter().next().filter(|_| servers.len() == 1).and_then(|id| self.halt_of(id));
        only.map_or_else(
            || Obstacle::NoQuorum(self.headcount(Population::Servers, servers, 1, servers)),
            Obstacle::Dependency,
        )
    }
}
