//! A coordination service in the middle of the servers that watch one of its keys. Each has the colour of the value that it
//! shows. Beside them are the pages that a customer got, or else each server's values over time.

use core::f32::consts::{FRAC_PI_2, TAU};

use maud::html;
use model::headline::format_span;
use model::view::scene::{RolloutPlan, Watcher, WatchersView};
use model::view::{MessageShape, RoleSpan, Status};
use model::words::count_with_noun;
use reactive_graph::prelude::*;
use sim::{ProcessId, Span, Time};

use super::scene_canvas::{Fill, SceneCanvas, TimeAxis};
use crate::canvas::{Point, point};
use crate::dom::number::sin_cos;
use crate::stage::layout::{ProcessArea, Route};
use crate::stage::node::epoch_class;

/// The radius of the service, and of a watcher.
const SERVICE_RADIUS: f32 = 47.0;
const WATCHER_RADIUS: f32 = 15.0;

/// The most watchers for which there is room for remarks.
const WATCHERS_WITH_REMARKS_MAX: usize = 4;

/// The history shows at least this much time, and grows with the run.
const SPAN_MIN: Span = Span::from_secs(5);

/// A value that is shown for less than this can hardly be seen in the history.
const VISIBLE_DURATION_MIN: Span = Span::from_millis(250);

/// The distance between the lines of a rollout's plan.
const PLAN_LINE_HEIGHT: f32 = 15.0;

/// The heading of the numbers of items that each watcher has sold for nothing.
const LOSSES_HEADING: &str = "given away";

/// Returns a value's colour: by the order in which values first appeared, and red for a price of nothing.
fn value_colour_class(view: &WatchersView, value: i64) -> &'static str {
    let mut known: Vec<i64> = Vec::new();
    for (_, other) in view.values.iter().filter(|(_, other)| *other > 0) {
        if !known.contains(other) {
            known.push(*other);
        }
    }
    if value <= 0 {
        "is-fault"
    } else {
        epoch_class(known.iter().position(|other| *other == value).unwrap_or(known.len()) as u64 + 1)
    }
}

fn price_text(value: i64) -> String {
    format!("€{value}")
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &WatchersView) {
    let (width, height) = (canvas.width, canvas.height);
    let customer = canvas.view.clients.iter().map(|client| client.id).find(|id| *id != view.operator);
    if canvas.is_narrow && customer.is_none() && view.watchers.len() > 6 {
        return draw_watchers_beside_history(canvas, view);
    }
    // The wheel has the left part of a desk's picture, and the upper part of a phone's.
    let wheel = match (canvas.is_narrow, customer) {
        (true, Some(_)) => point(width, height - 96.0),
        (true, None) => point(width, height - 156.0),
        (false, Some(_)) => point(width * 0.66, height),
        (false, None) => point(width * if view.watchers.len() > 6 { 0.57 } else { 0.48 }, height),
    };
    let centre = point(wheel.x / 2.0, wheel.y / 2.0);
    let radii = point((centre.x - 46.0).min(centre.y + 10.0), (centre.y - 34.0).min(centre.x - 30.0));
    // The operator has a place on the wheel too, as near to the top as there is one.
    let slots = view.watchers.len().max(2) + 1;
    let step = TAU / slots as f32;
    let first = if canvas.is_narrow && customer.is_some() { FRAC_PI_2 } else { 0.0 } - step / 2.0;
    let operator = (((3.0 * FRAC_PI_2 - first) / step + 0.5) as usize).clamp(2, slots - 1);
    // On a phone the pages are below the wheel, and the first one is on the left.
    let mirror = if canvas.is_narrow && customer.is_some() { -1.0 } else { 1.0 };
    let direction = |slot: usize| {
        let (sin, cos) = sin_cos(first + step * slot as f32);
        (sin, cos * mirror)
    };
    let (sin, cos) = direction(operator);
    draw_value_source(canvas, view, centre, point(centre.x + radii.x * cos, centre.y + radii.y * sin));
    let (steep, _) = sin_cos(step / 2.0);
    let mut delays = Vec::new();
    for (nth, watcher) in view.watchers.iter().enumerate() {
        let (sin, cos) = direction(nth + usize::from(nth >= operator));
        let at = point(centre.x + radii.x * cos, centre.y + radii.y * sin);
        let is_visited = customer.is_some_and(|id| canvas.clients_of(watcher.id).contains(&id));
        // A name keeps out of the way of the customer's link.
        let outward = match (is_visited, canvas.is_narrow) {
            (true, false) => point(0.2, sin.signum()),
            (true, true) => point(cos.signum(), 0.35),
            (false, _) if view.watchers.len() <= WATCHERS_WITH_REMARKS_MAX => point(cos.signum(), 0.0),
            (false, _) => point(cos, sin),
        };
        draw_watcher(canvas, view, watcher, at, outward);
        let from = canvas.edge_point_facing(watcher.id, centre);
        let to = add_route_to_source(canvas, view, watcher.id, from, centre);
        // At the top and the bottom of the wheel, labels would stand side by side. The steepest link has its own further out.
        let is_steepest = !canvas.is_narrow && (-steep..steep).contains(&cos);
        let label = to.lerp(from, if is_steepest { 0.8 } else { 0.55 });
        // Watchers that waited equally long share one label.
        if let Some(words) =
            propagation_delay_text(view, watcher).filter(|it| customer.is_some() && !delays.contains(it))
        {
            canvas.old_text(
                "mid muted halo",
                label,
                if canvas.is_narrow { words.trim_end_matches(" ms") } else { &words },
            );
            delays.push(words);
        }
        if has_slow_link(canvas, watcher.id) && view.watchers.len() <= WATCHERS_WITH_REMARKS_MAX {
            draw_slow_link_label(canvas, watcher.id, at, sin.signum());
        }
    }
    explain_values(canvas, view);
    if !delays.is_empty() {
        let words = if canvas.is_narrow {
            "+ms until it had the price"
        } else {
            "+ time until the new price reached that server"
        };
        canvas.add_to_key(html! { path.axis d="M-10 0H10" {} }, words);
    }
    if !view.is_pushed {
        canvas.explain_leader();
    }
    match (customer, canvas.is_narrow) {
        (Some(customer), _) => draw_customer_pages(canvas, view, customer, wheel),
        (None, true) => _ = draw_value_history(canvas, view, point(0.0, wheel.y + 4.0)),
        (None, false) => _ = draw_value_history(canvas, view, point(wheel.x + 6.0, 0.0)),
    }
}

