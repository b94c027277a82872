//! A load balancer that streams into zones, above the requests that were answered and that failed. A machine that is
//! ejected steps down a row.

use maud::html;
use model::view::scene::{Membership, ZoneMachine, ZoneView, ZonesView};
use sim::ProcessId;

use super::capacity;
use super::rooms::{CAPTION_HEIGHT, ROOF_HEIGHT, ROOM_GAP, draw_room};
use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::layout::ProcessArea;
use crate::stage::scenes::designs::DesignComparison;
use crate::stage::scenes::scene_canvas::{SceneCanvas, TimeAxis};
use crate::stage::scenes::traffic::{Stream, is_overflowing, rate_text};

const BALANCER_HALF_SIZE: Point = point(34.0, 13.0);
/// The width of all requests together, as they leave the load balancer.
const TOTAL_STREAM_WIDTH: f32 = 44.0;
/// The fewest machines that a zone has room for.
const SLOTS_MIN: usize = 4;
/// The length of a step of the history, in µs.
const STEP_US: f32 = 500_000.0;
const SMALL_CROSS_PATH: &str = "M-3-3 3 3M3-3-3 3";

/// The heights at which the parts of each zone stand.
#[derive(Clone, Copy)]
struct Rows {
    queue_y: f32,
    serving_y: f32,
    ejected_y: f32,
    radius: f32,
}

