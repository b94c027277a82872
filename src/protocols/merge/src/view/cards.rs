//! Cards that show each replica's value of the lab's main key.

use model::view::{Card, CardLine, Cards, Emphasis, Figure};
use model::words::Names;
use sim::{ProcessId, World};

use super::state_of;
use crate::command::{LIST, PLACES, STOCK, VISITORS};
use crate::state::{CrdtState, GCounterId};
use crate::{CapacityCheck, Merge};

/// The number of list entries that fit on a card.
const LINES_MAX: usize = 5;

pub(super) fn cards(system: &Merge, names: &Names, world: &World<Merge>) -> Cards {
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
    let card = |id: ProcessId| {
        let (state, name) = (state_of(world, id), names.of(id));
        let card = match subject {
            _ if shows_all => {
                let value = |key| state.read(key).unwrap_or_else(|| "empty".to_owned());
                let lines = [VISITORS, STOCK, LIST]
                    .map(|key| CardLine::new(&[key, ": ", &value(key)].concat(), Emphasis::Plain));
                Card { lines: lines.into(), ..Card::new(name, String::new(), String::new()) }
            }
            LIST => Card { lines: list(state), ..Card::new(&[name, "'s list"].concat(), String::new(), String::new()) },
            VISITORS => {
                let totals = state.per_replica_totals(GCounterId::Visitors);
                let parts: Vec<String> = totals.iter().take(system.replica_names.len()).map(i64::to_string).collect();
                let sum = state.counter_value(GCounterId::Visitors);
                let tone =
                    if sum > truth.counter_value(GCounterId::Visitors) { Emphasis::Error } else { Emphasis::Plain };
                Card { emphasis: tone, ..Card::new(&[name, " counts"].concat(), sum.to_string(), parts.join(" + ")) }
            }
            PLACES => door(system, id, name, state),
            key => {
                let value = state.read(key).unwrap_or_else(|| "nothing".to_owned());
                Card::new(&[key, " at ", name].concat(), value, String::new())
            }
        };
        // Partitions already appear in the picture above the cards.
        Card { fault_label: if world.process(id).is_none() { "crashed" } else { "" }, ..card }
    };
    Cards {
        figures,
        card_rows: vec![(0..system.replica_count()).map(ProcessId).map(card).collect()],
        ..Cards::default()
    }
}

/// Returns the latest entries, padded with empty lines so that the card keeps its height.
fn list(state: &CrdtState) -> Vec<CardLine> {
    let latest = &state.list_entries[state.list_entries.len().saturating_sub(LINES_MAX)..];
    let line = |nth: usize| match latest.get(nth) {
        Some(entry) => CardLine::new(&entry.item, if entry.is_tombstone { Emphasis::Stopped } else { Emphasis::Plain }),
        None => CardLine::new("", Emphasis::Plain),
    };
    (0..latest.len().max(LINES_MAX - 1)).map(line).collect()
}

fn door(system: &Merge, id: ProcessId, name: &str, state: &CrdtState) -> Card {
    let admitted = state.per_replica_totals(GCounterId::PeopleAdmitted)[id.index()];
    let value = match system.config.capacity_check {
        CapacityCheck::OwnEscrowShare => format!("{} free", state.remaining_escrow_share(id, &system.config)),
        CapacityCheck::MergedAdmittedCount => format!("counts {}", state.counter_value(GCounterId::PeopleAdmitted)),
    };
    Card::new(name, value, format!("{admitted} let in"))
}
