//! Anti-entropy (§4.7): two replicas compare Merkle trees from the root down and exchange the keys that differ.
//!
//! The exchange is stateless: each response follows from the message and the local store.

use std::sync::Arc;

use sim::ProcessId;

use super::Server;
use crate::merkle::{MerkleNode, MerkleTree};
use crate::message::{KeyVersions, Message};
use crate::note::{Note, VersionSource};
use crate::{Ctx, Timer};

impl Server {
    /// §4.7: sends the next peer the root of the Merkle tree over the keys that both replicate.
    pub(super) fn on_anti_entropy_timer(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(every) = self.config.anti_entropy_interval {
            ctx.set_timer(Timer::AntiEntropy, every);
        }
        let peers: Vec<ProcessId> = self.ring.peers_sharing_keys(self.id).iter().collect();
        let next = &mut self.volatile.next_anti_entropy_peer;
        let Some(&with) = peers.get(usize::from(*next) % peers.len().max(1)) else { return };
        *next = next.wrapping_add(1);
        ctx.note(Note::AntiEntropyStarted { peer: with });
        let digests = self.merkle_tree(with).digests(core::iter::once(MerkleNode::ROOT)).into();
        ctx.fsync_and_send(with, Message::MerkleDigests { digests });
    }

    /// §4.7: equal digests mean equal ranges. Where they differ, it responds with the children's digests, or at the
    /// leaves with the keys themselves.
    pub(super) fn on_tree(&mut self, from: ProcessId, digests: &[(MerkleNode, u64)], ctx: &mut Ctx<'_>) {
        let tree = self.merkle_tree(from);
        let differ: Vec<MerkleNode> =
            digests.iter().filter(|(node, digest)| tree.digest(*node) != *digest).map(|(node, _)| *node).collect();
        let Some(first) = differ.first() else {
            return ctx.fsync_and_send(from, Message::DigestsMatch);
        };
        let ranges = u16::try_from(differ.len()).unwrap_or(u16::MAX);
        ctx.note(Note::MerkleRangesDiffer { peer: from, range_count: ranges, level: first.level });
        if first.is_leaf() {
            let rows: KeyVersions = rows(differ.iter().flat_map(|leaf| tree.keys_in(*leaf)));
            let keys = u16::try_from(rows.len()).unwrap_or(u16::MAX);
            ctx.note(Note::DifferingRangesSent { to: from, key_count: keys, wants_reply: true });
            ctx.fsync_and_send(from, Message::SyncDifferingKeys { leaves: differ.into(), rows, wants_reply: true });
        } else {
            let digests = tree.digests(differ.into_iter().flat_map(MerkleNode::children)).into();
            ctx.fsync_and_send(from, Message::MerkleDigests { digests });
        }
    }

    /// §4.7: merges the peer's versions of the ranges that differ and, if asked, sends back those that the peer lacks.
    pub(super) fn on_range(
        &mut self,
        from: ProcessId,
        leaves: &[MerkleNode],
        received: &KeyVersions,
        wants_reply: bool,
        ctx: &mut Ctx<'_>,
    ) {
        for (key, versions) in received.iter() {
            self.merge(key, versions, VersionSource::AntiEntropy(from), ctx);
        }
        if !wants_reply {
            return;
        }
        let theirs = |key: &str| received.iter().find(|(of, _)| of == key).map(|(_, versions)| versions);
        let tree = self.merkle_tree(from);
        let in_leaves = leaves.iter().flat_map(|leaf| tree.keys_in(*leaf));
        let lacking =
            in_leaves.filter(|(key, mine)| theirs(key).is_none_or(|theirs| !theirs.has_or_supersedes_all(mine)));
        let rows: KeyVersions = rows(lacking);
        if !rows.is_empty() {
            let keys = u16::try_from(rows.len()).unwrap_or(u16::MAX);
            ctx.note(Note::DifferingRangesSent { to: from, key_count: keys, wants_reply: false });
            ctx.fsync_and_send(from, Message::SyncDifferingKeys { leaves: leaves.into(), rows, wants_reply: false });
        }
    }

    /// Builds the tree over the keys shared with a peer.
    fn merkle_tree(&self, with: ProcessId) -> MerkleTree<'_> {
        let held = self.persistent.store.iter().map(|(key, versions)| (key.as_str(), &**versions));
        MerkleTree::of(held, self.ring, self.id, with)
    }
}

fn rows<'a>(of: impl Iterator<Item = (&'a str, &'a crate::Versions)>) -> KeyVersions {
    of.map(|(key, versions)| (key.to_owned(), Arc::new(versions.clone()))).collect()
}
