//! What the words of the sentence open. Each control says in `data-request` what it asks for; a field adds its value.

use maud::{Markup, html};
use model::dials;
use model::scenario::{CLIENTS_MAX, NODES_MAX};
use model::settings::{Dial, Setting};
use model::words::with_commas;
use registry::Scenario;
use sim::Span;

use super::sentence;

/// The list of a word. That of protocols stands in the page.
pub(super) fn list(word: &str, scenario: &Scenario) -> Markup {
    let dials = dials::list(scenario);
    match word {
        "nodes" => html! {
            (numbers("nodes", &[1, 2, 3, 4, 5, 6, 7, 9, 25, 50], scenario.nodes.len() as u64))
            (field("nodes", "Or any number", 1, NODES_MAX as u64))
        },
        "clients" => html! {
            (numbers("clients", &[0, 1, 2, 3, 4, 5, 6, 10, 25, 50], scenario.clients.len() as u64))
            (field("clients", "Or any number", 0, CLIENTS_MAX as u64))
        },
        "rate" => sentence::load(&dials).map_or_else(|| rates(scenario), |(dial, value)| loads(dial, value)),
        _ => choices(&dials),
    }
}

fn numbers(request: &str, usual: &[u64], now: u64) -> Markup {
    html! {
        div.list-numbers {
            @for number in usual {
                button.btn type="button" data-request={ (request) " " (number) } aria-pressed=(*number == now) { (with_commas(*number)) }
            }
        }
    }
}

fn field(request: &str, label: &str, least: u64, most: u64) -> Markup {
    html! {
        form.list-field data-request=(request) {
            label { (label) input type="number" min=(least) max=(most) step="1" required inputmode="numeric"; }
            button.btn type="submit" { "Set" }
        }
    }
}

fn rates(scenario: &Scenario) -> Markup {
    html! {
        @for times in [0, 1, 2, 5, 10, 50] {
            @let every = 1_000_000_u64.checked_div(times).map(Span);
            @let chosen = scenario.clients.iter().all(|client| client.op_interval == every);
            button.list-row type="button" data-request={ "rate " (times) } aria-pressed=(chosen) { (sentence::capital(&sentence::rate(every))) }
        }
        (field("rate", "Or times a second", 0, 1_000))
    }
}

fn loads(setting: &Setting, now: u64) -> Markup {
    let Dial::Number { min: least, max: most, .. } = setting.dial else { return html! {} };
    let request = ["set ", &setting.key].concat();
    html! {
        (numbers(&request, &[10, 20, 50, 100, 150, 200, 300, 500, 1_000, 2_000], now))
        (field(&request, "Or any number", least, most))
    }
}

/// What can be switched or chosen, under its headings. Figures have their dials in *Details and settings*.
fn choices(dials: &[Setting]) -> Markup {
    let all: Vec<&Setting> =
        dials.iter().filter(|one| matches!(one.dial, Dial::Toggle(_) | Dial::Choice { .. })).collect();
    html! {
        @for (nth, one) in all.iter().enumerate() {
            @if nth == 0 || all[nth - 1].heading != one.heading { p.list-group { (one.heading) } }
            label.list-row {
                span { (one.label) }
                @match &one.dial {
                    Dial::Choice { selected_index: value, options: of } => select data-request={ "set " (one.key) } {
                        @for (place, name) in of.iter().enumerate() { option value=(name) selected[place == *value] { (name.replace('_', " ")) } }
                    },
                    dial => input type="checkbox" data-request={ "set " (one.key) } checked[*dial == Dial::Toggle(true)];,
                }
                small { (one.help) }
            }
        }
        div.list-field { button.btn type="button" data-do="dials" { "Timeouts and all other settings…" } }
    }
}
