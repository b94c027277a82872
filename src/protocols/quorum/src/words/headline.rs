//! Headlines for the quorum store; see [`model::headline`].

use model::collections::members::Members;
use model::headline::{CompletedOp, Narrate, Narration, NarrationContext, first_fitting_text, narrate_completion};
use model::op::{Op, Outcome};
use sim::{Event, OpId, ProcessId, Time};

use super::{Note, Violation, value};
use crate::Quorum;

impl Narrate for Quorum {
    fn narrate_note(scene: &NarrationContext<'_, Self>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let (me, name) = (scene.name(who), |id: &ProcessId| scene.name(*id));
        match note {
            Note::WriteAcknowledged { id, holders, .. } => narrate_acknowledgement(scene, *id, *holders),
            Note::QuorumNotReached { id, unresponsive: silent, .. } => {
                let (silent, verb) = (members(scene, *silent), if silent.len() == 1 { "is" } else { "are" });
                Narration::client_impact(format!(
                    "{silent} {verb} silent, so {me} has no answer for {}.",
                    name(&id.client)
                ))
            }
            Note::FallbackServerAsked { unresponsive: silent, fallback, .. } => {
                let silent = scene.explain_no_response(event, who, *silent, scene.fired_timer_duration(event));
                Narration::intermediate(scene.cause_effect_sentence(
                    &silent,
                    who,
                    &format!("asks {} instead", name(fallback)),
                ))
            }
            Note::HintDelivered { replica, key } => Narration::intermediate(format!(
                "{} has received the write of {key}, so {me} drops its hint.",
                name(replica)
            )),
            Note::ReadRepairSent { key, targets, .. } => {
                let (targets, lack) = (members(scene, *targets), if targets.len() == 1 { "lacks" } else { "lack" });
                Narration::intermediate(format!("{targets} {lack} the latest {key}, so {me} sends it."))
            }
            _ => None,
        }
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> String {
        let name = |id: &ProcessId| scene.name(*id);
        match violation {
            Violation::AckedWithTooFewCopies { coordinator, key, version, holders, write_quorum: need } => {
                let (coordinator, copies) = (name(coordinator), holders.len());
                first_fitting_text([
                    format!("{coordinator} accepted {key} = {} with {copies} of {need} copies.", value(version)),
                    format!("{coordinator} accepted a write with {copies} of {need} copies."),
                ])
            }
            Violation::StaleRead { coordinator, key, missed_version, .. } => first_fitting_text([
                match &missed_version.value {
                    Some(value) => {
                        format!("{key} = {value} was accepted, but a read at {} misses it.", name(coordinator))
                    }
                    None => format!("{key} was deleted, but a read at {} still finds it.", name(coordinator)),
                },
                format!("A write was accepted, but a read at {} misses it.", name(coordinator)),
            ]),
            Violation::TimestampRegressed { server, key, version, .. } => first_fitting_text([
                format!("{} gave up {key} = {} for something older.", name(server), value(version)),
                format!("{} gave up a value for something older.", name(server)),
            ]),
            Violation::SiblingDropped { server, key, version, .. } => first_fitting_text([
                format!("{} dropped {key} = {}, although nothing has replaced it.", name(server), value(version)),
                format!("{} dropped a value, although nothing has replaced it.", name(server)),
            ]),
            Violation::SupersededVersionKept { server, key, earlier, .. } => first_fitting_text([
                format!("{} still has {key} = {}, although it was replaced.", name(server), value(earlier)),
                format!("{} still has a value that was replaced.", name(server)),
            ]),
            Violation::HintLost { server, replica, key, .. } => first_fitting_text([
                format!("{} no longer keeps {key} for {}, who never got it.", name(server), name(replica)),
                format!("{} lost what it kept for {}.", name(server), name(replica)),
            ]),
        }
    }

    /// Skips a requested write, because its acknowledgement already has a headline.
    fn narrate_completion(
        scene: &NarrationContext<'_, Self>,
        event: &Event<Self>,
        end: &CompletedOp<'_>,
    ) -> Option<Narration> {
        let already_narrated = *end.outcome == Outcome::Written && scene.was_user_requested(end.op);
        if already_narrated { None } else { narrate_completion(scene, event, end) }
    }
}

/// Narrates a requested write that enough servers have confirmed. They may have kept a newer version instead.
fn narrate_acknowledgement(scene: &NarrationContext<'_, Quorum>, id: OpId, holders: Members) -> Option<Narration> {
    let asked = scene.op(id).filter(|asked| scene.was_user_requested(asked))?;
    let (who, confirm) = (members(scene, holders), if holders.len() == 1 { "confirms" } else { "confirm" });
    let client = scene.name(id.client);
    let what = if let Op::Delete { key } = &asked.op { format!("that {key} is deleted") } else { asked.op.to_string() };
    Narration::turning_point(first_fitting_text([
        format!("{who} {confirm} {what}, so {client}'s write is accepted."),
        format!("{} servers confirm it, so {client}'s write is accepted.", holders.len()),
    ]))
}

fn members(scene: &NarrationContext<'_, Quorum>, members: Members) -> String {
    super::members(scene.names, members)
}
