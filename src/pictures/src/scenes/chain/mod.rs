//! An order on its way from service to service: through a database and a queue, or through the queue alone.

mod outbox;
mod topics;

use model::view::scene::ServicesView;

use super::scene_canvas::SceneCanvas;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, view: &ServicesView) {
    match (&view.database, &view.instances[..], &view.queues[..]) {
        (Some(database), ..) => outbox::draw(canvas, view, database),
        (None, [producer, consumer], [topic]) => topics::draw_one_topic(canvas, view, [producer, consumer], topic),
        (None, [producer, middle, consumer], [first, second]) => {
            topics::draw_two_topics(canvas, [producer, middle, consumer], [first, second]);
        }
        _ => {}
    }
}
