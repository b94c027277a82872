//! The recent writes to one key, and their fate at each replica.

use std::sync::Arc;

use model::op::Outcome;
use model::view::scene::clocks::{StampedWrite, WrittenValue};
use sim::{EventKind, ProcessId, Time, Timeline};

use super::Event;
use super::causality::delivery_behind;
use crate::stamp::NO_TIME;
use crate::{Clocks, ClocksProcess, MessageBody, Note, Stamp, Version};

/// A write with the event that accepted it.
pub(super) struct Write<'a> {
    pub event: &'a Event,
    pub version: &'a Arc<Version>,
    /// The replicas that it has reached, each with the time of its first arrival.
    pub reached: Vec<(ProcessId, Time)>,
    confirmed_at: Option<Time>,
    /// Whether the last replica to judge its stamp found it too far ahead.
    is_blocked: bool,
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
        let store =
            |id| &world.process(id).and_then(ClocksProcess::replica).map_or(world.disk(id), |it| &it.disk).store;
        let written = events.iter().rev().find_map(|event| match &event.kind {
            EventKind::Noted(Note::WriteAccepted { version, .. }) => Some(&*version.key),
            _ => None,
        });
        let stored = || replicas.clone().find_map(|id| Some(store(id).entries().next()?.0));
        let key = written.or_else(stored).unwrap_or_default();
        let mut history = Self { key, writes: Vec::new(), held: vec![vec![(Time::ZERO, &[][..])]; replicas.len()] };
        let mut has_lied: Vec<bool> = replicas.clone().map(|id| world.is_fsync_lying(id)).collect();
        for event in events {
            let Some(who) = event.process else { continue };
            match &event.kind {
                EventKind::Completed { id, outcome: Outcome::Written } => {
                    for write in history.writes.iter_mut().filter(|write| write.version.op_id == *id) {
                        write.confirmed_at = Some(event.at);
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
                self.writes.push(Write {
                    event,
                    version,
                    reached,
                    confirmed_at: None,
                    is_blocked: false,
                    is_superseded: false,
                });
                // A replica notes the resolution of its own write only if another version survives.
                let rest = timeline.trace().since(event.id.0 as usize);
                let mut step = rest.take_while(|next| next.cause == event.cause);
                if !step.any(|next| matches!(next.kind, EventKind::Noted(Note::VersionsReconciled(_)))) {
                    self.hold(who, event.at, self.held_at(who, event.at), core::slice::from_ref(version));
                }
            }
            Note::VersionsReconciled(resolution) if resolution.incoming_version.key == self.key => {
                self.reach(who, event.at, core::slice::from_ref(&resolution.incoming_version), false);
                self.hold(who, event.at, &resolution.discarded_versions, &resolution.kept_versions);
            }
            Note::StampTooFarAhead { .. } => {
                let body = delivery_behind(timeline.trace(), event).map(|delivery| &delivery.message.body);
                if let Some(MessageBody::ReplicateWrites(versions)) = body {
                    self.reach(who, event.at, versions, true);
                }
            }
            _ => {}
        }
    }

    fn reach(&mut self, who: ProcessId, at: Time, versions: &[Arc<Version>], is_blocked: bool) {
        for write in self.writes.iter_mut().filter(|write| versions.contains(write.version)) {
            write.is_blocked = is_blocked;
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

    /// Whether a write that was meant to replace a version had been confirmed by a time.
    pub(super) fn is_outdated(&self, version: &Version, at: Time) -> bool {
        self.writes
            .iter()
            .any(|it| it.confirmed_at.is_some_and(|then| then < at) && version.happened_before(it.version))
    }

    pub(super) fn held_values(&self, replica: ProcessId) -> Vec<(Time, Vec<WrittenValue>)> {
        let values = |versions: &[Arc<Version>]| versions.iter().map(|version| written_value(version)).collect();
        self.held[replica.index()].iter().map(|(from, versions)| (*from, values(versions))).collect()
    }

    pub(super) fn stamped(&self) -> Vec<StampedWrite> {
        let mut all: Vec<StampedWrite> = Vec::new();
        let mut highest = 0;
        for (nth, write) in self.writes.iter().enumerate() {
            let (version, rival) = (write.version, self.writes[highest].version);
            let (mut stamp, mut remark) = (format_stamp(&version.stamp), Vec::new());
            if let Some(shown) = all.get_mut(highest) {
                remark = compare_stamps(&rival.stamp, &version.stamp, &shown.value.text);
                // Rounding must not hide the difference that decides.
                if differ_only_in_decimals(&rival.stamp, &version.stamp) {
                    (shown.stamp, stamp) = (rival.stamp.to_string(), version.stamp.to_string());
                }
            }
            if write.is_blocked {
                remark = ["too far from the time of day: blocked", "too far ahead: blocked", "blocked"]
                    .map(str::to_owned)
                    .into();
            } else if version.stamp >= rival.stamp {
                highest = nth;
            }
            let is_held = self.held.iter().filter_map(|held| held.last()).any(|held| held.1.contains(version));
            all.push(StampedWrite {
                replica: version.origin_replica,
                at: write.event.at,
                value: written_value(version),
                stamp,
                remark,
                is_confirmed: write.confirmed_at.is_some(),
                is_lost: !is_held && !write.is_superseded,
            });
        }
        all
    }
}

/// Returns a stamp's time of day in µs, if it has one.
pub(super) const fn time_of_day(stamp: &Stamp) -> Option<i64> {
    match *stamp {
        Stamp::Wall(us) | Stamp::Hybrid { physical_us: us, .. } if us != NO_TIME => Some(us),
        _ => None,
    }
}

/// Returns a stamp's time in whole milliseconds, or else its count.
fn leading_figure(stamp: &Stamp) -> String {
    time_of_day(stamp)
        .map_or_else(|| stamp.to_string(), |us| us.saturating_add(500).div_euclid(1_000).to_string().replace('-', "−"))
}

fn differ_only_in_decimals(one: &Stamp, other: &Stamp) -> bool {
    time_of_day(one) != time_of_day(other) && leading_figure(one) == leading_figure(other)
}

/// Formats a stamp. Times are in milliseconds however large they are, so that a column of them is easy to compare.
fn format_stamp(stamp: &Stamp) -> String {
    let figure = leading_figure(stamp);
    match (time_of_day(stamp), stamp) {
        (None, _) => figure,
        (_, Stamp::Hybrid { logical, .. }) => format!("{figure} ms, count {logical}"),
        _ => figure + " ms",
    }
}

/// Describes a write's stamp against the highest earlier one, whose write has the value `rival`.
fn compare_stamps(highest: &Stamp, stamp: &Stamp, rival: &str) -> Vec<String> {
    let counts = match (stamp, highest) {
        (Stamp::Vector(_), _) => return Vec::new(),
        _ if stamp == highest => return vec![format!("a tie with {rival}"), "a tie".to_owned()],
        (Stamp::Hybrid { physical_us: a, logical: own }, Stamp::Hybrid { physical_us: b, logical: other })
            if a == b =>
        {
            Some([own, other].map(u32::to_string))
        }
        _ => None,
    };
    let is_by_count = counts.is_some();
    let figure: fn(&Stamp) -> String =
        if differ_only_in_decimals(stamp, highest) { Stamp::to_string } else { leading_figure };
    let [own, other] = counts.unwrap_or_else(|| [stamp, highest].map(figure));
    if stamp < highest {
        let lower = format!("{own} < {other}");
        vec![format!("written later, but {lower}: loses to {rival}"), format!("later, but {lower}"), lower]
    } else if is_by_count {
        let short = format!("higher count: beats {rival}");
        vec![format!("same time, {short}"), short, "higher count".to_owned()]
    } else {
        vec![format!("{own} > {other}: beats {rival}"), format!("{own} > {other}")]
    }
}
