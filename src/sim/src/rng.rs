//! Stateless, counter-based random numbers.
//!
//! Each draw is a hash of the seed and a key: its purpose, its subject, the time, and a counter within that instant. No
//! generator state is advanced, so an extra client write or a cut on an idle link leaves every other draw unchanged.
//! That makes "the same run with one difference" a fair comparison, and checkpoints need no RNG state.

use crate::time::{Span, Time};

/// 2^64 divided by the golden ratio: an odd number with well-mixed bits, which SplitMix64 uses as its increment.
pub(crate) const GOLDEN_GAMMA: u64 = 0x9e37_79b9_7f4a_7c15;

/// Separates the random streams. The discriminants are hashed into every draw, so they must never change.
///
/// The subject of a draw is the directed link, unless stated otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum DrawPurpose {
    /// A message's latency.
    Latency = 1,
    /// A process's own draws, such as an election timeout. The subject is the process.
    Process = 2,
    /// Whether a message is dropped.
    Loss = 3,
    /// Whether a message is duplicated.
    Duplication = 4,
    /// A random fault. The subject is its position in the schedule.
    Fault = 5,
    /// Whether a message is held back.
    Reordering = 6,
    /// The latency of a duplicate that the network made.
    CopyLatency = 7,
    /// The latency of a duplicate that an action made.
    InjectedCopyLatency = 8,
}

/// The source of all randomness in a run. The same key always gives the same number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct KeyedRng {
    mixed_seed: u64,
}

impl KeyedRng {
    pub const fn new(seed: u64) -> Self {
        Self { mixed_seed: mix(seed ^ GOLDEN_GAMMA) }
    }

    /// Returns 64 random bits. `counter` distinguishes draws that share their purpose, subject and time.
    pub const fn bits(self, purpose: DrawPurpose, subject: u64, at: Time, counter: u32) -> u64 {
        let counter_and_purpose = ((counter as u64) << u8::BITS) | purpose as u64;
        let mut hash = mix(self.mixed_seed ^ counter_and_purpose);
        hash = mix(hash ^ subject);
        mix(hash ^ at.0)
    }

    /// Returns a uniformly distributed duration in `min..=max`, with a bias of at most 2^-64 per value.
    pub fn span(self, purpose: DrawPurpose, subject: u64, at: Time, counter: u32, min: Span, max: Span) -> Span {
        debug_assert!(min <= max, "the range must not be empty");
        let width = max.0.saturating_sub(min.0).saturating_add(1);
        Span(min.0 + scale(self.bits(purpose, subject, at, counter), width))
    }
}

/// Maps 64 random bits onto `0..width` (Lemire 2019, without the rejection step).
pub const fn scale(bits: u64, width: u64) -> u64 {
    // The result is `bits * width / 2^64`. A 128-bit multiplication is a library call in WASM, so multiply the two
    // halves of `bits` separately if `width` is small enough.
    if width <= u32::MAX as u64 {
        let high_product = (bits >> 32) * width;
        let low_product = (bits & 0xffff_ffff) * width;
        return (high_product + (low_product >> 32)) >> 32;
    }
    ((bits as u128 * width as u128) >> 64) as u64
}

/// The finaliser of SplitMix64 (Steele, Lea and Flood 2014), in which every input bit affects every output bit.
pub(crate) const fn mix(mut z: u64) -> u64 {
    z = z.wrapping_add(GOLDEN_GAMMA);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mix_matches_splitmix64() {
        assert_eq!(mix(0), 0xe220_a839_7b1d_cdaf, "SplitMix64's first output for seed 0");
    }

    #[test]
    fn a_draw_depends_on_its_counter_subject_purpose_and_seed() {
        let rng = KeyedRng::new(7);
        let bits = rng.bits(DrawPurpose::Latency, 1, Time(1_000), 0);
        assert_ne!(bits, rng.bits(DrawPurpose::Latency, 1, Time(1_000), 1));
        assert_ne!(bits, rng.bits(DrawPurpose::Latency, 2, Time(1_000), 0));
        assert_ne!(bits, rng.bits(DrawPurpose::Loss, 1, Time(1_000), 0));
        assert_ne!(bits, KeyedRng::new(8).bits(DrawPurpose::Latency, 1, Time(1_000), 0));
    }

    #[test]
    fn scale_returns_the_upper_half_of_the_128_bit_product() {
        for bits in (0..1_000).map(mix).chain([0, u64::MAX]) {
            for width in [0, 1, 10_001, mix(bits) >> 32, (1 << 32) - 1, 1 << 32, u64::MAX] {
                assert_eq!(u128::from(scale(bits, width)), (u128::from(bits) * u128::from(width)) >> 64);
            }
        }
    }

    #[test]
    fn spans_fill_their_range_evenly() {
        let rng = KeyedRng::new(1);
        let mut histogram = [0_u32; 5];
        for us in 0..10_000 {
            let span = rng.span(DrawPurpose::Process, 3, Time(us), 0, Span(10), Span(14));
            histogram[usize::try_from(span.0 - 10).unwrap()] += 1;
        }
        assert!(histogram.iter().all(|&count| (1_800..2_200).contains(&count)), "{histogram:?}");
    }
}
