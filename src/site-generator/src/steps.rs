//! A lesson as the steps that a presenter goes through, and how long each takes.

use std::collections::BTreeSet;

use course::{Block, LabBlock, Lesson, Predict, SpeakerNotes};
use html_tokenizer::Token;
use labs::link;
use maud::{Markup, PreEscaped, html};
use registry::Scenario;
use sim::Time;

use super::chrome::{lower_figures, named};
use super::lesson_page;

/// The name of the window that the room sees.
pub(super) const ROOM: &str = "cutset-room";

/// A section of a lesson, with all that is done in it.
#[derive(Debug, Default)]
pub(super) struct Step<'a> {
    /// The id of its heading.
    pub(super) anchor: &'a str,
    number: &'a str,
    title: &'a str,
    notes: Vec<&'a SpeakerNotes>,
    /// Its even share of the minutes of a lesson that has no speaker notes.
    share: u32,
    plates: Vec<Plate<'a>>,
    /// Each with the paragraph before it.
    questions: Vec<(String, &'a Predict)>,
    tasks: Vec<Task<'a>>,
}

/// A challenge, as the room's board shows it.
#[derive(Debug)]
struct Task<'a> {
    plate: &'a str,
    goal: &'a str,
    /// How many faults may be used.
    budget: u32,
    /// How many the lesson's own solution uses.
    solved: usize,
    /// The clients that the lesson calls by a person's name: the run's name, and that one.
    people: Vec<(&'a str, &'a str)>,
}

/// A plate with the links that open it.
#[derive(Debug)]
struct Plate<'a> {
    number: &'a str,
    title: &'a str,
    links: Vec<ShowLink>,
}

#[derive(Debug)]
struct ShowLink {
    address: String,
    /// The moment that it opens, if it opens a lab.
    ms: Option<u64>,
    /// Whether that moment answers a question.
    is_answer: bool,
}

/// The sections of a lesson. What stands before the first one is a step of its own.
pub(super) fn steps(lesson: &Lesson) -> Vec<Step<'_>> {
    let mut steps = vec![Step { anchor: "text", title: "Before the first section", ..Step::default() }];
    let mut sections = lesson.page.sections.iter().peekable();
    let mut text_before = "";
    for block in &lesson.page.body {
        if let Block::Html(html) = block {
            text_before = html;
            while let Some(section) = sections.next_if(|next| html.contains(&format!("<h2 id=\"{}\">", next.anchor))) {
                let (anchor, number, title) = (&section.anchor, &section.number, &section.title);
                steps.push(Step { anchor, number, title, ..Step::default() });
            }
        }
        let step = steps.last_mut().expect("there is one from the start");
        match block {
            Block::Notes(notes) => step.notes.push(notes),
            Block::Lab(block) => {
                let lab = &block.lab;
                let asked =
                    lesson.page.predicts().filter(|predict| predict.plate == lab.id).filter_map(|predict| predict.at);
                let answers: BTreeSet<Time> = asked.collect();
                // A presenter has to be able to show the lab without giving its first answer away.
                let before = answers.first().filter(|first| **first <= lab.poster).map(|_| block.opening().poster);
                let moments: BTreeSet<Time> = answers.iter().copied().chain([lab.poster]).chain(before).collect();
                let links = moments.into_iter().map(|at| ShowLink {
                    address: link::to("", &lab.id, &lab.scenario, at),
                    ms: Some(at.0 / 1_000),
                    is_answer: answers.contains(&at),
                });
                step.plates.push(Plate { number: &lab.number, title: &lab.title, links: links.collect() });
                step.tasks.extend(lab.challenge.iter().map(|challenge| Task {
                    plate: &lab.id,
                    goal: &challenge.goal,
                    budget: challenge.fault_budget,
                    solved: challenge.solution.iter().filter(|act| act.action.does_harm()).count(),
                    people: people(block),
                }));
            }
            Block::Board(block) => {
                let links = vec![ShowLink { address: format!("#{}", block.board.id), ms: None, is_answer: false }];
                step.plates.push(Plate { number: &block.board.number, title: &block.board.title, links });
                let task = |goal| Task { plate: &block.board.id, goal, budget: 0, solved: 0, people: Vec::new() };
                step.tasks.extend(block.board.aim.iter().map(|aim| task(&aim.goal)));
            }
            Block::Predict(predict) => step.questions.push((last_paragraph(text_before), predict)),
            Block::Html(_) | Block::Worksheet(_) => {}
        }
    }
    steps.retain(|step| {
        !(step.number.is_empty() && step.notes.is_empty() && step.plates.is_empty() && step.questions.is_empty())
    });
    if lesson.page.notes().next().is_none() {
        let (minutes, count) = (lesson.meta.minutes, u32::try_from(steps.len()).unwrap_or(u32::MAX));
        for (nth, step) in (0..).zip(&mut steps) {
            step.share = minutes / count + u32::from(nth < minutes % count);
        }
    }
    steps
}

fn people(block: &LabBlock) -> Vec<(&str, &str)> {
    let Scenario { nodes, clients, .. } = &block.lab.scenario;
    let named = block.lesson_text.stake.people.named.iter();
    named.map(|(id, person)| (&*clients[id.index() - nodes.len()].name, &**person)).collect()
}