fn explain_values(canvas: &mut SceneCanvas<'_>, view: &WatchersView) {
    for (_, value) in &view.values[view.values.len().saturating_sub(4)..] {
        canvas.explain_cell(&["solid ", value_colour_class(view, *value)].concat(), &format!("price {value}"));
    }
}

/// Draws many watchers on a phone: in a column, each beside its row of the history.
fn draw_watchers_beside_history(canvas: &mut SceneCanvas<'_>, view: &WatchersView) {
    const WATCHERS_X: f32 = 136.0;
    explain_values(canvas, view);
    let rows = draw_value_history(canvas, view, point(WATCHERS_X + 13.0, 0.0));
    let centre = point(SERVICE_RADIUS + 1.0, rows[0].midpoint(rows[rows.len() - 1]));
    let radius = ((rows[1] - rows[0]) / 2.0 - 1.5).clamp(3.0, 9.0);
    draw_value_source(canvas, view, centre, point(centre.x - 14.0, (centre.y - 96.0).max(34.0)));
    for (watcher, y) in view.watchers.iter().zip(rows) {
        let (at, value) = (point(WATCHERS_X, y), watcher.values.last().map_or(0, |(_, value)| *value));
        let class =
            [value_colour_class(view, value), if canvas.is_down(watcher.id) { "" } else { " is-filled" }].concat();
        canvas.draw_plain_ring(watcher.id, ProcessArea { at, half_size: point(radius, radius) }, &class);
        canvas.arrangement.bodies[watcher.id.index()].half_size = point(10.0, 10.0);
        add_route_to_source(canvas, view, watcher.id, point(at.x - radius - 2.0, y), centre);
    }
}

/// Routes a watcher's link from a point to the edge of the source. Returns that end.
fn add_route_to_source(
    canvas: &mut SceneCanvas<'_>,
    view: &WatchersView,
    caller: ProcessId,
    from: Point,
    centre: Point,
) -> Point {
    let (callees, reach) =
        if view.is_pushed { (vec![view.operator], 34.0) } else { (view.servers.clone(), SERVICE_RADIUS) };
    let to = centre.lerp(from, reach / centre.distance(from).max(reach));
    canvas.arrangement.routes.push(Route { caller, callees, from, to, bend: Point::default() });
    to
}

