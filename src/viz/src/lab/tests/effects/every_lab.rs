//! Takes every lab and every system of the playground through each kind of action that it offers, and through several
//! faults in a row, at seeded moments.
//!
//! `EFFECTS_LABS=11-1,raft` chooses labs by number or protocol, and `--nocapture` shows what they say.

use labs::Lab;
use model::settings::Dial;
use model::testing::seeds;
use model::view::service::ServiceState;
use model::view::{EventKind, EventView};
use model::{Op, dials};
use reactive_graph::prelude::*;
use registry::Scenario;
use sim::rng::{DrawPurpose, KeyedRng, scale};
use sim::{Action, ClockChange, Initiator, MessageSelector, ProcessId, Span, Time};

use super::causes::wrong_causes;
use super::probe::{Probe, false_outages, unrecorded_stops};
use super::recount::Pair;
use super::{effect, opened};
use crate::lab::counterfactual::invariant_broken_by;
use crate::lab::fixture::{course_labs, playground_labs};
use crate::lab::offers::Offer;
use crate::lab::service::Explanation;
use crate::lab::state::LabState;
use crate::lab::tests::begun;

#[derive(Clone, Copy, Debug)]
enum Kind {
    /// An entry of a server's short menu, and later the one that undoes it.
    Menu(Offer, Offer),
    CutLink,
    Slow,
    ClockJump,
    DropMessage,
    Setting,
    /// Crashes, pauses and cuts of all shapes, with a few repairs between them.
    Series,
}

const KINDS: [Kind; 10] = [
    Kind::Menu(Offer::Crash, Offer::Restart),
    Kind::Menu(Offer::Pause, Offer::Resume),
    Kind::Menu(Offer::CutOff, Offer::Reconnect),
    Kind::CutLink,
    Kind::Slow,
    Kind::ClockJump,
    Kind::DropMessage,
    Kind::Setting,
    Kind::Series,
    Kind::Series,
];
/// The protocols that can always tell whether they work, after crashes and cuts.
const EXACT: [&str; 4] = ["raft", "backup", "quorum", "coordination"];

/// One reader in one lab.
struct Visit {
    state: LabState,
    rng: KeyedRng,
    draws: u32,
    name: String,
    mistakes: Vec<String>,
    /// Whether the reader has done nothing but crash, pause, cut and repair.
    is_plain: bool,
    /// The state that each sentence has reported.
    states: Vec<ServiceState>,
}

impl Visit {
    fn draw(&mut self, width: u64) -> u64 {
        self.draws += 1;
        scale(self.rng.bits(DrawPurpose::Fault, 0, Time::ZERO, self.draws), width)
    }

    fn pick<T>(&mut self, mut all: Vec<T>) -> Option<T> {
        (!all.is_empty()).then(|| all.swap_remove(self.draw(all.len() as u64) as usize))
    }

    fn drawn_servers(&self) -> Vec<ProcessId> {
        let unused = pictures::scenes::unused_servers(&self.state.facts());
        let snapshot = self.state.snapshot.get();
        snapshot
            .view
            .nodes
            .iter()
            .filter(|node| !node.hidden && !unused.contains(&node.id))
            .map(|node| node.id)
            .collect()
    }

    fn report(&mut self, mistake: &str, text: &str) {
        let now = self.state.now();
        let mut actions = self.state.with_run(|run| run.notable_events(Time::ZERO, now));
        actions.retain(|event| matches!(event.kind, EventKind::Fault | EventKind::FaultRepair));
        let story: String = actions.iter().map(|it| format!("\n    {} {}", it.at, it.text.default_wording())).collect();
        self.mistakes.push(format!("{} at {now}: {mistake}: {text}{story}", self.name));
    }

    /// Does something that the lab offers. Returns the scenario from before.
    fn take(&mut self, offer: Offer, id: ProcessId) -> Option<Scenario> {
        let (state, before) = (&self.state, self.state.scenario.scenario());
        state.offers_for_server(id).contains(&offer).then_some(())?;
        match offer {
            Offer::Crash | Offer::Restart => state.crash_or_restart(id),
            Offer::Pause => _ = state.apply_action(Action::Pause(id.into())),
            Offer::Resume => _ = state.apply_action(Action::Resume(id.into())),
            Offer::CutOff => _ = state.apply_action(Action::Isolate(id.into())),
            Offer::Reconnect => state.reconnect(id),
        }
        self.accepted(before)
    }

    fn apply(&mut self, action: Action<Op>) -> Option<Scenario> {
        let before = self.state.scenario.scenario();
        self.state.objection_to(&action).is_none().then(|| self.state.apply_action(action))?;
        self.accepted(before)
    }

