//! The figures, and a summary of each replica's value of the lab's main key.

use model::view::{Emphasis, Figure, Summary, SummaryItem, SummaryLine};
use model::words::Names;
use sim::{ProcessId, World};

use super::state_of;
use crate::state::{CrdtState, GCounterId, LIST, PLACES, STOCK, VISITORS};
use crate::{CapacityCheck, Merge};

pub(super) fn summary(system: &Merge, names: &Names, world: &World<Merge>) -> Summary {
    let (truth, subject) = (&world.monitor().ground_truth, system.subject.as_str());
    // Clients that generate their own operations change every kind of value.
    let shows_all = system.clients.iter().any(|client| client.op_interval.is_some());
    let mut figures = Vec::new();
    if subject == VISITORS || shows_all {
        figures.push(Figure::new("Really came", truth.counter_value(GCounterId::Visitors)));
    }
    if subject == STOCK || shows_all {
        let stock = truth.counter_value(GCounterId::StockAdded) - truth.counter_value(GCounterId::StockTaken);
        figures.push(Figure::new("Really in stock", stock));
    }
    if subject == PLACES || (shows_all && !system.config.initial_escrow_shares.is_empty()) {
        let inside = truth.counter_value(GCounterId::PeopleAdmitted);
        figures.push(Figure::new("Inside", inside).with_error_flag(inside > system.config.total_capacity()));
        figures.push(Figure::new("Turned away", truth.rejected_admissions));
    }
    let item = |id: ProcessId| {
        let (state, name) = (state_of(world, id), names.of(id));
        let item = match subject {
            _ if shows_all => {
                let value = |key| state.read(key).unwrap_or_else(|| "empty".to_owned());
                let lines = [VISITORS, STOCK, LIST]
                    .map(|key| SummaryLine::new(&[key, ": ", &value(key)].concat(), Emphasis::Plain));
                SummaryItem { lines: lines.into(), ..SummaryItem::new(name, String::new(), String::new()) }
            }
            LIST => SummaryItem {
                lines: list(state),
                ..SummaryItem::new(&[name, "'s list"].concat(), String::new(), String::new())
            },
            VISITORS => {
                let totals = state.per_replica_totals(GCounterId::Visitors);
                let parts: Vec<String> = totals.iter().take(system.replica_names.len()).map(i64::to_string).collect();
                let sum = state.counter_value(GCounterId::Visitors);
                let tone =
                    if sum > truth.counter_value(GCounterId::Visitors) { Emphasis::Error } else { Emphasis::Plain };
                SummaryItem {
                    emphasis: tone,
                    ..SummaryItem::new(&[name, " counts"].concat(), sum.to_string(), parts.join(" + "))
                }
            }
            PLACES => door(system, id, name, state),
            key => {
                let value = state.read(key).unwrap_or_else(|| "nothing".to_owned());
                SummaryItem::new(&[key, " at ", name].concat(), value, String::new())
            }
        };
        item.with_fault_label_of(world, id)
    };
    Summary { figures, items: (0..system.replica_count()).map(ProcessId).map(item).collect() }
}

fn list(state: &CrdtState) -> Vec<SummaryLine> {
    let emphasis = |is_tombstone| if is_tombstone { Emphasis::Stopped } else { Emphasis::Plain };
    state.list_entries.iter().map(|entry| SummaryLine::new(&entry.item, emphasis(entry.is_tombstone))).collect()
}

fn door(system: &Merge, id: ProcessId, name: &str, state: &CrdtState) -> SummaryItem {
    let admitted = state.per_replica_totals(GCounterId::PeopleAdmitted)[id.index()];
    let value = match system.config.capacity_check {
        CapacityCheck::OwnEscrowShare => format!("{} free", state.remaining_escrow_share(id, &system.config)),
        CapacityCheck::MergedAdmittedCount => format!("counts {}", state.counter_value(GCounterId::PeopleAdmitted)),
    };
    SummaryItem::new(name, value, format!("{admitted} let in"))
}
