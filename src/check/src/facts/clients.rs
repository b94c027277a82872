//! What clients asked and were told, up to the moment.

use model::op::OpRecord;
use model::view::View;
use model::{Op, Outcome};
use sim::{ProcessId, Span, Time};

use super::{Facts, Finding, Unit, at_least, sorted, told, unknown};
use crate::predicate::{Deeds, count_of};

impl Facts {
    pub(super) fn acknowledged(&self) -> impl Iterator<Item = (&OpRecord, Time)> {
        self.history.iter().filter_map(|op| match &op.completion {
            Some((
                ended,
                Outcome::Written | Outcome::Value(_) | Outcome::Siblings(_) | Outcome::ConditionFailed(_),
            )) => Some((op, *ended)),
            Some((_, Outcome::Unknown | Outcome::Refused)) | None => None,
        })
    }

    pub(super) fn acknowledged_amid(&self, leaders: u32, count: u32) -> Finding {
        let amid = self.spans_where(|led| led >= leaders);
        let within = |at: Time| amid.iter().any(|(from, to)| *from <= at && at <= *to);
        let done = self.acknowledged().filter(|(_, ended)| within(*ended)).count() as u64;
        let found = format!("{} amid {leaders} leaders or more", count_of(done, "operation", "operations"));
        at_least(Unit::Count.meter(done, u64::from(count)), found)
    }

    pub(super) fn waits(&self, name: &str, lasting: Span) -> Finding {
        let Some(client) = self.view.clients.iter().find(|client| client.name == name) else {
            return unknown(format!("there is no client {name}"));
        };
        let (waited, found) = match &client.pending_op {
            Some((what, since)) => {
                let waited = self.at().since(*since);
                (waited, format!("{name} has waited for an answer to {what} for {waited}"))
            }
            None => (Span::ZERO, format!("{name} waits for nothing")),
        };
        at_least(Unit::Micros.meter(waited.0, lasting.0), found)
    }

    pub(super) fn read_gave(&self, name: &str, wanted: &str, value: Option<&str>) -> Finding {
        let Some(client) = self.view.clients.iter().find(|client| client.name == name) else {
            return unknown(format!("there is no client {name}"));
        };
        let is_read = |op: &Op| matches!(op, Op::Get { key } | Op::Read { key, .. } if key == wanted);
        let mut reads = self.history.iter().rev().filter(|op| op.id.client == client.id && is_read(&op.op));
        let answer = reads.clone().find_map(|op| match &op.completion {
            Some((_, Outcome::Value(found))) => Some(found.clone()),
            Some((_, Outcome::Siblings(values))) => Some(Some(together(values))),
            _ => None,
        });
        match answer {
            None => {
                let found = match reads.next().map(|op| (op.invoked_at, op.completion.is_some())) {
                    None => format!("{name} has not read {wanted} yet"),
                    Some((at, false)) => format!("{name}'s read of {wanted} at {at} has had no answer yet"),
                    Some((at, true)) => format!("{name}'s read of {wanted} at {at} failed or timed out"),
                };
                told(false, found)
            }
            Some(found) => {
                let gave = found.as_deref().unwrap_or("nothing");
                told(found.as_deref() == value, format!("{name}'s last read of {wanted} gave {gave}"))
            }
        }
    }

    /// See [`Predicate::Available`].
    pub(super) fn available(&self, since: Span, each: Span, low: Option<u8>, high: Option<u8>) -> Finding {
        let (served, steps) = self.served(since, each);
        let Some(percent) = served.saturating_mul(100).checked_div(steps) else {
            return unknown(format!("no {each} have gone by since {since}"));
        };
        let above = low.is_none_or(|low| percent >= u64::from(low));
        let below = high.is_none_or(|high| percent <= u64::from(high));
        told(above && below, format!("a commit in {served} of {steps} steps of {each}: {percent} percent"))
    }

    /// See [`Predicate::Answered`].
    pub(super) fn answered(
        &self,
        (since, to): (Span, Span),
        key: Option<&str>,
        low: Option<u8>,
        high: Option<u8>,
    ) -> Finding {
        let asked = |op: &&OpRecord| {
            let begun = op.invoked_at.0;
            since.0 <= begun && begun < to.0 && key.is_none_or(|key| op.op.key() == Some(key))
        };
        let all = self.history.iter().filter(asked).count() as u64;
        let done = self.acknowledged().filter(|(op, _)| asked(op)).count() as u64;
        let percent = done.saturating_mul(100) / all.max(1);
        let above = low.is_none_or(|low| percent >= u64::from(low));
        let below = high.is_none_or(|high| percent <= u64::from(high));
        let found = format!("{done} of {} answered: {percent} percent", count_of(all, "operation", "operations"));
        let known = self.at().0 >= to.0 && all > 0;
        Finding {
            holds: known && above && below,
            known,
            found,
            progress: low.map(|low| Unit::Percent.meter(percent, u64::from(low))),
        }
    }

