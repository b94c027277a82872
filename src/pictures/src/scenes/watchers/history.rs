//! The values over time, and how far a wrong one has spread.

use maud::html;
use model::view::scene::{RolloutPlan, Watcher, WatchersView};
use model::view::{RoleSpan, Status};
use model::words::{count_with_noun, format_span, say};
use sim::{Span, Time};

use super::{WATCHERS_WITH_REMARKS_MAX, value_colour_class};
use crate::canvas::{Anchor, Label, Point, Priority, Rect, Scale, TextStyle, point};
use crate::scenes::bars::{draw_segment, draw_solid_segment};
use crate::scenes::scene_canvas::SceneCanvas;

/// The history shows at least this much time, and grows with the run.
const SPAN_MIN: Span = Span::from_secs(5);

/// A value that is shown for less than this can hardly be seen in the history.
const VISIBLE_DURATION_MIN: Span = Span::from_millis(250);

/// The distance between the lines of a rollout's plan.
const PLAN_LINE_HEIGHT: f32 = 15.0;

/// The heading of the numbers of items that each watcher has sold for nothing.
const LOSSES_HEADING: &str = "given away";

/// Draws the values over time: a row for their source, and one for each watcher. Returns the middle of each of those.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &WatchersView, corner: Point) -> Vec<f32> {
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
    let has_losses = view.watchers.iter().any(|watcher| watcher.giveaways > 0) && pitch >= 11.5;
    let names: Vec<String> = view.watchers.iter().map(|watcher| canvas.process_name(watcher.id)).collect();
    let widest = names.iter().map(|name| canvas.text_width(TextStyle::MUTED, name)).fold(31.0, f32::max);
    let name_width = widest.min((canvas.width - corner.x) * 0.4);
    let span = Time((now.0 + now.0 / 8).max(SPAN_MIN.0).min(canvas.end.0));
    let axis = Scale::until(span, corner.x + name_width + 5.0, canvas.width - if has_losses { 28.0 } else { 2.0 });
    canvas.grow_along(&|at| axis.at_time(at).min(axis.end));
    let is_roomy = pitch >= 28.0 && view.watchers.len() <= WATCHERS_WITH_REMARKS_MAX;
    // Thin rows have no gaps, and form one area.
    let gap = if pitch < 8.0 { -0.3 } else { (pitch - 12.5).clamp(1.0, 2.0) };
    let bar = if is_roomy { (pitch - 20.0).clamp(12.0, 30.0) } else { (pitch - gap).min(20.0) };
    let source = Label::new(TextStyle::MUTED, &[if view.is_pushed { "script" } else { "store" }]);
    canvas.label(source.at(Anchor::start(point(corner.x, top + 8.0))).priority(Priority::High));
    draw_value_row(canvas, view, &view.values, &[], axis, top, 16.0);
    let snapshot = &canvas.facts.snapshot;
    let row_top = |nth: usize| top + 22.0 + pitch * nth as f32 + if is_roomy { (pitch - 29.0).min(4.0) } else { 0.0 };
    for (nth, watcher) in view.watchers.iter().enumerate() {
        let y = row_top(nth);
        let name = canvas.metrics.abbreviate(TextStyle::MUTED, name_width, &names[nth], &canvas.view.nodes);
        canvas.label(Label::new(TextStyle::MUTED, &[name]).at(Anchor::start(point(corner.x, y + bar / 2.0))));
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
            let count = Label::new(TextStyle::FAULT, &[watcher.giveaways.min(999).to_string()]);
            canvas.label(count.at(Anchor::end(point(canvas.width, y + bar / 2.0))).priority(Priority::High));
        }
        if is_roomy {
            draw_skipped_values(canvas, view, watcher, axis, [y, y + bar], pitch - bar);
        }
    }
    let bottom = top + 22.0 + pitch * view.watchers.len() as f32;
    let rollback = view.rollbacks.last().copied().zip(mistake).filter(|(at, (since, _))| at > since);
    if let Some((at, (since, _))) = rollback {
        let (x, words) = (axis.at_time(at), format!("rollback after {}", format_span(at.since(since))));
        canvas.line("strand is-plain", point(x, top - 2.0), point(x, bottom));
        canvas.add_to_key(html! { path.strand.is-plain d="M0-7V7" {} }, &words);
    }
    canvas.label(
        Label::new(TextStyle::MUTED, &canvas.say_each(&[say!("[price] over time"), say!("[price]")]))
            .at(Anchor::start(point(axis.start, top - 9.0))),
    );
    if let Some(mistake) = mistake.filter(|_| has_summary) {
        draw_spread_summary(canvas, view, mistake, point(corner.x, bottom + 10.0));
    }
    if let Some((plan, alarm)) = plan {
        draw_rollout_plan(canvas, plan, alarm, point(corner.x, bottom + footer - PLAN_LINE_HEIGHT - 8.0));
        if gap > 0.0 {
            let corner_below = point(axis.end + 1.5, top + 21.0 + pitch * (plan.first_stage - 1) as f32 + bar + 2.5);
            canvas.rect("strand is-plain", point(axis.start - 1.5, top + 20.5), corner_below);
            canvas.explain_cell("strand is-plain", "first stage");
        }
    }
    if has_losses {
        let heading = Label::new(TextStyle::PLAIN.class("is-fault"), &[LOSSES_HEADING]);
        canvas.label(heading.at(Anchor::end(point(canvas.width, top - 9.0))).priority(Priority::High));
    }
    (0..view.watchers.len()).map(|nth| row_top(nth) + bar / 2.0).collect()
}

