//! A workshop's room: the participants, their answers, and the state that the presenter shares with them.
//!
//! The room exists only in memory, and knows nothing about the course except how to decode runs and actions. `README.md` describes
//! the protocol and the modules.

mod challenges;
mod clock;
mod error;
mod fields;
mod guards;
mod handlers;
mod hub;
mod key;
mod limits;
mod messages;
mod rate_limiter;
mod seat_id;
mod seats;
mod session;
#[cfg(test)]
mod tests;
mod text;
mod turns;
mod votes;

use std::sync::Arc;

use axum::Router;
use axum::routing::any;

use super::endpoint::Endpoint;
use super::peer::Peer;
use crate::error::CliError;
use clock::Clock;
use hub::Hub;
use key::PresenterKey;

/// A server's only room, which the presenter opens and closes.
#[derive(Debug)]
pub(crate) struct Room {
    key: PresenterKey,
    endpoint: Endpoint,
    hub: Hub,
}

impl Room {
    /// The room's route, relative to the base path. A built site has a placeholder file of this name, so that pages on
    /// a static host learn that there is no room.
    pub(crate) const PATH: &str = "room";

    /// Creates a closed room with a new key.
    pub(crate) fn new(endpoint: Endpoint) -> Result<Arc<Self>, CliError> {
        let key = PresenterKey::generate().map_err(|error| {
            CliError(format!("can't generate the room's key ({error}); --no-room serves without one"))
        })?;
        Ok(Arc::new(Self { key, endpoint, hub: Hub::new(Clock::start()) }))
    }

    /// Returns the URL of the presenter's page, which contains the secret key.
    pub(crate) fn presenter_url(&self, site_url: &str) -> String {
        format!("{site_url}presenter/#key={}", self.key.reveal())
    }

    /// Returns the room's route. Each request must carry its [`Peer`] as an extension.
    pub(crate) fn router(self: &Arc<Self>) -> Router {
        let path = format!("{}{}", self.endpoint.base, Self::PATH);
        Router::new().route(&path, any(handlers::handle)).with_state(Arc::clone(self))
    }

    #[cfg(feature = "finish")]
    pub(crate) fn is_open(&self) -> bool {
        self.hub.limit_multiplier().is_some()
    }

    /// Closes the room for good, and answers all long polls so that they don't delay the server's shutdown.
    pub(super) fn shut_down(&self) {
        self.hub.shut_down();
    }
}

/// Returns how many connections a peer may hold. `is_busy` means that over half of the server's connections are in use.
///
/// A whole class may share one address, behind NAT or a container's port mapping. In an open room, the presenter sees
/// that and can raise the limit. Otherwise nobody can, so the limit applies only once connections become scarce.
pub(super) fn connection_limit(room: Option<&Room>, peer: Peer, is_busy: bool) -> usize {
    if peer.is_local {
        return usize::MAX;
    }
    match room.and_then(|room| room.hub.limit_multiplier()) {
        Some(multiplier) => limits::CONNECTIONS_PER_ADDRESS * multiplier as usize,
        None if is_busy => limits::CONNECTIONS_PER_ADDRESS,
        None => usize::MAX,
    }
}
