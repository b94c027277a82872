//! Response time against utilisation, under the live queue.

use core::cell::OnceCell;

use check::Predicate;
use maud::html;
use model::view::scene::curve::CurveView;
use model::view::scene::{SceneKind, SceneView};
use model::words::count_with_noun;
use sim::Span;

use super::dots::{self, Dot};
use super::plotting::{
    Axis, CHART_HEIGHT_MIN, draw_axes, draw_curve, draw_dot, draw_level, draw_upright, explain_theory, label_dot,
};
use super::{number, rounded_time, theory};
use crate::canvas::{Anchor, Label, Plot, Point, Priority, Rect, TextStyle, Wording, point};
use crate::lab::state::LabState;
use crate::stage::scenes::queue;
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::traffic::rate_text;

/// The mark of a value that is computed.
const EXPECTED_PATH: &str = "M0-5 5 0 0 5-5 0Z";
const MEDIAN: u8 = 50;
const CURVE_POINTS: u8 = 40;
/// Without a goal, a median counts as slow from this many times the service time.
const SLOW_FACTOR: f32 = 6.0;
/// The width of the margin in which numbers of cores are compared.
const MARGIN: f32 = 84.0;

/// The number of cores in the lesson's own run.
#[derive(Default)]
struct LessonCores(OnceCell<Option<u32>>);

/// A bound on the response time that the lab's challenge asks for.
struct Goal {
    percentile: u8,
    time: Span,
    is_upper_bound: bool,
}

/// The facts of the chart.
struct Chart<'a> {
    view: &'a CurveView,
    percentile: u8,
    goals: Vec<Goal>,
    dots: Vec<Dot>,
    /// The numbers of cores that have a curve. The last is the run's.
    cores: Vec<u32>,
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &CurveView) {
    let whole = canvas.bounds();
    let needed = 36.0 + 24.0 * (view.peers + 1).min(5) as f32;
    let top = (0.27 * whole.height()).clamp(72.0, 110.0).max(needed);
    // Unlimited workers have no utilisation.
    if view.cores == 0 || whole.bottom - top < CHART_HEIGHT_MIN {
        return queue::draw(canvas, &view.queues);
    }
    queue::draw_tiers(canvas, &view.queues, Rect { bottom: top, ..whole });
    Chart::of(canvas.state, view).draw(canvas, Rect { top: top + 2.0, ..whole });
}

fn goals(state: &LabState) -> Vec<Goal> {
    let mut goals: Vec<Goal> = Vec::new();
    for target in state.challenge().or(state.lab().challenge.as_ref()).into_iter().flat_map(lesson::Challenge::targets)
    {
        if let Predicate::Latency { percentile, at_least, at_most, .. } = target
            && goals.iter().all(|goal| goal.percentile == *percentile)
        {
            for (bound, is_upper_bound) in [(at_most, true), (at_least, false)] {
                goals.extend(bound.as_ref().map(|time| Goal { percentile: *percentile, time: time.0, is_upper_bound }));
            }
        }
    }
    goals
}

fn lesson_cores(state: &LabState) -> Option<u32> {
    let find = || match state.lab().start().scene(SceneKind::Curve)? {
        SceneView::Curve(view) => Some(view.cores),
        _ => None,
    };
    *state.extensions.get_or_default::<LessonCores>().0.get_or_init(find)
}

fn cores_text(count: u32) -> String {
    count_with_noun(count.into(), "core")
}

fn load_text(utilisation: f32) -> String {
    if utilisation > 1.005 { "overloaded".to_owned() } else { number(100.0 * utilisation) + "% busy" }
}

impl<'a> Chart<'a> {
    fn of(state: &LabState, view: &'a CurveView) -> Self {
        let goals = goals(state);
        let percentile = goals.first().map(|goal| goal.percentile);
        let (mut dots, mut compared) = (dots::record_and_list(state, view, percentile), Vec::new());
        if let Some(cores) =
            lesson_cores(state).filter(|cores| *cores > 1 && goals.is_empty() && view.mmc_round_trip.is_some())
        {
            compared = vec![1, cores.isqrt(), cores];
            compared.dedup();
        }
        compared.retain(|count| *count != view.cores);
        compared.push(view.cores);
        dots.retain(|dot| dot.machines == view.machines && dot.cores > 0 && dot.latency.is_some());
        Self { view, percentile: percentile.unwrap_or(MEDIAN), goals, dots, cores: compared }
    }

    fn title(&self) -> String {
        if self.percentile == MEDIAN {
            "median response time".to_owned()
        } else {
            format!("p{} response time", self.percentile)
        }
    }

    fn compares_cores(&self) -> bool {
        self.cores.len() > 1 || self.dots.iter().any(|dot| dot.cores != self.view.cores)
    }

