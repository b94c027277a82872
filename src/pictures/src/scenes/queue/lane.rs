//! The labels and side paths of a tier that has one server.

use model::view::Status;
use model::view::scene::queue::{Flow, Request, TierView};
use model::words::{self, say};

use super::layout::{Column, Detail, Station, cache_line};
use super::marks::{FAULT_HUE, FIRST_HUE};
use super::streams::{are_connected, detour_path, draw_bed, draw_procession};
use super::{Tube, abandoned_count, draw_bounce, number, percent};
use crate::canvas::{Anchor, Label, Priority, Rect, TextStyle, Wording, point};
use crate::number::write_path_command;
use crate::scenes::scene_canvas::SceneCanvas;

/// The distance from a tube down to its labels.
const FIRST_LINE: f32 = 10.0;

pub(super) fn annotate(
    canvas: &mut SceneCanvas<'_>,
    tier: &TierView,
    station: &Station<'_>,
    detail: Detail,
    is_behind_cache: bool,
) {
    let y = station.room.bottom + FIRST_LINE;
    // Behind a cache, late answers are the point, because they keep it empty.
    if !is_behind_cache || station.server.rates[Flow::Late] <= station.server.rates[Flow::InTime] {
        draw_refusals(canvas, station, y);
    }
    if let Some(tube) = &station.tube {
        if detail == Detail::Full {
            draw_shed(canvas, tier, tube, y);
        }
        let has_line_to_itself = station.server.rates[Flow::Refused] + tier.totals[Flow::Shed] == 0;
        let priority = if detail == Detail::Full && has_line_to_itself { Priority::Required } else { Priority::High };
        canvas.label(queue_label(tier, station, tube).at(Anchor::end(point(canvas.width, y + 3.0))).priority(priority));
        if tier.is_lifo {
            draw_queue_jump(canvas, station, tube);
        }
    }
    label_workers(canvas, tier, station);
}

fn queue_label(tier: &TierView, station: &Station<'_>, tube: &Tube) -> Label {
    let (waiting, abandoned) = (station.server.queue.len() as u32, abandoned_count(&station.server.queue));
    let short = Wording::new(TextStyle::STRONG, &(number(waiting) + " waiting"));
    let with = |style, rest: &str| short.clone().then(TextStyle::MUTED, ", ").then(style, rest);
    let label = if abandoned > 0 {
        let share = if abandoned == waiting {
            "all".to_owned()
        } else if abandoned > waiting / 2 {
            "most".to_owned()
        } else {
            number(abandoned)
        };
        let [long, brief] =
            [" already timed out", " timed out"].map(|rest| with(TextStyle::PLAIN, &[&share, rest].concat()));
        Label::of(long).or(brief)
    } else if station.server.rates[Flow::Refused] > 0 {
        Label::of(with(TextStyle::PLAIN, "none timed out"))
    } else if waiting > tier.queue_limit {
        // Requests also wait outside the queue of a paused server.
        Label::of(short.clone())
    } else {
        Label::of(with(TextStyle::MUTED, &format!("room for {}", number(tier.queue_limit))))
    };
    let y = station.room.bottom + FIRST_LINE;
    let anchor = if tube.bounds.width() < 170.0 {
        Anchor::start(point(tube.bounds.left + 2.0, y))
    } else {
        Anchor::end(point(tube.bounds.right - 20.0, y))
    };
    label
        .or(short.clone())
        .at(anchor)
        .at(Anchor::end(point(tube.bounds.right - 20.0, y)))
        .at(Anchor::end(point(tube.bounds.right + 10.0, y)))
        .at(Anchor::start(point(tube.bounds.left, y)))
        .sliding()
        .key(1)
}

