//! The CRDTs, with their updates and merges.
//!
//! | key | type | merge |
//! |---|---|---|
//! | `visitors` | G-Counter (Shapiro et al.) | the maximum of each replica's total |
//! | `stock` | PN-Counter (Shapiro et al.) | two G-Counters: added and taken |
//! | `places` | bounded counter (Balegas et al.) | G-Counters of places used, and transferred to each other replica |
//! | `list` | OR-Set (Shapiro et al. §3.3.5) | the union of uniquely tagged entries; tombstones are permanent |
//! | any other | LWW-Register (Shapiro et al.) | the higher stamp wins |
//!
//! Every merge is commutative, associative and idempotent.

use model::op::{Key, StoredValue};
use protocol_clocks::Stamp;
use sim::ProcessId;

use crate::REPLICAS_MAX;
use crate::config::{ListMerge, MergeConfig};

type Amount = u32;

pub(crate) const VISITORS: &str = "visitors";
pub(crate) const STOCK: &str = "stock";
pub(crate) const PLACES: &str = "places";
pub(crate) const LIST: &str = "list";
/// The keys that are not registers.
pub(crate) const BUILT_IN_KEYS: [&str; 4] = [LIST, VISITORS, PLACES, STOCK];

/// A number for each replica, by id.
pub(crate) type Totals = [i64; REPLICAS_MAX];

/// One replica's copy of all values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CrdtState {
    /// The number of updates from each replica that this state reflects.
    pub version_vector: Totals,
    /// The totals of each counter. Missing trailing counters are zero.
    counts: Vec<Totals>,
    /// The list's entries, sorted by tag.
    pub list_entries: Vec<ListEntry>,
    /// The stamp and author of the latest change to the list.
    list_written: Option<(Stamp, ProcessId)>,
    /// Sorted by key.
    pub registers: Vec<LwwRegister>,
}

/// A valid change to one replica's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Update {
    IncrementCounter(GCounterId, Amount),
    AddListItem(String),
    /// Removes every entry of the item that the replica has seen.
    RemoveListItem(String),
    /// Writes a register. `None` deletes it.
    SetRegister(Key, Option<StoredValue>),
}

/// Identifies a G-Counter: each replica increments only its own total.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GCounterId {
    Visitors,
    StockAdded,
    StockTaken,
    /// Places used.
    PeopleAdmitted,
    /// Places transferred to this replica.
    EscrowTransferredTo(ProcessId),
}

/// One addition to the list: an element of the OR-Set (Shapiro et al. §3.3.5).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ListEntry {
    /// The update's sequence number at its replica, and that replica.
    pub unique_tag: (i64, ProcessId),
    pub item: String,
    pub is_tombstone: bool,
}

/// An LWW-Register (Shapiro et al.): the latest write to a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LwwRegister {
    pub key: String,
    /// `None` if the key was deleted.
    pub value: Option<String>,
    /// The write's stamp and author.
    written: (Stamp, ProcessId),
}

impl GCounterId {
    fn index(self) -> usize {
        match self {
            Self::Visitors => 0,
            Self::StockAdded => 1,
            Self::StockTaken => 2,
            Self::PeopleAdmitted => 3,
            Self::EscrowTransferredTo(id) => 4 + id.index(),
        }
    }
}

impl CrdtState {
    /// Applies a local update. `stamp` must be higher than any stamp in this state.
    pub fn apply_update(&mut self, by: ProcessId, update: &Update, stamp: &Stamp, strategy: ListMerge) {
        self.version_vector[by.index()] += 1;
        let written = (stamp.clone(), by);
        match update {
            Update::IncrementCounter(counter, more) => return self.increment_counter(*counter, by, (*more).into()),
            Update::SetRegister(key, value) => {
                return self.merge_register(&LwwRegister { key: key.clone(), value: value.clone(), written });
            }
            Update::AddListItem(item) => {
                let unique_tag = (self.version_vector[by.index()], by);
                self.merge_entry(&ListEntry { unique_tag, item: item.clone(), is_tombstone: false });
            }
            Update::RemoveListItem(item) if strategy == ListMerge::UnionWithTombstones => {
                self.list_entries.iter_mut().for_each(|entry| entry.is_tombstone |= entry.item == *item);
            }
            Update::RemoveListItem(item) => self.list_entries.retain(|entry| entry.item != *item),
        }
        self.list_written = Some(written);
    }

