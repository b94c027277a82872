//! The kinds of problems, and their messages.

use core::fmt;

use sim::Time;

use super::suggestion::Suggestion;

/// A mistake has its own variant if several rules report it, or if code needs its details.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ProblemKind {
    Unreadable {
        reason: String,
    },
    InvalidEncoding,
    /// `table` is `None` at the top level, here and in `MissingKey`.
    UnknownKey {
        key: String,
        table: Option<String>,
        suggestion: Suggestion,
    },
    MissingKey {
        key: String,
        table: Option<String>,
    },
    UnknownName {
        namespace: Namespace,
        name: String,
        suggestion: Suggestion,
    },
    InvalidId {
        id: String,
    },
    DuplicateId {
        id: String,
        first_line: usize,
    },
    /// A reference to a lesson that `course.toml` lists, but that has no file yet.
    UnwrittenLesson {
        id: String,
    },
    /// A time beyond the end of a run. `subject` starts the message, such as "this claim".
    AfterEnd {
        subject: &'static str,
        at: Time,
        until: Time,
    },
    /// A mistake that appears only once the settings of `[challenge.prevented]` are applied.
    InOverrides(Box<ProblemKind>),
    /// Any other error. `help` may be empty.
    Invalid {
        message: String,
        help: String,
    },
    /// A warning about markup that readers will see as text.
    LiteralMarkup(Markup),
    /// A warning about a track that teaches a lesson without its prerequisite.
    MissingPrerequisite {
        lesson: String,
        prerequisite: String,
    },
    /// Any other warning.
    Advice {
        message: String,
        help: String,
    },
}

impl ProblemKind {
    pub(crate) fn invalid(message: impl Into<String>, help: impl Into<String>) -> Self {
        Self::Invalid { message: message.into(), help: help.into() }
    }

    /// Returns the name that the author probably meant, if the problem is a misspelling.
    pub fn intended_name(&self) -> Option<&str> {
        match self {
            Self::UnknownKey { suggestion: Suggestion::DidYouMean(name), .. }
            | Self::UnknownName { suggestion: Suggestion::DidYouMean(name), .. } => Some(name),
            _ => None,
        }
    }

    /// Describes the mistake.
    pub fn message(&self) -> String {
        match self {
            Self::Unreadable { reason } => format!("can't be read: {reason}"),
            Self::InvalidEncoding => "this is not UTF-8 text".to_owned(),
            Self::UnknownKey { key, table: None, .. } => format!("unknown key `{key}`"),
            Self::UnknownKey { key, table: Some(table), .. } => format!("unknown key `{key}` in {table}"),
            Self::MissingKey { key, table: None } => format!("`{key}` is missing"),
            Self::MissingKey { key, table: Some(table) } => format!("`{key}` is missing from {table}"),
            Self::UnknownName { namespace, name, .. } => namespace.describe_unknown(name),
            Self::InvalidId { id } => format!("`{id}` is not a valid id"),
            Self::DuplicateId { id, first_line } => format!("the id `{id}` is already taken on line {first_line}"),
            Self::UnwrittenLesson { id } => format!("the lesson `{id}` isn't written yet"),
            Self::AfterEnd { subject, at, until } => format!("{subject} is at {at}, after the run's end at {until}"),
            Self::InOverrides(kind) => format!("these settings make the lab invalid: {}", kind.message()),
            Self::LiteralMarkup(Markup::Html(tag)) => format!("this HTML is shown as text: `<{tag}>`"),
            Self::LiteralMarkup(Markup::Control | Markup::ControlInString) => {
                "this control is shown as text".to_owned()
            }
            Self::MissingPrerequisite { lesson, prerequisite } => {
                format!("`{lesson}` builds on `{prerequisite}`, which the track has not taught")
            }
            Self::Invalid { message, .. } | Self::Advice { message, .. } => message.clone(),
        }
    }

