//! The quorum store's invariants, checked after every step. Some apply only with certain settings.
//!
//! The checker compares the servers' stores and reads their `RequestMilestone`s. It shares each store with its server, so a
//! step costs one pass over the server's keys if the store changed, and nothing otherwise. Losing data with a wiped
//! disk is not a violation: reads must return such a write only once it has W copies again.

use std::sync::Arc;

use litemap::LiteMap;
use sim::{Monitor, OpId, ProcessId, Time};

use super::QuorumProcess;
use super::config::{BrokenQuorumRules, QuorumConfig};
use super::disk::{Hints, Store};
use super::ring::Ring;
use super::server::{RequestMilestone, Server};
use super::version::{Version, VersionClock, Versions};

/// The invariant checker. Reports only the first violation of each invariant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvariantChecker {
    /// Indexed by server id.
    seen: Vec<ServerState>,
    ring: Ring,
    config: Arc<QuorumConfig>,
    /// The acknowledged versions of each key that no other acknowledged version replaces.
    acknowledged: LiteMap<String, Arc<Versions>>,
    /// For each read in progress, by coordinator: the versions that were acknowledged when it began.
    reads: LiteMap<(ProcessId, OpId), Arc<Versions>>,
    reported: [bool; Invariant::ALL.len()],
}

/// A server's state after its last step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ServerState {
    store: Arc<Store>,
    hints: Arc<Hints>,
    /// Whether it has been down since its last step.
    was_down: bool,
    /// Whether it ever lost data on its disk. Other servers are not blamed for that data.
    wiped: bool,
}

/// An invariant violation, with its evidence.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    AckedWithTooFewCopies {
        coordinator: ProcessId,
        key: String,
        version: Arc<Version>,
        holders: Vec<ProcessId>,
        write_quorum: u8,
    },
    /// A read missed a version that was acknowledged before the read began.
    StaleRead { coordinator: ProcessId, key: String, missed_version: Arc<Version>, returned_versions: Arc<Versions> },
    /// A server replaced a version with an older one, or with nothing.
    TimestampRegressed { server: ProcessId, key: String, version: Arc<Version>, stored_versions: Arc<Versions> },
    /// A server dropped a version without storing a descendant of it.
    SiblingDropped { server: ProcessId, key: String, version: Arc<Version>, stored_versions: Arc<Versions> },
    /// A server keeps a version alongside its descendant.
    SupersededVersionKept { server: ProcessId, key: String, later: Arc<Version>, earlier: Arc<Version> },
    /// A server dropped a hint before delivering it.
    HintLost { server: ProcessId, replica: ProcessId, key: String, version: Arc<Version> },
}

model::invariants! {
    WriteHasWCopies: "W copies",
        "When a write is acknowledged, W servers hold it or what replaces it; with sloppy quorums hints count",
        violated by AckedWithTooFewCopies;
    ReadsSeeAckedWrites: "Quorums overlap",
        "If R + W > N and quorums are strict, a read that begins after a write was acknowledged returns it or what replaces it",
        violated by StaleRead;
    LastWriterWins: "The last writer wins",
        "With timestamps, a server never gives up a version for one with a smaller stamp, or for nothing",
        violated by TimestampRegressed;
    NoSiblingDropped: "No sibling is dropped", "With version vectors, a server gives up a version only for one that has seen it",
        violated by SiblingDropped;
    SiblingsAreConcurrent: "Siblings are concurrent", "With version vectors, no version is kept beside one that has seen it",
        violated by SupersededVersionKept;
    NoHintLost: "Hints are delivered or kept",
        "A server drops a hint only when its intended replica has the write", violated by HintLost;
}

impl InvariantChecker {
    pub fn new(servers: u8, ring: Ring, config: Arc<QuorumConfig>) -> Self {
        Self {
            seen: vec![ServerState::default(); usize::from(servers)],
            ring,
            config,
            acknowledged: LiteMap::new(),
            reads: LiteMap::new(),
            reported: Default::default(),
        }
    }
}

impl Monitor<QuorumProcess> for InvariantChecker {
    type Violation = Violation;

