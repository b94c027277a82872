//! A server's timers: the arc and the bar of an election timer, and the ticks up to a leader's next heartbeat.

use core::f32::consts::TAU;
use core::ops::Range;

use maud::{Html, html};
use model::view::{NodeView, Status, TimerView};
use sim::{Span, Time};

use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::canvas::{Point, Rect, line_path, point};
use crate::layout::{Layout, RING_RADIUS, TIMER_RADIUS};
use crate::motion::{Cue, CueSink, Movement, Period, Pose, Progress, Sprite};
use crate::node::{epoch_class, role_class};
use crate::number::{Coord, sin_cos};

const TICK_COUNT: u8 = 20;
const TICK_LENGTH: f32 = 4.0;
/// The room that a window leaves for the width of a stroke.
const STROKE_ROOM: f32 = 6.0;

/// Whether a server's timers count down. Those of a paused one stay in the picture, under its badge.
pub(crate) fn are_running(node: &NodeView) -> bool {
    node.status == Status::Up
}

/// Returns the time at which a picture itself shows a server's timers, unless it leaves them to sprites.
pub(crate) fn still_time(node: &NodeView, is_animated: bool, now: Time) -> Option<Time> {
    (!is_animated || !are_running(node)).then_some(now)
}

/// Hashes what a still picture shows of a server's timers.
pub(crate) fn progress_fingerprint(node: &NodeView, now: Time) -> u64 {
    let ticks = node.heartbeat_timer.map_or(0, |timer| elapsed_tick_count(timer, now).into());
    let arc = node.election_timer.map_or(0, |timer| hash_point(point(fraction_left(timer, now), start_turns(timer))));
    fingerprint(&[ticks, arc])
}

/// Returns a timer's remaining time as a fraction of the full ring.
fn fraction_left(timer: TimerView, now: Time) -> f32 {
    (timer.fires_at.since(now).0 as f32 / timer.max_duration.0.max(1) as f32).clamp(0.0, 0.998)
}

/// Returns the time in which a full ring would run down to this timer's end.
fn countdown(timer: TimerView) -> Period {
    Period { end: timer.fires_at, length: timer.max_duration.max(Span(1)) }
}

/// Returns the point at a fraction of a turn, clockwise from 12 o'clock.
fn on_circle(radius: f32, turns: f32) -> Point {
    let (sin, cos) = sin_cos(turns * TAU);
    point(radius * sin, -radius * cos)
}

fn arc_path(centre: Point, radius: f32, turns: f32) -> String {
    let (end, long) = (on_circle(radius, turns), u8::from(turns > 0.5));
    let [x, top, r, end_x, end_y] =
        [centre.x, centre.y - radius, radius, centre.x + end.x, centre.y + end.y].map(Coord);
    format!("M{x} {top}A{r} {r} 0 {long} 1 {end_x} {end_y}")
}

/// Returns the arc for a timer's remaining time, clockwise from 12 o'clock.
pub(crate) fn remaining_arc_path(timer: TimerView, now: Time, centre: Point, radius: f32) -> String {
    arc_path(centre, radius, fraction_left(timer, now))
}

pub(crate) fn draw_arc(path: &str) -> Html {
    html! { path.timer d=(path) {} }
}

/// Returns the window in which a ring's right half shows.
fn right_half(radius: f32) -> Rect {
    let reach = radius + STROKE_ROOM;
    Rect { left: 0.0, top: -reach, right: reach, bottom: reach }
}

/// Cues an arc as two halves. Each turns out of its window: first the left one, and then the right.
pub(crate) fn cue_arc(node: &NodeView, timer: TimerView, layout: &Layout, sink: CueSink<'_>) {
    let (at, radius, class) = (layout.position(node.id), layout.timer_radius(), role_class(node.status, node.role));
    for (degrees, halfway) in [(180.0, -180.0), (0.0, 0.0)] {
        let looks = fingerprint(&[hash_point(at), hash_point(point(radius, degrees)), hash_text(class)]);
        sink(Cue::new(looks, countdown(timer)), &|| Sprite {
            markup: html! { g class=(class) { (draw_arc(&arc_path(Point::default(), radius, 0.5))) } },
            frame: Pose { at, degrees },
            window: Some(right_half(radius)),
            movement: Movement::through(&[0.0, halfway, -180.0].map(Pose::turned)),
        });
    }
}

/// Returns the scale of a ring's ticks.
fn tick_scale(layout: &Layout) -> f32 {
    layout.ring_radius / RING_RADIUS
}

/// Returns the fraction of a turn at which the current countdown started.
fn start_turns(timer: TimerView) -> f32 {
    (timer.fires_at.since(timer.set_at).0 as f32 / timer.max_duration.0.max(1) as f32).min(1.0)
}

/// Draws marks that are written for a full-size ring.
fn draw_scaled(layout: &Layout, marks: &Html) -> Html {
    html! { g transform={ "scale(" ((100.0 * tick_scale(layout)) as u32) "e-2)" } { (marks) } }
}

fn draw_start_tick_at(turns: f32, layout: &Layout) -> Html {
    let tick = line_path(on_circle(TIMER_RADIUS - 3.0, turns), on_circle(TIMER_RADIUS + TICK_LENGTH, turns));
    draw_scaled(layout, &html! { path.timer-start d=(tick) {} })
}

/// Draws the tick that marks where the current countdown started.
pub(crate) fn draw_start_tick(timer: TimerView, layout: &Layout) -> Html {
    draw_start_tick_at(start_turns(timer), layout)
}

