//! A worksheet as a form. As it stands it shows every decision with the answers that lead to it, so it works on paper;
//! `src/page/worksheet.js` shows only those that fit, and keeps the answers in the address.

use course::worksheet::{Decision, Question, Worksheet};
use course::{Block, Page};
use maud::{Markup, html};

use super::bundle::Bundle;
use super::chrome::raw;
use super::context::Context;

/// Its script and its styles.
pub(super) const BUNDLE: Bundle = Bundle {
    stem: "worksheet",
    scripts: &[("worksheet.js", include_str!("../../page/worksheet.js"))],
    styles: &[("worksheet.css", "print")],
};

/// What a page has to fetch if it has a worksheet.
pub(super) fn needs(context: &Context, page: &Page) -> Markup {
    html! {
        @if page.body.iter().any(|block| matches!(block, Block::Worksheet(_))) {
            link rel="stylesheet" href=(BUNDLE.at(context, "worksheet.css"));
            script type="module" src=(BUNDLE.at(context, "worksheet.js")) {}
        }
    }
}

pub(super) fn render(sheet: &Worksheet) -> Markup {
    html! {
        form.worksheet id=(sheet.id) tabindex="-1" autocomplete="off" {
            p.worksheet-title { (raw(&sheet.title)) }
            label.worksheet-for { span { "System" } input type="text" data-for maxlength="80"; }
            @for (number, one) in (1..).zip(&sheet.questions) { (question(number, one)) }
            div.decisions aria-live="polite" {
                @for topic in &sheet.topics {
                    div.topic {
                        p.topic-name { (raw(&topic.name)) }
                        p.undecided hidden {}
                        @for (nth, one) in topic.decisions.iter().enumerate() { (decision(sheet, nth, one)) }
                    }
                }
            }
            div.worksheet-do.needs-script hidden {
                button.btn type="button" value="print" { "Print this sheet" }
                button.btn type="button" value="copy" { "Copy its link" }
                button.btn.is-quiet type="button" value="clear" { "Clear" }
                label.worksheet-link hidden { span.vh { "Link to this sheet" } input type="text" readonly; }
                p role="status" { "Your answers are kept in this page’s address, and nowhere else." }
            }
        }
    }
}

fn question(number: usize, question: &Question) -> Markup {
    html! {
        fieldset data-question=(question.id) {
            legend { b { (number) } " " (raw(&question.ask)) }
            @for (letter, (id, text)) in ('a'..).zip(&question.choices) {
                label.choice { input type="radio" name={ "answer-" (question.id) } value=(id); i { (letter) } " " span { (raw(text)) } }
            }
        }
    }
}

fn decision(sheet: &Worksheet, nth: usize, decision: &Decision) -> Markup {
    let each = |join: &str, say: &dyn Fn(usize, &[usize]) -> String| {
        decision.when.iter().map(|(question, any)| say(*question, any)).collect::<Vec<_>>().join(join)
    };
    let coded = each(" ", &|place, any| {
        let Question { id, choices, .. } = &sheet.questions[place];
        format!("{id}={}", any.iter().map(|choice| &*choices[*choice].0).collect::<Vec<_>>().join(","))
    });
    let said = each(", and ", &|place, any| {
        let letters: Vec<String> = any.iter().filter_map(|choice| ('a'..).nth(*choice)).map(String::from).collect();
        format!("{} is {}", place + 1, letters.join(" or "))
    });
    html! {
        div.decision data-when=(coded) {
            p.when {
                @match (nth, said.is_empty()) {
                    (0, true) => "Always:",
                    (0, false) => { "If " (said) ":" },
                    (_, false) => { "Otherwise, if " (said) ":" },
                    (_, true) => "Otherwise:",
                }
            }
            p { b { (raw(&decision.title)) } " " (raw(&decision.text)) }
        }
    }
}
