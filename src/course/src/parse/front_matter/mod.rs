//! Front matter: TOML between `+++` lines, YAML between `---` lines, or none.
//!
//! TOML is written for Cutset, so an unknown key is an error. YAML is usually written for other tools.

mod yaml;

use core::ops::Range;

use super::spec::front_matter::PageSpec;
use super::toml_text::{self, Parsed};
use crate::snippet::Snippet;

/// YAML keys that control a static site generator, and mean nothing to a reader.
const GENERATOR_KEYS: &[&str] = &[
    "aliases",
    "comments",
    "content_type",
    "cover",
    "draft",
    "image",
    "keywords",
    "layout",
    "linktitle",
    "menu",
    "nav_order",
    "order",
    "permalink",
    "redirect_from",
    "sidebar",
    "sidebar_label",
    "sidebar_position",
    "slug",
    "template",
    "toc",
    "weight",
];

pub(super) struct FrontMatter<'a, T> {
    /// `None` if it has errors.
    pub(super) parsed: Option<Parsed<'a, T>>,
    pub(super) plain: PlainFields,
}

/// The YAML fields that are shown as they were typed.
#[derive(Default)]
pub(super) struct PlainFields {
    pub(super) title: Option<String>,
    pub(super) deck: String,
    /// The names and values of fields that Cutset has no use for, such as an incident's date and severity.
    pub(super) properties: Vec<(String, String)>,
}

/// Returns the front matter and the rest of the file.
pub(super) fn split<T: PageSpec>(file: Snippet<'_>) -> Option<(FrontMatter<'_, T>, Snippet<'_>)> {
    let from_toml = |toml| FrontMatter { parsed: toml_text::parse(toml), plain: PlainFields::default() };
    if let Some((toml, body)) = split_at_delimiters(file, "+++") {
        return Some((from_toml(toml), body));
    }
    if is_toml(file) {
        return file.location.fail("the front matter is not closed", "end it with a line of +++");
    }
    if let Some((source, body)) = split_at_delimiters(file, "---")
        && let Some(fields) = yaml::parse(source)
    {
        return Some((from_yaml(&fields, source), body));
    }
    Some((from_toml(file.slice(0..0)), file))
}

pub(super) fn is_toml(file: Snippet<'_>) -> bool {
    file.text.split_whitespace().next() == Some("+++")
}

fn from_yaml<'a, T: PageSpec>(fields: &[yaml::Field], source: Snippet<'a>) -> FrontMatter<'a, T> {
    let mut plain = PlainFields::default();
    let mut spec_fields = Vec::new();
    for field in fields {
        let text = field.value.to_text();
        match field.key.to_lowercase().as_str() {
            key if text.is_empty() || GENERATOR_KEYS.contains(&key) => {}
            "title" => plain.title = Some(text),
            "deck" | "description" | "subtitle" | "summary" if plain.deck.is_empty() => plain.deck = text,
            // A post-mortem's `number` is not its position in the course.
            key if key != "number" && yaml::deserialize::<T>([field]).is_some() => spec_fields.push(field),
            _ => plain.properties.push((field.key.clone(), text)),
        }
    }
    FrontMatter { parsed: yaml::deserialize(spec_fields).map(|spec| Parsed { toml: source, spec }), plain }
}

fn split_at_delimiters<'a>(file: Snippet<'a>, delimiter: &str) -> Option<(Snippet<'a>, Snippet<'a>)> {
    let opening = find_line(file.text, 0, delimiter).filter(|line| file.text[..line.start].trim().is_empty())?;
    let closing = find_line(file.text, opening.end, delimiter)?;
    Some((file.slice(opening.end..closing.start), file.slice(closing.end..file.text.len())))
}

/// Finds the first line at or after `offset` that has only this content.
fn find_line(text: &str, mut offset: usize, content: &str) -> Option<Range<usize>> {
    for line in text[offset..].split_inclusive('\n') {
        if line.trim() == content {
            return Some(offset..offset + line.len());
        }
        offset += line.len();
    }
    None
}
