//! Cards for runs with zones: one cell per machine, showing whether it is up and in rotation.

use model::view::{Bar, BarSegment, Cards, Fill};
use sim::Time;

use super::{CardContext, figure, percent_failing, recent};
use crate::Member;

/// The control plane's width in cells, so that its name fits.
const CONTROL_CELLS: u64 = 2;

pub(super) fn cards(context: &CardContext<'_>) -> Cards {
    let (config, client, now) = (&context.load.config, context.client, context.world.now());
    let outage = config.zones.iter().filter_map(|zone| zone.fails_at).min().map_or(Time::ZERO, |at| Time::ZERO + at);
    let answered = 100 - percent_failing(context.metrics.windows_between(outage.min(now), now));
    let figures = vec![
        figure("Machines", client.pool.joined_node_count()),
        figure("In rotation", client.outgoing_calls.routing.nodes_in_rotation.len()),
        figure("% answered so far", answered).with_error_flag(answered < 99),
    ];
    let mut bars: Vec<Bar> = (0..config.zones.len()).map(|zone| cells(context, zone)).collect();
    let failed = percent_failing(recent(&context.metrics.windows)) as u64;
    let segment = |from, to, fill| BarSegment::new(from, to, 100, fill);
    let segments = vec![segment(0, 100 - failed, Fill::Solid), segment(100 - failed, 100, Fill::FaultColour)];
    let value = format!("{failed}% failing");
    bars.push(Bar { title: "Last 2 s".to_owned(), summary: value, segments, capacity_marker: None, is_total: true });
    let mut legend = vec![(Fill::Solid, "serves"), (Fill::FaultColour, "fails requests"), (Fill::FaultOutline, "dead")];
    legend.extend(config.workload.health_check.map(|_| (Fill::Hollow, "alive, but removed")));
    legend.extend(config.control_plane.map(|_| (Fill::Faint, "starting")));
    Cards { figures, bars, legend, ..Cards::default() }
}

fn cells(context: &CardContext<'_>, zone: usize) -> Bar {
    let (config, client) = (&context.load.config, context.client);
    let control = config.control_plane.map(|control| control.node);
    let machines = config.tiers[0].nodes.len().div_ceil(config.zones.len()) as u64;
    let whole = machines + control.map_or(0, |_| CONTROL_CELLS);
    let label = |id| context.names.of(id).to_owned();
    let cell = |id, from, to, fill| BarSegment { label: label(id), ..BarSegment::new(from, to, whole, fill) };
    let (mut segments, mut serving) = (Vec::new(), 0);
    let own = client.pool.nodes.iter().enumerate().filter(|(_, node)| config.zone_of(node.id) == Some(zone));
    for (nth, (index, node)) in (0..).zip(own) {
        let server = context.world.process(node.id).and_then(Member::server);
        let fill = match (server, client.outgoing_calls.routing.nodes_in_rotation.contains(&index)) {
            (Some(server), _) if !node.has_joined && server.spare_ready_at.is_some() => Fill::Faint,
            _ if !node.has_joined => continue,
            (Some(_), true) => Fill::Solid,
            (Some(_), false) => Fill::Hollow,
            (None, true) => Fill::FaultColour,
            (None, false) => Fill::FaultOutline,
        };
        serving += u32::from(fill == Fill::Solid);
        segments.push(cell(node.id, nth, nth + 1, fill));
    }
    if let Some(id) = control.filter(|id| config.zone_of(*id) == Some(zone)) {
        let fill = if context.world.process(id).is_some() { Fill::Hue(1) } else { Fill::FaultOutline };
        segments.push(cell(id, machines, whole, fill));
    }
    Bar { title: config.zones[zone].name.clone(), summary: format!("{serving} serving"), segments, ..Bar::default() }
}
