//! Marks that only move between two events, as sprites that the browser animates by itself.
//!
//! A still picture has such a mark where it is at the cursor. An animated one leaves it out, and has a [`Sprite`] of the
//! same drawing instead. A sprite can only be shifted and turned, so a mark that grows slides out from behind a window.

use maud::Html;
use sim::{MsgId, Span, Time};

use crate::canvas::{Point, Rect, point};

/// A shift, and then a turn around the point that it leads to.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Pose {
    pub at: Point,
    /// Clockwise.
    pub degrees: f32,
}

/// A sprite's pose after a part of its period, from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Keyframe {
    pub part: f32,
    pub pose: Pose,
}

/// The way of a sprite. It keeps its first pose before its period, and its last one after.
#[derive(Clone, Debug, PartialEq)]
pub struct Movement {
    /// In order, from 0 to 1.
    pub keyframes: Vec<Keyframe>,
    /// The number of jumps from one keyframe to the next, unless it moves smoothly.
    pub steps: Option<u8>,
}

/// A drawing that moves as a whole.
#[derive(Clone)]
pub struct Sprite {
    /// SVG, around the origin.
    pub markup: Html,
    /// The place of its coordinates in the picture.
    pub frame: Pose,
    /// The part of its frame in which it shows, unless it shows everywhere.
    pub window: Option<Rect>,
    pub movement: Movement,
}

/// The time that a movement takes. It may reach back before the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    pub end: Time,
    pub length: Span,
}

/// How far a sprite is on its way.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Progress {
    /// It follows the clock.
    During(Period),
    /// It stays at this part.
    Fixed(f32),
}

/// One use of a sprite.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cue {
    /// Cues with the same fingerprint have the same sprite.
    pub fingerprint: u64,
    pub progress: Progress,
    /// The message that it shows, which the reader can press.
    pub message: Option<MsgId>,
}

/// Takes a cue, and a function that draws its sprite. Most sprites are already in the page, and aren't drawn again.
pub type CueSink<'a> = &'a mut dyn FnMut(Cue, &dyn Fn() -> Sprite);

impl Pose {
    pub(crate) const fn at(at: Point) -> Self {
        Self { at, degrees: 0.0 }
    }

    pub(crate) const fn turned(degrees: f32) -> Self {
        Self { at: point(0.0, 0.0), degrees }
    }

    pub(crate) const fn at_x(x: f32) -> Self {
        Self::at(point(x, 0.0))
    }
}

impl Movement {
    /// Passes through poses at even intervals. It needs two or more.
    pub(crate) fn through(poses: &[Pose]) -> Self {
        let keyframe = |(nth, &pose)| Keyframe { part: nth as f32 / (poses.len() - 1) as f32, pose };
        Self { keyframes: poses.iter().enumerate().map(keyframe).collect(), steps: None }
    }

    /// Follows a line, which is given by its point after each part of the period.
    pub(crate) fn along(point_at: &dyn Fn(f32) -> Point) -> Self {
        /// The number of straight pieces that stand for a bent or uneven way.
        const PIECES: u8 = 16;
        const TOLERANCE: f32 = 0.2;
        let parts = || (0..=PIECES).map(|nth| f32::from(nth) / f32::from(PIECES));
        let (from, to) = (point_at(0.0), point_at(1.0));
        if parts().all(|part| point_at(part).distance(from.lerp(to, part)) < TOLERANCE) {
            return Self::through(&[Pose::at(from), Pose::at(to)]);
        }
        Self::through(&parts().map(|part| Pose::at(point_at(part))).collect::<Vec<_>>())
    }

    /// Returns the pose after a part of the period, as a browser works it out.
    #[cfg(test)]
    pub(crate) fn pose_at(&self, part: f32) -> Pose {
        let part = part.clamp(0.0, 1.0);
        let Some([from, to]) = self.keyframes.array_windows().find(|[_, to]| part < to.part) else {
            return self.keyframes[self.keyframes.len() - 1].pose;
        };
        let share = (part - from.part) / (to.part - from.part);
        let share = self.steps.map_or(share, |steps| (share * f32::from(steps)).floor() / f32::from(steps));
        let degrees = from.pose.degrees + (to.pose.degrees - from.pose.degrees) * share;
        Pose { at: from.pose.at.lerp(to.pose.at, share), degrees }
    }
}

impl Sprite {
    /// Creates a sprite that shows everywhere, in the picture's own coordinates.
    pub(crate) fn free(markup: Html, movement: Movement) -> Self {
        Self { markup, frame: Pose::default(), window: None, movement }
    }
}

impl Period {
    pub(crate) fn between(from: Time, to: Time) -> Self {
        Self { end: to, length: to.since(from).max(Span(1)) }
    }

    /// Returns the part that has passed at a time in µs. It is negative before the period, and above 1 after it.
    pub fn part_at(self, us: f64) -> f64 {
        1.0 - (self.end.0 as f64 - us) / self.length.0 as f64
    }
}

impl Cue {
    pub(crate) const fn new(fingerprint: u64, period: Period) -> Self {
        Self { fingerprint, progress: Progress::During(period), message: None }
    }
}
