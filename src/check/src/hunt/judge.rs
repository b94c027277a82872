//! Judging one run: did it break a promise, and do its clients' operations make sense?

mod lab;
#[cfg(not(split))]
mod recovery;

use model::Op;
use model::op::{Admin, AdminKind, OpRecord, ReadMode};
use model::scenario::ValidationError;
use model::screening::{Screening, ScreeningQuery};
use model::system::Workload;
use model::words::Names;
use registry::Scenario;
use sim::{Action, Span, Target, Time};

use super::promise::LabPromise;
use crate::ClientHistory;
use crate::history::{self, Level, Limits};
use crate::stop::Stop;
#[cfg(not(split))]
pub use recovery::promises;

/// The promise that a cluster recovers, in its first half: somebody leads.
pub const LEADS_AGAIN: &str = "A leader after the last fault";
/// In its second half: what was acknowledged can be read.
pub const READS_AGAIN: &str = "Reads after the last fault";
/// And whatever else the system is there for goes on: see [`model::view::LivenessGoal`].
pub const WORKS_AGAIN: &str = "Progress after the last fault";

/// The promise of a protocol with a [`Workload`](model::system::Workload), which every hunt judges.
pub const ANSWERS: &str = "Every request is answered";

/// The promise that a run does not panic. It counts whatever a hunt looks for.
pub const NEVER_PANICS: &str = "Without a panic";

/// What the search for an order of one run's operations may take.
const HISTORY_LIMITS: Limits = Limits { steps: 500_000, bytes: 64 << 20 };

/// What runs are judged by.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Judge {
    /// If set, only this promise counts: its name.
    pub promise: Option<String>,
    /// If set, a cluster has to recover within this span after the last fault has been mended.
    pub live: Option<Span>,
    /// If set, what the clients saw has to satisfy this model. That is the promise [`history_promise`].
    pub consistency: Option<Level>,
    /// If set, only this and `consistency` count.
    pub lab: Option<LabPromise>,
}

/// Returns the name of the promise that the clients' history satisfies a model.
pub fn history_promise(level: Level) -> String {
    ["The clients' history is ", level.phrase()].concat()
}

/// A promise that a run broke.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// Its name.
    pub promise: String,
    /// When.
    pub at: Time,
    /// The facts that contradict each other, as a sentence.
    pub facts: String,
}

/// What came of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The first promise that it broke.
    pub broken: Option<Broken>,
    /// The scenario with what the judge itself asked for: it replays the run as it was judged.
    pub asked: Option<Scenario>,
    /// The limit that stopped it or the search through its history, if one did. Unless it broke a promise before that,
    /// the run is undecided.
    pub stopped: Option<Stop>,
    /// How far it was simulated.
    pub simulated: Time,
    /// How many events it had.
    pub events: u32,
}

impl Judge {
    /// Runs a scenario to its end, or until it breaks a promise.
    ///
    /// # Errors
    /// Why it can't be run.
    pub fn judge(&self, scenario: &Scenario) -> Result<Verdict, ValidationError> {
        if let Some(lab) = &self.lab {
            return lab.judge(scenario, self.consistency);
        }
        // Only a traced run can be asked things on the way, or tell when it panicked.
        #[cfg(not(split))]
        match self.live.is_none().then(|| super::panics::caught(|| self.judge_untraced(scenario))) {
            Some(Ok(verdict)) => verdict,
            None | Some(Err(_)) => self.judge_traced(scenario),
        }
        #[cfg(split)]
        self.judge_untraced(scenario)
    }

    fn judge_untraced(&self, scenario: &Scenario) -> Result<Verdict, ValidationError> {
        let query = ScreeningQuery { invariant: self.promise.as_deref(), wants_history: self.consistency.is_some() };
        let Screening { violation, halted_by, simulated, events, history, unanswered } = scenario.screen(query)?;
        let stopped = halted_by.map(|limit| Stop { at: simulated, why: limit.to_string() });
        let broken = violation.map(|(promise, at, facts)| Broken { promise: promise.to_owned(), at, facts });
        let overdue = || self.overdue(scenario, unanswered.filter(|_| stopped.is_none())?);
        let mut verdict = Verdict { broken: broken.or_else(overdue), asked: None, stopped, simulated, events };
        self.judge_history(scenario, history, &mut verdict);
        Ok(verdict)
    }