    pub fn merge(&mut self, other: &Self, config: &MergeConfig) {
        max_each(&mut self.version_vector, &other.version_vector);
        self.counts.resize(self.counts.len().max(other.counts.len()), Totals::default());
        let skipped = if config.broken_rules.non_idempotent_increments { GCounterId::Visitors.index() + 1 } else { 0 };
        self.counts.iter_mut().zip(&other.counts).skip(skipped).for_each(|(mine, theirs)| max_each(mine, theirs));
        let newer = other.list_written > self.list_written;
        match config.list_merge_strategy {
            ListMerge::LastWriterWins if newer => self.list_entries.clone_from(&other.list_entries),
            ListMerge::LastWriterWins => {}
            ListMerge::UnionWithTombstones | ListMerge::UnionWithoutTombstones => {
                other.list_entries.iter().for_each(|entry| self.merge_entry(entry));
            }
        }
        if newer {
            self.list_written.clone_from(&other.list_written);
        }
        other.registers.iter().for_each(|register| self.merge_register(register));
    }

    /// Adds to a replica's total.
    pub fn increment_counter(&mut self, counter: GCounterId, of: ProcessId, more: i64) {
        self.counts.resize(self.counts.len().max(counter.index() + 1), Totals::default());
        self.counts[counter.index()][of.index()] += more;
    }

    fn merge_entry(&mut self, entry: &ListEntry) {
        let index = self.list_entries.partition_point(|other| other.unique_tag < entry.unique_tag);
        match self.list_entries.get_mut(index).filter(|existing| existing.unique_tag == entry.unique_tag) {
            Some(existing) => existing.is_tombstone |= entry.is_tombstone,
            None => self.list_entries.insert(index, entry.clone()),
        }
    }

    fn merge_register(&mut self, register: &LwwRegister) {
        let index = self.registers.partition_point(|other| other.key < register.key);
        match self.registers.get_mut(index).filter(|existing| existing.key == register.key) {
            Some(existing) if existing.written < register.written => existing.clone_from(register),
            Some(_) => {}
            None => self.registers.insert(index, register.clone()),
        }
    }

    pub fn per_replica_totals(&self, counter: GCounterId) -> Totals {
        self.counts.get(counter.index()).copied().unwrap_or_default()
    }

    /// Returns the counter's value across all replicas.
    pub fn counter_value(&self, counter: GCounterId) -> i64 {
        self.per_replica_totals(counter).iter().sum()
    }

    /// Returns a replica's remaining places (its rights, in Balegas et al.). Only it can spend them, so its own state
    /// may underestimate them but never overestimates them.
    pub fn remaining_escrow_share(&self, id: ProcessId, config: &MergeConfig) -> i64 {
        let spent: i64 =
            self.counts.iter().skip(GCounterId::PeopleAdmitted.index()).map(|totals| totals[id.index()]).sum();
        config.initial_escrow_share(id) + self.counter_value(GCounterId::EscrowTransferredTo(id)) - spent
    }

    /// Returns the listed items, without duplicates.
    pub fn list_items(&self) -> Vec<&str> {
        let mut items: Vec<&str> = Vec::new();
        for entry in self.list_entries.iter().filter(|entry| !entry.is_tombstone) {
            if !items.contains(&entry.item.as_str()) {
                items.push(&entry.item);
            }
        }
        items
    }

    /// Returns a key's value. For `places`, that is the number of people admitted.
    pub fn read(&self, key: &str) -> Option<String> {
        let total = |counter| self.counter_value(counter);
        match key {
            VISITORS => Some(total(GCounterId::Visitors).to_string()),
            STOCK => Some((total(GCounterId::StockAdded) - total(GCounterId::StockTaken)).to_string()),
            PLACES => Some(total(GCounterId::PeopleAdmitted).to_string()),
            LIST => Some(self.list_items().join(", ")).filter(|items| !items.is_empty()),
            _ => self.registers.iter().find(|register| register.key == key)?.value.clone(),
        }
    }

    /// Returns the built-in keys, then those of the registers.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        BUILT_IN_KEYS.into_iter().chain(self.registers.iter().map(|register| register.key.as_str()))
    }

    /// Returns the highest stamp in this state.
    pub fn latest_timestamp(&self) -> Option<&Stamp> {
        let stamps = self.registers.iter().map(|register| &register.written).chain(&self.list_written);
        stamps.map(|(stamp, _)| stamp).reduce(|latest, other| if other > latest { other } else { latest })
    }

    pub fn estimated_bytes(&self) -> usize {
        let rows = self.list_entries.len() + self.registers.len() + self.counts.len();
        size_of::<Self>() + rows * size_of::<LwwRegister>()
    }

    /// Estimates the size of the list, which grows with every item that was ever added.
    pub fn payload_bytes(&self) -> usize {
        const ENTRY_BYTES: usize = 56;
        self.list_entries.len() * ENTRY_BYTES
    }
}

fn max_each(mine: &mut Totals, theirs: &Totals) {
    mine.iter_mut().zip(theirs).for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
}
