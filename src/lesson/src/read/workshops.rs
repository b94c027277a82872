//! `workshops.md`: the page for hosts, with ways through the course.

use std::collections::BTreeMap;

use toml::Spanned;

use super::markdown::plain;
use super::prose::Site;
use super::spec::{TrackSpec, WorkshopsSpec};
use super::toml_text::TomlText;
use super::{Shelf, page, split};
use crate::course::{Lesson, Part, Track, Workshops};
use crate::problem::{Problems, suggest};

/// The file, the page's name among those that links lead to, and its address.
const FILE: &str = "workshops.md";
const NAME: &str = "workshops";
const PATH: &str = "workshops/";

impl Shelf<'_> {
    /// The page for hosts. A course may do without.
    pub(super) fn workshops(
        &mut self,
        parts: &[Part],
        addresses: &BTreeMap<String, Option<String>>,
    ) -> Option<Workshops> {
        if !self.dir.join(FILE).exists() {
            return None;
        }
        let (file, text) = self.open(FILE)?;
        let (mut problems, mut warnings) = (Problems::of(&file), Problems::of(&file));
        let (terms, numbers) = (self.terms.clone(), self.numbers.clone());
        let site = Site { lessons: addresses, numbers: &numbers, here: PATH, terms: &terms };
        let workshops = split(&text, &mut problems).and_then(|(front, body)| {
            let spec = front.parse::<WorkshopsSpec>(&mut problems);
            let read = page::read(body.text, body.first_line, None, &site, &mut self.cache.measured, &mut problems);
            let page = self.shelve(Some(&NAME.to_owned()), &file, read);
            let spec = spec?;
            if !page.sections.iter().any(|section| section.anchor == "tracks") {
                let help = "write `## Tracks {#tracks}` where the tracks belong";
                problems.add(body.first_line, "no section is for the tracks", help);
            }
            Some(Workshops {
                title: plain(&spec.title, front.line_of_key("title"), &mut problems),
                deck: plain(&spec.deck, front.line_of_key("deck"), &mut problems),
                tracks: spec.track.iter().map(|spec| track(spec, parts, front, &mut problems, &mut warnings)).collect(),
                page,
            })
        });
        self.found.extend(problems.into_vec());
        self.warnings.extend(warnings.into_vec());
        workshops
    }
}

fn track(
    spec: &TrackSpec,
    parts: &[Part],
    front: TomlText<'_>,
    problems: &mut Problems<'_>,
    warnings: &mut Problems<'_>,
) -> Track {
    let written = || parts.iter().flat_map(|part| &part.entries).filter_map(|entry| entry.lesson.as_ref());
    let mut lessons: Vec<(&Lesson, Vec<String>)> = Vec::new();
    for id in &spec.lessons {
        match written().find(|lesson| lesson.id == *id.get_ref()) {
            Some(lesson) => {
                let is_taught = |base: &&String| lessons.iter().any(|(earlier, _)| earlier.id == **base);
                for base in lesson.meta.builds_on.iter().filter(|base| !is_taught(base)) {
                    let what = format!("`{}` builds on `{base}`, which the track has not taught", lesson.id);
                    warnings.add(front.line(&id.span()), what, "put that one before it, or leave both out");
                }
                lessons.push((lesson, Vec::new()));
            }
            None => {
                let help = suggest(id.get_ref(), written().map(|lesson| lesson.id.as_str()));
                problems.add(front.line(&id.span()), format!("there is no written lesson `{}`", id.get_ref()), help);
            }
        }
    }
    for place in &spec.without {
        let (id, anchor) = place.get_ref().split_once('#').unwrap_or((place.get_ref(), ""));
        match lessons.iter_mut().find(|(lesson, _)| lesson.id == id) {
            Some((lesson, without)) if lesson.page.sections.iter().any(|section| section.anchor == anchor) => {
                without.push(anchor.to_owned());
            }
            _ => no_section(place, &lessons, front, problems),
        }
    }
    let taught = || lessons.iter().map(|(lesson, _)| lesson.id.as_str());
    for (after, minutes) in spec.breaks.iter().filter(|(after, _)| taught().all(|id| id != *after)) {
        let what = format!("the track has no lesson `{after}` for this break to follow");
        problems.add(front.line(&minutes.span()), what, suggest(after, taught()));
    }
    let breaks = spec.breaks.iter().map(|(after, minutes)| (after.clone(), *minutes.get_ref())).collect();
    let title = plain(&spec.title, front.line_of_key("title"), problems);
    let lessons = lessons.into_iter().map(|(lesson, without)| (lesson.id.clone(), without)).collect();
    Track { title, lessons, arrival: spec.arrival, breaks }
}

fn no_section(
    place: &Spanned<String>,
    lessons: &[(&Lesson, Vec<String>)],
    front: TomlText<'_>,
    problems: &mut Problems<'_>,
) {
    let all: Vec<String> = lessons
        .iter()
        .flat_map(|(lesson, _)| lesson.page.sections.iter().map(|section| format!("{}#{}", lesson.id, section.anchor)))
        .collect();
    let what = format!("the track's lessons have no section `{}`", place.get_ref());
    problems.add(front.line(&place.span()), what, suggest(place.get_ref(), all.iter().map(String::as_str)));
}
