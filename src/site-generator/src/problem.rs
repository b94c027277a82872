//! The errors of writing a site.

use std::fmt;
use std::path::{Path, PathBuf};

/// Why a site could not be finished.
#[derive(Debug)]
pub enum Problem {
    /// A file could not be read or written.
    Io(PathBuf, std::io::Error),
    /// What Trunk should have left is not there.
    Shell(String),
    /// A stylesheet can't be joined.
    Style(String),
    /// The course is wrong in these places.
    Course(Vec<course::Problem>),
    /// A lab, by its id, can't be run.
    Lab(String, String),
    /// The pages are wrong in these places.
    Broken(Vec<String>),
}

impl Problem {
    pub(super) fn io(path: &Path, source: std::io::Error) -> Self {
        Self::Io(path.to_owned(), source)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Io(path, source) => write!(f, "{}: {source}", path.display()),
            Self::Shell(what) | Self::Style(what) => f.write_str(what),
            Self::Course(problems) => problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n").fmt(f),
            Self::Lab(id, why) => write!(f, "lab {id}: {why}"),
            Self::Broken(findings) => f.write_str(&findings.join("\n")),
        }
    }
}

impl std::error::Error for Problem {}
