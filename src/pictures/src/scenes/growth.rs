//! The bars and lines of a scene that end at the cursor, and so grow between events.

use maud::html;
use sim::{Span, Time};

use super::scene_canvas::SceneCanvas;
use crate::canvas::fingerprint::{fingerprint, hash_text};
use crate::canvas::{OpenEnds, Rect, point};
use crate::motion::{Cue, Movement, Period, Sprite};
use crate::raw_html::RawHtml;

/// The real time for which growth is drawn ahead. A playing scene is drawn again well before that.
const LEAD: Span = Span::from_secs(1);
/// Growth of less than this in that time can wait.
const VISIBLE_GROWTH: f32 = 1.0;
/// The overlap between a mark and its continuation, which leaves no hairline between them.
const SEAM: f32 = 0.5;
/// The farthest that a mark reaches beyond the cursor.
const OVERSHOOT_MAX: f32 = 10.0;

/// The time ahead of the cursor, on a scene's axis.
pub(super) struct Growth {
    period: Period,
    movement: Movement,
}

impl SceneCanvas<'_> {
    /// Makes the rectangles and horizontal lines that end at the cursor grow along a time axis. Call it before them.
    pub(super) fn grow_along(&mut self, x_at: &dyn Fn(Time) -> f32) {
        let lead = match self.facts.slowdown {
            0 => Span(5 * LEAD.0),
            slowdown => Span(LEAD.0 / u64::from(slowdown)),
        };
        let (now, edge) = (self.view.at, x_at(self.view.at));
        let length = x_at(now + lead) - edge;
        if self.facts.is_animated && length >= VISIBLE_GROWTH {
            let shift_at = |part: f32| point(x_at(now + Span((lead.0 as f32 * part) as u64)) - edge, 0.0);
            self.growth =
                Some(Growth { period: Period::between(now, now + lead), movement: Movement::along(&shift_at) });
            self.open_ends = Some(OpenEnds { edge, length, markup: String::new() });
        }
    }

    /// Returns the sprite that continues all such marks. It slides out of a window that begins at their ends.
    pub(super) fn take_growth(&mut self) -> Option<(Cue, Sprite)> {
        let (Growth { period, movement }, ends) = self.growth.take().zip(self.open_ends.take())?;
        let cue = Cue::new(fingerprint(&[hash_text(&ends.markup), period.end.0]), period);
        let window = Rect::new(ends.edge - SEAM, 0.0, ends.length + SEAM + OVERSHOOT_MAX, self.height);
        let markup = html! { g.illustration { (RawHtml(&ends.markup)) } };
        (!ends.markup.is_empty()).then_some((cue, Sprite { window: Some(window), ..Sprite::free(markup, movement) }))
    }
}
