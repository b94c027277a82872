//! Each replica's wall clock: a face by its name, and a ruler along its row.

use core::f32::consts::TAU;

use model::headline::format_span;
use model::view::NodeView;
use model::view::scene::clocks::{ClockSetting, ClocksView, format_reading};
use sim::{ProcessId, Span, Time};

use super::quiet_side;
use crate::canvas::{Anchor, Label, Point, Priority, Rect, Scale, TextStyle, Wording, line_path, point};
use crate::dom::number::{Coord, sin_cos};
use crate::stage::node::describe_faults;
use crate::stage::scenes::scene_canvas::SceneCanvas;
use crate::stage::scenes::trace::Trace;

/// The time in which a face's long hand goes round, in µs.
const TURN_US: i64 = 1_000_000;
/// The least distance between a ruler's figures.
const FIGURE_PITCH_MIN: f32 = 44.0;
const TICKS_PER_FIGURE: i64 = 5;

/// Returns the size and the direction of a clock's offset: `200 ms`, `ahead`.
pub(super) fn offset_words(us: i64) -> (String, &'static str) {
    (format_span(Span(us.unsigned_abs())), if us > 0 { "ahead" } else { "behind" })
}

/// Draws the faces, and returns their right edge. If stamps don't use the clocks, only a wrong one has a face.
pub(super) fn draw_faces(canvas: &mut SceneCanvas<'_>, are_used: bool) -> f32 {
    let (view, radius) = (canvas.view, canvas.desktop_or_phone(13.0, 11.0));
    let x =
        view.nodes.iter().map(|node| canvas.process_area(node.id).bounds().right).fold(0.0, f32::max) + 6.0 + radius;
    for node in &view.nodes {
        let face = Rect::around(point(x, canvas.process_area(node.id).at.y), radius, radius);
        if are_used || node.machine.clock_offset_us != 0 {
            draw_face(canvas, face, node.machine.clock_offset_us, are_used);
        }
        if node.machine.is_faulty() {
            label_faults(canvas, node, face, are_used);
        }
    }
    x + radius
}

/// Draws a face, with a wedge from the true time to its long hand.
fn draw_face(canvas: &mut SceneCanvas<'_>, face: Rect, offset_us: i64, is_used: bool) {
    let (centre, radius, now) = (face.centre(), face.width() / 2.0 - 1.0, canvas.view.at.0.cast_signed());
    let towards = |us: i64, length: f32| {
        let (sin, cos) = sin_cos(us.rem_euclid(TURN_US) as f32 / TURN_US as f32 * TAU);
        point(centre.x + length * sin, centre.y - length * cos)
    };
    canvas.dot("clock-face", centre, radius);
    let class = if is_used { "area is-fault" } else { "area is-initial" };
    if offset_us.abs() >= TURN_US * 49 / 50 {
        canvas.dot(class, centre, radius);
    } else if offset_us != 0 {
        let [from, to] = [offset_us.min(0), offset_us.max(0)].map(|us| towards(now + us, radius));
        let (r, is_large) = (Coord(radius), u8::from(offset_us.abs() > TURN_US / 2));
        canvas.path(
            class,
            &format!("{}A{r} {r} 0 {is_large} 1 {} {}z", line_path(centre, from), Coord(to.x), Coord(to.y)),
        );
    }
    let mark = |nth: i64| line_path(towards(nth * TURN_US / 12, radius - 2.5), towards(nth * TURN_US / 12, radius));
    canvas.path("clock-ticks", &(0..12).map(mark).collect::<String>());
    let hand = |us, length| line_path(centre, towards(us, length));
    canvas.path("clock-hands", &(hand(now + offset_us, radius - 2.5) + &hand((now + offset_us) / 12, radius / 2.0)));
    canvas.reserve(face);
}

fn label_faults(canvas: &mut SceneCanvas<'_>, node: &NodeView, face: Rect, is_used: bool) {
    let clearance = canvas.process_area(node.id).half_size.y.max(face.height() / 2.0 + 1.0);
    let places = |label: Label| {
        let side = quiet_side(node.id);
        [side, -side].into_iter().fold(label, |label, side| {
            label.at(off_row(Anchor::start, point(face.left - 14.0, face.centre().y), side, clearance))
        })
    };
    if node.machine.clock_offset_us != 0 {
        let (size, direction) = offset_words(node.machine.clock_offset_us);
        let style = if is_used { TextStyle::FAULT } else { TextStyle::MUTED }.class("halo");
        let sign = if node.machine.clock_offset_us > 0 { "+" } else { "−" };
        let label = Label::of(Wording::new(style, &size).line(style, direction));
        let label = label.or(Wording::new(style, &[&size, " ", direction].concat()));
        let label = places(label.or(Wording::new(style, &[sign, &size].concat())));
        canvas.label(label.at(Anchor::right_of(face)).priority(Priority::High));
    }
    let mut rest = node.clone();
    rest.machine.clock_offset_us = 0;
    canvas.label(places(Label::new(TextStyle::FAULT.class("halo"), &[describe_faults(&rest)])));
}