/// Draws the values that a watcher has skipped, at the times at which they were current. They stand under its bar if the
/// room there is enough.
fn draw_skipped_values(
    canvas: &mut SceneCanvas<'_>,
    view: &WatchersView,
    watcher: &Watcher,
    axis: Scale,
    [top, mut bottom]: [f32; 2],
    room_below: f32,
) {
    let (latest, _) = watcher.values[watcher.values.len() - 1];
    let is_skipped = |pair: &&[(Time, i64)]| pair[1].0 <= latest && watcher.values.iter().all(|it| it.1 != pair[0].1);
    let pairs: Vec<_> = view.values.windows(2).filter(is_skipped).collect();
    let (Some(first), Some(last)) = (pairs.first(), pairs.last()) else { return };
    let (from, to) = (axis.at_time(first[0].0), axis.at_time(last[1].0));
    let values: Vec<String> = pairs.iter().map(|pair| pair[0].1.to_string()).collect();
    if room_below >= 46.0 {
        for (pair, text) in pairs.iter().zip(&values) {
            let (left, right) = (axis.at_time(pair[0].0), axis.at_time(pair[1].0));
            let class = ["tinted ", value_colour_class(view, pair[0].1)].concat();
            let bounds = Rect { left, top: bottom + 4.0, right, bottom: bottom + 24.0 };
            draw_segment(canvas, &class, TextStyle::PLAIN.class("struck"), bounds, &[text]);
        }
        bottom += 24.0;
    } else {
        canvas.rect("harm absent", point(from, top - 2.0), point(to, bottom + 2.0));
    }
    let label = Label::new(TextStyle::FAULT, &[&format!("never saw {}", values.join(" or ")), "skipped some"]);
    let below = Anchor::middle(point(from.midpoint(to), bottom + 9.0));
    canvas.label(label.at(below).within(Rect { left: axis.start, ..canvas.bounds() }).sliding().required());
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
    let price = canvas.say(&say!("[price]"));
    let wordings = if (1..count).contains(&brief) {
        [
            format!("{price} {value} lasted on {} of {all} servers", count - brief),
            format!("{value} lasted on {} of {all}", count - brief),
        ]
    } else if count == all {
        [format!("{price} {value} reached all {all} in {time}"), format!("{value} reached all in {time}")]
    } else {
        [format!("{price} {value} reached {count} of {all} servers"), format!("{value} reached {count} of {all}")]
    };
    let style = if count == all { TextStyle::FAULT } else { TextStyle::STRONG };
    canvas.label(Label::new(style, &wordings).at(Anchor::start(at)).sliding().required());
}

/// Holds the length of the first stage against the time that the alarm takes.
fn draw_rollout_plan(canvas: &mut SceneCanvas<'_>, plan: RolloutPlan, alarm: Span, at: Point) {
    let (servers, length) = (count_with_noun(plan.first_stage as u64, "server"), format_span(plan.stage_length));
    let (style, verdict) = match (plan.stage_length > alarm, format_span(alarm)) {
        (true, alarm) => (TextStyle::STRONG, format!("longer than the alarm’s {alarm}")),
        (false, alarm) => (TextStyle::FAULT, format!("too short: the alarm takes {alarm}")),
    };
    let stage = Label::new(TextStyle::STRONG, &[format!("first stage: {servers}, for {length}")]);
    canvas.label(stage.at(Anchor::start(at)).sliding().required());
    canvas.label(
        Label::new(style, &[verdict]).at(Anchor::start(point(at.x, at.y + PLAN_LINE_HEIGHT))).sliding().required(),
    );
}

fn draw_value_row(
    canvas: &mut SceneCanvas<'_>,
    view: &WatchersView,
    values: &[(Time, i64)],
    lane: &[RoleSpan],
    axis: Scale,
    y: f32,
    height: f32,
) {
    canvas.rect("wash", point(axis.start, y), point(axis.end, y + height));
    canvas.reserve(Rect { left: axis.start, top: y, right: axis.end, bottom: y + height });
    let is_down = |at| lane.iter().rfind(|span| span.from <= at).is_some_and(|span| span.status == Status::Down);
    let value_at =
        |at| values.iter().rfind(|(since, _)| *since <= at).map(|(_, value)| *value).filter(|_| !is_down(at));
    let mut changes: Vec<Time> = values.iter().map(|(since, _)| *since).collect();
    for span in lane.iter().filter(|span| span.from <= canvas.view.at) {
        changes.insert(changes.partition_point(|at| *at < span.from), span.from);
    }
    changes.dedup_by_key(|at| value_at(*at));
    for (nth, &since) in changes.iter().enumerate() {
        let (from, to) = (axis.at_time(since), axis.at_time(*changes.get(nth + 1).unwrap_or(&canvas.view.at)));
        let bounds = Rect { left: from, top: y, right: to, bottom: y + height };
        if let Some(value) = value_at(since) {
            draw_solid_segment(canvas, value_colour_class(view, value), bounds, &[&value.to_string()]);
        } else {
            let middle = bounds.centre().y;
            draw_segment(canvas, "backdrop", TextStyle::PLAIN.class("is-fault halo on-line"), bounds, &["down"]);
            canvas.line("lifeline is-down", point(from, middle), point(to, middle));
            canvas.add_to_key(html! { path.lifeline.is-down d="M-10 0H10" {} }, "down");
        }
    }
}
