//! The server's listening address, and the URLs that lead to it.

use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};

use super::base_path::BasePath;
use super::host::Host;

/// Everything needed to build the site's URLs.
#[derive(Clone, Debug)]
pub(crate) struct Endpoint {
    pub(crate) socket: SocketAddr,
    pub(crate) base: BasePath,
    /// The value of `--address`.
    pub(crate) public_host: Option<Host>,
    /// Always [`list_interfaces`], except in tests.
    pub(crate) list_interfaces: fn(IpAddr) -> Vec<Interface>,
}

/// A URL at which other machines may reach the site.
#[derive(Debug)]
pub(crate) struct NetworkUrl {
    pub(crate) url: String,
    /// The name of the interface, or `--address`.
    pub(crate) label: String,
}

/// A network interface of this machine, such as `wlan0` or `Ethernet`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Interface {
    pub(crate) ip: IpAddr,
    pub(crate) name: String,
}

impl Endpoint {
    pub(crate) fn new(socket: SocketAddr, base: BasePath, public_host: Option<Host>) -> Self {
        Self { socket, base, public_host, list_interfaces }
    }

    /// Returns the site's URL for a browser on this machine.
    pub(crate) fn local_url(&self) -> String {
        let ip = self.socket.ip();
        self.url_for(if ip.is_unspecified() { Ipv4Addr::LOCALHOST.into() } else { ip })
    }

    /// Returns the site's URLs for other machines, likeliest first.
    ///
    /// They aren't cached, because a laptop may join a network after the server has started.
    pub(crate) fn network_urls(&self) -> Vec<NetworkUrl> {
        let mut urls = Vec::new();
        if let Some(host) = &self.public_host {
            let url = format!("http://{}{}", host.authority(self.socket.port()), self.base);
            urls.push(NetworkUrl { url, label: "--address".to_owned() });
        }
        for interface in (self.list_interfaces)(self.socket.ip()) {
            urls.push(NetworkUrl { url: self.url_for(interface.ip), label: interface.name });
        }
        urls
    }

    fn url_for(&self, ip: IpAddr) -> String {
        format!("http://{}{}", SocketAddr::new(ip, self.socket.port()), self.base)
    }
}

/// Lists the interfaces through which other machines can reach a socket bound to `bound_ip`, likeliest first.
fn list_interfaces(bound_ip: IpAddr) -> Vec<Interface> {
    // If they can't be listed, the site is still served, and only its URLs aren't shown.
    let mut interfaces: Vec<Interface> = if_addrs::get_if_addrs()
        .unwrap_or_default()
        .into_iter()
        .filter(|interface| !interface.is_loopback() && !interface.is_link_local())
        .filter(|interface| interface.ip() == bound_ip || (bound_ip.is_unspecified() && interface.ip().is_ipv4()))
        .map(|interface| Interface { ip: interface.ip(), name: interface.name })
        .collect();
    if interfaces.len() > 1 {
        let preferred_ip = default_route_ip();
        interfaces.sort_by_key(|interface| Some(interface.ip) != preferred_ip);
    }
    interfaces
}

/// Returns the address that this machine uses for the outside world, rather than for its containers and VMs.
fn default_route_ip() -> Option<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    // Connecting a UDP socket picks a route but sends nothing. This address is reserved for documentation.
    socket.connect((Ipv4Addr::new(192, 0, 2, 1), 9)).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loopback_interfaces_are_never_listed() {
        for bound_ip in ["0.0.0.0", "::"] {
            let interfaces = list_interfaces(bound_ip.parse().unwrap());
            assert!(
                interfaces.iter().all(|interface| !interface.ip.is_loopback() && !interface.ip.is_unspecified()),
                "{interfaces:?}"
            );
        }
        assert_eq!(list_interfaces(Ipv4Addr::LOCALHOST.into()), []);
    }
}
