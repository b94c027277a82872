//! Tests the room through the site's router, with made-up addresses and a manual clock. This file has the helpers.

mod answers;
mod challenges;
mod limits;
mod long_polling;
mod presenter;
mod seats;
mod turns;
mod votes;

use std::net::IpAddr;
use std::path::Path;
use std::time::Duration;

use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, Request, request};
use model::Op;
use model::scenario::Scheduled;
use registry::Scenario;
use serde_json::{Value, json};
use sim::{Action, Initiator, ProcessId, Time};
use tokio::sync::watch;
use tokio::task::{JoinHandle, yield_now};
use tower::ServiceExt as _;
use tower_http::services::fs::TokioBackend;

use super::*;
use crate::server::endpoint::Interface;
use crate::server::site;

const LOCAL: Peer = Peer { address: IpAddr::V4(std::net::Ipv4Addr::LOCALHOST), is_local: true };

/// Returns a remote peer. Each number gives a different address.
fn phone(number: u32) -> Peer {
    let [_, _, high, low] = number.to_be_bytes();
    let server_address = [10, 9, 9, 9].into();
    Peer::new([10, 0, high, low].into(), server_address)
}

fn seat_id(number: u32) -> String {
    format!("{number:016x}")
}

/// A server under `/a/`, on a machine with two networks.
struct TestServer {
    room: Arc<Room>,
    router: Router,
    time: watch::Sender<Duration>,
}

#[derive(Debug)]
struct Reply {
    status: u16,
    headers: HeaderMap,
    json: Value,
}

/// The reply to a request that may still be waiting.
struct PendingReply(JoinHandle<Reply>);

impl TestServer {
    fn closed() -> Self {
        let list_interfaces = |_| {
            let interface = |last_byte, name: &str| Interface { ip: [10, 9, 9, last_byte].into(), name: name.into() };
            vec![interface(9, "wlan0"), interface(1, "docker0")]
        };
        Self::with_interfaces(list_interfaces)
    }

    fn with_interfaces(list_interfaces: fn(IpAddr) -> Vec<Interface>) -> Self {
        let endpoint = Endpoint {
            socket: "0.0.0.0:8080".parse().unwrap(),
            base: "/a/".parse().unwrap(),
            public_host: None,
            list_interfaces,
        };
        let (time, time_receiver) = watch::channel(Duration::ZERO);
        let room = Arc::new(Room {
            key: PresenterKey::generate().unwrap(),
            endpoint,
            hub: Hub::new(Clock::Manual(time_receiver)),
        });
        let router = site::router(Path::new("no files"), TokioBackend, &room.endpoint.base, room.router());
        Self { room, router, time }
    }

    async fn open() -> Self {
        let server = Self::closed();
        server.update(json!({ "open": true })).await;
        server
    }

    /// Opens a room that asks the question `q`, in round 1, with three choices.
    async fn with_question() -> Self {
        let server = Self::open().await;
        server.update(json!({ "ask": { "id": "q", "round": 1, "choices": 3 } })).await;
        server
    }

    fn request(method: &str, query: &str) -> request::Builder {
        Request::builder().method(method).uri(format!("/a/room?{query}"))
    }

    fn presenter_request(&self, method: &str, query: &str) -> request::Builder {
        Self::request(method, query).header("authorization", format!("Bearer {}", self.room.key.reveal()))
    }

    fn post_request() -> request::Builder {
        Self::request("POST", "").header("content-type", "application/json")
    }

    /// Sends a request, and runs the server until it replies or waits. Checks the headers that every reply must have.
    async fn send(&self, from: Peer, request: request::Builder, body: impl Into<Body>) -> PendingReply {
        let response = self.router.clone().oneshot(request.extension(from).body(body.into()).unwrap());
        let pending = PendingReply(tokio::spawn(async {
            let (parts, body) = response.await.unwrap().into_parts();
            let status = parts.status.as_u16();
            let headers = parts.headers;
            let body = to_bytes(body, usize::MAX).await.unwrap();
            assert_eq!(headers["cache-control"], "no-store");
            assert!(headers["content-security-policy"].to_str().unwrap().ends_with("frame-ancestors 'self'"));
            assert!(!headers.contains_key("access-control-allow-origin"));
            assert!(status == 204 || headers["content-type"] == "application/json");
            let json = if status == 204 { Value::Null } else { serde_json::from_slice(&body).unwrap() };
            assert!(status < 400 || json["error"].as_str().is_some_and(|error| error.ends_with('.')), "{json}");
            Reply { status, headers, json }
        }));
        run_until_idle().await;
        pending
    }

