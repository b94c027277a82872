//! Reads the databases' state for views and headlines, whether the databases are up or down.

use std::borrow::Cow;

use sim::{ProcessId, World};

use crate::disk::Ledger;
use crate::{Commit, CommitProcess, InvariantMonitor};

/// Returns the monitor, corrected for what a database that is still down has lost from its disk.
pub(crate) fn current_monitor<'a>(system: &Commit, world: &'a World<Commit>) -> Cow<'a, InvariantMonitor> {
    let mut monitor = Cow::Borrowed(world.monitor());
    for (side, id) in system.cluster.databases().into_iter().enumerate() {
        if world.process(id).is_none() {
            monitor.to_mut().recover(side, ledger(world, id));
        }
    }
    monitor
}

/// Returns a database's accounts, whether it is up or down.
pub(crate) fn ledger(world: &World<Commit>, id: ProcessId) -> &Ledger {
    world
        .process(id)
        .and_then(CommitProcess::database)
        .map_or_else(|| &world.disk(id).ledger, |database| &database.ledger)
}
