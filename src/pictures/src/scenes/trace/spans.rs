//! States that last: waits and outages on a row, values under it, and cuts between rows.

use model::view::Status;
use model::view::scene::trace::{TraceSpan, TraceSpanKind, TraceView};
use model::words::{Sentence, brief, say};
use sim::Time;

use super::{LIFELINE_OVERSHOOT, Trace, hue_class, marks};
use crate::canvas::{Anchor, Label, Priority, Rect, TextStyle, point};
use crate::scenes::scene_canvas::SceneCanvas;

/// The distances from a row to the top and the bottom of the values that hang under it.
pub(super) const VALUE_TOP: f32 = 10.0;
pub(super) const VALUE_BOTTOM: f32 = 31.0;

impl Trace<'_> {
    /// Draws all spans, with the outages on top.
    pub(in crate::scenes) fn draw_spans(&self, canvas: &mut SceneCanvas<'_>) {
        for is_outage in [false, true] {
            for span in self.view.spans.iter().filter(|span| span.kind.is_outage() == is_outage) {
                if let Some(y) = self.rows.y(span.process) {
                    self.draw_span(canvas, span, y);
                }
            }
        }
    }

    /// Draws a span for a row at `y`.
    pub(in crate::scenes) fn draw_span(&self, canvas: &mut SceneCanvas<'_>, span: &TraceSpan, y: f32) {
        let Some((left, right)) = self.x_range(span.from, span.to) else { return };
        let (from, to) = (point(left, y), point(right, y));
        let (bounds, label) = match span.kind {
            TraceSpanKind::Value => {
                let end = if span.to.is_none() { right + LIFELINE_OVERSHOOT } else { (right - 1.5).max(left + 1.0) };
                let band = Rect { left, top: y + VALUE_TOP, right: end, bottom: y + VALUE_BOTTOM };
                return draw_band(canvas, span, band, right);
            }
            TraceSpanKind::Waiting => {
                let style = TextStyle::MUTED.class("halo");
                let label = match &canvas.say_each(&span.words)[..] {
                    [only] => Label::new(style, &[only]).or_wrapped(style, only),
                    all => Label::new(style, all),
                };
                (marks::draw_wait(canvas, hue_class(span.hue), from, to), label)
            }
            TraceSpanKind::Down | TraceSpanKind::Paused => {
                let status = if span.kind == TraceSpanKind::Down { Status::Down } else { Status::Paused };
                let label =
                    Label::new(TextStyle::FAULT.class("halo"), &canvas.say_each(&outage_words(self.view, span)));
                (marks::draw_outage(canvas, status, from, to), label)
            }
        };
        // The higher places clear the discs at a wait's ends.
        let (middle, low, high) = (bounds.centre().x, bounds.top - 1.0, bounds.top - 3.0);
        let anchors = [
            Anchor::middle(point(middle, low)).by_bottom(),
            Anchor::end(point(right - 8.0, low)).by_bottom(),
            Anchor::middle(point(middle, high)).by_bottom(),
            Anchor::start(point(left + 5.0, high)).by_bottom(),
            Anchor::below(bounds),
            Anchor::start(point(bounds.right + 5.0, bounds.bottom)).by_top(),
            Anchor::right_of(bounds.inflate(7.0, 0.0)),
            Anchor::left_of(bounds),
        ];
        let label = anchors.into_iter().fold(label, Label::at);
        // Words reach far beyond their span only if they have no shorter form.
        let width_max = if span.words.len() == 1 { f32::MAX } else { bounds.width().max(66.0) };
        canvas.label(label.max_width(width_max).priority(Priority::High));
    }

    /// Draws each cut as a dashed line between its rows, for as long as it lasted.
    pub(in crate::scenes) fn draw_cuts(&self, canvas: &mut SceneCanvas<'_>) {
        let mut drawn = Vec::new();
        for cut in &self.view.cuts {
            let Some((one, other)) = self.rows.y(cut.link.0).zip(self.rows.y(cut.link.1)) else { continue };
            let Some((left, right)) = self.x_range(cut.from, cut.to) else { continue };
            let y = self.rows.y_between(one, other);
            let (from, to) = (point(left, y), point(right.max(left + LIFELINE_OVERSHOOT), y));
            if !drawn.contains(&(from, to)) {
                drawn.push((from, to));
                canvas.line("strand absent is-fault", from, to);
                canvas.avoid_line(from, to);
                let label = Label::new(TextStyle::FAULT.class("halo"), &["link cut", "cut"]);
                canvas.label(label.around(Rect::between(from, to)));
            }
        }
    }
}

/// Returns an outage's wordings. They give its length only if its start is known.
pub(super) fn outage_words(view: &TraceView, span: &TraceSpan) -> Vec<Sentence> {
    if !span.words.is_empty() {
        return span.words.clone();
    }
    let (state, event) = if span.kind == TraceSpanKind::Down { ("down", "crashed") } else { ("paused", "paused") };
    let end = span.to.filter(|_| span.from > view.since || view.since == Time::ZERO);
    end.map(|to| say!("{state} for {length}", length = brief(to.since(span.from))))
        .into_iter()
        .chain([say!("{event}")])
        .collect()
}

/// Draws a value's band, which reaches a little beyond or short of `end`.
fn draw_band(canvas: &mut SceneCanvas<'_>, span: &TraceSpan, band: Rect, end: f32) {
    let hue = if span.is_harm { "is-fault" } else { hue_class(span.hue) };
    let style = TextStyle::STRONG.larger(1).class("on-solid").class(hue);
    let words = canvas.say_each(&span.words);
    let class = ["solid ", hue].concat();
    draw_box(canvas, &class, band, Label::new(style, &words));
    canvas.continue_rect(end, &class, band.top, point(band.right, band.bottom));
}

/// Draws a box, with a label inside if that fits.
pub(super) fn draw_box(canvas: &mut SceneCanvas<'_>, class: &str, bounds: Rect, label: Label) {
    canvas.rect(class, point(bounds.left, bounds.top), point(bounds.right, bounds.bottom));
    canvas.reserve(bounds);
    canvas.label(label.at(Anchor::middle(bounds.centre())).within(bounds.inflate(-1.0, 0.0)).priority(Priority::High));
}
