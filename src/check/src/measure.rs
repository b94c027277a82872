//! Measuring: a number that a run shows at one moment, for a text to quote. Neutral quantities only, in the words of
//! the predicates that judge them.

use core::str::FromStr;

use registry::Run;
use sim::Span;

use crate::facts::Facts;
use crate::predicate::{Gauge, NodeGauge, Predicate, SpanText};

/// What to measure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Measure {
    /// How many running nodes believe that they lead, now.
    Leaders,
    /// How many epochs have had a leader, up to now.
    Elections,
    /// How many operations have been answered, up to now.
    Acknowledged,
    /// The longest time without a leader, up to now.
    NoLeaderFor,
    /// The longest time with two leaders or more at once, up to now.
    LeadersAtOnce,
    /// The longest time without a commit, up to now.
    NoCommitFor,
    /// The share of all steps of 50 ms since then in which a commit index moved.
    Available(Span),
    /// A node's epoch, now.
    Epoch(String),
    /// How many entries a node knows to be committed, now.
    Settled(String),
    /// How many entries a node holds and does not know to be committed, now.
    Unsettled(String),
    /// How long a client has waited for an answer, now.
    Waits(String),
    /// One of the protocol's figures, now.
    Figure(String),
    /// What was measured over a span of time up to now: the number that this predicate judges.
    Gauged(Predicate),
}

/// What was measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Amount {
    /// A number of things.
    Count(u64),
    /// A length of time.
    Length(Span),
    /// A share of a hundred.
    Percent(u64),
}

/// The words of all measures, as they are written.
pub const WORDS: [&str; 20] = [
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

/// Such as `leaders`, `epoch A`, `available 1s` or `latency 99 5s`.
impl FromStr for Measure {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let words: Vec<&str> = text.split_whitespace().collect();
        Ok(match *words.as_slice() {
            ["leaders"] => Self::Leaders,
            ["elections"] => Self::Elections,
            ["acknowledged"] => Self::Acknowledged,
            ["no_leader_for"] => Self::NoLeaderFor,
            ["leaders_at_once"] => Self::LeadersAtOnce,
            ["no_commit_for"] => Self::NoCommitFor,
            ["available", since] => Self::Available(since.parse().map_err(|_| ())?),
            ["epoch", node] => Self::Epoch(node.to_owned()),
            ["settled", node] => Self::Settled(node.to_owned()),
            ["unsettled", node] => Self::Unsettled(node.to_owned()),
            ["waits", client] => Self::Waits(client.to_owned()),
            ["figure", ref name @ ..] if !name.is_empty() => Self::Figure(name.join(" ")),
            [what, lasting] => {
                let of = Gauge { since: None, lasting: span(lasting)?, at_least: Some(0), at_most: None };
                Self::Gauged(match what {
                    "goodput" => Predicate::Goodput(of),
                    "offered" => Predicate::Offered(of),
                    "extra" => Predicate::Extra(of),
                    _ => return Err(()),
                })
            }
            ["latency", percentile, lasting] => Self::Gauged(Predicate::Latency {
                percentile: percentile.parse().map_err(|_| ())?,
                since: None,
                lasting: span(lasting)?,
                at_least: Some(SpanText(Span::ZERO)),
                at_most: None,
            }),
            [what, node, lasting] => {
                let (node, lasting) = (node.to_owned(), span(lasting)?);
                let of = NodeGauge { node, since: None, lasting, at_least: Some(0), at_most: None };
                Self::Gauged(match what {
                    "share" => Predicate::Share(of),
                    "arrivals" => Predicate::Arrivals(of),
                    "utilisation" => Predicate::Utilisation(of),
                    "queued" => Predicate::Queued(of),
                    _ => return Err(()),
                })
            }
            _ => return Err(()),
        })
    }
}

fn span(text: &str) -> Result<SpanText, ()> {
    text.parse().map(SpanText).map_err(|_| ())
}

impl Measure {
    /// Measures at the run's cursor. `None` if there is no such node or client, or nothing to measure.
    pub fn of(&self, run: &Run) -> Option<Amount> {
        let gauged = if let Self::Gauged(predicate) = self { Some(predicate) } else { None };
        Facts::now(run, gauged).measure(self)
    }
}

impl Facts {
    fn measure(&self, measure: &Measure) -> Option<Amount> {
        const NONE: SpanText = SpanText(Span::ZERO);
        let got = |predicate: Predicate| self.judge(&predicate).progress.map(|meter| meter.got);
        let length = |predicate| got(predicate).map(|us| Amount::Length(Span(us)));
        match measure {
            Measure::Leaders => got(Predicate::Leaders(0)).map(Amount::Count),
            Measure::Elections => got(Predicate::ElectionsAtLeast(0)).map(Amount::Count),
            Measure::Acknowledged => got(Predicate::Acknowledged(0)).map(Amount::Count),
            Measure::NoLeaderFor => length(Predicate::NoLeaderFor(NONE)),
            Measure::LeadersAtOnce => length(Predicate::LeadersAtOnce { count: 2, lasting: NONE }),
            Measure::NoCommitFor => length(Predicate::NoCommitFor(NONE)),
            Measure::Available(since) => {
                let (served, steps) = self.served(*since, Span::from_millis(50));
                Some(Amount::Percent(served.saturating_mul(100).checked_div(steps)?))
            }
            Measure::Epoch(node) => self.node(node).map(|node| Amount::Count(node.epoch)),
            Measure::Settled(node) => self.node(node).map(|node| Amount::Count(node.log.commit_index)),
            Measure::Unsettled(node) => {
                self.node(node).map(|node| Amount::Count(node.log.len() - node.log.committed_len()))
            }
            Measure::Waits(client) => {
                self.view.clients.iter().any(|known| known.name == *client).then_some(())?;
                length(Predicate::Waits { client: client.clone(), lasting: NONE })
            }
            Measure::Figure(name) => u64::try_from(self.figure(name)?).ok().map(Amount::Count),
            Measure::Gauged(predicate) => {
                let got = got(predicate.clone())?;
                Some(match predicate {
                    Predicate::Goodput(_) | Predicate::Share(_) | Predicate::Utilisation(_) => Amount::Percent(got),
                    Predicate::Latency { .. } => Amount::Length(Span(got)),
                    _ => Amount::Count(got),
                })
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_measure_is_read_from_its_words() {
        for words in WORDS {
            let text = words.replace("<since>", "1s").replace("<length>", "5s").replace("<percent>", "99");
            let text = text.replace("<node>", "A").replace("<client>", "c1");
            assert!(text.parse::<Measure>().is_ok(), "{text}");
        }
        for text in ["", "leader", "leaders A", "epoch", "available soon", "epoch A B", "goodput soon", "share A"] {
            assert_eq!(text.parse::<Measure>(), Err(()), "{text}");
        }
    }
}
