//! The limits within which a scenario's schedules are generated.

use model::scenario::{MembershipAlgorithm, SCRIPT_ACTIONS_MAX};
use model::system::Workload;
use registry::Scenario;
use sim::{ProcessId, Span, Time};

use crate::hunt::mix::{FaultKind, FaultMix};

/// The default length of the quiet period. In a short run it is the last quarter instead.
const QUIET_PERIOD: Span = Span::from_secs(10);

/// The relative clock drift for a protocol that states no bound: 1%.
const DEFAULT_DRIFT_BOUND_PPM: u32 = 10_000;

/// Everything about a scenario that constrains its random schedules.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScheduleParams {
    /// Servers have the lowest process ids, and clients follow.
    pub server_count: u8,
    pub client_count: u8,
    /// The start of the quiet period: all faults are healed at this time, and nothing is scheduled after it.
    pub quiet_from: Time,
    /// The maximum number of faults and requests, not counting the actions that heal them.
    pub faults_max: u32,
    /// The maximum number of actions in total.
    pub actions_max: usize,
    pub mix: FaultMix,
    /// The largest relative drift between two clocks that the protocol tolerates.
    pub drift_bound_ppm: u32,
    pub accepts_admin: bool,
    /// `None` if the protocol can't change its membership.
    pub membership_changes: Option<MembershipAlgorithm>,
    /// The role that faults target more often than others.
    pub leader_role: Option<&'static str>,
    /// The timers that may be fired early.
    pub timers: &'static [&'static str],
    /// The pairs of servers without a link, lower id first.
    pub unlinked_servers: Vec<(ProcessId, ProcessId)>,
    /// The protocol's own requests, if it has any.
    pub workload: Option<Workload>,
    /// The links as (server, client). Empty unless there is a workload.
    pub client_links: Vec<(ProcessId, ProcessId)>,
}

impl ScheduleParams {
    pub fn new(scenario: &Scenario, faults_max: u32, mix: &FaultMix) -> Self {
        let count = |len: usize| u8::try_from(len).unwrap_or(u8::MAX);
        let profile = scenario.protocol.fault_search_profile(scenario.nodes.len());
        let quiet_period = match &profile.workload {
            Some(workload) => workload.answer_within.min(longest_quiet_period(scenario.until)),
            None => Span(scenario.until.0 / 4).min(QUIET_PERIOD),
        };
        Self {
            server_count: count(scenario.nodes.len()),
            client_count: count(scenario.clients.len()),
            quiet_from: scenario.until - quiet_period,
            faults_max,
            actions_max: SCRIPT_ACTIONS_MAX.saturating_sub(scenario.script.len()),
            mix: mix.for_protocol(&profile),
            drift_bound_ppm: profile.max_clock_drift_ppm.unwrap_or(DEFAULT_DRIFT_BOUND_PPM),
            accepts_admin: scenario.protocol.accepts_admin(),
            membership_changes: profile.membership_changes,
            leader_role: profile.leader_role,
            timers: scenario.protocol.early_fireable_timers(),
            unlinked_servers: unlinked_servers(scenario),
            client_links: if profile.workload.is_some() { client_links(scenario) } else { Vec::new() },
            workload: profile.workload,
        }
    }

    /// Extends the quiet period to the recovery time, provided that a quarter of the run remains for faults.
    #[must_use]
    pub fn with_recovery_time(self, recovery: Option<Span>, until: Time) -> Self {
        let fits = |recovery: &Span| *recovery <= longest_quiet_period(until);
        let quiet_from = recovery.filter(fits).map_or(self.quiet_from, |recovery| until - recovery);
        Self { quiet_from: quiet_from.min(self.quiet_from), ..self }
    }

    /// Whether the protocol has the features that this kind of fault needs.
    pub fn supports(&self, kind: FaultKind) -> bool {
        match kind {
            FaultKind::Transfer | FaultKind::Compact => self.accepts_admin,
            FaultKind::Members => self.membership_changes.is_some(),
            _ => true,
        }
    }
}

/// Returns three quarters of the run, which leaves one quarter for faults.
const fn longest_quiet_period(until: Time) -> Span {
    Span(until.0 / 4 * 3)
}

fn unlinked_servers(scenario: &Scenario) -> Vec<(ProcessId, ProcessId)> {
    let ids = || (0..scenario.nodes.len()).filter_map(|id| u8::try_from(id).ok()).map(ProcessId);
    let pairs = ids().flat_map(|a| ids().filter(move |b| a < *b).map(move |b| (a, b)));
    let are_linked = scenario.link_predicate();
    pairs.filter(|(a, b)| !are_linked(*a, *b)).collect()
}

fn client_links(scenario: &Scenario) -> Vec<(ProcessId, ProcessId)> {
    let server_count = scenario.nodes.len();
    let are_linked = scenario.link_predicate();
    let ids = || (0..).map(ProcessId).take(server_count + scenario.clients.len());
    let pairs =
        ids().take(server_count).flat_map(|server| ids().skip(server_count).map(move |client| (server, client)));
    pairs.filter(|(server, client)| are_linked(*server, *client)).collect()
}