    /// See [`Predicate::Took`].
    pub(super) fn took(
        &self,
        percent: u8,
        since: Span,
        of: Option<Deeds>,
        (low, high): (Option<Span>, Option<Span>),
    ) -> Finding {
        let fits = |op: &OpRecord| {
            let reads = matches!(op.op, Op::Get { .. } | Op::Read { .. });
            op.invoked_at.0 >= since.0 && of.is_none_or(|of| (of == Deeds::Reads) == reads)
        };
        let answered = self.acknowledged().filter(|(op, _)| fits(op));
        let spans = sorted(answered.map(|(op, ended)| ended.since(op.invoked_at)).collect());
        // The nearest rank: the shortest that is not shorter than so many percent of them.
        let rank = (spans.len() * usize::from(percent)).div_ceil(100);
        let progress = high.filter(|_| low.is_none()).map(|high| {
            let in_time = spans.partition_point(|span| *span <= high) as u64;
            Unit::Percent.meter(in_time * 100 / spans.len().max(1) as u64, percent.into())
        });
        let Some(&span) = spans.get(rank.saturating_sub(1)) else {
            return Finding { progress, ..unknown("nothing to measure yet".to_owned()) };
        };
        let holds = low.is_none_or(|low| span >= low) && high.is_none_or(|high| span <= high);
        let found = format!("{percent} percent of {} were answered within {span}", spans.len());
        Finding { progress, ..told(holds, found) }
    }

    /// See [`Predicate::Success`].
    pub(super) fn success(&self, lasting: Span, whose: Option<&str>, low: Option<u8>, high: Option<u8>) -> Finding {
        let named = |id| self.view.clients.iter().any(|client| client.id == id && Some(&*client.name) == whose);
        let from = self.at() - lasting;
        let mut ended = (0_u64, 0_u64);
        let its_own = self.history.iter().filter(|op| whose.is_none() || named(op.id.client));
        for (at, outcome) in its_own.filter_map(|op| op.completion.as_ref()) {
            if *at > from {
                ended.0 += 1;
                ended.1 += u64::from(!matches!(outcome, Outcome::Refused | Outcome::Unknown));
            }
        }
        let percent = ended.1.saturating_mul(100) / ended.0.max(1);
        let above = low.is_none_or(|low| percent >= u64::from(low));
        let below = high.is_none_or(|high| percent <= u64::from(high));
        let (all, span) = (count_of(ended.0, "request", "requests"), model::headline::format_span(lasting));
        let found = format!("{} of {all} succeeded in the last {span}: {percent} percent", ended.1);
        let known = ended.0 > 0 && self.at().0 >= lasting.0;
        Finding { known, ..told(known && above && below, found) }
    }

    pub(super) fn effects(&self, name: &str, wanted: u32) -> Finding {
        let Some(client) = self.view.clients.iter().find(|client| client.name == name) else {
            return unknown(format!("there is no client {name}"));
        };
        let its_own = self.history.iter().filter(|op| op.id.client == client.id);
        // The earliest of those that were taken in most often: `max_by_key` keeps the last, so go backwards.
        match its_own.rev().max_by_key(|op| op.log_indexes_and_epochs.len()) {
            None => told(false, format!("{name} has asked for nothing")),
            Some(most) => {
                let times = most.log_indexes_and_epochs.len() as u64;
                at_least(
                    Unit::Count.meter(times, u64::from(wanted)),
                    format!("{} took effect {}", most.op, count_of(times, "time", "times")),
                )
            }
        }
    }

    /// See [`Predicate::NoAcknowledgedWriteLost`].
    pub(super) fn no_write_lost(&self, wanted: bool) -> Finding {
        let Some(leader) = self.newest_leader() else {
            let found = "no acknowledged write can be missed: the newest leader has no successor yet".to_owned();
            return told(wanted, found);
        };
        let writes = self.acknowledged().filter(|(op, _)| op.op.is_write()).count();
        let lost = self.acknowledged().find(|(op, _)| self.missing.contains(&op.id)).map(|(op, _)| op.op.to_string());
        let (name, epoch, word) = (&leader.name, leader.epoch, self.view.epoch_word);
        let found = match &lost {
            Some(write) => {
                format!("{write} was acknowledged, but is not in the log of {name}, leader of {word} {epoch}")
            }
            None if writes == 0 => "no write has been acknowledged".to_owned(),
            None if writes == 1 => format!("the acknowledged write is in {name}'s log"),
            None => format!("all {writes} acknowledged writes are in {name}'s log"),
        };
        told(lost.is_none() == wanted, found)
    }
}

/// Several values that were read at once, as a predicate writes them: `5 and 7`.
fn together(values: &[Option<String>]) -> String {
    model::words::join_with_and(&values.iter().map(|value| value.as_deref().unwrap_or("nothing")).collect::<Vec<_>>())
}

/// What a client is called.
pub(super) fn client_name(view: &View, id: ProcessId) -> String {
    view.clients.iter().find(|client| client.id == id).map_or_else(String::new, |client| client.name.clone())
}
