//! Checks the links between pages, once all pages are read.

use std::collections::BTreeMap;

use super::prose::Wanted;
use crate::course::{Block, Course, Page};
use crate::problem::{Problem, suggest};

/// A page's anchors, and the anchors that its links want.
#[derive(Clone, Debug)]
pub(super) struct Links {
    /// The lesson's id; `None` for the home page.
    pub(super) lesson: Option<String>,
    pub(super) file: String,
    pub(super) anchors: Vec<String>,
    pub(super) wanted: Vec<Wanted>,
}

/// Every link to an anchor has to find it.
pub(super) fn check(all: &[Links]) -> Vec<Problem> {
    let mut lost = Vec::new();
    for from in all {
        for link in &from.wanted {
            let target = link.lesson.as_ref().or(from.lesson.as_ref());
            let Some(page) = all.iter().find(|page| page.lesson.as_ref() == target) else { continue };
            if !page.anchors.contains(&link.anchor) {
                let place = target.map_or("on the home page".to_owned(), |id| format!("in lesson `{id}`"));
                lost.push(Problem {
                    file: from.file.clone(),
                    line: link.line,
                    what: format!("there is no heading or lab `#{}` {place}", link.anchor),
                    help: suggest(&link.anchor, page.anchors.iter().map(String::as_str)),
                });
            }
        }
    }
    lost
}

/// Gives every lab the moments that links want of it.
pub(super) fn mark_moments(all: &[Links], course: &mut Course, found: &mut Vec<Problem>) {
    let lessons = course.parts.iter_mut().flat_map(|part| &mut part.entries).filter_map(|e| e.lesson.as_mut());
    let mut pages: BTreeMap<Option<&str>, &mut Page> =
        lessons.map(|lesson| (Some(&*lesson.id), &mut lesson.page)).collect();
    pages.insert(None, &mut course.home.page);
    for from in all {
        for (link, at) in from.wanted.iter().filter_map(|link| Some((link, link.at?))) {
            let target = link.lesson.as_deref().or(from.lesson.as_deref());
            let page = pages.get_mut(&target);
            let mut labs = page.into_iter().flat_map(|page| &mut page.body).filter_map(|block| match block {
                Block::Lab(block) if block.lab.id == link.anchor => Some(block),
                _ => None,
            });
            let (what, help) = match labs.next() {
                Some(block) if at <= block.lab.scenario.until => {
                    block.linked.insert(at);
                    continue;
                }
                Some(block) => {
                    let until = block.lab.scenario.until;
                    (
                        format!("lab `{}` ends at {until}, before {at}", link.anchor),
                        "choose an earlier time or raise `until`",
                    )
                }
                // After another problem, it may be a lab that could not be read.
                None if found.is_empty()
                    && all.iter().any(|p| p.lesson.as_deref() == target && p.anchors.contains(&link.anchor)) =>
                {
                    (format!("`{}` has no moments: it is not a lab", link.anchor), "take the time out")
                }
                // That it is not there at all is told already.
                None => continue,
            };
            found.push(Problem { file: from.file.clone(), line: link.line, what, help: help.to_owned() });
        }
    }
}
