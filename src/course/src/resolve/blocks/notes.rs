//! A `notes` block: guidance for the presenter.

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
    if spec.ask.is_none() && spec.show.is_none() && spec.warn.is_none() {
        fence.error("these notes are empty", "add `ask`, `show` or `warn`");
    }
    SpeakerNotes {
        minutes,
        ask: context.render_optional(spec.ask.as_ref(), toml),
        show: context.render_optional(spec.show.as_ref(), toml),
        warn: context.render_optional(spec.warn.as_ref(), toml),
        line: fence.line,
    }
}
