//! Why a service's downtime is what it is: how often something failed, and for how long.

use model::headline::NarrationContext;
use model::words::{count_with_noun, with_commas};
use sim::{Event, EventKind, Span, Time, World};

use crate::config::HOUR;
use crate::{Fleet, Note};

/// Adds up the outages of a machine that has just been repaired, or of a shared resource that is back. Cause first.
pub(crate) fn explain(
    ctx: &NarrationContext<'_, Fleet>,
    world: &World<Fleet>,
    recovery: &Event<Fleet>,
) -> Option<Vec<String>> {
    let (layout, who) = (&ctx.protocol.layout, recovery.process?);
    match recovery.kind {
        EventKind::Noted(Note::Repaired { .. }) => {}
        EventKind::Restarted { .. } if layout.shared_resource(who).is_some() => {}
        _ => return None,
    }
    let (mut outages, mut end) = (Vec::new(), recovery.at);
    for action in ctx.past.actions_on(who, recovery.id) {
        match action.kind {
            EventKind::Restarted { .. } => end = action.at,
            EventKind::Crashed { .. } => outages.push((action.at, end)),
            _ => {}
        }
    }
    let changes: Vec<Time> = world.monitor().outage_start_and_end_times.iter_from(0).copied().collect();
    let downtime_within = |&(from, to): &(Time, Time)| {
        let overlap = |pair: &[Time]| pair.get(1).unwrap_or(&to).min(&to).0.saturating_sub(pair[0].max(from).0);
        changes.chunks(2).map(overlap).sum::<u64>()
    };
    let hours = |us: u64| (layout.sim_time_to_modelled_minutes(Span(us)) + HOUR / 2) / HOUR;
    let count = outages.len() as u64;
    let each = hours(outages.iter().map(|(from, to)| to.0 - from.0).sum::<u64>().checked_div(count)?);
    let (all, during) = (downtime_within(&(Time::ZERO, recovery.at)), outages.iter().map(downtime_within).sum::<u64>());
    let duration = |hours| if hours == 0 { "under an hour".to_owned() } else { count_with_noun(hours, "hour") };
    let (name, total) = (ctx.name(who), duration(hours(all)));
    let mut causes = vec![
        format!("{name} has had {}, of {} on average", count_with_noun(count, "outage"), duration(each)),
        match during {
            0 => format!("The service never stopped while {name} was down"),
            _ if during == all => format!("The service has been down for {total}, always while {name} was down"),
            _ if hours(during) == 0 => {
                format!("The service has been down for {total}, only briefly while {name} was down")
            }
            _ => format!("The service has been down for {total}, {} of them while {name} was down", hours(during)),
        },
    ];
    causes.extend(layout.config.prices.map(|prices| {
        let [hour, visit] = [prices.per_downtime_hour, prices.per_technician_visit].map(|it| with_commas(it.into()));
        format!("An hour of downtime costs €{hour}, and a repair ticket €{visit}")
    }));
    Some(causes)
}