    /// Sends a request that must be answered at once.
    async fn fetch(&self, from: Peer, request: request::Builder, body: impl Into<Body>) -> Reply {
        self.send(from, request, body).await.reply().await
    }

    async fn put(&self, body: Value) -> Reply {
        self.fetch(LOCAL, self.presenter_request("PUT", ""), body.to_string()).await
    }

    /// Sends a PUT that must succeed, and returns the presenter's view.
    async fn update(&self, body: Value) -> Value {
        let reply = self.put(body).await;
        assert_eq!(reply.status, 200, "{reply:?}");
        reply.json
    }

    async fn close(&self) {
        assert_eq!(self.fetch(LOCAL, self.presenter_request("DELETE", ""), "").await.status, 204);
    }

    async fn presenter_view(&self) -> Value {
        self.fetch(LOCAL, self.presenter_request("GET", ""), "").await.json
    }

    async fn get(&self, from: Peer, query: &str) -> Reply {
        self.fetch(from, Self::request("GET", query), "").await
    }

    async fn participant_view(&self) -> Value {
        self.get(phone(0), "").await.json
    }

    /// Requests a seat as a follower, and returns whether it was granted.
    async fn take_seat(&self, from: Peer, seat: u32) -> bool {
        let state = self.get(from, &format!("seat={}&follows=1", seat_id(seat))).await.json;
        assert!(state["room"].is_string(), "{state}");
        state.get("unseated").is_none()
    }

    /// Starts a long poll by a participant who has seen `state`.
    async fn poll_as_participant(&self, state: &Value) -> PendingReply {
        self.send(phone(0), Self::request("GET", &seen_query(state)), "").await
    }

    /// Starts a long poll by a presenter who has seen `view`.
    async fn poll_as_presenter(&self, view: &Value) -> PendingReply {
        self.send(LOCAL, self.presenter_request("GET", &seen_query(view)), "").await
    }

    async fn post(&self, from: Peer, body: Value) -> u16 {
        self.fetch(from, Self::post_request(), body.to_string()).await.status
    }

    /// Answers the question of [`TestServer::with_question`], and returns the status.
    async fn answer(&self, from: Peer, seat: u32, letters: &str) -> u16 {
        self.post(from, json!({ "seat": seat_id(seat), "ask": "q", "round": 1, "answers": letters })).await
    }

    async fn advance_ms(&self, ms: u64) {
        self.time.send_modify(|now| *now += Duration::from_millis(ms));
        run_until_idle().await;
    }
}

impl PendingReply {
    fn is_waiting(&self) -> bool {
        !self.0.is_finished()
    }

    async fn reply(self) -> Reply {
        assert!(!self.is_waiting(), "the request is still waiting");
        self.0.await.unwrap()
    }

    async fn json(self) -> Value {
        self.reply().await.json
    }
}

/// Lets every task run until it waits. Tests have one thread, and the room does no I/O.
async fn run_until_idle() {
    for _ in 0..8 {
        yield_now().await;
    }
}

fn seen_query(state: &Value) -> String {
    format!("seen={}.{}", state["room"].as_str().unwrap(), state["at"])
}

/// Returns a Raft scenario in which the lesson crashes C, and the reader takes these actions, one per second.
fn scenario(actions: &[Action<Op>]) -> Scenario {
    let lab = "id = 'x'\ntitle = 'X'\ncaption = 'X.'\nprotocol = 'raft'\nnodes = ['A', 'B', 'C']\nclients = 1\n\
               seed = 1\nuntil = '60s'\nposter = '1s'\nat = [{ time = '500ms', do = { crash = 'C' } }]";
    let mut scenario = course::lab_file::parse("x.toml", lab).unwrap().0.scenario;
    for (second, action) in (1..).zip(actions) {
        scenario.script.push(Scheduled { at: Time(second * 1_000_000), by: Initiator::Reader, action: action.clone() });
    }
    scenario
}

fn crash(node: u8) -> Action<Op> {
    Action::Crash(ProcessId(node).into())
}

fn encode(scenario: &Scenario) -> String {
    labs::encode_run(scenario, Time(0))
}

/// Encodes a run in which the reader crashes A. Each seed gives a different code.
fn run_code(seed: u64) -> String {
    encode(&Scenario { seed, ..scenario(&[crash(0)]) })
}

/// Returns codes that are empty, garbled, truncated, and well-formed but invalid.
fn invalid_run_codes() -> [String; 4] {
    [String::new(), "not a run".into(), run_code(1)[..20].into(), encode(&scenario(&[crash(99)]))]
}
