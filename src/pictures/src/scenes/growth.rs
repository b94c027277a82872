//! The bars and lines of a scene that end at the cursor, and so grow between events.

use maud::html;
use sim::{Span, Time};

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

impl Growth {
    /// Returns the growth from `now` on, and the collector of the marks that take part. `None` if nobody would see it.
    pub(super) fn ahead(now: Time, slowdown: u32, x_at: &dyn Fn(Time) -> f32) -> Option<(Self, OpenEnds)> {
        let lead = match slowdown {
            0 => Span(5 * LEAD.0),
            _ => Span(LEAD.0 / u64::from(slowdown)),
        };
        let edge = x_at(now);
        let length = x_at(now + lead) - edge;
        let shift_at = |part: f32| point(x_at(now + Span((lead.0 as f32 * part) as u64)) - edge, 0.0);
        (length >= VISIBLE_GROWTH).then(|| {
            let growth = Self { period: Period::between(now, now + lead), movement: Movement::along(&shift_at) };
            (growth, OpenEnds { edge, length, markup: String::new() })
        })
    }

    /// Returns the sprite that continues the marks. It slides out of a window that begins at their ends.
    pub(super) fn into_sprite(self, ends: &OpenEnds, height: f32) -> Option<(Cue, Sprite)> {
        let cue = Cue::new(fingerprint(&[hash_text(&ends.markup), self.period.end.0]), self.period);
        let window = Rect::new(ends.edge - SEAM, 0.0, ends.length + SEAM + OVERSHOOT_MAX, height);
        let markup = html! { g.illustration { (RawHtml(&ends.markup)) } };
        let sprite = Sprite { window: Some(window), ..Sprite::free(markup, self.movement) };
        (!ends.markup.is_empty()).then_some((cue, sprite))
    }
}
