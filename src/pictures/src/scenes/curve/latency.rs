//! Response time against utilisation, under the live queue.

use check::Predicate;
use model::view::scene::curve::CurveView;
use model::words::count_with_noun;
use sim::Span;

use super::dots::{self, Dot};
use super::plotting::{
    Axis, CHART_HEIGHT_MIN, draw_axes, draw_curve, draw_dot, draw_level, draw_upright, explain_theory, label_dot,
};
use super::{lesson_cores, number, rounded_time, theory};
use crate::canvas::{Anchor, Label, Plot, Point, Priority, Rect, TextStyle, Wording, point};
use crate::facts::LabFacts;
use crate::number::Coord;
use crate::scenes::queue;
use crate::scenes::scene::Scene;
use crate::scenes::scene_canvas::SceneCanvas;
use crate::scenes::traffic::rate_text;

const MEDIAN: u8 = 50;
const CURVE_POINTS: u8 = 40;
/// Without a goal, a median counts as slow from this many times the service time.
const SLOW_FACTOR: f32 = 6.0;
/// The width of the right margin, which is for labels.
const MARGIN: f32 = 58.0;
/// The utilisations at which the curves for different numbers of cores are far enough apart to be labelled.
const COMPARABLE: core::ops::Range<f32> = 0.7..0.99;
/// The utilisation from which a curve is so steep that it would part a dot from a label on its left.
const STEEP: f32 = 0.97;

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
        return view.queues.draw(canvas);
    }
    queue::draw_tiers(canvas, &view.queues, Rect { bottom: top, ..whole });
    Chart::of(canvas.facts, view).draw(canvas, Rect { top: top + 2.0, ..whole });
}

