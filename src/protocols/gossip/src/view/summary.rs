//! The figures, and the cluster's state in words.

use model::view::{Figure, Summary, SummaryItem};
use model::words::{Names, count_with_noun};
use sim::{ProcessId, World};

use super::clusters;
use crate::Gossip;

pub(super) fn summary(system: &Gossip, names: &Names, world: &World<Gossip>) -> Summary {
    let (stats, clusters) = (&world.monitor().stats, clusters(system, world));
    let accused: Vec<ProcessId> =
        system.node_ids().filter(|id| stats.wrongly_accused_by[id.index()].is_some()).collect();
    let wrong = Figure::new("Healthy nodes declared dead", count(accused.len())).with_error_flag(!accused.is_empty());
    let rate =
        Figure { is_noisy: true, ..Figure::new("Packets a second per node", stats.packet_rate(world.now()).into()) };
    // Three figures have to fit a phone.
    let short = |label, figure| Figure { label: Some(label), ..figure };
    let figures = if system.has_scripted_crash || stats.crash().is_some() {
        let unaware = stats.count_unaware();
        let taken = stats.crash().map_or(0, |crash| crash.known_at.unwrap_or(world.now()).since(crash.at).0);
        let seconds = Figure::new("Seconds to find out", taken.div_ceil(1_000_000).cast_signed());
        vec![
            if system.config.busy_node.is_some() {
                short("Wrongly dead", wrong)
            } else {
                short("Packets/s per node", rate)
            },
            short("Not yet sure", Figure::new("Unaware of the crash", unaware.into())),
            if stats.crash().is_some_and(|crash| crash.known_at.is_none()) {
                short("Seconds so far", seconds)
            } else {
                seconds
            },
        ]
    } else if system.config.busy_node.is_some() {
        vec![Figure::new("Nodes crashed", stats.ever_crashed.len().into()), wrong]
    } else {
        let clusters = Figure::new("Clusters", count(clusters.len())).with_error_flag(clusters.len() > 1);
        vec![clusters, short("Wrongly declared dead so far", wrong)]
    };
    let cluster = |members: &Vec<ProcessId>| {
        SummaryItem::new("A cluster of", count_with_noun(members.len() as u64, "node"), names.join_with_and(members))
    };
    let mut items: Vec<SummaryItem> = clusters.iter().map(cluster).collect();
    if !accused.is_empty() {
        items.push(SummaryItem::new("Wrongly declared dead:", names.join_with_and(&accused), String::new()));
    }
    Summary { figures, items }
}

fn count(nodes: usize) -> i64 {
    i64::from(nodes as u32)
}
