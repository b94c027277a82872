//! The glossary: what the course's words mean, and that lessons spell them so.

use toml::Spanned;

use super::markdown::{plain, slug};
use super::prose::inline;
use super::spec::GlossarySpec;
use super::targets::{Site, Targets};
use super::toml_text::TomlText;
use super::values;
use crate::course::Term;
use crate::problem::Problems;

/// Reads `glossary.toml`. Terms are in the order of the alphabet.
pub(crate) fn read(text: &str, targets: &Targets, problems: &mut Problems<'_>) -> Vec<Term> {
    let toml = TomlText { text, first_line: 1 };
    let Some(spec) = toml.parse::<GlossarySpec>(problems) else { return Vec::new() };
    let site = Site { targets, here: "glossary/" };
    let mut terms: Vec<Term> = Vec::new();
    for one in spec.term {
        let line = toml.line(&one.term.span());
        let term = plain(one.term.get_ref(), line, problems);
        let id = slug(&term);
        if let Some(first) = terms.iter().find(|other| other.id == id) {
            problems.add(line, format!("`{term}` is already explained"), format!("line {} does it", first.line));
        }
        if let Some(lesson) = &one.lesson {
            targets.check_lesson(lesson.get_ref(), toml.line(&lesson.span()), problems);
        }
        let lesson = one.lesson.map(Spanned::into_inner).unwrap_or_default();
        let place = toml.line(&one.definition.span());
        let definition = inline(one.definition.get_ref(), place, &site, &mut Vec::new(), problems);
        values::refuse(&definition, place, problems);
        if definition.contains("<a ") {
            problems.add(place, "a definition has no links", "take the link out: the glossary links the lesson");
        }
        terms.push(Term { id, term, also: one.also, not: one.not, definition, lesson, line });
    }
    terms.sort_by_key(|term| term.term.to_lowercase());
    terms
}

/// Adds the stock terms to a course's own. An own term replaces the stock one, and only own terms forbid forms.
pub(crate) fn with_stock_terms(mut own: Vec<Term>, stock: Vec<Term>) -> Vec<Term> {
    for term in stock {
        if own.iter().all(|own| own.id != term.id) {
            own.push(Term { not: Vec::new(), ..term });
        }
    }
    own.sort_by_key(|term| term.term.to_lowercase());
    own
}

/// Refuses the forms that the glossary refuses, in a page's prose: not in its blocks, nor in its links' addresses.
pub(crate) fn check_text(terms: &[Term], page: TomlText<'_>, problems: &mut Problems<'_>) {
    let mut fenced = false;
    for (n, text) in page.text.lines().enumerate() {
        if text.trim_start().starts_with("```") {
            fenced = !fenced;
        } else if !fenced {
            let mut parts = text.split("](");
            let mut prose = parts.next().unwrap_or_default().to_owned();
            for part in parts {
                prose.push_str(part.split_once(')').map_or("", |(_, prose)| prose));
            }
            check_line(terms, &prose, page.first_line + n, problems);
        }
    }
}

fn check_line(terms: &[Term], text: &str, line: usize, problems: &mut Problems<'_>) {
    let lower = text.to_lowercase();
    for (term, form) in terms.iter().flat_map(|term| term.not.iter().map(move |form| (term, form))) {
        let form = form.to_lowercase();
        let whole = |at: usize| {
            let letter = |c: Option<char>| c.is_some_and(char::is_alphanumeric);
            !letter(lower[..at].chars().next_back()) && !letter(lower[at + form.len()..].chars().next())
        };
        if lower.match_indices(&form).any(|(at, _)| whole(at)) {
            problems.add(line, format!("the course does not say `{form}`"), format!("write `{}`", term.term));
        }
    }
}
