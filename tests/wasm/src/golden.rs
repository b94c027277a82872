//! The golden file: one run per line, with the hash of its trace.
//!
//! ```text
//! lab <id> <hash> <code>
//! random <protocol> <seed> <hash>
//! ```

use core::fmt;

use labs::Lab;
use registry::{Scenario, random};

/// One line of the golden file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GoldenRun {
    /// A lab of the course. It is stored as a code because the WASM tests can't read `content/`.
    Lab { id: String, hash: u64, code: String },
    /// A scenario from [`random::scenario`].
    Random { protocol: String, seed: u64, hash: u64 },
}

impl GoldenRun {
    /// Runs the lab on this platform to compute its hash.
    pub fn from_lab(lab: &Lab) -> Self {
        Self::Lab { id: lab.id.clone(), hash: crate::trace_hash(&lab.scenario), code: labs::encode_lab(lab) }
    }

    /// Runs the scenario on this platform to compute its hash.
    pub fn from_random_scenario(protocol: &str, seed: u64) -> Self {
        Self::Random { protocol: protocol.to_owned(), seed, hash: crate::trace_hash(&random::scenario(protocol, seed)) }
    }

    /// Panics on a malformed line.
    pub fn parse_all(text: &str) -> Vec<Self> {
        text.lines()
            .map(|line| Self::parse(line).unwrap_or_else(|| panic!("malformed line in the golden file: {line}")))
            .collect()
    }

    fn parse(line: &str) -> Option<Self> {
        let mut fields = line.split(' ');
        let run = match fields.next()? {
            "lab" => Self::Lab {
                id: fields.next()?.to_owned(),
                hash: u64::from_str_radix(fields.next()?, 16).ok()?,
                code: fields.next()?.to_owned(),
            },
            "random" => Self::Random {
                protocol: fields.next()?.to_owned(),
                seed: fields.next()?.parse().ok()?,
                hash: u64::from_str_radix(fields.next()?, 16).ok()?,
            },
            _ => return None,
        };
        fields.next().is_none().then_some(run)
    }

    pub fn hash(&self) -> u64 {
        match self {
            Self::Lab { hash, .. } | Self::Random { hash, .. } => *hash,
        }
    }

    pub fn code(&self) -> Option<&String> {
        match self {
            Self::Lab { code, .. } => Some(code),
            Self::Random { .. } => None,
        }
    }

    /// Decodes or generates the scenario. Panics if a lab's code is invalid.
    pub fn scenario(&self) -> Scenario {
        match self {
            Self::Lab { id, code, .. } => {
                let lab = labs::decode_lab(code).unwrap_or_else(|error| panic!("lab {id}: {error}"));
                assert_eq!(&lab.id, id, "the code belongs to another lab");
                lab.scenario
            }
            Self::Random { protocol, seed, .. } => random::scenario(protocol, *seed),
        }
    }
}

impl fmt::Display for GoldenRun {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Lab { id, hash, code } => write!(f, "lab {id} {hash:016x} {code}"),
            Self::Random { protocol, seed, hash } => write!(f, "random {protocol} {seed} {hash:016x}"),
        }
    }
}
