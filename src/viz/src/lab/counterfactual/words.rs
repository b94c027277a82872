//! The sentences about a change, and about the run without it.

use core::mem::discriminant;

use model::view::EventView;
use model::view::service::{Loss, Operation};
use model::words::{
    Sentence, ServiceWording, Vocabulary, brief, count, figure_name, list, moment, promise, quoted_if_word, say,
};
use sim::{Action, ProcessId, Span};

use super::change::Change;
use super::difference::Difference;
use super::requests::{Fate, RequestDifference, StreamMeasure};
use super::shared_trouble::{Plight, SharedTrouble};

/// The most machines that a sentence lists as the targets of a change.
const TARGETS_MAX: usize = 3;

/// Words what a change has done.
pub(super) struct Wording<'a> {
    /// `the crash of D`
    change: Sentence,
    is_of_settings: bool,
    service: &'a ServiceWording,
}

/// Names a change whose actions are all of one kind, if that has a plain noun.
fn noun(action: &Action<model::Op>, targets: Option<&Sentence>) -> Option<Sentence> {
    Some(match (action, targets) {
        (Action::Crash(_) | Action::CrashTorn { .. }, Some(targets)) => say!("the crash of {targets}"),
        (Action::Restart(_), Some(targets)) => say!("the restart of {targets}"),
        (Action::Pause(_), Some(targets)) => say!("the pause of {targets}"),
        (Action::Slow { ms_per_input: 1.., .. }, Some(targets)) => say!("the slowdown of {targets}"),
        _ => return None,
    })
}

impl<'a> Wording<'a> {
    pub(super) fn of(change: &Change, events: &[EventView], service: &'a ServiceWording) -> Self {
        let mut ids: Vec<ProcessId> = Vec::new();
        for id in events.iter().filter_map(|event| event.process) {
            if !ids.contains(&id) {
                ids.push(id);
            }
        }
        let targets = match ids.len() {
            0 => None,
            1..=TARGETS_MAX => Some(list(ids.iter().map(|id| service.name(*id)))),
            number => Some(say!("{number} machines")),
        };
        let first = change.actions.first();
        let is_one_kind = change.actions.iter().all(|action| first.map(discriminant) == Some(discriminant(action)));
        let dated =
            |noun: Sentence| if change.has_namesake { say!("{noun} at {at}", at = moment(change.at)) } else { noun };
        let noun = match first.and_then(|action| noun(action, targets.as_ref())) {
            _ if change.is_cut() => dated(say!("[your] cut")),
            _ if !is_one_kind => dated(say!("[your] changes")),
            Some(noun) if change.is_repeated() => say!("{noun} at {at}", at = moment(change.at)),
            Some(noun) => noun,
            None if change.is_repair() => dated(say!("[your] repair")),
            None if change.is_of_settings() && change.has_namesake => say!("[your] new settings"),
            None => dated(say!("[your] change")),
        };
        Self { change: noun, is_of_settings: change.is_of_settings(), service }
    }

    pub(super) fn of_all_changes(service: &'a ServiceWording) -> Self {
        Self { change: say!("[your] changes"), is_of_settings: false, service }
    }

    pub(super) fn of_latest_changes(number: usize, service: &'a ServiceWording) -> Self {
        Self { change: say!("[your] last {n} changes", n = count(number)), is_of_settings: false, service }
    }

    /// Returns the baseline's name: `Without the crash of D`.
    pub(super) fn without(&self) -> Sentence {
        say!("without {change}", change = self.change)
    }

    /// Says that an event wouldn't have happened without the change.
    pub(super) fn blame(&self) -> Sentence {
        say!("{without}, this wouldn’t have happened.", without = self.without())
    }

    /// Says that an event would have happened all the same.
    pub(super) fn excuse(&self) -> Sentence {
        say!("{without}, this would have happened too, sooner or later.", without = self.without())
    }

    /// Says that the service would be in trouble all the same.
    pub(super) fn excuse_trouble(&self, SharedTrouble { operation, clients, plight }: &SharedTrouble) -> Sentence {
        let (what, without) = (self.service.operation(*operation, clients), self.without());
        let sentence = match plight {
            Plight::Stopped => say!(effect_no_better, "By now, {what} would have stopped even {without}"),
            Plight::Refused => say!("Even {without}, {what} would have been refused"),
            Plight::Failing => say!("By now, {what} would be failing even {without}"),
            // Lists are wrong for a while after every crash, so that is no sign of trouble.
            Plight::Degraded if *operation == Operation::Membership => {
                say!("Even {without}, some [nodes] would have a wrong list right now")
            }
            Plight::Degraded => say!("By now, {what} would be in trouble even {without}"),
            Plight::MostlyFailing => say!("By now, most {what} would be failing even {without}"),
        };
        say!("{sentence}.")
    }

