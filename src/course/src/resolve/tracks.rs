//! Resolves the workshop schedules in `course.toml` and `workshops.md`.

use std::collections::BTreeMap;

use toml::Spanned;

use super::index::CourseIndex;
use super::lesson_paths;
use super::plain_text::plain_text;
use crate::parse::spec::course::TrackSpec;
use crate::problem::{ProblemKind, suggest};
use crate::snippet::Snippet;
use crate::types::{Lesson, Track, TrackRepair};

pub(super) const DEFAULT_TITLE: &str = "The whole course";

/// Resolves a file's tracks. A remix drops those that have no lessons left.
pub(crate) fn resolve(specs: &[TrackSpec], toml: Snippet<'_>, lessons: &[&Lesson], index: &CourseIndex) -> Vec<Track> {
    specs
        .iter()
        .map(|spec| resolve_track(&replace_paths(spec, index), toml, lessons, index))
        .filter(|track| !index.is_remix || !track.lessons.is_empty())
        .collect()
}

pub(super) fn default_track(lessons: &[&Lesson]) -> Track {
    Track {
        title: DEFAULT_TITLE.to_owned(),
        blurb: String::new(),
        lessons: lessons.iter().map(|lesson| (lesson.id.clone(), Vec::new())).collect(),
        arrival_minutes: 0,
        breaks: BTreeMap::new(),
        repairs: Vec::new(),
    }
}

/// Replaces each path of a lesson's file with the lesson's id.
fn replace_paths(spec: &TrackSpec, index: &CourseIndex) -> TrackSpec {
    let find_id = |entry: &str| {
        let path = lesson_paths::normalize(entry)?;
        index.lesson_files.iter().find(|(_, file)| **file == path).map(|(id, _)| id.clone())
    };
    let to_id = |entry: &str| find_id(entry).unwrap_or_else(|| entry.to_owned());

    let mut spec = spec.clone();
    let before_repairs = spec.repairs.iter_mut().map(|repair| &mut repair.after);
    for entry in spec.lessons.iter_mut().chain(&mut spec.known).chain(before_repairs).map(Spanned::get_mut) {
        *entry = to_id(entry);
    }
    for reference in spec.without.iter_mut().map(Spanned::get_mut) {
        if let Some((entry, anchor)) = reference.rsplit_once('#') {
            *reference = format!("{}#{anchor}", to_id(entry));
        }
    }
    spec.breaks = spec.breaks.into_iter().map(|(entry, minutes)| (to_id(&entry), minutes)).collect();
    spec
}

fn resolve_track(spec: &TrackSpec, toml: Snippet<'_>, lessons: &[&Lesson], index: &CourseIndex) -> Track {
    for id in &spec.known {
        index.check_lesson_exists(toml.field(id));
    }
    let taught = resolve_lessons(spec, toml, lessons, index);
    let mut skipped = resolve_skipped_sections(spec, toml, &taught);
    let location = spec.lessons.first().map_or(toml.location, |id| toml.at(id));
    Track {
        title: plain_text(Snippet::new(&spec.title, location)),
        blurb: plain_text(Snippet::new(&spec.blurb, location)),
        lessons: taught
            .iter()
            .map(|lesson| (lesson.id.clone(), skipped.remove(&lesson.id).unwrap_or_default()))
            .collect(),
        arrival_minutes: spec.arrival.into(),
        breaks: resolve_breaks(spec, toml),
        repairs: resolve_repairs(spec, toml, index),
    }
}

/// Returns the track's lessons, without those that the course omits or that couldn't be read.
fn resolve_lessons<'a>(
    spec: &TrackSpec,
    toml: Snippet<'_>,
    lessons: &[&'a Lesson],
    index: &CourseIndex,
) -> Vec<&'a Lesson> {
    let mut taught: Vec<&Lesson> = Vec::new();
    for id in spec.lessons.iter().map(|id| toml.field(id)) {
        if index.is_omitted(id.text) {
            let help = "add it to the course's `lessons` to teach it";
            id.location.advise(format!("the course leaves out `{}`", id.text), help);
        } else if index.look_up_path(id).is_some()
            && let Some(lesson) = lessons.iter().find(|lesson| lesson.id == id.text)
        {
            for prerequisite in &lesson.meta.builds_on {
                if !contains(&spec.known, prerequisite) && taught.iter().all(|earlier| earlier.id != *prerequisite) {
                    id.location.warn(ProblemKind::MissingPrerequisite {
                        lesson: lesson.id.clone(),
                        prerequisite: prerequisite.clone(),
                    });
                }
            }
            taught.push(lesson);
        }
    }
    taught
}

/// Resolves `without = ["lesson#section"]` to anchors by lesson id.
fn resolve_skipped_sections(spec: &TrackSpec, toml: Snippet<'_>, taught: &[&Lesson]) -> BTreeMap<String, Vec<String>> {
    let mut skipped: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for reference in spec.without.iter().map(|reference| toml.field(reference)) {
        let (id, anchor) = reference.text.split_once('#').unwrap_or((reference.text, ""));
        match taught.iter().find(|lesson| lesson.id == id) {
            Some(lesson) if lesson.page.has_section(anchor) => {
                skipped.entry(id.to_owned()).or_default().push(anchor.to_owned());
            }
            // The lesson is omitted or invalid, so its sections are unknown.
            None if contains(&spec.lessons, id) => {}
            _ => report_unknown_section(reference, taught),
        }
    }
    skipped
}

fn report_unknown_section(reference: Snippet<'_>, taught: &[&Lesson]) {
    let mut known = Vec::new();
    for lesson in taught {
        known.extend(lesson.page.sections.iter().map(|section| format!("{}#{}", lesson.id, section.anchor)));
    }
    let help = suggest(reference.text, known.iter().map(String::as_str));
    reference.location.error(format!("the track's lessons have no section `{}`", reference.text), help);
}

fn resolve_breaks(spec: &TrackSpec, toml: Snippet<'_>) -> BTreeMap<String, u32> {
    let mut breaks = BTreeMap::new();
    for (id, minutes) in &spec.breaks {
        if !contains(&spec.lessons, id) {
            let help = suggest(id, spec.lessons.iter().map(|listed| listed.get_ref().as_str()));
            toml.at(minutes).error(format!("the track has no lesson `{id}` for this break to follow"), help);
        }
        breaks.insert(id.clone(), u32::from(*minutes.get_ref()));
    }
    breaks
}

fn resolve_repairs(spec: &TrackSpec, toml: Snippet<'_>, index: &CourseIndex) -> Vec<TrackRepair> {
    let mut repairs = Vec::new();
    for repair in &spec.repairs {
        let (id, after) = (repair.id.get_ref(), repair.after.get_ref());
        if !contains(&spec.lessons, after) {
            let help = suggest(after, spec.lessons.iter().map(|listed| listed.get_ref().as_str()));
            toml.at(&repair.after).error(format!("the track has no lesson `{after}` for this repair to follow"), help);
        } else if index.repair_ids.contains(id) {
            repairs.push(TrackRepair { id: id.clone(), lesson_id: after.clone(), minutes: repair.minutes.into() });
        } else {
            let help = "check its id, or add it to `repairs` at the top of course.toml";
            toml.at(&repair.id).advise(format!("the course has no repair `{id}`, so the track leaves it out"), help);
        }
    }
    repairs
}

fn contains(ids: &[Spanned<String>], id: &str) -> bool {
    ids.iter().any(|listed| listed.get_ref() == id)
}
