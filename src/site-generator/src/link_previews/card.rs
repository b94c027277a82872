//! Draws a lesson's link preview as a standalone SVG.

use course::{Course, Lesson};
use labs::Lab;
use maud::{PreEscaped, html};

use crate::error::Error;

// In pixels.
pub(super) const WIDTH: u32 = 1200;
pub(super) const HEIGHT: u32 = 630;
const TITLE_WIDTH: usize = 1080;
const MIN_TITLE_FONT_SIZE: usize = 40;
const MAX_TITLE_FONT_SIZE: usize = 72;

const CARD_CSS: &str = ".eyebrow{font:500 22px \"Cutset Sans\"}.title,.name{font-family:\"Cutset Display\"}\
    .name{font-size:52px}.stage-svg{overflow:visible}";

pub(super) struct Card {
    pub(super) svg: String,
    pub(super) alt: String,
}

pub(super) fn draw(course: &Course, lesson: &Lesson, lab: &Lab, css: &str) -> Result<Card, Error> {
    let mut run = lab.scenario.start().map_err(|error| Error::lab(&lab.id, error))?;
    let (stage, description) = viz::stage_svg_and_description(lab, &mut run);
    let part = course.parts.iter().find(|part| part.id == lesson.part).map_or("", |part| &part.title);
    // Fit the title on one line, assuming that a character is half as wide as it is high.
    let character_count = lesson.meta.title.chars().count();
    let font_size = (2 * TITLE_WIDTH / character_count.max(1)).clamp(MIN_TITLE_FONT_SIZE, MAX_TITLE_FONT_SIZE);
    let markup = html! {
        svg xmlns="http://www.w3.org/2000/svg" width=(WIDTH) height=(HEIGHT) viewBox=(format!("0 0 {WIDTH} {HEIGHT}")) {
            style { (PreEscaped(css)) (PreEscaped(CARD_CSS)) }
            rect.node-ground width=(WIDTH) height=(HEIGHT) {}
            text.eyebrow x="60" y="64" { "Lesson " (lesson.meta.number) " · " (part) }
            text.title x="58" y="130" font-size=(font_size) { (lesson.meta.title) }
            g transform="translate(398 184) scale(.92)" { (PreEscaped(add_empty_attribute_values(&stage))) }
            text.name x="58" y="572" { (course.title) }
        }
    };
    let alt = format!("{}. {description}", lab.title);
    Ok(Card { svg: markup.into_string(), alt })
}

/// Turns `<g hidden>` into `<g hidden="">`. HTML allows an attribute without a value, but XML doesn't.
fn add_empty_attribute_values(svg: &str) -> String {
    #[derive(Clone, Copy)]
    enum State {
        Text,
        /// In a tag, but not in an attribute's name or value.
        Tag,
        AfterSpace,
        AttributeName,
        AttributeValue,
    }

    let mut xml = String::with_capacity(svg.len());
    let mut state = State::Text;
    for character in svg.chars() {
        if matches!((state, character), (State::AttributeName, ' ' | '>')) {
            xml.push_str("=\"\"");
        }
        xml.push(character);
        state = match (state, character) {
            (State::Text, '<') | (State::AttributeValue, '"') => State::Tag,
            (State::Text | State::AttributeValue, _) => state,
            (_, '"') => State::AttributeValue,
            (_, '>') => State::Text,
            (_, ' ') => State::AfterSpace,
            (_, '=') => State::Tag,
            (State::AfterSpace, _) => State::AttributeName,
            _ => state,
        };
    }
    xml
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attribute_without_a_value_gets_one() {
        let html = r#"<g class="a b"  data-heal d="M0 0"><text data-x>a b = c</text></g>"#;
        let xml = r#"<g class="a b"  data-heal="" d="M0 0"><text data-x="">a b = c</text></g>"#;
        assert_eq!(add_empty_attribute_values(html), xml);
    }
}
