//! Diagnostics about a course's files. Each names the file, the line, the mistake and the fix.

mod diagnostics;
mod kind;
mod source_text;
mod suggestion;

pub use diagnostics::Problem;
pub(crate) use diagnostics::{Diagnostics, Location, sort_by_location};
pub use kind::{Markup, Namespace, ProblemKind};
pub(crate) use source_text::SourceText;
pub(crate) use suggestion::closest_match;
pub use suggestion::{Suggestion, suggest};
