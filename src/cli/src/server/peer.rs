//! Identifies the client of a connection, and counts connections per IP address.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The sender of a request. Every request carries one as an extension.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Peer {
    /// Canonical, so an IPv4 client has the same address on an IPv4 and an IPv6 socket.
    pub(super) address: IpAddr,
    /// True for a client on the server's machine, which is exempt from per-address limits.
    pub(crate) is_local: bool,
}

impl Peer {
    pub(super) fn new(remote: IpAddr, local: IpAddr) -> Self {
        let address = remote.to_canonical();
        // A local browser that opens the machine's network address connects from that address, not from loopback.
        Self { address, is_local: address.is_loopback() || address == local.to_canonical() }
    }
}

/// The number of open connections from each address. Clones share the same counts.
#[derive(Clone, Debug, Default)]
pub(super) struct ConnectionCounts(Arc<Mutex<BTreeMap<IpAddr, usize>>>);

impl ConnectionCounts {
    /// Counts another connection, unless the address has reached `limit`.
    pub(super) fn try_add(&self, address: IpAddr, limit: usize) -> Option<ConnectionGuard> {
        let mut counts = self.lock();
        let count = counts.get(&address).copied().unwrap_or(0);
        if count >= limit {
            return None;
        }
        counts.insert(address, count + 1);
        Some(ConnectionGuard { counts: self.clone(), address })
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<IpAddr, usize>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Keeps one connection counted until it is dropped.
#[derive(Debug)]
pub(super) struct ConnectionGuard {
    counts: ConnectionCounts,
    address: IpAddr,
}

impl Drop for ConnectionGuard {
    fn drop(&mut self) {
        let mut counts = self.counts.lock();
        let count = counts.remove(&self.address).unwrap_or(0);
        if count > 1 {
            counts.insert(self.address, count - 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ip(text: &str) -> IpAddr {
        text.parse().unwrap()
    }

    #[test]
    fn a_peer_is_the_same_on_ipv4_and_ipv6_sockets() {
        let cases = [
            ("127.0.0.1", "127.0.0.1", "127.0.0.1", true),
            ("::1", "::1", "::1", true),
            ("::ffff:127.0.0.2", "::ffff:127.0.0.1", "127.0.0.2", true),
            ("192.0.2.1", "192.0.2.1", "192.0.2.1", true),
            ("::ffff:192.0.2.1", "::ffff:192.0.2.1", "192.0.2.1", true),
            ("192.0.2.7", "192.0.2.1", "192.0.2.7", false),
            ("::ffff:192.0.2.7", "::ffff:192.0.2.1", "192.0.2.7", false),
            ("2001:db8::7", "2001:db8::1", "2001:db8::7", false),
        ];
        for (remote, local, address, is_local) in cases {
            assert_eq!(
                Peer::new(ip(remote), ip(local)),
                Peer { address: ip(address), is_local },
                "{remote} to {local}"
            );
        }
    }

    #[test]
    fn connections_are_limited_per_address_and_released_on_drop() {
        let counts = ConnectionCounts::default();
        let address = ip("192.0.2.7");
        let other_address = ip("192.0.2.8");
        let mut guards: Vec<_> = (0..3).map(|_| counts.try_add(address, 3).unwrap()).collect();
        assert!(counts.try_add(address, 3).is_none());
        assert!(counts.try_add(other_address, 3).is_some());
        guards.pop();
        guards.push(counts.try_add(address, 3).expect("closing a connection frees its slot"));
        assert!(counts.try_add(address, 3).is_none());
        drop(guards);
        assert!(counts.lock().is_empty());
    }
}
