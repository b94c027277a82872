//! The configuration that a server used at a past event, read from the trace.

use model::headline::NarrationContext;
use model::op::Op;
use sim::{Event, EventKind as Kind};

use crate::server::first_configuration;
use crate::{Membership, Note, Raft};

/// Returns the configuration of the server at which an event happened.
pub(crate) fn membership_at(scene: &NarrationContext<'_, Raft>, event: &Event<Raft>) -> Membership {
    let (past, raft) = (&scene.past, scene.protocol);
    let first = first_configuration(raft.server_count, &raft.config).membership;
    let commands =
        past.actions_before(event.id).filter(|it| matches!(it.kind, Kind::Requested { op: Op::Admin(_), .. }));
    let Some(first_command) = commands.last() else { return first };
    let earlier = || past.events_between(event.id, first_command.id);
    let committed_up_to = |last: u64| {
        let commits = earlier().filter_map(|other| match other.kind {
            Kind::Noted(Note::CommitsMembership { index, membership }) if index <= last => Some((index, membership)),
            _ => None,
        });
        commits.max_by_key(|(index, _)| *index).map_or(first, |(_, membership)| membership)
    };
    let latest = earlier().filter(|other| other.process == event.process).find_map(|other| match other.kind {
        Kind::Noted(Note::AdoptsMembership { membership, .. } | Note::RevertsMembership { membership, .. }) => {
            Some(membership)
        }
        Kind::Noted(Note::InstallsSnapshot { last_included, .. }) => Some(committed_up_to(last_included.index)),
        Kind::Wiped { .. } => Some(first),
        _ => None,
    });
    latest.unwrap_or(first)
}
