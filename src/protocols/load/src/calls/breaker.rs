//! A circuit breaker: after enough consecutive failures it blocks all calls for a while, then allows a single probe.
//!
//! While it is open only the probe counts, because older calls say nothing about the current state.

use model::view::scene::queue::BreakerState;
use sim::Time;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct CircuitBreaker {
    state: State,
    /// Consecutive failures.
    failed: u32,
    /// The call number of the latest probe. Earlier calls are ignored.
    probe: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum State {
    #[default]
    Closed,
    /// Open until this time.
    Open(Time),
    /// Half-open: the probe is in flight.
    Probing,
}

impl CircuitBreaker {
    /// Whether it is open or half-open.
    pub fn is_tripped(&self) -> bool {
        self.state != State::Closed
    }

    pub const fn state(&self) -> BreakerState {
        match self.state {
            State::Closed => BreakerState::Closed,
            State::Open(_) => BreakerState::Open,
            State::Probing => BreakerState::HalfOpen,
        }
    }

    pub(super) fn allows_call(&self, now: Time) -> bool {
        match self.state {
            State::Closed => true,
            State::Open(until) => until <= now,
            State::Probing => false,
        }
    }

    /// Records that an allowed call was sent. Returns whether it is the probe.
    pub(super) fn on_call(&mut self, call: u32) -> bool {
        let probes = self.is_tripped();
        if probes {
            (self.state, self.probe) = (State::Probing, call);
        }
        probes
    }

    /// Records a success. Returns whether that closes the breaker.
    pub(super) fn succeed(&mut self, call: u32) -> bool {
        if call < self.probe || matches!(self.state, State::Open(_)) {
            return false;
        }
        self.failed = 0;
        core::mem::take(&mut self.state) == State::Probing
    }

    /// Records a failure; `limit` consecutive ones open the breaker. Returns their number if this one opens it.
    pub(super) fn fail(&mut self, call: u32, limit: Option<u32>, until: Time) -> Option<u32> {
        let limit = limit.filter(|_| call >= self.probe)?;
        self.failed += 1;
        let opens = match self.state {
            State::Closed => self.failed >= limit,
            State::Probing => true,
            State::Open(_) => false,
        };
        if opens {
            self.state = State::Open(until);
        }
        opens.then_some(self.failed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_opens_after_failures_in_a_row_and_closes_after_a_probe() {
        let mut breaker = CircuitBreaker::default();
        assert_eq!(breaker.fail(1, Some(2), Time(100)), None);
        assert!(!breaker.succeed(2));
        assert_eq!(breaker.fail(3, Some(2), Time(100)), None);
        assert_eq!(breaker.fail(4, Some(2), Time(100)), Some(2));
        assert!(!breaker.allows_call(Time(99)));
        assert!(breaker.allows_call(Time(100)) && breaker.on_call(6));
        assert!(!breaker.allows_call(Time(100)), "one is enough");
        assert!(breaker.succeed(6));
        assert!(breaker.allows_call(Time(101)) && !breaker.on_call(7));
    }

    #[test]
    fn outcomes_of_older_calls_neither_close_nor_open_it() {
        let mut breaker = CircuitBreaker::default();
        breaker.fail(2, Some(1), Time(100));
        assert!(!breaker.succeed(1) && breaker.is_tripped());
        breaker.on_call(5);
        assert!(!breaker.succeed(3) && breaker.is_tripped());
        assert_eq!(breaker.fail(4, Some(1), Time(200)), None);
        assert!(breaker.succeed(5));
        assert_eq!(breaker.fail(4, Some(1), Time(200)), None);
        assert!(!breaker.is_tripped());
    }

    #[test]
    fn a_probe_that_fails_opens_it_again() {
        let mut breaker = CircuitBreaker::default();
        breaker.fail(1, Some(1), Time(100));
        breaker.on_call(2);
        assert_eq!(breaker.fail(2, Some(1), Time(200)), Some(2));
        assert!(!breaker.allows_call(Time(199)));
    }

    #[test]
    fn without_a_limit_it_never_opens() {
        let mut breaker = CircuitBreaker::default();
        assert!((0..100).all(|_| breaker.fail(1, None, Time(1)).is_none()));
        assert!(!breaker.is_tripped());
    }
}
