//! Resolves the manifest's authors, licence, language and links, and finds the texts that aren't the authors'.

use std::collections::{BTreeMap, BTreeSet};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use pulldown_cmark::{Event, LinkType, Tag};

use super::catalog::Catalog;
use super::index::CourseIndex;
use super::links::{Linker, PageId};
use super::prose::render_inline;
use super::{home, tracks};
use crate::load::{FilePath, Stock};
use crate::parse::address::is_external;
use crate::parse::language;
use crate::parse::manifest::{self, Manifest};
use crate::parse::markdown::{Token, tokenize};
use crate::parse::spec::course::AuthorsSpec;
use crate::snippet::Snippet;
use crate::types::{Authorship, Course, Term};

const PATH_PLACEHOLDER: &str = "{path}";
const ESCAPED_IN_PATHS: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'_').remove(b'.');

/// Leaves `stock_texts` for [`find_stock_texts`], which needs the finished course.
pub(crate) fn resolve(
    Manifest { toml, spec, .. }: &Manifest<'_>,
    catalog: &Catalog,
    index: &CourseIndex,
) -> Authorship {
    let mut authors = match &spec.authors {
        None => Vec::new(),
        Some(AuthorsSpec::One(name)) => vec![name.clone()],
        Some(AuthorsSpec::Several(names)) => names.clone(),
    };
    authors.retain(|name| !name.trim().is_empty());
    let lesson_ids = catalog.lessons.iter().map(|lesson| lesson.id.clone());
    Authorship {
        authors,
        licence: spec.licence.as_ref().and_then(|line| render_licence(toml.field(line), index)).unwrap_or_default(),
        language: spec.language.as_ref().and_then(|tag| language::parse(toml.field(tag))),
        edit_urls: spec.edit_url.as_ref().and_then(|url| edit_urls(toml.field(url), catalog)).unwrap_or_default(),
        report_url: spec.report_url.as_ref().and_then(|url| report_url(toml.field(url))),
        stock_lesson_ids: lesson_ids.filter(|id| catalog.is_stock_id(id)).collect(),
        stock_texts: BTreeSet::new(),
    }
}

fn render_licence(line: Snippet<'_>, index: &CourseIndex) -> Option<String> {
    // The same HTML is on every page, so it can't hold a relative address.
    let is_relative = |token: &Token<'_>| match &token.event {
        Event::Start(Tag::Link { link_type, dest_url, .. }) => *link_type != LinkType::Email && !is_external(dest_url),
        Event::Start(Tag::Image { dest_url, .. }) => !is_external(dest_url),
        _ => false,
    };
    if tokenize(line).iter().any(is_relative) {
        return line.location.fail("a link in the licence needs a full address", "write [the terms](https://…)");
    }
    let mut linker = Linker::new(PageId::Home, line.location.file, index);
    (!line.text.trim().is_empty()).then(|| render_inline(line, &mut linker))
}

fn edit_urls(url: Snippet<'_>, catalog: &Catalog) -> Option<BTreeMap<String, String>> {
    let is_web_address = url.text.starts_with("https://") || url.text.starts_with("http://");
    if !is_web_address || url.text.replace(PATH_PLACEHOLDER, "").contains(['{', '}']) {
        let help = format!("write one like https://github.com/OWNER/REPO/edit/main/{PATH_PLACEHOLDER}");
        return url.location.fail(format!("`{}` is not an address for editing", url.text), help);
    }
    let template = if url.text.contains(PATH_PLACEHOLDER) {
        url.text.to_owned()
    } else {
        format!("{}/{PATH_PLACEHOLDER}", url.text.trim_end_matches('/'))
    };
    let mut urls = BTreeMap::new();
    for lesson in &catalog.lessons {
        if let Some(FilePath::Local(path)) = &lesson.file {
            let path = utf8_percent_encode(path, ESCAPED_IN_PATHS).to_string();
            urls.insert(lesson.id.clone(), template.replace(PATH_PLACEHOLDER, &path));
        }
    }
    Some(urls)
}

/// Adds the parameters that GitHub and mail programs read, unless the address has its own placeholders.
fn report_url(url: Snippet<'_>) -> Option<String> {
    let address = url.text.trim();
    let is_mail = address.starts_with("mailto:");
    let is_address = is_mail || address.starts_with("https://") || address.starts_with("http://");
    let bare = address.replace("{title}", "").replace("{body}", "");
    if !is_address || bare.contains(['{', '}']) {
        let help = "write one like https://github.com/OWNER/REPO/issues/new, or mailto:NAME@example.org; \
                    its only placeholders are {title} and {body}";
        return url.location.fail(format!("`{address}` is not an address for reports"), help);
    }
    if bare != address {
        return Some(address.to_owned());
    }
    let separator = if address.contains('?') { '&' } else { '?' };
    let title_key = if is_mail { "subject" } else { "title" };
    Some(format!("{address}{separator}{title_key}={{title}}&body={{body}}"))
}

/// Compares words rather than files, because an author's copy of a stock file may or may not have been translated.
pub(crate) fn find_stock_texts(course: &Course, stock: &Stock, local_terms: &[Term]) -> BTreeSet<String> {
    let is_in_stock = |file: &str, text: &str| {
        let string = format!("\"{}\"", text.replace('’', "'"));
        stock.file(file).is_some_and(|source| source.replace('’', "'").contains(&string))
    };
    let mut texts = BTreeSet::from([home::DEFAULT_PROMISE, tracks::DEFAULT_TITLE, "Lessons"]);

    let stock_entries = course.entries().filter(|(_, entry)| course.authorship.stock_lesson_ids.contains(&entry.id));
    let titles = stock_entries.flat_map(|(part, entry)| [part.title.as_str(), entry.title.as_str()]);
    texts.extend(titles.filter(|title| is_in_stock(manifest::FILE, title)));

    let symptoms = course.symptoms.iter().map(|symptom| symptom.text.as_str());
    texts.extend(symptoms.filter(|text| is_in_stock("symptoms.toml", text)));

    let decks = course.workshops.iter().map(|workshops| workshops.deck.as_str());
    texts.extend(decks.filter(|deck| is_in_stock("workshops.md", deck)));

    for repair in &course.repairs {
        if is_in_stock(&format!("repairs/{}.toml", repair.id), &repair.title) {
            texts.insert(&repair.title);
        }
    }
    for term in &course.glossary {
        if !local_terms.contains(term) || is_in_stock("glossary.toml", &term.definition) {
            texts.insert(&term.definition);
        }
    }
    texts.into_iter().map(str::to_owned).collect()
}
