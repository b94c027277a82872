//! Sorting for short lists. Each use of the standard library's sorts adds kilobytes to the code that a lab waits for.

/// Sorts by insertion, and keeps equal items in their order.
pub(crate) fn insertion_sort_by_key<T, K: PartialOrd>(items: &mut [T], key: impl Fn(&T) -> K) {
    for next in 1..items.len() {
        let mut place = next;
        while place > 0 && key(&items[place]) < key(&items[place - 1]) {
            items.swap(place, place - 1);
            place -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_items_keep_their_order() {
        let mut items = [(2, 'a'), (1, 'b'), (2, 'c'), (0, 'd'), (1, 'e')];
        insertion_sort_by_key(&mut items, |item| item.0);
        assert_eq!(String::from_iter(items.map(|item| item.1)), "dbeac");
    }
}
