//! Helpers for taking and reporting measurements.

use std::time::Duration;

use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;
use crate::timing::format_duration;

/// One line of text for each goal that a benchmark missed.
pub(super) type MissedGoals = Vec<String>;

/// The scripts in `tests/browser/bench` print the same prefix.
pub(super) const MISSED_GOAL_PREFIX: &str = "misses its goal: ";

/// Prints a duration, and returns a message if it exceeds its goal.
pub(super) fn report_duration(label: &str, duration: Duration, goal: Option<Duration>) -> Option<String> {
    println!("{label:<64} {:>12}", format_duration(duration));
    let goal = goal.filter(|&goal| duration > goal)?;
    Some(format!("{label}: {}, but the goal is {}", format_duration(duration), format_duration(goal)))
}

/// Runs the other simulator that `--beside` names, and returns the time it reports.
pub(super) fn measure_baseline_ms(project: &Project, command: &str) -> Result<f64> {
    let output = shell::run_captured(project.command("sh").args(["-c", command]))?;
    let ms = output.split_whitespace().next().and_then(|word| word.parse().ok());
    ms.ok_or_else(|| Error::new(format!("`{command}` must print milliseconds, but printed `{}`", output.trim())))
}

/// Returns the middle sample, or the larger of the middle two. Panics if there are no samples.
pub(super) fn median(mut samples: Vec<f64>) -> f64 {
    samples.sort_by(f64::total_cmp);
    samples[samples.len() / 2]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_goal_is_missed_only_when_it_is_exceeded() {
        let minutes = Duration::from_mins;
        assert_eq!(report_duration("text", minutes(4), Some(minutes(4))), None);
        assert_eq!(report_duration("site", minutes(9), None), None);
        let missed = report_duration("labs", minutes(9), Some(minutes(8)));
        assert_eq!(missed.as_deref(), Some("labs: 9 min 00 s, but the goal is 8 min 00 s"));
    }
}
