//! Rendered HTML, kept in memory so that it is rendered again only when its inputs change.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use course::Course;
use course::Entry;
use labs::Lab;
use labs::LessonText;

use super::problem::Problem;
use super::shell::Shell;

/// Pieces of HTML, by the lesson that they show and by name.
///
/// A piece may depend on the shell, on its own lesson, and on all of the course that is not in a lesson's file. It must
/// not read another lesson, except for the id, the number and the title, which `course.toml` fixes,
/// and for what the stops of routes hold.
#[derive(Debug, Default)]
pub(super) struct Memo {
    inputs: Option<(Course, Shell)>,
    pieces: Mutex<BTreeMap<(Option<String>, String), String>>,
    /// Posters outlive an edit of their lesson, because drawing one runs its lab.
    posters: Mutex<BTreeMap<String, Poster>>,
}

#[derive(Debug)]
struct Poster {
    /// Everything that it was drawn from.
    inputs: String,
    html: String,
}

impl Memo {
    /// Drops the pieces whose inputs differ from those of the last call.
    pub(super) fn validate(&mut self, course: &Course, shell: &Shell) {
        let pieces = self.pieces.get_mut().expect("no thread panics with the lock");
        match self.inputs.replace((course.clone(), shell.clone())) {
            Some((old, old_shell)) if old_shell == *shell && same_outside_lessons(&old, course) => {
                let pairs = old.lessons().zip(course.lessons());
                let edited: BTreeSet<_> = pairs.filter(|(old, new)| old != new).map(|(_, new)| &new.id).collect();
                pieces.retain(|(lesson, _), _| lesson.as_ref().is_none_or(|id| !edited.contains(id)));
            }
            _ => pieces.clear(),
        }
    }

    /// Returns a piece, and renders it if it is missing. `lesson` is the id of the lesson that it shows, if any.
    pub(super) fn get_or(
        &self,
        lesson: Option<&str>,
        name: &str,
        render: impl FnOnce() -> Result<String, Problem>,
    ) -> Result<String, Problem> {
        let key = (lesson.map(str::to_owned), name.to_owned());
        let pieces = || self.pieces.lock().expect("no thread panics with the lock");
        if let Some(piece) = pieces().get(&key) {
            return Ok(piece.clone());
        }
        let piece = render()?;
        pieces().insert(key, piece.clone());
        Ok(piece)
    }

    /// Returns a lab's poster, and draws it if the lab has changed since it was last drawn for the page at `path`.
    pub(super) fn poster(
        &self,
        path: &str,
        lab: &Lab,
        lesson_text: &LessonText,
        inserts: viz::LessonMarkup<'_>,
    ) -> Result<String, Problem> {
        let (key, inputs) = (format!("{path}#{}", lab.id), format!("{lab:?}{lesson_text:?}{inserts:?}"));
        let posters = || self.posters.lock().expect("no thread panics with the lock");
        if let Some(poster) = posters().get(&key).filter(|poster| poster.inputs == inputs) {
            return Ok(poster.html.clone());
        }
        let mut run = lab.scenario.start().map_err(|invalid| Problem::Lab(lab.id.clone(), invalid.to_string()))?;
        let html = viz::render_poster(lab, lesson_text, &mut run, inserts);
        posters().insert(key, Poster { inputs, html: html.clone() });
        Ok(html)
    }
}

fn same_outside_lessons(old: &Course, new: &Course) -> bool {
    fn listed(Entry { id, number, title, blurb, lesson }: &Entry) -> impl PartialEq {
        (id, number, title, blurb, lesson.is_some())
    }
    fn outside(course: &Course) -> impl PartialEq {
        let Course {
            title,
            promise,
            parts,
            home,
            workshops,
            glossary,
            routes,
            symptoms: _,
            moved,
            frozen,
            repairs,
            warnings: _,
        } = course;
        let parts: Vec<_> = parts
            .iter()
            .map(|part| (&part.id, &part.title, &part.blurb, part.entries.iter().map(listed).collect::<Vec<_>>()))
            .collect();
        (title, promise, parts, home, workshops, glossary, routes, moved, frozen, repairs.is_empty())
    }
    outside(old) == outside(new)
}
