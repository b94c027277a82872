//! Describes notes, messages, timers and violations for [`model::words`].

mod headline;

use core::cmp::Ordering;
use std::sync::Arc;

use model::client::QUEUED_REQUESTS_MAX;
use model::view::scene::clocks::format_reading;
use model::words::{Describe, Names, count_with_noun, describe_admin, format_span_rounded, join_with_and};
use sim::{ProcessId, Protocol as _, Span};

use crate::invariants::Violation;
use crate::stamp::{NO_TIME, Stamp};
use crate::store::{Version, WriteResolution};
use crate::{Clocks, Message, MessageBody, Note, Timer};

impl Describe for Clocks {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        match note {
            Note::Booted { restored_stamp: None } => format!("{me} takes reads and writes"),
            Note::Booted { restored_stamp: Some(stamp) } => {
                format!("{me} takes reads and writes again; its clock continues from {}", spoken_stamp(stamp))
            }
            Note::RecoveryStarted => {
                format!("{me}'s disk is empty: it asks all others what they know before it takes any writes")
            }
            Note::ClockAdvancedOnReceive(stamp) => format!("{me}'s clock is at {}", spoken_stamp(stamp)),
            Note::WriteAccepted { version, op } => {
                let what = version.describe_write();
                let asked = if what == op.to_string() { String::new() } else { format!(" for {op}") };
                format!("{me} accepts {what}{asked} and stamps it {}", spoken_stamp(&version.stamp))
            }
            Note::VersionsReconciled(resolution) => describe_resolution(names, who, resolution),
            Note::WritesResent { to, count: writes } => {
                let writes = count_with_noun(u64::from(*writes), "unconfirmed write");
                format!("{me} resends {writes} to {}", name(to))
            }
            Note::StampTooFarAhead { from, ahead_by: ahead, max_ahead: bound } => {
                let (from, [ahead, bound]) = (name(from), [*ahead, *bound].map(format_span_rounded));
                format!("{me} ignores {from}: the stamp is {ahead} ahead of its own clock, but the limit is {bound}")
            }
            Note::WaitingForWallClock { ahead_by, max_ahead } => format!(
                "{me} stamps nothing: its own clock is {} behind its latest stamp, but the limit is {}",
                format_span_rounded(*ahead_by),
                format_span_rounded(*max_ahead)
            ),
            Note::RetryDeduplicated { id } => {
                format!("{me} recognises {}'s retry as a duplicate, and repeats its answer", name(&id.client))
            }
            Note::AdminCommandRefused { command } => {
                format!("{me} does not {}: this system doesn't support that", describe_admin(names, command))
            }
            Note::ClientSwitchedServer { server, after_timeout: true, .. } => {
                format!("{me} gets no answer, and tries {}", name(server))
            }
            Note::ClientSwitchedServer { server, after_timeout: false, .. } => {
                format!("{me} is redirected to {}", name(server))
            }
            Note::ClientQueueFull { op } => {
                format!("{me} drops {op}: {QUEUED_REQUESTS_MAX} operations are already waiting")
            }
        }
    }

    fn describe_message(_names: &Names, message: &Message) -> String {
        let kind = Self::message_kind(message);
        match &message.body {
            MessageBody::ReplicateWrites(writes) => match &**writes {
                [only] => format!("{kind} {}", stamped(only)),
                several => count_with_noun(several.len() as u64, kind),
            },
            MessageBody::Request { op, .. } => format!("{kind} {op}"),
            MessageBody::StateTransfer(all) => {
                format!("{kind} of {}", count_with_noun(all.versions.len() as u64, "write"))
            }
            MessageBody::AckWrites(_) | MessageBody::Reply { .. } => kind.to_owned(),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::ResendWrites => format!("{me} has waited {after} for confirmation"),
            Timer::ClientNextOp => format!("{me}'s next write is due"),
            Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::ClientGiveUp => format!("{me}'s request times out after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let name = |id: &ProcessId| names.of(*id);
        let of = |version: &Version| format!("{}'s {}", name(&version.origin_replica), stamped(version));
        match violation {
            Violation::CausallyLaterWriteLost { replica, later, earlier } => {
                format!("at {}, {} loses to {}, which happened before it", name(replica), of(later), of(earlier))
            }
            Violation::StampNotIncreasing { process, earlier_process, earlier, later }
                if process == earlier_process =>
            {
                let earlier = if earlier == later { "the same".to_owned() } else { spoken_stamp(earlier) };
                format!("{} has stamp {}, but had {earlier} before", name(process), spoken_stamp(later))
            }
            Violation::StampNotIncreasing { process, earlier_process, earlier, later } => {
                let [earlier, later] = [earlier, later].map(spoken_stamp);
                format!(
                    "{} has stamp {later} when it receives what {} sent with {earlier}",
                    name(process),
                    name(earlier_process)
                )
            }
            Violation::VectorOrderNotCausal { lower, higher } => {
                format!("{} is lower than {}, but did not happen before it", of(lower), of(higher))
            }
            Violation::ConcurrentWriteLost { replica, lost, kept } => {
                format!(
                    "at {}, {} is overwritten by {}, which did not happen after it",
                    name(replica),
                    of(lost),
                    of(kept)
                )
            }
            Violation::HybridStampDrifted { process, stamp, wall_clock_us } => {
                format!(
                    "{}'s stamp is {}, but its wall clock shows {}",
                    name(process),
                    spoken_stamp(stamp),
                    format_reading(*wall_clock_us)
                )
            }
            Violation::ReplicasDiverged { first, second, key } => {
                format!("{} and {} have received the same writes, but differ on {key}", name(first), name(second))
            }
        }
    }
}

/// Formats a stamp as pictures and sentences have it: `1211 ms`, `7`, `[2,0,1]`, `1211 ms, count 3`.
pub(crate) fn spoken_stamp(stamp: &Stamp) -> String {
    match *stamp {
        Stamp::Wall(us) if us != NO_TIME => format_reading(us),
        Stamp::Hybrid { physical_us: us, logical } if us != NO_TIME => {
            format!("{}, count {logical}", format_reading(us))
        }
        _ => stamp.to_string(),
    }
}

/// Formats a stamp to follow its value, where a bare time could be taken for a latency: `at 1211 ms`.
pub(crate) fn stamp_caption(stamp: &Stamp) -> String {
    [if stamp.tracks_causality() { "" } else { "at " }, &spoken_stamp(stamp)].concat()
}

/// Formats a write as `x = 7 (stamp 12)`.
pub(crate) fn stamped(version: &Version) -> String {
    format!("{} (stamp {})", version.describe_write(), spoken_stamp(&version.stamp))
}

/// Like [`stamped`], but names the origin unless it is `who`.
fn stamped_with_origin(names: &Names, who: ProcessId, version: &Version) -> String {
    let what = stamped(version);
    if version.origin_replica == who { what } else { format!("{}'s {what}", names.of(version.origin_replica)) }
}

fn list_stamped(versions: &[&Arc<Version>]) -> String {
    join_with_and(&versions.iter().map(|version| stamped(version)).collect::<Vec<_>>())
}

fn describe_resolution(names: &Names, who: ProcessId, resolution: &WriteResolution) -> String {
    let (me, incoming) = (names.of(who), &resolution.incoming_version);
    let what = stamped_with_origin(names, who, incoming);
    let others: Vec<&Arc<Version>> =
        resolution.kept_versions.iter().filter(|held| held.write_id() != incoming.write_id()).collect();
    if resolution.kept_versions.len() > others.len() {
        let lost: Vec<&Arc<Version>> = resolution.discarded_versions.iter().collect();
        let replaced = if lost.is_empty() { String::new() } else { format!(", in place of {}", list_stamped(&lost)) };
        return if others.is_empty() {
            format!("{me} stores {what}{replaced}")
        } else {
            format!("{me} keeps {what} beside {}{replaced}: neither stamp is lower", list_stamped(&others))
        };
    }
    let Some(winner) = resolution.winner() else {
        return format!("{me} drops {what}");
    };
    let why = match incoming.stamp.partial_cmp(&winner.stamp) {
        None => format!("{} came first, and neither stamp is lower", stamped(winner)),
        Some(Ordering::Equal) if winner.origin_replica != incoming.origin_replica => {
            let (first, second) = (names.of(incoming.origin_replica), names.of(winner.origin_replica));
            format!("{} has the same stamp, and {second} comes after {first}", stamped(winner))
        }
        Some(_) => format!("{} has the higher stamp", stamped(winner)),
    };
    format!("{me} drops {what}: {why}")
}
