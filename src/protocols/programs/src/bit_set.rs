//! A set of small numbers, such as those of orders.

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct BitSet(Vec<u32>);

impl BitSet {
    pub(super) fn contains(&self, number: u32) -> bool {
        self.0.get(number as usize / 32).is_some_and(|word| word >> (number % 32) & 1 == 1)
    }

    pub(super) fn add(&mut self, number: u32) {
        *self.word_or_insert(number as usize / 32) |= 1 << (number % 32);
    }

    pub(super) fn add_all(&mut self, other: &Self) {
        for (nth, word) in other.0.iter().enumerate() {
            *self.word_or_insert(nth) |= word;
        }
    }

    /// Counts the members that `other` lacks.
    pub(super) fn missing_in(&self, other: &Self) -> u32 {
        self.0.iter().enumerate().map(|(nth, word)| (word & !other.0.get(nth).unwrap_or(&0)).count_ones()).sum()
    }

    pub(super) fn bytes(&self) -> usize {
        size_of_val(&self.0[..])
    }

    fn word_or_insert(&mut self, nth: usize) -> &mut u32 {
        while self.0.len() <= nth {
            self.0.push(0);
        }
        &mut self.0[nth]
    }
}

pub(super) type NamedSets = Vec<(super::language::Name, BitSet)>;

pub(super) fn find<'a>(sets: &'a NamedSets, name: &str) -> Option<&'a BitSet> {
    sets.iter().find(|(other, _)| **other == *name).map(|(_, set)| set)
}

/// Returns the set with this name, inserting an empty one if necessary.
pub(super) fn entry<'a>(sets: &'a mut NamedSets, name: &super::language::Name) -> &'a mut BitSet {
    let index = sets.iter().position(|(other, _)| other == name).unwrap_or_else(|| {
        sets.push((name.clone(), BitSet::default()));
        sets.len() - 1
    });
    &mut sets[index].1
}
