//! Resolves the addresses of links to relative URLs.
//!
//! A page can't see another page's anchors. So each page records its anchors and its links, to be matched up later.

use core::fmt;
use std::borrow::Cow;
use std::collections::BTreeMap;

use percent_encoding::percent_decode_str;
use sim::{Span, Time};

use super::index::CourseIndex;
use crate::problem::ProblemKind;
use crate::snippet::Snippet;
use crate::types::{Course, Page};

#[derive(Clone, Debug)]
pub(crate) struct PageLinks {
    pub(crate) id: PageId,
    pub(crate) file: String,
    pub(crate) anchors: BTreeMap<String, Anchor>,
    pub(crate) outgoing: Vec<AnchorLink>,
    /// The targets of `site:` links, relative to the site's root.
    pub(crate) site_paths: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PageId {
    Home,
    Glossary,
    Workshops,
    Lesson(String),
}

impl fmt::Display for PageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Home => f.write_str("the home page"),
            Self::Glossary => f.write_str("the glossary"),
            Self::Workshops => f.write_str("the workshops page"),
            Self::Lesson(id) => write!(f, "lesson `{id}`"),
        }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Anchor {
    pub(crate) kind: AnchorKind,
    line: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AnchorKind {
    Heading,
    Lab {
        until: Time,
    },
    OtherBlock,
    /// A block with errors. Any link to it is accepted, to avoid follow-on errors.
    InvalidBlock,
}

#[derive(Clone, Debug)]
pub(crate) struct AnchorLink {
    pub(crate) line: usize,
    pub(crate) page: PageId,
    pub(crate) anchor: String,
    /// The time in a link to a lab, as in `#two-leaders@1674ms`.
    pub(crate) moment: Option<Time>,
}

/// Resolves and records the links of one page.
pub(crate) struct Linker<'a> {
    pub(super) index: &'a CourseIndex,
    pub(super) links: PageLinks,
}

impl<'a> Linker<'a> {
    pub(crate) fn new(id: PageId, file: &str, index: &'a CourseIndex) -> Self {
        let links = PageLinks {
            id,
            file: file.to_owned(),
            anchors: BTreeMap::new(),
            outgoing: Vec::new(),
            site_paths: Vec::new(),
        };
        Self { index, links }
    }

    /// Returns the page's number, if it is a lesson.
    pub(super) fn lesson_number(&self) -> Option<u32> {
        let PageId::Lesson(id) = &self.links.id else { return None };
        Some(self.index.lessons.get(id)?.number)
    }

    /// Records an anchor, or reports that its id is taken.
    pub(super) fn add_anchor(&mut self, id: Snippet<'_>, kind: AnchorKind) {
        let Some(first) = self.links.anchors.get(id.text) else {
            self.links.anchors.insert(id.text.to_owned(), Anchor { kind, line: id.location.line });
            return;
        };
        let duplicate = ProblemKind::DuplicateId { id: id.text.to_owned(), first_line: first.line };
        if kind == AnchorKind::Heading {
            // A heading's id is usually implicit, so the author may not know how to choose one.
            id.location.error(duplicate.message(), "add {#another} after the heading");
        } else {
            id.location.report(duplicate);
        }
    }

    /// Returns the URL for a link's address, or reports why there is none.
    pub(super) fn resolve(&mut self, address: Snippet<'_>) -> Option<String> {
        let Snippet { text, location } = address;
        if is_external(text) {
            Some(text.to_owned())
        } else if let Some(fragment) = text.strip_prefix('#') {
            self.resolve_fragment(self.links.id.clone(), address.with_text(fragment))
        } else if let Some(target) = text.strip_prefix("lesson:") {
            self.resolve_lesson(address.with_text(target))
        } else if let Some(path) = text.strip_prefix("site:") {
            self.links.site_paths.push(path.to_owned());
            // The site generator checks these, once all of its pages exist.
            Some(relative_url(self.page_path(), path))
        } else if let Some(id) = text.rsplit('/').next().and_then(|name| name.strip_suffix(".md")) {
            location.fail(format!("`{text}` is a file"), format!("link to the lesson by its id: lesson:{id}"))
        } else {
            let help = "write https://…, lesson:<id>, term:<id>, site:<address> or #<heading>; \
                        set:, do: and play: are for labs";
            location.fail(format!("`{text}` is not a supported link"), help)
        }
    }

