//! A lesson's remark on a server's workers.

use model::view::scene::queue::TierView;

use super::layout::Station;
use crate::canvas::{Anchor, Label, Priority, TextStyle, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// The words that a lesson's `phrases` can replace. By themselves they only repeat the picture, so they are left out.
const PHRASE: &str = "workers in one machine";

/// Writes it at the height `y`, with a line up to the workers.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, tier: &TierView, station: &Station<'_>, y: f32) {
    let words = canvas.in_lesson_terms(PHRASE);
    if words == PHRASE || tier.workers < 2 {
        return;
    }
    let slots = station.slots.bounds(station.slots_at());
    let at = point(slots.centre().x, y + 1.0);
    canvas.line("tick", point(at.x, slots.bottom + 2.0), point(at.x, y - 8.0));
    let label = Label::new(TextStyle::STRONG.larger(1), &[format!("{} {words}", tier.workers)]);
    canvas.label(
        label.at(Anchor::middle(at)).at(Anchor::middle(point(at.x, y + 15.0))).sliding().priority(Priority::High),
    );
}
