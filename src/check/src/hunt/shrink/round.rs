//! Rounds the amounts of a counterexample's faults, so that it reads `34 %` and not `34.6867 %`.

use model::Op;
use registry::Scenario;
use sim::{Action, ClockChange, Latency};

/// Rounds the amounts of each action to two significant digits, or up to four if `still_fails` requires them.
pub fn round_amounts(scenario: &mut Scenario, still_fails: &mut dyn FnMut(&Scenario) -> bool) {
    for index in 0..scenario.script.len() {
        for digits in 2..=4 {
            let mut candidate = scenario.clone();
            round_action(&mut candidate.script[index].action, digits);
            if candidate.script == scenario.script || still_fails(&candidate) {
                *scenario = candidate;
                break;
            }
        }
    }
}

fn round_action(action: &mut Action<Op>, digits: u32) {
    match action {
        Action::DelayMessage { delay, .. } => round(&mut delay.0, digits),
        Action::SetClock { change: ClockChange::Step(us), .. } => round(us, digits),
        Action::SetClock { change: ClockChange::Drift(ppm), .. } => round(ppm, digits),
        Action::Shape { change: Some(change), .. } => {
            for share in [&mut change.loss, &mut change.duplication, &mut change.reordering].into_iter().flatten() {
                round(&mut share.0, digits);
            }
            if let Some(Latency::Uniform(min, max) | Latency::LongTail { usual: min, most: max }) = &mut change.latency
            {
                round(&mut min.0, digits);
                round(&mut max.0, digits);
            }
        }
        _ => {}
    }
}

/// Rounds towards zero, so that a fault stays within the bounds that it was drawn from.
fn round<T: Copy + TryInto<i64> + TryFrom<i64>>(amount: &mut T, digits: u32) {
    let Ok(exact): Result<i64, _> = (*amount).try_into() else { return };
    let exact_digits = exact.unsigned_abs().max(1).ilog10() + 1;
    let dropped_digits = exact_digits.saturating_sub(digits);
    let unit = 10_i64.pow(dropped_digits);
    *amount = T::try_from(exact / unit * unit).unwrap_or(*amount);
}
