//! Numbers that a lesson's text can quote from a run. Their keywords match those of the predicates.

use core::str::FromStr;

use registry::Run;
use sim::Span;

use crate::facts::Facts;
use crate::predicate::{Gauge, NodeGauge, Predicate, SpanText};

const AVAILABILITY_INTERVAL: Span = Span::from_millis(50);

/// A quantity to read from a run at its cursor. Totals and maximums cover the run up to the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The number of running nodes that consider themselves leader.
    LeaderCount,
    /// The number of epochs that have had a leader.
    Elections,
    /// The number of operations that have been answered.
    Acknowledged,
    /// The longest period without a leader.
    NoLeaderFor,
    /// The longest period with two or more leaders.
    LeadersAtOnce,
    /// The longest period without a commit.
    NoCommitFor,
    /// The percentage of 50 ms intervals since the given time that contain a commit.
    CommitAvailability(Span),
    /// The named node's epoch.
    Epoch(String),
    /// The number of entries that the named node knows to be committed.
    Committed(String),
    /// The number of entries in the named node's log that it doesn't know to be committed.
    Uncommitted(String),
    /// The time for which the named client has been waiting for an answer.
    WaitingTime(String),
    /// The named figure in the protocol's summary.
    Figure(String),
    /// The value that a predicate about metrics compares with its bounds.
    Metric(Predicate),
}

/// The value of a [`Measure`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    Count(u64),
    Duration(Span),
    Percent(u64),
}

/// The syntax of every measure, for error messages and the authoring guide.
pub const MEASURE_PATTERNS: [&str; 20] = [
    "leaders",
    "elections",
    "acknowledged",
    "no_leader_for",
    "leaders_at_once",
    "no_commit_for",
    "available <since>",
    "epoch <node>",
    "settled <node>",
    "unsettled <node>",
    "waits <client>",
    "figure <name>",
    "goodput <length>",
    "offered <length>",
    "extra <length>",
    "latency <percent> <length>",
    "share <node> <length>",
    "arrivals <node> <length>",
    "utilisation <node> <length>",
    "queued <node> <length>",
];

/// Parses text such as `leaders`, `epoch A`, `available 1s` or `latency 99 5s`.
impl FromStr for Measure {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let words: Vec<&str> = text.split_whitespace().collect();
        Ok(match *words.as_slice() {
            ["leaders"] => Self::LeaderCount,
            ["elections"] => Self::Elections,
            ["acknowledged"] => Self::Acknowledged,
            ["no_leader_for"] => Self::NoLeaderFor,
            ["leaders_at_once"] => Self::LeadersAtOnce,
            ["no_commit_for"] => Self::NoCommitFor,
            ["available", since] => Self::CommitAvailability(since.parse().map_err(|_| ())?),
            ["epoch", node] => Self::Epoch(node.to_owned()),
            ["settled", node] => Self::Committed(node.to_owned()),
            ["unsettled", node] => Self::Uncommitted(node.to_owned()),
            ["waits", client] => Self::WaitingTime(client.to_owned()),
            ["figure", ref name @ ..] if !name.is_empty() => Self::Figure(name.join(" ")),
            [metric, duration] => {
                let gauge = Gauge { since: None, duration: parse_span(duration)?, at_least: Some(0), at_most: None };
                Self::Metric(match metric {
                    "goodput" => Predicate::Goodput(gauge),
                    "offered" => Predicate::OfferedLoad(gauge),
                    "extra" => Predicate::ExtraCalls(gauge),
                    _ => return Err(()),
                })
            }
            ["latency", percentile, duration] => Self::Metric(Predicate::Latency {
                percentile: percentile.parse().map_err(|_| ())?,
                since: None,
                duration: parse_span(duration)?,
                at_least: Some(SpanText(Span::ZERO)),
                at_most: None,
            }),
            [metric, node, duration] => {
                let gauge = NodeGauge {
                    node: node.to_owned(),
                    since: None,
                    duration: parse_span(duration)?,
                    at_least: Some(0),
                    at_most: None,
                };
                Self::Metric(match metric {
                    "share" => Predicate::CallShare(gauge),
                    "arrivals" => Predicate::CallsReceived(gauge),
                    "utilisation" => Predicate::Utilisation(gauge),
                    "queued" => Predicate::PeakQueueLength(gauge),
                    _ => return Err(()),
                })
            }
            _ => return Err(()),
        })
    }
}

