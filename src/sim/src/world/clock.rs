//! A process's monotonic clock, which can drift, and its wall clock, which can also jump.

use crate::time::{Span, Time};

/// The largest drift in either direction, which gives 0.5 to 1.5 times the true speed. Real clocks drift by about 200
/// ppm.
pub const CLOCK_DRIFT_MAX_PPM: i32 = 500_000;

/// The largest jump of a wall clock: one hour, as in a daylight saving mistake.
pub const CLOCK_STEP_MAX_US: i64 = 3_600_000_000;

const PICOS_PER_MICRO: u32 = 1_000_000;

/// Maps true time to a process's local time.
///
/// Fractions of a microsecond are carried over when the drift changes, so rounding errors don't accumulate.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Clock {
    /// The true time of the last change of drift.
    base_time: Time,
    /// The monotonic reading at `base_time`.
    base_reading: Time,
    /// The fractional part of that reading, in picoseconds.
    base_picos: u32,
    drift_ppm: i32,
    /// The wall clock minus the monotonic clock.
    wall_offset_us: i64,
}

impl Clock {
    pub(super) fn drift_ppm(&self) -> i32 {
        self.drift_ppm
    }

    /// Returns the monotonic reading at the true time `at`.
    pub(super) fn read(&self, at: Time) -> Time {
        let elapsed = at.since(self.base_time);
        if self.drift_ppm == 0 {
            return self.base_reading + elapsed;
        }
        self.base_reading + Span(saturate_to_u64(self.local_picos(elapsed) / u128::from(PICOS_PER_MICRO)))
    }

    pub(super) fn read_wall_us(&self, at: Time) -> i64 {
        i64::try_from(self.read(at).0).unwrap_or(i64::MAX).saturating_add(self.wall_offset_us)
    }

    /// Returns the earliest true time at which the clock has reached a future `reading`.
    pub(super) fn true_time_of(&self, reading: Time) -> Time {
        let local_elapsed = reading.since(self.base_reading);
        if self.drift_ppm == 0 {
            return self.base_time + local_elapsed;
        }
        let picos = u128::from(local_elapsed.0) * u128::from(PICOS_PER_MICRO);
        let remaining_picos = picos.saturating_sub(u128::from(self.base_picos));
        self.base_time + Span(saturate_to_u64(remaining_picos.div_ceil(u128::from(self.rate()))))
    }

    pub(super) fn set_drift(&mut self, now: Time, drift_ppm: i32) {
        debug_assert!(drift_ppm.abs() <= CLOCK_DRIFT_MAX_PPM, "the drift was validated");
        let remainder = self.local_picos(now.since(self.base_time)) % u128::from(PICOS_PER_MICRO);
        let base_picos = u32::try_from(remainder).expect("the remainder is below a million");
        *self = Self { base_time: now, base_reading: self.read(now), base_picos, drift_ppm, ..*self };
    }

    /// Makes the wall clock jump.
    pub(super) fn step(&mut self, us: i64) {
        self.wall_offset_us = self.wall_offset_us.saturating_add(us);
    }

    /// Returns the local picoseconds since `base_reading`, after `elapsed` of true time.
    fn local_picos(&self, elapsed: Span) -> u128 {
        u128::from(elapsed.0) * u128::from(self.rate()) + u128::from(self.base_picos)
    }

    /// Returns the local picoseconds per true microsecond.
    fn rate(&self) -> u32 {
        PICOS_PER_MICRO.saturating_add_signed(self.drift_ppm)
    }
}

fn saturate_to_u64(us: u128) -> u64 {
    u64::try_from(us).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_without_drift_shows_the_true_time() {
        let clock = Clock::default();
        assert_eq!(
            (clock.read(Time(17)), clock.true_time_of(Time(17)), clock.read_wall_us(Time(17))),
            (Time(17), Time(17), 17)
        );
    }

    #[test]
    fn fractions_of_a_microsecond_survive_changes_of_drift() {
        let mut clock = Clock::default();
        for at in 0..3_000_000 {
            // Alternate between two rates every millisecond.
            if at % 1_000 == 0 {
                clock.set_drift(Time(at), if at % 2_000 == 0 { 1 } else { 3 });
            }
        }
        assert_eq!(clock.read(Time(3_000_000)), Time(3_000_006), "2 ppm on average over 3 s, to the µs");
    }

    #[test]
    fn true_time_of_returns_the_earliest_time_with_that_reading() {
        for drift_ppm in [-CLOCK_DRIFT_MAX_PPM, -333_333, -1, 0, 1, 7, 123_456, CLOCK_DRIFT_MAX_PPM] {
            let mut clock = Clock::default();
            clock.set_drift(Time(11), drift_ppm);
            clock.set_drift(Time(1_000), drift_ppm / 2);
            for reading in (1_500..5_000).map(Time) {
                let at = clock.true_time_of(reading);
                assert!(clock.read(at) >= reading && clock.read(Time(at.0 - 1)) < reading, "{drift_ppm} {reading}");
            }
            assert!((1..9_999).all(|at| clock.read(Time(at)) <= clock.read(Time(at + 1))), "the clock is monotonic");
        }
    }

    #[test]
    fn a_step_moves_only_the_wall_clock() {
        let mut clock = Clock::default();
        clock.step(-CLOCK_STEP_MAX_US);
        assert_eq!((clock.read_wall_us(Time(5)), clock.read(Time(5))), (5 - CLOCK_STEP_MAX_US, Time(5)));
    }

    #[test]
    fn readings_saturate_instead_of_overflowing() {
        let mut clock = Clock::default();
        clock.set_drift(Time(1), CLOCK_DRIFT_MAX_PPM);
        assert_eq!((clock.read(Time(u64::MAX)), clock.read_wall_us(Time(u64::MAX))), (Time(u64::MAX), i64::MAX));
    }
}
