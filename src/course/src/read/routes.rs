//! `routes.toml` and `symptoms.toml`, whose links are resolved against the lessons. A course may do without either.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use toml::Spanned;

use super::catalog::SourceFile;
use super::markdown::plain;
use super::targets::Targets;
use super::toml_text::TomlText;
use super::{CourseReader, build};
use crate::course::{Block, Lesson, Origin, Part};
use crate::problem::{Problems, suggest};
use crate::routes::{Route, Stop, Symptom, Target};

/// `content/routes.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RoutesSpec {
    #[serde(default)]
    route: Vec<RouteSpec>,
}

/// `[[route]]` in `routes.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RouteSpec {
    id: Spanned<String>,
    title: Spanned<String>,
    blurb: Option<Spanned<String>>,
    stops: Spanned<Vec<StopSpec>>,
}

/// One of a route's `stops`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct StopSpec {
    to: Spanned<String>,
    question: Option<Spanned<String>>,
}

/// `content/symptoms.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SymptomsSpec {
    #[serde(default)]
    symptom: Vec<SymptomSpec>,
}

/// `[[symptom]]` in `symptoms.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SymptomSpec {
    text: Spanned<String>,
    to: Spanned<String>,
    #[serde(default)]
    also: Vec<String>,
}

impl CourseReader<'_> {
    pub(super) fn routes(&mut self, parts: &[Part], targets: &Targets) -> Vec<Route> {
        self.list(self.own_file("routes.toml"), parts, targets, |spec: RoutesSpec, reader| {
            let mut ids = BTreeMap::new();
            for RouteSpec { id, .. } in &spec.route {
                let (id, line) = (id.get_ref(), reader.toml.line(&id.span()));
                build::check_id(id, line, &mut reader.problems);
                if let Some(first) = ids.insert(id, line) {
                    let help = format!("line {first} has it; choose another");
                    reader.problems.add(line, format!("the id `{id}` is already taken"), help);
                }
            }
            spec.route.iter().map(|route| reader.route(route)).filter(|route| !route.stops.is_empty()).collect()
        })
    }

    /// Returns the course's own symptoms, and then the stock ones that lead to its stock lessons.
    pub(super) fn symptoms(&mut self, parts: &[Part], targets: &Targets) -> Vec<Symptom> {
        let read = |spec: SymptomsSpec, reader: &mut Reader<'_>| {
            let symptom = |SymptomSpec { text, to, also }| {
                Some(Symptom { text: reader.text(&text), also, target: reader.target(&to)? })
            };
            spec.symptom.into_iter().filter_map(symptom).collect::<Vec<_>>()
        };
        let lessons = || parts.iter().flat_map(|part| &part.entries).filter_map(|entry| entry.lesson.as_ref());
        let is_taken =
            |to: &str| lessons().any(|it| it.page.origin == Origin::Stock && to.split('#').next() == Some(&it.id));
        let mut symptoms = self.list(self.own_file("symptoms.toml"), parts, targets, read);
        symptoms.extend(self.list(
            self.stock_file("symptoms.toml"),
            parts,
            targets,
            |mut spec: SymptomsSpec, reader| {
                spec.symptom.retain(|symptom| is_taken(symptom.to.get_ref()));
                read(spec, reader)
            },
        ));
        symptoms
    }

    /// Reads a list from a file. Without a file it is empty.
    fn list<Spec: DeserializeOwned, T>(
        &mut self,
        file: Option<SourceFile>,
        parts: &[Part],
        targets: &Targets,
        read: impl FnOnce(Spec, &mut Reader<'_>) -> Vec<T>,
    ) -> Vec<T> {
        let Some((file, text)) = file.and_then(|file| self.open(&file)) else { return Vec::new() };
        let toml = TomlText { text: &text, first_line: 1 };
        let mut reader = Reader { toml, parts, targets, problems: Problems::of(&file) };
        let list = toml.parse(&mut reader.problems).map(|spec| read(spec, &mut reader));
        self.found.extend(reader.problems.into_vec());
        list.unwrap_or_default()
    }
}

/// One of the two files, with the lessons that it may link to.
struct Reader<'a> {
    toml: TomlText<'a>,
    parts: &'a [Part],
    targets: &'a Targets,
    problems: Problems<'a>,
}

