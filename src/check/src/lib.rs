//! Verdicts over runs: typed predicates for claims and goals, judged on the neutral [`registry::Run`].
//!
//! It knows no protocol by name and no page.

pub mod clients;
pub mod facts;
pub mod history;
pub mod hunt;
pub mod measure;
pub mod predicate;
pub mod progress;
pub mod stop;
pub mod transactions;

pub use clients::ClientHistory;
pub use facts::{Finding, Meter, Unit};
pub use predicate::{Gauge, Goal, NodeGauge, Part, Predicate, SpanText};
pub use progress::{Mark, Progress};
pub use stop::Stop;
