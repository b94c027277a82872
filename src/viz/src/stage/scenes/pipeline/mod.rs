//! Changes that queue for a release, beside the expected cost of each design by number of teams.

mod curves;
mod savings;

use core::fmt::Write as _;

use maud::html;
use model::view::Figure;
use model::view::scene::{CallKind, CostCurve, PipelineView, ReleaseLane};
use model::words::count_with_noun;
use sim::ProcessId;

#[cfg(test)]
pub(super) use self::curves::break_even_team_count;
use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::layout::ProcessArea;

const DOT_RADIUS: f32 = 4.5;
const SERVICE_RADIUS: f32 = 13.0;
/// The most teams that get a figure each.
const FIGURES_MAX: u8 = 6;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &PipelineView) {
    let (width, height) = (canvas.width, canvas.height);
    let figures: Vec<Figure> = canvas.state.with_run(|run| run.summary().figures);
    let has_savings = view.curves.len() > 1 && view.curves.iter().all(|curve| !curve.parts.is_empty());
    if canvas.is_narrow && has_savings {
        let (below, floor) = (draw_compact_pipelines(canvas, view), height - savings::HEIGHT_MIN);
        curves::draw(canvas, view, &figures, point(0.0, below), floor - 6.0);
        return savings::draw(canvas, view, &figures, point(0.0, floor), point(width, height));
    }
    // The pipelines have the left part of a desk's picture, and the upper part of a phone's.
    let right = canvas.desktop_or_phone(width * 0.46, width);
    let below = draw_pipelines(canvas, view, point(right, canvas.desktop_or_phone(height, 190.0)));
    let floor = canvas.desktop_or_phone(height, below + 80.0);
    if has_savings {
        savings::draw(canvas, view, &figures, point(0.0, below + 12.0), point(right, floor));
    } else {
        let below = below + draw_utilisation(canvas, view, point(0.0, below + 8.0), right);
        if floor - below >= 50.0 {
            let top = (floor - 240.0).max(below + 12.0);
            draw_queue_length_chart(
                canvas,
                view,
                point(0.0, top),
                point(right, floor - canvas.desktop_or_phone(34.0, 2.0)),
            );
        }
    }
    let corner = if canvas.is_narrow { point(0.0, floor + 6.0) } else { point(width * 0.5, 0.0) };
    curves::draw(canvas, view, &figures, corner, height);
}

/// Draws the teams with one pipe for all their pipelines, above the services. Returns the lower edge.
fn draw_compact_pipelines(canvas: &mut SceneCanvas<'_>, view: &PipelineView) -> f32 {
    const SERVICES_Y: f32 = 46.0;
    let (width, label) = (canvas.width, count_with_noun(view.lanes.len() as u64, "pipeline"));
    let pipe = point(width - 160.0, 14.0);
    draw_teams(canvas, view, [point(pipe.x - 16.0, pipe.y), pipe]);
    let all = ReleaseLane { waiting: view.lanes.iter().map(|lane| lane.waiting).sum(), is_busy: false };
    draw_change_queue(canvas, view, all, pipe, width - canvas.old_text_width("", "5 pipelines") - 6.0, 10.0);
    canvas.old_text("muted end", point(width, pipe.y), &label);
    canvas.add_to_key(html! { circle.solid.t2 r="5" {} }, "a waiting change");
    let Some(&(front, _)) = view.services.first() else { return SERVICES_Y };
    let pitch = (width - 44.0) / view.services.len() as f32;
    for (nth, &(id, call)) in (0_u8..).zip(&view.services) {
        let at = point(44.0 + pitch * (f32::from(nth) + 0.5), SERVICES_Y);
        if call == CallKind::Unused {
            draw_unsplit_service(canvas, id, at);
            let words = format!("still inside {}", canvas.process_name(front));
            canvas.add_to_key(
                html! { rect.machine-outline.t0.absent x="-10" y="-6" width="20" height="12" rx="6" {} },
                &words,
            );
            continue;
        }
        canvas.draw_service(id, at, SERVICE_RADIUS - 1.0, "is-plain", "");
        if nth > 0 {
            let [from, to] = [canvas.process_area(front).at, at].map(|it| point(it.x, it.y + SERVICE_RADIUS));
            canvas.route_link(front, id, from, to, point(0.0, 5.0 + 2.0 * f32::from(nth)));
        }
    }
    canvas.draw_unplaced_clients(front, point(16.0, SERVICES_Y), point(0.0, 26.0), false);
    SERVICES_Y + SERVICE_RADIUS + 15.0
}

