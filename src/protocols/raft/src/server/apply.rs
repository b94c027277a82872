//! The commit index and the state machine (§5.3, §8).

use std::sync::Arc;

use model::collections::members::Members;
use model::state_machine::Deduplication;

use super::Server;
use crate::Ctx;
use crate::log::Command;
use crate::note::Note;

impl Server {
    /// Moves the commit index up and applies what it passes: "if commitIndex > lastApplied" (§5.3). `copies` are
    /// the servers that a leader knows to hold the last entry.
    pub(super) fn commit_through(&mut self, index: u64, copies: Option<Members>, ctx: &mut Ctx<'_>) {
        let (first, last) = (self.volatile.commit_index + 1, index);
        if last < first {
            return;
        }
        let voters = self.membership().old_and_new_voters();
        let copies = copies.map(|copies| copies.intersection(voters).len());
        ctx.note(Note::CommitsEntries { first_index: first, last_index: last, copies, voter_count: voters.len() });
        self.volatile.commit_index = last;
        while self.volatile.last_applied < self.volatile.commit_index {
            self.volatile.last_applied += 1;
            self.apply(self.volatile.last_applied, ctx);
        }
        self.after_commit(ctx);
    }

    /// Applies one entry; a leader answers the client that waits for it.
    fn apply(&mut self, index: u64, ctx: &mut Ctx<'_>) {
        let entry = self.persistent.log.get(index).expect("a committed entry is in the log");
        let command = Arc::clone(&entry.command);
        match &*command {
            Command::NoOp | Command::ApplicationData(_) => {}
            Command::ClientOp { id, op } => {
                self.volatile.state_machine.apply(*id, op, self.deduplication());
                self.answer_applied(*id, op, index, ctx);
            }
            &Command::Configuration(membership) => ctx.note(Note::CommitsMembership { index, membership }),
        }
    }

    fn deduplication(&self) -> Deduplication {
        if self.config.broken_rules.apply_duplicate_ops { Deduplication::Off } else { Deduplication::On }
    }
}
