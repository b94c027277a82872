//! Resolves `routes.toml` and `symptoms.toml` against the lessons that they link to.

use super::index::CourseIndex;
use super::plain_text::plain_text;
use crate::parse::id::UniqueIds;
use crate::parse::spec::routes::{RouteSpec, RoutesSpec, SymptomsSpec};
use crate::parse::toml_text::Parsed;
use crate::problem::suggest;
use crate::snippet::Snippet;
use crate::types::routes::{LessonLink, Route, Stop, Symptom};
use crate::types::{Block, Lesson, Section};

/// Resolves the routes, and drops any that lead only to omitted lessons.
pub(crate) fn resolve_routes(
    Parsed { toml, spec }: &Parsed<'_, RoutesSpec>,
    lessons: &[&Lesson],
    index: &CourseIndex,
) -> Vec<Route> {
    let mut ids = UniqueIds::default();
    let mut routes = Vec::new();
    for route in &spec.route {
        ids.insert(toml.field(&route.id));
        routes.push(Route {
            id: route.id.get_ref().clone(),
            title: non_empty_text(toml.field(&route.title)),
            blurb: route.blurb.as_ref().map(|blurb| non_empty_text(toml.field(blurb))),
            stops: resolve_stops(route, *toml, lessons, index),
        });
    }
    routes.retain(|route| !route.stops.is_empty());
    routes
}

pub(crate) fn resolve_symptoms(
    Parsed { toml, spec }: &Parsed<'_, SymptomsSpec>,
    lessons: &[&Lesson],
    index: &CourseIndex,
) -> Vec<Symptom> {
    let mut symptoms = Vec::new();
    for symptom in &spec.symptom {
        let text = non_empty_text(toml.field(&symptom.text));
        if let Some(target) = resolve_target(toml.field(&symptom.to), lessons, index) {
            symptoms.push(Symptom { text, keywords: symptom.also.clone(), target });
        }
    }
    symptoms
}

/// Keeps the stock symptoms whose lesson the course has. If an adapted lesson has lost a symptom's section, the symptom
/// leads to the top of the lesson.
pub(crate) fn adapt_stock_symptoms(spec: &mut SymptomsSpec, lessons: &[&Lesson]) {
    spec.symptom.retain_mut(|symptom| {
        let (id, anchor) = split_reference(symptom.to.get_ref());
        let Some(lesson) = lessons.iter().find(|lesson| lesson.id == id) else { return false };
        if list_targets(lesson).iter().all(|target| target.anchor.as_deref() != anchor) {
            symptom.to.get_mut().clone_from(&lesson.id);
        }
        true
    });
}

fn resolve_stops(route: &RouteSpec, toml: Snippet<'_>, lessons: &[&Lesson], index: &CourseIndex) -> Vec<Stop> {
    if route.stops.get_ref().is_empty() {
        toml.at(&route.stops).error("the route has no stops", "add `{ to = … }`");
    }
    let mut stops: Vec<Stop> = Vec::new();
    for stop in route.stops.get_ref() {
        let question = stop.question.as_ref().map(|question| non_empty_text(toml.field(question)));
        let takeaway = stop.takeaway.as_ref().map(|takeaway| non_empty_text(toml.field(takeaway)));
        let reference = toml.field(&stop.to);
        let Some(target) = resolve_target(reference, lessons, index) else { continue };
        // A section that is visited twice would have two next stops.
        if let Some(earlier) = stops.iter().find(|earlier| overlap(&earlier.target, &target)) {
            let message = format!("`{}` overlaps the earlier stop at “{}”", reference.text, earlier.target.title);
            reference.location.error(message, "keep one of the two");
        }
        stops.push(Stop { target, question, takeaway });
    }
    stops
}

fn overlap(a: &LessonLink, b: &LessonLink) -> bool {
    a.lesson == b.lesson && (a.section == b.section || a.section.is_none() || b.section.is_none())
}

fn non_empty_text(markdown: Snippet<'_>) -> String {
    if markdown.text.trim().is_empty() {
        markdown.location.error("this text is empty", "write a few words");
    }
    plain_text(markdown)
}

/// Splits `lesson` or `lesson#anchor`.
fn split_reference(reference: &str) -> (&str, Option<&str>) {
    match reference.split_once('#') {
        Some((id, anchor)) => (id, Some(anchor)),
        None => (reference, None),
    }
}

fn resolve_target(reference: Snippet<'_>, lessons: &[&Lesson], index: &CourseIndex) -> Option<LessonLink> {
    let (id, anchor) = split_reference(reference.text);
    index.look_up_path(reference.with_text(id))?;
    // A lesson that is missing here has errors, which have been reported.
    let lesson = lessons.iter().find(|lesson| lesson.id == id)?;
    let Some(anchor) = anchor else { return Some(lesson_target(lesson)) };

    let targets = list_targets(lesson);
    if let Some(target) = targets.iter().find(|target| target.anchor.as_deref() == Some(anchor)) {
        return Some(target.clone());
    }
    let help = suggest(anchor, targets.iter().filter_map(|target| target.anchor.as_deref()));
    reference.location.fail(format!("there is no section or lab `#{anchor}` in lesson `{id}`"), help)
}

/// Lists the lesson itself, its sections and its figures. A section takes as long as the speaker notes in it.
fn list_targets(lesson: &Lesson) -> Vec<LessonLink> {
    let mut targets = vec![lesson_target(lesson)];
    let mut sections = lesson.page.sections.iter().peekable();
    // Each figure's id, with the index of its section in `targets`.
    let mut figures = Vec::new();
    let mut elapsed_minutes = 0;
    for block in &lesson.page.body {
        let current = targets.len() - 1;
        match block {
            Block::Html(html) => {
                let starts_here = |section: &&Section| html.contains(&format!(r#"<h2 id="{}">"#, section.anchor));
                while let Some(section) = sections.next_if(starts_here) {
                    targets.push(section_target(lesson, section, elapsed_minutes));
                }
            }
            Block::Notes(notes) => {
                elapsed_minutes += notes.minutes;
                if targets[current].section.is_some() {
                    targets[current].minutes += notes.minutes;
                }
            }
            Block::Lab(block) => figures.push((&block.lab.id, current)),
            Block::History(block) => figures.push((&block.exercise.id, current)),
            Block::Prediction(_) | Block::Worksheet(_) => {}
        }
    }
    for (id, section_index) in figures {
        targets.push(LessonLink { anchor: Some(id.clone()), ..targets[section_index].clone() });
    }
    targets
}

fn lesson_target(lesson: &Lesson) -> LessonLink {
    LessonLink {
        lesson: lesson.id.clone(),
        path: lesson.path(),
        anchor: None,
        section: None,
        lesson_number: lesson.meta.number,
        title: lesson.meta.title.clone(),
        start_minute: 0,
        minutes: lesson.meta.minutes,
    }
}

fn section_target(lesson: &Lesson, section: &Section, start_minute: u32) -> LessonLink {
    LessonLink {
        anchor: Some(section.anchor.clone()),
        section: Some(section.anchor.clone()),
        title: section.title.clone(),
        start_minute,
        minutes: 0,
        ..lesson_target(lesson)
    }
}
