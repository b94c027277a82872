//! Random values for generating scenarios.

use sim::{DrawPurpose, KeyedRng, Latency, LinkOverride, ProcessId, Share, Span, Time};

/// A random number generator that gives the same sequence for the same seed on every platform.
pub struct SeededRng {
    source: KeyedRng,
    draws: u32,
}

impl SeededRng {
    /// Creates a generator with this seed.
    pub fn new(number: u64) -> Self {
        Self { source: KeyedRng::new(number), draws: 0 }
    }

    /// Returns a number in this inclusive range.
    pub fn in_range(&mut self, low: u64, high: u64) -> u64 {
        self.draws += 1;
        self.source.span(DrawPurpose::Fault, 0, Time::ZERO, self.draws, Span(low), Span(high)).0
    }

    /// Returns a number in this inclusive range, as a narrower type.
    pub fn in_range_as_type<T: TryFrom<u64>>(&mut self, low: u64, high: u64) -> T {
        T::try_from(self.in_range(low, high)).ok().expect("the range is small")
    }

    /// Returns `true` half of the time.
    pub fn random_bool(&mut self) -> bool {
        self.in_range(0, 1) == 0
    }

    /// Calls `make` half of the time.
    pub fn maybe<T>(&mut self, make: impl FnOnce(&mut Self) -> T) -> Option<T> {
        if self.random_bool() { Some(make(self)) } else { None }
    }

    pub fn choose<T: Clone>(&mut self, choices: &[T]) -> T {
        let last = u64::try_from(choices.len() - 1).expect("there are few");
        choices[usize::try_from(self.in_range(0, last)).expect("there are few")].clone()
    }

    /// Returns a duration of at most `most` µs, which is often a round number.
    pub fn random_micros(&mut self, most: u64) -> u64 {
        let us = self.in_range(1, most);
        match self.in_range(0, 3) {
            0 => us,
            1 => (us / 1_000 * 1_000).max(1),
            _ => (us / 100_000 * 100_000).max(1),
        }
    }

    /// Returns a duration from a fiftieth of `usual` to three times `usual`, in whole milliseconds half of the time.
    pub fn random_span_near(&mut self, usual: Span) -> Span {
        let most = self.choose(&[usual.0 / 4, usual.0, usual.0 * 2, usual.0 * 3]);
        let us = self.in_range(usual.0 / 50, most);
        Span(if self.random_bool() { us } else { us.next_multiple_of(1_000) })
    }

    /// Picks one of the first `nodes` nodes.
    pub fn random_node(&mut self, nodes: u8) -> ProcessId {
        ProcessId(self.in_range_as_type(0, u64::from(nodes) - 1))
    }

    /// Picks one or more distinct nodes among the first `nodes`.
    pub fn random_nodes(&mut self, nodes: u8) -> Vec<ProcessId> {
        let first = self.random_node(nodes).0;
        (0..=self.random_node(nodes).0).map(|nth| ProcessId((first + nth) % nodes)).collect()
    }

    /// Returns a latency of any distribution.
    pub fn random_latency(&mut self) -> Latency {
        let low = Span(self.random_micros(100_000));
        let high = low + Span(self.in_range(0, 400_000));
        self.choose(&[Latency::Fixed(low), Latency::Uniform(low, high), Latency::LongTail { usual: low, most: high }])
    }

    /// Returns a share, which is zero half of the time.
    pub fn random_share(&mut self) -> Share {
        let all = [0, 0, self.in_range_as_type(0, 1_000_000), 10_000 * self.in_range_as_type::<u32>(0, 100)];
        Share(self.choose(&all))
    }

    /// Returns a change in link quality, which always sets the loss.
    pub fn random_link_change(&mut self) -> LinkOverride {
        LinkOverride {
            latency: self.maybe(Self::random_latency),
            loss: Some(self.random_share()),
            duplication: self.maybe(Self::random_share),
            reordering: self.maybe(Self::random_share),
        }
    }
}
