//! The TOML at the top of a page.

use toml::Spanned;

use super::catalog::Listed;
use super::markdown::plain;
use super::prose::{Wanted, inline};
use super::spec::{FrontSpec, IncidentSpec, SourceSpec};
use super::targets::Site;
use super::toml_text::TomlText;
use super::values;
use crate::course::{Incident, Meta, Source};
use crate::problem::Problems;

/// Cuts a file into its front matter and its text.
pub(super) fn split<'t>(text: &'t str, problems: &mut Problems<'_>) -> Option<(TomlText<'t>, TomlText<'t>)> {
    let mut end = 0;
    let mut fences = text.split_inclusive('\n').filter_map(|line| {
        end += line.len();
        (line.trim() == "+++").then_some(end - line.len()..end)
    });
    let opens = fences.next().filter(|opens| text[..opens.start].trim().is_empty());
    let (Some(opens), Some(closes)) = (opens, fences.next()) else {
        let (what, help) = if text.trim_start().starts_with("---") {
            ("the front matter is YAML", "write it as TOML between two lines of +++, such as title = \"…\"")
        } else {
            ("the front matter is missing", "begin the file with TOML between two lines of +++")
        };
        problems.add(1, what, help);
        return None;
    };
    let piece = |range: core::ops::Range<usize>| TomlText {
        first_line: 1 + text[..range.start].matches('\n').count(),
        text: &text[range],
    };
    Some((piece(opens.end..closes.start), piece(closes.end..text.len())))
}

/// Reads a lesson's front matter. `estimate` stands in if it gives no minutes.
pub(super) fn meta(
    spec: FrontSpec,
    listed: &Listed,
    estimate: u32,
    front: TomlText<'_>,
    site: &Site<'_>,
    wanted: &mut Vec<Wanted>,
    problems: &mut Problems<'_>,
) -> Meta {
    if let Some(number) = spec.number.filter(|number| *number.get_ref() != listed.number && !site.targets.is_remix) {
        let help = format!("course.toml gives it the number {}", listed.number);
        problems.add(front.line(&number.span()), format!("this is not lesson {}", number.get_ref()), help);
    }
    let title_line = front.line(&spec.title.span());
    let title = plain(spec.title.get_ref(), title_line, problems);
    if let Some(listed) = listed.title.as_ref().filter(|listed| **listed != title) {
        problems.add(title_line, format!("the title is “{title}”"), format!("course.toml calls it “{listed}”"));
    }
    for lesson in &spec.builds_on {
        site.targets.check_lesson(lesson.get_ref(), front.line(&lesson.span()), problems);
    }
    let deck = plain(&spec.deck, front.line_of_key("deck"), problems);
    let incident = spec.incident.map(|incident| read_incident(incident, front, problems));
    let sources = spec.sources.into_iter().map(|source| read_source(source, front, problems)).collect();
    let mut html = |text: &Spanned<String>| {
        let line = front.line(&text.span());
        let html = inline(text.get_ref(), line, site, wanted, problems);
        values::refuse(&html, line, problems);
        html
    };
    Meta {
        number: listed.number,
        title,
        deck,
        minutes: spec.minutes.map_or(estimate, u32::from),
        goals: spec.goals.iter().map(&mut html).collect(),
        misconception: spec.misconception.as_ref().map(&mut html),
        builds_on: spec.builds_on.into_iter().map(Spanned::into_inner).collect(),
        incident,
        takeaways: spec.takeaways.iter().map(&mut html).collect(),
        sources,
    }
}

fn read_incident(spec: IncidentSpec, front: TomlText<'_>, problems: &mut Problems<'_>) -> Incident {
    let line = front.line(&spec.url.span());
    check_address(spec.url.get_ref(), line, problems);
    let mut text = |text: &str| plain(text, line, problems);
    let (title, who, date) = (text(&spec.title), text(&spec.who), text(&spec.date));
    Incident { title, who, date, url: spec.url.into_inner() }
}

fn check_address(url: &str, line: usize, problems: &mut Problems<'_>) {
    if !url.starts_with("https://") && !url.starts_with("http://") {
        problems.add(line, format!("`{url}` is not an address"), "write https://…");
    }
}

fn read_source(spec: SourceSpec, front: TomlText<'_>, problems: &mut Problems<'_>) -> Source {
    let line = front.line(&spec.url.span());
    check_address(spec.url.get_ref(), line, problems);
    let mut text = |text: &str| plain(text, line, problems);
    Source {
        title: text(&spec.title),
        authors: text(&spec.authors),
        venue: text(&spec.venue),
        note: text(&spec.note),
        url: spec.url.into_inner(),
    }
}