    fn observe(
        &mut self,
        _at: Time,
        who: ProcessId,
        processes: &[Option<QuorumProcess>],
        violations: &mut Vec<Violation>,
    ) {
        let mut found = Vec::new();
        match &processes[who.index()] {
            Some(QuorumProcess::Server(server)) => {
                self.check_store(server, &mut found);
                self.check_milestones(server, &mut found);
            }
            Some(QuorumProcess::Client(_)) => {}
            None => self.record_crash(who),
        }
        violations.extend(found.into_iter().filter(|violation| violation.mark_reported(&mut self.reported)));
    }

    fn bytes(&self) -> usize {
        let acknowledged: usize =
            self.acknowledged.iter().map(|(key, versions)| key.len() + versions.memory_bytes()).sum();
        let seen = self.seen.len() * size_of::<ServerState>();
        size_of::<Self>() + seen + acknowledged + self.reads.len() * size_of::<((ProcessId, OpId), Arc<Versions>)>()
    }
}

/// Checks of stored versions and hints.
impl InvariantChecker {
    /// Records a crash. The disk survives, except for unsynced writes or a wipe.
    fn record_crash(&mut self, who: ProcessId) {
        if let Some(seen) = self.seen.get_mut(who.index()) {
            seen.was_down = true;
        }
        self.reads.retain(|(coordinator, _), _| *coordinator != who);
    }

    fn check_store(&mut self, server: &Server, found: &mut Vec<Violation>) {
        let who = server.id();
        let (store, hints) = (&server.persistent.store, &server.persistent.hints);
        let before = self.seen[who.index()].clone();
        let wiped = before.was_down && !(covers_all(store, &before.store) && covers_all(hints, &before.hints));
        if wiped {
            self.reads.clear();
        }
        let wiped = before.wiped || wiped;
        self.seen[who.index()] =
            ServerState { store: Arc::clone(store), hints: Arc::clone(hints), was_down: false, wiped };
        if before.was_down {
            return;
        }
        if !Arc::ptr_eq(store, &before.store) {
            for (key, old) in before.store.iter() {
                found.extend(lost_version(who, key, old, store.get(key)));
            }
            for (key, versions) in store.iter() {
                if before.store.get(key).is_none_or(|old| !Arc::ptr_eq(old, versions)) {
                    found.extend(overwritten(who, key, versions));
                }
            }
        }
        if !Arc::ptr_eq(hints, &before.hints) {
            for ((replica, key), old) in before.hints.iter() {
                found.extend(self.lost_hint(who, *replica, key, old));
            }
        }
    }

    /// Reports a hinted version that neither the hint's holder nor the intended replica still has.
    fn lost_hint(&self, server: ProcessId, replica: ProcessId, key: &str, old: &Arc<Versions>) -> Option<Violation> {
        let kept = self.seen[server.index()].hints.get(&(replica, key.to_owned()));
        if kept.is_some_and(|kept| Arc::ptr_eq(kept, old)) {
            return None;
        }
        let target = &self.seen[replica.index()];
        let held = target.store.get(key);
        let survives = |version: &&Version| {
            kept.is_some_and(|kept| kept.has_or_supersedes(version))
                || held.is_some_and(|held| held.has_or_supersedes(version))
        };
        let version = old.iter().find(|version| !survives(version)).filter(|_| !target.wiped)?;
        Some(Violation::HintLost { server, replica, key: key.to_owned(), version: Arc::new(version.clone()) })
    }
}

/// Whether `now` covers every version in `before`, key by key.
fn covers_all<K: Ord>(now: &LiteMap<K, Arc<Versions>>, before: &LiteMap<K, Arc<Versions>>) -> bool {
    before
        .iter()
        .all(|(key, old)| now.get(key).is_some_and(|now| Arc::ptr_eq(now, old) || now.has_or_supersedes_all(old)))
}

