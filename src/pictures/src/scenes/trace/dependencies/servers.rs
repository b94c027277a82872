//! The rows of the services and the database: their outages, and the starts that a dependency holds up.

use model::view::scene::dependencies::{DependenciesView, StalledStart};
use model::view::scene::trace::TraceSpanKind;
use model::view::{NodeKind, Status};
use sim::Span;

use crate::canvas::{Anchor, Label, Priority, Rect, TextStyle, point};
use crate::scenes::scene_canvas::SceneCanvas;
use crate::scenes::trace::spans::draw_box;
use crate::scenes::trace::{Trace, marks};

/// The longest outage that is called a restart.
const RESTART_MAX: Span = Span::from_secs(1);

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &DependenciesView, trace: &Trace<'_>) {
    let mut restarts = Vec::new();
    for span in &view.trace.spans {
        let Some(((left, right), y)) = trace.x_range(span.from, span.to).zip(trace.rows.y(span.process)) else {
            continue;
        };
        if span.kind == TraceSpanKind::Down && span.to.is_some_and(|to| to.since(span.from) <= RESTART_MAX) {
            let mark = marks::draw_outage(canvas, Status::Down, point(left, y), point(right, y));
            let label = Label::new(TextStyle::STRONG.class("halo"), &["stops and restarts", "restarts"]);
            canvas.label(label.at(Anchor::left_of(mark)).around(mark).priority(Priority::High));
            restarts.push(mark);
        } else {
            trace.draw_span(canvas, span, y);
        }
    }
    for stall in &view.stalled_starts {
        draw_stalled_start(canvas, trace, stall, view, &restarts);
    }
    for &(id, y) in &trace.rows.all[view.dependencies.len()..] {
        let Some(node) = canvas.view.nodes.get(id.index()) else { continue };
        let has_marks =
            view.trace.spans.iter().any(|it| it.process == id) || view.stalled_starts.iter().any(|it| it.service == id);
        if !has_marks {
            let words = if node.kind == NodeKind::Database { "database is up" } else { "service is up" };
            let label = Label::new(TextStyle::MUTED, &[words]).priority(Priority::Low);
            canvas.label(label.at(Anchor::start(point(trace.axis.left + 4.0, y - 1.5)).by_bottom()));
        }
    }
}

fn draw_stalled_start(
    canvas: &mut SceneCanvas<'_>,
    trace: &Trace<'_>,
    stall: &StalledStart,
    view: &DependenciesView,
    restarts: &[Rect],
) {
    // A service that waits for several dependencies gets one bar, for the longest wait.
    let same_start = view.stalled_starts.iter().filter(|it| (it.service, it.from) == (stall.service, stall.from));
    if same_start.max_by_key(|it| it.to.unwrap_or(view.trace.now)) != Some(stall) {
        return;
    }
    let Some(((left, right), y)) = trace.x_range(stall.from, stall.to).zip(trace.rows.y(stall.service)) else { return };
    let words = format!("can’t start without {}", canvas.process_name(stall.dependency));
    let badge = restarts.iter().rfind(|mark| mark.overlaps(&Rect::around(point(left, y), 2.0, 2.0)));
    let left = badge.map_or(left, |mark| (mark.right + 2.0).min(right));
    let bounds = Rect { left, top: y - 9.0, right, bottom: y + 9.0 };
    draw_box(canvas, "hollow is-fault", bounds, Label::new(TextStyle::FAULT, &[&words, "can’t start"]));
}
