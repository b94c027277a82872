//! Linearization points for the picture. The checker only says whether a valid order exists, so this module searches
//! for one.

use labs::history_exercise::Operation;

/// The most search steps before the pins are left out.
const SEARCH_STEPS_MAX: u32 = 20_000;

/// Returns (index, time) for a point within each operation, such that each read sees the latest write before it.
/// An unanswered operation may be left out.
pub(super) fn linearization_points(operations: &[Operation], until: u32) -> Vec<(usize, f32)> {
    let (mut order, mut tries) = (Vec::new(), SEARCH_STEPS_MAX);
    if !try_complete_order(operations, &mut order, &mut tries) {
        return Vec::new();
    }
    let end = |place: &usize| operations[*place].to.unwrap_or(until) as f32;
    let mut last = 0.0_f32;
    let pin = |(nth, &place): (usize, &usize)| {
        let earliest = last.max(operations[place].from as f32);
        // Leave an equal share of the time for each operation that must come before a later end.
        let shares =
            order[nth..].iter().enumerate().map(|(before, later)| (end(later) - earliest) / (before + 2) as f32);
        last = earliest + shares.fold(f32::MAX, f32::min);
        (place, last)
    };
    order.iter().enumerate().map(pin).collect()
}

/// Extends `order` by backtracking. Returns whether all answered operations fit.
fn try_complete_order(operations: &[Operation], order: &mut Vec<usize>, tries: &mut u32) -> bool {
    let left: Vec<usize> = (0..operations.len()).filter(|place| !order.contains(place)).collect();
    let Some(first_end) = left.iter().filter_map(|&place| operations[place].to).min() else { return true };
    for place in left {
        let Operation { access, from, to, .. } = &operations[place];
        let written = order
            .iter()
            .map(|&place| &operations[place].access)
            .rfind(|other| other.is_write && other.key == access.key);
        let fits = access.is_write || to.is_some() && written.map_or("", |write| &write.value) == access.value;
        if fits && *from <= first_end && *tries > 0 {
            *tries -= 1;
            order.push(place);
            if try_complete_order(operations, order, tries) {
                return true;
            }
            order.pop();
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use check::history::{Level, Verdict};
    use labs::history_exercise;

    use super::*;

    #[test]
    fn pins_fit_exactly_where_the_checker_says_so_and_are_inside_their_bars() {
        let names = ["A", "B", "C"].map(str::to_owned);
        let operation = |process, access: &str, from: u32, long| Operation {
            process,
            access: access.parse().unwrap(),
            from,
            to: Some(from + long),
        };
        let mut fitted = 0;
        for (new, old) in (0..64).map(|nth| (nth / 8 * 10, nth % 8 * 10)) {
            let operations = [
                operation(0, "write x 1", 25, 30),
                operation(1, "read x 1", new, 20),
                operation(2, "read x nothing", old, 20),
            ];
            let report = history_exercise::check_levels(
                &history_exercise::to_history(&names, &operations),
                &[Level::Linearizable],
            )
            .unwrap();
            let found = linearization_points(&operations, 100);
            assert_eq!(
                !found.is_empty(),
                matches!(report.verdict(Level::Linearizable), Some(Verdict::Holds)),
                "{operations:?}"
            );
            assert!(found.is_empty() || found.iter().map(|pin| pin.0).eq([2, 0, 1]));
            assert!(found.is_sorted_by_key(|pin| pin.1));
            assert!(found.iter().all(|&(place, at)| {
                (operations[place].from as f32..=operations[place].to.unwrap() as f32).contains(&at)
            }));
            fitted += usize::from(!found.is_empty());
        }
        assert!((10..54).contains(&fitted), "{fitted}");
    }
}
