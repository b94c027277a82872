//! Sentences for the quorum store's notes, messages, timers and violations; see [`model::words`].

mod headline;

use model::client::QUEUED_REQUESTS_MAX;
use model::collections::members::Members;
use model::words::{
    Describe, Names, count_with_noun, describe_admin, describe_op, describe_outcome, format_span_rounded, format_time,
    join_with_and, request_noun,
};
use sim::{ProcessId, Protocol as _, Span, Time};

use super::invariants::Violation;
use super::version::{Timestamp, Version, VersionClock, Versions};
use super::{Message, Note, Quorum, Timer, VersionSource};

impl Describe for Quorum {
    fn describe_note(names: &Names, who: ProcessId, note: &Note) -> String {
        let me = names.of(who);
        let name = |id: &ProcessId| names.of(*id);
        match note {
            Note::CoordinatingRequest { id, op, replicas } => {
                let (request, replicas) = (request_noun(op), names.join_with_and(replicas));
                format!("{me} coordinates {}'s {request} across its replicas: {replicas}", name(&id.client))
            }
            Note::VersionsStored { key, versions, source } => {
                let held = held(names, key, versions);
                match source {
                    VersionSource::Write(by) if *by == who => format!("{me} holds {held}"),
                    VersionSource::Write(by) => format!("{me} holds {held}, written by {}", name(by)),
                    VersionSource::ReadRepair(by) if *by == who => {
                        format!("{me} holds {held}, repaired by its own read")
                    }
                    VersionSource::ReadRepair(by) => format!("{me} holds {held}, after a read repair by {}", name(by)),
                    VersionSource::HintedHandoff(by) => format!("{me} holds {held}, from {}'s hint", name(by)),
                    VersionSource::AntiEntropy(by) => format!("{me} holds {held}, as {} does", name(by)),
                }
            }
            Note::DeletedWithoutTombstone { key } => format!("{me} removes {key} and keeps no tombstone"),
            Note::StaleWriteIgnored { key, coordinator } if *coordinator == who => {
                format!("{me} keeps what it holds of {key}: that is as new, or newer")
            }
            Note::StaleWriteIgnored { key, coordinator } => {
                let coordinator = name(coordinator);
                format!("{me} keeps what it holds of {key}: that is as new as what {coordinator} writes, or newer")
            }
            Note::WriteAcknowledged { id, key, holders, .. } => {
                let (client, holders) = (name(&id.client), members(names, *holders));
                format!("{me} acknowledges {client}'s write of {key}: {holders} answered")
            }
            Note::ReadAnswered { id, key, versions: of, responders, .. } => {
                let (client, found, answered) =
                    (name(&id.client), spoken_versions(names, of), members(names, *responders));
                format!("{me} answers {client}'s read of {key} with {found}: {answered} answered")
            }
            Note::FallbackServerAsked { unresponsive, fallback, .. } => {
                format!("{me} asks {} in place of {}, which is silent", name(fallback), name(unresponsive))
            }
            Note::QuorumNotReached { id, responses: have, required: need, unresponsive: silent } => {
                let (client, silent, verb) =
                    (name(&id.client), members(names, *silent), if silent.len() == 1 { "is" } else { "are" });
                format!("{me} has {have} of {need} answers for {client}, and gives up: {silent} {verb} silent")
            }
            Note::HintStored { replica, key, versions } => {
                format!("{me} keeps a hint for {}: {}", name(replica), held(names, key, versions))
            }
            Note::HandoffStarted { replica, key_count } => {
                format!("{me} tries to deliver {} to {}", count_with_noun(u64::from(*key_count), "hint"), name(replica))
            }
            Note::HintDelivered { replica, key } => {
                format!("{me} drops its hint for {}: it has {key} now", name(replica))
            }
            Note::HintDroppedBeforeAck { replica, key } => {
                let replica = name(replica);
                format!("{me} drops its hint for {replica} as it sends it: it does not know whether {key} arrives")
            }
            Note::ReadRepairSent { key, versions, targets } => {
                let one = |id: ProcessId| if id == who { "itself" } else { names.of(id) }.to_owned();
                let each: Vec<String> = targets.iter().map(one).collect();
                format!("{me} repairs {}: {}", join_with_and(&each), held(names, key, versions))
            }
            Note::AntiEntropyStarted { peer } => format!("{me} compares what it holds with {}", name(peer)),
            Note::ReplicasInSync { peer } => format!("{me} learns that it holds the same as {}", name(peer)),
            Note::MerkleRangesDiffer { peer, level: 0, .. } => {
                format!("{me} finds that it does not hold the same as {}", name(peer))
            }
            Note::MerkleRangesDiffer { peer, range_count, level } => {
                let differ = if *range_count == 1 { "differs" } else { "differ" };
                let range_count = count_with_noun(u64::from(*range_count), "range");
                format!("{me} finds {range_count} that {differ} from {}'s, on level {level} of the tree", name(peer))
            }
            Note::DifferingRangesSent { to, key_count: 0, .. } => {
                format!("{me} asks {} for the keys of these ranges, and has none", name(to))
            }
            Note::DifferingRangesSent { to, key_count, wants_reply: true } => {
                let (to, key_count) = (name(to), count_with_noun(u64::from(*key_count), "key"));
                format!("{me} sends {to} its {key_count} of these ranges and asks for the rest")
            }
            Note::DifferingRangesSent { to, key_count, wants_reply: false } => {
                format!("{me} sends {} what it lacks: {}", name(to), count_with_noun(u64::from(*key_count), "key"))
            }
            Note::UnsupportedOp { id, op } => {
                let (op, client) = (describe_op(names, op), name(&id.client));
                format!("{me} does not {op} for {client}: this store only puts, gets and deletes")
            }
            Note::AdminCommandRefused { admin } => {
                format!("{me} does not {}: nobody leads here", describe_admin(names, admin))
            }
            Note::ClientSwitchedServer { server, .. } => format!("{me} gets no answer, and tries {}", name(server)),
            Note::ClientQueueFull { op } => {
                format!("{me} drops {op}: {QUEUED_REQUESTS_MAX} operations are already waiting")
            }
        }
    }

