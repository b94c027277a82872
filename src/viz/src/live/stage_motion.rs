//! The plane over or under a playing stage that has whatever moves between events.

use pictures::stage::Picture;
use sim::Time;
use web_sys::Element;

use super::animation::Pace;
use super::sprites::{Sprites, set_lengths, set_style};
use crate::dom::patch::{PatchedElement, append_html};

/// All that a plane is made for. It is replaced when that changes.
#[derive(PartialEq)]
struct Shape {
    classes: String,
    size: (f32, f32),
    message_area: Option<String>,
}

pub(super) struct StageMotion {
    shape: Shape,
    /// Timers, and an illustration's sprites. Its container is the plane.
    marks: Sprites,
    growth: Sprites,
    messages: Sprites,
    masked_messages: Sprites,
    /// A crowd's marks, which are drawn in every frame.
    crowd: Option<PatchedElement>,
    /// The size of the stage's element, to which the plane is scaled.
    room: Option<(f32, f32)>,
}

impl Shape {
    fn of(picture: &Picture) -> Self {
        let level = if picture.has_sprites_below() { "sprites is-below " } else { "sprites " };
        Self {
            classes: [level, &picture.style_classes()].concat(),
            size: picture.layout.viewport.size(),
            message_area: picture.message_area(),
        }
    }
}

impl StageMotion {
    /// Shows what moves in a picture, or removes the plane if the picture is still.
    pub(super) fn update(motion: &mut Option<Self>, place: &Element, picture: &Picture, pace: Pace) {
        let shape = picture.is_animated.then(|| Shape::of(picture));
        if motion.as_ref().map(|motion| &motion.shape) != shape.as_ref() {
            *motion = shape.and_then(|shape| Self::append(place, picture, shape));
        }
        if let Some(motion) = motion {
            motion.marks.update(pace, &|sink| picture.cue_marks(sink));
            motion.messages.update(pace, &|sink| picture.cue_messages(false, sink));
            motion.masked_messages.update(pace, &|sink| picture.cue_messages(true, sink));
            motion.growth.update(pace, &|_| {});
        }
    }

    fn append(place: &Element, picture: &Picture, shape: Shape) -> Option<Self> {
        let marks = Sprites::new(place, &shape.classes)?;
        let (plane, (width, height)) = (marks.container(), shape.size);
        let _ = plane.set_attribute("translate", "no");
        set_lengths(
            plane,
            &[("width", width), ("height", height), ("margin-left", -width / 2.0), ("margin-top", -height / 2.0)],
        );
        let growth = Sprites::new(plane, "growth")?;
        let (messages, masked_messages) = (Sprites::new(plane, "msgs")?, Sprites::new(plane, "msgs")?);
        if let Some(area) = &shape.message_area {
            set_style(masked_messages.container(), "clip-path", &["path(evenodd,'", area, "')"].concat());
        }
        let crowd = picture.layout.is_crowd().then(|| append_html(plane, r#"<svg class="crowd-marks"></svg>"#).pop());
        Some(Self {
            shape,
            marks,
            growth,
            messages,
            masked_messages,
            crowd: crowd.flatten().map(PatchedElement::new),
            room: None,
        })
    }

    /// Scales the plane as the picture is scaled: to the largest size that fits the room.
    pub(super) fn fit(&mut self, room: (f32, f32)) {
        if self.room.replace(room) != Some(room) {
            let scale = (room.0 / self.shape.size.0).min(room.1 / self.shape.size.1);
            set_style(self.marks.container(), "transform", &format!("scale({}e-4)", (scale * 10_000.0).round() as u32));
        }
    }

    pub(super) fn set_pace(&mut self, pace: Pace) {
        for sprites in [&mut self.marks, &mut self.growth, &mut self.messages, &mut self.masked_messages] {
            sprites.set_pace(pace);
        }
    }

    /// Lets the picture's open marks grow. That takes a new sprite, so it isn't done while events come in every frame.
    pub(super) fn start_growth(&mut self, picture: &Picture, pace: Pace) {
        if let Some((cue, sprite)) = &picture.growth {
            self.growth.update(pace, &|sink| sink(*cue, &|| sprite.clone()));
        }
    }

    /// Draws a crowd's marks at a time. Returns whether there is a crowd.
    pub(super) fn draw_crowd(&mut self, picture: &Picture, now: Time) -> bool {
        let Some(crowd) = &mut self.crowd else { return false };
        crowd.patch_content(picture.draw_crowd_at(now).into_string());
        true
    }
}
