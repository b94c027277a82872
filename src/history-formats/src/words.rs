//! Wording that the reports on single operations and on transactions share.

pub(crate) const NO_READ_NOTE: &str = "No read succeeded, so this verdict says nothing about the system.";

/// Returns the note for a history in which `number` also appears as a string.
pub(crate) fn merged_number_note(number: i64) -> String {
    format!(
        "A number and its digits as text, such as {number} and \"{number}\", were treated as one value. \
         Knossos and Elle keep them apart, and so does `cutset check --exact-values`."
    )
}
