//! Keeps the sprites of [`pictures::motion`] in the page. Each is a layer of the compositor.

use pictures::motion::{Cue, CueSink, Pose, Sprite};
use pictures::number::Coord;
use sim::MsgId;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::animation::{Mover, Pace, css_transform};
use crate::dom::page::find;
use crate::dom::patch::append_html;

/// The most sprites of messages that are kept out of sight. To use one again takes no layout and no painting.
const SPARE_MESSAGES_MAX: usize = 24;

/// The sprites in one element, whose pixels are a picture's units. They leave the page when this is dropped.
pub(super) struct Sprites {
    container: Element,
    /// The spare ones come last, and the longest unused of them at the end.
    all: Vec<PlacedSprite>,
}

struct PlacedSprite {
    fingerprint: u64,
    frame: Element,
    mover: Mover,
    /// The element that names its message, if it shows one, and the id that it has.
    message: Option<(Element, MsgId)>,
}

impl Sprites {
    /// Adds a container with a class to `parent`.
    pub(super) fn new(parent: &Element, class: &str) -> Option<Self> {
        let markup = maud::html! { div class=(class) aria-hidden="true" {} };
        Some(Self { container: append_html(parent, &markup.into_string()).pop()?, all: Vec::new() })
    }

    pub(super) const fn container(&self) -> &Element {
        &self.container
    }

    /// Shows exactly the sprites that `cue_all` cues.
    pub(super) fn update(&mut self, pace: Pace, cue_all: &dyn Fn(CueSink<'_>)) {
        let mut spare = core::mem::take(&mut self.all);
        cue_all(&mut |cue, draw| {
            let alike = |sprite: &PlacedSprite| sprite.fingerprint == cue.fingerprint;
            // A message keeps its element, because a finger may be on it.
            let own = spare.iter().position(|sprite| alike(sprite) && sprite.message_id() == cue.message);
            let known = own.or_else(|| spare.iter().rposition(alike)).map(|nth| spare.remove(nth));
            if let Some(mut sprite) = known.or_else(|| PlacedSprite::append(&self.container, cue, &draw())) {
                sprite.show(cue, pace);
                self.all.push(sprite);
            }
        });
        // Messages come again and again, but other sprites hardly do.
        spare.retain(|sprite| sprite.message.is_some());
        spare.truncate(SPARE_MESSAGES_MAX);
        spare.iter_mut().for_each(|sprite| sprite.mover.rest());
        self.all.append(&mut spare);
    }

    pub(super) fn set_pace(&mut self, pace: Pace) {
        self.all.iter_mut().for_each(|sprite| sprite.mover.set_pace(pace));
    }
}

impl Drop for Sprites {
    fn drop(&mut self) {
        self.container.remove();
    }
}

impl PlacedSprite {
    fn append(container: &Element, cue: Cue, sprite: &Sprite) -> Option<Self> {
        let drawing = maud::html! { div.sprite { svg width="1" height="1" { (sprite.markup) } } };
        let markup =
            maud::html! { div { @if sprite.window.is_some() { div.window { (drawing) } } @else { (drawing) } } };
        let frame = append_html(container, &markup.into_string()).pop()?;
        let moved = find(&frame, ".sprite")?;
        if sprite.frame != Pose::default() {
            set_style(&frame, "transform", &css_transform(sprite.frame));
        }
        if let Some((area, window)) = sprite.window.zip(frame.first_element_child()) {
            set_lengths(
                &window,
                &[("left", area.left), ("top", area.top), ("width", area.width()), ("height", area.height())],
            );
            set_lengths(&moved, &[("left", -area.left), ("top", -area.top)]);
        }
        let message = cue.message.and_then(|id| Some((find(&moved, "[data-message]")?, id)));
        Some(Self { fingerprint: cue.fingerprint, mover: Mover::new(&moved, &sprite.movement), frame, message })
    }

    fn message_id(&self) -> Option<MsgId> {
        self.message.as_ref().map(|(_, id)| *id)
    }

    fn show(&mut self, cue: Cue, pace: Pace) {
        if let (Some((element, shown)), Some(id)) = (&mut self.message, cue.message)
            && core::mem::replace(shown, id) != id
        {
            let _ = element.set_attribute("data-message", &id.0.to_string());
        }
        self.mover.set(cue.progress, pace);
    }
}

impl Drop for PlacedSprite {
    fn drop(&mut self) {
        self.frame.remove();
    }
}

/// Sets a style from a script, since the content security policy allows none in markup.
pub(super) fn set_style(element: &Element, property: &str, value: &str) {
    let _ = element.unchecked_ref::<HtmlElement>().style().set_property(property, value);
}

pub(super) fn set_lengths(element: &Element, lengths: &[(&str, f32)]) {
    for (property, px) in lengths {
        set_style(element, property, &format!("{}px", Coord(*px)));
    }
}
