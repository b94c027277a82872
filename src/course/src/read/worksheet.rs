//! Reads a `worksheet` block, and checks that every set of answers leads to a decision, and each decision can be reached.

use std::collections::BTreeMap;

use serde::Deserialize;
use toml::Spanned;

use super::build::check_id;
use super::prose::{Prose, inline};
use super::toml_text::TomlText;
use super::values;
use crate::problem::suggest;
use crate::worksheet::{Decision, Question, Topic, Worksheet};

/// The most questions, and the most answers to one: all their combinations are tried.
const QUESTIONS_MAX: usize = 8;
const CHOICES_MAX: usize = 4;

type Text = Spanned<String>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct WorksheetSpec {
    id: Text,
    title: Text,
    question: Vec<QuestionSpec>,
    decision: Vec<DecisionSpec>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct QuestionSpec {
    id: Text,
    ask: Text,
    choices: Vec<(Text, Text)>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DecisionSpec {
    topic: Text,
    title: Text,
    #[serde(default)]
    when: BTreeMap<String, Vec<String>>,
    text: Text,
}

struct Reader<'r, 'a, 'p, 'f> {
    toml: TomlText<'a>,
    prose: &'r mut Prose<'a, 'p, 'f>,
    /// Whether the questions and conditions are without fault so far.
    sound: bool,
}

pub(super) fn read<'a>(toml: TomlText<'a>, line: usize, prose: &mut Prose<'a, '_, '_>) -> Option<Worksheet> {
    let spec = toml.parse::<WorksheetSpec>(prose.problems)?;
    prose.anchor(spec.id.get_ref(), line, "worksheet");
    let mut reader = Reader { toml, prose, sound: true };
    let (id, title) = (reader.id(&spec.id, &[]), reader.html(&spec.title));
    if !(1..=QUESTIONS_MAX).contains(&spec.question.len()) {
        reader.wrong(&spec.id, format!("a worksheet has 1 to {QUESTIONS_MAX} questions"), "add or remove some");
    }
    let mut sheet = Worksheet { id, title, questions: Vec::new(), topics: Vec::new() };
    for question in &spec.question {
        let question = reader.question(question, &sheet.questions);
        sheet.questions.push(question);
    }
    let mut titles: Vec<Vec<&Text>> = Vec::new();
    for decision in &spec.decision {
        let name = reader.html(&decision.topic);
        let place = sheet.topics.iter().position(|topic| topic.name == name).unwrap_or(sheet.topics.len());
        if place == sheet.topics.len() {
            sheet.topics.push(Topic { name, decisions: Vec::new() });
            titles.push(Vec::new());
        }
        sheet.topics[place].decisions.push(reader.decision(decision, &sheet.questions));
        titles[place].push(&decision.title);
    }
    if reader.sound {
        sheet.topics.iter().zip(&titles).for_each(|(topic, titles)| reader.check(&sheet, topic, titles));
    }
    Some(sheet)
}

impl Reader<'_, '_, '_, '_> {
    fn wrong(&mut self, at: &Text, what: impl Into<String>, help: impl Into<String>) {
        self.sound = false;
        self.prose.problems.add(self.toml.line(&at.span()), what.into(), help.into());
    }

    fn html(&mut self, text: &Text) -> String {
        let line = self.toml.line(&text.span());
        let html = inline(text.get_ref(), line, self.prose.site, &mut self.prose.wanted, self.prose.problems);
        values::refuse(&html, line, self.prose.problems);
        html
    }

    fn id(&mut self, id: &Text, taken: &[&String]) -> String {
        check_id(id.get_ref(), self.toml.line(&id.span()), self.prose.problems);
        if taken.contains(&id.get_ref()) {
            self.wrong(id, format!("the id `{}` stands here twice", id.get_ref()), "choose another");
        }
        id.get_ref().clone()
    }

    fn question(&mut self, spec: &QuestionSpec, earlier: &[Question]) -> Question {
        let id = self.id(&spec.id, &earlier.iter().map(|question| &question.id).collect::<Vec<_>>());
        if !(2..=CHOICES_MAX).contains(&spec.choices.len()) {
            self.wrong(&spec.id, format!("a question has 2 to {CHOICES_MAX} choices"), "add or remove some");
        }
        let mut choices: Vec<(String, String)> = Vec::new();
        for (id, text) in &spec.choices {
            let id = self.id(id, &choices.iter().map(|(id, _)| id).collect::<Vec<_>>());
            choices.push((id, self.html(text)));
        }
        Question { id, ask: self.html(&spec.ask), choices }
    }

    fn decision(&mut self, spec: &DecisionSpec, questions: &[Question]) -> Decision {
        let mut when = Vec::new();
        for (id, answers) in &spec.when {
            let Some(place) = self.find(spec, "question", id, questions.iter().map(|question| &*question.id)) else {
                continue;
            };
            let choices = || questions[place].choices.iter().map(|(id, _)| id.as_str());
            when.push((
                place,
                answers.iter().filter_map(|answer| self.find(spec, "choice", answer, choices())).collect(),
            ));
        }
        when.sort();
        Decision { title: self.html(&spec.title), when, text: self.html(&spec.text) }
    }

    fn find<'i>(
        &mut self,
        spec: &DecisionSpec,
        what: &str,
        id: &str,
        ids: impl Iterator<Item = &'i str> + Clone,
    ) -> Option<usize> {
        let place = ids.clone().position(|other| other == id);
        if place.is_none() {
            self.wrong(&spec.title, format!("there is no {what} `{id}`"), suggest(id, ids));
        }
        place
    }

    fn check(&mut self, sheet: &Worksheet, topic: &Topic, titles: &[&Text]) {
        let mut reached = vec![false; titles.len()];
        sheet.all_answers().filter_map(|answers| topic.decide(&answers)).for_each(|place| reached[place] = true);
        for (title, _) in titles.iter().zip(reached).filter(|(_, reached)| !reached) {
            self.wrong(
                title,
                "no answers lead to this decision",
                "the first that fits is taken: move it up, or change `when`",
            );
        }
        if let Some((title, _)) =
            titles.iter().zip(&topic.decisions).next_back().filter(|(_, last)| !last.when.is_empty())
        {
            self.wrong(
                title,
                "some answers may lead to no decision",
                "leave `when` out of the last decision of a topic",
            );
        }
    }
}