/// Cues that tick. It doesn't move, but every heartbeat changes it, and that needn't repaint the picture.
pub(crate) fn cue_start_tick(node: &NodeView, timer: TimerView, layout: &Layout, sink: CueSink<'_>) {
    let at = layout.position(node.id);
    let looks = fingerprint(&[hash_point(at), layout.ring_radius.to_bits().into()]);
    sink(Cue { fingerprint: looks, progress: Progress::Fixed(start_turns(timer)), message: None }, &|| {
        let turn = Movement::through(&[0.0, 180.0, 360.0].map(|degrees| Pose { at, degrees }));
        Sprite::free(draw_start_tick_at(0.0, layout), turn)
    });
}

fn elapsed_tick_count(timer: TimerView, now: Time) -> u8 {
    let full = timer.fires_at.since(timer.set_at).0.max(1) as f32;
    ((now.since(timer.set_at).0 as f32 / full * f32::from(TICK_COUNT)) as u8).min(TICK_COUNT)
}

/// Returns the path of some heartbeat ticks. They count clockwise from `start`, which is a fraction of a turn.
fn ticks_path(ticks: Range<u8>, start: f32) -> String {
    let turns = ticks.map(|nth| start + f32::from(nth) / f32::from(TICK_COUNT));
    turns.map(|it| line_path(on_circle(TIMER_RADIUS, it), on_circle(TIMER_RADIUS + TICK_LENGTH, it))).collect()
}

/// Draws a leader's heartbeat ticks. The elapsed ones are pale, and without a time all of them are.
pub(crate) fn draw_ticks(timer: TimerView, now: Option<Time>, layout: &Layout) -> Html {
    let elapsed = now.map_or(TICK_COUNT, |now| elapsed_tick_count(timer, now));
    let marks = html! {
        path.beat.is-gone d=(ticks_path(0..elapsed, 0.0)) {}
        path.beat.is-left d=(ticks_path(elapsed..TICK_COUNT, 0.0)) {}
    };
    draw_scaled(layout, &marks)
}

/// Cues the ticks that are left, as two halves that jump out of their windows. A window's edge lies between two ticks.
pub(crate) fn cue_ticks(node: &NodeView, timer: TimerView, layout: &Layout, sink: CueSink<'_>) {
    let (at, half_gap) = (layout.position(node.id), 0.5 / f32::from(TICK_COUNT));
    for (degrees, halfway) in [(0.0, 180.0), (180.0, 0.0)] {
        let looks = fingerprint(&[hash_point(at), hash_point(point(layout.ring_radius, degrees)), TICK_COUNT.into()]);
        sink(Cue::new(looks, Period::between(timer.set_at, timer.fires_at)), &|| Sprite {
            markup: draw_scaled(layout, &html! { path.beat.is-left d=(ticks_path(0..TICK_COUNT / 2, half_gap)) {} }),
            frame: Pose { at, degrees: degrees - 360.0 * half_gap },
            window: Some(right_half((TIMER_RADIUS + TICK_LENGTH) * tick_scale(layout))),
            movement: Movement {
                steps: Some(TICK_COUNT / 2),
                ..Movement::through(&[0.0, halfway, 180.0].map(Pose::turned))
            },
        });
    }
}

/// The place of a bar that shows an election timer.
#[derive(Clone, Copy)]
pub(crate) struct Bar {
    pub(crate) start: Point,
    pub(crate) width: f32,
}

impl Bar {
    pub(crate) fn path(self, share: f32) -> String {
        line_path(self.start, point(self.start.x + self.width * share, self.start.y))
    }

    fn draw_share(self, node: &NodeView, share: f32) -> Html {
        html! { path.timer-bar.(epoch_class(node.epoch)) d=(self.path(share)) {} }
    }

    /// Draws the timer's remaining time.
    pub(crate) fn draw(self, node: &NodeView, timer: TimerView, now: Time) -> Html {
        self.draw_share(node, fraction_left(timer, now))
    }

    /// Cues a full bar, which slides out of its window to the left.
    pub(crate) fn cue(self, node: &NodeView, timer: TimerView, sink: CueSink<'_>) {
        let looks = fingerprint(&[hash_point(self.start), self.width.to_bits().into(), node.epoch]);
        let end = point(self.start.x + self.width, self.start.y);
        sink(Cue::new(looks, countdown(timer)), &|| Sprite {
            window: Some(Rect::between(self.start, end).inflate(0.0, STROKE_ROOM)),
            ..Sprite::free(self.draw_share(node, 1.0), Movement::through(&[0.0, -self.width].map(Pose::at_x)))
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_arc_is_as_long_as_what_is_left_of_the_timer() {
        let timer =
            TimerView { name: "election", set_at: Time(0), fires_at: Time(200_000), max_duration: Span(400_000) };
        let arc_at = |us| remaining_arc_path(timer, Time(us), Point::default(), TIMER_RADIUS);
        assert_eq!(arc_at(100_000), "M0 -42A42 42 0 0 1 42 0", "a quarter of the ring");
        assert_eq!(arc_at(200_000), "M0 -42A42 42 0 0 1 0 -42", "nothing");
    }

    #[test]
    fn ticks_go_pale_as_the_heartbeat_comes_near() {
        let timer = TimerView { name: "election", set_at: Time(0), fires_at: Time(50_000), max_duration: Span(50_000) };
        assert_eq!([0, 25_000, 60_000].map(|us| elapsed_tick_count(timer, Time(us))), [0, 10, 20]);
    }
}
