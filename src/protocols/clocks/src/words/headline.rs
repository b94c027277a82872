//! Headlines for [`model::headline`].

use core::cmp::Ordering;

use model::headline::{Narrate, Narration, NarrationContext, first_fitting_text, format_span};
use sim::{Event, ProcessId, Time};

use super::{Note, Violation, WriteResolution};
use crate::Clocks;

impl Narrate for Clocks {
    fn narrate_note(scene: &NarrationContext<'_, Self>, event: &Event<Self>, note: &Note) -> Option<Narration> {
        let me = scene.name(event.process?);
        match note {
            Note::VersionsReconciled(resolution) => narrate_resolution(me, resolution),
            Note::StampTooFarAhead { from, ahead_by, .. } => {
                let (from, ahead_by) = (scene.name(*from), format_span(*ahead_by));
                Narration::turning_point(format!("{from}'s stamp is {ahead_by} ahead, so {me} ignores what it sends."))
            }
            Note::WaitingForWallClock { .. } => {
                Narration::turning_point(format!("{me}'s clock is behind its own last stamp, so it takes no writes."))
            }
            Note::RecoveryStarted => {
                Narration::turning_point(format!("{me}'s disk is empty, so it asks all others what they know."))
            }
            _ => None,
        }
    }

    fn narrate_violation(scene: &NarrationContext<'_, Self>, _at: Time, violation: &Violation) -> String {
        let name = |id: &ProcessId| scene.name(*id);
        match violation {
            Violation::CausallyLaterWriteLost { replica, later, earlier } => first_fitting_text([
                format!(
                    "{} was written later, but {} keeps {}.",
                    later.describe_write(),
                    name(replica),
                    earlier.describe_write()
                ),
                format!("{} keeps the earlier of two writes.", name(replica)),
            ]),
            Violation::StampNotIncreasing { process, .. } => {
                format!("{} gives a later event a stamp that isn't higher.", name(process))
            }
            Violation::VectorOrderNotCausal { lower, higher } => first_fitting_text([
                format!(
                    "{} has a lower stamp than {}, but did not come first.",
                    lower.describe_write(),
                    higher.describe_write()
                ),
                "A write has a lower stamp than another, but did not come first.".to_owned(),
            ]),
            Violation::ConcurrentWriteLost { replica, lost, .. } => first_fitting_text([
                format!("{} is gone at {}, although nobody has replaced it.", lost.describe_write(), name(replica)),
                format!("A write is gone at {}, although nobody has replaced it.", name(replica)),
            ]),
            Violation::HybridStampDrifted { process, .. } => {
                format!("{}'s stamp is too far from the time of day.", name(process))
            }
            Violation::ReplicasDiverged { first, second, key } => {
                format!("{} and {} know the same writes, but differ on {key}.", name(first), name(second))
            }
        }
    }
}

/// Narrates a write that loses or becomes a sibling. A plain overwrite gets no headline.
fn narrate_resolution(me: &str, resolution: &WriteResolution) -> Option<Narration> {
    let came = &resolution.incoming_version;
    let other = resolution.kept_versions.iter().find(|held| held.write_id() != came.write_id())?;
    let (came, other) = (came.describe_write(), other.describe_write());
    if resolution.kept_versions.iter().any(|held| held.write_id() == resolution.incoming_version.write_id()) {
        return Narration::turning_point(first_fitting_text([
            format!("{came} and {other} are concurrent, so {me} keeps both."),
            format!("Two writes are concurrent, so {me} keeps both."),
        ]));
    }
    let winner = resolution.winner()?;
    let wins = match winner.stamp.partial_cmp(&resolution.incoming_version.stamp) {
        Some(Ordering::Greater) => "has the higher stamp",
        Some(_) => "wins the tie between equal stamps",
        None => "arrived first",
    };
    Narration::turning_point(first_fitting_text([
        format!("{} {wins}, so {me} drops {came}.", winner.describe_write()),
        format!("Another write {wins}, so {me} drops this one."),
    ]))
}
