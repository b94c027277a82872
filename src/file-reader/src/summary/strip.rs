//! Builds the overview strip, whose size is bounded however long the history is.

use labs::file_reader_report::Strip;

/// If there are more processes than this, they share lanes.
const LANES_MAX: usize = 8;
/// The strip's horizontal resolution.
const WIDTH: u64 = 1_000;

/// The extent of an operation or a transaction, as positions in the history.
pub(super) struct Interval {
    pub(super) process: usize,
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) is_write: bool,
}

/// Scales `intervals`, which must be sorted by `from`, and merges those that touch.
pub(super) fn build_strip(intervals: &[Interval], processes: &[String]) -> Strip {
    // Use the same order as the enlarged view: `C2` before `C10`.
    let mut sorted_names: Vec<_> = processes.iter().map(|name| (name.len(), name)).collect();
    sorted_names.sort_unstable();
    let lane_index = |name: &String| sorted_names.partition_point(|other| *other < (name.len(), name)) % LANES_MAX;

    let last_position = intervals.iter().map(|interval| interval.to).max().unwrap_or(0).max(1);
    let scale = |position: u32| {
        let x = u64::from(position) * WIDTH / u64::from(last_position);
        u32::try_from(x).expect("x is at most WIDTH")
    };

    let mut lanes = vec![[Vec::new(), Vec::new()]; processes.len().min(LANES_MAX)];
    for interval in intervals {
        let [reads, writes] = &mut lanes[lane_index(&processes[interval.process])];
        let marks: &mut Vec<(u32, u32)> = if interval.is_write { writes } else { reads };
        let from = scale(interval.from);
        let to = scale(interval.to).max(from + 1);
        match marks.last_mut() {
            Some((_, end)) if *end >= from => *end = to.max(*end),
            _ => marks.push((from, to)),
        }
    }
    Strip { last_position, lanes }
}