impl Step<'_> {
    /// How long it takes, as the speaker notes in it say.
    pub(super) fn minutes(&self) -> u32 {
        self.share + self.notes.iter().map(|notes| notes.minutes).sum::<u32>()
    }

    pub(super) fn render(&self, lesson: &Lesson, address: &str) -> Markup {
        html! {
            li data-section=(self.anchor) data-minutes=(self.minutes()) {
                h3 {
                    a href={ (address) "#" (self.anchor) } target=(ROOM) {
                        @if !self.number.is_empty() { span.no { (self.number) } " " }
                        (self.title)
                    }
                }
                @for (setting, predict) in &self.questions { (poll(setting, predict, lesson)) }
                @for task in &self.tasks {
                    div.poll hidden data-done={ (lesson.id) "/" (task.plate) } data-budget=(task.budget) data-solved=(task.solved)
                        data-people=(serde_json::json!(task.people)) {
                        p.poll-head { b { (named(task.goal)) } }
                    }
                }
                @for notes in &self.notes { (moved(&lesson_page::speaker(notes).into_string(), lesson)) }
                @for plate in &self.plates {
                    p.show {
                        span { "Lab " (plate.number.replace('-', "·")) " " b { (named(plate.title)) } }
                        @for ShowLink { address: link, ms, is_answer } in &plate.links {
                            a.btn href={ (address) (link) } target=(ROOM) {
                                "Show"
                                @match ms {
                                    Some(ms @ 10_000..) if ms % 1_000 == 0 => { " at " (ms / 1_000) " s" }
                                    Some(ms) => { " at " (ms) " ms" }
                                    None => {}
                                }
                                @if *is_answer { " (answer)" }
                                span.vh { ": " (plate.title) }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// A question for a room, with its choices as the lesson shows them, and the lesson's run at the moment that answers it.
fn poll(setting: &str, predict: &Predict, lesson: &Lesson) -> Markup {
    let lab = lesson.page.labs().find(|block| block.lab.id == predict.plate);
    let run = lab.zip(predict.at).map(|(block, at)| labs::encode_run(&block.lab.scenario, at));
    html! {
        div.poll hidden data-ask={ (lesson.id) "/" (predict.id) } data-plate=(predict.plate) data-answer=(predict.answer_shown()) data-run=[run] {
            p.poll-setting data-setting { (moved(setting, lesson)) }
            p.poll-head tabindex="-1" { b data-question { (moved(&predict.question, lesson)) } }
            ol { @for &index in &predict.order { li { (moved(&predict.choices[index], lesson)) } } }
            p.poll-because { b { "Why: " } span data-because { (moved(&predict.because, lesson)) } }
        }
    }
}

/// The last paragraph of some HTML with its emphasis, but without controls, marks of notes and definitions of terms.
fn last_paragraph(html: &str) -> String {
    let paragraph = html.rsplit_once("<p>").and_then(|(_, rest)| rest.split_once("</p>"));
    // A heading after it begins another subject.
    let paragraph = paragraph.filter(|(_, after)| !after.contains("<h2")).map_or("", |(paragraph, _)| paragraph);
    let mut text = String::new();
    // For each open element, what ends it here; `None` if it is left out with all that it holds.
    let mut open: Vec<Option<&str>> = Vec::new();
    for token in html_tokenizer::tokens(paragraph) {
        let is_shown = open.iter().all(Option::is_some);
        match token {
            Token::StartTag(tag) if matches!(&tag.name[..], b"br" | b"input") => {}
            Token::StartTag(tag) => {
                let (start, end) = match (&tag.name[..], tag.attributes.get(&b"class"[..]).map(|class| &class[..])) {
                    _ if !is_shown => ("", None),
                    (_, Some(b"ref" | b"def")) => ("", None),
                    (_, Some(b"nd")) => ("<span class=\"nd\">", Some("</span>")),
                    (b"em", _) => ("<em>", Some("</em>")),
                    (b"sub", _) => ("<sub>", Some("</sub>")),
                    (b"code", _) => ("<code>", Some("</code>")),
                    _ => ("", Some("")),
                };
                text.push_str(start);
                open.push(end);
            }
            Token::EndTag(_) => text.extend(open.pop().flatten()),
            Token::String(words) if is_shown => text.push_str(&html! { (String::from_utf8_lossy(&words)) }.0),
            _ => {}
        }
    }
    text
}

/// A lesson's HTML for this page: its links begin where the lesson stands.
fn moved(html: &str, lesson: &Lesson) -> PreEscaped<String> {
    let here = format!("href=\"../{}#", lesson.path());
    PreEscaped(lower_figures(&html.replace("href=\"../../", "href=\"../").replace("href=\"#", &here)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_setting_of_a_question_is_the_paragraph_before_it_without_its_asides() {
        let html = "<p>Earlier.</p><p><em>A</em> &amp; its <button>term</button><span class=\"def\">A <em>word</em>.</span> \
                    wake.<a class=\"ref\">1</a></p><aside><span>A note.</span></aside>";
        assert_eq!(last_paragraph(html), "<em>A</em> &amp; its term wake.");
        assert_eq!(last_paragraph("<p>Earlier.</p><h2>Next</h2>"), "");
    }
}
