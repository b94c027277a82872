//! A whole history in a few lanes, however long it is.

use labs::file_report::Strip;

/// The most lanes. Further processes share them.
const LANES_MAX: usize = 8;
/// How finely it is drawn.
const WIDTH: u64 = 1_000;

/// An operation or a transaction, between two places.
pub(super) struct Span {
    pub(super) process: usize,
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) writes: bool,
}

/// The strip of spans that are in the order of their beginnings.
pub(super) fn strip(spans: &[Span], processes: &[String]) -> Strip {
    // As the enlarged lanes stand: `C2` before `C10`.
    let mut names: Vec<_> = processes.iter().map(|name| (name.len(), name)).collect();
    names.sort_unstable();
    let lane = |name: &String| names.partition_point(|other| *other < (name.len(), name)) % LANES_MAX;
    let places = spans.iter().map(|span| span.to).max().unwrap_or(0).max(1);
    let at = |place: u32| u32::try_from(u64::from(place) * WIDTH / u64::from(places)).expect("it is at most WIDTH");
    let mut lanes = vec![[Vec::new(), Vec::new()]; processes.len().min(LANES_MAX)];
    for span in spans {
        let marks: &mut Vec<(u32, u32)> = &mut lanes[lane(&processes[span.process])][usize::from(span.writes)];
        let (from, to) = (at(span.from), at(span.to).max(at(span.from) + 1));
        match marks.last_mut() {
            Some((_, end)) if *end >= from => *end = to.max(*end),
            _ => marks.push((from, to)),
        }
    }
    Strip { places, lanes }
}
