//! A prediction is a multiple-choice question that readers answer before they watch a lab.

use course::Prediction;
use maud::{Markup, html};

use crate::components::format::format_moment;
use crate::components::icons::icon;
use crate::components::text::lesson_html;

/// Renders the question and its choices. They are shuffled, but each keeps its original letter as its value.
pub(crate) fn question(prediction: &Prediction) -> Markup {
    let answer_time_us = prediction.at.map(|time| time.0);
    html! {
        fieldset.predict id=(prediction.id) tabindex="-1" data-evidence=(prediction.figure_id) data-asks=[answer_time_us] {
            legend {
                b { "Predict first" }
                span { (lesson_html(&prediction.question)) }
            }
            ul.choices {
                @for (shown_letter, &index) in ('a'..).zip(&prediction.order) {
                    li {
                        label.choice {
                            input type="radio" name=(prediction.id) value=(choice_letter(index))
                                data-letter=(shown_letter);
                            i { (shown_letter) } span { (lesson_html(&prediction.choices[index])) } small data-note {}
                        }
                    }
                }
            }
            div.predict-do {
                @if answer_time_us.is_some() {
                    button.btn.is-main.needs-script type="button" data-do="play-on" data-us=[answer_time_us] {
                        (icon("play")) "Play, and see"
                    }
                } @else if let Some(attack) = &prediction.attack {
                    button.btn.is-main.needs-script type="button" value="keep" data-do="attack"
                        data-value=(labs::attack::encode_message(&attack.preset)) {
                        "Attack it, and see"
                    }
                } @else {
                    button.btn.is-main.needs-script type="button" value="keep" { "See the verdict" }
                }
                button.btn.is-quiet.needs-script type="button" value="skip" { "Read on without it" }
                output.needs-script { "Pick an answer, or just play. Nothing is scored." }
                span.no-script { "Choose before you read on. The answer is below." }
            }
        }
    }
}

/// Renders the collapsed answer, followed by the lab's `point` if it has one.
pub(crate) fn answer(prediction: &Prediction, point: Option<&str>) -> Markup {
    html! {
        details.recall data-predict=(prediction.id) data-answer=(choice_letter(prediction.answer)) {
            summary { span data-said { "Your prediction, and what the lab shows" } }
            p.is-yours data-yours hidden {}
            p { b { (choice_letter(prediction.answer_position())) ". " } (lesson_html(&prediction.explanation)) }
            @if let Some(point) = point { p.the-point { b { "The point" } " " (lesson_html(point)) } }
            @if let Some(time) = prediction.at {
                p data-evidence=(prediction.figure_id) {
                    a.moment data-lessons-own href={ "#" (prediction.figure_id) } data-at-us=(time.0) {
                        "See it in the lab, at " (format_moment(time))
                    }
                }
            }
        }
    }
}

fn choice_letter(index: usize) -> char {
    ('a'..).nth(index).expect("a question has only a few choices")
}