    fn describe_message(names: &Names, message: &Message) -> String {
        let kind = Self::message_kind(message);
        match message {
            Message::Request { op, .. } => format!("{kind} {op}"),
            Message::Reply { outcome, .. } => format!("{kind} {}", describe_outcome(outcome)),
            Message::ReplicaWrite { key, version, hint: None, .. } => {
                format!("{kind} {key} = {}", value(version))
            }
            Message::ReplicaWrite { key, version, hint: Some(replica), .. } => {
                format!("{kind} {key} = {} for {}", value(version), names.of(*replica))
            }
            Message::WriteAck { .. } | Message::DigestsMatch => format!("reply “{kind}”"),
            Message::ReplicaRead { key, .. } | Message::ReadRepair { key, .. } | Message::HintedHandoff { key, .. } => {
                format!("{kind} of {key}")
            }
            Message::HandoffAck { key, .. } => format!("reply “{kind} {key}”"),
            Message::ReadResponse { versions, .. } => {
                format!("reply “{kind} {}”", describe_outcome(&versions.read_outcome()))
            }
            Message::MerkleDigests { digests } => match digests.first() {
                Some((node, _)) => format!("{kind} of level {}", node.level),
                None => kind.to_owned(),
            },
            Message::SyncDifferingKeys { rows, .. } => {
                format!("{kind} with {}", count_with_noun(rows.len() as u64, "key"))
            }
        }
    }

    fn describe_timer(names: &Names, who: ProcessId, timer: Timer, after: Span) -> String {
        let (me, after) = (names.of(who), format_span_rounded(after));
        match timer {
            Timer::ReplicaTimeout => format!("{me} has waited {after} for the replicas"),
            Timer::HintedHandoff => format!("{me}'s hints are due, {after} after its last try"),
            Timer::AntiEntropy => format!("{me}'s next comparison is due"),
            Timer::ClientNextOp => format!("{me}'s next operation is due"),
            Timer::ClientRetry => format!("{me} has waited {after} for an answer"),
            Timer::ClientGiveUp => format!("{me}'s request times out after {after}"),
        }
    }

