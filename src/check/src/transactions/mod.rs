//! Checks transactions on registers and lists against isolation levels, and names the anomalies that it finds. The
//! entry point is [`check_transactions`].
//!
//! The anomalies are Adya's (*Weak Consistency*, 1999), inferred from the clients' observations as in Kingsbury &
//! Alvaro's *Elle* (2020). The README in this folder outlines the steps.

mod anomaly;
mod cycles;
mod dependencies;
mod error;
mod findings;
mod graph;
mod history;
mod level;
mod reads;
mod real_time;
mod record;
mod schedule;
mod search;
mod topological_order;
mod verdict;
mod words;

pub use anomaly::{Anomaly, AnomalyKind, Basis, Case, Conflict, Dependency, Evidence, ReadAnomaly};
pub use error::{InitialValueError, RecordError, RecordErrorKind};
pub use history::{History, KeyKind, OpId, Outcome, Transaction};
pub use level::Level;
pub use record::{Event, MicroOp, Recorder};
pub use verdict::{Report, Verdict, check_transactions};
pub use words::{Describer, transaction_name};
