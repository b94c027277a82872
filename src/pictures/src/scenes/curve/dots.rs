//! The measured dots: those of the run up to its cursor, and those that comparable runs have left.

use core::cell::RefCell;

use model::view::scene::curve::{CurveView, Disturbance, Trial};
use sim::Span;

use super::{is_latency, theory};
use crate::canvas::fingerprint::{fingerprint, hash_value};
use crate::facts::LabFacts;
use crate::scenes::tried::Tried;

/// The most dots that are remembered.
const KEPT_MAX: usize = 16;
/// The time that a measurement takes. The response time of a busy machine wanders, so it takes longer.
const SHORT_TRIAL: Span = Span::from_secs(2);
const LONG_TRIAL: Span = Span::from_secs(9);
const BUSY: f32 = 0.45;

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
    fn of(facts: &LabFacts<'_>, view: &CurveView, trial: &Trial, percentile: Option<u8>) -> Option<Self> {
        let measured = trial.measurement.as_ref()?;
        let utilisation = theory::utilisation(view, trial.rate.unwrap_or(measured.throughput));
        let needed = if is_latency(facts) && utilisation > BUSY { LONG_TRIAL } else { SHORT_TRIAL };
        let latency = percentile.map_or(measured.median, |it| measured.latencies.percentile(it));
        Some(Self {
            trial: trial.id,
            machines: view.machines,
            cores: view.cores,
            rate: trial.rate,
            utilisation,
            throughput: measured.throughput as f32,
            latency: latency.filter(|_| measured.throughput > 0).map(|it| it.0 as f32),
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

/// Remembers the run's undisturbed dots. Returns them after those of other runs, and the current one last.
/// Without a `percentile`, dots have the median.
pub(super) fn record_and_list(facts: &LabFacts<'_>, view: &CurveView, percentile: Option<u8>) -> Vec<Dot> {
    let tried = facts.memory.get_or_default::<RefCell<Tried<u64, Dot>>>();
    let tried = &mut *tried.borrow_mut();
    let (seed, network) = (facts.scenario().seed, hash_value(&facts.scenario().network));
    tried.assume(fingerprint(&[seed, network, view.assumptions, percentile.unwrap_or(0).into()]));
    // The present trial and the later ones never come from memory, so rewinding takes their dots back.
    let own =
        || view.trials.iter().filter(|it| it.measurement.is_some()).chain(view.trials.last()).chain(&view.planned);
    let is_own = |dot: &Dot| own().any(|trial| trial.id == dot.trial);
    let mut dots: Vec<Dot> = tried.results().iter().copied().filter(|dot| !is_own(dot)).collect();
    for dot in view.trials.iter().filter_map(|trial| Dot::of(facts, view, trial, percentile)) {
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
