//! Tables that the search computes once, so that it can look ahead cheaply: the values that operations require, and
//! the writes that could supply them.

use crate::history::hash::FastMap;
use crate::history::model::{Model, State};
use crate::history::op::{SearchItem, Value};

pub(super) struct Lookahead {
    /// Sorted by deadline.
    pub(super) requirements: Vec<Requirement>,
    /// One entry per distinct required value.
    pub(super) writers: Vec<Writers>,
    /// For each completed item, the earliest deadline of any blind write from that item on.
    pub(super) next_overwrite: Vec<u32>,
    /// For each completed item, the number of completed items invoked before its deadline.
    pub(super) invoked_before_deadline: Vec<u32>,
    pub(super) has_blind_writes: bool,
}

/// A completed item that must find a particular value.
pub(super) struct Requirement {
    pub(super) item: u32,
    pub(super) value: Value,
    /// An index into [`Lookahead::writers`].
    pub(super) writers: u32,
}

/// The operations that write a value, or a prefix that appends could extend to it.
#[derive(Default)]
pub(super) struct Writers {
    pub(super) completed: Vec<u32>,
    pub(super) pending_classes: Vec<u32>,
}

impl Lookahead {
    /// `items` must start with the completed ones, in invocation order.
    pub(super) fn new<M: Model>(
        model: &M,
        items: &[SearchItem],
        completed_count: usize,
        pending_classes: &[Vec<u32>],
    ) -> Self {
        let completed = &items[..completed_count];

        // Collect the required values, and give each distinct one a slot in `writers`.
        let mut requirements = Vec::new();
        let mut writers: Vec<Writers> = Vec::new();
        let mut slot_by_value = FastMap::default();
        for (item, index) in completed.iter().zip(0..) {
            let Some(value) = model.required_value(item) else { continue };
            let slot = *slot_by_value.entry(value.0).or_insert(writers.len());
            if slot == writers.len() {
                writers.push(Writers::default());
            }
            requirements.push(Requirement { item: index, value, writers: u32::try_from(slot).unwrap_or(u32::MAX) });
        }
        requirements.sort_by_key(|requirement| items[requirement.item as usize].deadline);

        // Add each write to the slots of the values that it could supply.
        let mut required_values: Vec<(u32, usize)> =
            slot_by_value.iter().map(|(&value, &slot)| (value, slot)).collect();
        required_values.sort_unstable();
        let mut register_writer = |item: &SearchItem, add_to: &mut dyn FnMut(&mut Writers)| {
            let Some(written) = model.written_value(item) else { return };
            if model.has_appends() {
                for &(value, slot) in &required_values {
                    if model.can_reach(State(written.0), Value(value)) {
                        add_to(&mut writers[slot]);
                    }
                }
            } else if let Some(&slot) = slot_by_value.get(&written.0) {
                add_to(&mut writers[slot]);
            }
        };
        for (item, index) in completed.iter().zip(0..) {
            register_writer(item, &mut |writers| writers.completed.push(index));
        }
        for (class, index) in pending_classes.iter().zip(0..) {
            if let Some(&first) = class.first() {
                register_writer(&items[first as usize], &mut |writers| writers.pending_classes.push(index));
            }
        }

        // Scan backward, keeping the earliest deadline of a blind write.
        let mut next_overwrite = vec![u32::MAX; completed_count + 1];
        for index in (0..completed_count).rev() {
            let item = &items[index];
            let later = next_overwrite[index + 1];
            next_overwrite[index] = if model.is_blind_write(item) { later.min(item.deadline) } else { later };
        }
        let count_invoked_before = |position: u32| {
            u32::try_from(completed.partition_point(|item| item.invoked < position)).unwrap_or(u32::MAX)
        };
        Self {
            requirements,
            writers,
            next_overwrite,
            invoked_before_deadline: completed.iter().map(|item| count_invoked_before(item.deadline)).collect(),
            has_blind_writes: items.iter().any(|item| model.is_blind_write(item)),
        }
    }
}
