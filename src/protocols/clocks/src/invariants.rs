//! The invariants, checked after every step by a monitor that sees all processes and is invisible to them.
//!
//! The monitor takes causality from the true history ([`crate::causal_history`]), never from stamps. Causality is
//! checked under all settings, although wall clocks violate it once they disagree. The clock conditions apply only to
//! the kinds of stamp that claim them.

use core::cmp::Ordering;
use std::sync::Arc;

use model::collections::members::Members;
use sim::{Monitor, ProcessId, Span, Time};

use crate::ClocksProcess;
use crate::config::{ClocksConfig, ConcurrentWritePolicy, StampKind};
use crate::server::Replica;
use crate::stamp::Stamp;
use crate::step_record::StepRecord;
use crate::store::{Version, WriteResolution};

/// The monitor. It reports only the first violation of each invariant.
#[derive(Clone, Debug)]
pub struct InvariantChecker {
    /// Each process's latest step and the stamp of its latest event, by id.
    seen: Vec<(u64, Option<Stamp>)>,
    /// Whether concurrent writes must survive until a write that has seen them replaces them.
    keeps_concurrent: bool,
    /// The maximum lead of a hybrid stamp over the wall clock.
    bound: Span,
    /// The replicas that are recovering. Until they finish, peers may count a write as received without having it.
    recovering: Members,
    reported: [bool; Invariant::ALL.len()],
}

/// A violated invariant, with the evidence.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    /// A write lost to one that happened before it.
    CausallyLaterWriteLost { replica: ProcessId, later: Arc<Version>, earlier: Arc<Version> },
    /// An event of `process` has a stamp no higher than that of an earlier event of `earlier_process`.
    StampNotIncreasing { process: ProcessId, earlier_process: ProcessId, earlier: Stamp, later: Stamp },
    /// One write has a lower vector than another, but did not happen before it.
    VectorOrderNotCausal { lower: Arc<Version>, higher: Arc<Version> },
    /// A write was discarded in favor of `kept`, although no later write replaced it.
    ConcurrentWriteLost { replica: ProcessId, lost: Arc<Version>, kept: Arc<Version> },
    /// A hybrid stamp is behind the wall clock (`wall_clock_us`, in µs), or too far ahead of it.
    HybridStampDrifted { process: ProcessId, stamp: Stamp, wall_clock_us: i64 },
    /// Two replicas received the same writes but disagree on `key`.
    ReplicasDiverged { first: ProcessId, second: ProcessId, key: String },
}

model::invariants! {
    CausallyLaterWriteWins: "Causality", "A write that happened after another never loses to it",
        violated by CausallyLaterWriteLost;
    ClockCondition: "Clock condition",
        "An event that happened after another has a higher stamp; wall clocks promise no such thing",
        violated by StampNotIncreasing;
    StrongClockCondition: "Strong clock condition",
        "With vectors, the converse holds too: an event with a lower stamp happened before",
        violated by VectorOrderNotCausal;
    NoConcurrentWriteLost: "No silent loss",
        "With siblings, a write is there until one that happened after it replaces it", violated by ConcurrentWriteLost;
    HybridStampNearWallClock: "Bounded drift",
        "A hybrid stamp is never behind its replica's wall clock, nor further ahead than the bound",
        violated by HybridStampDrifted;
    Convergence: "Convergence", "Replicas that have received the same writes hold the same values",
        violated by ReplicasDiverged;
}

impl Invariant {
    /// Returns whether the invariant applies under these settings.
    pub(super) fn applies(self, config: &ClocksConfig) -> bool {
        let kind = config.timestamp_kind;
        match self {
            Self::CausallyLaterWriteWins | Self::Convergence => true,
            Self::ClockCondition => kind != StampKind::Wall,
            Self::StrongClockCondition => kind == StampKind::Vector,
            Self::NoConcurrentWriteLost => {
                kind == StampKind::Vector && config.concurrent_write_policy == ConcurrentWritePolicy::KeepSiblings
            }
            Self::HybridStampNearWallClock => kind == StampKind::Hybrid,
        }
    }
}

impl InvariantChecker {
    pub fn new(process_count: u8, config: &ClocksConfig) -> Self {
        Self {
            seen: vec![(0, None); usize::from(process_count)],
            keeps_concurrent: Invariant::NoConcurrentWriteLost.applies(config),
            bound: config.max_hybrid_clock_lead,
            recovering: Members::EMPTY,
            reported: Default::default(),
        }
    }
}

impl Monitor<ClocksProcess> for InvariantChecker {
    type Violation = Violation;

