//! Exponentially distributed numbers without floats, by inverse transform sampling from a table of logarithms.
//!
//! With u uniform in (0, 1), −ln u is exponentially distributed with mean 1. Write u as m / 2^k with m in [½, 1): then
//! −ln u = k · ln 2 − ln m. The table holds −ln m for 257 values of m; between them a straight line is off by less than
//! 2 · 10⁻⁶.

/// 1.0 in fixed point, with 32 fractional bits.
const ONE: u64 = 1 << 32;
const LN_2: u64 = 2_977_044_472;
/// The number of intervals that [½, 1) is divided into.
const PIECES: usize = 256;

/// −ln(½ + i / 512).
static MINUS_LN: [u64; PIECES + 1] = table();

const fn table() -> [u64; PIECES + 1] {
    let mut table = [0; PIECES + 1];
    let mut i = 0;
    while i <= PIECES {
        table[i] = minus_ln(i as u64);
        i += 1;
    }
    table
}

/// −ln m = 2 · artanh((1 − m) / (1 + m)) for m = (256 + i) / 512, as a power series.
const fn minus_ln(i: u64) -> u64 {
    // Sum with 28 extra bits to hide rounding errors.
    let one = 1_u128 << 60;
    let z = one * (256 - i as u128) / (768 + i as u128);
    let (mut power, mut sum, mut n) = (z, 0, 1);
    while power > 0 {
        sum += power / n;
        power = power * z / one * z / one;
        n += 2;
    }
    ((2 * sum + (1 << 27)) >> 28) as u64
}

/// Maps 64 random bits to an exponentially distributed number with mean `mean / per`, rounded.
pub fn sample_exponential(bits: u64, mean: u64, per: u64) -> u64 {
    let bits = bits | 1;
    let halvings = bits.leading_zeros();
    let m = bits << halvings;
    let piece = usize::try_from(m >> 55 & 0xff).unwrap_or(0);
    let (high, low) = (MINUS_LN[piece], MINUS_LN[piece + 1]);
    let within = m >> 23 & (ONE - 1);
    let minus_ln_m = high - (((high - low) * within) >> 32);
    let times = u128::from(u64::from(halvings) * LN_2 + minus_ln_m);
    let whole = u128::from(ONE) * u128::from(per.max(1));
    u64::try_from((u128::from(mean) * times + whole / 2) / whole).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use sim::{DrawPurpose, KeyedRng, Time};

    use super::*;

    fn draws(count: u64) -> impl Iterator<Item = u64> {
        (0..count).map(|n| sample_exponential(KeyedRng::new(3).bits(DrawPurpose::Process, 0, Time(n), 0), 10_000, 1))
    }

    #[test]
    fn the_table_holds_logarithms() {
        assert_eq!(MINUS_LN[0], LN_2);
        assert_eq!(MINUS_LN[PIECES], 0);
        // −ln ¾ = 0.287 682 072…
        assert_eq!(MINUS_LN[PIECES / 2] * 1_000_000_000 / ONE, 287_682_072);
    }

    #[test]
    fn the_mean_and_the_tail_are_exponential() {
        let all: Vec<u64> = draws(200_000).collect();
        let mean = all.iter().sum::<u64>() / 200_000;
        assert!((9_950..=10_050).contains(&mean), "the mean is {mean}");
        // e⁻¹ = 36.8 % are longer than the mean, e⁻³ = 4.98 % longer than three times the mean.
        let longer = |than: u64| all.iter().filter(|&&draw| draw > than).count();
        assert!((72_800..=74_400).contains(&longer(10_000)), "{}", longer(10_000));
        assert!((9_600..=10_300).contains(&longer(30_000)), "{}", longer(30_000));
    }

    #[test]
    fn extreme_bits_give_bounded_values() {
        assert_eq!(sample_exponential(u64::MAX, 10_000, 1), 0);
        assert_eq!(sample_exponential(0, 10_000, 1), 443_614, "64 halvings");
    }
}
