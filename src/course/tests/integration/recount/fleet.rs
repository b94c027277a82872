//! A fleet's downtime and repair tickets.

use registry::ProtocolConfig;

use super::{count, for_each_moment, is_action};

const YEAR_MINUTES: u64 = 365 * 24 * 60;

#[test]
fn downtime_and_repairs_follow_from_the_crashes_and_pauses() {
    for_each_moment("fleet", 30, |moment| {
        let (ProtocolConfig::Fleet(config), nodes) = (&moment.scenario.protocol, &moment.scenario.nodes) else {
            unreachable!()
        };
        let first_shared = nodes.len() - config.shared_resources.len();
        let machines = config.machine_count.map_or(first_shared, |count| count as usize);
        let is_room =
            |node: &usize| format!("{:?}", config.shared_resources[node - first_shared].shared_by).contains("Room");
        let (rooms, common): (Vec<_>, Vec<_>) = (first_shared..nodes.len()).partition(is_room);
        let used = config.initial_room_count.map_or(rooms.len(), |count| count as usize);
        let mut room_of: Vec<_> = (0..machines).map(|nth| nth.checked_rem(used).map(|nth| rooms[nth])).collect();
        let (now, end, all_minutes) =
            (moment.run.cursor_time(), moment.scenario.until.0, u64::from(config.simulated_years) * YEAR_MINUTES);
        let (needed, has_spares) =
            (config.required_machines.required_count(machines), config.required_machines.required_count(3) == 1);
        let failover = u64::from(config.failover_minutes) * end / all_minutes;

        let (mut is_up, mut active, mut waited, mut down) = (vec![true; nodes.len()], 0, 0, 0);
        let next_times = moment.events.iter().skip(1).map(|event| event.at).chain([now]);
        for (event, next) in moment.events.iter().zip(next_times) {
            for (verb, state) in [("crash", false), ("pause", false), ("restart", true), ("resume", true)] {
                if let Some(who) = event.process.filter(|who| is_action(event, verb) && who.index() < nodes.len()) {
                    is_up[who.index()] = state;
                }
            }
            if let Some((machine, room)) =
                event.text.split_once(" moves ").and_then(|(_, rest)| rest.split_once(" to "))
            {
                let index = |name| nodes.iter().position(|node| node == name);
                room_of[index(machine).unwrap()] = index(room);
            }
            let runs =
                |machine: &usize| common.iter().chain(&room_of[*machine]).chain([machine]).all(|node| is_up[*node]);
            let (running, span) = ((0..machines).filter(runs).collect::<Vec<_>>(), next.since(event.at).0);
            if running.len() < needed {
                (down, waited) = (down + span, 0);
            } else if !has_spares || running.contains(&active) {
                waited = 0;
            } else if waited + span < failover {
                (down, waited) = (down + span, waited + span);
            } else {
                (down, waited, active) = (down + failover - waited, 0, running[0]);
            }
        }

        let elapsed = (now.0 * all_minutes / end).max(YEAR_MINUTES);
        let repairs =
            count(moment.events.iter().filter(|it| is_action(it, "restart") && it.process.unwrap().index() < machines))
                .unsigned_abs();
        let suffix = if config.simulated_years == 1 { "" } else { " a year" };
        for (name, sixtieths) in [("Hours down", down * all_minutes / end), ("Call-outs", repairs * 60)] {
            let (shown, exact) = (moment.figure(&[name, suffix].concat()).unwrap(), sixtieths * YEAR_MINUTES / elapsed);
            assert!(
                (shown.unsigned_abs() * 60).abs_diff(exact) <= 32,
                "{name}: {shown}, not {exact}/60, in {}",
                moment.place
            );
        }
    });
}
