//! Predicates in words, as a failed claim quotes them.

use core::fmt;

use super::{Deeds, Gauge, Part, Predicate, SpanText};
use crate::history::Level;

/// `for 5000 ms since 10000 ms` or `in the last 5000 ms`.
struct Over(Option<SpanText>, SpanText);

impl fmt::Display for Over {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(since) => write!(f, "for {} since {}", self.1.0, since.0),
            None => write!(f, "in the last {}", self.1.0),
        }
    }
}

/// `50 or fewer percent … for 5000 ms since 10000 ms`.
fn gauge(f: &mut fmt::Formatter<'_>, gauge: Gauge, what: &str) -> fmt::Result {
    bounds(f, gauge.at_least.map(u64::from), gauge.at_most.map(u64::from))?;
    write!(f, " {what} {}", Over(gauge.since, gauge.lasting))
}

/// In words, as a failed claim quotes it: `two leaders or more at once for 5000 ms`.
impl fmt::Display for Predicate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::LeaderIn(on) => write!(f, "one of {} leads", on.join(", ")),
            Self::Leaders(count) => write!(f, "{} at this moment", count_of(u64::from(*count), "leader", "leaders")),
            Self::Epoch { node, is } => write!(f, "{node} is in epoch {is}"),
            Self::EpochAtLeast { node, at_least } => write!(f, "{node} is in epoch {at_least} or later"),
            Self::Plays { node, part } => write!(f, "{node} {part}"),
            Self::Settled { on, at_least } => {
                write!(f, "{} known to be committed on each of {}", entries(*at_least), on.join(", "))
            }
            Self::Unsettled { on, at_least } => {
                write!(f, "{} held but not known to be committed on each of {}", entries(*at_least), on.join(", "))
            }
            Self::SettledIs { on, is } => {
                let entries = count_of(*is, "entry", "entries");
                write!(f, "exactly {entries} known to be committed on each of {}", on.join(", "))
            }
            Self::Log { node, terms } => write!(f, "{node}'s log is of epochs {}", numbers(terms)),
            Self::SameLog(on) => write!(f, "{} have the same log", on.join(", ")),
            Self::Shows { node, row, is } => f.write_str(&row_reads(node, row, is)),
            Self::ReadGave { client, key, value } if value.as_deref() == Some("") => {
                write!(f, "{client}'s last read of {key} gave empty text (for no value at all, leave `value` out)")
            }
            Self::ReadGave { client, key, value } => {
                write!(f, "{client}'s last read of {key} gave {}", value.as_deref().unwrap_or("nothing"))
            }
            Self::Tells { words, since, at_least, at_most } => {
                bounds(f, at_least.map(u64::from).or(at_most.is_none().then_some(1)), at_most.map(u64::from))?;
                write!(f, " events that tell \"{}\"", words.join("\" and \""))?;
                since.map_or(Ok(()), |since| write!(f, " since {}", since.0))
            }
            Self::Available { since, each, at_least, at_most } => {
                bounds(f, at_least.map(u64::from), at_most.map(u64::from))?;
                write!(f, " percent of each {} since {} with a commit", each.0, since.0)
            }
            Self::Figure { name, at_least, at_most } => {
                write!(f, "{name}: ")?;
                bounds(f, at_least.map(u64::from), at_most.map(u64::from))
            }
            Self::Oversold(key) => write!(f, "{key} is oversold"),
            Self::Headline(words) => write!(f, "the headline says \"{words}\""),
            Self::NoCommitFor(lasting) => write!(f, "no commit for {}", lasting.0),
            Self::Answered { since, to, key, at_least, at_most } => {
                bounds(f, at_least.map(u64::from), at_most.map(u64::from))?;
                let of = key.as_deref().unwrap_or("any key");
                write!(f, " percent of the operations on {of} from {} to {} answered", since.0, to.0)
            }
            Self::Took { percent, since, of, at_least, at_most } => {
                let of = match of {
                    None => "operations",
                    Some(Deeds::Reads) => "reads",
                    Some(Deeds::Writes) => "writes",
                };
                write!(f, "{percent} percent of the {of} since {} answered within", since.0)?;
                at_least.map_or(Ok(()), |least| write!(f, " no less than {}", least.0))?;
                at_most.map_or(Ok(()), |most| write!(f, " {} at most", most.0))
            }
            Self::Acknowledged(count) => write!(f, "{count} or more operations acknowledged"),
            Self::AcknowledgedAmid { leaders, at_least } => {
                write!(f, "{at_least} or more operations acknowledged while {leaders} or more nodes lead")
            }
            Self::Waits { client, lasting } => write!(f, "{client} has waited for {} or longer", lasting.0),
            Self::LeadersAtOnce { count, lasting } => write!(f, "{count} or more leaders at once for {}", lasting.0),
            Self::NoLeaderFor(lasting) => write!(f, "no leader for {}", lasting.0),
            Self::ElectionsAtMost(count) => write!(f, "{count} or fewer epochs with a leader"),
            Self::ElectionsAtLeast(count) => write!(f, "{count} or more epochs with a leader"),
            Self::CrashesAtMost(count) => write!(f, "{count} or fewer crashes"),
            Self::MajorityLinked(true) => f.write_str("somebody is linked with a majority"),
            Self::MajorityLinked(false) => f.write_str("nobody is linked with a majority"),
            Self::PromisesHold(true) => f.write_str("every promise holds"),
            Self::PromisesHold(false) => f.write_str("a promise is broken"),
            Self::Breaks(promise) => write!(f, "the promise “{promise}” is broken"),
            Self::Goodput(of) => gauge(f, *of, "percent of the requests answered in time"),
            Self::Offered(of) => gauge(f, *of, "requests a second"),
            Self::Extra(of) => gauge(f, *of, "extra calls for each hundred requests"),
            Self::Latency { percentile, since, lasting, at_least, at_most } => {
                write!(f, "{percentile} percent of the requests ended within ")?;
                match (at_least, at_most) {
                    (Some(low), Some(high)) => write!(f, "{} to {}", low.0, high.0)?,
                    (Some(low), None) => write!(f, "{} or more", low.0)?,
                    (None, Some(high)) => write!(f, "{} or less", high.0)?,
                    (None, None) => write!(f, "any time")?,
                }
                write!(f, " {}", Over(*since, *lasting))
            }
            Self::Share(of) => gauge(f, of.gauge(), &format!("percent of the calls to {}", of.node)),
            Self::Arrivals(of) => gauge(f, of.gauge(), &format!("calls to {} for each hundred requests", of.node)),
            Self::Utilisation(of) => gauge(f, of.gauge(), &format!("percent of {} at work", of.node)),
            Self::Queued(of) => gauge(f, of.gauge(), &format!("requests waiting at {} at most", of.node)),
            Self::Success { lasting, client, at_least, at_most } => {
                bounds(f, at_least.map(u64::from), at_most.map(u64::from))?;
                write!(f, " percent of what ended in the last {} was answered", lasting.0)?;
                client.as_ref().map_or(Ok(()), |client| write!(f, " to {client}"))
            }
            Self::Effects { client, at_least } => {
                write!(f, "an operation of {client} took effect {at_least} times or more")
            }
            Self::FaultsOnlyOn(on) => write!(f, "nothing but {} was broken", on.join(", ")),
            Self::SkewAtMost(skew) => write!(f, "wall clocks within {} of each other", skew.0),
            Self::Linearizable(holds) => consistent(f, Level::Linearizable, *holds),
            Self::Consistent { model, holds } => consistent(f, *model, *holds),
            Self::NoAcknowledgedWriteLost(true) => f.write_str("no acknowledged write is lost"),
            Self::NoAcknowledgedWriteLost(false) => f.write_str("an acknowledged write is lost"),
            Self::All(inner) => join(f, inner, " and "),
            Self::Any(inner) => join(f, inner, " or "),
            Self::Not(inner) => write!(f, "not ({inner})"),
        }
    }
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Follows => "follows",
            Self::Asks => "asks to lead",
            Self::Leads => "leads",
        })
    }
}

