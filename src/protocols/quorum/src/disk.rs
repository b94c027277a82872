//! A server's persistent state: its versions of each key, and its hints for other replicas.

use std::sync::Arc;

use litemap::LiteMap;
use model::op::Key;
use sim::{Disk, ProcessId};

use super::version::Versions;

type IntendedReplica = ProcessId;

/// Versions by key. Clones share unchanged values.
pub(crate) type Store = LiteMap<String, Arc<Versions>>;

/// Hinted versions by intended replica and key.
pub(crate) type Hints = LiteMap<(ProcessId, String), Arc<Versions>>;

/// Persistent state. A server applies the same [`DiskWrite`]s to its in-memory copy and to its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DiskState {
    pub store: Arc<Store>,
    pub hints: Arc<Hints>,
}

/// An atomic change to the disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum DiskWrite {
    SetVersions(Key, Arc<Versions>),
    /// Removes a key without a tombstone. Used only with `delete_without_tombstone`.
    RemoveKey(Key),
    SetHint(IntendedReplica, Key, Arc<Versions>),
    RemoveHint(IntendedReplica, Key),
}

impl DiskState {
    pub fn versions_of(&self, key: &str) -> Option<&Versions> {
        self.store.get(key).map(|versions| &**versions)
    }

    /// Returns the hints for a key, each with its intended replica.
    pub fn hints_for_key<'a>(&'a self, key: &'a str) -> impl Iterator<Item = (ProcessId, &'a Versions)> {
        let hints = self.hints.iter().filter(move |((_, of), _)| of == key);
        hints.map(|((replica, _), versions)| (*replica, &**versions))
    }
}

impl Disk for DiskState {
    type Write = DiskWrite;

    fn bytes(&self) -> usize {
        let held: usize = self.store.iter().map(|(key, versions)| key.len() + versions.memory_bytes()).sum();
        let hinted: usize = self.hints.iter().map(|((_, key), versions)| key.len() + versions.memory_bytes()).sum();
        size_of::<Self>() + held + hinted
    }

    fn apply(&mut self, write: &DiskWrite) {
        match write {
            DiskWrite::SetVersions(key, versions) => {
                Arc::make_mut(&mut self.store).insert(key.clone(), Arc::clone(versions));
            }
            DiskWrite::RemoveKey(key) => {
                Arc::make_mut(&mut self.store).remove(key);
            }
            DiskWrite::SetHint(replica, key, versions) => {
                Arc::make_mut(&mut self.hints).insert((*replica, key.clone()), Arc::clone(versions));
            }
            DiskWrite::RemoveHint(replica, key) => {
                Arc::make_mut(&mut self.hints).remove(&(*replica, key.clone()));
            }
        }
    }
}
