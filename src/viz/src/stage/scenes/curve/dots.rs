//! The measured dots: those of the run up to its cursor, and those that comparable runs have left.

use core::cell::{OnceCell, RefCell};

use model::dials;
use model::view::scene::SceneKind;
use registry::Scenario;
use scene_data::curve::{CurveView, Disturbance, Trial};
use sim::{Span, Time};

use super::{is_latency, theory};
use crate::canvas::fingerprint::{fingerprint, hash_value};
use crate::lab::state::LabState;
use crate::stage::scenes::tried::Tried;

/// The most dots that are remembered.
const KEPT_MAX: usize = 16;
/// The time that a measurement takes. The response time of a busy machine wanders, so it takes longer.
const SHORT_TRIAL: Span = Span::from_secs(2);
const LONG_TRIAL: Span = Span::from_secs(9);
const BUSY: f32 = 0.45;
/// The end of the run on one core, which allows for a long trial and its warm-up.
const BASELINE_END: Time = Time(10_000_000);

/// A trial's result.
#[derive(Clone, Copy)]
pub(super) struct Dot {
    pub trial: u64,
    pub machines: u32,
    pub cores: u32,
    pub rate: Option<u32>,
    pub utilisation: f32,
    pub throughput: f32,
    /// The chart's percentile of the response time in µs, unless nothing was answered.
    pub latency: Option<f32>,
    /// Whether it has been measured for long enough.
    pub is_settled: bool,
    pub is_current: bool,
    pub disturbance: Option<Disturbance>,
}

impl Dot {
    fn of(state: &LabState, view: &CurveView, trial: &Trial, percentile: u8) -> Option<Self> {
        let measured = trial.measurement.as_ref()?;
        let utilisation = theory::utilisation(view, trial.rate.unwrap_or(measured.throughput));
        let needed = if is_latency(state) && utilisation > BUSY { LONG_TRIAL } else { SHORT_TRIAL };
        Some(Self {
            trial: trial.id,
            machines: view.machines,
            cores: view.cores,
            rate: trial.rate,
            utilisation,
            throughput: measured.throughput as f32,
            latency: measured
                .latencies
                .percentile(percentile)
                .filter(|_| measured.throughput > 0)
                .map(|it| it.0 as f32),
            is_settled: measured.steady_for >= needed,
            is_current: false,
            disturbance: view.disturbance.filter(|_| trial.is_disturbed),
        })
    }

    fn repeats(&self, other: &Self) -> bool {
        (self.machines, self.cores, self.rate, self.disturbance)
            == (other.machines, other.cores, other.rate, other.disturbance)
    }

    /// Returns the words that qualify its value, with their leading space.
    pub(super) const fn caveat(&self) -> &'static str {
        match self.disturbance {
            Some(Disturbance::Fault) => " after a fault",
            Some(Disturbance::Reconfigured) => " with other settings",
            None if self.is_settled => "",
            None => " so far",
        }
    }
}

fn assumptions(scenario: &Scenario, view: &CurveView, percentile: u8) -> u64 {
    fingerprint(&[scenario.seed, hash_value(&scenario.network), view.assumptions, percentile.into()])
}

/// Remembers the run's undisturbed dots. Returns them after those of other runs, and the current one last.
pub(super) fn record_and_list(state: &LabState, view: &CurveView, percentile: u8) -> Vec<Dot> {
    let tried = state.extensions.get_or_default::<RefCell<Tried<u64, Dot>>>();
    let tried = &mut *tried.borrow_mut();
    tried.assume(state.scenario.with(|scenario| assumptions(scenario, view, percentile)));
    // The run's own dots never come from memory, so rewinding takes them back.
    let is_own = |dot: &Dot| view.trials.iter().chain(&view.planned).any(|trial| trial.id == dot.trial);
    let mut dots: Vec<Dot> = tried.results().iter().copied().filter(|dot| !is_own(dot)).collect();
    for dot in view.trials.iter().filter_map(|trial| Dot::of(state, view, trial, percentile)) {
        let improves = |known: &[Dot]| {
            dot.disturbance.is_none() && (dot.is_settled || !known.iter().any(|it| it.is_settled && it.repeats(&dot)))
        };
        if improves(tried.results()) {
            tried.remember(dot, KEPT_MAX, |other| other.repeats(&dot));
        }
        let is_current = view.trials.last().is_some_and(|last| last.id == dot.trial);
        if is_current || improves(&dots) {
            dots.retain(|other| !other.repeats(&dot));
            dots.push(Dot { is_current, ..dot });
        }
    }
    dots
}

/// The lesson's own machine, and its run with one core at the same utilisation.
#[derive(Clone, Copy)]
pub(super) struct Baseline {
    pub lesson_cores: u32,
    assumptions: u64,
    dot: Dot,
}

impl Baseline {
    /// Returns it if the lesson has one machine with several cores, at one rate. It is simulated once.
    pub(super) fn of(state: &LabState, percentile: u8) -> Option<Self> {
        *state.extensions.get_or_default::<OnceCell<Option<Self>>>().get_or_init(|| {
            let (mut scenario, scene) = (state.lab().scenario.clone(), state.lab().start().scene(SceneKind::Curve)?);
            let lesson = scene.get::<CurveView>()?;
            if lesson.cores < 2 || lesson.machines > 1 || !lesson.planned.is_empty() {
                return None;
            }
            for (key, value) in lesson.single_core_settings {
                dials::set(&mut scenario, key, &value.to_string()).ok()?;
            }
            let mut run = scenario.start().ok()?;
            run.seek(BASELINE_END);
            let scene = run.scene(SceneKind::Curve)?;
            let view = scene.get::<CurveView>()?;
            let dot = Dot::of(state, view, view.trials.first()?, percentile)?;
            Some(Self { lesson_cores: lesson.cores, assumptions: assumptions(&scenario, view, percentile), dot })
        })
    }

    /// Adds its dot, if it can be compared with the run and the reader hasn't measured the same.
    pub(super) fn add_to(&self, dots: &mut Vec<Dot>, state: &LabState, view: &CurveView, percentile: u8) {
        if state.scenario.with(|scenario| assumptions(scenario, view, percentile)) == self.assumptions
            && !dots.iter().any(|dot| dot.repeats(&self.dot))
        {
            dots.insert(0, self.dot);
        }
    }
}
