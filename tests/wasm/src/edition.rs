//! An edition's record, which pins the run that each frame plays. Other people's pages embed those frames, so within an
//! edition, lines can be added but never changed.
//!
//! ```text
//! edition <number>
//! <lesson>/<lab> <hash>
//! ```

use core::fmt;
use std::collections::BTreeMap;

/// The trace hash of each frame's run, keyed by `lesson/lab`.
pub type FrameHashes = BTreeMap<String, u64>;

/// A reason why the course can't be published under its edition number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditionError {
    /// These labs' frames would play different runs.
    RunsChanged { edition: u32, labs: Vec<String> },
    /// The course's edition is lower than the recorded one.
    Lowered { recorded_edition: u32 },
}

/// Returns `record` with any new frames added, or a fresh record if the edition was raised.
///
/// # Panics
/// If `record` is malformed.
pub fn update_record(record: &str, edition: u32, frames: &FrameHashes) -> Result<String, EditionError> {
    let (recorded_edition, mut hashes) = parse_record(record).expect("tests/wasm/edition.txt is well-formed");
    if edition < recorded_edition {
        return Err(EditionError::Lowered { recorded_edition });
    }
    if edition > recorded_edition {
        hashes.clear();
    }
    let changed = frames.iter().filter(|(lab, hash)| hashes.get(*lab).is_some_and(|recorded| recorded != *hash));
    let labs: Vec<_> = changed.map(|(lab, _)| lab.clone()).collect();
    if !labs.is_empty() {
        return Err(EditionError::RunsChanged { edition, labs });
    }
    hashes.extend(frames.clone());
    let lines: String = hashes.iter().map(|(lab, hash)| format!("{lab} {hash:016x}\n")).collect();
    Ok(format!("edition {edition}\n{lines}"))
}

fn parse_record(text: &str) -> Option<(u32, FrameHashes)> {
    let mut lines = text.lines();
    let edition = lines.next()?.strip_prefix("edition ")?.parse().ok()?;
    let parse_line = |line: &str| {
        let (lab, hash) = line.split_once(' ')?;
        Some((lab.to_owned(), u64::from_str_radix(hash, 16).ok()?))
    };
    Some((edition, lines.map(parse_line).collect::<Option<_>>()?))
}

impl fmt::Display for EditionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::RunsChanged { edition, labs } => write!(
                f,
                "These labs run differently than in edition {edition}, which other people's pages may embed: {}.\n\
                 If you meant that, write {} into src/site-generator/edition.txt and run\n\
                 UPDATE_GOLDEN=1 cargo test -p wasm-tests the_golden_file\n\
                 Keep each old lab block in content/frames/{edition}/LESSON.md, and the old record as edition-{edition}.txt.",
                labs.join(", "),
                edition + 1,
            ),
            Self::Lowered { recorded_edition } => {
                write!(f, "The edition can't be lowered: write {recorded_edition} into src/site-generator/edition.txt.")
            }
        }
    }
}
