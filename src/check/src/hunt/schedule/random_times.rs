//! Fault schedules for a protocol that is always busy, so that a fault at any time has something to hit.

use model::Op;
use model::scenario::Scheduled;
use sim::{Action, Initiator, KeyedRng, Span, Time};

use super::fault::{FaultGenerator, heal_all};
use super::params::ScheduleParams;
use crate::hunt::mix::FaultKind;
use crate::hunt::rng::RngStream;

/// One in this many faults lasts until the quiet period.
const UNHEALED_ONE_IN: u64 = 8;
/// The longest delay for a fault that is meant to overlap the previous one.
const FOLLOW_UP_DELAY_MAX: Span = Span::from_millis(100);

pub(super) fn generate(seed: u64, params: &ScheduleParams) -> Vec<Scheduled> {
    let source = KeyedRng::new(seed);
    let mut rng = RngStream::new(source, 0);
    let mix = params.mix.random_subset(&mut rng);
    let fault_count = rng.in_range(u64::from(params.faults_max.min(1)), u64::from(params.faults_max));
    // Reserve space for the actions that start the quiet period.
    let all_kinds: Vec<FaultKind> = FaultKind::all().collect();
    let actions_max = params.actions_max.saturating_sub(heal_all(params, &all_kinds).len());

    let mut script = Vec::new();
    let mut used_kinds = Vec::new();
    let mut previous_start = Time::ZERO;
    for stream in 1..=fault_count {
        let mut rng = RngStream::new(source, stream);
        let Some(kind) = mix.pick(&mut rng) else { break };
        // Some faults closely follow the previous one, because protocols tend to break where faults overlap.
        let soon = previous_start + Span(rng.in_range(0, FOLLOW_UP_DELAY_MAX.0));
        let start = if rng.one_in(4) { soon } else { Time(rng.below(params.quiet_from.0)) };
        if start >= params.quiet_from {
            continue;
        }
        let fault = FaultGenerator { params, rng: &mut rng }.generate(kind);
        if script.len() + fault.inject.len() + fault.heal.len() > actions_max {
            break;
        }
        append(&mut script, start, fault.inject);
        let end = start + rng.fault_duration();
        if !rng.one_in(UNHEALED_ONE_IN) && end < params.quiet_from {
            append(&mut script, end, fault.heal);
        }
        previous_start = start;
        used_kinds.push(kind);
    }
    append(&mut script, params.quiet_from, heal_all(params, &used_kinds));
    script.sort_by_key(|scheduled| scheduled.at);
    script
}

fn append(script: &mut Vec<Scheduled>, at: Time, actions: Vec<Action<Op>>) {
    script.extend(actions.into_iter().map(|action| Scheduled { at, by: Initiator::Lesson, action }));
}
