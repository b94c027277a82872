//! The page for hosts, with the tracks of `workshops.md` and `course.toml`.

use std::collections::BTreeMap;

use toml::Spanned;

use super::catalog::SourceFile;
use super::front_matter::split;
use super::markdown::plain;
use super::spec::{TrackSpec, WorkshopsSpec};
use super::targets::{Site, Targets};
use super::toml_text::TomlText;
use super::{CourseReader, page};
use crate::course::{Lesson, Part, Track, Workshops};
use crate::problem::{Problems, suggest};

/// The file, the page's name among those that links lead to, and its address.
const FILE: &str = "workshops.md";
const NAME: &str = "workshops";
const PATH: &str = "workshops/";

impl CourseReader<'_> {
    /// Reads the course's page for hosts, or else the stock page without its tracks. `tracks` are those of `course.toml`.
    pub(super) fn workshops(&mut self, parts: &[Part], targets: &Targets, tracks: Vec<Track>) -> Option<Workshops> {
        let is_needed = self.takes_stock || !tracks.is_empty();
        let stock = || (is_needed && self.stock.file(FILE).is_some()).then(|| SourceFile::Stock(FILE.to_owned()));
        let source = self.own_file(FILE).or_else(stock)?;
        let (file, text) = self.open(&source)?;
        let mut problems = Problems::of(&file);
        let site = Site { targets, here: PATH };
        let workshops = split(&text, &mut problems).and_then(|(front, body)| {
            let spec = front.parse::<WorkshopsSpec>(&mut problems);
            let read = page::read(body.text, body.first_line, None, &site, &mut self.cache.measured, &mut problems);
            let page = self.keep_links(Some(NAME), &file, read);
            let spec = spec?;
            if !page.sections.iter().any(|section| section.anchor == "tracks") {
                let help = "write `## Tracks {#tracks}` where the tracks belong";
                problems.add(body.first_line, "no section is for the tracks", help);
            }
            let own = if matches!(source, SourceFile::Own(_)) { &spec.track[..] } else { &[] };
            let mut tracks = [tracks, self.tracks(own, &file, front, parts, targets)].concat();
            if tracks.is_empty() && targets.is_remix {
                tracks.push(whole_course(parts));
            }
            Some(Workshops {
                title: plain(&spec.title, front.line_of_key("title"), &mut problems),
                deck: plain(&spec.deck, front.line_of_key("deck"), &mut problems),
                tracks,
                page,
            })
        });
        self.found.extend(problems.into_vec());
        workshops
    }

    /// Reads the tracks of a file. One whose lessons are all left out is dropped.
    pub(super) fn tracks(
        &mut self,
        specs: &[TrackSpec],
        file: &str,
        toml: TomlText<'_>,
        parts: &[Part],
        targets: &Targets,
    ) -> Vec<Track> {
        let (mut problems, mut warnings) = (Problems::of(file), Problems::of(file));
        let tracks = specs.iter().map(|spec| track(spec, parts, targets, toml, &mut problems, &mut warnings));
        let tracks = tracks.filter(|track| !targets.is_remix || !track.lessons.is_empty()).collect();
        self.found.extend(problems.into_vec());
        self.warnings.extend(warnings.into_vec());
        tracks
    }
}

fn written(parts: &[Part]) -> impl Iterator<Item = &Lesson> {
    parts.iter().flat_map(|part| &part.entries).filter_map(|entry| entry.lesson.as_ref())
}

fn whole_course(parts: &[Part]) -> Track {
    Track {
        title: "The whole course".to_owned(),
        blurb: String::new(),
        lessons: written(parts).map(|lesson| (lesson.id.clone(), Vec::new())).collect(),
        arrival: 0,
        breaks: BTreeMap::new(),
    }
}

fn track(
    spec: &TrackSpec,
    parts: &[Part],
    targets: &Targets,
    toml: TomlText<'_>,
    problems: &mut Problems<'_>,
    warnings: &mut Problems<'_>,
) -> Track {
    for id in &spec.known {
        targets.check_lesson(id.get_ref(), toml.line(&id.span()), problems);
    }
    let mut lessons: Vec<(&Lesson, Vec<String>)> = Vec::new();
    // Lessons that are left out or could not be read. What the track says about them is not checked.
    let mut absent: Vec<&str> = Vec::new();
    for id in &spec.lessons {
        let (line, id) = (toml.line(&id.span()), id.get_ref().as_str());
        if let Some(lesson) = written(parts).find(|lesson| lesson.id == id) {
            let is_known = |base: &&String| {
                lessons.iter().any(|(earlier, _)| earlier.id == **base)
                    || spec.known.iter().any(|known| known.get_ref() == *base)
            };
            for base in lesson.meta.builds_on.iter().filter(|base| !is_known(base)) {
                let what = format!("`{id}` builds on `{base}`, which the track has not taught");
                warnings.add(line, what, "put that one before it, or add it to `known`");
            }
            lessons.push((lesson, Vec::new()));
            continue;
        }
        absent.push(id);
        if targets.is_left_out(id) {
            warnings.add(line, format!("the course leaves out `{id}`"), "add it to the course's `lessons` to teach it");
        } else if !matches!(targets.lessons.get(id), Some(Some(_))) {
            let known = targets.lessons.iter().filter(|(_, address)| address.is_some()).map(|(id, _)| id.as_str());
            problems.add(line, format!("there is no written lesson `{id}`"), suggest(id, known));
        }
    }
    for place in &spec.without {
        let (id, anchor) = place.get_ref().split_once('#').unwrap_or((place.get_ref(), ""));
        match lessons.iter_mut().find(|(lesson, _)| lesson.id == id) {
            Some((lesson, without)) if lesson.page.sections.iter().any(|section| section.anchor == anchor) => {
                without.push(anchor.to_owned());
            }
            _ if absent.contains(&id) => {}
            _ => no_section(place, &lessons, toml, problems),
        }
    }
    let listed = || spec.lessons.iter().map(|id| id.get_ref().as_str());
    for (after, minutes) in spec.breaks.iter().filter(|(after, _)| listed().all(|id| id != *after)) {
        let what = format!("the track has no lesson `{after}` for this break to follow");
        problems.add(toml.line(&minutes.span()), what, suggest(after, listed()));
    }
    let line = spec.lessons.first().map_or(toml.first_line, |id| toml.line(&id.span()));
    Track {
        title: plain(&spec.title, line, problems),
        blurb: plain(&spec.blurb, line, problems),
        lessons: lessons.into_iter().map(|(lesson, without)| (lesson.id.clone(), without)).collect(),
        arrival: spec.arrival.into(),
        breaks: spec.breaks.iter().map(|(after, minutes)| (after.clone(), (*minutes.get_ref()).into())).collect(),
    }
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
