//! Serves `building.json`, which a preview's pages poll to learn when to reload and which errors to show.

use std::sync::Arc;

use axum::Router;
use axum::extract::Extension;
use axum::http::header::CONTENT_TYPE;
use axum::routing::get;

use crate::commands::own_course::preview::{SharedStatus, Status};
use crate::server::peer::Peer;
use crate::server::{BasePath, Room};

/// Returns the route. While a room is open, only the host's machine gets the real status, because a reload would reset
/// the labs that participants are working on.
pub(super) fn router(base: &BasePath, status: SharedStatus, room: Option<Arc<Room>>) -> Router {
    let handler = move |Extension(peer): Extension<Peer>| async move {
        let is_room_open = room.is_some_and(|room| room.is_open());
        let mut status = if is_room_open && !peer.is_local { Status::default() } else { status.get() };
        // A host may teach with warnings, so they stay off the projector and other people's screens.
        if is_room_open || !peer.is_local {
            status.warnings.clear();
        }
        ([(CONTENT_TYPE, "application/json")], serde_json::json!(status).to_string())
    };
    Router::new().route(&format!("{base}building.json"), get(handler))
}
