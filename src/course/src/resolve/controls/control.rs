//! A control as its author wrote it, and the markup that all controls share.

use pulldown_cmark::{Event, Tag};

use crate::parse::control::{ControlKind, parse_address};
use crate::parse::markdown::Token;
use crate::resolve::plain_text::plain_text;
use crate::snippet::Snippet;

/// Separates the labels of a control with several buttons.
pub(super) const LABEL_SEPARATOR: &str = " / ";

/// A link of the form `[label](<kind:arguments> "outcome")`.
pub(crate) struct Control<'a> {
    pub(super) kind: ControlKind,
    pub(super) arguments: Snippet<'a>,
    /// HTML.
    pub(super) label: String,
    /// Plain text that the lab shows once the control's steps have finished; usually empty.
    pub(super) outcome: String,
    /// Overrides a slider's accessible name.
    pub(crate) slider_name: Option<String>,
}

impl<'a> Control<'a> {
    /// Returns `None` unless the token starts a link with a control's address.
    pub(crate) fn from_link(link: &'a Token<'_>, label: String) -> Option<Self> {
        let Event::Start(Tag::Link { dest_url, title, .. }) = &link.event else { return None };
        let (kind, arguments) = parse_address(dest_url)?;
        let outcome = plain_text(Snippet::new(title, link.location));
        Some(Self { kind, arguments: Snippet::new(arguments.trim(), link.location), label, outcome, slider_name: None })
    }

    pub(super) fn take_first_argument(&mut self) -> Snippet<'a> {
        let text = self.arguments.text;
        let (first, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        self.arguments.text = rest.trim_start();
        self.arguments.with_text(first)
    }

    /// Returns one label per button, or reports that the counts differ.
    pub(super) fn split_label(&self, button_count: usize) -> Option<Vec<&str>> {
        if button_count == 1 {
            return Some(vec![&self.label]);
        }
        let labels: Vec<&str> = self.label.split(LABEL_SEPARATOR).collect();
        if labels.len() != button_count {
            let message = format!("this control needs {button_count} labels, not {}", labels.len());
            return self.fail(message, format!("write one for each button, separated by `{LABEL_SEPARATOR}`"));
        }
        Some(labels)
    }

    pub(super) fn reject_outcome<T>(&self) -> Option<T> {
        let help = "use a single `do:` that starts like `from 2s` and ends like `play 1s`";
        self.fail("this control has no fixed outcome to describe", help)
    }

    pub(super) fn fail<T>(&self, message: impl Into<String>, help: impl Into<String>) -> Option<T> {
        self.arguments.location.fail(message, help)
    }
}

/// Wraps buttons or a slider in the element that ties them to a figure. Each of `attributes` starts with a space.
pub(super) fn wrap(figure_id: &str, attributes: &str, content: &str) -> String {
    format!(r#"<span class="control" data-evidence="{figure_id}"{attributes}>{content}</span>"#)
}

/// Renders a button that sends a command to its figure. Each of `attributes` starts with a space.
pub(super) fn button(command: &str, value: &str, attributes: &str, label: &str) -> String {
    format!(r#"<button type="button" data-do="{command}" data-value="{value}"{attributes}>{label}</button>"#)
}