/// Returns the name of a design.
fn design_name(curve: &CostCurve) -> String {
    if curve.services == 1 { "monolith".to_owned() } else { format!("{} services", curve.services) }
}

/// Draws the teams, their pipelines and the services that these release. Returns the lower edge.
fn draw_pipelines(canvas: &mut SceneCanvas<'_>, view: &PipelineView, corner: Point) -> f32 {
    let (unused, used): (Vec<_>, Vec<_>) = view.services.iter().partition(|(_, call)| *call == CallKind::Unused);
    let (top, rows) = (canvas.desktop_or_phone(54.0, 46.0), used.len().max(view.lanes.len()));
    let room = corner.y - top - if unused.is_empty() { 0.0 } else { 32.0 };
    let pitch = (room / rows as f32).min(if used.is_empty() { 44.0 } else { canvas.desktop_or_phone(34.0, 30.0) });
    let (end, half) = (corner.x - if used.is_empty() { 2.0 } else { 92.0 }, (pitch / 2.0 - 3.0).clamp(10.0, 15.0));
    let (y_of, release) = (|row: usize| top + pitch * (row as f32 + 0.5), end - 36.0);
    for (row, lane) in view.lanes.iter().enumerate() {
        draw_change_queue(canvas, view, *lane, point(1.0, y_of(row)), release - 6.0, half);
        canvas.rect("hollow is-plain", point(release, y_of(row) - half), point(end, y_of(row) + half));
        if lane.is_busy {
            canvas.dot("solid t2", point(release.midpoint(end), y_of(row)), DOT_RADIUS + 1.5);
        }
    }
    let (first, last) = (y_of(0) - half, y_of(view.lanes.len() - 1) + half);
    canvas.arrangement.bodies[view.pipeline.index()] =
        ProcessArea { at: point(end / 2.0, first.midpoint(last)), half_size: point(end / 2.0, (last - first) / 2.0) };
    canvas.old_label("muted", point(24.0, first - 10.0), release - 36.0, &["changes waiting", "waiting"]);
    canvas.old_text("muted end", point(end, first - 10.0), "release");
    canvas.add_to_key(html! { circle.solid.t2 r="5" {} }, "a change");
    draw_teams(canvas, view, [point(17.0, 28.0), point(17.0, first)]);
    let bottom = top + pitch * rows as f32;
    let Some(&(front, _)) = view.services.first() else { return bottom };
    let x = corner.x - 54.0;
    for (row, &&(id, _)) in used.iter().enumerate() {
        canvas.draw_service(id, point(x, y_of(row)), (half + 2.0).min(pitch / 2.0 - 1.0).max(10.0), "is-plain", "");
        if row > 0 {
            let [from, to] = [front, id]
                .map(|id| canvas.process_area(id))
                .map(|body| point(body.at.x + body.half_size.x + 2.0, body.at.y));
            canvas.route_link(front, id, from, to, point(8.0 + 4.0 * row as f32, 0.0));
        }
    }
    canvas.draw_unplaced_clients(front, point(x, 14.0), point(30.0, 0.0), false);
    canvas.old_text("muted", point(x + 19.0, 14.0), "orders");
    let unused: Vec<ProcessId> = unused.into_iter().map(|(id, _)| *id).collect();
    bottom + draw_unsplit_service_row(canvas, &unused, front, point(corner.x, bottom + 18.0))
}

/// Draws a figure for each team. The first one stands for the client that sends all their changes, whose link has
/// these ends.
fn draw_teams(canvas: &mut SceneCanvas<'_>, view: &PipelineView, [from, to]: [Point; 2]) {
    let count = (view.teams + 0.5) as u8;
    let figures = count.clamp(1, FIGURES_MAX);
    for nth in (1..figures).rev() {
        canvas.draw_person_icon(point(22.0 + 15.0 * f32::from(nth), 14.0));
    }
    for (nth, client) in (0_u8..).zip(canvas.clients_of(view.pipeline)) {
        let at = point(14.0, 14.0 + 4.0 * f32::from(nth));
        canvas.draw_person_icon(point(at.x + 8.0, at.y));
        canvas.arrangement.bodies[client.index()] =
            ProcessArea { at: point(at.x + 8.0, at.y), half_size: point(SERVICE_RADIUS, SERVICE_RADIUS) };
        canvas.route_link(client, view.pipeline, from, to, Point::default());
    }
    canvas.old_text("name", point(24.0 + 15.0 * f32::from(figures), 14.0), &count_with_noun(count.into(), "team"));
}

