//! Notes: footnotes that are set beside the paragraph that refers to them.

use std::fmt::Write as _;

use pulldown_cmark::{Event, Tag, TagEnd};

use super::{Prose, raw};
use crate::read::markdown::{Spanned, words};

/// A note's definition.
pub(super) struct Note<'a> {
    events: Vec<Spanned<'a>>,
    line: usize,
    used: bool,
}

impl<'a> Prose<'a, '_, '_> {
    /// Takes the notes' definitions out of the text, and counts their words.
    pub(crate) fn take_notes(&mut self, events: Vec<Spanned<'a>>) -> Vec<Spanned<'a>> {
        let mut rest = Vec::with_capacity(events.len());
        let mut open: Option<(String, Note<'a>)> = None;
        for (event, range) in events {
            match (event, &mut open) {
                (Event::Start(Tag::FootnoteDefinition(label)), _) => {
                    let note = Note { events: Vec::new(), line: self.line(range.start), used: false };
                    open = Some((label.to_string(), note));
                }
                (Event::End(TagEnd::FootnoteDefinition), _) => {
                    if let Some((label, note)) = open.take() {
                        let line = note.line;
                        if self.notes.insert(label.clone(), note).is_some() {
                            self.problems.add(line, format!("the note `{label}` is defined twice"), "rename one");
                        }
                    }
                }
                (event, Some((_, note))) => note.events.push((event, range)),
                (event, None) => rest.push((event, range)),
            }
        }
        self.page.words = self.notes.values().flat_map(|note| &note.events).map(|(event, _)| words(event)).sum();
        rest
    }

    pub(super) fn reference(&mut self, label: &str, line: usize) -> Event<'a> {
        if let Some(note) = self.notes.get_mut(label) {
            if note.used {
                let what = format!("the note `{label}` is referred to twice");
                self.problems.add(line, what, "refer to it once; it stands beside that line");
            }
            note.used = true;
        }
        self.notes_shown += 1;
        let number = self.notes_shown;
        self.pending_notes.push((number, label.to_owned()));
        raw(format!("<a class=\"ref\" href=\"#note-{number}\" aria-label=\"Note {number}\">{number}</a>"))
    }

    pub(super) fn write_note(&mut self, number: usize, label: &str, out: &mut String) {
        let Some((events, line)) = self.notes.get(label).map(|note| (note.events.clone(), note.line)) else { return };
        let inner = self.only_paragraph(&events, line);
        let html = self.html(&inner);
        let _ = writeln!(
            out,
            "<aside class=\"note\" role=\"note\" id=\"note-{number}\"><span><b>{number}</b>{html}</span></aside>"
        );
        if !core::mem::take(&mut self.pending_notes).is_empty() {
            self.problems.add(line, "a note can't have notes of its own", "say it in the note");
        }
    }

    pub(crate) fn check_notes(&mut self) {
        for (label, note) in &self.notes {
            if !note.used {
                self.problems.add(
                    note.line,
                    format!("nothing refers to the note `{label}`"),
                    format!("write [^{label}] in the text, or remove it"),
                );
            }
        }
    }

    /// A reference to a note that is not defined is plain text to the parser.
    pub(super) fn check_undefined_notes(&mut self, events: &[Spanned<'a>]) {
        let mut text = String::new();
        for (event, range) in events {
            if let Event::Text(piece) = event {
                text.push_str(piece);
            } else {
                text.clear();
            }
            if let Some((_, rest)) = text.split_once("[^")
                && let Some((label, _)) = rest.split_once(']')
            {
                self.problems.add(
                    self.line(range.start),
                    format!("there is no note `{label}`"),
                    format!("add a line `[^{label}]: …`"),
                );
                text.clear();
            }
        }
    }
}