/// Returns an anchor at a distance below a point on a row if `side` is 1, or above it if -1.
fn off_row(align: fn(Point) -> Anchor, at: Point, side: f32, distance: f32) -> Anchor {
    let anchor = align(point(at.x, at.y + side * distance));
    if side > 0.0 { anchor.by_top() } else { anchor.by_bottom() }
}

/// Draws each clock's readings wherever the axis is to scale, and its jumps.
pub(super) fn draw_rulers(canvas: &mut SceneCanvas<'_>, trace: &Trace<'_>, view: &ClocksView) {
    let (periods, length) = trace.axis.periods_to_scale();
    let scale = Scale::new((0.0, length), trace.axis.left, trace.axis.right);
    let tick_us = scale.tick_step(FIGURE_PITCH_MIN).max(1_000).cast_signed() / TICKS_PER_FIGURE;
    let mut ticks = String::new();
    for (id, replica) in (0..).map(ProcessId).zip(&view.replicas) {
        let side = quiet_side(id);
        for (nth, setting) in replica.clock.iter().enumerate() {
            let end = replica.clock.get(nth + 1).map_or(view.trace.now, |next| next.from);
            let clipped = periods.iter().map(|&(from, to)| (from.max(setting.from), to.min(end)));
            for tick in clipped.filter(|(from, to)| from < to).flat_map(|period| ticks_in(*setting, period, tick_us)) {
                let Some(at) = trace.point(id, setting.time_of(tick * tick_us)) else { continue };
                let has_figure = tick % TICKS_PER_FIGURE == 0;
                ticks += &line_path(at, point(at.x, at.y + side * if has_figure { 10.0 } else { 6.5 }));
                if has_figure {
                    let (full, ms) = (format_reading(tick * tick_us), tick * tick_us / 1_000);
                    let figure = if (0..10_000).contains(&ms) { ms.to_string() } else { full };
                    let label = Label::new(TextStyle::FAINT.class("halo"), &[figure]).priority(Priority::Low);
                    let [middle, start] = [Anchor::middle, Anchor::start].map(|align| off_row(align, at, side, 12.0));
                    // Where rows are close, a figure beyond a card would seem to belong to the next ruler.
                    let has_room = trace.rows.all.iter().all(|row| !(1.0..70.0).contains(&(side * (row.1 - at.y))));
                    let beyond_card = if has_room && at.x > trace.axis.left {
                        off_row(Anchor::middle, at, side, 20.0)
                    } else {
                        middle
                    };
                    canvas.label(
                        label.at(middle).at(start).at(beyond_card).key(tick.cast_unsigned() << 8 | u64::from(id.0)),
                    );
                }
            }
            if let Some(at) = trace.point(id, setting.from).filter(|at| setting.step_us != 0 && at.x > trace.axis.left)
            {
                draw_jump(canvas, at, side, setting.step_us);
            }
        }
    }
    canvas.path("clock-ticks", &ticks);
}

/// Returns the numbers of the ticks that a clock passes in a period.
fn ticks_in(setting: ClockSetting, (from, to): (Time, Time), tick_us: i64) -> core::ops::RangeInclusive<i64> {
    (setting.reading_at(from) + tick_us - 1).div_euclid(tick_us)..=setting.reading_at(to).div_euclid(tick_us)
}

fn draw_jump(canvas: &mut SceneCanvas<'_>, at: Point, side: f32, step_us: i64) {
    canvas.line("strand is-fault", at, point(at.x, at.y + side * 32.0));
    let [before, after] = [-4.0, 4.0].map(|dx| point(at.x + dx, at.y));
    let step = [if step_us > 0 { "+" } else { "−" }, &offset_words(step_us).0].concat();
    let label = Label::new(TextStyle::FAULT.class("halo"), &[["clock ", &step].concat(), step]);
    canvas.label(label.at(off_row(Anchor::end, before, side, 21.0)).at(off_row(Anchor::start, after, side, 21.0)));
}
