//! The random numbers behind a hunt's schedules.

use sim::rng::scale;
use sim::{DrawPurpose, KeyedRng, Share, Span, Time};

/// A sequence of random numbers, determined by a seed and a stream number.
///
/// The order of draws is part of every schedule: changing it changes the run that a seed produces.
pub(super) struct RngStream {
    source: KeyedRng,
    stream: u64,
    draw_count: u32,
}

impl RngStream {
    pub(super) const fn new(source: KeyedRng, stream: u64) -> Self {
        Self { source, stream, draw_count: 0 }
    }

    pub(super) const fn stream(&self) -> u64 {
        self.stream
    }

    /// Returns a number in `0..bound`, or 0 if that is empty.
    pub(super) fn below(&mut self, bound: u64) -> u64 {
        let bits = self.source.bits(DrawPurpose::Fault, self.stream, Time::ZERO, self.draw_count);
        self.draw_count += 1;
        scale(bits, bound)
    }

    /// Returns a number in `low..=high`.
    pub(super) fn in_range(&mut self, low: u64, high: u64) -> u64 {
        low + self.below(high.saturating_sub(low).saturating_add(1))
    }

    pub(super) fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    /// Picks an item. Panics if there are none.
    pub(super) fn one_of<T: Copy>(&mut self, items: &[T]) -> T {
        let index = self.below(items.len() as u64);
        items[usize::try_from(index).expect("an index fits in a usize")]
    }

    /// Returns a duration from 5 ms to about 10 s, with each doubling equally likely.
    pub(super) fn fault_duration(&mut self) -> Span {
        const SHORTEST_US: u64 = 5_000;
        const DOUBLINGS: u64 = 11;
        let min_us = SHORTEST_US << self.below(DOUBLINGS);
        Span(self.in_range(min_us, 2 * min_us))
    }

    /// Returns a rate from 1% to 50%.
    pub(super) fn fault_rate(&mut self) -> Share {
        Share(u32::try_from(self.in_range(10_000, 500_000)).unwrap_or(500_000))
    }
}
