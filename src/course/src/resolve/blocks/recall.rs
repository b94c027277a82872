//! A `recall` block: a question about an earlier lesson.

use super::context::PageContext;
use crate::parse::spec::blocks::RecallSpec;
use crate::snippet::Snippet;
use crate::types::Recall;

pub(crate) fn resolve(spec: &RecallSpec, toml: Snippet<'_>, context: &mut PageContext<'_, '_>) -> Recall {
    context.linker.index.check_lesson_exists(toml.field(&spec.from));
    Recall {
        question: context.render(toml.field(&spec.question)),
        answer: context.render(toml.field(&spec.answer)),
        lesson: spec.from.get_ref().clone(),
        line: toml.at_opening_fence().line,
    }
}
