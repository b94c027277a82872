//! Addresses at which lessons stood once, each with the lesson that it leads to now.
//!
//! An old address leads to a lesson by its id, never to another address: so it can't lead to one that has moved again.

use std::collections::BTreeSet;

use super::build;
use super::spec::MovedSpec;
use super::targets::Targets;
use super::toml_text::TomlText;
use crate::course::Moved;
use crate::problem::Problems;

/// Reads the table.
pub(crate) fn read(
    table: &[MovedSpec],
    toml: TomlText<'_>,
    targets: &Targets,
    problems: &mut Problems<'_>,
) -> Vec<Moved> {
    let mut seen = BTreeSet::new();
    let mut moved = Vec::new();
    for MovedSpec { from, to } in table {
        let (line, id) = (toml.line(&from.span()), to.get_ref());
        let steps = from.get_ref().trim_end_matches('/');
        steps.split('/').for_each(|step| build::check_id(step, line, problems));
        let from = format!("{steps}/");
        if let Some((lesson, _)) = targets.lessons.iter().find(|(_, path)| path.as_ref() == Some(&from)) {
            problems.add(
                line,
                format!("lesson `{lesson}` stands at `{steps}`"),
                "an old address is one without a page",
            );
        }
        if !seen.insert(from.clone()) {
            problems.add(line, format!("`{steps}` leads somewhere already"), "keep one of the two");
        }
        match targets.lessons.get(id) {
            Some(Some(to)) => moved.push(Moved { from, to: to.clone() }),
            Some(None) => {
                let what = format!("the lesson `{id}` is still to come");
                problems.add(toml.line(&to.span()), what, "lead to one that can be read");
            }
            None => targets.check_lesson(id, toml.line(&to.span()), problems),
        }
    }
    moved
}
