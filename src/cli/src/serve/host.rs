//! The names by which a request may reach the room.
//!
//! Any site can point its own name at this machine (DNS rebinding), and its pages then count as the room's origin. So
//! the room answers only to names that no stranger can own.

use std::net::IpAddr;
use std::str::FromStr;

use axum::http::uri::Authority;

/// The endings that public DNS does not resolve.
const PRIVATE_DOMAINS: [&str; 6] = [".localhost", ".local", ".home.arpa", ".internal", ".lan", ".home"];

/// A name or an IP address, with or without a port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Host {
    /// In lower case. An IPv6 address is in brackets.
    name: String,
    port: Option<u16>,
}

impl FromStr for Host {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let bare = text.trim().trim_start_matches("http://").trim_end_matches('/');
        let authority = Authority::from_str(bare).ok().filter(|authority| {
            let whole = authority.port().map_or_else(String::new, |port| format!(":{port}"));
            !authority.host().is_empty() && bare == authority.host().to_owned() + &whole
        });
        let authority = authority.ok_or("give a name or an IP address, such as 192.168.1.20 or laptop.example:8080")?;
        Ok(Self { name: authority.host().trim_end_matches('.').to_ascii_lowercase(), port: authority.port_u16() })
    }
}

impl Host {
    /// Its name and port for a URL. Without a port of its own it has the server's.
    pub(super) fn authority(&self, server_port: u16) -> String {
        format!("{}:{}", self.name, self.port.unwrap_or(server_port))
    }

    /// Whether it can only mean this machine: it is an IP address, a private name, or the name that the host has given.
    pub(super) fn is_ours(&self, given: Option<&Self>) -> bool {
        self.ip().is_some()
            || !self.name.contains('.')
            || PRIVATE_DOMAINS.iter().any(|domain| self.name.ends_with(domain))
            || given.is_some_and(|given| given.name == self.name)
    }

    /// Whether browsers say in `sec-fetch-site` where a request to it comes from. Over plain HTTP, most names don't get that.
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
    fn an_address_is_read_as_people_type_it() {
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