    /// Says what would be different without the change.
    pub(super) fn describe(&self, difference: &Difference, vocabulary: &Vocabulary) -> Sentence {
        let without = self.without();
        let sentence = match difference {
            Difference::Figure { figure, baseline } => match figure.figure.statement(vocabulary) {
                Some(statement) => {
                    let usual = figure.figure.unit.value(*baseline);
                    say!(effect_figure, "{statement}; {without}, it would be {usual}")
                }
                None => say!(
                    effect_figure_differs,
                    "The figure “{name}” is {direction} than it would be {without}",
                    name = figure_name(figure.name()),
                    direction = if figure.value() < *baseline { "lower" } else { "higher" }
                ),
            },
            Difference::Promise { invariant, violation } => match (promise(invariant), violation) {
                (promise, Some(_)) => {
                    say!(effect_promise_broken, "The promise “{promise}” is broken, and would hold {without}")
                }
                (promise, None) => {
                    say!(effect_promise_holds, "The promise “{promise}” would be broken by now {without}")
                }
            },
            Difference::Dropped(losses) => {
                self.service.losses(&losses.iter().collect::<Vec<&Loss>>()).unwrap_or_default()
            }
            Difference::NoBetter(trouble) => return self.excuse_trouble(trouble),
            Difference::SameDowntime => say!(effect_same_downtime, "It would have been much the same {without}"),
            Difference::Spared { operation, clients } => {
                let what = self.service.operation(*operation, clients);
                say!(effect_spared, "{without}, {what} would be stopped")
            }
            Difference::Undisturbed(operation) => {
                say!("{without}, {what} would be possible", what = self.service.operation(*operation, &[]))
            }
            Difference::Downtime { operation, client, baseline, is_one_outage } => {
                let (what, length) = (self.service.operation(*operation, client.as_slice()), brief(*baseline));
                let length = if *is_one_outage { length } else { say!("{length} in all") };
                say!(effect_downtime, "{without}, {what} would have stopped for {length}")
            }
            Difference::Requests(requests) if requests.iter().any(|request| request.is_superseded) => {
                say!("Earlier, {difference}", difference = self.describe_requests(requests))
            }
            Difference::Requests(requests) => self.describe_requests(requests),
            Difference::Stream { measure, value, baseline, is_under_load } => {
                let (here, usual) = describe_stream(*measure, *value, *baseline, *is_under_load);
                let since = if self.is_of_settings { say!("With") } else { say!("Since") };
                say!("{since} {change}, {here}; otherwise {usual}", change = self.change)
            }
            Difference::Leader(leader) => say!(
                effect_other_leader,
                "{without}, {leader} would be the {role}",
                leader = self.service.name(*leader),
                role = self.service.leader(),
            ),
        };
        say!("{sentence}.")
    }

    fn describe_requests(&self, requests: &[RequestDifference]) -> Sentence {
        let Some(RequestDifference { fate, baseline, .. }) = requests.first() else { return Sentence::default() };
        let people: Vec<ProcessId> = requests.iter().map(|request| request.client).collect();
        let (who, n, without) = (self.service.clients(&people), count(people.len()), self.without());
        if let (Fate::Answered { result, after }, Fate::Answered { result: other, after: usual }) = (fate, baseline) {
            return match (result, other) {
                (Some(result), Some(other)) if result != other => {
                    let (value, usual) = (quoted_if_word(result), quoted_if_word(other));
                    say!(effect_read_other_value, "{who} read {value}, but would have read {usual} {without}")
                }
                _ => {
                    let (waited, usual) = (brief(*after), brief(*usual));
                    say!(effect_waited, "{who} waited {waited}, and would have waited {usual} {without}")
                }
            };
        }
        let here = match fate {
            Fate::Waiting => say!("{n|is|are} still waiting"),
            Fate::Answered { .. } => say!("{n|was|were} served"),
            Fate::Refused => say!("{n|was|were} turned down"),
            Fate::Unanswered => say!("got no answer"),
        };
        let there = match baseline {
            Fate::Waiting => say!("would still be waiting"),
            Fate::Answered { .. } => say!("would have been served"),
            Fate::Refused => say!("would have been turned down"),
            Fate::Unanswered => say!("would have given up"),
        };
        say!(effect_other_fate, "{who} {here}, but {there} {without}")
    }
}

/// Returns the clauses about this run and about the baseline.
fn describe_stream(measure: StreamMeasure, value: u64, baseline: u64, is_under_load: bool) -> (Sentence, Sentence) {
    // After "no", the noun and its verb are in the singular.
    let (n, number) = (count(value.max(1)), if value == 0 { say!("no") } else { count(value) });
    let usual = if baseline == 0 { say!("none") } else { count(baseline) };
    let requests =
        |verb: Sentence| (say!("{number} {n|[request] has|[requests] have} {verb}"), say!("{usual} would have"));
    let (time, usual_time) = (brief(Span(value)), brief(Span(baseline)));
    match measure {
        StreamMeasure::Failed if is_under_load => requests(say!("failed or been late")),
        StreamMeasure::Failed => requests(say!("gone unserved")),
        StreamMeasure::Answered => requests(say!("succeeded")),
        StreamMeasure::StaleReads => {
            (say!("{number} {n|[read] has|[reads] have} been stale"), say!("{usual} would have been"))
        }
        StreamMeasure::LongestWait => (say!("the longest wait has been {time}"), say!("it would be {usual_time}")),
        StreamMeasure::P99Latency => (say!("the slowest 1% have taken {time}"), say!("they would take {usual_time}")),
    }
}
