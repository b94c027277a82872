//! Why a command could not do its work, in words that say what to do next.

use std::fmt;

/// One failure, told to a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Problem(pub(crate) String);

impl Problem {
    /// A file that could not be read or written.
    #[cfg(feature = "finish")]
    pub(crate) fn at(path: &std::path::Path, error: &std::io::Error) -> Self {
        Self(format!("{}: {error}", path.display()))
    }

    /// Everything that is wrong with a course's files, one a line.
    pub(crate) fn of_course(found: &[course::Problem]) -> Self {
        Self(found.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))
    }
}

impl From<history_formats::Problem> for Problem {
    fn from(problem: history_formats::Problem) -> Self {
        Self(problem.0)
    }
}

impl From<site_generator::Error> for Problem {
    fn from(problem: site_generator::Error) -> Self {
        Self(problem.to_string())
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
