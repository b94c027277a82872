//! The room's HTTP layer: turns requests into calls to the hub, and the results into responses.

use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;

use axum::Extension;
use axum::body::{Body, HttpBody as _};
use axum::extract::{Request, State};
use axum::http::header::{self, HeaderValue};
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse, Response};
use qrcode::{Color, QrCode};
use serde_json::{Value, json};

use super::clock::Clock;
use super::error::RoomError;
use super::guards::{self, Role};
use super::messages::{Query, Submission, Update};
use super::{Room, limits};
use crate::server::peer::Peer;

pub(super) async fn handle(
    State(room): State<Arc<Room>>,
    Extension(peer): Extension<Peer>,
    request: Request,
) -> Response {
    let mut response = dispatch(&room, peer, request).await.unwrap_or_else(|error| error_response(&error));
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

async fn dispatch(room: &Room, peer: Peer, request: Request) -> Result<Response, RoomError> {
    let (head, body) = request.into_parts();
    guards::reject_cross_origin(&head.headers)?;
    // A wrong key is reported only after the body has been read. Otherwise the connection would be reset, and the page
    // might never see the status.
    let authenticated = guards::authenticate(&head.headers, &room.key);
    let peer = match authenticated {
        Ok(Role::Presenter) => peer,
        _ => guards::verify_peer(&head.headers, peer, room.endpoint.public_host.as_ref())?,
    };
    match head.method {
        Method::GET | Method::HEAD => {
            let role = authenticated?;
            let query = Query::parse(head.uri.query().unwrap_or_default())?;
            Ok(json_response(StatusCode::OK, answer_query(room, peer, role, query).await?))
        }
        Method::PUT => {
            let body = read_body(body, limits::PUT_BYTES, &room.hub.clock).await;
            authenticated?.require_presenter()?;
            let view = room.hub.update(Update::parse(&body?)?)?;
            Ok(json_response(StatusCode::OK, view))
        }
        Method::POST => {
            let body = read_body(body, limits::POST_BYTES, &room.hub.clock).await;
            authenticated?;
            guards::require_json(&head.headers)?;
            // Rate-limit before parsing, because validating a run is the most work that a participant can cause.
            room.hub.with_session(|session, now| session.rate_limit(peer, now))?;
            let (seat, submission) = Submission::parse(&body?)?;
            room.hub.with_session(|session, now| session.submit(seat, peer, submission, now))?;
            Ok(StatusCode::NO_CONTENT.into_response())
        }
        Method::DELETE => {
            authenticated?.require_presenter()?;
            room.hub.close();
            Ok(StatusCode::NO_CONTENT.into_response())
        }
        _ => Err(RoomError::MethodNotAllowed),
    }
}

/// Returns the JSON for a GET request.
async fn answer_query(room: &Room, peer: Peer, role: Role, query: Query<'_>) -> Result<String, RoomError> {
    match query {
        Query::State(poll) => Ok(match role {
            Role::Presenter => room.hub.poll_presenter_view(poll.seen).await,
            Role::Participant => room.hub.poll_participant_view(poll, peer).await,
        }),
        Query::RunCode(run_id) => {
            role.require_presenter()?;
            let code = room.hub.run_code(run_id).ok_or(RoomError::RunNotFound)?;
            Ok(json!({ "code": code }).to_string())
        }
        Query::AllUrls => {
            role.require_presenter()?;
            Ok(json!({ "ways": urls_with_qr_codes(room) }).to_string())
        }
        Query::BestUrl => {
            if peer.is_local
                && let Some(best) = room.endpoint.network_urls().first()
            {
                return Ok(json!({ "address": best.url }).to_string());
            }
            Ok(json!({}).to_string())
        }
    }
}

fn urls_with_qr_codes(room: &Room) -> Vec<Value> {
    let mut urls = Vec::new();
    for entry in room.endpoint.network_urls() {
        urls.push(json!({
            "address": entry.url,
            "name": entry.label,
            "code": qr_code_rows(&entry.url),
            "lead": qr_code_rows(&room.presenter_url(&entry.url)),
        }));
    }
    urls
}

/// Returns a QR code without its quiet zone, as rows of `1` (dark) and `0`. Text that is too long gives no rows.
fn qr_code_rows(text: &str) -> Vec<String> {
    let Ok(code) = QrCode::new(text) else { return Vec::new() };
    let to_digits = |row: &[Color]| row.iter().map(|color| color.select('1', '0')).collect();
    code.to_colors().chunks(code.width()).map(to_digits).collect()
}

/// Reads a whole body, unless it is too large or too slow.
async fn read_body(mut body: Body, bytes_max: usize, clock: &Clock) -> Result<Vec<u8>, RoomError> {
    let read_frames = async {
        let mut bytes = Vec::new();
        while let Some(frame) = poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await {
            let frame = frame.map_err(|_| RoomError::malformed("its body is truncated"))?;
            let data = frame.into_data().unwrap_or_default();
            if bytes.len() + data.len() > bytes_max {
                return Err(RoomError::BodyTooLarge { bytes_max });
            }
            bytes.extend_from_slice(&data);
        }
        Ok(bytes)
    };
    tokio::select! {
        result = read_frames => result,
        () = clock.sleep_until(clock.now() + limits::BODY_TIMEOUT) => Err(RoomError::BodyTimeout),
    }
}

fn error_response(error: &RoomError) -> Response {
    let mut response = json_response(error.status(), json!({ "error": error.to_string() }).to_string());
    let (name, value) = match error {
        RoomError::WrongKey => (header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer")),
        RoomError::MethodNotAllowed => (header::ALLOW, HeaderValue::from_static("GET, HEAD, PUT, POST, DELETE")),
        RoomError::RateLimited { retry_after } => {
            let seconds = retry_after.as_secs_f64().ceil() as u64;
            (header::RETRY_AFTER, seconds.into())
        }
        _ => return response,
    };
    response.headers_mut().insert(name, value);
    response
}

fn json_response(status: StatusCode, json: String) -> Response {
    (status, [(header::CONTENT_TYPE, "application/json")], json).into_response()
}
