//! The lesson's upcoming actions, shown on the timeline so that they surprise nobody and can be skipped.

use maud::{Markup, html};
use model::Op;
use model::scenario::Scheduled;
use reactive_graph::prelude::*;
use sim::{Action, By, ProcessId, Target, Time};

use super::guess;
use crate::dom::number::Percent;
use crate::lab::snapshot::SETUP_ENDS_AT;
use crate::lab::state::LabState;
use crate::lab::viewport::TimelineScale;

/// The width of a character, in px.
const CHAR_WIDTH: f32 = 6.4;
/// The width of a button that says only "skip".
const SKIP_BUTTON_WIDTH: f32 = 40.0;

/// Returns an action's label, if it changes what the reader sees.
const fn action_label(action: &Action<Op>) -> Option<&'static str> {
    Some(match action {
        Action::Partition { .. } | Action::PartitionOneWay { .. } | Action::Isolate(_) | Action::Cut { .. } => "cut",
        Action::Heal { .. } | Action::HealAll | Action::Shape { change: None, .. } | Action::Slow { times: 0, .. } => {
            "heal"
        }
        Action::Crash(_) | Action::CrashTorn { .. } => "crash",
        Action::Restart(_) => "restart",
        Action::Pause(_) => "pause",
        Action::Resume(_) => "resume",
        Action::Slow { .. } => "slow",
        Action::Shape { .. } => "bad link",
        Action::Wipe(_) => "wipe",
        Action::DropMessage(_) => "drop",
        Action::DelayMessage { .. } => "delay",
        Action::DuplicateMessage(_) => "duplicate",
        Action::SetClock { .. } => "clock",
        Action::SetFsync { .. } => "fsync",
        Action::Expire { .. } => "timeout",
        Action::Request { .. } => return None,
    })
}

/// Returns the time of the lesson's last scripted action.
#[must_use]
pub(super) fn last_scripted_time(state: &LabState) -> Time {
    state.with_script(|script| {
        let acts = script.iter().filter(|act| act.by == By::Lesson && action_label(&act.action).is_some());
        acts.map(|act| act.at).max().unwrap_or_default()
    })
}

/// Returns the lesson's actions after `now`, with one combined label for each time. Those that only set the scene are
/// left out, as are the outages of servers that have nothing to do.
fn upcoming_actions(script: &[Scheduled], now: Time, is_unused: &dyn Fn(ProcessId) -> bool) -> Vec<(Time, String)> {
    let mut all: Vec<(Time, Vec<&str>)> = Vec::new();
    let is_left_out = |act: &Scheduled| match act.action {
        Action::Crash(_) if act.at <= SETUP_ENDS_AT => true,
        Action::Crash(Target::Process(id)) | Action::Restart(Target::Process(id)) => is_unused(id),
        _ => false,
    };
    for act in script.iter().filter(|act| act.by == By::Lesson && act.at > now && !is_left_out(act)) {
        let Some(word) = action_label(&act.action) else { continue };
        match all.last_mut().filter(|last| last.0 == act.at) {
            Some((_, words)) => {
                words.push(word);
                words.dedup();
            }
            None => all.push((act.at, vec![word])),
        }
    }
    all.into_iter().map(|(at, words)| (at, words.join(", "))).collect()
}

fn upcoming_actions_in_lab(state: &LabState, now: Time) -> Vec<(Time, String)> {
    let snapshot = state.snapshot.get();
    state.with_script(|script| upcoming_actions(script, now, &|id| snapshot.is_unused(id)))
}

/// Returns the time of the lesson's next scripted action.
#[must_use]
pub(super) fn next_scripted_time(state: &LabState, now: Time) -> Option<Time> {
    upcoming_actions_in_lab(state, now).first().map(|act| act.0)
}

/// Draws the upcoming actions, with labels only after `words_to`. Pressing one removes it from the run.
#[must_use]
pub(super) fn draw_upcoming_actions(state: &LabState, scale: TimelineScale, now: Time, words_to: f32) -> Markup {
    let live = state.is_live();
    let mut free_from = words_to;
    let all = upcoming_actions_in_lab(state, now);
    html! {
        @for (at, said) in all.iter().filter(|(at, _)| *at <= scale.end) {
            // If the label doesn't fit, show only the word that skips the action.
            @let (x, whole) = (scale.x_px(*at), said.len() as f32 * CHAR_WIDTH + 48.0);
            @let fits = |x: f32, room: f32| x > free_from && x + room <= scale.width_px && !guess::overlaps_guess(state, scale, x, x + room - 12.0);
            @let (text, left, room) = if fits(x, whole) { (&**said, x, whole) } else { ("", if x + SKIP_BUTTON_WIDTH > scale.width_px { x - SKIP_BUTTON_WIDTH } else { x }, SKIP_BUTTON_WIDTH) };
            line.line-coming x1=(scale.x_percent(*at)) x2=(scale.x_percent(*at)) y1=(if x > free_from { 4 } else { 18 }) y2="45" aria-hidden="true" {}
            @if fits(left, room) {
                ({ free_from = left + room; html! {} })
                foreignObject x=(Percent(left / scale.width_px)) y="-2" width=(room as u32) height="24" {
                    button.coming type="button" data-do="take-out" data-us=(at.0) disabled[!live]
                        title="The lesson will do this. Press to skip it."
                        aria-label={ @if text.is_empty() { "skip " (said) } @else { (said) " (skip)" } " at " (at.0 / 1_000) " ms" } { @if text.is_empty() { u { "skip" } } @else { (text) " (" u { "skip" } ")" } }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::testing::ms;

    #[test]
    fn each_moment_ahead_is_named_once() {
        let act = |at, by, action| Scheduled { at: ms(at), by, action };
        let crash = |id: u8| Action::Crash(ProcessId(id).into());
        let script = [
            act(1, By::Lesson, crash(0)),
            act(5, By::Lesson, crash(1)),
            act(5, By::Lesson, crash(2)),
            act(6, By::Reader, crash(0)),
            act(7, By::Lesson, Action::HealAll),
            act(8, By::Lesson, Action::Request { to: ProcessId(3).into(), op: Op::Get { key: "x".to_owned() } }),
        ];
        let expected = [(ms(5), "crash".to_owned()), (ms(7), "heal".to_owned())];
        assert_eq!(upcoming_actions(&script, ms(1), &|_| false), expected);
        assert_eq!(upcoming_actions(&script, Time::ZERO, &|_| false), expected, "the first crash only sets the scene");
        assert_eq!(upcoming_actions(&script, ms(1), &|id| id.0 > 0), expected[1..], "unused servers don't matter");
    }
}
