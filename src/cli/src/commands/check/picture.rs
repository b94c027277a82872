//! A history as one page: what it came to, and each failure with its window, its likely cause and a picture.
//!
//! It is one file that loads nothing, and whole without its script, which adds keys. What a history says stays text.

mod lanes;

use ::check::history::{Diagnosis, History, Level, ModelKind, Options, Report, Verdict, Witness, diagnose, failures};
use history_formats::report::{Listing, asked, listing, sentence, size, strongest};
use maud::{DOCTYPE, Markup, PreEscaped, html};

const STYLE: &str = include_str!("picture/style.css");
const SCRIPT: &str = include_str!("picture/jumps.js");
/// Whatever a history has in it, no browser fetches anything for it.
const POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; base-uri 'none'";

/// The most failures that are shown.
const FAILURES_MAX: usize = 40;

/// Something that does not satisfy a model.
struct Failure {
    level: Level,
    witness: Witness,
    diagnosis: Diagnosis,
}

/// The page.
pub(super) fn page(name: &str, history: &History, report: &Report) -> String {
    let (failures, complete) = all_failures(history, report);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { "The history " (name) }
                style { (PreEscaped(STYLE)) }
            }
            body {
                main {
                    h1 { (name) }
                    p.soft { (size(history)) ", judged as " (report.kind) "." }
                    @for (level, verdict) in &report.verdicts {
                        @if !matches!(verdict, Verdict::Fails(_)) { p.why { (sentence(*level, verdict)) } }
                    }
                    @if report.verdicts.len() > 1 { p.why { (strongest(report)) } }
                    @for (failure, nth) in failures.iter().zip(1..) { (shown(history, failure, nth, failures.len())) }
                    @if failures.is_empty() { (lanes::picture(history, None)) }
                    @if !complete { p { "There are more failures; these are the first that were found." } }
                    p.soft {
                        "Each bar is an operation from its call to its answer, in the order of the events; a dashed one "
                        "has no known end, a pale one failed."
                        @if failures.is_empty() && lanes::left_out(history, None) > 0 {
                            " " (lanes::left_out(history, None)) " later operations are left out."
                        }
                    }
                }
                script { (PreEscaped(SCRIPT)) }
            }
        }
    };
    page.into_string()
}

/// The failures of linearizability, one after the other, and one of each other model that fails.
fn all_failures(history: &History, report: &Report) -> (Vec<Failure>, bool) {
    let mut all = Vec::new();
    let mut complete = true;
    for (level, verdict) in &report.verdicts {
        let Verdict::Fails(witness) = verdict else { continue };
        if *level != Level::Linearizable {
            all.push(Failure { level: *level, witness: (**witness).clone(), diagnosis: Diagnosis::default() });
            continue;
        }
        let (found, are_all) = failures(history, report.kind, Options::default(), FAILURES_MAX);
        complete = are_all;
        all.extend(found.into_iter().map(|witness| of_witness(history, report.kind, witness)));
    }
    (all, complete)
}

fn of_witness(history: &History, kind: ModelKind, witness: Witness) -> Failure {
    let diagnosis = diagnose(history, kind, &witness);
    Failure { level: Level::Linearizable, witness, diagnosis }
}

/// One failure, with the ways to those beside it.
fn shown(history: &History, failure: &Failure, nth: usize, of: usize) -> Markup {
    let Failure { level, witness, diagnosis } = failure;
    html! {
        section.failure id=(format!("failure-{nth}")) tabindex="-1" {
            @if of > 1 {
                nav.jumps aria-label="Failures" {
                    h2 { "Failure " (nth) " of " (of) }
                    @if nth > 1 { a href=(format!("#failure-{}", nth - 1)) { "Previous" span.keys { " (p)" } } }
                    @if nth < of { a href=(format!("#failure-{}", nth + 1)) { "Next" span.keys { " (n)" } } }
                }
            }
            p.why { "It is not " (level.phrase()) ": " (witness.sentence) }
            @if !diagnosis.told.is_empty() { p.cause { (diagnosis.told) } }
            (lanes::picture(history, Some(witness)))
            (listed(history, &listing(history, witness, diagnosis)))
        }
    }
}

/// The window's operations again, in a table.
fn listed(history: &History, Listing { shown, unknown, before }: &Listing) -> Markup {
    let left_out = |count: usize, what: &str| html! { @if count > 0 { p.soft { (count) " " (what) } } };
    html! {
        @if !shown.is_empty() {
            table {
                thead { tr { th { "Line" } th { "Process" } th { "What" } } }
                tbody {
                    @for op in shown.iter().map(|&op| &history.ops()[op as usize]) {
                        tr {
                            td { (op.line) }
                            td { (history.processes()[op.process as usize]) }
                            td { (asked(history, op)) }
                        }
                    }
                }
            }
            (left_out(*before, "others of the window stand before these."))
            (left_out(*unknown, "more are of unknown outcome, and do not explain it either."))
        }
    }
}
