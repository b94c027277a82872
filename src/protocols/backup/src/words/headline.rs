//! Headlines for primary–backup replication; see [`model::headline`].

use model::collections::members::Members;
use model::headline::{Narrate, Narration, NarrationContext};
use sim::{Event, EventKind as Kind, ProcessId, Time};

use super::{Note, Violation};
use crate::Backup;

impl Narrate for Backup {
    fn narrate_note(scene: &NarrationContext<'_, Self>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let who = event.process?;
        let (me, name) = (scene.name(who), |id: &ProcessId| scene.name(*id));
        let has_reached = |server, epoch| scene.role_at(server, event.at).is_some_and(|role| role.epoch >= epoch);
        match note {
            Note::StartsFailover { failed_primary: Some(silent), .. } => {
                let why = scene.explain_no_response(event, who, *silent, scene.fired_timer_duration(event));
                Narration::intermediate(scene.cause_effect_sentence(&why, who, "looks for a new primary"))
            }
            Note::PromotesServer { server: next, .. } => narrate_promotion(scene, event, who, *next),
            Note::AwaitsMoreLogPositions { received: 0, .. } => Narration::turning_point(format!(
                "No eligible server has answered {me}, so nobody becomes primary yet."
            )),
            Note::AwaitsMoreLogPositions { received, required } => {
                let have = if *received == 1 { "has" } else { "have" };
                Narration::turning_point(format!(
                    "Only {received} of {required} {have} answered {me}, so nobody becomes primary yet."
                ))
            }
            Note::StepsDown { epoch, .. } => {
                let next = scene
                    .claimed_leaders_at(event.at)
                    .into_iter()
                    .rfind(|leader| *leader != who && has_reached(*leader, *epoch));
                let cause = next.map(|next| format!("{} is primary now", name(&next)));
                let cause = cause.unwrap_or_else(|| format!("Epoch {epoch} has begun"));
                Narration::turning_point(format!("{cause}, so {me} steps down."))
            }
            // A late message can come from a server that is primary in the current epoch too.
            Note::RejectsStalePrimary { primary, current_epoch, .. } if !has_reached(*primary, *current_epoch) => {
                Narration::intermediate(format!(
                    "{} is no longer primary, so {me} rejects its messages.",
                    name(primary)
                ))
            }
            Note::TruncatesLog { primary, first_index, epoch, .. } => {
                scene.narrate_truncation(event, *primary, *first_index, *epoch)
            }
            Note::DiscardsLog { primary, .. } => Narration::turning_point(format!(
                "{} does not have all that {me} has, so {me} copies its whole log.",
                name(primary)
            )),
            Note::DegradesToAsync => {
                Narration::turning_point(format!("No backup has answered for too long, so {me} continues alone."))
            }
            Note::ResumesSemiSync { backup } => {
                Narration::turning_point(format!("{} has caught up, so {me} waits for backups again.", name(backup)))
            }
            Note::AdoptsInSyncSet { in_sync, .. } => narrate_in_sync_change(scene, event, who, *in_sync),
            _ => None,
        }
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> String {
        let name = |id: &ProcessId| scene.name(*id);
        match violation {
            Violation::AckedWriteLost { primary, missing_entry: lacks, acked_by: by, client, .. } => {
                let what = scene.op_in_log_entry(lacks.index, lacks.epoch).map(|asked| asked.op.to_string());
                let what = what.unwrap_or_else(|| "a write".to_owned());
                model::headline::first_fitting_text([
                    format!("{} accepted {what}, but {}, now primary, does not have it.", name(by), name(primary)),
                    format!("{}'s write was accepted, but the new primary does not have it.", name(client)),
                ])
            }
            Violation::AckedWithTooFewCopies { acked_by, missing_on, .. } => {
                let missing_on: Vec<ProcessId> = missing_on.iter().collect();
                let verb = if missing_on.len() == 1 { "does" } else { "do" };
                format!(
                    "{} accepts a write that {} {verb} not have yet.",
                    name(acked_by),
                    scene.names.join_with_and(&missing_on)
                )
            }
            Violation::TwoPrimariesInEpoch { epoch, first, second } => {
                format!("{} and {} are both primary in epoch {epoch}.", name(first), name(second))
            }
            Violation::LogMatchingBroken { first, second, position } => {
                format!("{} and {} agree on entry {}, but differ before it.", name(first), name(second), position.index)
            }
            Violation::OpAppendedTwice { primary, client, .. } => {
                format!("{} asked once, but {} has it in its log twice.", name(client), name(primary))
            }
        }
    }
}

/// Narrates a promotion and the silence that caused it.
fn narrate_promotion(
    scene: &NarrationContext<'_, Backup>,
    event: &Event<Backup>,
    monitor: ProcessId,
    next: ProcessId,
) -> Option<Narration> {
    let silent = scene.past.events_before(event.id).find_map(|other| match other.kind {
        Kind::Noted(Note::StartsFailover { failed_primary, .. }) => Some(failed_primary),
        _ => None,
    });
    let (me, next_name) = (scene.name(monitor), scene.name(next));
    let Some(silent) = silent.flatten().filter(|silent| *silent != next) else {
        return Narration::turning_point(format!("{next_name} has answered, so {me} makes it primary."));
    };
    let why = scene
        .describe_outage(event.id, monitor, silent)
        .unwrap_or_else(|| format!("{} was silent", scene.name(silent)));
    let old = scene.claimed_leaders_at(event.at).into_iter().find(|leader| *leader != next);
    let headline = scene.cause_effect_sentence(&why, monitor, &format!("makes {next_name} primary"));
    Narration::turning_point(scene.append_stale_leader_remark(headline, old))
}

/// Narrates a change to the in-sync set.
fn narrate_in_sync_change(
    scene: &NarrationContext<'_, Backup>,
    event: &Event<Backup>,
    who: ProcessId,
    now: Members,
) -> Option<Narration> {
    let before = scene.past.events_before(event.id).find_map(|other| match other.kind {
        Kind::Noted(Note::BecomesPrimary { in_sync, .. } | Note::AdoptsInSyncSet { in_sync, .. })
            if other.process == Some(who) =>
        {
            Some(in_sync)
        }
        _ => None,
    })?;
    let (me, others) = (scene.name(who), |set: Members, not: Members| set.iter().find(|id| !not.contains(*id)));
    if let Some(gone) = others(before, now) {
        let why = scene
            .describe_outage(event.id, who, gone)
            .unwrap_or_else(|| format!("{} is too far behind", scene.name(gone)));
        let whom = if why.starts_with(me) { scene.name(gone) } else { "it" };
        return Narration::turning_point(scene.cause_effect_sentence(
            &why,
            who,
            &format!("no longer waits for {whom}"),
        ));
    }
    let back = others(now, before)?;
    Narration::turning_point(format!("{} has caught up, so {me} waits for it again.", scene.name(back)))
}
