//! The marks of traffic: streams that are as wide as their requests are many, queues, and what overflows them.

use core::fmt::Write as _;

use maud::html;
use model::view::scene::MachineLoad;
use model::words::with_commas;
use sim::ProcessId;

use super::scene_canvas::SceneCanvas;
use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::layout::ProcessArea;

/// The distance between the dots on a stream.
const DOT_PITCH: f32 = 22.0;
/// Its multiples never line up, so it scatters dots.
const GOLDEN_RATIO: f32 = 0.618;
/// The width of a stream for each file of dots.
const FILE_WIDTH: f32 = 9.0;

/// A stream of requests.
#[derive(Clone, Copy)]
pub(super) struct Stream {
    pub from: Point,
    pub to: Point,
    pub width: f32,
    /// Whether it leaves and arrives downwards, instead of to the right.
    pub is_downward: bool,
    pub hue: &'static str,
}

impl Stream {
    fn curve_path(self, aside: f32) -> String {
        let shift = |at: Point| if self.is_downward { point(at.x + aside, at.y) } else { point(at.x, at.y + aside) };
        let (from, to) = (shift(self.from), shift(self.to));
        let middle = from.lerp(to, 0.5);
        let [one, other] =
            [from, to].map(|end| if self.is_downward { point(end.x, middle.y) } else { point(middle.x, end.y) });
        let [a, b, c, d] = [from, one, other, to].map(|at| format!("{} {}", Coord(at.x), Coord(at.y)));
        format!("M{a}C{b} {c} {d}")
    }
}

/// Words a rate.
pub(super) fn rate_text(rate: u32) -> String {
    with_commas(rate.into()) + "/s"
}

/// Whether a machine refuses calls: it gets more than it can serve, and its queue is all but full.
pub(super) fn is_overflowing(load: MachineLoad) -> bool {
    load.excess() > 0 && load.queued + (load.queue_capacity / 5).min(20) >= load.queue_capacity
}

