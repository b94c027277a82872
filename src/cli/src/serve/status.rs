//! Tells the pages of a preview when to reload, and which errors to show.

use std::sync::Arc;

use axum::Router;
use axum::extract::Extension;
use axum::http::header::CONTENT_TYPE;
use axum::routing::get;

use super::peer::Peer;
use super::room::Room;
use super::site::Base;
use crate::own_course::preview::{SharedStatus, Status};

/// Answers at `building.json`. While a room is open, only the host's machine is told: a reload would reset the labs that
/// the participants are working on.
pub(super) fn router(base: &Base, status: SharedStatus, room: Option<Arc<Room>>) -> Router {
    let answer = move |Extension(peer): Extension<Peer>| {
        let is_participant = !peer.is_local && room.as_ref().is_some_and(|room| room.is_open());
        let status = if is_participant { Status::default() } else { status.get() };
        std::future::ready(([(CONTENT_TYPE, "application/json")], serde_json::json!(status).to_string()))
    };
    Router::new().route(&format!("{base}building.json"), get(answer))
}
