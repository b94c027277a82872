//! Glossary terms in prose: `[quorum](term:quorum)` becomes a button that shows the definition.

use model::words::capitalize;
use pulldown_cmark::{Event, TagEnd};

use crate::parse::markdown::Token;
use crate::problem::Namespace;
use crate::resolve::index::CourseIndex;
use crate::snippet::Snippet;
use crate::types::Term;

/// Looks up a term, checks its spelling, and adds it to `marked_ids`. Returns `None` unless this is its first use.
pub(super) fn record_first_use<'a>(
    id: Snippet<'_>,
    spelling: &str,
    index: &'a CourseIndex,
    marked_ids: &mut Vec<String>,
) -> Option<&'a Term> {
    let Some(term) = index.terms.iter().find(|term| term.id == id.text) else {
        let suggestion = id.location.suggest(id.text, index.terms.iter().map(|term| &term.id));
        id.report_unknown(Namespace::Term, suggestion.or_hint("add it to glossary.toml"));
        return None;
    };
    let name = &term.term;
    if !index.is_remix && !is_known_spelling(term, spelling) {
        let help = format!("write `{name}`, or add this form to `also`");
        id.location.error(format!("the glossary doesn't list `{spelling}` as a form of `{name}`"), help);
    }
    if marked_ids.contains(&term.id) {
        if !index.is_remix {
            id.location.error(format!("the term `{name}` is marked twice on this page"), "mark its first use only");
        }
        return None;
    }
    marked_ids.push(term.id.clone());
    Some(term)
}

pub(super) fn render(Term { id, definition, .. }: &Term, label: &str) -> String {
    format!(
        "<button type=\"button\" class=\"term\" popovertarget=\"t-{id}\">{label}</button>\
         <span popover class=\"def\" id=\"t-{id}\">{definition}</span>"
    )
}

/// Returns the punctuation right after a term, skipping one closing emphasis tag.
pub(super) fn punctuation_after_term<'a>(following: &'a [Token<'_>]) -> &'a str {
    let mut events = following.iter().map(|token| &token.event).peekable();
    events.next_if(|event| matches!(event, Event::End(TagEnd::Strong | TagEnd::Emphasis)));
    let Some(Event::Text(text)) = events.next() else { return "" };
    text.split(|c| !".,:;!?)".contains(c)).next().unwrap_or_default()
}

fn is_known_spelling(term: &Term, spelling: &str) -> bool {
    term.aliases.iter().chain([&term.term]).any(|form| spelling == form || spelling == capitalize(form))
}
