//! Keeps rendered HTML in memory, so that it is only rendered again when its inputs change.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use course::{Course, Entry};
use labs::{Lab, LessonText};
use registry::Run;
use sim::Time;

use crate::assets::Assets;
use crate::error::Error;

/// A cached fragment may depend on the assets, on its own lesson, and on anything outside the lessons' files.
///
/// It must not read another lesson, or it would go stale. The exceptions are that lesson's id, number and title, and
/// the data in a route's stops.
#[derive(Debug, Default)]
pub(crate) struct RenderCache {
    inputs: Option<(Course, Assets)>,
    fragments: Mutex<BTreeMap<FragmentKey, String>>,
    /// Posters and stills outlive an edit of their lesson, because drawing one runs its lab.
    drawings: Mutex<BTreeMap<String, Drawing>>,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct FragmentKey {
    lesson_id: Option<String>,
    name: String,
}

#[derive(Debug)]
struct Drawing {
    /// The `Debug` output of everything that it was drawn from.
    inputs: String,
    html: String,
}

impl RenderCache {
    /// Drops the fragments whose inputs have changed since the last call.
    pub(crate) fn evict_stale(&mut self, course: &Course, assets: &Assets) {
        let fragments = self.fragments.get_mut().expect("no thread panics while holding the lock");
        match self.inputs.replace((course.clone(), assets.clone())) {
            Some((old, old_assets)) if old_assets == *assets && is_same_outside_lessons(&old, course) => {
                let pairs = old.lessons().zip(course.lessons());
                let edited: BTreeSet<_> = pairs.filter(|(old, new)| old != new).map(|(_, new)| &new.id).collect();
                fragments.retain(|key, _| key.lesson_id.as_ref().is_none_or(|id| !edited.contains(id)));
            }
            _ => fragments.clear(),
        }
    }

    /// Returns a fragment, rendering it if necessary. Editing the lesson with this id evicts it.
    pub(crate) fn get_or_render(
        &self,
        lesson_id: Option<&str>,
        name: &str,
        render: impl FnOnce() -> Result<String, Error>,
    ) -> Result<String, Error> {
        let key = FragmentKey { lesson_id: lesson_id.map(str::to_owned), name: name.to_owned() };
        let fragments = || self.fragments.lock().expect("no thread panics while holding the lock");
        if let Some(fragment) = fragments().get(&key) {
            return Ok(fragment.clone());
        }
        let fragment = render()?;
        fragments().insert(key, fragment.clone());
        Ok(fragment)
    }

    /// Returns a lab's poster, and draws it if the lab has changed since it was last drawn for the page at `path`.
    pub(crate) fn poster(
        &self,
        path: &str,
        lab: &Lab,
        lesson_text: &LessonText,
        markup: viz::LessonMarkup<'_>,
    ) -> Result<String, Error> {
        let inputs = format!("{lab:?}{lesson_text:?}{markup:?}");
        let draw = |mut run| viz::render_poster(lab, lesson_text, &mut run, markup);
        self.get_or_draw(format!("{path}#{}", lab.id), inputs, lab, draw)
    }

    /// Like [`Self::poster`], for a lab's still picture at one moment.
    pub(crate) fn still(&self, path: &str, lab: &Lab, lesson_text: &LessonText, at: Time) -> Result<String, Error> {
        let draw = |run| viz::render_still(lab, lesson_text, run, at).into_string();
        self.get_or_draw(format!("{path}#{}@{}", lab.id, at.0), format!("{lab:?}{lesson_text:?}"), lab, draw)
    }

    fn get_or_draw(
        &self,
        key: String,
        inputs: String,
        lab: &Lab,
        draw: impl FnOnce(Run) -> String,
    ) -> Result<String, Error> {
        let drawings = || self.drawings.lock().expect("no thread panics while holding the lock");
        if let Some(drawing) = drawings().get(&key).filter(|drawing| drawing.inputs == inputs) {
            return Ok(drawing.html.clone());
        }
        let html = draw(lab.scenario.start().map_err(|error| Error::lab(&lab.id, error))?);
        drawings().insert(key, Drawing { inputs, html: html.clone() });
        Ok(html)
    }
}

fn is_same_outside_lessons(old: &Course, new: &Course) -> bool {
    fn entry_fields(Entry { id, number, title, blurb, is_listed_by_path: _, lesson }: &Entry) -> impl PartialEq {
        (id, number, title, blurb, lesson.is_some())
    }
    fn shared_fields(course: &Course) -> impl PartialEq {
        // There is no `..`, so that the compiler points here when `Course` gains a field.
        let Course {
            title,
            promise,
            authorship,
            parts,
            home,
            workshops,
            glossary,
            routes,
            symptoms: _,
            redirects: moved,
            frozen_labs: frozen,
            repairs,
            files,
            warnings: _,
        } = course;
        let parts: Vec<_> = parts
            .iter()
            .map(|part| (&part.id, &part.title, &part.blurb, part.entries.iter().map(entry_fields).collect::<Vec<_>>()))
            .collect();
        let repairs: Vec<_> = repairs.iter().map(|repair| (&repair.id, &repair.title, &repair.lessons)).collect();
        let branding = (authorship, &files.logo, &files.stylesheet, files.has_pictures());
        (title, promise, parts, home, workshops, glossary, routes, moved, frozen, repairs, branding)
    }
    shared_fields(old) == shared_fields(new)
}