pub(in crate::stage::scenes) fn draw(canvas: &mut SceneCanvas<'_>, view: &ZonesView) {
    let (width, height, left) = (canvas.width, canvas.height, canvas.desktop_or_phone(70.0, 1.0));
    // The designs stand under the chart where there is room for that, and else beside it.
    let is_stacked = height >= 290.0;
    let comparison = DesignComparison::record_and_fit_height(
        canvas,
        &view.designs,
        if is_stacked { (height - 250.0).clamp(54.0, 74.0) } else { 60.0 },
    )
    .with_short_runs_marked();
    let floor = height - if is_stacked && comparison.has_several_designs() { comparison.height() + 2.0 } else { 0.0 };
    let (top, bottom) = ((floor * 0.5 - 104.0).clamp(40.0, 90.0), floor - (floor * 0.27).clamp(64.0, 112.0));
    let slots = |zone: &ZoneView| zone.machines.len().max(SLOTS_MIN) as f32;
    let pitch = (width - 1.0 - left + ROOM_GAP - (ROOM_GAP + 6.0) * view.zones.len() as f32)
        / view.zones.iter().map(slots).sum::<f32>();
    let radius = (pitch / 2.0 - 1.0)
        .min((pitch / 2.0 - 2.0).max(10.0))
        .min(14.0)
        .min((bottom - top - CAPTION_HEIGHT - ROOF_HEIGHT - 32.0) / 4.0);
    let ejected = bottom - CAPTION_HEIGHT - radius - 12.0;
    let serving = ejected - 2.0 * radius - ((bottom - top) * 0.2 - 22.0).clamp(2.0, 16.0);
    let rows = Rows {
        queue_y: (top + ROOF_HEIGHT + 4.0).max(serving - radius - 44.0),
        serving_y: serving,
        ejected_y: ejected,
        radius,
    };
    let centre = left.midpoint(width);
    let can_grow = view.control.is_some_and(|(id, _)| !canvas.is_down(id));
    let mut places = Vec::new();
    let mut x = left;
    for (nth, zone) in view.zones.iter().enumerate() {
        let (from, to) = (point(x, top), point(x + 6.0 + pitch * slots(zone), bottom));
        let control = view.control.filter(|(_, within)| *within == Some(nth)).map(|(id, _)| id);
        let is_dark = draw_zone(canvas, zone, control, can_grow, from, to);
        let first = from.x.midpoint(to.x) - pitch * (zone.machines.len() as f32 - 1.0) / 2.0;
        places.extend(zone.machines.iter().enumerate().map(|(nth, it)| (it, first + pitch * nth as f32, is_dark)));
        x = to.x + ROOM_GAP;
    }
    let balancer = canvas.draw_traffic_source(point(centre, BALANCER_HALF_SIZE.y + 1.0), BALANCER_HALF_SIZE);
    let unit = TOTAL_STREAM_WIDTH
        / places.iter().map(|(machine, ..)| machine.load.calls).sum::<u32>().max(view.demand).max(1) as f32;
    let mut outlet = centre - TOTAL_STREAM_WIDTH / 2.0;
    for &(machine, x, _) in &places {
        let (id, width) = (machine.load.id, unit * machine.load.calls as f32);
        let (from, is_down) = (point(outlet + width / 2.0, 2.0 * BALANCER_HALF_SIZE.y + 2.0), canvas.is_down(id));
        let (to, hue) = if is_down { (point(x, serving - radius), "is-fault") } else { (point(x, rows.queue_y), "t0") };
        if machine.membership == Membership::InRotation {
            canvas.draw_stream(balancer, id, Stream { from, to, width, is_downward: true, hue });
        } else {
            // Only health checks go this way.
            canvas.route_link(balancer, id, from, point(x, ejected - radius), Point::default());
        }
        outlet += width;
    }
    let is_any_starting = places.iter().any(|(machine, ..)| matches!(machine.membership, Membership::Starting(_)));
    let is_at_limit = view.ejection_limit.is_some_and(|limit| ejected_count(view) >= limit);
    for (machine, x, is_dark) in places {
        draw_machine(canvas, machine, x, rows, is_dark, unit);
        let is_failing = machine.passed_check == Some(false) && !canvas.is_down(machine.load.id);
        if is_at_limit && is_failing && machine.membership == Membership::InRotation {
            canvas.symbol("cross", point(x, serving + radius + 7.0), SMALL_CROSS_PATH);
            canvas.add_to_key(html! { path.cross d=(SMALL_CROSS_PATH) {} }, "failed a check, but kept");
        }
    }
    canvas.old_text("end strong", point(centre - BALANCER_HALF_SIZE.x - 8.0, 7.0), "load balancer");
    canvas.old_text(
        "end muted",
        point(centre - BALANCER_HALF_SIZE.x - 8.0, 21.0),
        &format!("{} requests/s", view.demand),
    );
    let mut gauge_right = width - 2.0;
    if let Some((id, None)) = view.control {
        let half = canvas.ring_half_width(id, 11.0);
        canvas.draw_service(id, point(gauge_right - half, 14.0), 11.0, "t1", "");
        gauge_right -= 2.0 * half + 8.0;
    }
    capacity::draw(canvas, view, centre + BALANCER_HALF_SIZE.x + canvas.desktop_or_phone(22.0, 8.0), gauge_right);
    if !canvas.is_narrow {
        canvas.old_text("muted", point(0.0, serving), "in rotation");
        canvas.old_text("muted", point(0.0, ejected), "ejected");
        if is_any_starting {
            canvas.old_text("muted", point(0.0, ejected + 14.0), "or starting");
        }
        draw_ejection_limit(canvas, view, centre - BALANCER_HALF_SIZE.x - 110.0);
    }
    let right = if comparison.has_several_designs() && !is_stacked { width * 0.45 } else { width - 1.0 };
    draw_request_chart(
        canvas,
        view,
        point(canvas.desktop_or_phone(70.0, 36.0), bottom + 21.0),
        point(right, floor - 17.0),
    );
    if comparison.has_several_designs() {
        comparison.draw(
            canvas,
            if is_stacked { point(0.0, floor + 2.0) } else { point(right + 12.0, bottom + 4.0) },
            width,
            &[],
        );
    }
}

fn ejected_count(view: &ZonesView) -> usize {
    view.zones.iter().flat_map(|zone| &zone.machines).filter(|it| it.membership == Membership::Ejected).count()
}

/// Says how many machines the health checks may eject, left of the load balancer.
fn draw_ejection_limit(canvas: &mut SceneCanvas<'_>, view: &ZonesView, right: f32) {
    if view.zones.iter().flat_map(|zone| &zone.machines).all(|machine| machine.passed_check.is_none()) {
        return;
    }
    let ejected = ejected_count(view);
    let (class, limit) = match view.ejection_limit {
        Some(0) => ("strong", "none may be".to_owned()),
        Some(limit) if ejected >= limit => ("strong", format!("{ejected} of {limit}: no more can go")),
        Some(limit) => ("muted", format!("{ejected} of at most {limit}")),
        None => ("muted", format!("{ejected}, with no limit")),
    };
    canvas.old_draw_label_if_fits("strong", point(0.0, 7.0), right, &["ejected by health checks", "ejected"]);
    canvas.old_draw_label_if_fits(class, point(0.0, 21.0), right, &[limit]);
}