/// Words how long the latest value took to reach a watcher, if it has.
fn propagation_delay_text(view: &WatchersView, watcher: &Watcher) -> Option<String> {
    let ([_, .., (since, value)], Some((arrived, shown))) = (&view.values[..], watcher.values.last()) else {
        return None;
    };
    (shown == value && arrived >= since).then(|| format!("+{}", format_span(arrived.since(*since))))
}

/// Labels a watcher's slow link, above or below its ring, and says what is on the way.
fn draw_slow_link_label(canvas: &mut SceneCanvas<'_>, id: ProcessId, at: Point, side: f32) {
    canvas.old_text("mid strong is-fault", point(at.x, at.y + (WATCHER_RADIUS + 10.0) * side), "slow link");
    let words = canvas.view.messages.iter().find_map(|message| match message.shape {
        MessageShape::Request if message.from == id => Some("its read is under way"),
        MessageShape::Reply if message.to == id => Some("news is under way"),
        _ => None,
    });
    if let Some(words) = words.filter(|_| !canvas.is_narrow) {
        canvas.old_text("mid muted", point(at.x, at.y + (WATCHER_RADIUS + 24.0) * side), words);
    }
}

fn has_slow_link(canvas: &SceneCanvas<'_>, id: ProcessId) -> bool {
    let links = canvas.view.links.iter().filter(|link| link.a == id || link.b == id);
    links.flat_map(|link| [&link.a_to_b_override, &link.b_to_a_override]).flatten().any(|it| it.latency.is_some())
}

/// Draws the source of the value in the middle: the service, or else the operator's script, which doesn't use it.
fn draw_value_source(canvas: &mut SceneCanvas<'_>, view: &WatchersView, centre: Point, operator: Point) {
    let latest = view.values.last().map_or(0, |(_, value)| *value);
    if view.is_pushed {
        canvas.dot("wash", centre, 34.0);
        canvas.draw_client(view.operator, point(centre.x, centre.y - 10.0));
        if let Some(plan) = view.plan {
            let words = format!("the script updates one server every {}", format_span(plan.stage_length));
            canvas.add_to_key(html! { path.axis d="M-10 0H10" {} }, &words);
        }
        return canvas.old_text("mid muted", point(centre.x, centre.y + 14.0), "script");
    }
    canvas.dot("wash", centre, SERVICE_RADIUS);
    for (nth, &id) in (0_u8..).zip(&view.servers) {
        let (sin, cos) = sin_cos(TAU * f32::from(nth) / view.servers.len() as f32 - FRAC_PI_2);
        canvas.draw_replica(id, point(centre.x + 33.0 * cos, centre.y + 33.0 * sin));
    }
    canvas.old_text("mid muted", point(centre.x, centre.y - 11.0), "store");
    canvas.cell(
        value_colour_class(view, latest),
        Fill::Solid,
        point(centre.x, centre.y + 7.0),
        30.0,
        &price_text(latest),
    );
    let name = canvas.process_name(view.operator);
    canvas.draw_client(view.operator, operator);
    canvas.old_label("mid name", point(operator.x, operator.y - 24.0), 44.0, &[name]);
    let (from, to) = (
        canvas.edge_point_facing(view.operator, centre),
        centre.lerp(operator, SERVICE_RADIUS / centre.distance(operator)),
    );
    canvas.arrangement.routes.push(Route {
        caller: view.operator,
        callees: view.servers.clone(),
        from,
        to,
        bend: Point::default(),
    });
}

fn draw_watcher(canvas: &mut SceneCanvas<'_>, view: &WatchersView, watcher: &Watcher, at: Point, outward: Point) {
    let value = watcher.values.last().map_or(0, |(_, value)| *value);
    let (hue, is_down) = (value_colour_class(view, value), canvas.is_down(watcher.id));
    canvas.draw_plain_ring(
        watcher.id,
        ProcessArea { at, half_size: point(WATCHER_RADIUS, WATCHER_RADIUS) },
        &[hue, if is_down { "" } else { " is-filled" }].concat(),
    );
    let style = ["mid ", if is_down { "muted " } else { "on-solid " }, hue].concat();
    canvas.old_label(&style, at, 2.0 * WATCHER_RADIUS, &[price_text(value), value.to_string()]);
    let name = canvas.process_name(watcher.id);
    canvas.old_label(
        "mid muted",
        point(at.x + outward.x * (WATCHER_RADIUS + 16.0), at.y + outward.y * (WATCHER_RADIUS + 10.0)),
        30.0,
        &[name],
    );
}

