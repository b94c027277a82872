//! A lab's own promise: what it checks, and which faults it is meant to survive.

use core::slice;

use model::Op;
use model::headline::format_span;
use model::op::POLICY_KEY_PREFIX;
use model::scenario::{RUN_END_MAX, Scheduled};
use registry::{Scenario, invariants};
use serde::{Deserialize, Serialize};
use sim::{Action, By, Pick, Span, Target, Targets, Time};

use super::story::{are_alike, is_client_request};
use crate::history::Level;
use crate::predicate::{Gauge, Predicate, SpanText};

/// How soon services under load have to recover, unless their lab promises something else.
const DEFAULT_RECOVERY: Span = Span::from_secs(10);

/// A promise as a lab declares it. One without any check stands for all of the protocol's invariants.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Promise {
    /// The promise in the story's words.
    pub text: String,
    /// The invariants that have to hold.
    pub invariants: Vec<String>,
    /// The model that the clients' history has to satisfy.
    pub consistency: Option<Level>,
    /// The predicate that has to hold.
    pub that: Option<Predicate>,
    /// If set, the predicate only has to hold from this long after a fault or a request until the next.
    pub within: Option<Span>,
    /// The nodes that random faults strike; all if empty.
    pub on: Vec<String>,
    /// The start of the random faults.
    pub from: Time,
    /// The moment by which they are all repaired, if not the usual one.
    pub to: Option<Time>,
    /// Requests that an attack sends, besides those of the lab's script.
    pub requests: Vec<Action<Op>>,
}

impl Promise {
    /// Whether it has checks of its own.
    pub const fn has_checks(&self) -> bool {
        !self.invariants.is_empty() || self.consistency.is_some() || self.that.is_some()
    }

    fn of_services_under_load() -> Self {
        let most = Gauge { since: None, lasting: SpanText(Span::from_secs(2)), at_least: Some(50), at_most: None };
        Self {
            text: format!("Most requests succeed within {} of the last fault", format_span(DEFAULT_RECOVERY)),
            that: Some(Predicate::Goodput(most)),
            within: Some(DEFAULT_RECOVERY),
            ..Self::default()
        }
    }

    /// Whether an action of a random schedule stays on the nodes that it may strike.
    pub(super) fn allows(&self, action: &Action<Op>, nodes: &[String]) -> bool {
        let is_named = |target: &Target| matches!(target, Target::Process(id) if nodes.get(id.index()).is_some_and(|name| self.on.contains(name)));
        match action.targets() {
            _ if self.on.is_empty() || matches!(action, Action::Request { .. }) => true,
            Targets::Process(who) => is_named(who),
            Targets::Links(None, None) => !action.does_harm(),
            Targets::Links(from, to) => from.into_iter().chain(to).any(is_named),
            Targets::Message(Pick::Fitting { from, to, .. }) => from.iter().chain(to).any(is_named),
            Targets::Message(Pick::Id(_)) => false,
            Targets::Sides(sides) => sides.iter().filter(|side| !side.iter().all(is_named)).count() <= 1,
        }
    }

    /// Returns the requests of the lab's story; `None` if it has no story, or its protocol brings its own requests.
    fn story_requests(&self, lab: &Scenario) -> Option<Vec<Action<Op>>> {
        let scripted = lab.script.iter().filter(|it| is_client_request(&it.action) && !changes_setting(lab, it));
        let has_clients_at_work =
            scripted.clone().any(|it| it.by == By::Lesson) || lab.clients.iter().any(|it| it.op_interval.is_some());
        let has_story = !self.requests.is_empty() || (self.has_checks() && has_clients_at_work);
        (has_story && lab.protocol.fault_search_profile(lab.nodes.len()).workload.is_none())
            .then(|| scripted.map(|it| &it.action).chain(&self.requests).cloned().collect())
    }

    /// Lengthens a run, if it ends before the promise is due.
    pub fn with_time_to_recover(&self, mut run: Scenario) -> Scenario {
        if let Some(within) = self.within {
            let last = run.script.iter().rfind(|it| !changes_setting(&run, it)).map_or(Time::ZERO, |it| it.at);
            run.until = run.until.max((last + within).min(RUN_END_MAX));
        }
        run
    }
}

/// A promise applied to a lab's current settings and actions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabPromise {
    /// The declared promise, or the default.
    pub promise: Promise,
    /// The invariants that count.
    pub invariants: Vec<&'static str>,
    /// The names of what is checked. It is empty if the promise doesn't apply.
    pub checked: Vec<String>,
    /// The names of what isn't checked because it doesn't apply.
    pub waived: Vec<String>,
    /// The requests that random runs draw from; `None` if they make up their own.
    pub(super) story_requests: Option<Vec<Action<Op>>>,
    /// The actions that shrinking keeps: changes of settings, or all but the reader's faults if a predicate measures
    /// the story.
    kept: Vec<Scheduled>,
    /// The faults that the lab itself never repairs.
    lasting_faults: Vec<Action<Op>>,
}

