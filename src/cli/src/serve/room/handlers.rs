//! The room over HTTP: methods, the key, bodies and statuses.

use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;

use axum::Extension;
use axum::body::{Body, HttpBody as _};
use axum::extract::{Request, State};
use axum::http::header::{self, HeaderMap, HeaderValue};
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse, Response};
use qrcode::{Color, QrCode};
use serde_json::{Value, json};

use super::messages::{Get, Post, Put};
use super::refusal::Refusal;
use super::{Room, limits};
use crate::serve::host::Host;
use crate::serve::peer::Peer;

/// Answers any request to the room.
pub(super) async fn answer(
    State(room): State<Arc<Room>>,
    Extension(peer): Extension<Peer>,
    request: Request,
) -> Response {
    let mut response = match act(&room, peer, request).await {
        Ok(Some(json)) => with_json(StatusCode::OK, json),
        Ok(None) => StatusCode::NO_CONTENT.into_response(),
        Err(refusal) => refuse(&refusal),
    };
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

/// Does what is asked, and returns the JSON to answer with, if any.
async fn act(room: &Room, peer: Peer, request: Request) -> Result<Option<String>, Refusal> {
    let (request, body) = request.into_parts();
    if request.headers.get("sec-fetch-site").is_some_and(|site| site == "cross-site" || site == "same-site") {
        return Err(Refusal::OtherSite);
    }
    let is_keyed = is_keyed(room, &request.headers);
    let peer = if is_keyed == Ok(true) { peer } else { vetted(room, peer, &request.headers)? };
    // A body is read before its request is refused. Otherwise the connection is reset, and the page may miss the status.
    match request.method {
        Method::GET | Method::HEAD => get(room, peer, is_keyed?, request.uri.query().unwrap_or("")).await.map(Some),
        Method::PUT => {
            let body = read(room, body, limits::PUT_BYTES).await;
            needs_key(is_keyed?)?;
            room.hub.put(Put::read(&body?)?).map(Some)
        }
        Method::POST => {
            let body = read(room, body, limits::DONE_BYTES).await;
            is_keyed?;
            needs_json(&request.headers)?;
            // Before the body is looked at, because checking a run is the most work that a participant can cause.
            room.hub.inside(|session, now| session.admit(peer, now))?;
            let (seat, post) = Post::read(&body?)?;
            room.hub.inside(|session, now| session.post(seat, peer, post, now)).map(|()| None)
        }
        Method::DELETE => {
            needs_key(is_keyed?)?;
            room.hub.close();
            Ok(None)
        }
        _ => Err(Refusal::Method),
    }
}

/// Refuses what a page of another site may have sent. Such a page in the presenter's browser could take every seat,
/// so this machine is free of limits only where the request is known to come from the course.
fn vetted(room: &Room, peer: Peer, headers: &HeaderMap) -> Result<Peer, Refusal> {
    // Every browser sends it.
    let Some(host) = headers.get(header::HOST) else { return Ok(peer) };
    let host = host.to_str().ok().and_then(|host| host.parse::<Host>().ok());
    let host = host.filter(|host| host.is_ours(room.place.given.as_ref())).ok_or(Refusal::OtherHost)?;
    // Another origin can send this header only after asking, and the room never agrees.
    let is_own_page = host.is_loopback() || headers.contains_key("x-requested-with");
    Ok(Peer { is_local: peer.is_local && is_own_page, ..peer })
}

async fn get(room: &Room, peer: Peer, is_keyed: bool, query: &str) -> Result<String, Refusal> {
    match Get::read(query)? {
        Get::State(poll) if is_keyed => Ok(room.hub.keyed_view(poll.seen).await),
        Get::State(poll) => Ok(room.hub.public_view(poll, peer).await),
        Get::Run(number) => {
            needs_key(is_keyed)?;
            let code = room.hub.inside(|session, _| Ok(session.code(number).map(|code| json!({ "code": code }))));
            code.ok().flatten().map(|code| code.to_string()).ok_or(Refusal::RunGone)
        }
        Get::Ways => {
            needs_key(is_keyed)?;
            let ways = room.place.addresses(&room.place.ways()).into_iter().map(|(address, name)| {
                json!({ "address": address, "name": name, "code": rows(&address), "lead": rows(&room.lead(&address)) })
            });
            Ok(json!({ "ways": ways.collect::<Value>() }).to_string())
        }
        Get::Address => {
            let first = peer.is_local.then(|| room.place.addresses(&room.place.ways()).into_iter().next()).flatten();
            Ok(first.map_or_else(|| json!({}), |(address, _)| json!({ "address": address })).to_string())
        }
    }
}

/// Whether the request has the key; a wrong one is refused. Other schemes than `Bearer` are meant for a proxy.
fn is_keyed(room: &Room, headers: &HeaderMap) -> Result<bool, Refusal> {
    let shown = headers.get(header::AUTHORIZATION).and_then(|value| value.as_bytes().split_at_checked("bearer".len()));
    match shown.filter(|(scheme, _)| scheme.eq_ignore_ascii_case(b"bearer")) {
        Some((_, key)) => needs_key(room.key.is(key.trim_ascii())).map(|()| true),
        None => Ok(false),
    }
}

fn needs_key(is_keyed: bool) -> Result<(), Refusal> {
    if is_keyed { Ok(()) } else { Err(Refusal::WrongKey) }
}

/// A page of another origin can send this type only after asking, and the room never agrees.
fn needs_json(headers: &HeaderMap) -> Result<(), Refusal> {
    let kind = headers.get(header::CONTENT_TYPE).and_then(|kind| kind.to_str().ok()?.split(';').next());
    if kind.is_some_and(|kind| kind.trim().eq_ignore_ascii_case("application/json")) {
        Ok(())
    } else {
        Err(Refusal::NotJson)
    }
}

/// A whole body of at most `most` bytes, if it arrives in time.
async fn read(room: &Room, mut body: Body, most: usize) -> Result<Vec<u8>, Refusal> {
    let whole = async {
        let mut bytes = Vec::new();
        while let Some(frame) = poll_fn(|context| Pin::new(&mut body).poll_frame(context)).await {
            let data = frame.map_err(|_| Refusal::malformed("its body is cut short"))?.into_data().unwrap_or_default();
            if bytes.len() + data.len() > most {
                return Err(Refusal::TooLarge(most));
            }
            bytes.extend_from_slice(&data);
        }
        Ok(bytes)
    };
    let clock = &room.hub.clock;
    tokio::select! {
        whole = whole => whole,
        () = clock.until(clock.now() + limits::BODY_TIME) => Err(Refusal::TooSlow),
    }
}

/// The QR code of a text, without its quiet zone: `1` is dark. A text that is too long for one has no rows.
fn rows(text: &str) -> Vec<String> {
    let Ok(code) = QrCode::new(text) else { return Vec::new() };
    let row = |row: &[Color]| row.iter().map(|module| module.select('1', '0')).collect();
    code.to_colors().chunks(code.width()).map(row).collect()
}

fn refuse(refusal: &Refusal) -> Response {
    let mut response = with_json(refusal.status(), json!({ "error": refusal.to_string() }).to_string());
    let (name, value) = match refusal {
        Refusal::WrongKey => (header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer")),
        Refusal::Method => (header::ALLOW, HeaderValue::from_static("GET, HEAD, PUT, POST, DELETE")),
        Refusal::TooFast(wait) => (header::RETRY_AFTER, (wait.as_secs() + u64::from(wait.subsec_nanos() > 0)).into()),
        _ => return response,
    };
    response.headers_mut().insert(name, value);
    response
}

fn with_json(status: StatusCode, json: String) -> Response {
    (status, [(header::CONTENT_TYPE, "application/json")], json).into_response()
}
