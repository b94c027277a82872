//! Limits the rate of POSTs, with a token bucket per IP address.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use super::error::RoomError;
use super::limits;

#[derive(Debug, Default)]
pub(super) struct RateLimiter {
    /// The time at which each bucket will be full again. Unlike a token count, this needs no timer for refills.
    full_at: BTreeMap<IpAddr, Duration>,
}

impl RateLimiter {
    /// Takes a token, or fails with the time to wait. `multiplier` scales both the bucket's size and its refill rate.
    pub(super) fn take_token(&mut self, address: IpAddr, multiplier: u32, now: Duration) -> Result<(), RoomError> {
        if self.full_at.len() >= limits::TRACKED_ADDRESSES && !self.full_at.contains_key(&address) {
            // A full bucket is the same as no entry.
            self.full_at.retain(|_, full_at| *full_at > now);
            if self.full_at.len() >= limits::TRACKED_ADDRESSES {
                return Err(RoomError::RateLimited { retry_after: limits::POST_INTERVAL });
            }
        }
        let refill_time = self.full_at.get(&address).map_or(Duration::ZERO, |full_at| full_at.saturating_sub(now));
        let new_refill_time = refill_time + limits::POST_INTERVAL / multiplier;
        let refill_time_when_empty = limits::POST_INTERVAL * limits::POST_BURST;
        if new_refill_time > refill_time_when_empty {
            return Err(RoomError::RateLimited { retry_after: new_refill_time - refill_time_when_empty });
        }
        self.full_at.insert(address, now + new_refill_time);
        Ok(())
    }
}