    fn accepted(&mut self, before: Scenario) -> Option<Scenario> {
        if self.state.scenario.scenario() == before {
            self.report("an offer is refused", &self.state.feedback.notice.get());
            return None;
        }
        Some(before)
    }

    fn change_setting(&mut self) -> Option<Scenario> {
        let before = self.state.scenario.scenario();
        let other_value = |setting: model::settings::Setting| match setting.dial {
            Dial::Toggle(is_on) => Some((setting.key, (!is_on).to_string())),
            Dial::Choice { selected_index, options } => {
                Some((setting.key, options[(selected_index + 1) % options.len()].to_string()))
            }
            _ => None,
        };
        let (key, value) = self.pick(dials::list(&before).into_iter().filter_map(other_value).collect())?;
        self.name += &format!(" {key}={value}");
        self.state.set_setting(&key, &value).ok()?;
        (self.state.scenario.scenario() != before).then_some(before)
    }

    /// Acts at a random moment of the story, and plays on. Then undoes that where a menu offers it, and plays on again.
    fn go_through(&mut self, kind: Kind) -> Option<()> {
        let story_end = self.state.lesson_text.sentences.last().map_or(Time::ZERO, |sentence| sentence.at);
        let story_end = if self.state.lesson_text.sentences.is_empty() { Time(8_000_000) } else { story_end };
        let length = story_end.max(Time(400_000)).min(self.state.lab().scenario.until).0;
        let at = Time(self.draw(length * 6 / 10));
        self.state.seek(at);
        let server = self.pick(self.drawn_servers())?;
        let view = self.state.snapshot.get().view.clone();
        let before = match kind {
            Kind::Menu(offer, _) => self.take(offer, server)?,
            Kind::CutLink => {
                let link = self.pick(view.links.iter().filter(|_| self.state.allows_cuts()).collect())?;
                self.apply(Action::Cut { from: link.a.into(), to: link.b.into(), both_ways: true })?
            }
            Kind::Slow => self.apply(Action::Slow { target: server.into(), ms_per_input: 50 })?,
            Kind::ClockJump => {
                self.apply(Action::SetClock { target: server.into(), change: ClockChange::Step(500_000) })?
            }
            Kind::DropMessage => {
                let id = self.pick(view.messages.iter().map(|message| message.id).collect())?;
                self.apply(Action::DropMessage(MessageSelector::Id(id)))?
            }
            Kind::Setting => self.change_setting()?,
            Kind::Series => return self.go_through_series(length),
        };
        let step = Span((length * 4 / 10).max(60_000));
        self.play_and_check(&before, if matches!(kind, Kind::Setting) { Time::ZERO } else { at }, step);
        if let Kind::Menu(_, repair) = kind {
            let (before, at) = (self.take(repair, server)?, self.state.now());
            self.play_and_check(&before, at, step);
        }
        Some(())
    }

    fn go_through_series(&mut self, length: u64) -> Option<()> {
        for _ in 0..4 {
            let (servers, now) = (self.drawn_servers(), self.state.now());
            let [one, other] = [self.pick(servers.clone())?, self.pick(servers.clone())?];
            let before = match self.draw(9) {
                0..=2 => self.take(Offer::Crash, one).or_else(|| self.take(Offer::Restart, one)),
                3 => self.take(Offer::Pause, one).or_else(|| self.take(Offer::Resume, one)),
                4 => self.take(Offer::CutOff, one).or_else(|| self.take(Offer::Reconnect, one)),
                shape @ (5..=7) => self.apply(Action::Cut { from: one.into(), to: other.into(), both_ways: shape > 5 }),
                _ => {
                    let view = self.state.snapshot.get().view.clone();
                    let mut groups = vec![Vec::new(), Vec::new()];
                    for id in (0..view.nodes.len() + view.clients.len()).map(|id| ProcessId(id as u8)) {
                        groups[self.draw(2) as usize].push(id.into());
                    }
                    self.apply(Action::Partition { groups })
                }
            };
            // Actions within 50 ms would be one change.
            let span = Span(60_000 + self.draw(length / 8));
            if let Some(before) = before {
                self.play_and_check(&before, now, span);
            }
        }
        Some(())
    }

