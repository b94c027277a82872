//! A `worksheet` block. Every combination of answers must lead to a decision, and every decision must be reachable.

use std::collections::{BTreeMap, BTreeSet};

use super::context::PageContext;
use crate::parse::id::{UniqueIds, check_id};
use crate::parse::spec::worksheet::{DecisionSpec, QuestionSpec, WorksheetSpec};
use crate::problem::{Location, Namespace};
use crate::resolve::links::{AnchorKind, Linker};
use crate::resolve::prose::render_inline;
use crate::snippet::Snippet;
use crate::types::worksheet::{Decision, Question, Topic, Worksheet};

// These limits are low because every combination of answers is tried.
const QUESTIONS_MAX: usize = 8;
const CHOICES_MAX: usize = 4;

pub(crate) fn resolve(spec: &WorksheetSpec, toml: Snippet<'_>, context: &mut PageContext<'_, '_>) -> Worksheet {
    check_id(toml.field(&spec.id));
    context.add_anchor(spec.id.get_ref(), toml, AnchorKind::OtherBlock);
    let title = render_inline(toml.field(&spec.title), context.linker);

    let checkpoint = toml.location.checkpoint();
    if !(1..=QUESTIONS_MAX).contains(&spec.question.len()) {
        toml.at(&spec.id).error(format!("a worksheet has 1 to {QUESTIONS_MAX} questions"), "add or remove some");
    }
    let mut question_ids = UniqueIds::default();
    let mut questions = Vec::new();
    for question in &spec.question {
        question_ids.insert(toml.field(&question.id));
        questions.push(resolve_question(question, toml, context.linker));
    }

    let mut topics: Vec<Topic> = Vec::new();
    let mut locations_by_topic: BTreeMap<String, Vec<Location<'_>>> = BTreeMap::new();
    for decision in &spec.decision {
        let name = render_inline(toml.field(&decision.topic), context.linker);
        locations_by_topic.entry(name.clone()).or_default().push(toml.at(&decision.title));
        let decision = resolve_decision(decision, toml, &questions, context.linker);
        match topics.iter_mut().find(|topic| topic.name == name) {
            Some(topic) => topic.decisions.push(decision),
            None => topics.push(Topic { name, decisions: vec![decision] }),
        }
    }

    let worksheet = Worksheet { id: spec.id.get_ref().clone(), title, questions, topics };
    if checkpoint.is_clean() {
        for topic in &worksheet.topics {
            check_coverage(&worksheet, topic, &locations_by_topic[&topic.name]);
        }
    }
    worksheet
}

fn resolve_question(spec: &QuestionSpec, toml: Snippet<'_>, linker: &mut Linker<'_>) -> Question {
    if !(2..=CHOICES_MAX).contains(&spec.choices.len()) {
        toml.at(&spec.id).error(format!("a question has 2 to {CHOICES_MAX} choices"), "add or remove some");
    }
    let mut choice_ids = UniqueIds::default();
    let mut choices = Vec::new();
    for (id, text) in &spec.choices {
        choice_ids.insert(toml.field(id));
        choices.push((id.get_ref().clone(), render_inline(toml.field(text), linker)));
    }
    Question { id: spec.id.get_ref().clone(), text: render_inline(toml.field(&spec.ask), linker), choices }
}

fn resolve_decision(
    spec: &DecisionSpec,
    toml: Snippet<'_>,
    questions: &[Question],
    linker: &mut Linker<'_>,
) -> Decision {
    let location = toml.at(&spec.title);
    let mut conditions = Vec::new();
    for (question_id, choice_ids) in &spec.when {
        let known_questions = questions.iter().map(|question| &question.id);
        if let Some(index) = Snippet::new(question_id, location).look_up(Namespace::Question, known_questions) {
            let known_choices: Vec<&String> = questions[index].choices.iter().map(|(id, _)| id).collect();
            let look_up = |id: &String| Snippet::new(id, location).look_up(Namespace::Choice, &known_choices);
            conditions.push((index, choice_ids.iter().filter_map(look_up).collect()));
        }
    }
    conditions.sort();
    Decision {
        title: render_inline(toml.field(&spec.title), linker),
        conditions,
        text: render_inline(toml.field(&spec.text), linker),
    }
}

/// Reports unreachable decisions, and a topic without a default. `locations` has an entry for each decision.
fn check_coverage(worksheet: &Worksheet, topic: &Topic, locations: &[Location<'_>]) {
    let reachable: BTreeSet<usize> = worksheet.all_answers().filter_map(|answers| topic.decide(&answers)).collect();
    for (index, location) in locations.iter().enumerate() {
        if !reachable.contains(&index) {
            location.error("no answers lead to this decision", "the first match wins: move it up, or change `when`");
        }
    }
    if let Some((last, location)) = topic.decisions.last().zip(locations.last())
        && !last.conditions.is_empty()
    {
        location.error("some answers may lead to no decision", "remove `when` from the last decision of a topic");
    }
}
