//! A dependency's row: the time that its cached answer has left, as a height, above a bar for each fault.

use model::headline::format_span;
use model::view::scene::dependencies::{CachedAnswer, DependencyFaultSpan, DependencyHistory, FaultEffect};
use sim::{Span, Time};

use crate::canvas::{Anchor, Label, Priority, Rect, TextStyle, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::trace::Trace;
use crate::stage::scenes::trace::spans::draw_box;
use crate::stage::timeline::path::PathsByStyle;

const CACHE_HUE: &str = "t1";
/// The most ends of cached answers that get a label.
const LABELLED_ENDS_MAX: usize = 3;

/// The edges of a row's two parts.
#[derive(Clone, Copy)]
pub(super) struct Lane {
    top: f32,
    /// The line between the cache and the faults.
    pub base: f32,
    bottom: f32,
}

impl Lane {
    pub(super) fn around(y: f32, height: f32) -> Self {
        let used = height - (0.25 * (height - 27.0)).max(0.0);
        let (cache, fault) = ((used - 13.5).min(0.56 * used).min(34.0), (0.44 * used).clamp(13.5, 24.0));
        let top = y - cache.midpoint(fault);
        Self { top, base: top + cache, bottom: top + cache + fault }
    }

    /// Returns the y of the words about the cache.
    fn words_y(self) -> f32 {
        self.base - ((self.base - self.top) / 2.0).min(9.0)
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, history: &DependencyHistory, trace: &Trace<'_>, lane: Lane) {
    canvas.line("guide", point(trace.axis.left, lane.base), point(trace.axis.right, lane.base));
    draw_answers(canvas, history, trace, lane);
    for span in &history.faults {
        let left = trace.axis.x(span.from);
        let bounds = Rect { left, top: lane.base, right: trace.axis.x(span.to).max(left + 1.0), bottom: lane.bottom };
        let (class, style) = match span.effect {
            FaultEffect::Failure => ("solid is-fault", TextStyle::STRONG.class("on-solid").class("is-fault")),
            _ => ("tinted t0", TextStyle::PLAIN),
        };
        draw_box(canvas, class, bounds, Label::new(style, &fault_wordings(span)));
        if span.effect == FaultEffect::Failure && bounds.width() < canvas.text_width(style, span.fault.word()) + 2.0 {
            canvas.label(Label::new(TextStyle::FAULT, &[span.fault.word()]).at(Anchor::right_of(bounds)));
        }
    }
    let is_exposed = |answer: &&CachedAnswer| {
        let is_over = answer.lost_by.is_some() || answer.to == answer.expires_at;
        is_over && history.faults.iter().any(|span| (span.from..span.to).contains(&answer.to))
    };
    for answer in history.answers.iter().rev().filter(is_exposed).take(LABELLED_ENDS_MAX) {
        draw_end(canvas, answer, trace, lane);
    }
    let start = Anchor::start(point(
        trace.axis.x(history.answers.first().map_or(Time::ZERO, |it| it.from)) + 4.0,
        lane.words_y(),
    ));
    let style = if history.is_cached { TextStyle::PLAIN } else { TextStyle::MUTED };
    if !history.is_cached || !history.answers.is_empty() {
        canvas.label(Label::new(style, &cache_wordings(history)).at(start).priority(Priority::High));
    }
    let now = trace.view.now;
    if let Some(valid) =
        history.answers.last().filter(|it| history.ttl.is_some() && it.to == now && it.lost_by.is_none())
    {
        let words = format!("{} s left", valid.expires_at.since(now).0.div_ceil(1_000_000));
        let (x, y) = (trace.axis.x(now), lane.words_y());
        let label = Label::new(TextStyle::PLAIN, &[words]);
        canvas.label(label.at(Anchor::start(point(x + 4.0, y))).at(Anchor::end(point(x - 4.0, y))));
    }
}

pub(super) fn cache_wordings(history: &DependencyHistory) -> Vec<String> {
    let minute = Span::from_secs(60).0;
    let format_ttl =
        |ttl: Span| if ttl.0.is_multiple_of(minute) { format!("{} min", ttl.0 / minute) } else { format_span(ttl) };
    match history.ttl.map(format_ttl) {
        _ if !history.is_cached => vec!["not cached".to_owned()],
        Some(ttl) => vec![format!("cached for {ttl}"), "cached".to_owned()],
        None => vec!["cached in memory".to_owned(), "cached".to_owned()],
    }
}

pub(super) fn fault_wordings(span: &DependencyFaultSpan) -> Vec<String> {
    let endings: &[&str] = match span.effect {
        FaultEffect::Unnoticed => &[""],
        FaultEffect::HiddenByCache => {
            &[", but hidden by the cache", ", hidden by cache", ", but cached", ", cached", ""]
        }
        FaultEffect::HiddenByFault => &[", but hidden by another fault", ", hidden by other fault", ", hidden", ""],
        FaultEffect::Failure => &[", with nothing cached", ", no cache", ""],
    };
    endings.iter().map(|ending| [span.fault.word(), ending].concat()).collect()
}

fn draw_answers(canvas: &mut SceneCanvas<'_>, history: &DependencyHistory, trace: &Trace<'_>, lane: Lane) {
    let mut paths = PathsByStyle::default();
    for answer in &history.answers {
        let y = |at: Time| {
            let left = history.ttl.map_or(1.0, |ttl| answer.expires_at.since(at).0 as f32 / ttl.0 as f32);
            lane.base - (lane.base - lane.top) * left.min(1.0)
        };
        let (left, right) = (trace.axis.x(answer.from), trace.axis.x(answer.to));
        let area = paths.path_for("tinted", CACHE_HUE).move_to(left, lane.base).line_to(left, y(answer.from));
        area.line_to(right, y(answer.to)).line_to(right, lane.base);
        paths.path_for("strand", CACHE_HUE).move_to(left, lane.base - 0.8).line_to(right, lane.base - 0.8);
    }
    canvas.add_markup(&paths.draw());
}

/// Marks the end of an answer that can't be renewed. A line leads down to the caller whose crash lost it.
fn draw_end(canvas: &mut SceneCanvas<'_>, answer: &CachedAnswer, trace: &Trace<'_>, lane: Lane) {
    let x = trace.axis.x(answer.to);
    let bottom = answer.lost_by.and_then(|id| trace.rows.y(id)).unwrap_or(lane.base);
    let top = if answer.lost_by.is_some() { lane.top } else { lane.words_y() - 6.0 };
    canvas.line("strand is-fault", point(x, top), point(x, bottom));
    canvas.reserve(Rect { left: x - 1.0, top, right: x + 1.0, bottom: lane.base });
    canvas.avoid_line(point(x, top), point(x, bottom));
    let label = match answer.lost_by {
        Some(id) => {
            Label::new(TextStyle::FAULT, &[&format!("{} loses its cache", canvas.process_name(id)), "cache lost"])
        }
        None => Label::new(TextStyle::FAULT, &["cache expires", "expires"]),
    };
    canvas.label(label.at(Anchor::start(point(x + 5.0, lane.words_y()))).priority(Priority::High));
}
