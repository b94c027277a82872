//! What stands between the paragraphs: plates, questions with their answers, challenges.

use course::{LabBlock, Predict};
use labs::{Board, link};
use labs::{Challenge, Lab};
use maud::{Markup, PreEscaped, html};

use super::chrome::{self, lower_figures, named, plural};
use super::context::Context;
use super::problem::Problem;

/// A lab as it stands in the page before anything runs: drawn, with its caption, its account in words, and
/// the lab itself as text for the script that brings it to life. What its model leaves out stands below it.
pub(super) fn render(context: &Context, block: &LabBlock) -> Result<Markup, Problem> {
    place(context, &block.opening(), block, viz::LessonMarkup::default())
}

/// Where links to moments of a lab lead without a script: each to the plate.
fn moments(block: &LabBlock) -> Markup {
    html! { @for at in &block.linked { span id=(link::moment(&block.lab.id, *at)) {} } }
}

/// The home page's lab, with the buttons that stand in it.
pub(super) fn render_hero(context: &Context, block: &LabBlock, buttons: &Markup) -> Result<Markup, Problem> {
    let course = context.course;
    let course_title = if context.is_cutset() { "" } else { &course.title };
    let home = viz::LessonMarkup { links: &buttons.0, course_title, promise: &course.home.deck, ..Default::default() };
    place(context, &block.lab, block, home)
}

fn place(context: &Context, lab: &Lab, block: &LabBlock, home: viz::LessonMarkup<'_>) -> Result<Markup, Problem> {
    let LabBlock { lesson_text, row, leaves_out, .. } = block;
    let inserts = viz::LessonMarkup { control_row: row, model_limitations: &lower_figures(leaves_out), ..home };
    let drawn = context.memo.poster(&context.path, lab, lesson_text, inserts)?;
    Ok(html! { div.place { (moments(block)) (PreEscaped(drawn)) } })
}

/// A history as it stands in the page before any script runs. If a question asks about it first, its verdicts are shut.
pub(super) fn board(board: &Board, question: Option<&str>) -> Markup {
    html! { div.place { (PreEscaped(viz::render_history_figure(board, question))) } }
}

/// A question with its answers to choose from. Without a script it is a list with letters.
pub(super) fn predict(predict: &Predict) -> Markup {
    let us = predict.at.map(|at| at.0);
    html! {
        fieldset.predict id=(predict.id) tabindex="-1" data-evidence=(predict.plate) data-asks=[us] {
            legend {
                b { "Predict first" }
                span { (text(&predict.question)) }
            }
            ul.choices {
                @for (shown, &index) in ('a'..).zip(&predict.order) {
                    li {
                        label.choice {
                            input type="radio" name=(predict.id) value=(letter(index)) data-letter=(shown);
                            i { (shown) } span { (text(&predict.choices[index])) } small data-note {}
                        }
                    }
                }
            }
            div.predict-do {
                @if us.is_some() {
                    button.btn.is-main.needs-script type="button" data-do="play-on" data-us=[us] { (chrome::icon("play")) "Play, and see" }
                } @else if let Some(attack) = &predict.attack {
                    button.btn.is-main.needs-script type="button" value="keep" data-do="attack" data-value=(labs::attack::to_text(&attack.preset)) { "Attack it, and see" }
                } @else {
                    button.btn.is-main.needs-script type="button" value="keep" { "See the verdict" }
                }
                button.btn.is-quiet.needs-script type="button" value="skip" { "Read on without it" }
                output.needs-script { "Pick an answer, or just play. Nothing is scored." }
                span.no-script { "Choose before you read on. The answer stands below." }
            }
        }
    }
}

/// The answer to a question, shut until it is asked for; with the point of its lab, if that is given.
pub(super) fn recall(predict: &Predict, point: &str) -> Markup {
    html! {
        details.recall data-predict=(predict.id) data-answer=(letter(predict.answer)) {
            summary { span data-said { "Your prediction, and what the lab shows" } }
            p.is-yours data-yours hidden {}
            p { b { (letter(predict.answer_shown())) ". " } (text(&predict.because)) }
            @if !point.is_empty() { p.the-point { b { "The point" } " " (text(point)) } }
            @if let Some(at) = predict.at {
                p data-evidence=(predict.plate) {
                    a.moment data-lessons-own href={ "#" (predict.plate) } data-at-us=(at.0) { "See it in the lab, at " @if at.0 >= 10_000_000 && at.0 % 1_000_000 == 0 { (at.0 / 1_000_000) " s" } @else { (at.0 / 1_000) " ms" } }
                }
            }
        }
    }
}

/// A task that the simulator judges: goals, hints and what may be used.
pub(super) fn challenge(lab: &Lab, challenge: &Challenge, number: &str) -> Markup {
    let title = format!("{}-challenge", lab.id);
    html! {
        section.challenge aria-labelledby=(title) data-challenge=(lab.id) {
            p.challenge-k { "Challenge " (number) span.was-passed data-was-passed hidden { (chrome::icon("ok")) "passed" } }
            div {
                h3 id=(title) { a href={ "#" (title) } { (named(&challenge.goal)) } }
                ul.goals data-part="goals" {
                    @for goal in &challenge.goals { li { span.todo {} span { (named(&goal.text)) } output {} } }
                }
                p.challenge-verdict data-part="verdict" role="status" {}
                div.challenge-trace data-part="trace" aria-live="polite" {}
                div.challenge-do.needs-script {
                    a.btn.is-main href={ "#" (lab.id) } { "To the lab" }
                    button.btn type="button" data-do="hint" disabled { "Show a hint" }
                    button.btn.is-quiet type="button" data-do="solution" disabled { "Watch a solution" }
                    button.btn.is-quiet type="button" data-do="reset" disabled { "Start again" }
                }
            }
            div.side {
                p data-part="budget" {
                    @match challenge.fault_budget {
                        0 => "You can pass without breaking anything.",
                        n => { "You can cause " (plural(usize::try_from(n).expect("a small number"), "fault")) ". Sending requests and undoing faults are free." }
                    }
                }
                div data-part="hints" aria-live="polite" {
                    @for (i, hint) in challenge.hints.iter().enumerate() {
                        div.hint.no-script {
                            details {
                                summary { "Hint " (i + 1) " of " (challenge.hints.len()) }
                                p { (named(hint)) }
                            }
                        }
                    }
                }
                p.needs-script { "Watching a solution costs nothing. It plays in your lab, and you can start again at any point." }
            }
        }
    }
}

/// What follows a challenge speaks of its solution, so it is shut until the reader has passed or asks for it.
pub(super) fn debrief(lab: &str, prose: &str) -> Markup {
    html! {
        details.recall.debrief data-debrief=(lab) {
            summary { "The solution, and what it shows" }
            (PreEscaped(prose))
        }
    }
}

/// The letter of a choice.
fn letter(index: usize) -> char {
    ('a'..).nth(index).expect("few answers")
}

fn text(html: &str) -> PreEscaped<String> {
    PreEscaped(lower_figures(html))
}