    fn observe(
        &mut self,
        _at: Time,
        who: ProcessId,
        processes: &[Option<ClocksProcess>],
        violations: &mut Vec<Violation>,
    ) {
        let Some(process) = &processes[who.index()] else { return };
        let record = process.last_step_record();
        // Booting and ignoring a message are not steps, so there is nothing to check.
        if record.step_id <= self.seen[who.index()].0 {
            return;
        }
        self.seen[who.index()].0 = record.step_id;
        if process.replica().is_some_and(|replica| !replica.disk.is_intact_or_rebuilt) {
            // A wiped replica's stamps need not exceed those from before the wipe.
            self.recovering = self.recovering.with(who);
            self.seen[who.index()].1 = None;
        } else {
            self.recovering = self.recovering.without(who);
        }
        let mut found = Vec::new();
        self.check_order(who, record, &mut found);
        if let ClocksProcess::Replica(replica) = process {
            self.check_bound(replica, &mut found);
            for resolution in &record.write_resolutions {
                self.check_resolution(who, resolution, &mut found);
            }
            if !record.write_resolutions.is_empty() && self.recovering.is_empty() {
                check_convergence(replica, processes, &mut found);
            }
        }
        violations.extend(found.into_iter().filter(|violation| violation.mark_reported(&mut self.reported)));
    }

    fn bytes(&self) -> usize {
        size_of::<Self>() + self.seen.len() * size_of::<(u64, Option<Stamp>)>()
    }
}

impl InvariantChecker {
    /// The clock condition (Lamport 1978): if one event happened before another, its stamp is lower. It is enough to
    /// check consecutive events of a process, and each send against its arrival.
    fn check_order(&mut self, process: ProcessId, record: &StepRecord, found: &mut Vec<Violation>) {
        let mut check = |earlier_process: ProcessId, earlier: &Stamp, later: &Stamp| {
            if later.tracks_causality() && earlier.partial_cmp(later) != Some(Ordering::Less) {
                let (earlier, later) = (earlier.clone(), later.clone());
                found.push(Violation::StampNotIncreasing { process, earlier_process, earlier, later });
            }
        };
        if let (Some((from, sent)), Some(arrival)) = (&record.received_stamp, record.event_stamps.first()) {
            check(*from, sent, arrival);
        }
        let before = &mut self.seen[process.index()].1;
        for later in &record.event_stamps {
            if let Some(earlier) = before.replace(later.clone()) {
                check(process, &earlier, later);
            }
        }
    }

    /// Bounded drift (Kulkarni et al. 2014): no hybrid stamp is behind its replica's wall clock, nor too far ahead.
    fn check_bound(&self, replica: &Replica, found: &mut Vec<Violation>) {
        let wall_clock_us = replica.last_step_record.wall_clock_us;
        let fits = |stamp: &&Stamp| match stamp {
            Stamp::Hybrid { physical_us: time, .. } => {
                *time >= wall_clock_us && stamp.ahead_of_wall_clock_by(wall_clock_us) <= self.bound
            }
            _ => true,
        };
        let out = replica.last_step_record.event_stamps.iter().find(|stamp| !fits(stamp));
        found.extend(out.map(|stamp| Violation::HybridStampDrifted {
            process: replica.id(),
            stamp: stamp.clone(),
            wall_clock_us,
        }));
    }

    /// Checks which versions a write displaced or lost to.
    fn check_resolution(&self, replica: ProcessId, resolution: &WriteResolution, found: &mut Vec<Violation>) {
        let WriteResolution { incoming_version, discarded_versions: discarded, kept_versions } = resolution;
        for other in
            discarded.iter().chain(kept_versions).filter(|other| other.write_id() != incoming_version.write_id())
        {
            for (lower, higher) in [(other, incoming_version), (incoming_version, other)] {
                let ordered = matches!(lower.stamp, Stamp::Vector(_)) && lower.stamp < higher.stamp;
                if ordered && !lower.happened_before(higher) {
                    let (lower, higher) = (Arc::clone(lower), Arc::clone(higher));
                    found.push(Violation::VectorOrderNotCausal { lower, higher });
                }
            }
        }
        for lost in discarded {
            if let Some(earlier) = kept_versions.iter().find(|held| held.happened_before(lost)) {
                let (later, earlier) = (Arc::clone(lost), Arc::clone(earlier));
                found.push(Violation::CausallyLaterWriteLost { replica, later, earlier });
            }
            let replaced = kept_versions.iter().any(|held| lost.happened_before(held));
            if let Some(held) = kept_versions.last().filter(|_| self.keeps_concurrent && !replaced) {
                found.push(Violation::ConcurrentWriteLost { replica, lost: Arc::clone(lost), kept: Arc::clone(held) });
            }
        }
    }
}

/// Convergence: two replicas that received the same writes, in any order, hold the same versions.
fn check_convergence(replica: &Replica, processes: &[Option<ClocksProcess>], found: &mut Vec<Violation>) {
    let (mine, first) = (&replica.disk, replica.id());
    let others = processes.iter().flatten().filter_map(ClocksProcess::replica).filter(|other| other.id() != first);
    for other in others.filter(|other| other.disk.received_seqs == mine.received_seqs) {
        let theirs = &other.disk.store;
        if theirs.digest() == mine.store.digest() {
            continue;
        }
        let differs = |(key, held): &(&str, &[Arc<Version>])| {
            let their_ids = theirs.versions_of_key(key).iter().map(|version| version.write_and_op_id());
            !held.iter().map(|version| version.write_and_op_id()).eq(their_ids)
        };
        if let Some((key, _)) = mine.store.entries().find(differs) {
            found.push(Violation::ReplicasDiverged { first: other.id(), second: first, key: key.to_owned() });
        }
    }
}