    fn play_and_check(&mut self, before: &Scenario, since: Time, span: Span) {
        self.state.feedback.notice.set(String::new());
        self.state.seek(self.state.now() + span);
        let Some(effect) = effect(&self.state) else { return self.report("there is no answer", "") };
        let pair = Pair::new([&self.state.scenario.scenario(), before], since, self.state.now());
        let parts: Vec<String> = [&effect.sentence]
            .into_iter()
            .chain(&effect.harm)
            .chain(&effect.remark)
            .map(|it| self.state.tell(it))
            .collect();
        let sentence = parts.join(" ");
        println!("{}: {sentence}", self.name);
        let (service, scenario) = (&effect.report.service, self.state.scenario.scenario());
        self.states.push(effect.report.news.fact.state);
        let probe = Probe { scenario: &scenario, view: &pair.runs[0].view(), service };
        let mut mistakes = probe.mistakes(effect.report.news.fact.is_troubled() || sentence.contains(" no link to "));
        mistakes.extend(false_outages(&pair.runs[0], service));
        mistakes
            .extend(service.facts.iter().filter(|it| !pair.has_seen(it)).map(|it| format!("it hasn't seen {it:?}")));
        mistakes.extend(unrecorded_stops(service));
        mistakes.extend(wrong_causes(&self.state, &effect, since));
        let stake = &self.state.lesson_text.stake;
        mistakes.extend(
            effect.difference.iter().filter(|it| !pair.confirms(it, stake)).map(|it| format!("{it:?} is false")),
        );
        let is_impaired =
            scenario.script.iter().any(|it| matches!(it.action, Action::Slow { .. } | Action::Shape { .. }));
        let is_unsure = service.facts.first().is_some_and(|fact| fact.state == ServiceState::Unknown);
        if self.is_plain && is_unsure && !is_impaired && EXACT.contains(&scenario.protocol.name()) {
            mistakes.push(format!("it can't tell: {:?}", service.facts[0]));
        }
        for mistake in mistakes {
            self.report(&mistake, &sentence);
        }
        self.check_names(&sentence);
        let explained = effect.explanation.as_ref().map(|explanation| explanation.event);
        match effect.explanation {
            Some(Explanation { steps: Some(steps), .. }) => self.check_faults(&steps, &sentence),
            Some(explanation) => self.check_why(explanation.event, since, &pair),
            None => {}
        }
        if let Some(event) = self.state.event_to_explain(None).filter(|event| Some(*event) != explained) {
            self.check_why(event, since, &pair);
        }
    }

    /// An answer about the service begins with a fault, and is in order.
    fn check_faults(&mut self, events: &[EventView], sentence: &str) {
        let steps: Vec<String> = events.iter().map(|event| self.state.tell(&event.text)).collect();
        println!("    {}", steps.join(" / "));
        if events[0].kind != EventKind::Fault || !events.is_sorted_by_key(|event| event.id) {
            self.report(&format!("Why? says {steps:?}"), sentence);
        }
    }

    /// People have their names, and a server is named only if the picture has it, or had it when it was acted on.
    fn check_names(&mut self, text: &str) {
        let (snapshot, drawn) = (self.state.snapshot.get(), self.drawn_servers());
        let names = pictures::words::process_names(&snapshot.view);
        let people = self.state.lesson_text.stake.people.names.iter().filter(|(id, name)| names[id.index()] != *name);
        let is_acted_on = |id: ProcessId| {
            self.state
                .with_run(|run| run.reader_actions(Time::ZERO, run.cursor_time()))
                .iter()
                .any(|it| it.process == Some(id))
        };
        let absent =
            snapshot.view.nodes.iter().map(|node| node.id).filter(|id| !drawn.contains(id) && !is_acted_on(*id));
        let forbidden: Vec<&String> = people.map(|(id, _)| *id).chain(absent).map(|id| &names[id.index()]).collect();
        // A machine called "A" can't be told from the article at the start of a sentence.
        if text.split([' ', ',', '.', ':', '\'']).skip(1).any(|word| forbidden.iter().any(|name| *name == word)) {
            self.report("a name is raw or absent", text);
        }
    }

    /// An event mustn't happen in the run that lacks only the actions that are blamed for it.
    fn check_blame(&mut self, actions: &[EventView], event: &EventView) {
        let mut scenario = self.state.scenario.scenario();
        let is_left_out = |at| at > event.at || actions.iter().any(|action| action.at == at);
        scenario.script.retain(|it| it.by != Initiator::Reader || !is_left_out(it.at));
        let mut run = scenario.start().unwrap();
        run.seek(event.at);
        let is_same = |other: &EventView| other.process == event.process && other.text.is_like(&event.text);
        if run.notable_events(actions[0].at, event.at).iter().any(is_same) {
            self.report("it happens without the change that is blamed", &event.text.default_wording());
        }
    }

