//! Text that knows where it came from, so that any stage can report a problem on the right line.

use core::ops::Range;

use toml::Spanned;

use crate::problem::{Diagnostics, Location, Namespace, ProblemKind, SourceText, Suggestion};

/// A piece of an author's text: a file, the content of a fenced block, or a single TOML string.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Snippet<'a> {
    pub(crate) text: &'a str,
    /// The location of the first character.
    pub(crate) location: Location<'a>,
}

impl<'a> Snippet<'a> {
    pub(crate) fn new(text: &'a str, location: Location<'a>) -> Self {
        Self { text, location }
    }

    /// Returns an entire file. `name` is the name to use in messages.
    pub(crate) fn of_file(name: &'a str, source: &'a SourceText, diagnostics: &'a Diagnostics) -> Self {
        Self::new(source.as_str(), diagnostics.at(name, 1).with_source(source))
    }

    /// Returns other text at the same location, usually one word of this snippet.
    pub(crate) fn with_text(self, text: &'a str) -> Self {
        Self { text, ..self }
    }

    pub(crate) fn slice(self, range: Range<usize>) -> Self {
        Self { location: self.at_offset(range.start), text: &self.text[range] }
    }

    pub(crate) fn lines(self) -> impl Iterator<Item = Self> {
        let numbered = self.text.lines().zip(self.location.line..);
        numbered.map(move |(text, line)| Self::new(text, self.location.with_line(line)))
    }

    /// Returns a string that was parsed from this TOML, with its location.
    pub(crate) fn field(self, value: &'a Spanned<String>) -> Self {
        Self::new(value.get_ref(), self.at(value))
    }

    /// Like [`Self::field`], for a string without a span. It is located by its key.
    pub(crate) fn field_by_key(self, key: &str, value: &'a str) -> Self {
        Self::new(value, self.at_key(key))
    }

    /// Locates a value that was parsed from this TOML.
    pub(crate) fn at<T>(self, value: &Spanned<T>) -> Location<'a> {
        self.at_offset(value.span().start)
    }

    pub(crate) fn at_offset(self, offset: usize) -> Location<'a> {
        self.location.after(self.text_before(offset))
    }

    /// Locates `key = …` or `[key]` in this TOML, or else the opening fence.
    pub(crate) fn at_key(self, key: &str) -> Location<'a> {
        self.find_key(key).unwrap_or_else(|| self.at_opening_fence())
    }

    pub(crate) fn find_key(self, key: &str) -> Option<Location<'a>> {
        self.lines().find(|line| defines_key(line.text.trim(), key)).map(|line| line.location)
    }

    /// Locates the line above the snippet, or line 1 if it starts the file.
    pub(crate) fn at_opening_fence(self) -> Location<'a> {
        self.location.with_line(self.location.line.saturating_sub(1).max(1))
    }

    pub(crate) fn text_before(self, offset: usize) -> &'a str {
        &self.text[..self.text.floor_char_boundary(offset)]
    }

    /// Treats the snippet as a name, and returns its index in `known`. Reports it if it isn't there.
    pub(crate) fn look_up(
        self,
        namespace: Namespace,
        known: impl IntoIterator<Item = impl AsRef<str>>,
    ) -> Option<usize> {
        let known: Vec<_> = known.into_iter().collect();
        let index = known.iter().position(|name| name.as_ref() == self.text);
        if index.is_none() {
            self.report_unknown(namespace, self.location.suggest(self.text, known));
        }
        index
    }

    pub(crate) fn report_unknown(self, namespace: Namespace, suggestion: Suggestion) {
        self.location.report(ProblemKind::UnknownName { namespace, name: self.text.to_owned(), suggestion });
    }
}

fn defines_key(line: &str, key: &str) -> bool {
    let is_header = line.starts_with('[') && line.trim_start_matches('[').trim_end_matches(']') == key;
    let is_assignment = line.strip_prefix(key).is_some_and(|rest| rest.trim_start().starts_with('='));
    is_header || is_assignment
}
