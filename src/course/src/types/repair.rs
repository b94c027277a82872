//! Repair exercises.

use attacks::repair::Exercise;

/// A script with a planted bug, which the reader fixes until it survives an attack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    /// The stem of its file name, and the last segment of its path.
    pub id: String,
    /// The source file, as messages name it.
    pub file: String,
    pub title: String,
    /// The symptom and the goal.
    pub task: String,
    /// The things that the script has to do, one by one; may be empty.
    pub rules: Vec<String>,
    /// The ids of the lessons that explain them. A course need not have all of these.
    pub lessons: Vec<String>,
    /// One line of help for each request that clients send.
    pub requests: Vec<String>,
    /// Revealed one at a time.
    pub hints: Vec<String>,
    /// Shown once the repair is solved; may be empty.
    pub debrief: String,
    pub exercise: Exercise,
}
