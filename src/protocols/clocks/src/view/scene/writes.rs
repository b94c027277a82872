//! The recent writes to one key, and their fate at each replica.

use core::cmp::Ordering;
use std::sync::Arc;

use model::op::Outcome;
use model::view::scene::clocks::{StampedWrite, WrittenValue};
use sim::{EventKind, ProcessId, Time, Timeline};

use super::Event;
use super::causality::delivery_behind;
use crate::{Clocks, Member, MessageBody, Note, Stamp, Version, words};

/// A write with the event that accepted it.
pub(super) struct Write<'a> {
    pub event: &'a Event,
    pub version: &'a Arc<Version>,
    /// The replicas that it has reached, each with the time of its first arrival.
    pub reached: Vec<(ProcessId, Time)>,
    is_confirmed: bool,
    /// Whether it gave way to a write that happened after it.
    is_superseded: bool,
}

/// The versions that a replica holds from a time on.
type Holding<'a> = (Time, &'a [Arc<Version>]);

/// The history of the key that was written last.
pub(super) struct KeyHistory<'a> {
    pub key: &'a str,
    pub writes: Vec<Write<'a>>,
    /// By replica, oldest first.
    held: Vec<Vec<Holding<'a>>>,
}

/// Returns the number of a write's colour, which differs between neighbouring replicas and consecutive writes.
pub(super) fn hue(version: &Version) -> u8 {
    (version.origin_replica.0 + if version.seq % 2 == 1 { 0 } else { 3 }) % 6 + 1
}

pub(super) fn written_value(version: &Version) -> WrittenValue {
    WrittenValue { text: version.value.as_deref().unwrap_or("deleted").to_owned(), hue: hue(version) }
}

