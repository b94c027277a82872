//! Checks on a request's headers: the presenter's key, and defences against requests from other websites.
//!
//! The room never approves a CORS preflight. So a request with a custom header or a JSON content type can't come from
//! a page of another origin.

use axum::http::header::{self, HeaderMap};

use super::error::RoomError;
use super::key::PresenterKey;
use crate::server::host::Host;
use crate::server::peer::Peer;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Presenter,
    Participant,
}

impl Role {
    pub(super) fn require_presenter(self) -> Result<(), RoomError> {
        match self {
            Self::Presenter => Ok(()),
            Self::Participant => Err(RoomError::WrongKey),
        }
    }
}

/// Rejects a wrong key, and treats a request without a key as a participant's.
pub(super) fn authenticate(headers: &HeaderMap, key: &PresenterKey) -> Result<Role, RoomError> {
    match bearer_token(headers) {
        None => Ok(Role::Participant),
        Some(token) if key.matches(token) => Ok(Role::Presenter),
        Some(_) => Err(RoomError::WrongKey),
    }
}

/// Ignores other authorization schemes, which are meant for a proxy in front of the server.
fn bearer_token(headers: &HeaderMap) -> Option<&[u8]> {
    let (scheme, token) = headers.get(header::AUTHORIZATION)?.as_bytes().split_at_checked("bearer".len())?;
    scheme.eq_ignore_ascii_case(b"bearer").then_some(token.trim_ascii())
}

/// Rejects a request that the browser marks as cross-origin. Over plain HTTP, browsers do that only for loopback hosts.
pub(super) fn reject_cross_origin(headers: &HeaderMap) -> Result<(), RoomError> {
    match headers.get("sec-fetch-site") {
        Some(site) if site == "cross-site" || site == "same-site" => Err(RoomError::CrossOrigin),
        _ => Ok(()),
    }
}

/// Rejects an untrusted `Host`, and returns the peer to apply the limits to.
///
/// Another website that is open in the presenter's browser could take every seat. So a local peer keeps its exemption
/// from the limits only if the request is known to come from the course's own pages.
pub(super) fn verify_peer(headers: &HeaderMap, peer: Peer, public_host: Option<&Host>) -> Result<Peer, RoomError> {
    // Browsers always send `Host`, so a request without it doesn't come from a web page.
    let Some(host) = headers.get(header::HOST) else { return Ok(peer) };
    let host = host.to_str().ok().and_then(|host| host.parse::<Host>().ok());
    let host = host.filter(|host| host.is_trusted(public_host)).ok_or(RoomError::UntrustedHost)?;
    let is_same_origin = host.is_loopback() || headers.contains_key("x-requested-with");
    Ok(Peer { is_local: peer.is_local && is_same_origin, ..peer })
}

pub(super) fn require_json(headers: &HeaderMap) -> Result<(), RoomError> {
    let content_type = headers.get(header::CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let media_type = content_type.split(';').next().unwrap_or_default().trim();
    if media_type.eq_ignore_ascii_case("application/json") { Ok(()) } else { Err(RoomError::NotJson) }
}
