//! The run's statistics. Screen readers get its summary too, because a scene is only a picture.

use maud::{Markup, html};
use model::view::{Emphasis, SummaryItem, Unit};
use model::words::with_commas;

use crate::facts::LabFacts;
use crate::words::process_names;

pub fn render_run_statistics(facts: &LabFacts<'_>) -> Markup {
    let names = process_names(&facts.snapshot.view);
    let summary = facts.run().summary();
    html! {
        p.scene-figures {
            @for figure in &summary.figures {
                @let name = facts.in_lesson_terms(figure.label.unwrap_or(&figure.name), &names);
                @let (unit, name) = Unit::split(&name);
                @let (prefix, suffix) = unit.affixes();
                span.is-wrong[figure.indicates_error] data-figure=(figure.name) {
                    strong { @if figure.value < 0 { "−" } (prefix) (with_commas(figure.value.unsigned_abs())) (suffix) }
                    " " span { (inflect_name_after_number(name, figure.value)) } " "
                }
            }
        }
        ul.vh { @for one in &summary.items { (render_summary_item(one, &|text| facts.in_lesson_terms(text, &names))) } }
    }
}

fn render_summary_item(item: &SummaryItem, retold: &dyn Fn(&str) -> String) -> Markup {
    html! {
        li data-summary=(item.title) {
            (retold(&item.title)) " " (item.fault_label) " " b { (item.summary) } " " (retold(&item.remark))
            @if !item.lines.is_empty() {
                ol {
                    @for line in &item.lines {
                        li aria-current=[(line.emphasis == Emphasis::Highlighted).then_some("step")] {
                            (line.text) @if line.emphasis == Emphasis::Stopped { ", crossed out" }
                        }
                    }
                }
            }
        }
    }
}

/// Adapts a name to follow its number: in lower case unless it begins with an abbreviation, and in the
/// singular after 1.
pub fn inflect_name_after_number(name: &str, value: i64) -> String {
    let mut name = name.to_owned();
    if name.chars().nth(1).is_some_and(char::is_lowercase) {
        name.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
    }
    let is_plural = |word: &&str| word.len() > 3 && word.ends_with('s') && !word.ends_with("ss");
    match name.split(' ').take(2).find(is_plural).filter(|_| value == 1) {
        Some(plural) => name.replacen(plural, &plural[..plural.len() - 1], 1),
        None => name,
    }
}
