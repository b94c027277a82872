//! Requests on their way: into a queue, out of a server, off a full queue, and back to their caller as retries.

use maud::html;
use model::view::scene::queue::{Flow, Request, TierView, Traffic};
use model::words::{count, say};
use sim::ProcessId;

use super::breaker;
use super::marks::{FAULT_HUE, FIRST_HUE, Marks, REPEAT_HUE, scatter};
use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, point};
use crate::number::{Coord, write_path_command};
use crate::scenes::scene_canvas::SceneCanvas;

/// The marks on a stream: their radius, their distance along it and across it, and their speed in px a second.
const RADIUS: f32 = 3.2;
const PITCH: f32 = 19.0;
const FILE_WIDTH: f32 = 8.0;
const SPEED: f32 = 60.0;
/// The most tokens that are drawn, and the distance between two.
const TOKENS_MAX: u32 = 10;
const TOKEN_PITCH: f32 = 5.0;

/// A path that leaves and arrives level.
#[derive(Clone, Copy)]
pub(super) struct Channel {
    pub from: Point,
    pub to: Point,
    pub width: f32,
}

impl Channel {
    fn at(self, part: f32) -> Point {
        point(self.from.lerp(self.to, part).x, self.from.lerp(self.to, part * part * (3.0 - 2.0 * part)).y)
    }

    /// Draws it with a mix of marks that is in proportion to the rates of some flows.
    pub(super) fn draw(self, canvas: &mut SceneCanvas<'_>, rates: &Traffic, flows: [Flow; 3]) {
        let (Self { from, to, width }, mut d) = (self, String::new());
        let [first, second, third] = flows.map(|flow| rates[flow] as f32);
        let all = first + second + third;
        write_path_command(&mut d, 'M', &[from.x, from.y]);
        write_path_command(&mut d, 'C', &[self.at(1.0 / 3.0).x, from.y, self.at(2.0 / 3.0).x, to.y, to.x, to.y]);
        let hue = if flows[0] == Flow::InTime && 2.0 * first < all { FAULT_HUE } else { FIRST_HUE };
        draw_bed(canvas, hue, &d, width);
        let (files, mut marks) = ((width / FILE_WIDTH).round().max(1.0), Marks::new(RADIUS));
        let pitch = if width < 3.0 {
            4.0 * PITCH
        } else if width < 6.0 {
            2.0 * PITCH
        } else {
            PITCH
        };
        for file in (0..files as u32).filter(|_| all > 0.0) {
            let aside = (file as f32 + 0.5 - files / 2.0) * width / files;
            for (nth, part) in moving_places(canvas, from.distance(to), pitch, scatter(file + to.y as u32)) {
                let (at, pick) = (point(self.at(part).x, self.at(part).y + aside), all * scatter(nth + 4 * file));
                match flows[usize::from(pick >= first) + usize::from(pick >= first + second)] {
                    Flow::Retry | Flow::Hedge => marks.request(at, Request::REPEAT),
                    Flow::Late => marks.request(at, Request::ABANDONED),
                    Flow::Error => marks.error(at),
                    _ => marks.request(at, Request::FRESH),
                }
            }
        }
        marks.draw(canvas);
    }
}

pub(super) fn draw_bed(canvas: &mut SceneCanvas<'_>, hue: &str, d: &str, width: f32) {
    canvas.add_markup(html! { path.channel.(hue) d=(d) stroke-width=(Coord(width.max(1.5))) {} });
}

/// Returns the marks on a path, each with a number that it keeps and the fraction of the way that it has gone.
fn moving_places(canvas: &SceneCanvas<'_>, length: f32, pitch: f32, phase: f32) -> Vec<(u32, f32)> {
    let (gone, count) = (canvas.playback_seconds() * SPEED / pitch + phase, (length / pitch) as u32 + 1);
    let places = (0..count).map(|nth| (gone as u32 + count - nth, (nth as f32 + gone.fract()) * pitch + RADIUS));
    places.filter(|(_, along)| *along < length - RADIUS).map(|(nth, along)| (nth, along / length)).collect()
}

/// Draws requests that move along a straight line.
pub(super) fn draw_procession(canvas: &mut SceneCanvas<'_>, from: Point, to: Point, request: Request) {
    let mut marks = Marks::new(RADIUS + 0.4);
    for (_, part) in moving_places(canvas, from.distance(to), PITCH, 0.0) {
        marks.request(from.lerp(to, part), request);
    }
    marks.draw(canvas);
}

