//! Warns about markup that readers will see as text.

use crate::problem::{Diagnostics, ProblemKind};
use crate::types::Course;

pub(crate) fn check(course: &Course, diagnostics: &Diagnostics) {
    for page in course.pages() {
        for (&line, &markup) in &page.literal_markup {
            diagnostics.at(&page.file, line).warn(ProblemKind::LiteralMarkup(markup));
        }
    }
}