    fn describe_violation(names: &Names, violation: &Violation) -> String {
        let name = |id: &ProcessId| names.of(*id);
        match violation {
            Violation::AckedWithTooFewCopies { coordinator, key, version: of, holders, write_quorum } => {
                let (coordinator, version, copies) = (name(coordinator), spoken_version(names, of), holders.len());
                format!(
                    "{coordinator} acknowledged {key} = {version} with {copies} of {write_quorum} copies: {}",
                    names.join_with_and(holders)
                )
            }
            Violation::StaleRead { coordinator, key, missed_version: of, returned_versions: answer } => {
                let (version, answer) = (spoken_version(names, of), spoken_versions(names, answer));
                format!(
                    "{key} = {version} was acknowledged before, and {} answered a read with {answer}",
                    name(coordinator)
                )
            }
            Violation::TimestampRegressed { server, key, version: of, stored_versions: now } => {
                let (server, version, now) = (name(server), spoken_version(names, of), spoken_versions(names, now));
                format!("{server} held {key} = {version} and now holds {now}")
            }
            Violation::SiblingDropped { server, key, version: of, stored_versions: now } => {
                let (server, version, now) = (name(server), spoken_version(names, of), spoken_versions(names, now));
                format!("{server} held {key} = {version} and now holds {now}, which has not seen it")
            }
            Violation::SupersededVersionKept { server, key, later, earlier } => {
                let (server, earlier, later) =
                    (name(server), spoken_version(names, earlier), spoken_version(names, later));
                format!("{server} has {key} = {earlier} beside {later}, which has seen it")
            }
            Violation::HintLost { server, replica, key, version: of } => {
                let (server, replica, version) = (name(server), name(replica), spoken_version(names, of));
                format!("{server} dropped its hint for {replica}, {key} = {version}, and {replica} does not have it")
            }
        }
    }
}

/// Formats a version's value: `7`, or `deleted`.
fn value(version: &Version) -> &str {
    version.value.as_deref().unwrap_or("deleted")
}

/// Formats a version's clock: `A 1.204 s`, or `c1 3, c2 1`.
pub(crate) fn clock(names: &Names, clock: &VersionClock) -> String {
    match clock {
        VersionClock::Timestamp(timestamp) => format!("{} {}", names.of(timestamp.issued_by), wall_clock(timestamp)),
        VersionClock::Vector(vector) => {
            vector.iter().map(|(who, number)| format!("{} {number}", names.of(who))).collect::<Vec<_>>().join(", ")
        }
    }
}

/// Formats a timestamp to follow its value in a picture, to the nearest millisecond: `at 1204 ms`.
pub(crate) fn timestamp_caption(timestamp: &Timestamp) -> String {
    let us = timestamp.wall_clock_us;
    format!("at {}{} ms", if us <= -500 { "−" } else { "" }, (us.unsigned_abs() + 500) / 1_000)
}

/// Formats the time in a timestamp, which a slow clock can make negative.
fn wall_clock(timestamp: &Timestamp) -> String {
    let sign = if timestamp.wall_clock_us < 0 { "−" } else { "" };
    format!("{sign}{}", Time(timestamp.wall_clock_us.unsigned_abs()))
}

/// Formats a version with its clock: `7 (A 1.204 s)`.
pub(crate) fn version(names: &Names, version: &Version) -> String {
    format!("{} ({})", value(version), clock(names, &version.clock))
}

/// Formats siblings for a table: `6 (c1 3) | 7 (c2 1)`.
pub(crate) fn versions(names: &Names, versions: &Versions) -> String {
    let each: Vec<String> = versions.iter().map(|one| version(names, one)).collect();
    if each.is_empty() { "nothing".to_owned() } else { each.join(" | ") }
}

/// Formats a version for a sentence: `7 (stamped 1204 ms by A)`, `7 (vector c1 3, c2 1)`.
fn spoken_version(names: &Names, version: &Version) -> String {
    let clock = match &version.clock {
        VersionClock::Timestamp(Timestamp { wall_clock_us: us, issued_by, .. }) => {
            let sign = if *us < 0 { "−" } else { "" };
            format!("stamped {sign}{} by {}", format_time(Time(us.unsigned_abs())), names.of(*issued_by))
        }
        vector @ VersionClock::Vector(_) => ["vector ", &clock(names, vector)].concat(),
    };
    format!("{} ({clock})", value(version))
}

fn spoken_versions(names: &Names, versions: &Versions) -> String {
    let each: Vec<String> = versions.iter().map(|one| spoken_version(names, one)).collect();
    if each.is_empty() { "nothing".to_owned() } else { join_with_and(&each) }
}

/// Formats a key with its versions: `x = 7 (stamped 1204 ms by A)`.
fn held(names: &Names, key: &str, of: &Versions) -> String {
    format!("{key} = {}", spoken_versions(names, of))
}

fn members(names: &Names, members: Members) -> String {
    names.join_with_and(&members.iter().collect::<Vec<_>>())
}