    /// Returns the top of the scale in µs. It follows from the settings, so that it stays still while dots move.
    fn scale_max(&self) -> f32 {
        if let Some(goal) = self.goals.iter().map(|goal| goal.time).max() {
            return 2.0 * goal.0 as f32;
        }
        let rates = self.view.trials.iter().filter_map(|trial| trial.rate);
        let busiest = theory::utilisation(self.view, rates.max().unwrap_or(0));
        let mut top = (self.view.service_time().0 as f32).max(100.0) * if busiest > 0.91 { 20.0 } else { 10.0 };
        // A slow network can lift all dots off that scale.
        let settled =
            self.dots.iter().filter(|dot| dot.is_settled && dot.disturbance.is_none() && dot.utilisation < 1.0);
        let least = settled.filter_map(|dot| dot.latency).reduce(f32::min).unwrap_or(0.0);
        while top < least.max(2.0 * self.view.mmc_round_trip.unwrap_or_default().0 as f32) {
            top *= 2.0;
        }
        top
    }

    fn is_slow(&self, latency: f32) -> bool {
        let round_trip = self.view.mmc_round_trip.unwrap_or_default().0 as f32;
        let limit = self.goals.iter().map(|goal| goal.time).min();
        latency > limit.map_or(SLOW_FACTOR * self.view.service_time().0 as f32 + round_trip, |time| time.0 as f32)
    }

    fn draw(&self, canvas: &mut SceneCanvas<'_>, area: Rect) {
        let capacity = number(1.0 / theory::utilisation(self.view, 1).max(1e-9));
        let title = if self.goals.is_empty() {
            "utilisation".to_owned()
        } else {
            format!("utilisation: 100% is {capacity} requests a second")
        };
        let x = Axis { title: &title, max: 100.0, format: &|percent| format!("{percent}%") };
        let heading = format!("{}, for {} of work", self.title(), self.view.service_time());
        let y = Axis {
            title: &if self.compares_cores() { self.title() } else { heading },
            max: self.scale_max(),
            format: &|us| Span(us).to_string(),
        };
        let area = Rect { right: area.right - if self.compares_cores() { MARGIN } else { 0.0 }, ..area };
        let plot = draw_axes(canvas, area, &x, if area.width() < 440.0 { 25 } else { 10 }, &y);
        for goal in &self.goals {
            let words = format!("{} {}", if goal.is_upper_bound { "goal: under" } else { "slow: over" }, goal.time);
            draw_level(
                canvas,
                plot,
                goal.time.0 as f32,
                Label::new(TextStyle::MUTED.class("halo"), &[words]),
                goal.is_upper_bound,
            );
        }
        let is_withheld = canvas.state.withholds_answer();
        self.draw_next_trial(canvas, plot, is_withheld);
        if !is_withheld {
            self.cores.iter().for_each(|cores| self.draw_theory(canvas, plot, *cores));
        }
        // One core is the baseline that a question about more cores starts from.
        for cores in self.cores.iter().filter(|cores| !is_withheld || (**cores == 1 && self.view.cores > 1)) {
            self.label_theory(canvas, plot, *cores);
        }
        self.dots.iter().for_each(|dot| self.draw_dot(canvas, plot, dot));
    }

    /// Marks the utilisation that has no dot yet, or else the one at which cores are compared.
    fn draw_next_trial(&self, canvas: &mut SceneCanvas<'_>, plot: Plot, is_withheld: bool) {
        let current = self.view.trials.last();
        let open = self.view.planned.last().filter(|_| is_withheld).or(current.filter(|it| it.measurement.is_none()));
        let Some(rate) = open.or(current).and_then(|trial| trial.rate) else { return };
        let utilisation = theory::utilisation(self.view, rate);
        let (x, load) = (100.0 * utilisation, load_text(utilisation));
        if open.is_some() {
            let subject =
                if self.compares_cores() { [&cores_text(self.view.cores), ", ", &load].concat() } else { load };
            draw_upright(canvas, plot, x, &(subject + ": ?"), plot.y.end);
        } else if self.compares_cores() {
            draw_upright(canvas, plot, x, &load, plot.y.end);
        }
    }

    fn draw_theory(&self, canvas: &mut SceneCanvas<'_>, plot: Plot, cores: u32) {
        let value = |utilisation| {
            Some((100.0 * utilisation, theory::response_time(self.view, cores, utilisation, self.percentile)?))
        };
        // The points crowd towards full utilisation, where the curve bends.
        let idle = (1..=CURVE_POINTS).rev().map(|nth| f32::from(nth) / f32::from(CURVE_POINTS));
        let class = if cores == self.view.cores { "strand t1 is-heavy" } else { "strand t0" };
        if draw_curve(canvas, plot, class, &mut idle.map_while(|it| value(1.0 - it * it))).is_empty() {
            return;
        }
        explain_theory(
            canvas,
            if self.view.disturbance.is_some() { "theory, without faults" } else { "theory, in the long run" },
        );
    }

