//! The labels and side paths of a tier that has one server.

use model::headline::format_span;
use model::view::Status;
use model::view::scene::queue::{Flow, Request, TierView};

use super::layout::{Column, Detail, Station};
use super::marks::{FAULT_HUE, FIRST_HUE, push};
use super::streams::{detour_path, draw_bed, draw_procession};
use super::{Marks, Tube, abandoned_count, draw_bounce, number, timeout_backlog, work_time};
use crate::canvas::{Anchor, Label, Priority, Rect, TextStyle, Wording, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// The distances from a tube down to the two lines of labels, and to the path that fills a cache.
const FIRST_LINE: f32 = 10.0;
const SECOND_LINE: f32 = 24.0;
const CACHE_LINE: f32 = 37.0;

pub(super) fn annotate(canvas: &mut SceneCanvas<'_>, tier: &TierView, station: &Station<'_>, detail: Detail) {
    let last_line = station.room.bottom + if detail == Detail::Full { SECOND_LINE } else { FIRST_LINE };
    let priority = if detail == Detail::Full { Priority::Required } else { Priority::High };
    if let Some(tube) = &station.tube {
        canvas.label(queue_label(tier, station, tube).priority(priority));
        if detail == Detail::Full {
            draw_peak(canvas, tier, station, tube);
            draw_shed(canvas, tier, station, tube);
        }
        if tier.is_lifo {
            draw_queue_jump(canvas, station, tube);
        } else if let Some(x) = draw_timeout_line(canvas, tier, station, 4.0) {
            let (timeout, at) = (format_span(tier.timeout), point(x, station.room.top - 11.0));
            let label = Label::new(
                TextStyle::PLAIN,
                &[format!("timeout: {timeout} of work"), format!("{timeout} timeout"), "timeout".to_owned()],
            );
            canvas.label(
                label
                    .at(Anchor::middle(at))
                    .at(Anchor::end(at))
                    .at(Anchor::start(at))
                    .within(Rect { right: station.room.right, ..canvas.bounds() })
                    .priority(Priority::High),
            );
        }
        if tube.per_mark > 1 {
            let short = format!("1 mark = {}", number(tube.per_mark));
            let label = Label::new(TextStyle::FAINT, &[format!("{short} requests"), short]);
            let label = label.at(Anchor::end(point(canvas.width, last_line))).at(Anchor::start(point(0.0, last_line)));
            let label = label.at(Anchor::middle(point(station.room.centre().x, last_line)));
            canvas.label(label.at(Anchor::start(point(0.0, station.room.top - 11.0))).priority(priority));
        }
    }
    draw_refusals(canvas, station, last_line);
    label_workers(canvas, tier, station);
}

/// Draws the line behind which a request has more work ahead of it than its timeout allows, and returns its x.
pub(super) fn draw_timeout_line(
    canvas: &mut SceneCanvas<'_>,
    tier: &TierView,
    station: &Station<'_>,
    overhang: f32,
) -> Option<f32> {
    let room = station.room;
    let x = Some(station.tube?.reach(timeout_backlog(tier, station.server)?)).filter(|x| *x >= room.left)?;
    canvas.line("limit", point(x, room.top - overhang), point(x, room.bottom + 2.0));
    Some(x)
}

fn queue_label(tier: &TierView, station: &Station<'_>, tube: &Tube) -> Label {
    let (waiting, abandoned) = (station.server.queue.len() as u32, abandoned_count(&station.server.queue));
    let short = Wording::new(TextStyle::STRONG, &(number(waiting) + " waiting"));
    let with = |style, rest: &str| short.clone().then(TextStyle::MUTED, ", ").then(style, rest);
    let label = if abandoned > 0 {
        let [long, brief] =
            [" already timed out", " timed out"].map(|rest| with(TextStyle::FAULT, &(number(abandoned) + rest)));
        Label::of(long).or(brief)
    } else {
        Label::of(with(TextStyle::MUTED, &format!("room for {}", number(tier.queue_limit))))
    };
    let y = station.room.bottom + FIRST_LINE;
    let anchor = if tube.bounds.width() < 170.0 {
        Anchor::start(point(tube.bounds.left + 2.0, y))
    } else {
        Anchor::end(point(tube.bounds.right - 20.0, y))
    };
    label.or(short.clone()).at(anchor).at(Anchor::end(point(tube.bounds.right - 20.0, y))).sliding().key(1)
}

/// Shades the part of the tube that a backlog once filled, if that was more than half a timeout's work.
fn draw_peak(canvas: &mut SceneCanvas<'_>, tier: &TierView, station: &Station<'_>, tube: &Tube) {
    let (server, waiting) = (station.server, station.server.queue.len() as u32);
    let is_notable = timeout_backlog(tier, server).is_some_and(|backlog| 2 * server.peak_queue > backlog);
    let Some(work) = work_time(server, server.peak_queue).filter(|_| is_notable) else { return };
    let (left, inside) = (tube.reach(server.peak_queue).max(tube.bounds.left + 7.0), tube.bounds.inflate(0.0, -2.0));
    canvas.rect("wash", point(left, inside.top), point(tube.reach(waiting), inside.bottom));
    if 3 * waiting > 2 * server.peak_queue {
        return;
    }
    let right = tube.reach(waiting.max(timeout_backlog(tier, server).unwrap_or(0))) - 6.0;
    let (peak, work) = (number(server.peak_queue), format_span(work) + " of work");
    let [long, short] =
        [format!("the queue reached {peak}"), format!("peak: {peak}")].map(|it| Wording::new(TextStyle::MUTED, &it));
    let label = Label::of(long.line(TextStyle::MUTED, &work)).or(short.clone().line(TextStyle::MUTED, &work)).or(short);
    let free = Rect { left: tube.bounds.left + 4.0, right, ..tube.bounds };
    canvas.label(label.at(Anchor::start(point(left + 6.0, inside.centre().y))).within(free).sliding());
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
    let label = Label::new(TextStyle::STRONG, &["newest first: new requests jump the queue", "newest first"]);
    canvas.label(label.at(Anchor::end(point(to.x, y - 7.0)).by_bottom()).priority(Priority::High));
}

fn draw_refusals(canvas: &mut SceneCanvas<'_>, station: &Station<'_>, y: f32) {
    let (rate, entrance) = (station.server.rates[Flow::Refused], station.entrance());
    if rate == 0 {
        return;
    }
    let (from, to) = (point(entrance.x - 3.0, entrance.y + 6.0), point(entrance.x - 40.0, y));
    draw_bounce(canvas, from, to);
    canvas.reserve(Rect::between(point(from.x, station.room.bottom + 4.0), point(to.x, y + 4.0)));
    let short = number(rate) + "/s refused";
    // Beside wasted work, refusals are the lesser harm.
    let label = match station.server.rates[Flow::Late] {
        0 => Label::new(TextStyle::FAULT, &[format!("queue full: {short} at once"), short]),
        _ => Label::new(TextStyle::MUTED, &[short]),
    };
    canvas.label(
        label
            .at(Anchor::end(point(to.x - 4.0, y)))
            .at(Anchor::start(point(entrance.x + 2.0, y)))
            .priority(Priority::High),
    );
}

/// Draws the stale requests that have dropped out at the head of the queue.
fn draw_shed(canvas: &mut SceneCanvas<'_>, tier: &TierView, station: &Station<'_>, tube: &Tube) {
    let (count, x, y) = (tier.totals[Flow::Shed], tube.bounds.right - 10.0, station.room.bottom + SECOND_LINE);
    if count == 0 {
        return;
    }
    canvas.arrow(FAULT_HUE, point(x, tube.bounds.bottom), point(x, y - 6.0));
    let mut marks = Marks::new(3.6);
    for aside in [0.0, -9.0, 9.0].into_iter().take(count.div_ceil(tube.per_mark) as usize) {
        marks.request(point(x + aside, y), Request::ABANDONED);
    }
    marks.draw(canvas);
    let pile = Rect::around(point(x, y), 13.0, 4.0);
    canvas.reserve(pile);
    canvas.reserve(Rect::between(point(x - 4.0, tube.bounds.bottom), point(x + 4.0, y)));
    let count = number(count);
    let wordings =
        [format!("shedding dropped {count} stale requests"), format!("{count} stale requests shed"), count + " shed"];
    canvas.label(Label::new(TextStyle::STRONG, &wordings).at(Anchor::left_of(pile)).priority(Priority::High));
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
    let (x, y) = (station.machine.centre().x, station.room.bottom + CACHE_LINE);
    let gauge = Rect {
        left: (x - 90.0).max(station.room.left - 80.0).max(1.0),
        top: y - 6.0,
        right: x + 10.0,
        bottom: y + 6.0,
    };
    let (corner, filled) = (point(gauge.left, gauge.top), gauge.width() * keys as f32 / most.max(1) as f32);
    canvas.line("tube", point(x, station.machine.bottom), point(x, gauge.top));
    canvas.reserve(Rect::between(point(x - 1.0, station.machine.bottom), point(x + 1.0, gauge.top)));
    canvas.rect("solid t3", corner, point(gauge.left + filled, gauge.bottom));
    canvas.rect("tube", corner, point(gauge.right, gauge.bottom));
    canvas.reserve(gauge);
    let wordings = [format!("cache {}% full", 100 * keys / most.max(1)), "cache".to_owned()];
    canvas.label(Label::new(TextStyle::STRONG, &wordings).at(Anchor::below(gauge)).sliding().priority(Priority::High));
    let (in_time, late) = (next.tier.rates[Flow::InTime], next.tier.rates[Flow::Late]);
    let Some(source) = next.stations.first().filter(|_| in_time + late > 0).map(|it| it.machine) else { return };
    let (from, mut d) = (point(source.centre().x, source.bottom), String::new());
    let end = point(gauge.right + if late > in_time { 20.0 } else { 8.0 }, y);
    push(&mut d, 'M', &[from.x, from.y]);
    push(&mut d, 'Q', &[from.x, y, from.x - 12.0, y]);
    push(&mut d, 'H', &[end.x]);
    canvas.reserve(Rect::between(point(from.x - 6.0, from.y), point(from.x + 3.0, y)));
    let (hue, request, label) = if late > in_time {
        canvas.cross(point(end.x - 7.0, y));
        let wordings =
            [format!("{} answers/s come too late to be cached", number(late)), "answers too late to cache".to_owned()];
        (FAULT_HUE, Request::ABANDONED, Label::new(TextStyle::FAULT, &wordings))
    } else {
        canvas.draw_arrowhead(FIRST_HUE, end, point(gauge.right + 1.0, y));
        (FIRST_HUE, Request::FRESH, Label::new(TextStyle::MUTED, &["answers fill the cache"]))
    };
    draw_bed(canvas, hue, &d, 5.0);
    draw_procession(canvas, point(from.x - 12.0, y), end, request);
    canvas.label(
        label.at(Anchor::below(Rect { left: end.x, right: from.x, ..gauge })).sliding().priority(Priority::High),
    );
}