    /// Blames a request that is unanswered at the end, if the run leaves it enough time without faults.
    fn overdue(&self, scenario: &Scenario, unanswered: String) -> Option<Broken> {
        let last_action = scenario.script.last().map_or(Time::ZERO, |scheduled| scheduled.at);
        let within = workload(scenario).filter(|_| self.counts(ANSWERS))?.answer_within;
        let at = mended_at(scenario)?.max(last_action) + within;
        let facts = unanswered + ", after " + &model::headline::format_span(within) + " without a new fault";
        (at <= scenario.until).then(|| Broken { promise: ANSWERS.to_owned(), at, facts })
    }

    /// Adds to a verdict what the clients' operations show, unless the run has broken another promise.
    fn judge_history(&self, scenario: &Scenario, mut records: Vec<OpRecord>, verdict: &mut Verdict) {
        let Some(level) = self.consistency.filter(|level| self.counts(&history_promise(*level))) else { return };
        if verdict.broken.is_some() {
            return;
        }
        // A read that asks for a possibly stale answer is promised nothing.
        records.retain(|record| !matches!(record.op, Op::Read { mode: ReadMode::Local, .. }));
        let (names, end) = (Names::of_scenario(scenario), verdict.simulated);
        let clients = ClientHistory::of(&records, end, &|id| names.of(id).to_owned());
        let report = clients.judge_within(&[level], HISTORY_LIMITS);
        let why = match report.as_ref().map(|report| report.verdict(level)) {
            Ok(Some(history::Verdict::Holds)) => return,
            Ok(Some(history::Verdict::Fails(witness))) => {
                let ends = witness.core.iter().map(|&op| &records[clients.records[op as usize]]);
                let at = ends.filter_map(|record| Some(record.completion.as_ref()?.0)).max().unwrap_or(end);
                let facts = witness.sentence.trim_end_matches('.').to_owned();
                verdict.broken = Some(Broken { promise: history_promise(level), at, facts });
                return;
            }
            Ok(Some(history::Verdict::Unknown(_))) => "it has too many possible orders to try",
            Ok(_) => "that model isn't defined for appends",
            Err(why) => why,
        };
        verdict.stopped.get_or_insert(Stop { at: end, why: ["the clients' history can't be judged: ", why].concat() });
    }

    fn counts(&self, promise: &str) -> bool {
        self.promise.as_ref().is_none_or(|only| only == promise)
    }
}

fn workload(scenario: &Scenario) -> Option<Workload> {
    scenario.protocol.fault_search_profile(scenario.nodes.len()).workload
}

/// Since when nothing is broken any more: the moment of the script's last fault or mending, or of the last time that the
/// members or the leader were to change, which is no fault, yet for a while nobody may lead. `None` if something stays
/// broken, as far as the script tells, beyond the crashes that a [`Workload`] tolerates.
///
/// A change of the members counts as broken for ever where a server that is left out may disturb those that are not:
/// without PreVote and CheckQuorum it deposes one leader after another (paper §6, "the third issue").
pub fn mended_at(scenario: &Scenario) -> Option<Time> {
    let script = &scenario.script;
    let servers = u8::try_from(scenario.nodes.len()).ok()?;
    let mut last = Time::ZERO;
    let (tolerated, mut left_down) = (workload(scenario).map_or(0, |it| it.tolerated_crashes), Vec::new());
    for (place, scheduled) in script.iter().enumerate() {
        if let Action::Request { op, .. } = &scheduled.action {
            if changes_voters(op)
                && scenario.protocol.fault_search_profile(scenario.nodes.len()).removed_servers_can_depose
            {
                return None;
            }
            // A learner, too, may bring a later term along.
            if matches!(op, Op::Admin(_)) {
                last = last.max(scheduled.at);
            }
            continue;
        }
        last = last.max(scheduled.at);
        match scheduled.action {
            ref action if action.is_repaired_by(&script[place + 1..], servers) => {}
            Action::Crash(Target::Process(id)) if left_down.contains(&id) => {}
            Action::Crash(Target::Process(id)) if left_down.len() < tolerated.into() => left_down.push(id),
            _ => return None,
        }
    }
    Some(last)
}

fn changes_voters(op: &Op) -> bool {
    use AdminKind::{AddVoter, Reconfigure, Remove};
    let Op::Admin(admin) = op else { return false };
    matches!(
        admin,
        Admin::AddVoter(_)
            | Admin::Remove(_)
            | Admin::Reconfigure(_)
            | Admin::TargetedByRole(AddVoter | Remove | Reconfigure, _)
    )
}