    /// Describes the fix; empty if there is nothing to add to the message.
    pub fn help(&self) -> String {
        match self {
            Self::Unreadable { .. } => String::new(),
            Self::InvalidEncoding => "save the file again as UTF-8".to_owned(),
            Self::UnknownKey { suggestion, .. } | Self::UnknownName { suggestion, .. } => suggestion.to_string(),
            Self::MissingKey { key, .. } => format!("add `{key} = …`"),
            Self::InvalidId { .. } => "use lower-case words joined by hyphens".to_owned(),
            Self::DuplicateId { .. } => "choose another".to_owned(),
            Self::UnwrittenLesson { .. } => "write it, or refer to another lesson".to_owned(),
            Self::AfterEnd { .. } => "choose an earlier time or raise `until`".to_owned(),
            Self::InOverrides(kind) => kind.help(),
            Self::LiteralMarkup(Markup::Html(_)) => "write it in Markdown, or put it in backticks".to_owned(),
            Self::LiteralMarkup(Markup::Control) => {
                "put its address in angle brackets: [words](<play:lab 0s>)".to_owned()
            }
            Self::LiteralMarkup(Markup::ControlInString) => {
                "move it to the lesson's text, with its address in angle brackets".to_owned()
            }
            Self::MissingPrerequisite { prerequisite, .. } => {
                format!("put `{prerequisite}` earlier in the track, or add it to `known`")
            }
            Self::Invalid { help, .. } | Self::Advice { help, .. } => help.clone(),
        }
    }
}

impl fmt::Display for ProblemKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.help().as_str() {
            "" => f.write_str(&self.message()),
            help => write!(f, "{}; {help}", self.message()),
        }
    }
}

/// Markup that Markdown accepts, but that has no effect in a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Markup {
    /// With the name of its first tag.
    Html(String),
    /// A control whose address has spaces but no angle brackets.
    Control,
    /// Like `Control`, but in a TOML string, where angle brackets alone wouldn't make it work.
    ControlInString,
}

impl Markup {
    pub(crate) fn from_html(html: &str) -> Self {
        const NAME_CHARS_MAX: usize = 40;
        let tag = html.trim_start().trim_start_matches(['<', '/']);
        Self::Html(
            tag.chars().take_while(|c| c.is_ascii_graphic() && !"/>".contains(*c)).take(NAME_CHARS_MAX).collect(),
        )
    }
}

/// The kind of thing that a name refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Namespace {
    // Built in.
    Action,
    Fault,
    Predicate,
    Protocol,
    Service,
    Sheet,
    Value,
    // Defined by the course.
    Lesson,
    Repair,
    RaftStage,
    Term,
    // Defined by a page.
    Choice,
    History,
    Lab,
    Process,
    Question,
    // Defined by a lab.
    Client,
    Figure,
    InspectorRow,
    Key,
    Node,
    Promise,
    Setting,
}

impl Namespace {
    fn describe_unknown(self, name: &str) -> String {
        match self {
            Self::Action => format!("unknown action `{name}`"),
            Self::Fault => format!("unknown kind of fault `{name}`"),
            Self::Predicate => format!("unknown predicate `{name}`"),
            Self::Protocol => format!("unknown protocol `{name}`"),
            Self::Service => format!("there is no service `{name}`"),
            Self::Sheet => format!("a lab has no details called `{name}`"),
            Self::Value => format!("unknown value `{name}`"),
            Self::Lesson => format!("there is no lesson `{name}`"),
            Self::RaftStage => format!("there is no stage `{name}`"),
            Self::Repair => format!("there is no repair `{name}`"),
            Self::Term => format!("the glossary has no term `{name}`"),
            Self::Choice => format!("there is no choice `{name}`"),
            Self::History => format!("there is no history `{name}` on this page"),
            Self::Lab => format!("there is no lab `{name}` on this page"),
            Self::Process => format!("there is no process `{name}`"),
            Self::Question => format!("there is no question `{name}`"),
            Self::Client => format!("there is no client `{name}` in this lab"),
            Self::Figure => format!("this lab shows no figure `{name}`"),
            Self::InspectorRow => format!("no node shows a row `{name}`"),
            Self::Key => format!("no client uses the key `{name}`"),
            Self::Node => format!("there is no node `{name}` in this lab"),
            Self::Promise => format!("this lab makes no promise `{name}`"),
            Self::Setting => format!("this lab has no setting `{name}`"),
        }
    }
}