    /// If nothing with an event's words happens without the change, the answer has to lead back to the reader.
    fn check_why(&mut self, id: sim::EventId, since: Time, pair: &Pair) {
        let answer = self.state.short_answer(id);
        let event = self.state.with_run(|run| run.event(id)).unwrap();
        let mut baseline = pair.runs[1].scenario().start().unwrap();
        baseline.seek(event.at + Span::from_secs(3));
        let letters = |text: &model::words::Sentence| {
            text.default_wording().replace(|letter: char| letter.is_ascii_digit() || letter == '.', "")
        };
        let others = if event.kind.is_notable() {
            baseline.notable_events(since, baseline.cursor_time())
        } else {
            baseline.events(since, baseline.cursor_time())
        };
        // A promise that is broken either way isn't the reader's doing, whichever server breaks it.
        let is_broken_anyway = self.state.with_run(|run| invariant_broken_by(id, run)).is_some_and(|name| {
            baseline.brief_view().invariants.iter().any(|it| it.name == name && it.violation.is_some())
        });
        // Nor is it which of the machines that the reader has left alone take a step of the protocol.
        let latest = self.state.with_run(|run| run.reader_actions(since, event.at));
        let is_step = matches!(event.kind, EventKind::Commit | EventKind::RequestStep | EventKind::OtherProtocolStep);
        let is_of_bystanders = is_step && !latest.iter().any(|action| action.text.shares_name_with(&event.text));
        let is_known = |other: &EventView| {
            letters(&other.text) == letters(&event.text)
                || (is_of_bystanders && other.text.is_like_but_for_names(&event.text))
        };
        let is_new = event.at > since && !is_broken_anyway && !others.iter().any(is_known);
        let actions = self.state.with_run(|run| run.reader_actions(Time::ZERO, event.at));
        let leads_back = answer.conclusion.is_some()
            || answer.events.iter().any(|step| actions.iter().any(|action| action.id == step.id));
        if is_new && !leads_back && event.kind != EventKind::ActionRefused {
            self.report("Why? doesn't lead back", &event.text.default_wording());
        }
        let is_only_delayed = others
            .iter()
            .any(|other| other.at < event.at && other.text.is_like(&event.text) && other.process == event.process);
        let is_of_latest =
            self.state.blame(id).is_some_and(|blame| blame.actions.first().is_some_and(|it| it.at == since));
        if is_only_delayed && is_of_latest && event.kind.is_notable() {
            self.report("Why? blames the reader for a delay", &event.text.default_wording());
        }
        if let Some(blame) = self.state.blame(id).filter(|blame| !blame.actions.is_empty() && event.kind.is_notable()) {
            self.check_blame(&blame.actions, &event);
        }
        if let Some(conclusion) = &answer.conclusion {
            println!("    {}", self.state.tell(conclusion));
            self.check_names(&self.state.tell(conclusion));
        }
    }
}

fn is_chosen(lab: &Lab) -> bool {
    let is_named = |name: &str| name == lab.number || name == lab.scenario.protocol.name();
    std::env::var("EFFECTS_LABS").map_or(true, |names| names.split(',').any(is_named))
}

/// Visits every other lab, so that two tests share the work.
fn visit_labs(parity: u64) {
    pictures::illustration::ILLUSTRATE.set(Some(pictures::scenes::draw_scene));
    let of_course = course_labs().map(|block| (block.lab.clone(), Some(block)));
    let labs = of_course.chain(playground_labs().map(|lab| (Lab { number: lab.id.clone(), ..lab }, None)));
    let (mut mistakes, mut states) = (Vec::new(), Vec::new());
    for (nth, (lab, block)) in (0..).zip(labs).filter(|(nth, (lab, _))| nth % 2 == parity && is_chosen(lab)) {
        // A scenario with a reader's actions would have changes before the visit begins.
        assert!(lab.scenario.script.iter().all(|action| action.by == Initiator::Lesson));
        for (seed, (position, kind)) in seeds(10).flat_map(|seed| (0..).zip(KINDS).map(move |kind| (seed, kind))) {
            let mut visit = Visit {
                state: block.map_or_else(|| begun(lab.clone()), opened),
                rng: KeyedRng::new((seed * 1_000 + nth) * 10 + position),
                draws: 0,
                name: format!("{} {kind:?} {seed}.{position}", lab.number),
                mistakes: Vec::new(),
                is_plain: matches!(kind, Kind::Menu(..) | Kind::CutLink | Kind::Series),
                states: Vec::new(),
            };
            visit.go_through(kind);
            mistakes.append(&mut visit.mistakes);
            states.append(&mut visit.states);
        }
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
    for state in [ServiceState::Working, ServiceState::Interrupted, ServiceState::Stopped, ServiceState::Unknown] {
        let count = states.iter().filter(|other| **other == state).count();
        assert!(count > 20 || std::env::var("EFFECTS_LABS").is_ok(), "only {count} sentences said {state:?}");
    }
}

#[test]
fn every_change_gets_a_true_answer_in_even_labs() {
    visit_labs(0);
}

#[test]
fn every_change_gets_a_true_answer_in_odd_labs() {
    visit_labs(1);
}