fn parse_span(text: &str) -> Result<SpanText, ()> {
    text.parse().map(SpanText).map_err(|_| ())
}

impl Measure {
    /// Returns the value at the run's cursor, or `None` if the node or client doesn't exist or there is no data.
    pub fn evaluate(&self, run: &Run) -> Option<Amount> {
        let predicate = if let Self::Metric(predicate) = self { Some(predicate) } else { None };
        Facts::at_cursor(run, predicate).measure(self)
    }
}

impl Facts {
    fn measure(&self, measure: &Measure) -> Option<Amount> {
        const ZERO: SpanText = SpanText(Span::ZERO);
        // A predicate's progress meter holds the measured value, whatever its target is.
        let meter_value = |predicate: Predicate| self.evaluate(&predicate).progress.map(|meter| meter.current);
        let meter_duration = |predicate| meter_value(predicate).map(|us| Amount::Duration(Span(us)));
        match measure {
            Measure::LeaderCount => meter_value(Predicate::LeaderCount(0)).map(Amount::Count),
            Measure::Elections => meter_value(Predicate::ElectionsAtLeast(0)).map(Amount::Count),
            Measure::Acknowledged => meter_value(Predicate::Acknowledged(0)).map(Amount::Count),
            Measure::NoLeaderFor => meter_duration(Predicate::NoLeaderFor(ZERO)),
            Measure::LeadersAtOnce => meter_duration(Predicate::LeadersAtOnce { count: 2, duration: ZERO }),
            Measure::NoCommitFor => meter_duration(Predicate::NoCommitFor(ZERO)),
            Measure::CommitAvailability(since) => {
                let (with_commit, total) = self.count_intervals_with_commit(*since, AVAILABILITY_INTERVAL);
                Some(Amount::Percent(with_commit.saturating_mul(100).checked_div(total)?))
            }
            Measure::Epoch(node) => self.node(node).map(|node| Amount::Count(node.epoch)),
            Measure::Committed(node) => self.node(node).map(|node| Amount::Count(node.log.commit_index)),
            Measure::Uncommitted(node) => {
                self.node(node).map(|node| Amount::Count(node.log.len() - node.log.committed_len()))
            }
            Measure::WaitingTime(client) => {
                self.client(client)?;
                meter_duration(Predicate::ClientWaiting { client: client.clone(), duration: ZERO })
            }
            Measure::Figure(name) => u64::try_from(self.figure(name)?).ok().map(Amount::Count),
            Measure::Metric(predicate) => {
                let value = meter_value(predicate.clone())?;
                Some(match predicate {
                    Predicate::Goodput(_) | Predicate::CallShare(_) | Predicate::Utilisation(_) => {
                        Amount::Percent(value)
                    }
                    Predicate::Latency { .. } => Amount::Duration(Span(value)),
                    _ => Amount::Count(value),
                })
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_pattern_parses_and_malformed_text_does_not() {
        for pattern in MEASURE_PATTERNS {
            let text = pattern.replace("<since>", "1s").replace("<length>", "5s").replace("<percent>", "99");
            let text = text.replace("<node>", "A").replace("<client>", "c1");
            assert!(text.parse::<Measure>().is_ok(), "{text}");
        }
        for text in ["", "leader", "leaders A", "epoch", "available soon", "epoch A B", "goodput soon", "share A"] {
            assert_eq!(text.parse::<Measure>(), Err(()), "{text}");
        }
    }
}
