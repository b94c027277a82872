//! Footnotes. They are numbered in the order of their references, and shown beside the paragraph that refers to them.

use std::collections::{BTreeMap, BTreeSet};

use pulldown_cmark::{Event, Tag};

use crate::parse::document::Footnote;
use crate::parse::markdown::{Token, take_content};
use crate::problem::Location;

pub(crate) struct Footnotes<'a> {
    definitions: &'a BTreeMap<String, Footnote<'a>>,
    referenced_labels: BTreeSet<String>,
    /// The footnotes that have been referred to but not rendered yet, with their numbers.
    pending: Vec<(usize, &'a Footnote<'a>)>,
}

impl<'a> Footnotes<'a> {
    pub(crate) fn new(definitions: &'a BTreeMap<String, Footnote<'a>>) -> Self {
        Self { definitions, referenced_labels: BTreeSet::new(), pending: Vec::new() }
    }

    /// Renders a reference, and queues its footnote.
    pub(super) fn render_reference(&mut self, label: &str, location: Location<'_>) -> String {
        if !self.referenced_labels.insert(label.to_owned()) {
            let help = "refer to it once: it is shown beside that line";
            location.error(format!("the note `{label}` is referred to twice"), help);
            return String::new();
        }
        let number = self.referenced_labels.len();
        if let Some(footnote) = self.definitions.get(label) {
            self.pending.push((number, footnote));
        }
        format!(r##"<a class="ref" href="#note-{number}" aria-label="Note {number}">{number}</a>"##)
    }

    pub(super) fn take_pending(&mut self) -> Vec<(usize, &'a Footnote<'a>)> {
        core::mem::take(&mut self.pending)
    }

    pub(crate) fn report_unused(&self) {
        for (label, footnote) in self.definitions {
            if !self.referenced_labels.contains(label) {
                let help = format!("write [^{label}] in the text, or remove it");
                footnote.location.error(format!("nothing refers to the note `{label}`"), help);
            }
        }
    }
}

/// Reports references to undefined footnotes, which the Markdown parser leaves as pieces of text.
pub(super) fn report_undefined(mut tokens: &[Token<'_>]) {
    let mut text = String::new();
    while let Some(token) = tokens.split_off_first() {
        match &token.event {
            Event::Text(piece) => text.push_str(piece),
            Event::Start(Tag::CodeBlock(_)) => {
                take_content(&mut tokens);
            }
            _ => text.clear(),
        }
        if let Some((_, rest)) = text.split_once("[^")
            && let Some((label, _)) = rest.split_once(']')
        {
            token.location.error(format!("there is no note `{label}`"), format!("add a line `[^{label}]: …`"));
            text.clear();
        }
    }
}
