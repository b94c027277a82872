//! Headlines for a service in two regions; see [`model::headline`].

use model::collections::members::Members;
use model::headline::{CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text, narrate_completion};
use model::op::{Op, Outcome};
use model::words::count_with_noun;
use sim::{Event, EventId, EventKind as Kind, OpId, ProcessId, Time};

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
                Narration::intermediate(format!("{me} can't reach {home}, so it asks by way of {to} for {client}."))
            }
            Note::WaitingForSessionToken { id, .. } => {
                let client = name(&id.client);
                Narration::intermediate(format!("{client} has seen more than {me} knows of, so it has to wait."))
            }
            Note::WriteConflict { key, kept, lost } => Narration::turning_point(first_fitting_text([
                format!(
                    "Both sides changed {key}: {} is shown, and {} is kept beside it.",
                    value(kept.as_deref()),
                    value(lost.as_deref())
                ),
                format!("Both sides changed {key}: one change is shown, the other kept beside it."),
            ])),
            Note::StockOversold { quantity } => {
                let quantity = count_with_noun(*quantity, "piece");
                Narration::turning_point(format!(
                    "Both sides sold the same stock: {quantity} that they sold never existed."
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
                format!("Both sides changed {key}, but {} has forgotten it.", name(node))
            }
            Violation::ReadMissedOwnWrite { client, node } => {
                format!("{} asks {}, and does not see its own last write.", name(client), name(node))
            }
            Violation::RefusedButExecuted { client, node } => {
                format!("{} was told that it is refused, but {} has done it.", name(client), name(node))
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
                && other.process.is_some_and(|who| out_of_reach(scene, other, who).is_some())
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
    let (loses, others) = out_of_reach(scene, event, who)?;
    let others = scene.names.join_with_and(&others.iter().collect::<Vec<_>>());
    let (me, client) = (scene.name(who), scene.name(id.client));
    let text = first_fitting_text([
        format!("{me} can't ask {others}, so it accepts {client}'s {op} alone."),
        format!("{me} can't ask the other side, so it decides alone."),
    ]);
    Narration::client_impact(text).map(|narration| narration.with_explaining_event(Some(loses)))
}

/// Returns the node's latest loss of peers and its event, unless the node has regained a peer since.
fn out_of_reach(
    scene: &NarrationContext<'_, Regions>,
    event: &Event<Regions>,
    who: ProcessId,
) -> Option<(EventId, Members)> {
    let of_mine = |other, note: &Note| {
        other == who && matches!(note, Note::PeersUnreachable { .. } | Note::PeerBecameReachable { .. })
    };
    let latest = scene.latest_note(event, of_mine)?;
    match latest.kind {
        Kind::Noted(Note::PeersUnreachable { peers, .. }) => Some((latest.id, peers)),
        _ => None,
    }
}