/// Draws the customer with the latest two pages.
fn draw_customer_pages(canvas: &mut SceneCanvas<'_>, view: &WatchersView, customer: ProcessId, wheel: Point) {
    let (width, height) = (canvas.width, canvas.height);
    let at = if canvas.is_narrow { point(width / 2.0, wheel.y + 38.0) } else { point(wheel.x + 30.0, height / 2.0) };
    canvas.draw_named_client(customer, at);
    for watcher in &view.watchers {
        if canvas.clients_of(watcher.id).contains(&customer) {
            canvas.route_straight(customer, watcher.id);
        }
    }
    let first = view.pages.len().saturating_sub(2);
    let set_at = |value: i64| view.values.iter().rposition(|(_, other)| *other == value);
    for (nth, (page, side)) in view.pages[first..].iter().zip([-1.0, 1.0]).enumerate() {
        let at = if canvas.is_narrow {
            point(at.x + side * 108.0, at.y + 2.0)
        } else {
            point(at.x.midpoint(width) + 14.0, at.y + side * 52.0 - 4.0)
        };
        canvas.symbol("hollow is-plain", at, "M-30-22h60v44h-60ZM-30-13h60");
        canvas.cell(
            value_colour_class(view, page.value),
            Fill::Solid,
            point(at.x, at.y + 4.5),
            38.0,
            &price_text(page.value),
        );
        let words = format!("page {}, from {}", first + nth + 1, canvas.process_name(page.watcher));
        canvas.old_text("mid muted", point(at.x, at.y - 32.0), &words);
        if view.pages[..first + nth].last().is_some_and(|before| set_at(page.value) < set_at(before.value)) {
            canvas.draw_harm_outline(point(at.x, at.y + 4.5), 38.0);
            canvas.old_text("mid strong is-fault", point(at.x, at.y + 33.0), "the old price is back");
        }
    }
}

