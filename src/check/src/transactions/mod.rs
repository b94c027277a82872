//! The judge of transactions on registers and lists: which isolation levels a history satisfies, and which anomalies
//! rule out the others.
//!
//! The anomalies are those of Adya (*Weak Consistency*, 1999), inferred from what clients saw as in Kingsbury & Alvaro
//! (*Elle*, 2020). It knows no file format.

mod anomaly;
mod cycles;
mod dependencies;
mod fault;
mod findings;
mod graph;
mod history;
mod level;
mod order;
mod reads;
mod real_time;
mod record;
mod schedule;
mod search;
mod verdict;
mod words;

pub use anomaly::{Anomaly, AnomalyKind, Basis, Case, Conflict, Dependency, Evidence, Flaw};
pub use fault::{Fault, FaultKind, InitialFault};
pub use history::{At, History, KeyKind, Outcome, Transaction};
pub use level::Level;
pub use record::{Event, Recorder, Request};
pub use verdict::{Report, Verdict, judge};
pub use words::{Words, name};
