//! What can be found in a lesson, in the order of its page: sections, plates and challenges, with their numbers, their
//! addresses and what they say. The contents, the margin of a lesson and the search are made from it.

use course::{Block, Lesson, Practice};
use maud::{Markup, html};

use super::chrome::{lower_figures, named, raw};

/// What a place is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// The lesson's beginning, before its first section.
    Head,
    Section,
    Plate,
    Challenge,
}

/// A place of a lesson.
#[derive(Debug)]
pub(super) struct Place {
    pub(super) kind: Kind,
    /// The id on the lesson's page.
    pub(super) anchor: String,
    /// Its number, such as `14.1`, `14·2` or `14·A`; the head and the sections that end the lesson have none.
    pub(super) number: String,
    /// Its title, plain text; a challenge has none.
    pub(super) title: String,
    /// What it says, as HTML. Speaker notes, answers, hints and the accounts that machines write are no part of it.
    pub(super) text: String,
}

impl Place {
    /// What it is called where it is linked to.
    pub(super) fn name(&self) -> String {
        let Self { number, title, .. } = self;
        match self.kind {
            Kind::Head => title.clone(),
            Kind::Section => format!("{number} {title}").trim_start().to_owned(),
            Kind::Plate => format!("Lab {number}: {title}"),
            Kind::Challenge => format!("Challenge {number}"),
        }
    }

    /// The id of the plate that judges it, if it is a challenge.
    pub(super) fn challenge_of(&self) -> Option<&str> {
        self.anchor.strip_suffix("-challenge").filter(|_| self.kind == Kind::Challenge)
    }
}

/// The sections that end a lesson, by their anchors and titles.
pub(super) const TO_TAKE_AWAY: (&str, &str) = ("to-take-away", "To take away");
pub(super) const SOURCES: (&str, &str) = ("further-reading", "Sources");

/// The places of a lesson.
pub(super) fn places(lesson: &Lesson) -> Vec<Place> {
    let place = |kind, anchor: &str, number: &str, title: &str, text: Markup| Place {
        kind,
        anchor: anchor.to_owned(),
        number: number.replace('-', "·"),
        title: title.to_owned(),
        text: text.into_string(),
    };
    let meta = &lesson.meta;
    let mut places = vec![place(Kind::Head, "text", "", &meta.title, html! { p { (meta.deck) } })];
    // Where the text goes that is read now.
    let mut here = 0;
    let mut sections = lesson.page.sections.iter();
    let mut letters = 'A'..;
    for block in &lesson.page.body {
        let (id, number, title, caption, goal) = match block {
            Block::Html(html) => {
                let mut pieces = html.split("<h2 ");
                places[here].text.push_str(&lower_figures(pieces.next().unwrap_or_default()));
                for (piece, section) in pieces.zip(&mut sections) {
                    let text = piece.split_once("</h2>").map_or("", |(_, text)| text);
                    here = places.len();
                    places.push(place(Kind::Section, &section.anchor, &section.number, &section.title, raw(text)));
                }
                continue;
            }
            Block::Predict(predict) => {
                // Without its choices, most of which are false.
                places[here].text.push_str(&html! { p { (raw(&predict.question)) } }.0);
                continue;
            }
            Block::Worksheet(sheet) => {
                let decisions = sheet.topics.iter().flat_map(|topic| &topic.decisions);
                places[here]
                    .text
                    .push_str(&html! { @for one in decisions { p { (raw(&one.title)) " " (raw(&one.text)) } } }.0);
                continue;
            }
            Block::Notes(_) => continue,
            Block::Lab(block) => {
                let lab = &block.lab;
                let goal = lab.challenge.as_ref().map(|challenge| &challenge.goal);
                (&lab.id, &lab.number, &lab.title, &lab.caption, goal)
            }
            Block::Board(block) => {
                let board = &block.board;
                (&board.id, &board.number, &board.title, &board.caption, board.aim.as_ref().map(|aim| &aim.goal))
            }
        };
        if let Some(goal) = goal {
            let number = format!("{}·{}", meta.number, letters.next().unwrap_or_default());
            places.push(place(Kind::Challenge, &format!("{id}-challenge"), &number, "", html! { p { (named(goal)) } }));
        }
        places.push(place(Kind::Plate, id, number, title, html! { p { (named(caption)) } }));
    }
    let takeaways = html! { @for takeaway in &meta.takeaways { p { (raw(takeaway)) } } };
    let sources = html! { @for source in &meta.sources { p data-pagefind-weight="0.3" { (source.authors) ", " (source.title) ", " (source.venue) ". " (source.note) } } };
    let closing =
        |(anchor, title), text: Markup| (!text.0.is_empty()).then(|| place(Kind::Section, anchor, "", title, text));
    let practice = places.iter().position(|place| place.anchor == Practice::ANCHOR).unwrap_or(places.len());
    places.splice(practice..practice, closing(TO_TAKE_AWAY, takeaways));
    places.extend(closing(SOURCES, sources));
    places
}
