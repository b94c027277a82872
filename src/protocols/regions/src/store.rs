//! The replicated store. Nodes with the same operations have the same values, whatever the order of arrival (Shapiro et
//! al., "Conflict-free Replicated Data Types", 2011).
//!
//! Counters are PN-counters: they sum each node's increments and decrements separately. Registers are last-writer-wins,
//! and keep the loser of two concurrent writes as a conflict.

use litemap::LiteMap;
use sim::{OpId, ProcessId};

use crate::BrokenRegionsRules;
use crate::entry::{Effect, Entry, EntryId};
use crate::key::{DataType, LIKES, PROFILE, STOCK};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store {
    /// The initial stock.
    pieces: i64,
    counters: LiteMap<String, Counter>,
    registers: LiteMap<String, Register>,
    /// The latest timestamp seen.
    latest: i64,
    max_merge: bool,
    forget_conflicts: bool,
    last_arrival_wins: bool,
}

impl Store {
    pub fn new(pieces: u32, rules: &BrokenRegionsRules) -> Self {
        Self {
            pieces: pieces.into(),
            max_merge: rules.merge_counters_by_max,
            forget_conflicts: rules.drop_conflicts_silently,
            last_arrival_wins: rules.last_arrival_wins,
            ..Self::default()
        }
    }

    /// Applies an entry. `home` is the number of the home's stream.
    pub fn apply(&mut self, entry: &Entry, home: u8) {
        self.latest = self.latest.max(entry.timestamp);
        let Some(key) = entry.op.key() else { return };
        match &entry.effect {
            Effect::AddToCounter(amount) => {
                self.counters.entry(key.to_owned()).or_default().add(entry.op_id, entry.entry_id.stream_id, *amount);
            }
            Effect::SetRegister { value, superseded, superseded_losers } => {
                let (forget, last_arrival_wins) = (self.forget_conflicts, self.last_arrival_wins);
                let version = RegisterWrite {
                    entry_id: entry.entry_id,
                    op_id: entry.op_id,
                    timestamp: entry.timestamp,
                    value: value.clone(),
                };
                let register = self.registers.entry(key.to_owned()).or_default();
                register.write(version, superseded, superseded_losers, entry.entry_id.stream_id == home, forget);
                if forget {
                    register.forget(last_arrival_wins);
                }
            }
            Effect::PreconditionFailed { .. } => {}
        }
    }

    /// Returns the wall-clock time, raised above every timestamp seen.
    pub fn next_timestamp(&self, wall: i64) -> i64 {
        wall.max(self.latest + 1)
    }

    pub fn counter_value(&self, key: &str) -> i64 {
        let first = if key == STOCK { self.pieces } else { 0 };
        self.counters.get(key).map_or(first, |counter| counter.value(first, self.max_merge))
    }

    pub fn value_of(&self, key: &str) -> Option<String> {
        match DataType::of(key) {
            DataType::Stock | DataType::Counter => Some(self.counter_value(key).to_string()),
            DataType::Register => self.winning_write(key).and_then(|version| version.value.clone()),
        }
    }

    /// Returns the write that determines a register's value.
    pub fn winning_write(&self, key: &str) -> Option<&RegisterWrite> {
        self.registers.get(key)?.winner(self.last_arrival_wins)
    }

    /// Returns the writes that a new write to a register would replace, and the losers among them.
    pub fn superseded_write_ids(&self, key: &str) -> (Vec<EntryId>, Vec<EntryId>) {
        let Some(register) = self.registers.get(key) else { return (Vec::new(), Vec::new()) };
        let replaces = register.present.iter().map(|version| version.entry_id).collect();
        (replaces, register.losers(self.last_arrival_wins).map(|version| version.entry_id).collect())
    }

    /// Counts a key's conflicts: oversold pieces, or writes that lost to concurrent ones. Unbounded counters have none.
    pub fn conflict_count(&self, key: &str) -> u64 {
        match DataType::of(key) {
            DataType::Stock => self.counter_value(key).min(0).unsigned_abs(),
            DataType::Counter => 0,
            DataType::Register => {
                self.registers.get(key).map_or(0, |register| register.conflicts(self.last_arrival_wins))
            }
        }
    }

    /// Counts the conflicts on all registers except `profile`.
    pub fn non_profile_conflict_count(&self) -> u64 {
        let others = self.registers.iter().filter(|(key, _)| *key != PROFILE);
        others.map(|(_, register)| register.conflicts(self.last_arrival_wins)).sum()
    }

    /// Returns the losing writes that have not been overwritten since.
    pub fn losing_writes(&self, key: &str) -> impl Iterator<Item = &RegisterWrite> {
        self.registers.get(key).into_iter().flat_map(|register| register.losers(self.last_arrival_wins))
    }

    /// Returns a counter's increments and decrements, by stream.
    pub fn increments_and_decrements_by_stream(&self, key: &str) -> (&[u64], &[u64]) {
        self.counters.get(key).map_or((&[], &[]), |counter| (&counter.up, &counter.down))
    }

