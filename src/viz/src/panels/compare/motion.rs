//! Moves the messages of a compared run in every frame.

use core::cell::RefCell;
use std::rc::Rc;

use pictures::message;
use pictures::snapshot::Selection;
use pictures::stage::Picture;
use sim::Time;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, SvgGraphicsElement, SvgTransform};

use super::draw::DrawnPicture;
use crate::dom::page::find;
use crate::dom::patch::PatchedElement;
use crate::lab::state::LabState;

/// DOM handles into the second run's picture.
struct AnimatedRun {
    picture: Rc<Picture>,
    message_transforms: Vec<SvgTransform>,
    /// With many servers, the messages share this one element.
    message_batch: Option<PatchedElement>,
}

impl AnimatedRun {
    fn new(figure: &HtmlElement, picture: Rc<Picture>) -> Self {
        let (marks, is_crowd) = (find(figure, ".compare-run .msgs"), picture.layout.is_crowd());
        // Elements match messages by order, so nothing moves while their counts differ.
        let transforms = marks.as_ref().filter(|_| !is_crowd).map(child_svg_transforms);
        let message_transforms =
            transforms.filter(|all| all.len() == picture.visible_messages().count()).unwrap_or_default();
        Self { message_transforms, message_batch: marks.filter(|_| is_crowd).map(PatchedElement::new), picture }
    }

    fn animate_messages(&mut self, now: Time, still: bool) {
        let Picture { layout, snapshot, .. } = &*self.picture;
        for (transform, message) in self.message_transforms.iter().zip(self.picture.visible_messages()) {
            let at = layout.message_position(message, now, still);
            let _ = transform.set_translate(at.x, at.y);
        }
        if let Some(batch) = &mut self.message_batch {
            let messages =
                message::draw_batched_messages(&snapshot.view.messages, layout, Selection::Nothing, now, still);
            batch.patch_content(messages.into_string());
        }
    }
}

fn child_svg_transforms(group: &Element) -> Vec<SvgTransform> {
    let marks = group.children();
    let mut found = Vec::new();
    for i in 0..marks.length() {
        if let Some(mark) = marks.item(i).and_then(|mark| mark.dyn_into::<SvgGraphicsElement>().ok()) {
            let list = mark.transform().base_val();
            found.extend((list.number_of_items() > 0).then(|| list.get_item(0).ok()).flatten());
        }
    }
    found
}

/// Moves the second run's messages to their current positions. Returns whether there is a second run.
pub fn animate_messages(state: &LabState, figure: &HtmlElement) -> bool {
    let moving = state.extensions.get_or_default::<RefCell<Option<AnimatedRun>>>();
    let mut moving = moving.borrow_mut();
    let drawn = state.extensions.get_or_default::<DrawnPicture>().0.borrow().clone();
    let Some(picture) = drawn.filter(|_| state.comparison.second.borrow().is_some()) else {
        *moving = None;
        return false;
    };
    if moving.as_ref().is_none_or(|known| !Rc::ptr_eq(&known.picture, &picture)) {
        *moving = Some(AnimatedRun::new(figure, picture));
    }
    if let Some(moving) = &mut *moving {
        moving.animate_messages(state.now(), state.playback.reduced_motion.get());
    }
    true
}