/// Draws the path on which new requests pass the older ones.
fn draw_queue_jump(canvas: &mut SceneCanvas<'_>, station: &Station<'_>, tube: &Tube) {
    let (from, y) = (point(station.entrance().x - 5.0, station.entrance().y), tube.bounds.top - 11.0);
    let to = point(tube.place(0).x, tube.bounds.top + 4.0);
    draw_bed(canvas, FIRST_HUE, &detour_path(from, y, point(to.x, to.y - 7.0)), 9.0);
    canvas.draw_arrowhead(FIRST_HUE, point(to.x, y), to);
    if station.server.rates.sent() > 0 {
        draw_procession(canvas, point(from.x + 6.0, y), point(to.x - 4.0, y), Request::FRESH);
    }
    canvas.reserve(Rect::between(point(from.x, y - 5.0), point(to.x + 4.0, y + 5.0)));
    let label = Label::new(
        TextStyle::STRONG,
        &[&*canvas.say(&say!("newest first: new [requests] jump the [queue]")), "newest first"],
    );
    canvas.label(label.at(Anchor::end(point(to.x, y - 7.0)).by_bottom()).priority(Priority::High));
}

fn draw_refusals(canvas: &mut SceneCanvas<'_>, station: &Station<'_>, y: f32) {
    let (rate, entrance) = (station.server.rates[Flow::Refused], station.entrance());
    if rate == 0 {
        return;
    }
    let (from, to) = (point(entrance.x - 6.0, entrance.y + 6.0), point(entrance.x + 18.0, y));
    draw_bounce(canvas, from, to);
    canvas.reserve(Rect::between(point(from.x, station.room.bottom + 4.0), point(to.x, y + 4.0)));
    let short = number(rate) + "/s refused";
    // Beside wasted work, refusals are the lesser harm.
    let label = match station.server.rates[Flow::Late] {
        0 => Label::new(
            TextStyle::FAULT,
            &[canvas.say(&say!("[queue] full: {rate}/s refused at once", rate = words::count(rate))), short],
        ),
        _ => Label::new(TextStyle::PLAIN.class("is-fault"), &["refused"]),
    };
    let label = label.at(Anchor::start(point(to.x + 4.0, y))).at(Anchor::end(point(from.x - 4.0, y)));
    canvas.label(label.max_width(0.4 * canvas.width).priority(Priority::High));
}

/// Counts the stale requests that have dropped out at the head of the queue.
fn draw_shed(canvas: &mut SceneCanvas<'_>, tier: &TierView, tube: &Tube, y: f32) {
    let (count, x) = (tier.totals[Flow::Shed], tube.bounds.right - 10.0);
    if count == 0 {
        return;
    }
    canvas.arrow(FAULT_HUE, point(x, tube.bounds.bottom), point(x, y + 6.0));
    canvas.reserve(Rect::between(point(x - 4.0, tube.bounds.bottom), point(x + 4.0, y + 6.0)));
    let wordings = [say!(" stale [requests] shed"), say!(" shed")].map(|rest| number(count) + &canvas.say(&rest));
    canvas.label(Label::new(TextStyle::STRONG, &wordings).at(Anchor::end(point(x - 8.0, y))).priority(Priority::High));
}

fn label_workers(canvas: &mut SceneCanvas<'_>, tier: &TierView, station: &Station<'_>) {
    let (server, busy) = (station.server, station.server.active.len() as u32);
    let is_wasted = abandoned_count(&server.active) > 0 && server.rates[Flow::Late] > server.rates[Flow::InTime];
    let label = match (canvas.server_status(server.id), server.percent_busy) {
        (Status::Down, _) => Label::new(TextStyle::FAULT, &["crashed"]),
        (Status::Paused, _) => Label::new(TextStyle::FAULT, &["paused"]),
        _ if server.fails_fast => Label::new(TextStyle::FAULT, &["returns errors", "errors"]),
        _ if is_wasted => Label::new(TextStyle::STRONG, &["working for nobody", "wasted work", "wasted"]),
        _ if tier.workers > 3 => {
            Label::new(TextStyle::STRONG, &[format!("{} of {} busy", number(busy), number(tier.workers))])
        }
        (_, Some(percent)) => Label::new(TextStyle::MUTED, &[format!("{percent}% busy")]),
        (_, None) => return,
    };
    let at = point(station.slots_at().x, station.room.top.min(station.machine.top - 2.0) - 11.0);
    canvas.label(label.at(Anchor::start(at)).at(Anchor::end(point(canvas.width, at.y))).sliding().key(2));
}

