//! What moves on the stage between two events: messages and timers, and whatever an illustration adds.

use maud::{Html, html};
use model::view::MessageView;
use sim::Time;

use super::Picture;
use crate::canvas::Point;
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::message;
use crate::motion::{Cue, CueSink, Movement, Period, Sprite};
use crate::number::Coord;

impl Picture {
    /// Draws the messages where they are at the cursor, unless they are animated.
    pub fn draw_still_messages(&self) -> Html {
        let (view, layout, is_reduced) = (&self.snapshot.view, &self.layout, self.reduces_motion);
        html! {
            @if !self.is_animated && layout.is_crowd() {
                (message::draw_batched_messages(&view.messages, layout, self.selection, view.at, is_reduced))
            } @else if !self.is_animated {
                @for it in self.visible_messages() {
                    (message::draw_message(it, layout, layout.message_position(it, view.at, is_reduced), self.is_message_selected(it)))
                }
            }
        }
    }

    /// Whether it has sprites. A crowd has too many moving marks for that, and has [`Self::draw_crowd_at`] instead.
    fn has_sprites(&self) -> bool {
        self.is_animated && !self.layout.is_crowd()
    }

    /// Cues all sprites but those of the messages that the stage itself draws.
    pub fn cue_marks(&self, sink: CueSink<'_>) {
        if self.has_sprites() {
            (self.cue_own_sprites)(self, sink);
        }
    }

    /// Cues the messages that have to keep within [`Self::message_area`], or else the others. A mask is costly, so only
    /// those with words have it.
    pub fn cue_messages(&self, are_masked: bool, sink: CueSink<'_>) {
        let is_wanted = |view: &&MessageView| (self.layout.has_ring() && message::has_words(view)) == are_masked;
        for view in self.visible_messages().take_while(|_| self.has_sprites()).filter(is_wanted) {
            let (point_at, is_selected) =
                (|part| self.layout.message_point(view, part), self.is_message_selected(view));
            let [from, middle, to] = [0.0, 0.5, 1.0].map(|part| hash_point(point_at(part)));
            let looks = message::fingerprint_of(view, &self.layout, is_selected);
            let looks = fingerprint(&[looks, hash_text(&view.label), from, middle, to]);
            let cue = Cue { message: Some(view.id), ..Cue::new(looks, Period::between(view.sent_at, view.arrives_at)) };
            sink(cue, &|| {
                let mark = message::draw_message(view, &self.layout, Point::default(), is_selected);
                Sprite::free(mark, Movement::along(&point_at))
            });
        }
    }

    /// Draws an animated crowd's messages and timers at a time before the next event, as a few paths.
    pub fn draw_crowd_at(&self, now: Time) -> Html {
        self.draw_crowd.map_or_default(|draw| draw(self, now))
    }

    /// Whether the sprites lie under the picture. In a trace they pass behind the words that stay.
    pub fn has_sprites_below(&self) -> bool {
        self.layout.arrangement.as_ref().is_some_and(|it| it.is_trace)
    }

    /// Returns the area in which messages show, as an even-odd path, if their words have to pass behind the servers.
    pub fn message_area(&self) -> Option<String> {
        let layout = &self.layout;
        let (r, across) = (Coord(layout.link_end_radius()), Coord(2.0 * layout.link_end_radius()));
        let hole = |at: Point| {
            let (left, y) = (Coord(at.x - r.0), Coord(at.y));
            format!("M{left} {y}a{r} {r} 0 0 0 {across} 0a{r} {r} 0 0 0-{across} 0Z")
        };
        let holes = || self.visible_servers().map(|server| hole(layout.position(server.id))).collect::<String>();
        let (width, height) = layout.viewport.size();
        let [right, bottom] = [width, height].map(|edge| Coord(edge + 99.0));
        (layout.has_ring() && !layout.is_crowd()).then(|| format!("M-99-99H{right}V{bottom}H-99Z{}", holes()))
    }
}
