//! Who is at the other end of a connection, and how many connections each address holds.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError};

/// The sender of a request. Every request carries it as an extension.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Peer {
    /// An IPv4 address is the same here whether it came over an IPv4 or an IPv6 socket.
    pub(super) address: IpAddr,
    /// Whether it runs on this machine. No limit for an address applies to it then.
    pub(super) is_local: bool,
}

impl Peer {
    /// The peer that has connected `from` one address `to` another. A browser on this machine that opens the machine's
    /// network address comes from that address, not from loopback.
    pub(super) fn new(from: IpAddr, to: IpAddr) -> Self {
        let address = from.to_canonical();
        Self { address, is_local: address.is_loopback() || address == to.to_canonical() }
    }
}

/// The open connections, counted by address.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally(Arc<Mutex<BTreeMap<IpAddr, usize>>>);

/// One connection in a [`Tally`], until it is dropped.
#[derive(Debug)]
pub(super) struct Counted(Tally, IpAddr);

impl Tally {
    /// Counts another connection, unless the address holds `most` already.
    pub(super) fn add(&self, address: IpAddr, most: usize) -> Option<Counted> {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let held = counts.get(&address).copied().unwrap_or(0);
        (held < most).then(|| {
            counts.insert(address, held + 1);
            Counted(self.clone(), address)
        })
    }
}

impl Drop for Counted {
    fn drop(&mut self) {
        let Self(Tally(counts), address) = self;
        let mut counts = counts.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(held @ 2..) = counts.remove(address) {
            counts.insert(*address, held - 1);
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
    fn a_peer_is_the_same_over_either_kind_of_socket() {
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
        for (from, to, address, is_local) in cases {
            assert_eq!(Peer::new(ip(from), ip(to)), Peer { address: ip(address), is_local }, "{from} to {to}");
        }
    }

    #[test]
    fn an_address_holds_its_share_and_leaves_no_trace() {
        let tally = Tally::default();
        let (one, other) = (ip("192.0.2.7"), ip("192.0.2.8"));
        let mut held: Vec<_> = (0..3).map(|_| tally.add(one, 3).unwrap()).collect();
        assert!(tally.add(one, 3).is_none());
        assert!(tally.add(other, 3).is_some());
        held.pop();
        held.push(tally.add(one, 3).expect("a connection that ends makes room"));
        assert!(tally.add(one, 3).is_none());
        drop(held);
        assert!(tally.0.lock().unwrap().is_empty());
    }
}