fn join(f: &mut fmt::Formatter<'_>, inner: &[Predicate], word: &str) -> fmt::Result {
    for (n, predicate) in inner.iter().enumerate() {
        if n > 0 {
            f.write_str(word)?;
        }
        write!(f, "({predicate})")?;
    }
    Ok(())
}

fn consistent(f: &mut fmt::Formatter<'_>, model: Level, holds: bool) -> fmt::Result {
    write!(f, "what clients were told is {}{}", if holds { "" } else { "not " }, model.phrase())
}

fn entries(at_least: u64) -> String {
    count_of(at_least, "entry or more", "entries or more")
}

/// `2 to 4`, `2 or more`, `4 or fewer`.
fn bounds(f: &mut fmt::Formatter<'_>, at_least: Option<u64>, at_most: Option<u64>) -> fmt::Result {
    match (at_least, at_most) {
        (Some(low), Some(high)) => write!(f, "{low} to {high}"),
        (None, Some(high)) => write!(f, "{high} or fewer"),
        (low, None) => write!(f, "{} or more", low.unwrap_or(0)),
    }
}

/// `[1, 2, 2]`.
pub(crate) fn numbers(numbers: &[u64]) -> String {
    let each: Vec<String> = numbers.iter().map(u64::to_string).collect();
    format!("[{}]", each.join(", "))
}

/// `1 leader`, `2 leaders`.
pub(crate) fn count_of(count: u64, one: &str, many: &str) -> String {
    format!("{count} {}", if count == 1 { one } else { many })
}

/// What a row of a node's inspector reads, as a clause: `A's voters are A, B`.
pub(crate) fn row_reads(node: &str, row: &str, value: &str) -> String {
    let verb = if row.ends_with('s') { "are" } else { "is" };
    format!("{node}'s {row} {verb} {value}")
}