impl<'a> KeyHistory<'a> {
    pub(super) fn of(timeline: &'a Timeline<Clocks>, events: &[&'a Event]) -> Self {
        let (world, replicas) = (timeline.world(), (0..timeline.protocol().replica_count).map(ProcessId));
        let store = |id| &world.process(id).and_then(Member::replica).map_or(world.disk(id), |it| &it.disk).store;
        let written = events.iter().rev().find_map(|event| match &event.kind {
            EventKind::Noted(Note::WriteAccepted { version, .. }) => Some(&*version.key),
            _ => None,
        });
        let stored = || replicas.clone().find_map(|id| Some(store(id).entries().next()?.0));
        let key = written.or_else(stored).unwrap_or_default();
        let mut history = Self { key, writes: Vec::new(), held: vec![vec![(Time::ZERO, &[][..])]; replicas.len()] };
        let mut has_lied: Vec<bool> = replicas.clone().map(|id| world.lies(id)).collect();
        for event in events {
            let Some(who) = event.process else { continue };
            match &event.kind {
                EventKind::Completed { id, outcome: Outcome::Written } => {
                    for write in &mut history.writes {
                        write.is_confirmed |= write.version.op_id == *id;
                    }
                }
                _ if who.index() >= has_lied.len() => {}
                EventKind::Noted(note) => history.apply_note(timeline, who, event, note),
                EventKind::FsyncSet { .. } => has_lied[who.index()] = true,
                // The trace doesn't record what survives on a disk that lied.
                EventKind::Crashed { .. } if !has_lied[who.index()] => {}
                EventKind::Crashed { .. } | EventKind::Wiped { .. } => history.held[who.index()].push((event.at, &[])),
                _ => {}
            }
        }
        for (id, held) in replicas.zip(&mut history.held) {
            if let Some(latest) = held.last_mut() {
                latest.1 = store(id).versions_of_key(key);
            }
            held.dedup_by(|later, earlier| later.1 == earlier.1);
        }
        history
    }

    fn apply_note(&mut self, timeline: &Timeline<Clocks>, who: ProcessId, event: &'a Event, note: &'a Note) {
        match note {
            Note::WriteAccepted { version, .. } if version.key == self.key => {
                let reached = vec![(who, event.at)];
                self.writes.push(Write { event, version, reached, is_confirmed: false, is_superseded: false });
                // A replica notes the resolution of its own write only if another version survives.
                let rest = timeline.trace().since(event.id.0 as usize);
                let mut step = rest.take_while(|next| next.cause == event.cause);
                if !step.any(|next| matches!(next.kind, EventKind::Noted(Note::VersionsReconciled(_)))) {
                    self.hold(who, event.at, self.held_at(who, event.at), core::slice::from_ref(version));
                }
            }
            Note::VersionsReconciled(resolution) if resolution.incoming_version.key == self.key => {
                self.reach(who, event.at, core::slice::from_ref(&resolution.incoming_version));
                self.hold(who, event.at, &resolution.discarded_versions, &resolution.kept_versions);
            }
            Note::StampTooFarAhead { .. } => {
                let body = delivery_behind(timeline.trace(), event).map(|delivery| &delivery.message.body);
                if let Some(MessageBody::ReplicateWrites(versions)) = body {
                    self.reach(who, event.at, versions);
                }
            }
            _ => {}
        }
    }

    fn reach(&mut self, who: ProcessId, at: Time, versions: &[Arc<Version>]) {
        for write in self.writes.iter_mut().filter(|write| versions.contains(write.version)) {
            if write.reached.iter().all(|(other, _)| *other != who) {
                write.reached.push((who, at));
            }
        }
    }

    fn hold(&mut self, who: ProcessId, at: Time, discarded: &[Arc<Version>], kept: &'a [Arc<Version>]) {
        for write in self.writes.iter_mut().filter(|write| discarded.contains(write.version)) {
            write.is_superseded |= kept.iter().any(|winner| write.version.happened_before(winner));
        }
        self.held[who.index()].push((at, kept));
    }

    /// Returns the versions that a replica held at a time, as far as the recent events show.
    pub(super) fn held_at(&self, replica: ProcessId, at: Time) -> &'a [Arc<Version>] {
        self.held[replica.index()].iter().rfind(|held| held.0 <= at).map_or(&[], |held| held.1)
    }

    pub(super) fn held_values(&self, replica: ProcessId) -> Vec<(Time, Vec<WrittenValue>)> {
        let values = |versions: &[Arc<Version>]| versions.iter().map(|version| written_value(version)).collect();
        self.held[replica.index()].iter().map(|(from, versions)| (*from, values(versions))).collect()
    }

    pub(super) fn stamped(&self) -> Vec<StampedWrite> {
        let mut all: Vec<StampedWrite> = Vec::new();
        for (nth, write) in self.writes.iter().enumerate() {
            let version = write.version;
            let (mut stamp, mut remark) = (words::spoken_stamp(&version.stamp), Vec::new());
            if let Some(shown) = all.last_mut() {
                let previous = &self.writes[nth - 1].version.stamp;
                remark = compare_stamps(previous, &version.stamp);
                // Rounding must not hide the difference that decides.
                if *previous != version.stamp && words::spoken_stamp(previous) == stamp {
                    (shown.stamp, stamp) = (previous.to_string(), version.stamp.to_string());
                }
            }
            let is_held = self.held.iter().filter_map(|held| held.last()).any(|held| held.1.contains(version));
            all.push(StampedWrite {
                replica: version.origin_replica,
                at: write.event.at,
                value: written_value(version),
                stamp,
                remark,
                is_confirmed: write.is_confirmed,
                is_lost: !is_held && !write.is_superseded,
            });
        }
        all
    }
}

/// Describes a write's stamp against that of the write before it.
fn compare_stamps(previous: &Stamp, stamp: &Stamp) -> Vec<String> {
    let wordings: &[&str] = match (stamp.partial_cmp(previous), previous, stamp) {
        (None, ..) | (_, Stamp::Vector(_), _) => &[],
        (Some(Ordering::Equal), ..) => &["same stamp: a tie", "a tie"],
        (Some(Ordering::Less), ..) => &["written later, stamped lower", "stamped lower"],
        (_, Stamp::Lamport(_), _) => return vec![format!("{stamp} beats {previous}")],
        (_, Stamp::Hybrid { physical_us: a, .. }, Stamp::Hybrid { physical_us: b, .. }) if a == b => {
            &["same time, higher count", "higher count"]
        }
        (_, Stamp::Hybrid { .. }, _) => return Vec::new(),
        _ => &["written later, stamped higher", "stamped higher"],
    };
    wordings.iter().map(|&text| text.to_owned()).collect()
}