/// Draws refusals on an arrow that leaves downwards and arrives level.
pub(in crate::scenes) fn draw_bounce(canvas: &mut SceneCanvas<'_>, from: Point, to: Point) {
    let (corner, mut d, mut marks) = (point(from.x, to.y), String::new(), Marks::new(RADIUS));
    let end = to.lerp(corner, 7.0 / to.distance(corner).max(7.0));
    write_path_command(&mut d, 'M', &[from.x, from.y]);
    write_path_command(&mut d, 'Q', &[corner.x, corner.y, end.x, end.y]);
    canvas.path("strand is-fine is-fault", &d);
    canvas.draw_arrowhead(FAULT_HUE, corner, to);
    for (_, part) in moving_places(canvas, from.distance(end), 10.0, 0.0) {
        marks.refusal(from.lerp(corner, part).lerp(corner.lerp(end, part), part));
    }
    marks.draw(canvas);
}

/// Returns a path that leaves upright, runs level at `y`, and arrives upright.
pub(super) fn detour_path(from: Point, y: f32, to: Point) -> String {
    let (turn, mut d) = (9.0_f32.copysign(to.x - from.x), String::new());
    write_path_command(&mut d, 'M', &[from.x, from.y]);
    write_path_command(&mut d, 'Q', &[from.x, y, from.x + turn, y]);
    write_path_command(&mut d, 'H', &[to.x - turn]);
    write_path_command(&mut d, 'Q', &[to.x, y, to.x, to.y]);
    d
}

/// Draws the loop on which failed calls return to their caller, with the budget that gates it.
pub(super) fn draw_retry_loop(canvas: &mut SceneCanvas<'_>, tier: &TierView, from: Point, y: f32, to: Point) {
    let rate = if breaker::blocks_calls(tier) { 0 } else { tier.rates[Flow::Retry] };
    let d = detour_path(from, y, point(to.x, to.y - 6.0));
    if rate > 0 {
        draw_bed(canvas, REPEAT_HUE, &d, (20.0 * rate as f32 / tier.rates.sent() as f32).clamp(3.0, 10.0));
        draw_procession(canvas, point(from.x - 6.0, y), point(to.x + 6.0, y), Request::REPEAT);
    } else {
        canvas.path("strand is-fine absent t2", &d);
    }
    canvas.draw_arrowhead(REPEAT_HUE, point(to.x, y - 9.0), to);
    canvas.reserve(Rect::between(point(to.x, y - 5.0), point(from.x, y + 5.0)));
    if let Some(tokens) = tier.tokens {
        draw_tokens(canvas, point(to.x + 18.0, y), tokens);
    }
    let denied = tier.totals[Flow::RetryDenied];
    let (style, wordings) = match tier.tokens {
        Some(_) if denied > 0 => {
            let (allowed, denied) = (count(tier.totals[Flow::Retry]), count(denied));
            let long = say!("[retry] budget: {allowed} allowed, {denied} stopped");
            (TextStyle::STRONG, [long, say!("budget stopped {denied}")])
        }
        Some((left, _)) => {
            let tokens = say!("{left} {left|token|tokens}", left = count(left));
            (TextStyle::MUTED, [say!("[retry] budget: {tokens}"), tokens])
        }
        None if rate > 0 => (TextStyle::STRONG, [say!("failures come back as [retries]"), say!("[retries]")]),
        None => (TextStyle::MUTED, [say!("failures lead to [retries]"), say!("[retries]")]),
    };
    let label =
        Label::new(style, &canvas.say_each(&wordings)).at(Anchor::start(point(to.x + 6.0, y - 7.0)).by_bottom());
    canvas.label(label.sliding().priority(Priority::High));
}

fn draw_tokens(canvas: &mut SceneCanvas<'_>, at: Point, (left, most): (u32, u32)) {
    let (places, mut d) = (most.clamp(1, TOKENS_MAX), String::new());
    canvas.rect(
        "hollow is-plain",
        point(at.x, at.y - 4.0),
        point(at.x + TOKEN_PITCH * places as f32 + 4.0, at.y + 6.0),
    );
    for nth in 0..(left * places).div_ceil(most.max(1)) {
        write_path_command(&mut d, 'M', &[at.x + 2.0 + TOKEN_PITCH * (nth as f32 + 0.5), at.y - 2.0]);
        d.push_str("v6");
    }
    canvas.path("stop t2", &d);
}

/// Whether messages get through in both directions.
pub(super) fn are_connected(canvas: &SceneCanvas<'_>, one: ProcessId, other: ProcessId) -> bool {
    can_reach(canvas, one, &[other]) && can_reach(canvas, other, &[one])
}

/// Whether a process's messages get through to any of some others.
pub(super) fn can_reach(canvas: &SceneCanvas<'_>, from: ProcessId, to: &[ProcessId]) -> bool {
    canvas.view.links.iter().any(|link| {
        (link.a == from && !link.a_to_b_cut && to.contains(&link.b))
            || (link.b == from && !link.b_to_a_cut && to.contains(&link.a))
    })
}
