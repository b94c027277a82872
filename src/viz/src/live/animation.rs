//! Web Animations that follow a lab's clock. The browser's compositor plays them, without the page's thread.
//!
//! Their elements have to be HTML: on a screen with dense pixels, Chromium composites no animation of an SVG element.

use js_sys::{Array, Object, Reflect};
use pictures::motion::{Movement, Pose, Progress};
use pictures::number::Coord;
use sim::Time;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Element;

/// The length of every movement on its animation's own clock, in ms. The playback rate gives it its real length.
const LENGTH_MS: f64 = 10_000.0;
/// An animation holds its last pose until this many lengths have passed, because its end would wake the page's thread.
const LENGTHS: f64 = 8.0;
/// A clock that has slipped by less than this, in real ms, is the same clock.
const SLIP_MAX_MS: f64 = 2.0;

// `web-sys` has these only among its unstable APIs.
#[wasm_bindgen]
extern "C" {
    type Animatable;
    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, keyframes: &Array, options: &Object) -> Animation;

    type Animation;
    #[wasm_bindgen(method, setter = startTime)]
    fn set_start_time(this: &Animation, ms: f64);
    #[wasm_bindgen(method, setter = currentTime)]
    fn set_current_time(this: &Animation, ms: f64);
    #[wasm_bindgen(method, setter = playbackRate)]
    fn set_playback_rate(this: &Animation, rate: f64);
    #[wasm_bindgen(method)]
    fn pause(this: &Animation);
    #[wasm_bindgen(method)]
    fn cancel(this: &Animation);
}

/// How a lab's time follows from the page's.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Pace {
    Still(Time),
    Running {
        /// The page's time at which the run would have begun at this speed.
        origin_ms: f64,
        us_per_ms: f64,
    },
}

impl Pace {
    /// Returns the pace of a lab that is at `now_us` when the page is at `page_ms`.
    pub(super) fn running(now_us: f64, page_ms: f64, us_per_ms: f64) -> Self {
        Self::Running { origin_ms: page_ms - now_us / us_per_ms, us_per_ms }
    }

    /// Whether animations at one pace needn't be set to the other.
    pub(super) fn is_like(self, other: Self) -> bool {
        match (self, other) {
            (Self::Running { origin_ms, us_per_ms }, Self::Running { origin_ms: other_ms, us_per_ms: other_speed }) => {
                us_per_ms.to_bits() == other_speed.to_bits() && (origin_ms - other_ms).abs() < SLIP_MAX_MS
            }
            _ => self == other,
        }
    }
}

/// An element's movement. It ends when this is dropped.
pub(super) struct Mover {
    animation: Animation,
    /// What it was last set to; `None` while it rests.
    timing: Option<(Progress, Pace)>,
}

impl Mover {
    /// The caller has to [`Self::set`] it before the page is drawn.
    pub(super) fn new(element: &Element, movement: &Movement) -> Self {
        let easing = movement.steps.map_or_else(|| "linear".to_owned(), |steps| format!("steps({steps})"));
        let held = movement.keyframes.last().map(|last| (1.0, last.pose));
        let poses = movement.keyframes.iter().map(|keyframe| (f64::from(keyframe.part) / LENGTHS, keyframe.pose));
        let keyframes = Array::new();
        for (offset, pose) in poses.chain(held) {
            let fields =
                [("offset", offset.into()), ("transform", css_transform(pose).into()), ("easing", (&easing).into())];
            keyframes.push(&object(&fields));
        }
        let options = object(&[("duration", (LENGTH_MS * LENGTHS).into()), ("fill", "both".into())]);
        Self { animation: element.unchecked_ref::<Animatable>().animate(&keyframes, &options), timing: None }
    }

    pub(super) fn set(&mut self, progress: Progress, pace: Pace) {
        let last = self.timing.replace((progress, pace));
        let part = match (progress, pace) {
            _ if last == self.timing => return,
            (Progress::Fixed(part), _) => f64::from(part),
            (Progress::During(period), Pace::Still(now)) => period.part_at(now.0 as f64),
            (Progress::During(period), Pace::Running { origin_ms, us_per_ms }) => {
                let (length_us, end_us) = (period.length.0 as f64, period.end.0 as f64);
                self.animation.set_playback_rate(LENGTH_MS * us_per_ms / length_us);
                return self.animation.set_start_time(origin_ms + (end_us - length_us) / us_per_ms);
            }
        };
        self.animation.pause();
        self.animation.set_current_time(part * LENGTH_MS);
    }

    /// Keeps it on its way at another pace, unless it rests.
    pub(super) fn set_pace(&mut self, pace: Pace) {
        if let Some((progress, _)) = self.timing {
            self.set(progress, pace);
        }
    }

    /// Leaves the element to its own style, until it is set again.
    pub(super) fn rest(&mut self) {
        if self.timing.take().is_some() {
            self.animation.cancel();
        }
    }
}

impl Drop for Mover {
    fn drop(&mut self) {
        self.animation.cancel();
    }
}

pub(super) fn css_transform(Pose { at, degrees }: Pose) -> String {
    format!("translate({}px,{}px)rotate({}deg)", Coord(at.x), Coord(at.y), Coord(degrees))
}

fn object(fields: &[(&str, JsValue)]) -> Object {
    let object = Object::new();
    for (name, value) in fields {
        let _ = Reflect::set(&object, &JsValue::from_str(name), value);
    }
    object
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_keeps_its_speed_keeps_its_pace() {
        let pace = Pace::running(1_000.0, 500.0, 50.0);
        assert!(pace.is_like(Pace::running(6_000.0, 600.0, 50.0)));
        assert!(!pace.is_like(Pace::running(6_000.0, 700.0, 50.0)), "it has stood still for a while");
        assert!(!pace.is_like(Pace::running(1_000.0, 500.0, 200.0)), "it has another speed");
        assert!(!pace.is_like(Pace::Still(Time(1_000))));
    }
}
