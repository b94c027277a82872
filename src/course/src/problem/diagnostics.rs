//! Collects problems. Reading continues after an error, so that an author sees all of them at once.

use core::cell::{Cell, RefCell};
use core::fmt;

use super::kind::ProblemKind;
use super::source_text::SourceText;
use super::suggestion::Suggestion;

/// The names that one read may compare for suggestions. Each broken link is compared with every heading, for example.
const COMPARED_NAMES_MAX: usize = 20_000;

/// An error or a warning about a course's files.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Problem {
    pub file: String,
    /// Counts from 1; 0 if the problem concerns the entire file.
    pub line: usize,
    pub kind: ProblemKind,
}

/// Formats the problem like a compiler: `lesson.md:42: the mistake; the fix`.
impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => write!(f, "{}: {}", self.file, self.kind),
            line => write!(f, "{}:{line}: {}", self.file, self.kind),
        }
    }
}

impl std::error::Error for Problem {}

pub(crate) fn sort_by_location(problems: &mut [Problem]) {
    problems.sort_by(|a, b| (&a.file, a.line).cmp(&(&b.file, b.line)));
}

/// The problems found so far. They are added through a [`Location`], and never retracted.
///
/// The lists are in `RefCell`s so that every location can hold a shared reference to them.
#[derive(Debug, Default)]
pub(crate) struct Diagnostics {
    errors: RefCell<Vec<Problem>>,
    warnings: RefCell<Vec<Problem>>,
    compared_names: Cell<usize>,
}

impl Diagnostics {
    /// Runs `read`, and returns its result unless it reported errors.
    pub(crate) fn collect<T>(read: impl FnOnce(&Self) -> Option<T>) -> Result<T, Vec<Problem>> {
        let diagnostics = Self::default();
        let result = read(&diagnostics);
        let mut errors = diagnostics.errors.into_inner();
        sort_by_location(&mut errors);
        match result {
            Some(value) if errors.is_empty() => Ok(value),
            _ => Err(errors),
        }
    }

    pub(crate) fn at<'a>(&'a self, file: &'a str, line: usize) -> Location<'a> {
        Location { diagnostics: self, source: None, file, line }
    }

    /// Returns the location for problems that concern an entire file.
    pub(crate) fn at_file<'a>(&'a self, file: &'a str) -> Location<'a> {
        self.at(file, 0)
    }

    pub(crate) fn take_warnings(&self) -> Vec<Problem> {
        let mut warnings = self.warnings.take();
        sort_by_location(&mut warnings);
        // A line with several HTML tags, for example, needs only one warning.
        warnings.dedup();
        warnings
    }

    fn error_count(&self) -> usize {
        self.errors.borrow().len()
    }
}

/// A line of a file, at which problems can be reported.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Location<'a> {
    diagnostics: &'a Diagnostics,
    /// The file's text, if it is loaded.
    source: Option<&'a SourceText>,
    pub(crate) file: &'a str,
    pub(crate) line: usize,
}

impl<'a> Location<'a> {
    pub(crate) fn with_line(self, line: usize) -> Self {
        Self { line, ..self }
    }

    pub(crate) fn with_source(self, source: &'a SourceText) -> Self {
        Self { source: Some(source), ..self }
    }

    /// Locates the end of text that starts here.
    pub(crate) fn after(self, text: &str) -> Self {
        let indexed = self.source.and_then(|source| source.count_line_ends(text));
        self.with_line(self.line + indexed.unwrap_or_else(|| text.matches('\n').count()))
    }

    /// Reports an error, which makes the read fail.
    pub(crate) fn report(self, kind: ProblemKind) {
        self.diagnostics.errors.borrow_mut().push(self.problem(kind));
    }

    /// Reports a [`ProblemKind::Invalid`] error. `help` may be empty.
    pub(crate) fn error(self, message: impl Into<String>, help: impl Into<String>) {
        self.report(ProblemKind::invalid(message, help));
    }

    /// Like [`Self::error`], and returns `None` for the caller to pass on.
    pub(crate) fn fail<T>(self, message: impl Into<String>, help: impl Into<String>) -> Option<T> {
        self.error(message, help);
        None
    }

    pub(crate) fn warn(self, kind: ProblemKind) {
        self.diagnostics.warnings.borrow_mut().push(self.problem(kind));
    }

    /// Reports a [`ProblemKind::Advice`] warning.
    pub(crate) fn advise(self, message: impl Into<String>, help: impl Into<String>) {
        self.warn(ProblemKind::Advice { message: message.into(), help: help.into() });
    }

    /// Like [`Suggestion::new`], for options that an author can have any number of. Past a budget, it suggests nothing.
    pub(crate) fn suggest(self, unknown: &str, options: impl IntoIterator<Item = impl AsRef<str>>) -> Suggestion {
        let compared = &self.diagnostics.compared_names;
        if compared.get() >= COMPARED_NAMES_MAX {
            return Suggestion::ChooseFrom(Vec::new());
        }
        let options: Vec<_> = options.into_iter().collect();
        compared.set(compared.get() + options.len());
        Suggestion::new(unknown, options)
    }

    pub(crate) fn checkpoint(self) -> Checkpoint<'a> {
        Checkpoint {
            diagnostics: self.diagnostics,
            error_count: self.diagnostics.error_count(),
            warning_count: self.diagnostics.warnings.borrow().len(),
        }
    }

    fn problem(self, kind: ProblemKind) -> Problem {
        Problem { file: self.file.to_owned(), line: self.line, kind }
    }
}

/// Detects errors in one step, so that later steps that would only repeat them can be skipped.
pub(crate) struct Checkpoint<'a> {
    diagnostics: &'a Diagnostics,
    error_count: usize,
    warning_count: usize,
}

impl Checkpoint<'_> {
    /// Returns whether no error has been reported since the checkpoint was taken.
    pub(crate) fn is_clean(&self) -> bool {
        self.diagnostics.error_count() == self.error_count
    }

    /// Returns the warnings reported since the checkpoint was taken.
    pub(crate) fn new_warnings(&self) -> Vec<Problem> {
        self.diagnostics.warnings.borrow()[self.warning_count..].to_vec()
    }
}
