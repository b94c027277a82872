//! Checks a register of unique values in O(n log n), following Gibbons & Korach, *Testing shared memories* (SIAM J.
//! Computing 26, 1997, theorem 4.1 and section 4.2).
//!
//! With unique values, each read identifies its write. A write and its reads form a *cluster*. If a cluster's first
//! response precedes its last invocation, the register must hold its value in between, which is a *forward zone*.
//! Otherwise all its operations overlap in a *backward zone*, and can take effect at any single point of it.
//!
//! The history is linearizable if and only if no read returns before its write is invoked, no two forward zones
//! overlap, and no forward zone contains a backward zone.

use crate::history::hash::FastMap;
use crate::history::op::{Call, Response, SearchItem, Value};

/// Returns whether the items are linearizable, or `None` unless they are plain reads and writes of unique values.
///
/// The items must be pruned, so that every remaining pending write is known to have taken effect.
pub(crate) fn check(items: &[SearchItem]) -> Option<bool> {
    if items.iter().any(|item| !matches!(item.call, Call::Read | Call::Write(_))) {
        return None;
    }
    let mut clusters = Clusters::from_writes(items)?;
    for item in items {
        let Some(Response::Found(value)) = item.response else { continue };
        let Some(cluster) = clusters.get(value) else { return Some(false) };
        if item.deadline + 1 < cluster.write_invoked {
            return Some(false);
        }
        cluster.add(item);
    }
    Some(clusters.have_compatible_zones())
}

/// A write and the reads that saw it. Positions are shifted by one, so that the initial value can have position 0.
#[derive(Clone, Copy, Debug)]
struct Cluster {
    write_invoked: u32,
    first_response: u32,
    last_invocation: u32,
}

impl Cluster {
    fn add(&mut self, item: &SearchItem) {
        self.first_response = self.first_response.min(item.deadline.saturating_add(1));
        self.last_invocation = self.last_invocation.max(item.invoked + 1);
    }
}

struct Clusters {
    all: Vec<Cluster>,
    index_by_value: FastMap<u32, usize>,
}

impl Clusters {
    /// Returns `None` if a value is written twice.
    fn from_writes(items: &[SearchItem]) -> Option<Self> {
        // Treat the initial nil as a write that precedes everything.
        let mut clusters = Self { all: Vec::new(), index_by_value: FastMap::default() };
        let initial = Cluster { write_invoked: 0, first_response: 0, last_invocation: 0 };
        clusters.all.push(initial);
        clusters.index_by_value.insert(Value::NIL.0, 0);
        for item in items {
            let Call::Write(value) = item.call else { continue };
            if clusters.index_by_value.insert(value.0, clusters.all.len()).is_some() {
                return None;
            }
            let invoked = item.invoked + 1;
            clusters.all.push(Cluster {
                write_invoked: invoked,
                first_response: item.deadline.saturating_add(1),
                last_invocation: invoked,
            });
        }
        Some(clusters)
    }

    fn get(&mut self, value: Value) -> Option<&mut Cluster> {
        self.all.get_mut(*self.index_by_value.get(&value.0)?)
    }

    fn have_compatible_zones(&self) -> bool {
        let is_forward = |cluster: &&Cluster| cluster.first_response < cluster.last_invocation;
        let mut forward_zones: Vec<(u32, u32)> = self
            .all
            .iter()
            .filter(is_forward)
            .map(|cluster| (cluster.first_response, cluster.last_invocation))
            .collect();
        forward_zones.sort_unstable();
        let overlaps = |(_, end): (u32, u32), (next_start, _): (u32, u32)| next_start < end;
        if forward_zones.windows(2).any(|pair| overlaps(pair[0], pair[1])) {
            return false;
        }
        let is_inside_forward_zone = |cluster: &Cluster| {
            let earlier_count = forward_zones.partition_point(|&(start, _)| start < cluster.last_invocation);
            forward_zones[..earlier_count].last().is_some_and(|&(_, end)| cluster.first_response < end)
        };
        // The first cluster is that of the initial value, which precedes every zone.
        !self.all.iter().skip(1).filter(|cluster| !is_forward(cluster)).any(is_inside_forward_zone)
    }
}
