//! The figures and the bill, above one timeline for each machine and one for the service.

use model::view::{Bar, BarSegment, Card, Cards, Figure, Fill};
use model::words::{Names, with_commas};
use sim::{ProcessId, Time, World};

use crate::config::{DAY, HOUR, YEAR};
use crate::invariants::MachineStatus;
use crate::{Fleet, FleetLayout, InvariantMonitor, Prices};

const MACHINE_BARS_MAX: usize = 10;

pub(crate) fn cards(layout: &FleetLayout, names: &Names, world: &World<Fleet>) -> Cards {
    let now = world.now();
    let report = Report { layout, monitor: world.monitor().advanced_to(now), now };
    let mut cards = Cards { figures: report.figures(), ..Cards::default() };
    if let Some(prices) = &layout.config.prices {
        let items = report.bill(prices);
        cards.figures.push(figure("€ a year", items.iter().map(|(_, euros)| euros).sum()));
        cards
            .card_rows
            .push(items.map(|(what, euros)| Card::new(what, with_commas(euros) + " €", String::new())).into());
    }
    let machines = (0..).map(ProcessId).take(layout.machine_count.min(MACHINE_BARS_MAX));
    cards.bars.extend(machines.map(|id| report.machine(id, names)));
    let resources = layout.config.shared_resources.len();
    cards.reserved_bar_rows = (layout.node_names.len() - resources).min(MACHINE_BARS_MAX) - cards.bars.len();
    cards.bars.push(report.service());
    cards.legend = vec![(Fill::Faint, "up"), (Fill::FaultColour, "down")];
    if resources > 0 {
        let label =
            if layout.room_ids.len() == resources { "off: its room has no power" } else { "off: a shared outage" };
        cards.legend.push((Fill::Solid, label));
    }
    cards
}

fn figure(name: &str, value: u64) -> Figure {
    Figure::new(name, i64::try_from(value).unwrap_or(i64::MAX))
}

/// The statistics of a run up to `now`.
struct Report<'a> {
    layout: &'a FleetLayout,
    monitor: InvariantMonitor,
    now: Time,
}

impl Report<'_> {
    /// Returns the yearly average of `sum` in multiples of `unit`, rounded. The first year is not extrapolated.
    fn yearly(&self, sum: u64, unit: u64) -> u64 {
        let divisor = u128::from(self.minutes().max(YEAR)) * u128::from(unit);
        u64::try_from((u128::from(sum) * u128::from(YEAR) + divisor / 2) / divisor).unwrap_or(u64::MAX)
    }

    fn minutes(&self) -> u64 {
        self.layout.sim_time_to_modelled_minutes(self.now.since(Time::ZERO))
    }

    fn minutes_down(&self) -> u64 {
        self.layout.sim_time_to_modelled_minutes(self.monitor.total_downtime(self.now))
    }

    fn figures(&self) -> Vec<Figure> {
        let (passed, unit, down, call_outs) = match self.layout.config.simulated_years {
            1 => ("Days", DAY, "Hours down", "Call-outs"),
            _ => ("Years", YEAR, "Hours down a year", "Call-outs a year"),
        };
        let mut figures = vec![
            figure(passed, self.minutes() / unit),
            figure(down, self.yearly(self.minutes_down(), HOUR)),
            figure(call_outs, self.yearly(self.monitor.technician_visits, 1)),
        ];
        // Drop the first figure to make space for the bill.
        figures.drain(..usize::from(self.layout.config.prices.is_some()));
        figures
    }

    /// Machines are billed for the elapsed time, and rooms for the time they were occupied.
    fn bill(&self, prices: &Prices) -> [(&'static str, u64); 3] {
        let rent = self.layout.machine_count as u64 * u64::from(prices.per_machine_year) * self.minutes()
            + u64::from(prices.per_extra_room_year)
                * self.layout.sim_time_to_modelled_minutes(self.monitor.billable_extra_room_time(self.now));
        [
            ("Hardware", self.yearly(rent, YEAR)),
            ("Call-outs", self.yearly(self.monitor.technician_visits * u64::from(prices.per_technician_visit), 1)),
            ("Downtime", self.yearly(self.minutes_down() * u64::from(prices.per_downtime_hour), HOUR)),
        ]
    }

    /// Draws the past with its outages, each lasting until the next change, and the future as an outline.
    fn timeline(&self, changes: impl Iterator<Item = (Time, Option<Fill>)>) -> Vec<BarSegment> {
        let segment = |from: Time, to: Time, fill| BarSegment::new(from.0, to.0, self.layout.run_end.0, fill);
        let (mut segments, mut open) = (vec![segment(Time::ZERO, self.now, Fill::Faint)], None);
        segments.extend((self.now < self.layout.run_end).then(|| segment(self.now, self.layout.run_end, Fill::Hollow)));
        for (at, fill) in changes.chain([(self.now, None)]) {
            segments.extend(open.map(|(from, fill)| segment(from, at, fill)));
            open = fill.map(|fill| (at, fill));
        }
        segments
    }

    fn machine(&self, id: ProcessId, names: &Names) -> Bar {
        let appearance = |status| match status {
            MachineStatus::Running => ("up", None),
            MachineStatus::Failed => ("down", Some(Fill::FaultColour)),
            MachineStatus::Paused => ("paused", Some(Fill::FaultColour)),
            MachineStatus::DependencyDown => ("off", Some(Fill::Solid)),
        };
        let changes =
            self.monitor.status_history[id.index()].iter_from(0).map(|&(at, status)| (at, appearance(status).1));
        let room =
            self.monitor.machine_rooms[id.index()].map_or_else(String::new, |room| [" in ", names.of(room)].concat());
        let summary = appearance(self.monitor.machine_status(id.index())).0.to_owned();
        Bar { title: [names.of(id), &room].concat(), summary, segments: self.timeline(changes), ..Bar::default() }
    }

    fn service(&self) -> Bar {
        let fills = [Some(Fill::FaultColour), None].into_iter().cycle();
        let segments = self.timeline(self.monitor.outage_start_and_end_times.iter_from(0).copied().zip(fills));
        let value = if self.monitor.is_service_down() { "down" } else { "up" }.to_owned();
        Bar { title: "Service".to_owned(), summary: value, segments, capacity_marker: None, is_total: true }
    }
}