/// Draws a zone's walls and its caption. Returns whether it is dark.
fn draw_zone(
    canvas: &mut SceneCanvas<'_>,
    zone: &ZoneView,
    control: Option<ProcessId>,
    can_grow: bool,
    from: Point,
    to: Point,
) -> bool {
    let alive = || zone.machines.iter().filter(|machine| !canvas.is_down(machine.load.id));
    let count = |wanted: fn(&Membership) -> bool| alive().filter(|machine| wanted(&machine.membership)).count();
    let (idle, starting) = (count(|it| *it == Membership::Ejected), count(|it| matches!(it, Membership::Starting(_))));
    let is_dark = !zone.machines.is_empty() && alive().next().is_none();
    draw_room(canvas, from, to, &zone.name, is_dark);
    let mut end = point(to.x - 6.0, to.y - CAPTION_HEIGHT / 2.0);
    if let Some(id) = control {
        let half = canvas.ring_half_width(id, 10.0) - 5.0;
        let body = ProcessArea { at: point(end.x + 3.0 - half, end.y - 1.0), half_size: point(half, 10.0) };
        let name = canvas.process_name(id);
        canvas.draw_plain_ring(id, body, if is_dark { "is-off on-dark" } else { "t1" });
        canvas.old_label(if is_dark { "mid on-dark" } else { "mid" }, body.at, 2.0 * half, &[&name]);
        canvas.add_to_key(
            html! { rect.machine-outline.t1 x="-10" y="-6" width="20" height="12" rx="6" {} },
            &[&name, ": the autoscaler"].concat(),
        );
        end.x -= 2.0 * half + 2.0;
    }
    let (class, wordings) = match (idle, starting, zone.free) {
        _ if is_dark => ("end strong on-dark-fault", vec!["zone is down".to_owned(), "down".to_owned()]),
        (1.., ..) => (
            "end strong is-fault",
            vec![format!("{idle} alive but ejected"), format!("{idle} alive, ejected"), format!("{idle} ejected")],
        ),
        (_, 1.., _) => ("end strong", vec![format!("{starting} starting")]),
        (_, _, 1..) if can_grow => ("end muted", vec![format!("can add {}", zone.free)]),
        _ => return is_dark,
    };
    let room = end.x - from.x - canvas.old_text_width("name", &zone.name) - 14.0;
    canvas.old_draw_label_if_fits(class, end, room, &wordings);
    is_dark
}

fn draw_machine(canvas: &mut SceneCanvas<'_>, machine: &ZoneMachine, x: f32, rows: Rows, is_dark: bool, unit: f32) {
    let (load, radius) = (machine.load, rows.radius);
    let (at, class) = match machine.membership {
        Membership::InRotation if machine.is_replacement => (point(x, rows.serving_y), "t1 is-new"),
        Membership::InRotation => (point(x, rows.serving_y), "is-plain"),
        Membership::Ejected => (point(x, rows.ejected_y), "t0 is-idle"),
        Membership::Starting(_) => (point(x, rows.ejected_y), "t1 absent"),
    };
    canvas.draw_named_ring(load.id, at, radius, if is_dark { "is-off on-dark" } else { class });
    if canvas.is_down(load.id) {
        return;
    }
    match machine.membership {
        Membership::InRotation => {
            if machine.is_replacement {
                canvas.add_to_key(html! { circle.machine-outline.t1.is-new r="6" {} }, "new");
            }
            let (half, bottom) = ((radius / 2.0).min(4.5), rows.serving_y - radius - 1.0);
            canvas.draw_queue(load, point(x - half, rows.queue_y), point(x + half, bottom));
            if is_overflowing(load) {
                canvas.draw_overflow(
                    point(x + half + 1.0, rows.queue_y),
                    unit * load.excess() as f32,
                    (bottom - rows.queue_y) * 0.8,
                );
            }
        }
        Membership::Ejected => {
            let mark = point(x, rows.ejected_y + radius + 7.0);
            if machine.passed_check == Some(true) {
                canvas.symbol("tick", mark, "M-4 0-1 3 4-3");
            } else {
                canvas.symbol("cross", mark, SMALL_CROSS_PATH);
            }
            canvas.add_to_key(
                html! { path.tick d="M-11 0-8 3-2-4" {} path.cross d="M2-4 10 4M10-4 2 4" {} },
                if canvas.is_narrow { "last check" } else { "last health check" },
            );
        }
        Membership::Starting(percent) => {
            let dashes = format!("{percent} 100");
            canvas.add_markup(&html! {
                circle.strand.is-heavy.t1 r=(Coord(radius)) pathLength="100" stroke-dasharray=(dashes)
                    transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ") rotate(-90)" } {}
            });
        }
    }
}