    /// Returns how much each client has added to a counter or taken from it, in the order of the clients.
    pub fn amounts_by_client(&self, key: &str) -> Vec<(ProcessId, u64)> {
        let mut amounts: Vec<(ProcessId, u64)> = Vec::new();
        for (op_id, share) in self.counters.get(key).into_iter().flat_map(|counter| counter.ops.iter()) {
            match amounts.last_mut().filter(|(client, _)| *client == op_id.client) {
                Some((_, amount)) => *amount = amount.saturating_add(share.amount.unsigned_abs()),
                None => amounts.push((op_id.client, share.amount.unsigned_abs())),
            }
        }
        amounts
    }

    /// Returns the counters and every written register, sorted by key.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        let mut keys: Vec<&str> = self.registers.keys().map(String::as_str).collect();
        for counter in [STOCK, LIKES] {
            let place = keys.partition_point(|key| *key < counter);
            keys.insert(place, counter);
        }
        keys.into_iter()
    }

    /// Estimates the memory used by a clone.
    pub fn memory_bytes(&self) -> usize {
        let counters: usize =
            self.counters.iter().map(|(_, counter)| counter.ops.len() * size_of::<(OpId, Share)>()).sum();
        let registers: usize =
            self.registers.iter().map(|(_, register)| register.replaced.len() * size_of::<EntryId>()).sum();
        size_of::<Self>() + counters + registers
    }
}

/// A PN-counter. An operation that a retry caused two nodes to execute counts once, in the lower-numbered stream.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Counter {
    ops: LiteMap<OpId, Share>,
    /// Increments, by stream.
    up: Vec<u64>,
    /// Decrements, by stream.
    down: Vec<u64>,
}

/// One operation's contribution to a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Share {
    stream: u8,
    amount: i64,
}

impl Counter {
    fn add(&mut self, id: OpId, stream: u8, amount: i64) {
        match self.ops.get(&id).copied() {
            Some(before) if before.stream <= stream => return,
            Some(before) => *self.side(before) -= before.amount.unsigned_abs(),
            None => {}
        }
        let share = Share { stream, amount };
        *self.side(share) += amount.unsigned_abs();
        self.ops.insert(id, share);
    }

    fn side(&mut self, share: Share) -> &mut u64 {
        let side = if share.amount < 0 { &mut self.down } else { &mut self.up };
        let at = usize::from(share.stream);
        if side.len() <= at {
            side.resize(at + 1, 0);
        }
        &mut side[at]
    }

    fn value(&self, first: i64, max_merge: bool) -> i64 {
        let merged = |side: &[u64]| {
            let all = side.iter().copied();
            let merged = if max_merge { all.max().unwrap_or(0) } else { all.sum() };
            i64::try_from(merged).unwrap_or(i64::MAX)
        };
        first.saturating_add(merged(&self.up)).saturating_sub(merged(&self.down))
    }
}

/// A register: the writes that no other write has replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Register {
    /// In order of arrival.
    present: Vec<RegisterWrite>,
    /// The replaced writes, sorted. Some may not have arrived yet.
    replaced: Vec<EntryId>,
    /// The replaced writes that had lost a conflict, sorted.
    lost: Vec<EntryId>,
    /// The latest write in the home's stream.
    ordered: Option<EntryId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RegisterWrite {
    pub entry_id: EntryId,
    pub op_id: OpId,
    pub timestamp: i64,
    /// `None` is a deletion.
    pub value: Option<String>,
}

impl Register {
    /// Adds a write. A write in the home's stream implicitly replaces the previous one in that stream.
    fn write(
        &mut self,
        version: RegisterWrite,
        replaces: &[EntryId],
        lost: &[EntryId],
        is_ordered: bool,
        forget: bool,
    ) {
        for dot in replaces {
            insert(&mut self.replaced, *dot);
        }
        if !forget {
            lost.iter().for_each(|dot| insert(&mut self.lost, *dot));
        }
        if is_ordered && let Some(before) = self.ordered.replace(version.entry_id) {
            insert(&mut self.replaced, before);
        }
        self.present.push(version);
        let replaced = &self.replaced;
        self.present.retain(|version| replaced.binary_search(&version.entry_id).is_err());
    }

    fn winner(&self, last_arrival_wins: bool) -> Option<&RegisterWrite> {
        if last_arrival_wins {
            self.present.last()
        } else {
            self.present.iter().max_by_key(|version| (version.timestamp, version.entry_id))
        }
    }

    /// Returns the losing writes. An operation that two nodes executed does not lose to itself.
    fn losers(&self, last_arrival_wins: bool) -> impl Iterator<Item = &RegisterWrite> {
        let shown = self.winner(last_arrival_wins).map(|version| version.op_id);
        self.present.iter().filter(move |version| Some(version.op_id) != shown)
    }

    fn conflicts(&self, last_arrival_wins: bool) -> u64 {
        let open = self
            .losers(last_arrival_wins)
            .filter(|version| self.lost.binary_search(&version.entry_id).is_err())
            .count();
        (self.lost.len() + open) as u64
    }

    /// Discards the losing writes without counting them.
    fn forget(&mut self, last_arrival_wins: bool) {
        let Some(shown) = self.winner(last_arrival_wins).map(|version| version.entry_id) else { return };
        self.present.retain(|version| version.entry_id == shown);
    }
}

fn insert(dots: &mut Vec<EntryId>, dot: EntryId) {
    if let Err(place) = dots.binary_search(&dot) {
        dots.insert(place, dot);
    }
}
