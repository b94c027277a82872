//! Headlines for a service in two regions; see [`model::headline`].

use model::headline::{CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text, narrate_completion};
use model::op::{Op, Outcome};
use model::words::count_with_noun;
use sim::{Event, EventKind as Kind, OpId, ProcessId, Time};

use super::{Note, RefusalReason, Violation, value};
use crate::Regions;

impl Narrate for Regions {
    fn narrate_note(scene: &NarrationContext<'_, Self>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let (me, name) = (scene.name(who), |id: &ProcessId| scene.name(*id));
        match note {
            Note::ServedLocally { id, op, .. } => narrate_local_op(scene, event, who, *id, op),
            Note::OpRefused { id, why, .. } => {
                let client = name(&id.client);
                let why = match why {
                    RefusalReason::HomeUnreachable { home } => format!("{me} can't reach {}", name(home)),
                    RefusalReason::NoMajority => format!("{me} can't reach a majority"),
                    RefusalReason::UnsupportedOpForKey => {
                        return Narration::turning_point(format!(
                            "That can't be done here, so {me} turns {client} away."
                        ));
                    }
                    RefusalReason::ForwardTimedOut => format!("{me} has had no answer"),
                };
                Narration::client_impact(format!("{why}, so it turns {client} away."))
            }
            Note::OpForwarded { id, to, home, .. } if to != home => {
                let (client, to, home) = (name(&id.client), name(to), name(home));
                Narration::intermediate(format!(
                    "{me} can't reach {home}, so it sends {client}'s request through {to}."
                ))
            }
            Note::WaitingForSessionToken { id, .. } => {
                let client = name(&id.client);
                Narration::intermediate(format!("{me} is behind what {client} has already seen, so the request waits."))
            }
            Note::WriteConflict { key, .. } if is_overwritten_routinely(scene, event, key) => Narration::turning_point(
                format!("{} changed {key} independently, which caused a conflict.", writers(scene, event)),
            ),
            Note::WriteConflict { key, kept, lost } => Narration::turning_point(first_fitting_text([
                format!(
                    "{} changed {key}: {} is shown, and {} is kept beside it.",
                    writers(scene, event),
                    value(kept.as_deref()),
                    value(lost.as_deref())
                ),
                format!("{} changed {key}: one change is shown, the other kept beside it.", writers(scene, event)),
            ])),
            Note::StockOversold { quantity } => {
                let quantity = count_with_noun(*quantity, "item");
                Narration::turning_point(format!(
                    "{} sold the same stock, so it is oversold by {quantity}.",
                    writers(scene, event)
                ))
            }
            Note::RecoveryStarted => {
                Narration::turning_point(format!("{me}'s disk is empty, so it serves nobody until it has caught up."))
            }
            _ => None,
        }
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> String {
        let name = |id: &ProcessId| scene.name(*id);
        match violation {
            Violation::NegativeStock { node, oversold } => {
                format!("{} has sold {} more than there were.", name(node), count_with_noun(*oversold, "piece"))
            }
            Violation::TotalOrderDiverged { node, .. } => {
                format!("{} has another order of events than the others.", name(node))
            }
            Violation::CommittedWithoutMajority { copies, majority, .. } => {
                format!("An operation is accepted with {copies} of the {majority} copies that it needs.")
            }
            Violation::LikesLost { node, counted, expected } => {
                format!("{} has heard of {expected} likes, but counts {counted}.", name(node))
            }
            Violation::ReplicasDiverged { first, second, key, .. } => {
                format!("{} and {} know the same, but show a different {key}.", name(first), name(second))
            }
            Violation::TooFewWriteConflictsCounted { node, key, .. } => {
                format!("Two nodes changed {key}, but {} has forgotten it.", name(node))
            }
            Violation::ReadMissedOwnWrite { client, node } => {
                format!("{0} reads from {1}, and {0}'s own last write is missing.", name(client), name(node))
            }
            Violation::RefusedButExecuted { client, node } => {
                format!("{} was told that the request was refused, but {} has done it.", name(client), name(node))
            }
        }
    }

    /// Skips refusals and isolated local writes, which got their headline when the node decided.
    fn narrate_completion(
        scene: &NarrationContext<'_, Self>,
        event: &Event<Self>,
        end: &CompletedOp<'_>,
    ) -> Option<Narration> {
        let alone = |other: &Event<Self>| {
            matches!(&other.kind, Kind::Noted(Note::ServedLocally { id, .. }) if *id == end.op.id)
                && other.process.is_some_and(|who| has_lost_peers(scene, other, who))
        };
        match end.outcome {
            Outcome::Refused => None,
            Outcome::Written if scene.past.events_between(event.id, end.op.invoke_event).any(alone) => None,
            _ => narrate_completion(scene, event, end),
        }
    }
}

/// Narrates a local operation, but only while peers are unreachable.
fn narrate_local_op(
    scene: &NarrationContext<'_, Regions>,
    event: &Event<Regions>,
    who: ProcessId,
    id: OpId,
    op: &Op,
) -> Option<Narration> {
    if !has_lost_peers(scene, event, who) {
        return None;
    }
    let (me, client) = (scene.name(who), scene.name(id.client));
    let write = match op {
        Op::Put { key, .. } if is_overwritten_routinely(scene, event, key) => format!("{key} edit"),
        _ => op.to_string(),
    };
    Narration::client_impact(first_fitting_text([
        format!("{me} doesn't wait for agreement, so it accepts {client}'s {write} locally."),
        format!("{me} doesn't wait for agreement, so it accepts the write locally."),
    ]))
}

/// Returns whether clients keep overwriting a key on their own. A headline would outlast any value that it named.
fn is_overwritten_routinely(scene: &NarrationContext<'_, Regions>, event: &Event<Regions>, key: &str) -> bool {
    let mut earlier = scene.op_history().iter().take_while(|record| record.invoke_event < event.id);
    earlier.any(|record| record.op.is_write() && record.op.key() == Some(key) && !scene.was_user_requested(record))
}

/// Returns whether a node has lost peers, and has neither regained one nor restarted since.
fn has_lost_peers(scene: &NarrationContext<'_, Regions>, event: &Event<Regions>, who: ProcessId) -> bool {
    let is_change = |note: &Note| {
        matches!(
            note,
            Note::PeersUnreachable { .. } | Note::PeerBecameReachable { .. } | Note::BootedOrRecovered { .. }
        )
    };
    let latest = scene.latest_note(event, |by, note| by == who && is_change(note));
    latest.is_some_and(|latest| matches!(latest.kind, Kind::Noted(Note::PeersUnreachable { .. })))
}

/// Names those who wrote concurrently, which also happens without a partition.
fn writers(scene: &NarrationContext<'_, Regions>, event: &Event<Regions>) -> &'static str {
    let was_cut = scene.past.actions_before(event.id).any(|action| matches!(action.kind, Kind::Cut { .. }));
    if was_cut { "Both sides" } else { "Two nodes" }
}
