//! The states in which each lab is drawn.

use std::collections::BTreeSet;

use course::LabBlock;
use model::rng::SeededRng;
use reactive_graph::prelude::*;
use sim::{Action, ProcessId, Time};

use crate::lab::fixture::start_lab_with_settings;
use crate::lab::state::LabState;
use crate::ssr::poster::POSTER_HOOKS;

/// How a run differs from the lesson's.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Variant {
    Lesson,
    Solved,
    Setting(String, String),
    LongNames,
    /// Random faults. Every other seed has long names too.
    Faults(u64),
}

/// Calls `visit` with a lab in each of its states.
pub(super) fn for_each_state(block: &LabBlock, seeds: u64, visit: &mut dyn FnMut(&Variant, &LabState)) {
    let (point, end) = (point_time(block), block.lab.scenario.until);
    let sentence_times = block.lesson_text.sentences.iter().map(|sentence| sentence.at);
    let moments: BTreeSet<Time> =
        sentence_times.chain([block.lab.poster, point]).chain(block.linked_moments.iter().copied()).collect();
    let last = moments.last().map_or(end, |last| end.min(Time(last.0.max(4_000_000) * 3 / 2)));
    let mut play = |variant: Variant, state: LabState, moments: &[Time]| {
        for at in moments {
            state.seek(*at);
            visit(&variant, &state);
        }
    };
    let all: Vec<Time> = [Time::ZERO].into_iter().chain(moments).chain([last]).collect();
    play(Variant::Lesson, start(block, &[]), &all);
    play(Variant::LongNames, start(&with_long_names(block), &[]), &all);
    if let Some(scenario) = block.lab.solved_scenario() {
        let solved = LabBlock { lab: labs::Lab { scenario, ..block.lab.clone() }, ..block.clone() };
        play(Variant::Solved, start(&solved, &[]), &[Time(last.0 / 2), last]);
    }
    for (key, value) in settings_in_row(block) {
        play(Variant::Setting(key.into(), value.into()), start(block, &[(key, value)]), &[point]);
    }
    for seed in 0..seeds {
        let state = if seed % 2 == 0 { start(block, &[]) } else { start(&with_long_names(block), &[]) };
        let random =
            &mut SeededRng::new(seed * 1_000 + pictures::canvas::fingerprint::hash_text(&block.lab.id) % 1_000);
        for step in 0..5 {
            state.seek(Time(random.in_range(last.0 * step / 5, last.0 * (step + 1) / 5)));
            state.apply_action(random_fault(&state, random));
            state.playback.playing.set(false);
            state.seek(Time(last.0 * (step + 1) / 5));
            visit(&Variant::Faults(seed), &state);
        }
    }
}

/// Returns the moment at which a lab has made its point.
pub(super) fn point_time(block: &LabBlock) -> Time {
    block
        .lesson_text
        .answer_time
        .or(block.lesson_text.sentences.last().map(|sentence| sentence.at))
        .unwrap_or(block.lab.poster)
}

fn start(block: &LabBlock, settings: &[(&str, &str)]) -> LabState {
    let mut state = start_lab_with_settings(block, settings);
    state.make_live();
    state.hooks.set(Some(&POSTER_HOOKS));
    state
}

fn with_long_names(block: &LabBlock) -> LabBlock {
    const NAMES: [&str; 6] =
        ["checkout-api", "payments-db-2", "payments-db-1", "inventory", "auth-gateway", "orders-eu"];
    let mut block = block.clone();
    for (nth, name) in block.lab.scenario.nodes.iter_mut().enumerate() {
        *name = NAMES.get(nth).map_or_else(|| format!("worker-{nth}"), |name| (*name).to_owned());
    }
    for (nth, client) in block.lab.scenario.clients.iter_mut().enumerate() {
        client.name = format!("web-app-{}", nth + 1);
    }
    block
}

/// Returns the first and the last value of each setting that has a control under the lab.
fn settings_in_row(block: &LabBlock) -> BTreeSet<(&str, &str)> {
    fn attribute<'a>(html: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
        html.split(start).skip(1).filter_map(|rest| rest.split('"').next())
    }
    let mut settings = BTreeSet::new();
    for control in block.control_row.split(" data-evidence=") {
        let listed = attribute(control, " data-values=\"").flat_map(|all| all.split(','));
        let values: Vec<&str> = attribute(control, " data-value=\"").chain(listed).collect();
        let key = attribute(control, " data-key=\"").next();
        settings.extend([values.first(), values.last()].into_iter().filter_map(|value| key.zip(value.copied())));
    }
    settings
}

fn random_fault(state: &LabState, random: &mut SeededRng) -> Action<model::Op> {
    let view = &state.snapshot.get().view;
    let [one, other] = [(); 2].map(|()| ProcessId(random.in_range(0, view.nodes.len() as u64 - 1) as u8).into());
    let stopped = |status| view.nodes.iter().find(|node| node.status == status).map(|node| node.id.into());
    match random.in_range(0, 9) {
        0 | 1 => stopped(model::view::Status::Down).map_or(Action::Crash(one), Action::Restart),
        2 | 3 => stopped(model::view::Status::Paused).map_or(Action::Pause(one), Action::Resume),
        4 => Action::Crash(one),
        5 => Action::Slow { target: one, ms_per_input: 20 },
        6 => Action::Cut { from: one, to: other, both_ways: true },
        7 if view.has_cut_link() => Action::HealAll,
        8 => Action::Isolate(one),
        _ => {
            let mut groups = vec![Vec::new(); 2];
            for id in 0..view.nodes.len() + view.clients.len() {
                groups[random.in_range(0, 1) as usize].push(ProcessId(id as u8).into());
            }
            Action::Partition { groups }
        }
    }
}
