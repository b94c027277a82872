//! The crate's error type.

use std::path::{Path, PathBuf};
use std::{fmt, io};

/// A failure to write a site. Its message has one line for each thing to fix.
#[derive(Debug)]
pub enum Error {
    Io(PathBuf, io::Error),
    /// A script, stylesheet, font or WASM module is missing or malformed.
    Asset(String),
    /// A tool such as Binaryen or Pagefind failed.
    Tool {
        name: String,
        message: String,
    },
    /// The course's files have mistakes.
    Course(Vec<course::Problem>),
    /// A lab can't be run or drawn.
    Lab {
        id: String,
        reason: String,
    },
    /// The rendered pages have broken links, invalid HTML or clashing paths.
    InvalidPages(Vec<String>),
    /// The destination is not empty, and no earlier build wrote it.
    ForeignFolder(PathBuf),
    /// Publishing would overwrite a file that no earlier build wrote, or follow a symbolic link.
    ForeignFile(PathBuf),
}

impl Error {
    pub(crate) fn io(path: &Path, source: io::Error) -> Self {
        Self::Io(path.to_owned(), source)
    }

    pub(crate) fn lab(id: &str, reason: impl fmt::Display) -> Self {
        Self::Lab { id: id.to_owned(), reason: reason.to_string() }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Io(path, source) => write!(f, "{}: {source}", path.display()),
            Self::Asset(message) => f.write_str(message),
            Self::Tool { name, message } => write!(f, "{name} failed: {message}"),
            Self::Course(problems) => {
                let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
                f.write_str(&lines.join("\n"))
            }
            Self::Lab { id, reason } => write!(f, "lab {id}: {reason}"),
            Self::InvalidPages(messages) => f.write_str(&messages.join("\n")),
            Self::ForeignFolder(path) => {
                write!(f, "{} has files that cutset did not write; give --out a new or empty folder", path.display())
            }
            Self::ForeignFile(path) => {
                write!(f, "cutset did not write {}, and won't replace it; move it away", path.display())
            }
        }
    }
}

impl std::error::Error for Error {}
