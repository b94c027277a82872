//! A `notes` block: guidance for the presenter.

use labs::turn::FAULT_LIMITS;

use super::context::PageContext;
use crate::parse::spec::blocks::NotesSpec;
use crate::snippet::Snippet;
use crate::types::SpeakerNotes;

const MINUTES_MAX: u32 = 30;

pub(crate) fn resolve(spec: &NotesSpec, toml: Snippet<'_>, context: &mut PageContext<'_, '_>) -> SpeakerNotes {
    let fence = toml.at_opening_fence();
    let minutes = *spec.minutes.get_ref();
    if !(1..=MINUTES_MAX).contains(&minutes) {
        let message = format!("`minutes = {minutes}` is not plausible for one note");
        toml.at(&spec.minutes).error(message, format!("write 1 to {MINUTES_MAX}"));
    }
    if spec.ask.is_none() && spec.show.is_none() && spec.warn.is_none() && spec.game.is_none() {
        fence.error("these notes are empty", "add `ask`, `show`, `warn` or `game`");
    }
    match &spec.faults {
        Some(faults) if spec.game.is_none() => {
            toml.at(faults).error("`faults` limits a game, but these notes have none", "add `game`, with its goal");
        }
        Some(faults) if !FAULT_LIMITS.contains(faults.get_ref()) => {
            let help = format!("write 1 to {}, or leave it out for no limit", FAULT_LIMITS.end());
            toml.at(faults).error(format!("a game can't have `faults = {}`", faults.get_ref()), help);
        }
        _ => {}
    }
    SpeakerNotes {
        minutes,
        ask: context.render_optional(spec.ask.as_ref(), toml),
        show: context.render_optional(spec.show.as_ref(), toml),
        warn: context.render_optional(spec.warn.as_ref(), toml),
        game: context.render_optional(spec.game.as_ref(), toml),
        faults: spec.faults.as_ref().map(|faults| *faults.get_ref()),
        line: fence.line,
    }
}