impl Reader<'_> {
    fn route(&mut self, spec: &RouteSpec) -> Route {
        if spec.stops.get_ref().is_empty() {
            self.problems.add(self.toml.line(&spec.stops.span()), "the route has no stops", "add `{ to = … }`");
        }
        let mut stops: Vec<Stop> = Vec::new();
        for StopSpec { to, question } in spec.stops.get_ref() {
            let question = question.as_ref().map(|question| self.text(question));
            let Some(target) = self.target(to) else { continue };
            // A place that is visited twice would have two next stops.
            if let Some(Stop { target: earlier, .. }) = stops.iter().find(|stop| overlap(&stop.target, &target)) {
                let what = format!("`{}` overlaps the earlier stop at {}", to.get_ref(), earlier.number);
                self.problems.add(self.toml.line(&to.span()), what, "keep one of the two");
            }
            stops.push(Stop { target, question });
        }
        let blurb = spec.blurb.as_ref().map(|blurb| self.text(blurb));
        Route { id: spec.id.get_ref().clone(), title: self.text(&spec.title), blurb, stops }
    }

    fn text(&mut self, text: &Spanned<String>) -> String {
        let line = self.toml.line(&text.span());
        if text.get_ref().trim().is_empty() {
            self.problems.add(line, "this text is empty", "write a few words");
        }
        plain(text.get_ref(), line, &mut self.problems)
    }

    /// Resolves `lesson` or `lesson#id`.
    fn target(&mut self, to: &Spanned<String>) -> Option<Target> {
        let (line, to) = (self.toml.line(&to.span()), to.get_ref().as_str());
        let (id, anchor) = to.split_once('#').map_or((to, None), |(id, anchor)| (id, Some(anchor)));
        let (what, help) = match self.targets.lessons.get(id) {
            None => {
                self.targets.check_lesson(id, line, &mut self.problems);
                return None;
            }
            Some(None) => (format!("the lesson `{id}` is still to come"), "lead to one that can be read".to_owned()),
            Some(Some(_)) => {
                // A lesson that could not be read has reported its own problems.
                let entry = self.parts.iter().flat_map(|part| &part.entries).find(|entry| entry.id == id)?;
                let all = places(entry.lesson.as_ref()?);
                if let Some(target) = all.iter().find(|target| target.anchor.as_deref() == anchor) {
                    return Some(target.clone());
                }
                let anchor = anchor.unwrap_or_default();
                let help = suggest(anchor, all.iter().filter_map(|target| target.anchor.as_deref()));
                (format!("there is no section or lab `#{anchor}` in lesson `{id}`"), help)
            }
        };
        self.problems.add(line, what, help);
        None
    }
}

fn overlap(a: &Target, b: &Target) -> bool {
    a.lesson == b.lesson && (a.section == b.section || a.section.is_none() || b.section.is_none())
}

/// Returns all that can be linked to in a lesson: itself, its sections and its labs.
fn places(lesson: &Lesson) -> Vec<Target> {
    let mut targets = vec![Target {
        lesson: lesson.id.clone(),
        path: lesson.path(),
        anchor: None,
        section: None,
        number: lesson.meta.number.to_string(),
        title: lesson.meta.title.clone(),
        start: 0,
        minutes: lesson.meta.minutes,
    }];
    let mut sections = lesson.page.sections.iter().peekable();
    // Each lab's id, with the index of its section in `targets`.
    let mut labs = Vec::new();
    let mut elapsed = 0;
    for block in &lesson.page.body {
        let current = targets.len() - 1;
        match block {
            Block::Html(html) => {
                while let Some(next) = sections.next_if(|next| html.contains(&format!("<h2 id=\"{}\">", next.anchor))) {
                    targets.push(Target {
                        anchor: Some(next.anchor.clone()),
                        section: Some(next.anchor.clone()),
                        number: next.number.clone(),
                        title: next.title.clone(),
                        start: elapsed,
                        minutes: 0,
                        ..targets[0].clone()
                    });
                }
            }
            Block::Notes(notes) => {
                elapsed += notes.minutes;
                if current > 0 {
                    targets[current].minutes += notes.minutes;
                }
            }
            Block::Lab(block) => labs.push((&block.lab.id, current)),
            Block::Board(block) => labs.push((&block.board.id, current)),
            Block::Predict(_) | Block::Worksheet(_) => {}
        }
    }
    for (id, section) in labs {
        targets.push(Target { anchor: Some(id.clone()), ..targets[section].clone() });
    }
    targets
}