    /// Resolves `id` or `id#fragment`.
    fn resolve_lesson(&mut self, target: Snippet<'_>) -> Option<String> {
        let (id, fragment) = target.text.split_once('#').unwrap_or((target.text, ""));
        let mut url = relative_url(self.page_path(), self.index.look_up_path(target.with_text(id))?);
        if !fragment.is_empty() {
            url += &self.resolve_fragment(PageId::Lesson(id.to_owned()), target.with_text(fragment))?;
        }
        Some(url)
    }

    /// Resolves `anchor` or `lab@1674ms` to a URL fragment, including its `#`.
    fn resolve_fragment(&mut self, page: PageId, fragment: Snippet<'_>) -> Option<String> {
        let decoded = percent_decode(fragment.text);
        let (anchor, moment) = match decoded.split_once('@') {
            None => (decoded.as_ref(), None),
            Some((lab, time)) => {
                let Ok(span) = time.parse::<Span>() else {
                    let help = "write `#lab@1674ms`, with the lab's id";
                    return fragment.location.fail(format!("`{time}` is not a time"), help);
                };
                (lab, Some(Time(span.0)))
            }
        };
        self.links.outgoing.push(AnchorLink { line: fragment.location.line, page, anchor: anchor.to_owned(), moment });
        Some(match moment {
            Some(at) => format!("#{}", labs::share_link::fragment_for_time(anchor, at)),
            None => format!("#{anchor}"),
        })
    }

    fn page_path(&self) -> &'a str {
        match &self.links.id {
            PageId::Home => "",
            PageId::Glossary => "glossary/",
            PageId::Workshops => "workshops/",
            PageId::Lesson(id) => self.index.lessons.get(id).and_then(|lesson| lesson.path.as_deref()).unwrap_or(""),
        }
    }
}

/// Gives each lab the moments that links point to.
pub(crate) fn record_linked_moments(pages: &[PageLinks], course: &mut Course) {
    for link in pages.iter().flat_map(|page| &page.outgoing) {
        if let Some(moment) = link.moment
            && let Some(page) = find_page(course, &link.page)
            && let Some(block) = page.lab_mut(&link.anchor)
        {
            block.linked_moments.insert(moment);
        }
    }
}

fn find_page<'a>(course: &'a mut Course, id: &PageId) -> Option<&'a mut Page> {
    match id {
        PageId::Home => Some(&mut course.home.page),
        PageId::Glossary => None,
        PageId::Workshops => Some(&mut course.workshops.as_mut()?.page),
        PageId::Lesson(id) => {
            let entry = course.parts.iter_mut().flat_map(|part| &mut part.entries).find(|entry| entry.id == *id)?;
            Some(&mut entry.lesson.as_mut()?.page)
        }
    }
}

pub(super) fn is_external(address: &str) -> bool {
    ["https://", "http://", "mailto:"].iter().any(|scheme| address.starts_with(scheme))
}

/// Returns the URL that leads from one page to another, given their paths relative to the site's root.
fn relative_url(from: &str, to: &str) -> String {
    if from == to {
        return String::new();
    }
    "../".repeat(from.matches('/').count()) + to
}

/// Decodes a fragment that was copied from a browser's address bar.
fn percent_decode(fragment: &str) -> Cow<'_, str> {
    percent_decode_str(fragment).decode_utf8().unwrap_or(Cow::Borrowed(fragment))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn urls_lead_to_and_from_the_home_page() {
        assert_eq!(relative_url("", "scaling/there/"), "scaling/there/");
        assert_eq!(relative_url("scaling/there/", ""), "../../");
    }

    #[test]
    fn invalid_percent_escapes_are_left_alone() {
        assert_eq!(["50%", "%zz%C3", "%ff"].map(percent_decode), ["50%", "%zz%C3", "%ff"]);
    }
}
