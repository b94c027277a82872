//! The result of evaluating a predicate, and the progress meter that goes with it.

/// Describes an event that hasn't happened. It doesn't name the event, so it is omitted next to other descriptions.
pub(crate) const NOT_YET: &str = "not yet";

/// The result of evaluating a predicate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub holds: bool,
    /// False if the run doesn't decide the predicate. Neither the predicate nor its negation holds then.
    pub is_known: bool,
    /// The observed state as a clause, whether or not the predicate holds: `D leads in term 3; A leads in term 2`.
    pub description: String,
    /// Set for predicates that ask for a duration, a percentage or a count.
    pub progress: Option<Meter>,
}

impl Finding {
    pub(crate) fn new(holds: bool, description: String) -> Self {
        Self { holds, is_known: true, description, progress: None }
    }

    pub(crate) fn unknown(description: String) -> Self {
        Self { holds: false, is_known: false, description, progress: None }
    }

    /// Returns a finding that holds if the meter has reached its target.
    pub(crate) fn at_least(meter: Meter, description: String) -> Self {
        Self { progress: Some(meter), ..Self::new(meter.current >= meter.target, description) }
    }

    /// Whether the description says only that an event hasn't happened yet.
    pub fn is_awaiting_event(&self) -> bool {
        self.description == NOT_YET
    }
}

/// Progress towards the value that a predicate asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Meter {
    pub current: u64,
    pub target: u64,
    pub unit: Unit,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Count,
    Percent,
    Micros,
}

impl Unit {
    pub(crate) const fn meter(self, current: u64, target: u64) -> Meter {
        Meter { current, target, unit: self }
    }
}