/// Draws the services that are still part of the first one, in a row that ends at `end`. Returns its height.
fn draw_unsplit_service_row(canvas: &mut SceneCanvas<'_>, services: &[ProcessId], front: ProcessId, end: Point) -> f32 {
    if services.is_empty() {
        return 0.0;
    }
    let mut x = end.x;
    for &id in services.iter().rev() {
        let half = canvas.ring_half_width(id, SERVICE_RADIUS) - 2.0;
        draw_unsplit_service(canvas, id, point(x - half - 1.0, end.y));
        x -= 2.0 * half + 3.0;
    }
    let name = canvas.process_name(front);
    canvas.old_label(
        "muted end",
        point(x - 3.0, end.y),
        x - 3.0,
        &[format!("still inside {name}:"), format!("in {name}:")],
    );
    34.0
}

/// Draws a service that isn't split off. It has no machine of its own, so a fault there gets no badge.
fn draw_unsplit_service(canvas: &mut SceneCanvas<'_>, id: ProcessId, at: Point) {
    let (half, name) = (canvas.ring_half_width(id, SERVICE_RADIUS) - 2.0, canvas.process_name(id));
    let body = ProcessArea { at, half_size: point(half, SERVICE_RADIUS - 1.0) };
    canvas.draw_ring_outline(id, body, "t0 absent");
    canvas.arrangement.bodies[id.index()] = body;
    canvas.old_label("mid muted", at, 2.0 * half, &[name]);
}

/// Draws a pipe with a dot for each change that waits.
fn draw_change_queue(
    canvas: &mut SceneCanvas<'_>,
    view: &PipelineView,
    lane: ReleaseLane,
    start: Point,
    right: f32,
    half: f32,
) {
    canvas.draw_pipe(view.pipeline, point(start.x, start.y - half), point(right, start.y + half), true);
    let (pitch, waiting) = (2.0 * DOT_RADIUS + 2.0, lane.waiting as usize);
    let slots = ((right - start.x - 26.0) / pitch) as usize;
    let shown = if waiting > slots { slots.saturating_sub(3) } else { waiting };
    for slot in 0..shown {
        canvas.dot("solid t2", point(right - 22.0 - pitch * slot as f32, start.y), DOT_RADIUS);
    }
    if shown < waiting {
        canvas.old_text("strong", point(start.x + 7.0, start.y), &format!("+{}", waiting - shown));
    }
}

/// Draws the share of the time for which the teams need the pipeline. Returns its height.
fn draw_utilisation(canvas: &mut SceneCanvas<'_>, view: &PipelineView, from: Point, right: f32) -> f32 {
    let Some(curve) = view.curves.first() else { return 0.0 };
    let (share, height) = (view.teams / curve.capacity, canvas.desktop_or_phone(22.0, 16.0));
    let (middle, end) = (from.y + height / 2.0, from.x + (right - from.x) * share.min(1.0));
    let (hue, percent) = (if share < 0.995 { "t1" } else { "is-fault" }, (share * 100.0 + 0.5) as u32);
    canvas.rect("wash", from, point(right, from.y + height));
    canvas.rect(&["solid ", hue].concat(), from, point(end, from.y + height));
    let words = format!("{percent}% utilisation");
    if end - from.x >= canvas.old_text_width("", &words) + 12.0 {
        canvas.old_text(&["on-solid ", hue].concat(), point(from.x + 6.0, middle), &words);
    } else {
        canvas.old_text("strong", point(end + 6.0, middle), &words);
    }
    height + 10.0
}

fn draw_queue_length_chart(canvas: &mut SceneCanvas<'_>, view: &PipelineView, from: Point, to: Point) {
    let longest = view.queue_lengths.iter().copied().max().unwrap_or(0);
    let (floor, step) = (to.y, (to.x - from.x) / PipelineView::PARTS as f32);
    let unit = (floor - from.y - 14.0) / longest.max(16) as f32;
    let mut d = format!("M{} {}", Coord(from.x), Coord(floor));
    for (nth, length) in (1_u8..).zip(&view.queue_lengths) {
        let _ = write!(d, "V{}H{}", Coord(floor - unit * *length as f32), Coord(from.x + step * f32::from(nth)));
    }
    let _ = write!(d, "V{}Z", Coord(floor));
    canvas.path("area t2", &d);
    canvas.line("axis", point(from.x, floor), point(to.x, floor));
    canvas.old_label("muted", from, to.x - from.x, &[format!("queue length over time: up to {longest}")]);
}
