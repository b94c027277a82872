//! The program's error type.

use std::fmt;

/// A message that says why a command failed and, where possible, what to do next.
///
/// It is plain text because no caller recovers from it: the program prints it and exits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CliError(pub(crate) String);

impl CliError {
    /// Prefixes an error with the path of the file it concerns.
    pub(crate) fn at(path: &std::path::Path, error: &impl fmt::Display) -> Self {
        Self(format!("{}: {error}", path.display()))
    }

    /// Prefixes an error with the id of the lab it concerns.
    pub(crate) fn in_lab(lab: &labs::Lab, error: &impl fmt::Display) -> Self {
        Self(format!("lab {}: {error}", lab.id))
    }

    /// Lists the problems in a course's files, one per line.
    pub(crate) fn from_problems(problems: &[course::Problem]) -> Self {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        Self(lines.join("\n"))
    }
}

impl From<history_formats::ReadError> for CliError {
    fn from(error: history_formats::ReadError) -> Self {
        Self(error.to_string())
    }
}

impl From<site_generator::Error> for CliError {
    fn from(error: site_generator::Error) -> Self {
        Self(error.to_string())
    }
}

impl From<serde_json::Error> for CliError {
    fn from(error: serde_json::Error) -> Self {
        Self(error.to_string())
    }
}

impl fmt::Display for CliError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for CliError {}