impl LabPromise {
    /// Applies a promise to a valid scenario. The default is the protocol's invariants, and recovery under load.
    pub fn new(lab: &Scenario, declared: Option<&Promise>) -> Self {
        let listed = lab.start_unchecked().brief_view().invariants.into_iter().map(|it| it.name);
        let unmet = invariants::waived(lab);
        let mut invariants: Vec<_> = listed.filter(|name| !unmet.contains(name)).collect();
        let promise = match declared {
            Some(promise) => promise.clone(),
            None if lab.protocol.tier_count() > 0 => Promise::of_services_under_load(),
            None => Promise::default(),
        };
        let (mut checked, mut waived) = (Vec::new(), Vec::new());
        if declared.is_some_and(Promise::has_checks) {
            invariants.retain(|name| promise.invariants.iter().any(|it| it == name));
            let applies = promise.invariants.iter().all(|name| invariants.contains(&name.as_str()));
            if applies { &mut checked } else { &mut waived }.push(promise.text.clone());
        } else {
            invariants.retain(|name| !invariants::bookkeeping(&lab.protocol).contains(name));
            checked.extend((!promise.text.is_empty()).then(|| promise.text.clone()));
            if declared.is_none() {
                checked.extend(invariants.iter().map(|name| (*name).to_owned()));
            }
            waived.extend(unmet.into_iter().map(str::to_owned));
        }
        let mut kept = without_readers_faults(lab);
        kept.retain(|it| promise.that.is_some() || changes_setting(lab, it));
        let story_requests = promise.story_requests(lab);
        let lasting_faults = unrepaired(lab, lab.script.len()).map(|nth| lab.script[nth].action.clone()).collect();
        Self { promise, invariants, checked, waived, story_requests, kept, lasting_faults }
    }

    /// Whether a run is a fair test of the lab. Shrinking could otherwise break any promise, by undoing the lab's
    /// setup or by leaving a machine down for good. It could also turn a payment into a plain write.
    pub(super) fn is_fair(&self, run: &Scenario) -> bool {
        let is_lasting = |nth: usize| self.lasting_faults.contains(&run.script[nth].action);
        let mut requests = run.script.iter().filter(|it| is_client_request(&it.action) && !changes_setting(run, it));
        self.kept.iter().all(|it| it.at > run.until || run.script.contains(it))
            && self
                .story_requests
                .as_ref()
                .is_none_or(|own| requests.all(|it| own.iter().any(|own| are_alike(own, &it.action))))
            && (self.promise.within.is_none() || unrepaired(run, run.script.len()).all(is_lasting))
    }
}

/// Returns a run's script without the reader's faults and their repairs. Repairs of the lesson's faults stay.
pub fn without_readers_faults(run: &Scenario) -> Vec<Scheduled> {
    let mut script: Vec<Scheduled> = Vec::new();
    for scheduled in &run.script {
        let repairs = |fault: &Scheduled| match (&fault.action, &scheduled.action) {
            // Healing one link may undo enough of a partition.
            (
                Action::Partition { .. } | Action::PartitionOneWay { .. } | Action::Isolate(_) | Action::Cut { .. },
                Action::Heal { .. },
            ) => true,
            // With no servers to go through, any repair counts for a fault that names a role.
            (fault, _) => !fault.is_repaired_by(&[], 1) && fault.is_repaired_by(slice::from_ref(scheduled), 0),
        };
        if scheduled.by == By::Lesson
            || matches!(scheduled.action, Action::Request { .. })
            || (!scheduled.action.does_harm() && script.iter().any(repairs))
        {
            script.push(scheduled.clone());
        }
    }
    script
}

/// Whether an action is a write that changes a setting.
pub(super) fn changes_setting(run: &Scenario, scheduled: &Scheduled) -> bool {
    let Action::Request { op: Op::Put { key, .. }, .. } = &scheduled.action else { return false };
    key.starts_with(POLICY_KEY_PREFIX) || run.protocol.live_settings().iter().any(|setting| setting.key == key)
}

/// Returns the indexes of the faults that are still in effect after the first `count` actions.
pub(super) fn unrepaired(run: &Scenario, count: usize) -> impl Iterator<Item = usize> {
    let servers = u8::try_from(run.nodes.len()).unwrap_or(u8::MAX);
    (0..count).filter(move |nth| !run.script[*nth].action.is_repaired_by(&run.script[nth + 1..count], servers))
}