/// Reports a version that a server dropped without storing a replacement.
fn lost_version(server: ProcessId, key: &str, old: &Arc<Versions>, now: Option<&Arc<Versions>>) -> Option<Violation> {
    if now.is_some_and(|now| Arc::ptr_eq(now, old)) {
        return None;
    }
    let now = now.cloned().unwrap_or_default();
    let version = Arc::new(old.iter().find(|version| !now.has_or_supersedes(version))?.clone());
    let key = key.to_owned();
    Some(match version.clock {
        VersionClock::Timestamp(_) => Violation::TimestampRegressed { server, key, version, stored_versions: now },
        VersionClock::Vector(_) => Violation::SiblingDropped { server, key, version, stored_versions: now },
    })
}

fn overwritten(server: ProcessId, key: &str, versions: &Versions) -> Option<Violation> {
    let (later, earlier) = versions.find_superseded_pair()?;
    let (later, earlier) = (Arc::new(later.clone()), Arc::new(earlier.clone()));
    Some(Violation::SupersededVersionKept { server, key: key.to_owned(), later, earlier })
}

/// Checks of the replies to clients.
impl InvariantChecker {
    fn check_milestones(&mut self, server: &Server, found: &mut Vec<Violation>) {
        let who = server.id();
        for milestone in &server.volatile.milestones_this_step {
            match milestone {
                RequestMilestone::ReadStarted(id, key) => {
                    let (mut held, any_wiped) = (Versions::default(), self.seen.iter().any(|seen| seen.wiped));
                    for version in self.acknowledged.get(key).iter().flat_map(|versions| versions.iter()) {
                        if !any_wiped || self.holders(key, version, false).len() >= usize::from(self.write_quorum()) {
                            held.insert(version, &BrokenQuorumRules::default());
                        }
                    }
                    self.reads.insert((who, *id), Arc::new(held));
                }
                RequestMilestone::WriteAcknowledged(_, key, version) => {
                    found.extend(self.too_few_copies(who, key, version));
                    let acknowledged = self.acknowledged.entry(key.clone()).or_default();
                    Arc::make_mut(acknowledged).insert(version, &BrokenQuorumRules::default());
                }
                RequestMilestone::ReadAnswered(id, key, answer) => {
                    let before = self.reads.remove(&(who, *id));
                    found.extend(before.and_then(|before| self.stale_read(who, key, &before, answer)));
                    found.extend(overwritten(who, key, answer));
                }
            }
        }
    }

    /// Returns the replicas that have a version and, with sloppy quorums, the servers that have a hint of it.
    /// `count_wiped` adds wiped servers, which may have had the version when they confirmed it.
    fn holders(&self, key: &str, version: &Version, count_wiped: bool) -> Vec<ProcessId> {
        let has = |who: &ProcessId| {
            let seen = &self.seen[who.index()];
            let held = self.ring.is_replica(key, *who)
                && seen.store.get(key).is_some_and(|held| held.has_or_supersedes(version));
            let mut hints = seen.hints.iter().filter(|((_, of), _)| of == key);
            held || (count_wiped && seen.wiped)
                || (self.config.sloppy_quorum && hints.any(|(_, kept)| kept.has_or_supersedes(version)))
        };
        self.ring.preference_list(key).filter(has).collect()
    }

    fn write_quorum(&self) -> u8 {
        u8::try_from(self.config.w).unwrap_or(u8::MAX)
    }

    fn too_few_copies(&self, coordinator: ProcessId, key: &str, version: &Arc<Version>) -> Option<Violation> {
        let (holders, need) = (self.holders(key, version, true), self.write_quorum());
        let (key, version) = (key.to_owned(), Arc::clone(version));
        let too_few = holders.len() < usize::from(need);
        too_few.then_some(Violation::AckedWithTooFewCopies { coordinator, key, version, holders, write_quorum: need })
    }

    fn stale_read(
        &self,
        coordinator: ProcessId,
        key: &str,
        before: &Versions,
        answer: &Arc<Versions>,
    ) -> Option<Violation> {
        if !self.config.quorums_overlap() {
            return None;
        }
        let version = Arc::new(before.iter().find(|version| !answer.has_or_supersedes(version))?.clone());
        Some(Violation::StaleRead {
            coordinator,
            key: key.to_owned(),
            missed_version: version,
            returned_versions: Arc::clone(answer),
        })
    }
}
