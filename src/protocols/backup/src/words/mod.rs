//! Sentences for notes, messages, timers and violations; see [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::collections::members::Members;
use model::words::{Describe, Names, describe_admin, entry_range, format_span_rounded};
use sim::{ProcessId, Protocol as _, Span};

use crate::invariants::Violation;
use crate::log::LogPosition;
use crate::{Backup, Message, Note, Timer};

impl Describe for Backup {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        match note {
            Note::BecomesPrimary { epoch, was_primary: false, .. } => format!("{me} becomes primary of epoch {epoch}"),
            Note::BecomesPrimary { epoch, was_primary: true, .. } => {
                format!("{me} is primary of epoch {epoch}, according to its disk")
            }
            Note::AppendsNoOp { index, epoch } => {
                format!("{me} begins epoch {epoch} with a no-op as entry {index}")
            }
            Note::AdoptsInSyncSet { epoch, in_sync: members } => {
                format!("{me} stays primary in epoch {epoch}: {}", in_sync(names, *members))
            }
            Note::FollowsPrimary { primary, epoch } => {
                format!("{me} follows {}, the primary of epoch {epoch}", name(primary))
            }
            Note::StepsDown { epoch, learned_from, .. } => {
                format!("{me} steps down: it hears of epoch {epoch} from {}", name(learned_from))
            }
            Note::EntersFailoverEpoch { epoch, from_epoch: 0, learned_from } => {
                format!("{me} enters epoch {epoch}, hearing of it from {}", name(learned_from))
            }
            Note::EntersFailoverEpoch { epoch, from_epoch, learned_from: by } => {
                let by = name(by);
                format!("{me} stops accepting entries of epoch {from_epoch}: it hears of epoch {epoch} from {by}")
            }
            Note::RejectsStalePrimary { primary, epoch, current_epoch } => {
                format!(
                    "{me} rejects {}'s messages from epoch {epoch}: it knows of epoch {current_epoch}",
                    name(primary)
                )
            }
            Note::AppendsOperation { index, epoch, op, .. } => {
                format!("{me} appends {op} as entry {index}, epoch {epoch}")
            }
            Note::StoresEntries { primary, first_index: first, last_position: last } => {
                let of = if *first == last.index { "" } else { "the last of " };
                format!("{me} stores {}'s {}, {of}epoch {}", name(primary), entry_range(*first, last.index), last.epoch)
            }
            Note::TruncatesLog { primary, first_index, last_index, epoch } if first_index == last_index => {
                format!("{me} drops its entry {first_index}, epoch {epoch}: {} does not have it", name(primary))
            }
            Note::TruncatesLog { primary, first_index, last_index: last, .. } => {
                format!("{me} drops its {}: {} does not have them", entry_range(*first_index, *last), name(primary))
            }
            Note::DiscardsLog { primary, last_position } => {
                let (end, primary) = (log_end(*last_position), name(primary));
                format!("{me} throws away its whole log, which {end}: {primary} does not have all of it")
            }
            Note::FinishesResync { last_position: last } => {
                format!("{me} has copied the whole log again: it {}", log_end(*last))
            }
            Note::RejectsMismatchedEntries { primary, prev, conflict_epoch } => {
                let (primary, LogPosition { index, epoch }) = (name(primary), prev);
                let why = conflict_epoch.map(|own| format!("its entry {index} is of epoch {own}, not {epoch}"));
                let why = why.unwrap_or_else(|| format!("it has no entry {index}"));
                format!("{me} rejects {primary}'s entries: {why}")
            }
            Note::CommitsEntries { first_index, last_index, copies: Some(copies), server_count: servers } => {
                let verb = if *copies == 1 { "has" } else { "have" };
                let what = if first_index == last_index { "it" } else { "them" };
                format!("{me} commits {}: {copies} of {servers} {verb} {what}", entry_range(*first_index, *last_index))
            }
            Note::CommitsEntries { first_index, last_index, copies: None, .. } => {
                let verb = if first_index == last_index { "is" } else { "are" };
                format!("{me} learns that {} {verb} committed", entry_range(*first_index, *last_index))
            }
            Note::DegradesToAsync => {
                format!("{me} continues without backups: none has confirmed anything for too long")
            }
            Note::ResumesSemiSync { backup } => format!("{me} waits for backups again: {} has caught up", name(backup)),
            Note::DefersReadUntilCommit { id } => {
                format!("{me} holds {}'s read: it does not know yet what is committed", name(&id.client))
            }
            Note::ServesRead { id, applied_index: 0 } => {
                format!("{me} answers {}'s read before it has applied any entry", name(&id.client))
            }
            Note::ServesRead { id, applied_index: through } => {
                format!("{me} answers {}'s read as of log entry {through}", name(&id.client))
            }
            Note::AnswersDuplicateOp { id } => {
                format!("{me} recognises {}'s retry as a duplicate, and repeats its answer", name(&id.client))
            }
            Note::RedirectsClient { id, primary: Some(primary) } => {
                format!("{me} turns {} away: {} is primary", name(&id.client), name(primary))
            }
            Note::RedirectsClient { id, primary: None } => {
                format!("{me} turns {} away: it knows no primary", name(&id.client))
            }
            Note::RefusesAdminRequest { admin } => {
                format!("{me} does not {}: this system doesn't support that", describe_admin(names, admin))
            }
            Note::MonitorBoots { primary, epoch } => {
                format!("{me} watches {}, the primary of epoch {epoch}", name(primary))
            }
            Note::StartsFailover { epoch, failed_primary: Some(silent) } => {
                format!("{me} looks for a primary of epoch {epoch}: {} is silent", name(silent))
            }
            Note::StartsFailover { epoch, failed_primary: None } => {
                format!("{me} looks for a primary of epoch {epoch}")
            }
            Note::ReceivesLogPosition { from, last_position, resyncing } => {
                let resyncing = if *resyncing { ", and is still being copied" } else { "" };
                format!("{me} hears that {}'s log {}{resyncing}", name(from), log_end(*last_position))
            }
            Note::AwaitsMoreLogPositions { received: heard, required: needs } => {
                format!(
                    "{me} promotes nobody: to be sure of every acknowledged write, it has to hear from {needs} of the servers, but has heard from {heard}"
                )
            }
            Note::PromotesServer { server: who, epoch, last_position, responders } => {
                let (who, end, responders) =
                    (name(who), log_end(*last_position), names.join_with_and(&responders.iter().collect::<Vec<_>>()));
                format!("{me} makes {who} primary of epoch {epoch}: its log {end}, and {responders} answered")
            }
            Note::ChangesInSyncSet { epoch, primary, in_sync: members } => {
                format!("{me} keeps {} as primary in epoch {epoch}: {}", name(primary), in_sync(names, *members))
            }
            Note::ClientSwitchesServer { server, after_timeout: true, .. } => {
                format!("{me} gets no answer, and tries {}", name(server))
            }
            Note::ClientSwitchesServer { server, after_timeout: false, .. } => {
                format!("{me} is redirected to {}", name(server))
            }
            Note::ClientIgnoresStaleServer { server, epoch, latest_epoch } => {
                format!("{me} ignores {}'s answer from epoch {epoch}: it knows of epoch {latest_epoch}", name(server))
            }
            Note::ClientQueueFull { op } => {
                format!("{me} drops {op}: {QUEUED_REQUESTS_MAX} operations are already waiting")
            }
        }
    }

    fn describe_message(names: &Names, message: &Message) -> String {
        let kind = Self::message_kind(message);
        match message {
            Message::ShipEntries { prev, entries, .. } if !entries.is_empty() => {
                entry_range(prev.index + 1, prev.index + entries.len() as u64)
            }
            Message::ShipEntries { epoch, .. } | Message::HeartbeatToMonitor { epoch, .. } => {
                format!("{kind} of epoch {epoch}")
            }
            Message::EntriesStored { match_index, .. } => format!("{kind} up to entry {match_index}"),
            Message::LogMismatch { prev_index, .. } => format!("{kind} at entry {prev_index}"),
            Message::StaleEpoch { epoch } => format!("{kind} in epoch {epoch}"),
            Message::QueryLogPosition { epoch } | Message::ReportLogPosition { epoch, .. } => {
                format!("{kind} for epoch {epoch}")
            }
            Message::AppointPrimary { epoch, .. } => format!("{kind} to primary of epoch {epoch}"),
            Message::ClientRequest { op, .. } => format!("{kind} {op}"),
            Message::ClientReply { .. } => kind.to_owned(),
            Message::NotPrimary { primary: Some(primary), .. } => format!("{kind} to {}", names.of(*primary)),
            Message::NotPrimary { primary: None, .. } => format!("{kind} to nobody"),
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::Heartbeat => format!("{me}'s next heartbeat is due, {after} after the last"),
            Timer::ShipEntries => format!("{me} ships what is new, {after} after the last time"),
            Timer::SemiSyncTimeout => format!("{me} has waited {after} for a backup"),
            Timer::FailoverTimeout => {
                format!("{me}'s failover timer runs out: it has heard nothing from the primary for {after}")
            }
            Timer::LogPositionQueryTimeout => format!("{me} has waited {after} for answers"),
            Timer::NextClientOp => format!("{me}'s next write is due"),
            Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::ClientOpTimeout => format!("{me}'s request times out after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let name = |id: &ProcessId| names.of(*id);
        match violation {
            Violation::AckedWriteLost { primary, epoch, missing_entry, acked_by: by, client } => {
                let (by, client, primary) = (name(by), name(client), name(primary));
                let lost = format!("entry {} of epoch {}", missing_entry.index, missing_entry.epoch);
                format!(
                    "{by} acknowledged {client}'s write ({lost}), but {primary}, the primary of epoch {epoch}, does not have it"
                )
            }
            Violation::AckedWithTooFewCopies { acked_by, position, missing_on } => {
                let verb = if missing_on.len() == 1 { "does" } else { "do" };
                let missing_on = names.join_with_and(&missing_on.iter().collect::<Vec<_>>());
                format!("{} acknowledges {}, which {missing_on} {verb} not have", name(acked_by), entry(*position))
            }
            Violation::TwoPrimariesInEpoch { epoch, first, second } => {
                format!("{} is primary in epoch {epoch}, and {} was before", name(second), name(first))
            }
            Violation::LogMatchingBroken { position: LogPosition { index, epoch }, first, second } => {
                let (first, second) = (name(first), name(second));
                format!("{first} and {second} both have entry {index} of epoch {epoch}, but differ up to it")
            }
            Violation::OpAppendedTwice { primary, client, first_index, second_index } => {
                let (primary, client) = (name(primary), name(client));
                format!("{primary} has one operation of {client} as entry {first_index} and as entry {second_index}")
            }
        }
    }
}

/// `entry 7, epoch 2`.
fn entry(at: LogPosition) -> String {
    format!("entry {}, epoch {}", at.index, at.epoch)
}

/// `ends at entry 7, epoch 2` or `is empty`.
fn log_end(last: LogPosition) -> String {
    if last.index == 0 { "is empty".to_owned() } else { format!("ends at {}", entry(last)) }
}

/// `A, B and C are in sync`.
fn in_sync(names: &Names, members: Members) -> String {
    let verb = if members.len() == 1 { "is" } else { "are" };
    format!("{} {verb} in sync", names.join_with_and(&members.iter().collect::<Vec<_>>()))
}