/// Draws a server's cache as a gauge, and the path on which the next tier's answers fill it or miss it.
pub(super) fn draw_cache(canvas: &mut SceneCanvas<'_>, station: &Station<'_>, next: &Column<'_>) {
    let Some((keys, most)) = station.server.cache else { return };
    let (x, y) = (station.machine.centre().x, station.room.bottom + cache_line(canvas));
    let right = (x + 0.2 * canvas.width).min(next.area.right - 90.0).max(x + 10.0);
    let gauge = Rect { left: (station.room.left - 110.0).max(1.0), top: y - 12.0, right, bottom: y + 12.0 };
    let (corner, filled) = (point(gauge.left, gauge.top), gauge.width() * keys as f32 / most.max(1) as f32);
    canvas.line("tube", point(x, station.machine.bottom), point(x, gauge.top));
    canvas.reserve(Rect::between(point(x - 1.0, station.machine.bottom), point(x + 1.0, gauge.top)));
    canvas.rect("solid t3", corner, point(gauge.left + filled, gauge.bottom));
    canvas.rect("tube", corner, point(gauge.right, gauge.bottom));
    canvas.reserve(gauge);
    let cache = canvas.say(&say!("[cache]"));
    let wordings = [format!("{cache} {} full", percent(keys, most)), cache];
    canvas.label(
        Label::new(TextStyle::STRONG.larger(3).class("halo"), &wordings)
            .at(Anchor::middle(gauge.centre()))
            .within(gauge)
            .priority(Priority::High),
    );
    if let Some(entrance) = next.stations.first().map(Station::entrance) {
        let stream = Rect::between(point(station.machine.right, entrance.y), entrance).inflate(0.0, 14.0);
        canvas.label(
            Label::new(TextStyle::MUTED, &[&*canvas.say(&say!("[cache] misses")), "misses"])
                .at(Anchor::below(stream))
                .max_width(stream.width() + 8.0),
        );
    }
    let (in_time, late) = (next.tier.rates[Flow::InTime], next.tier.rates[Flow::Late]);
    // The rates are averages, which outlast a fault.
    let can_answer = |source: &&Station<'_>| {
        canvas.server_status(source.server.id) == Status::Up
            && are_connected(canvas, source.server.id, station.server.id)
    };
    let source = next.stations.iter().find(can_answer).filter(|_| in_time + late > 0);
    let Some(source) = source.map(|it| it.machine) else { return };
    let (from, mut d) = (point(source.centre().x, source.bottom), String::new());
    let end = point(gauge.right + if late > in_time { 20.0 } else { 8.0 }, y);
    write_path_command(&mut d, 'M', &[from.x, from.y]);
    write_path_command(&mut d, 'Q', &[from.x, y, from.x - 12.0, y]);
    write_path_command(&mut d, 'H', &[end.x]);
    canvas.reserve(Rect::between(point(from.x - 6.0, from.y), point(from.x + 3.0, y)));
    let (hue, request, label) = if late > in_time {
        canvas.cross(point(end.x - 7.0, y));
        let wordings = ["answers come too late to be cached", "too late to be cached"];
        (FAULT_HUE, Request::ABANDONED, Label::new(TextStyle::FAULT, &wordings))
    } else {
        canvas.draw_arrowhead(FIRST_HUE, end, point(gauge.right + 1.0, y));
        (FIRST_HUE, Request::FRESH, Label::new(TextStyle::MUTED, &[canvas.say(&say!("answers fill the [cache]"))]))
    };
    draw_bed(canvas, hue, &d, 5.0);
    draw_procession(canvas, point(from.x - 12.0, y), end, request);
    canvas.label(
        label
            .at(Anchor::below(Rect { left: end.x, right: from.x, bottom: y + 5.0, ..gauge }))
            .sliding()
            .priority(Priority::High),
    );
}