/// Draws the values over time: a row for their source, and one for each watcher. Returns the middle of each of those.
fn draw_value_history(canvas: &mut SceneCanvas<'_>, view: &WatchersView, corner: Point) -> Vec<f32> {
    let mistake = view.values.iter().rfind(|(_, value)| *value <= 0).copied();
    let plan = view.plan.filter(|plan| !view.is_pushed && plan.first_stage < view.watchers.len());
    let plan = plan.and_then(|plan| Some((plan, plan.alarm?)));
    // On a phone the plan takes the place of the summary.
    let has_summary = mistake.is_some() && !(canvas.is_narrow && plan.is_some());
    let footer = if has_summary { 20.0 } else { 0.0 }
        + if plan.is_some() { 2.0 * PLAN_LINE_HEIGHT + canvas.desktop_or_phone(2.0, 6.0) } else { 0.0 };
    let (room, now) = (canvas.height - corner.y - 38.0 - footer, canvas.view.at);
    let pitch = (room / view.watchers.len() as f32).min(96.0);
    let top = corner.y + 16.0 + (room - pitch * view.watchers.len() as f32) * if canvas.is_narrow { 0.5 } else { 0.9 };
    let has_losses = view.watchers.iter().any(|watcher| watcher.giveaways > 0) && pitch >= 13.0;
    let axis = TimeAxis {
        left: corner.x + 36.0,
        right: canvas.width - if has_losses { 28.0 } else { 2.0 },
        span: Time((now.0 + now.0 / 8).max(SPAN_MIN.0).min(canvas.end.0)),
    };
    let is_roomy = pitch >= 34.0 && view.watchers.len() <= WATCHERS_WITH_REMARKS_MAX;
    // Thin rows have no gaps, and form one area.
    let gap = if pitch < 8.0 { -0.3 } else { 2.0 };
    let bar = if is_roomy { (pitch - 20.0).clamp(14.0, 30.0) } else { (pitch - gap).min(20.0) };
    canvas.old_text("muted", point(corner.x, top + 8.0), if view.is_pushed { "script" } else { "store" });
    draw_value_row(canvas, view, &view.values, &[], axis, top, 16.0);
    let snapshot = canvas.state.snapshot.get();
    let row_top = |nth: usize| top + 22.0 + pitch * nth as f32 + if is_roomy { 4.0 } else { 0.0 };
    for (nth, watcher) in view.watchers.iter().enumerate() {
        let y = row_top(nth);
        if pitch >= 13.0 || nth == 0 || nth + 1 == view.watchers.len() {
            let name = canvas.process_name(watcher.id);
            canvas.old_label("muted", point(corner.x, y + bar / 2.0), 34.0, &[name]);
        }
        draw_value_row(
            canvas,
            view,
            &watcher.values,
            &snapshot.overview.server_lanes[watcher.id.index()].role_spans,
            axis,
            y,
            bar,
        );
        if has_losses && watcher.giveaways > 0 {
            canvas.old_text(
                "strong is-fault end",
                point(canvas.width, y + bar / 2.0),
                &watcher.giveaways.min(999).to_string(),
            );
        }
        if is_roomy {
            draw_skipped_values(canvas, view, watcher, axis, [y, y + bar], pitch - bar);
        }
    }
    let bottom = top + 22.0 + pitch * view.watchers.len() as f32;
    let rollback = view.rollbacks.last().copied().zip(mistake).filter(|(at, (since, _))| at > since);
    if let Some((at, (since, _))) = rollback {
        let (x, words) = (axis.x_at_time(at), format!("rollback after {}", format_span(at.since(since))));
        canvas.line("strand is-plain", point(x, top - 2.0), point(x, bottom));
        canvas.add_to_key(html! { path.strand.is-plain d="M0-7V7" {} }, &words);
    }
    canvas.old_text("muted", point(axis.left, top - 9.0), "price over time");
    if let Some(mistake) = mistake.filter(|_| has_summary) {
        draw_spread_summary(canvas, view, mistake, point(corner.x, bottom + 10.0));
    }
    if let Some((plan, alarm)) = plan {
        draw_rollout_plan(canvas, plan, alarm, point(corner.x, bottom + footer - PLAN_LINE_HEIGHT - 8.0));
        if gap > 0.0 {
            let corner_below = point(axis.right + 1.5, top + 21.0 + pitch * (plan.first_stage - 1) as f32 + bar + 2.5);
            canvas.rect("strand is-plain", point(axis.left - 1.5, top + 20.5), corner_below);
            canvas.explain_cell("strand is-plain", "first stage");
        }
    }
    if has_losses {
        canvas.old_text("is-fault end", point(canvas.width, top - 9.0), LOSSES_HEADING);
    }
    (0..view.watchers.len()).map(|nth| row_top(nth) + bar / 2.0).collect()
}

/// Draws the values that a watcher has skipped, at the times at which they were current. They stand under its bar if the
/// room there is enough.
fn draw_skipped_values(
    canvas: &mut SceneCanvas<'_>,
    view: &WatchersView,
    watcher: &Watcher,
    axis: TimeAxis,
    [top, mut bottom]: [f32; 2],
    room_below: f32,
) {
    let (latest, _) = watcher.values[watcher.values.len() - 1];
    let is_skipped = |pair: &&[(Time, i64)]| pair[1].0 <= latest && watcher.values.iter().all(|it| it.1 != pair[0].1);
    let pairs: Vec<_> = view.values.windows(2).filter(is_skipped).collect();
    let (Some(first), Some(last)) = (pairs.first(), pairs.last()) else { return };
    let (from, to) = (axis.x_at_time(first[0].0), axis.x_at_time(last[1].0));
    let values: Vec<String> = pairs.iter().map(|pair| pair[0].1.to_string()).collect();
    if room_below >= 46.0 {
        for (pair, text) in pairs.iter().zip(&values) {
            let (left, right) = (axis.x_at_time(pair[0].0), axis.x_at_time(pair[1].0));
            let class = ["tinted ", value_colour_class(view, pair[0].1)].concat();
            canvas.rect(&class, point(left, bottom + 4.0), point(right, bottom + 24.0));
            if right - left >= canvas.old_text_width("", text) + 3.0 {
                canvas.old_text("mid struck", point(left.midpoint(right), bottom + 14.0), text);
            }
        }
        bottom += 24.0;
    } else {
        canvas.rect("harm absent", point(from, top - 2.0), point(to, bottom + 2.0));
    }
    let words = canvas.old_longest_fitting_text(
        "",
        axis.right - axis.left,
        &[&format!("never saw {}", values.join(" or ")), "skipped some"],
    );
    let half = canvas.old_text_width("", &words) / 2.0;
    canvas.old_text(
        "mid strong is-fault",
        point(from.midpoint(to).min(axis.right - half).max(axis.left + half), bottom + 10.0),
        &words,
    );
}

