//! A `predict` block: a multiple-choice question whose answer a figure on the same page reveals.

use labs::Claim;
use sim::Time;

use super::context::PageContext;
use crate::parse::id::check_id;
use crate::parse::spec::blocks::PredictionSpec;
use crate::resolve::attack;
use crate::resolve::figures::Figures;
use crate::resolve::lab::claims;
use crate::resolve::lab::scope::LabScope;
use crate::resolve::links::AnchorKind;
use crate::snippet::Snippet;
use crate::types::{AttackClaim, Prediction};

/// The letters by which `answer` and `order` refer to the choices.
const LETTERS: [&str; 5] = ["a", "b", "c", "d", "e"];

pub(crate) fn resolve(spec: &PredictionSpec, toml: Snippet<'_>, context: &mut PageContext<'_, '_>) -> Prediction {
    check_id(toml.field(&spec.id));
    context.add_anchor(spec.id.get_ref(), toml, AnchorKind::OtherBlock);

    let choice_count = spec.choices.len();
    if !(2..=LETTERS.len()).contains(&choice_count) {
        let message = format!("a question has two to five choices, not {choice_count}");
        toml.at_key("choices").error(message, "add or remove some");
    }
    if let Some(from) = &spec.from
        && spec.at.as_ref().is_none_or(|at| at.get_ref().0 <= from.get_ref().0)
    {
        toml.at(from).error("`from` has to come before the answer's `at`", "choose an earlier time, or remove `from`");
    }

    let letters = &LETTERS[..choice_count.min(LETTERS.len())];
    let evidence = resolve_evidence(spec, toml, context.figures).unwrap_or_default();
    Prediction {
        id: spec.id.get_ref().clone(),
        question: context.render(toml.field(&spec.question)),
        choices: spec.choices.iter().map(|choice| context.render(toml.field(choice))).collect(),
        order: resolve_order(spec, toml, letters),
        answer: resolve_answer(spec, toml, letters).unwrap_or_default(),
        figure_id: evidence.figure_id,
        at: evidence.at,
        attack: evidence.attack.map(Box::new),
        explanation: context.render(toml.field(&spec.because)),
        claims: evidence.claims,
        line: toml.at_opening_fence().line,
    }
}

fn resolve_answer(spec: &PredictionSpec, toml: Snippet<'_>, letters: &[&str]) -> Option<usize> {
    let Snippet { text: answer, location } = toml.field(&spec.answer);
    if let Some(index) = letters.iter().position(|letter| *letter == answer) {
        return Some(index);
    }
    // A common slip is to repeat the choice's text.
    match spec.choices.iter().zip(letters).find(|(choice, _)| choice.get_ref() == answer) {
        Some((_, letter)) => location.fail("`answer` has to be a letter", format!("write answer = \"{letter}\"")),
        None => location
            .fail(format!("`{answer}` is not one of the choices"), format!("choose from {}", letters.join(", "))),
    }
}

/// Converts an order such as `cab` to indices.
fn resolve_order(spec: &PredictionSpec, toml: Snippet<'_>, letters: &[&str]) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..letters.len()).collect();
    if let Some(order) = &spec.order {
        indices.sort_by_key(|&index| order.get_ref().find(letters[index]));
        let sorted: String = indices.iter().map(|&index| letters[index]).collect();
        if sorted != *order.get_ref() {
            let help = format!("write each of {} once", letters.join(", "));
            toml.at(order).error("`order` doesn't match the choices", help);
        }
    }
    indices
}

/// The thing that reveals the answer: a lab at a moment, an attack on a lab, or a history.
#[derive(Default)]
struct Evidence {
    figure_id: String,
    at: Option<Time>,
    attack: Option<AttackClaim>,
    claims: Vec<Claim>,
}

fn resolve_evidence(spec: &PredictionSpec, toml: Snippet<'_>, figures: &Figures) -> Option<Evidence> {
    match spec {
        PredictionSpec { lab: Some(id), attack: Some(options), at, .. } => {
            let block = figures.look_up_lab(toml.field(id))?;
            if at.is_some() {
                return toml.at(options).fail("`attack` can't be combined with `at`", "remove `at`");
            }
            let attack = attack::resolve(toml.field(options), block);
            Some(Evidence { figure_id: block.lab.id.clone(), attack, ..Evidence::default() })
        }
        PredictionSpec { lab: Some(id), at: Some(at), history: None, .. } => {
            let lab = &figures.look_up_lab(toml.field(id))?.lab;
            let scope = LabScope::new(&lab.scenario);
            let at = scope.resolve_time(at, toml, "the answer");
            let claims = claims::resolve(&spec.claim, toml, &scope);
            claims::check_against_run(&spec.claim, toml, &lab.scenario);
            Some(Evidence { figure_id: lab.id.clone(), at: Some(at), attack: None, claims })
        }
        PredictionSpec { history: Some(id), lab: None, at: None, .. } => {
            if !spec.claim.is_empty() {
                let help = "use the history's `holds` and `fails`";
                toml.at_opening_fence().error("a question about a history has no claims", help);
            }
            let block = figures.look_up_history(toml.field(id))?;
            Some(Evidence { figure_id: block.exercise.id.clone(), ..Evidence::default() })
        }
        _ => {
            let message = "a question is answered by a lab at a moment, or by a history";
            toml.at_opening_fence().fail(message, "give it `lab` and `at`, or `history`")
        }
    }
}
