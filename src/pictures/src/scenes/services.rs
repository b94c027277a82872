//! Services with their queues and their database, in the layout that the protocol chooses.

use model::view::scene::{MapLayout, ServicesView};

use super::scene::Scene;
use super::scene_canvas::SceneCanvas;
use super::{chain, deployment, fan};

impl Scene for ServicesView {
    fn draw(&self, canvas: &mut SceneCanvas<'_>) {
        match self.layout {
            MapLayout::Chain => chain::draw(canvas, self),
            MapLayout::Fan => fan::draw(canvas, self),
            MapLayout::Fleet => deployment::draw(canvas, self),
        }
    }
}