/// Says how far and how fast a wrong value has spread.
fn draw_spread_summary(canvas: &mut SceneCanvas<'_>, view: &WatchersView, (since, value): (Time, i64), at: Point) {
    let arrival = |watcher: &Watcher| watcher.values.iter().find(|it| it.0 >= since && it.1 == value).map(|it| it.0);
    let arrivals: Vec<Time> = view.watchers.iter().filter_map(arrival).collect();
    let Some(last) = arrivals.iter().max() else { return };
    let (count, all, time) = (arrivals.len(), view.watchers.len(), format_span(last.since(since)));
    let is_brief = |pair: &[(Time, i64)]| {
        pair[0].0 >= since && pair[0].1 == value && pair[1].0.since(pair[0].0) < VISIBLE_DURATION_MIN
    };
    let brief = view.watchers.iter().filter(|watcher| watcher.values.windows(2).any(is_brief)).count();
    let wordings = if (1..count).contains(&brief) {
        [
            format!("price {value} lasted on {} of {all} servers", count - brief),
            format!("{value} lasted on {} of {all}", count - brief),
        ]
    } else if count == all {
        [format!("price {value} reached all {all} in {time}"), format!("{value} reached all in {time}")]
    } else {
        [format!("price {value} reached {count} of {all} servers"), format!("{value} reached {count} of {all}")]
    };
    let class = if count == all { "strong is-fault" } else { "strong" };
    canvas.old_label(class, at, canvas.width - at.x, &wordings);
}

/// Holds the length of the first stage against the time that the alarm takes.
fn draw_rollout_plan(canvas: &mut SceneCanvas<'_>, plan: RolloutPlan, alarm: Span, at: Point) {
    let (servers, length) = (count_with_noun(plan.first_stage as u64, "server"), format_span(plan.stage_length));
    let (class, verdict) = match (plan.stage_length > alarm, format_span(alarm)) {
        (true, alarm) => ("strong", format!("longer than the alarm’s {alarm}")),
        (false, alarm) => ("strong is-fault", format!("too short: the alarm takes {alarm}")),
    };
    canvas.old_label("strong", at, canvas.width - at.x, &[format!("first stage: {servers}, for {length}")]);
    canvas.old_label(class, point(at.x, at.y + PLAN_LINE_HEIGHT), canvas.width - at.x, &[verdict]);
}

fn draw_value_row(
    canvas: &mut SceneCanvas<'_>,
    view: &WatchersView,
    values: &[(Time, i64)],
    lane: &[RoleSpan],
    axis: TimeAxis,
    y: f32,
    height: f32,
) {
    canvas.rect("wash", point(axis.left, y), point(axis.right, y + height));
    let is_down = |at| lane.iter().rfind(|span| span.from <= at).is_some_and(|span| span.status == Status::Down);
    let value_at =
        |at| values.iter().rfind(|(since, _)| *since <= at).map(|(_, value)| *value).filter(|_| !is_down(at));
    let mut changes: Vec<Time> = values.iter().map(|(since, _)| *since).collect();
    for span in lane.iter().filter(|span| span.from <= canvas.view.at) {
        changes.insert(changes.partition_point(|at| *at < span.from), span.from);
    }
    changes.dedup_by_key(|at| value_at(*at));
    for (nth, &since) in changes.iter().enumerate() {
        let (from, to) = (axis.x_at_time(since), axis.x_at_time(*changes.get(nth + 1).unwrap_or(&canvas.view.at)));
        let (class, text) = match value_at(since) {
            Some(value) => {
                let hue = value_colour_class(view, value);
                canvas.rect(&["solid ", hue].concat(), point(from, y), point(to, y + height));
                (["mid on-solid ", hue].concat(), value.to_string())
            }
            None => ("mid".to_owned(), "down".to_owned()),
        };
        if height >= 14.0 && to - from >= canvas.old_text_width("", &text) + 3.0 {
            canvas.old_text(&class, point(from.midpoint(to), y + height / 2.0), &text);
        }
    }
}
