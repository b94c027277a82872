//! Where the site is served, and the addresses under which others reach it.

use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};

use super::host::Host;
use super::site::Base;

/// Where a server listens.
#[derive(Clone, Debug)]
pub(super) struct Place {
    pub(super) at: SocketAddr,
    pub(super) base: Base,
    /// `--address`.
    pub(super) given: Option<Host>,
    /// Finds the ways to an address that is listened at: [`addresses`], but for tests.
    pub(super) look_up: fn(IpAddr) -> Vec<Way>,
}

impl Place {
    pub(super) fn new(at: SocketAddr, base: &Base) -> Self {
        Self { at, base: base.clone(), given: None, look_up: addresses }
    }

    /// The ways that there are now: a laptop may join a network after the server has started.
    pub(super) fn ways(&self) -> Vec<Way> {
        (self.look_up)(self.at.ip())
    }

    /// The site's addresses for others, each with a name. The one that the host has given comes first.
    pub(super) fn addresses(&self, ways: &[Way]) -> Vec<(String, String)> {
        let given = self.given.iter().map(|host| format!("http://{}{}", host.authority(self.at.port()), self.base));
        let given = given.map(|address| (address, "--address".to_owned()));
        given.chain(ways.iter().map(|way| (self.address(way.ip), way.name.clone()))).collect()
    }

    fn address(&self, ip: IpAddr) -> String {
        format!("http://{}{}", SocketAddr::new(ip, self.at.port()), self.base)
    }

    /// The site's address for a browser on this machine.
    pub(super) fn here(&self) -> String {
        self.address(if self.at.ip().is_unspecified() { Ipv4Addr::LOCALHOST.into() } else { self.at.ip() })
    }
}

/// An address of this machine, and what the system calls the way to it: `wlan0`, `Ethernet`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Way {
    pub(super) ip: IpAddr,
    pub(super) name: String,
}

/// The addresses under which others reach who listens at `bind`. The most likely one comes first.
fn addresses(bind: IpAddr) -> Vec<Way> {
    // What can't be listed is left out: the host is told less, and the site is served all the same.
    let ways = if_addrs::get_if_addrs().unwrap_or_default().into_iter();
    let mut ways: Vec<Way> = ways
        .filter(|way| !way.is_loopback() && !way.is_link_local())
        .filter(|way| way.ip() == bind || (bind.is_unspecified() && way.ip().is_ipv4()))
        .map(|way| Way { ip: way.ip(), name: way.name })
        .collect();
    let first = outward();
    ways.sort_by_key(|way| Some(way.ip) != first);
    ways
}

/// The address that this machine uses towards others, rather than towards its own virtual machines and containers.
/// Connecting such a socket asks the system for a route, and sends nothing.
fn outward() -> Option<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    // An address that is reserved for documentation: nobody has it.
    socket.connect((Ipv4Addr::new(192, 0, 2, 1), 9)).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_address_is_named_that_only_this_machine_has() {
        for bind in ["0.0.0.0", "::"] {
            let ways = addresses(bind.parse().unwrap());
            assert!(ways.iter().all(|way| !way.ip.is_loopback() && !way.ip.is_unspecified()), "{ways:?}");
        }
        assert_eq!(addresses(Ipv4Addr::LOCALHOST.into()), []);
    }
}
