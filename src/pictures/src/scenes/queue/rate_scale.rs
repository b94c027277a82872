//! The chart's vertical scale. A storm of retries or a large capacity would flatten the answers and hide their
//! collapse, so the scale then has a break, above which it is compressed.

use maud::html;

use super::number;
use super::series::Series;
use crate::canvas::{Plot, point};
use crate::scenes::scene_canvas::SceneCanvas;

/// A scale is broken if its top is more than this many times the rate that has to stay visible.
const RATIO_MAX: f32 = 4.0;
/// The same behind a cache, where the point is how far the misses exceed the capacity.
const RATIO_BEHIND_CACHE_MAX: f32 = 10.0;
/// The share of the height that is below the break.
const LOWER_SHARE: f32 = 0.45;
const BREAK_PATH: &str = "M0 5V3L-3 1.5 3-1.5 0-3V-5";

#[derive(Clone, Copy)]
pub(super) struct RateScale {
    top: f32,
    /// The rate above which it is compressed.
    pub break_at: Option<f32>,
}

impl RateScale {
    /// Returns a scale up to `top`, on which rates up to `visible` can be told from zero.
    pub(super) fn new(top: f32, visible: Option<f32>, is_behind_cache: bool) -> Self {
        let ratio_max = if is_behind_cache { RATIO_BEHIND_CACHE_MAX } else { RATIO_MAX };
        Self { top, break_at: visible.filter(|rate| *rate > 0.0 && top > ratio_max * rate) }
    }

    /// Returns the value at which a rate is drawn on a linear plot with the same top.
    pub(super) fn plotted(self, rate: f32) -> f32 {
        match self.break_at {
            None => rate,
            Some(limit) if rate <= limit => self.top * LOWER_SHARE * rate / limit,
            Some(limit) => self.top * (LOWER_SHARE + (1.0 - LOWER_SHARE) * (rate - limit) / (self.top - limit)),
        }
    }

    pub(super) fn plotted_series(self, series: &Series) -> Series {
        series.iter().map(|&(at, rate)| (at, self.plotted(rate))).collect()
    }

    pub(super) fn label(self, canvas: &mut SceneCanvas<'_>, plot: Plot, rate: f32) {
        canvas.label_y_value(plot, self.plotted(rate), &(number(rate as u32) + "/s"));
    }

    /// Draws an axis with a zigzag above the break, if there is one.
    pub(super) fn draw_break(self, canvas: &mut SceneCanvas<'_>, plot: Plot) {
        const CLASS: &str = "strand is-fine is-plain";
        let Some(at) = self.break_at.map(|rate| plot.point(0.0, self.plotted(rate))) else { return };
        canvas.line(CLASS, point(at.x, plot.y.start), at);
        canvas.symbol(CLASS, point(at.x, at.y - 5.0), BREAK_PATH);
        canvas.line(CLASS, point(at.x, at.y - 10.0), point(at.x, plot.y.end));
        canvas.add_to_key(html! { path class=(CLASS) d=(BREAK_PATH) {} }, "scale compressed above");
    }
}
