//! Renders controls as buttons and sliders. The page's code finds them by their `data-` attributes.

mod actions;
mod control;
mod play;
mod setting;

use super::figures::Figures;
use super::{attack, history};
use crate::parse::control::ControlKind;
use crate::problem::Namespace;
use crate::types::{AttackClaim, HistoryBlock, LabBlock};

use control::{button, wrap};

pub(super) use control::Control;

/// The sheets that `open:` can open: the name in a lesson, and the name on the page.
const SHEETS: [(&str, &str); 4] =
    [("logs", "logs"), ("machines", "machines"), ("messages", "diagram"), ("settings", "dials")];

/// Renders a control in prose, whose first argument is a figure's id. An attack is also added to `attacks`.
pub(super) fn render_in_prose(
    mut control: Control<'_>,
    figures: &Figures,
    attacks: &mut Vec<AttackClaim>,
) -> Option<String> {
    let id = control.take_first_argument();
    if let Some(block) = figures.histories.iter().find(|block| block.exercise.id == id.text) {
        return render_for_history(&control, block);
    }
    let block = figures.look_up_lab(id)?;
    if control.kind != ControlKind::Attack {
        return render_for_lab(&control, block);
    }
    let attack = attack::resolve(control.arguments, block)?;
    let button = button("attack", &attacks::encode_message(&attack.preset), "", &control.label);
    attacks.push(attack);
    Some(wrap(id.text, "", &button))
}

/// Renders a control whose lab is known, so that its arguments don't name one.
pub(super) fn render_for_lab(control: &Control<'_>, block: &LabBlock) -> Option<String> {
    let lab = &block.lab;
    match control.kind {
        ControlKind::Do => actions::render(control, block),
        _ if !control.outcome.is_empty() => control.reject_outcome(),
        ControlKind::Set => setting::render(control, lab),
        ControlKind::Play => play::render(control, lab),
        ControlKind::Open => render_open(control, &lab.id),
        ControlKind::Attack => control.fail("a lab already has a button to attack it", "put this in the text"),
    }
}

fn render_open(control: &Control<'_>, lab_id: &str) -> Option<String> {
    let index = control.arguments.look_up(Namespace::Sheet, SHEETS.map(|(name, _)| name))?;
    let (_, tab) = SHEETS[index];
    let button = format!(r#"<button type="button" data-do="open" data-tab="{tab}">{}</button>"#, control.label);
    Some(wrap(lab_id, "", &button))
}

fn render_for_history(control: &Control<'_>, block: &HistoryBlock) -> Option<String> {
    let id = &block.exercise.id;
    if control.kind != ControlKind::Set {
        return control.fail(format!("`{id}` is a history, and has no run"), format!("write <set:{id} 2 = read x 1>"));
    }
    let edited = history::apply_edits(&block.exercise, control.arguments)?;
    Some(wrap(id, "", &button("board-set", &labs::history_exercise::encode(&edited), "", &control.label)))
}