    /// Marks the theory for a number of cores that has no dot, at the run's utilisation.
    fn label_theory(&self, canvas: &mut SceneCanvas<'_>, plot: Plot, cores: u32) {
        let rate = self.view.trials.last().and_then(|trial| trial.rate).unwrap_or(0);
        let utilisation = theory::utilisation(self.view, rate);
        if self.compares_cores()
            && self.dots.iter().all(|dot| dot.cores != cores)
            && let Some(latency) = theory::response_time(self.view, cores, utilisation, self.percentile)
        {
            let at = plot.point(100.0 * utilisation, latency);
            let (hue, style) =
                if self.is_slow(latency) { ("is-fault", TextStyle::FAULT) } else { ("t0", TextStyle::STRONG) };
            canvas.symbol(&["solid ", hue].concat(), at, EXPECTED_PATH);
            canvas.add_to_key(html! { path.solid.t0 d=(EXPECTED_PATH) {} }, "expected");
            let wording =
                Wording::new(TextStyle::PLAIN, &(cores_text(cores) + ": ")).then(style, &rounded_time(latency));
            let label = in_margin(canvas, plot, at, Label::of(wording));
            canvas.label(label.key(cores.into()).priority(Priority::High));
        }
    }

    fn draw_dot(&self, canvas: &mut SceneCanvas<'_>, plot: Plot, dot: &Dot) {
        let latency = dot.latency.unwrap_or(0.0);
        let is_slow = self.is_slow(latency) || dot.disturbance.is_some();
        let mark =
            draw_dot(canvas, plot, dot, (100.0 * dot.utilisation, latency), if is_slow { "is-fault" } else { "t1" });
        let (plain, strong) =
            (TextStyle::PLAIN.class("halo"), if is_slow { TextStyle::FAULT } else { TextStyle::STRONG }.class("halo"));
        let (value, load) = (rounded_time(latency), load_text(dot.utilisation));
        let subjects = match dot.rate {
            _ if self.compares_cores() => [cores_text(dot.cores), cores_text(dot.cores)],
            Some(rate) if !self.goals.is_empty() => [[&rate_text(rate), ", ", &load].concat(), rate_text(rate)],
            _ => [load.clone(), load],
        };
        let wording = |subject: &str, larger| {
            let caveat = if dot.is_current { dot.caveat() } else { "" };
            Wording::new(plain, &[subject, ": "].concat()).then(strong.larger(larger), &value).then(plain, caveat)
        };
        let long = wording(
            &subjects[usize::from(!dot.is_current)],
            if dot.is_current && !self.compares_cores() && (is_slow || plot.area().height() > 130.0) { 6 } else { 0 },
        );
        let short = Wording::new(plain, &[&subjects[1], ": "].concat()).then(strong, &value);
        let label = Label::of(long).or(wording(&subjects[1], 0)).or(short).or(Wording::new(strong, &value));
        if self.compares_cores() && dot.utilisation > 0.7 {
            let label = in_margin(canvas, plot, mark.centre(), label).key(dot.trial);
            return canvas.label(label.priority(if dot.is_current { Priority::Required } else { Priority::High }));
        }
        // The current dot is steered towards a goal's line, so its label stays above it.
        let corner = Anchor::end(point(mark.left - if is_slow { 10.0 } else { 0.0 }, mark.top + 2.0)).by_bottom();
        let label = if dot.is_current && !self.goals.is_empty() { label } else { label.at(Anchor::left_of(mark)) };
        label_dot(canvas, plot, dot, mark, label.at(corner).at(Anchor::above(mark)));
    }
}

/// Draws a line from a mark to the right margin, and anchors a label at its end.
fn in_margin(canvas: &mut SceneCanvas<'_>, plot: Plot, mark: Point, label: Label) -> Label {
    let x = plot.x.end + 8.0;
    canvas.line("guide", point(mark.x + 7.0, mark.y), point(x - 2.0, mark.y));
    [0.0, -4.0, 4.0, -8.0, 8.0, -14.0]
        .into_iter()
        .fold(label, |label, shift| label.at(Anchor::start(point(x, mark.y + shift))))
}

pub(super) fn describe(state: &LabState, view: &CurveView) -> Vec<String> {
    let (chart, mut lines) = (Chart::of(state, view), Vec::new());
    let mut add = |cores, utilisation, latency, caveat| {
        let (cores, load, time) = (cores_text(cores), load_text(utilisation), rounded_time(latency));
        lines.push(format!("On {cores}, {load}, the {} is {time}{caveat}.", chart.title()));
    };
    for dot in &chart.dots {
        add(dot.cores, dot.utilisation, dot.latency.unwrap_or(0.0), dot.caveat());
    }
    if let Some(rate) = view.trials.last().and_then(|trial| trial.rate).filter(|_| !state.withholds_answer()) {
        let utilisation = theory::utilisation(view, rate);
        for cores in &chart.cores {
            if let Some(latency) = theory::response_time(view, *cores, utilisation, chart.percentile) {
                add(*cores, utilisation, latency, " in theory");
            }
        }
    }
    lines
}