fn goals(facts: &LabFacts<'_>) -> Vec<Goal> {
    let mut goals: Vec<Goal> = Vec::new();
    for target in facts.challenge.or(facts.lab.challenge.as_ref()).into_iter().flat_map(labs::Challenge::targets) {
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

fn cores_text(count: u32) -> String {
    count_with_noun(count.into(), "core")
}

fn load_text(utilisation: f32) -> String {
    if utilisation > 1.005 { "overloaded".to_owned() } else { number(100.0 * utilisation) + "% busy" }
}

impl<'a> Chart<'a> {
    fn of(facts: &LabFacts<'_>, view: &'a CurveView) -> Self {
        let goals = goals(facts);
        let percentile = goals.first().map(|goal| goal.percentile);
        let (mut dots, mut compared) = (dots::record_and_list(facts, view, percentile), Vec::new());
        if let Some(cores) = lesson_cores(facts).filter(|_| goals.is_empty() && view.mmc_round_trip.is_some()) {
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

    /// Returns the run's utilisation, if cores are compared at it. Their curves end there, at their labels.
    fn compared_at(&self) -> Option<f32> {
        let utilisation = theory::utilisation(self.view, self.view.trials.last()?.rate?);
        (self.compares_cores() && COMPARABLE.contains(&utilisation)).then_some(utilisation)
    }

    /// Returns the utilisation at which the curves end, if they end early. A challenge's curve reaches only as far as the
    /// loads that have been tried, so that it gives nothing away.
    fn curve_end(&self) -> Option<f32> {
        let begun = self.view.trials.iter().filter_map(|trial| Some(theory::utilisation(self.view, trial.rate?)));
        let tried = begun.chain(self.dots.iter().map(|dot| dot.utilisation)).fold(0.0, f32::max);
        self.compared_at().or((!self.goals.is_empty() && tried <= STEEP).then_some(tried))
    }

    fn theory(&self, cores: u32, utilisation: f32) -> Option<f32> {
        theory::response_time(self.view, cores, utilisation, self.percentile)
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
        let x = Axis { title: "utilisation", max: 100.0, format: &|percent| format!("{percent}%") };
        let heading = format!("{}; work averages {}", self.title(), self.view.service_time());
        let y = Axis {
            title: &if self.compares_cores() { self.title() } else { heading },
            max: self.scale_max(),
            format: &|us| Span(us).to_string(),
        };
        let area = Rect { right: area.right - MARGIN, ..area };
        let plot = draw_axes(canvas, area, &x, if area.width() < 440.0 { 25 } else { 10 }, &y);
        let is_withheld = canvas.facts.withholds_answer;
        if !is_withheld {
            self.draw_work(canvas, plot);
        }
        let is_comparing = self.compared_at().is_some();
        for &cores in &self.cores {
            // One core is the baseline that a question about more cores starts from.
            let is_own = cores == self.view.cores;
            if (is_own || is_comparing) && (!is_withheld || (cores == 1 && !is_own)) {
                self.draw_theory(canvas, plot, cores);
            }
        }
        if !is_comparing {
            let top = point(plot.x.end, plot.y.end);
            canvas.line("tick", point(top.x, plot.y.start), top);
            canvas.label(Label::new(TextStyle::STRONG, &["capacity"]).at(Anchor::above(Rect::around(top, 0.0, 2.0))));
        }
        for (nth, goal) in self.goals.iter().enumerate() {
            let name = if nth == 0 { "goal" } else { "next goal" };
            let words = format!("{name}: {} {}", if goal.is_upper_bound { "under" } else { "push it over" }, goal.time);
            let label = Label::new(TextStyle::MUTED.class("halo"), &[words]);
            draw_level(canvas, plot, plot.point(100.0, goal.time.0 as f32), label, goal.is_upper_bound);
        }
        self.draw_next_trial(canvas, plot, is_withheld);
        self.dots.iter().for_each(|dot| self.draw_dot(canvas, plot, dot));
    }

    /// Shades the time that a request takes at an idle machine, above the round trip.
    fn draw_work(&self, canvas: &mut SceneCanvas<'_>, plot: Plot) {
        let Some((idle, trip)) = self.theory(self.view.cores, 0.0).zip(self.view.mmc_round_trip) else { return };
        let (from, to) = (plot.point(0.0, idle), plot.point(100.0 * self.curve_end().unwrap_or(1.0), trip.0 as f32));
        canvas.rect("tinted t1", from, to);
        if self.curve_end().is_some() {
            canvas.explain_cell("tinted t1", "working");
            return canvas.explain_cell("band", "waiting");
        }
        let beside = |y| Anchor::start(point(to.x + 7.0, y));
        canvas.label(
            Label::new(TextStyle::STRONG, &["working"]).at(beside(from.y.midpoint(to.y).min(plot.y.start - 5.0))),
        );
        let waiting = Label::new(TextStyle::FAULT, &["waiting"]).at(beside(from.y + 0.3 * (plot.y.end - from.y)));
        canvas.label(waiting.at(beside(from.y - 17.0)));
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

    /// Draws a curve, and shades the waiting under it.
    fn draw_theory(&self, canvas: &mut SceneCanvas<'_>, plot: Plot, cores: u32) {
        let end = self.curve_end().unwrap_or(1.0);
        let value = |utilisation| Some((100.0 * utilisation, self.theory(cores, utilisation)?));
        // The points crowd towards the end, where the curve bends.
        let rest = (0..=CURVE_POINTS).rev().map(|nth| f32::from(nth) / f32::from(CURVE_POINTS));
        let class = match cores {
            _ if cores == self.view.cores => "strand t1 is-heavy",
            1 => "strand is-plain",
            _ => "strand is-plain absent",
        };
        let points = draw_curve(canvas, plot, class, &mut rest.map_while(|it| value(end * (1.0 - it * it))));
        let [first, .., last] = points[..] else { return };
        // A curve that ends inside the plot says nothing about higher loads.
        let right = if last.y <= plot.y.end + 0.5 { plot.x.at(100.0 * end) } else { last.x };
        let outline: Vec<_> = points.iter().map(|at| format!("{} {}", Coord(at.x), Coord(at.y))).collect();
        canvas.path("band", &format!("M{}H{}V{}Z", outline.join(" "), Coord(right), Coord(first.y)));
        if self.compared_at().is_some() {
            canvas.explain_cell("band", "waiting");
            self.label_theory(canvas, plot, cores, end);
        }
        if cores == self.view.cores {
            explain_theory(canvas, if self.view.disturbance.is_some() { "theory, without faults" } else { "theory" });
        }
    }

    /// Labels the end of a curve, unless a dot does.
    fn label_theory(&self, canvas: &mut SceneCanvas<'_>, plot: Plot, cores: u32, utilisation: f32) {
        if !self.dots.iter().any(|dot| dot.cores == cores && self.is_compared(dot))
            && let Some(latency) = self.theory(cores, utilisation)
        {
            let style = if self.is_slow(latency) { TextStyle::FAULT } else { TextStyle::STRONG };
            let wording =
                Wording::new(TextStyle::PLAIN, &(cores_text(cores) + ": ")).then(style, &rounded_time(latency));
            let label = to_right_of(plot.point(100.0 * utilisation, latency), Label::of(wording));
            canvas.label(label.key(cores.into()).priority(Priority::High));
        }
    }

    fn is_compared(&self, dot: &Dot) -> bool {
        self.compared_at().is_some_and(|utilisation| (utilisation - dot.utilisation).abs() < 0.01)
    }

    fn draw_dot(&self, canvas: &mut SceneCanvas<'_>, plot: Plot, dot: &Dot) {
        let latency = dot.latency.unwrap_or(0.0);
        let is_slow = self.is_slow(latency) || dot.disturbance.is_some();
        let mark = draw_dot(canvas, plot, dot, (100.0 * dot.utilisation, latency));
        let (plain, strong) =
            (TextStyle::PLAIN.class("halo"), if is_slow { TextStyle::FAULT } else { TextStyle::STRONG }.class("halo"));
        let (value, load) = (rounded_time(latency), load_text(dot.utilisation));
        let subjects = match dot.rate {
            _ if self.compares_cores() => [cores_text(dot.cores), cores_text(dot.cores)],
            Some(rate) if !self.goals.is_empty() => [[&rate_text(rate), ", ", &load].concat(), rate_text(rate)],
            _ => [load.clone(), load],
        };
        let caveat = if dot.is_current { dot.caveat() } else { "" };
        if dot.utilisation > STEEP && dot.is_current && dot.disturbance.is_none() && !self.is_compared(dot) {
            let stacked = |larger| {
                Wording::new(strong.larger(larger), &value).line(plain, caveat.trim_start()).line(plain, &subjects[1])
            };
            let load = if self.goals.is_empty() { String::new() } else { load_text(dot.utilisation) };
            let label =
                Label::of(stacked(6).line(plain, &load)).or(stacked(6)).or(stacked(0)).or(Wording::new(strong, &value));
            return label_dot(canvas, plot, dot, mark, to_right_of(point(plot.x.end, mark.centre().y), label));
        }
        let wording = |subject: &str, larger| {
            Wording::new(plain, &[subject, ": "].concat()).then(strong.larger(larger), &value).then(plain, caveat)
        };
        let long = wording(
            &subjects[usize::from(!dot.is_current)],
            if dot.is_current && !self.compares_cores() && is_slow { 6 } else { 0 },
        );
        let short = Wording::new(plain, &[&subjects[1], ": "].concat()).then(strong, &value);
        let label = Label::of(long).or(wording(&subjects[1], 0)).or(short).or(Wording::new(strong, &value));
        if self.is_compared(dot) {
            let label = to_right_of(mark.centre(), label).key(dot.trial);
            return canvas.label(label.priority(if dot.is_current { Priority::Required } else { Priority::High }));
        }
        // The curve rises to the right, so the upper left is clear of it.
        let curve = self.theory(dot.cores, dot.utilisation - 0.01).map_or(mark.top, |it| plot.y.at(it));
        let corner = Anchor::end(point(mark.left - 3.0, curve.max(mark.top - 8.0).min(mark.top) - 1.0)).by_bottom();
        let label = if is_slow { label.at(Anchor::left_of(mark.inflate(4.0, 0.0))) } else { label };
        label_dot(canvas, plot, dot, mark, label.at(corner).at(Anchor::above(mark)).sliding());
    }
}

/// Anchors a label to the right of a mark, as level with it as there is room.
fn to_right_of(mark: Point, label: Label) -> Label {
    let x = mark.x + 9.0;
    [0.0, -4.0, 4.0, -8.0, 8.0, -14.0]
        .into_iter()
        .fold(label, |label, shift| label.at(Anchor::start(point(x, mark.y + shift))))
}

pub(super) fn describe(facts: &LabFacts<'_>, view: &CurveView) -> Vec<String> {
    let (chart, mut lines) = (Chart::of(facts, view), Vec::new());
    let mut add = |cores, utilisation, latency, caveat| {
        let (cores, load, time) = (cores_text(cores), load_text(utilisation), rounded_time(latency));
        lines.push(format!("On {cores}, {load}, the {} is {time}{caveat}.", chart.title()));
    };
    for dot in &chart.dots {
        add(dot.cores, dot.utilisation, dot.latency.unwrap_or(0.0), dot.caveat());
    }
    if let Some(rate) = view.trials.last().and_then(|trial| trial.rate).filter(|_| !facts.withholds_answer) {
        let utilisation = theory::utilisation(view, rate);
        for cores in &chart.cores {
            if let Some(latency) = chart.theory(*cores, utilisation) {
                add(*cores, utilisation, latency, " in theory");
            }
        }
    }
    lines
}