/// Draws the requests that were answered, with those that failed on top, against what the live machines can serve.
fn draw_request_chart(canvas: &mut SceneCanvas<'_>, view: &ZonesView, from: Point, to: Point) {
    let (origin, step) = (point(from.x, to.y), (to.x - from.x) * STEP_US / canvas.end.0.max(1) as f32);
    let height = to.y - from.y;
    let answered = |&(answered, failed): &(u32, u32)| height * answered as f32 / (answered + failed).max(1) as f32;
    canvas.draw_stepped_area("tinted t3", origin, step, view.history.iter().map(|step| (0.0, answered(step))));
    let failed = |step: &(u32, u32)| (answered(step), if step.1 > 0 { height } else { answered(step) });
    canvas.draw_stepped_area("solid is-fault", origin, step, view.history.iter().map(failed));
    canvas.old_draw_seconds_axis(origin, to.x);
    canvas.old_text("faint end", point(from.x - 5.0, from.y - 2.0), "100%");
    canvas.old_text("faint end", point(from.x - 5.0, to.y - 4.0), "0");
    if let Some((began, ready)) = view.startup.filter(|_| height >= 34.0) {
        let axis = TimeAxis { left: from.x, right: to.x, span: canvas.end };
        let (left, right, y) = (axis.x_at_time(began), axis.x_at_time(ready), to.y - 7.0);
        canvas.path("strand t1", &format!("M{} {}v4H{}v-4", Coord(left), Coord(y - 2.0), Coord(right)));
        let words = format!("{} s to start", ready.since(began).0.div_ceil(1_000_000));
        canvas.old_text("mid strong", point(left.midpoint(right).max(from.x + 38.0), y - 8.0), &words);
    }
    if view.startup.is_none() && height >= 34.0 && view.control.is_some_and(|(id, _)| canvas.is_down(id)) {
        let wordings = ["the autoscaler is down, so no machine is added", "autoscaler down: none added"];
        canvas.old_draw_label_if_fits(
            "mid strong",
            point(from.x.midpoint(to.x), to.y - 10.0),
            to.x - from.x,
            &wordings,
        );
    }
    canvas.old_text("muted", point(from.x, from.y - 9.0), "answered /");
    canvas.old_text("strong is-fault", point(from.x + canvas.desktop_or_phone(67.0, 62.0), from.y - 9.0), "failed");
    let machines = view.zones.iter().flat_map(|zone| &zone.machines);
    let alive = machines.filter(|it| !canvas.is_down(it.load.id) && !matches!(it.membership, Membership::Starting(_)));
    let (count, capacity) =
        alive.fold((0, 0), |(count, sum), it| (count + 1, sum + it.load.capacity.unwrap_or(view.demand)));
    if capacity < view.demand {
        let y = to.y - height * capacity as f32 / view.demand as f32;
        canvas.line("limit", point(from.x, y), point(to.x, y));
        let words = format!("{count} live machines can serve {}", rate_text(capacity));
        if canvas.old_text_width("", &words) < to.x - from.x - 110.0 {
            canvas.old_text("end muted", point(to.x, from.y - 9.0), &words);
        }
        canvas.add_to_key(html! { path.limit d="M-10 0H10" {} }, "capacity");
    }
}
