//! Host names, from the `Host` header and from `--address`.
//!
//! Any website can point its own name at this machine (DNS rebinding), which makes its pages same-origin with the room.
//! So the room accepts only names that an outsider can't register.

use std::net::IpAddr;
use std::str::FromStr;

use axum::http::uri::Authority;

/// Suffixes that public DNS doesn't resolve.
const PRIVATE_DOMAINS: [&str; 6] = [".localhost", ".local", ".home.arpa", ".internal", ".lan", ".home"];

/// A host name or an IP address, with an optional port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Host {
    /// Lower case, with an IPv6 address in brackets.
    name: String,
    port: Option<u16>,
}

impl FromStr for Host {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        const HELP: &str = "expected a host name or an IP address, such as 192.168.1.20 or laptop.example:8080";

        let text = text.trim().trim_start_matches("http://").trim_end_matches('/');
        let authority = Authority::from_str(text).map_err(|_| HELP)?;
        let name = authority.host();
        // `Authority` also accepts a user name and a non-numeric port. Neither survives this round trip.
        let reassembled = match authority.port() {
            Some(port) => format!("{name}:{port}"),
            None => name.to_owned(),
        };
        if name.is_empty() || reassembled != text {
            return Err(HELP);
        }
        Ok(Self { name: name.trim_end_matches('.').to_ascii_lowercase(), port: authority.port_u16() })
    }
}

impl Host {
    /// Returns `name:port`, for use in a URL.
    pub(super) fn authority(&self, default_port: u16) -> String {
        format!("{}:{}", self.name, self.port.unwrap_or(default_port))
    }

    /// Returns whether this is an IP address, a private name, or the name given with `--address`.
    pub(super) fn is_trusted(&self, public_host: Option<&Self>) -> bool {
        self.ip().is_some()
            || !self.name.contains('.')
            || PRIVATE_DOMAINS.iter().any(|domain| self.name.ends_with(domain))
            || public_host.is_some_and(|host| host.name == self.name)
    }

    pub(super) fn is_loopback(&self) -> bool {
        self.name == "localhost" || self.ip().is_some_and(|ip| ip.is_loopback())
    }

    fn ip(&self) -> Option<IpAddr> {
        self.name.trim_matches(['[', ']']).parse().ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_hosts_as_people_type_them() {
        for (text, authority) in [
            ("192.168.1.20", "192.168.1.20:8080"),
            ("http://Laptop.Example:80/", "laptop.example:80"),
            ("[2001:db8::7]", "[2001:db8::7]:8080"),
        ] {
            assert_eq!(text.parse::<Host>().unwrap().authority(8080), authority);
        }
        for text in ["", "a b", "https://a.example", "a.example/path", "me@a.example", "a.example:port", ":80"] {
            assert!(text.parse::<Host>().is_err(), "{text}");
        }
    }
}