impl SceneCanvas<'_> {
    /// Draws the link between two processes as a stream. A link that is cut has none.
    pub(super) fn draw_stream(&mut self, caller: ProcessId, callee: ProcessId, stream: Stream) {
        self.route_link(caller, callee, stream.from, stream.to, Point::default());
        self.arrangement.has_streams = true;
        let mut links =
            self.view.links.iter().filter(|link| (link.a, link.b) == (caller.min(callee), caller.max(callee)));
        if links.any(|link| link.a_to_b_cut || link.b_to_a_cut) {
            return;
        }
        if stream.width > 2.0 {
            self.add_markup(
                &html! { path.flow.is-bed d=(stream.curve_path(0.0)) stroke-width=(Coord(stream.width)) {} },
            );
        }
        self.add_markup(
            &html! { path.flow.(stream.hue) d=(stream.curve_path(0.0)) stroke-width=(Coord(stream.width.max(1.25))) {} },
        );
        if stream.width <= 0.0 {
            return;
        }
        let files = (stream.width / FILE_WIDTH).ceil().min(6.0);
        let pitch = if stream.width < 3.0 { 2.0 * DOT_PITCH } else { DOT_PITCH };
        for file in 0..files as u8 {
            let aside = (f32::from(file) + 0.5 - files / 2.0) * stream.width / files * 0.8;
            let gone =
                self.playback_seconds() * 70.0 + pitch * GOLDEN_RATIO * f32::from(file) + 7.0 * f32::from(callee.0);
            let offset = pitch * (1.0 - (gone / pitch).fract());
            self.add_markup(&html! {
                path.flow-dots d=(stream.curve_path(aside)) stroke-dasharray={ "0 " (Coord(pitch)) } stroke-dashoffset=(Coord(offset)) {}
            });
        }
    }

    /// Draws a queue between two corners. It fills from its right end, or from its bottom if it stands upright.
    pub(super) fn draw_queue(&mut self, load: MachineLoad, from: Point, to: Point) {
        let share = (load.queued as f32 / load.queue_capacity.max(1) as f32).min(1.0);
        let is_upright = to.y - from.y > to.x - from.x;
        let end = if is_upright {
            point(from.x, to.y - (to.y - from.y) * share)
        } else {
            point(to.x - (to.x - from.x) * share, from.y)
        };
        self.rect("queue", from, to);
        self.rect("waiting", end, to);
        self.add_to_key(
            html! { rect.queue x="-10" y="-5" width="20" height="10" {} rect.waiting y="-5" width="10" height="10" {} },
            "queue",
        );
    }

    /// Draws the requests that don't fit into a queue, as they spill from a corner and fall. They spread to the right, or
    /// to the left if `width` is negative.
    pub(super) fn draw_overflow(&mut self, corner: Point, width: f32, length: f32) {
        let (count, mut d) = ((width.abs() * length / 42.0).clamp(2.0, 40.0) as u8, String::new());
        for nth in (0..count).map(f32::from) {
            let fallen = (self.playback_seconds() * 1.5 + nth / f32::from(count)).fract();
            let x = corner.x
                + width * (0.15 + 0.85 * (nth * GOLDEN_RATIO).fract()) * fallen.sqrt()
                + 2.0_f32.copysign(width);
            let _ = write!(d, "M{} {}h0", Coord(x), Coord(corner.y + 2.0 + length * fallen));
        }
        self.path("flow-dots is-fault", &d);
        self.add_to_key(html! { path.flow-dots.is-fault d="M-4-4h0M2 0h0M-1 5h0" {} }, "refused");
    }

    /// Returns the run's time in the reader's seconds, so that dots move at one pace however fast a lab plays.
    fn playback_seconds(&self) -> f32 {
        self.view.at.0 as f32 / 1e6 * (self.state.lab().slowed as f32).max(0.25)
    }

    /// Draws a client that sends a stream, as a box around `at`, and any further clients beside it. Returns the first.
    pub(super) fn draw_traffic_source(&mut self, at: Point, half: Point) -> ProcessId {
        let clients: Vec<ProcessId> = self.view.clients.iter().map(|client| client.id).collect();
        for (nth, id) in clients.iter().enumerate().rev() {
            let at = point(at.x + 3.0 * nth as f32, at.y + 3.0 * nth as f32);
            self.rect(
                "machine-outline is-plain",
                point(at.x - half.x, at.y - half.y),
                point(at.x + half.x, at.y + half.y),
            );
            self.arrangement.bodies[id.index()] = ProcessArea { at, half_size: half };
        }
        let name = self.process_name(clients[0]);
        self.old_label("mid name", at, 2.0 * half.x, &[name]);
        clients[0]
    }

    /// Fills the area between two series of heights, which advance in equal steps from `origin`.
    pub(super) fn draw_stepped_area(
        &mut self,
        class: &str,
        origin: Point,
        step: f32,
        heights: impl Iterator<Item = (f32, f32)>,
    ) {
        let (mut top, mut bottom) = (String::new(), Vec::new());
        for (nth, (low, high)) in heights.enumerate() {
            let _ = write!(top, "V{}H{}", Coord(origin.y - high), Coord(origin.x + step * (nth + 1) as f32));
            bottom.push(format!("V{}H{}", Coord(origin.y - low), Coord(origin.x + step * nth as f32)));
        }
        bottom.reverse();
        self.path(class, &format!("M{} {}{top}{}Z", Coord(origin.x), Coord(origin.y), bottom.concat()));
    }

    /// Draws an axis for the whole run, in seconds.
    pub(super) fn old_draw_seconds_axis(&mut self, origin: Point, right: f32) {
        let seconds = (self.end.0 / 1_000_000).max(1);
        let fits = |step: &u64| (right - origin.x) * *step as f32 / seconds as f32 >= 44.0;
        let step = [1, 2, 5, 10, 20, 60, 120, 600].into_iter().find(fits).unwrap_or(seconds);
        self.line("axis", origin, point(right, origin.y));
        for second in (0..=seconds).step_by(step as usize) {
            let x = origin.x + (right - origin.x) * (second * 1_000_000) as f32 / self.end.0.max(1) as f32;
            self.line("axis", point(x, origin.y), point(x, origin.y + 3.0));
            if x < right - 14.0 {
                self.old_text(
                    if second == 0 { "faint" } else { "faint mid" },
                    point(x, origin.y + 10.0),
                    &format!("{second} s"),
                );
            }
        }
    }
}
