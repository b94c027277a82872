//! The record of an edition: what each of its frames plays. Other people's pages show those frames, so within an edition
//! a line is added and never changed.
//!
//! ```text
//! edition <number>
//! <lesson>/<lab> <hash>
//! ```

use core::fmt;
use std::collections::BTreeMap;

/// The hash of each frame's run, by `lesson/lab`.
pub type Frames = BTreeMap<String, u64>;

/// Why the course can't be published in the edition that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Changed {
    /// Frames of the edition would play other runs.
    Runs {
        /// The edition.
        edition: u32,
        /// The frames.
        labs: Vec<String>,
    },
    /// It names an edition that is over.
    Lowered {
        /// The edition of the record.
        was: u32,
    },
}

/// The record as it has to be now: `known` with the frames that are new, or a new one if the edition was raised.
///
/// # Errors
/// If a frame of the recorded edition would change.
///
/// # Panics
/// If `known` is no record.
pub fn record(known: &str, edition: u32, frames: &Frames) -> Result<String, Changed> {
    let (was, mut all) = read(known).expect("tests/wasm/edition.txt is the record of an edition");
    if edition < was {
        return Err(Changed::Lowered { was });
    }
    if edition > was {
        all.clear();
    }
    let changed = frames.iter().filter(|(lab, hash)| all.get(*lab).is_some_and(|known| known != *hash));
    let labs: Vec<_> = changed.map(|(lab, _)| lab.clone()).collect();
    if !labs.is_empty() {
        return Err(Changed::Runs { edition, labs });
    }
    all.extend(frames.clone());
    let lines = all.iter().map(|(lab, hash)| format!("{lab} {hash:016x}\n"));
    Ok([format!("edition {edition}\n")].into_iter().chain(lines).collect())
}

fn read(text: &str) -> Option<(u32, Frames)> {
    let mut lines = text.lines();
    let edition = lines.next()?.strip_prefix("edition ")?.parse().ok()?;
    let frame = |line: &str| {
        let (lab, hash) = line.split_once(' ')?;
        Some((lab.to_owned(), u64::from_str_radix(hash, 16).ok()?))
    };
    Some((edition, lines.map(frame).collect::<Option<_>>()?))
}

impl fmt::Display for Changed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Runs { edition, labs } => write!(
                f,
                "These labs have another run than in edition {edition}, which other people's pages may show: {}.\n\
                 If you meant that, write {} into src/site-generator/edition.txt and run\n\
                 UPDATE_GOLDEN=1 cargo test -p wasm-tests the_golden_file\n\
                 Keep each old lab block in content/frames/{edition}/LESSON.md, and the old record as edition-{edition}.txt.",
                labs.join(", "),
                edition + 1,
            ),
            Self::Lowered { was } => {
                write!(f, "An edition never comes back: write {was} into src/site-generator/edition.txt.")
            }
        }
    }
}
