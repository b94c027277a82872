//! The fenced blocks of a lesson that hold no lab: questions about earlier lessons, and speaker notes.

use std::collections::BTreeMap;

use toml::Spanned;

use super::prose::{Wanted, inline};
use super::spec::{NotesSpec, RecallSpec};
use super::targets::Site;
use super::toml_text::TomlText;
use crate::course::{Page, Recall, SpeakerNotes};
use crate::problem::Problems;

/// Reads a `recall` block. Whether `from` is an earlier lesson is for [`check_recalls`] to say.
pub(crate) fn recall(
    toml: TomlText<'_>,
    line: usize,
    site: &Site<'_>,
    wanted: &mut Vec<Wanted>,
    problems: &mut Problems<'_>,
) -> Option<Recall> {
    let spec = toml.parse::<RecallSpec>(problems)?;
    let mut html = |text: &Spanned<String>| inline(text.get_ref(), toml.line(&text.span()), site, wanted, problems);
    let (question, answer) = (html(&spec.question), html(&spec.answer));
    let from = spec.from.get_ref();
    site.targets.check_lesson(from, toml.line(&spec.from.span()), problems);
    Some(Recall { question, answer, from: from.clone(), line })
}

/// Each question is about an earlier lesson. The first lesson of all has none before it: it asks about itself.
pub(crate) fn check_recalls(page: &Page, number: u32, numbers: &BTreeMap<String, u32>, problems: &mut Problems<'_>) {
    for recall in &page.recalls {
        let Some(&from) = numbers.get(&recall.from) else { continue };
        if from > number || from == number && number > 1 {
            let what = format!("`{}` does not come before this lesson", recall.from);
            problems.add(recall.line, what, "ask about an earlier one; only lesson 1 may ask about itself");
        }
    }
}

/// Reads a `notes` block.
pub(crate) fn notes(
    toml: TomlText<'_>,
    line: usize,
    site: &Site<'_>,
    wanted: &mut Vec<Wanted>,
    problems: &mut Problems<'_>,
) -> Option<SpeakerNotes> {
    let spec = toml.parse::<NotesSpec>(problems)?;
    let minutes = *spec.minutes.get_ref();
    if !(1..=30).contains(&minutes) {
        let what = format!("`minutes = {minutes}` is not plausible for one note");
        problems.add(toml.line(&spec.minutes.span()), what, "write 1 to 30");
    }
    if spec.ask.is_none() && spec.show.is_none() && spec.warn.is_none() {
        problems.add(line, "these notes say nothing", "add `ask`, `show` or `warn`");
    }
    let mut html = |text: Option<Spanned<String>>| {
        text.map_or_else(String::new, |text| inline(text.get_ref(), toml.line(&text.span()), site, wanted, problems))
    };
    Some(SpeakerNotes { minutes, ask: html(spec.ask), show: html(spec.show), warn: html(spec.warn), line })
}
