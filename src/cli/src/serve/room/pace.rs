//! How fast an address may POST: a token bucket, kept as the moment at which it is full again.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::time::Duration;

use super::limits::{POST_EVERY, POSTING_ADDRESSES, POSTS_AT_ONCE};

#[derive(Debug, Default)]
pub(super) struct Pace(BTreeMap<IpAddr, Duration>);

impl Pace {
    /// Takes a token from a bucket that is `scale` times as large and as fast as usual, or says how long to wait.
    pub(super) fn take(&mut self, address: IpAddr, scale: u32, now: Duration) -> Result<(), Duration> {
        if self.0.len() >= POSTING_ADDRESSES && !self.0.contains_key(&address) {
            self.0.retain(|_, full| *full > now);
            if self.0.len() >= POSTING_ADDRESSES {
                return Err(POST_EVERY);
            }
        }
        let full = self.0.get(&address).map_or(now, |full| now.max(*full)) + POST_EVERY / scale;
        let latest = now + POST_EVERY * POSTS_AT_ONCE;
        if full > latest {
            return Err(full - latest);
        }
        self.0.insert(address, full);
        Ok(())
    }
}
