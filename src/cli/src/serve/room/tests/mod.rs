//! The room over the site's router, with made-up addresses and a clock that only the test moves.

mod answers;
mod challenges;
mod leading;
mod limits;
mod seats;
mod waiting;

use std::net::IpAddr;
use std::path::Path;
use std::time::Duration;

use axum::body::{Body, to_bytes};
use axum::http::{HeaderMap, Request, request};
use model::Op;
use model::scenario::Scheduled;
use registry::Scenario;
use serde_json::{Value, json};
use sim::{Action, By, ProcessId, Time};
use tokio::sync::watch;
use tokio::task::{JoinHandle, yield_now};
use tower::ServiceExt as _;
use tower_http::services::fs::TokioBackend;

use super::*;
use crate::serve::site;
use crate::serve::ways::Way;

const HERE: Peer = Peer { address: IpAddr::V4(std::net::Ipv4Addr::LOCALHOST), is_local: true };

/// Another machine on the network.
fn phone(nth: u32) -> Peer {
    Peer::new([10, 0, (nth >> 8) as u8, nth as u8].into(), [10, 9, 9, 9].into())
}

fn seat(nth: u32) -> String {
    format!("{nth:016x}")
}

/// A server below `/a/`, on a machine with two networks.
struct Server {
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

/// A request on its way.
struct Sent(JoinHandle<Reply>);

impl Server {
    fn closed() -> Self {
        let look_up = |_| {
            let way = |last, name: &str| Way { ip: [10, 9, 9, last].into(), name: name.into() };
            vec![way(9, "wlan0"), way(1, "docker0")]
        };
        Self::with_ways(look_up)
    }

    fn with_ways(look_up: fn(IpAddr) -> Vec<Way>) -> Self {
        let place = Place { at: "0.0.0.0:8080".parse().unwrap(), base: "/a/".parse().unwrap(), given: None, look_up };
        let (time, paused) = watch::channel(Duration::ZERO);
        let room = Arc::new(Room { key: Key::new().unwrap(), place, hub: Hub::new(Clock::Paused(paused)) });
        let router = site::router(Path::new("no files"), TokioBackend, &room.place.base, room.router());
        Self { room, router, time }
    }

    async fn open() -> Self {
        let server = Self::closed();
        server.set(json!({ "open": true })).await;
        server
    }

    /// With the question `q` open, in its first round, with three choices.
    async fn asking() -> Self {
        let server = Self::open().await;
        server.set(json!({ "ask": { "id": "q", "round": 1, "choices": 3 } })).await;
        server
    }

    fn request(method: &str, query: &str) -> request::Builder {
        Request::builder().method(method).uri(format!("/a/room?{query}"))
    }

    fn keyed(&self, method: &str, query: &str) -> request::Builder {
        Self::request(method, query).header("authorization", format!("Bearer {}", self.room.key.reveal()))
    }

    fn posting() -> request::Builder {
        Self::request("POST", "").header("content-type", "application/json")
    }

    /// Sends a request, and lets the server get as far with it as it can. Every reply is checked for what all share.
    async fn send(&self, from: Peer, request: request::Builder, body: impl Into<Body>) -> Sent {
        let response = self.router.clone().oneshot(request.extension(from).body(body.into()).unwrap());
        let sent = Sent(tokio::spawn(async {
            let (parts, body) = response.await.unwrap().into_parts();
            let (status, headers) = (parts.status.as_u16(), parts.headers);
            let body = to_bytes(body, usize::MAX).await.unwrap();
            assert_eq!(headers["cache-control"], "no-store");
            assert!(headers["content-security-policy"].to_str().unwrap().ends_with("frame-ancestors 'self'"));
            assert!(!headers.contains_key("access-control-allow-origin"));
            assert!(status == 204 || headers["content-type"] == "application/json");
            let json = if status == 204 { Value::Null } else { serde_json::from_slice(&body).unwrap() };
            assert!(status < 400 || json["error"].as_str().is_some_and(|error| error.ends_with('.')), "{json}");
            Reply { status, headers, json }
        }));
        settle().await;
        sent
    }

    /// The same, for a request that must be answered at once.
    async fn ask(&self, from: Peer, request: request::Builder, body: impl Into<Body>) -> Reply {
        self.send(from, request, body).await.reply().await
    }

    async fn put(&self, body: Value) -> Reply {
        self.ask(HERE, self.keyed("PUT", ""), body.to_string()).await
    }

    /// A PUT that must succeed. Returns the keyed view.
    async fn set(&self, body: Value) -> Value {
        let reply = self.put(body).await;
        assert_eq!(reply.status, 200, "{reply:?}");
        reply.json
    }

    async fn close(&self) {
        assert_eq!(self.ask(HERE, self.keyed("DELETE", ""), "").await.status, 204);
    }

    async fn view(&self) -> Value {
        self.ask(HERE, self.keyed("GET", ""), "").await.json
    }

    async fn get(&self, from: Peer, query: &str) -> Reply {
        self.ask(from, Self::request("GET", query), "").await
    }

    async fn state(&self) -> Value {
        self.get(phone(0), "").await.json
    }

    /// Asks for a seat as a follower, and returns whether it was given.
    async fn sit(&self, from: Peer, nth: u32) -> bool {
        let state = self.get(from, &format!("seat={}&follows=1", seat(nth))).await.json;
        assert!(state["room"].is_string(), "{state}");
        state.get("unseated").is_none()
    }

    /// A participant's request for what comes after this state.
    async fn wait(&self, state: &Value) -> Sent {
        self.send(phone(0), Self::request("GET", &seen(state)), "").await
    }

    /// The presenter's request for what comes after this view.
    async fn watch(&self, view: &Value) -> Sent {
        self.send(HERE, self.keyed("GET", &seen(view)), "").await
    }

    async fn post(&self, from: Peer, body: Value) -> u16 {
        self.ask(from, Self::posting(), body.to_string()).await.status
    }

    /// Answers the question of [`Server::asking`].
    async fn answer(&self, from: Peer, nth: u32, letters: &str) -> u16 {
        self.post(from, json!({ "seat": seat(nth), "ask": "q", "round": 1, "answers": letters })).await
    }

    async fn pass_ms(&self, ms: u64) {
        self.time.send_modify(|now| *now += Duration::from_millis(ms));
        settle().await;
    }
}

impl Sent {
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
async fn settle() {
    for _ in 0..8 {
        yield_now().await;
    }
}

fn seen(state: &Value) -> String {
    format!("seen={}.{}", state["room"].as_str().unwrap(), state["at"])
}

/// A Raft cluster whose lesson crashes C, and whose reader does these things, one a second.
fn scenario(acts: &[Action<Op>]) -> Scenario {
    let lab = "id = 'x'\ntitle = 'X'\ncaption = 'X.'\nprotocol = 'raft'\nnodes = ['A', 'B', 'C']\nclients = 1\n\
               seed = 1\nuntil = '60s'\nposter = '1s'\nat = [{ time = '500ms', do = { crash = 'C' } }]";
    let mut scenario = course::lab_file::parse("x.toml", lab).unwrap().0.scenario;
    let timed =
        |(s, action): (u64, &Action<Op>)| Scheduled { at: Time(s * 1_000_000), by: By::Reader, action: action.clone() };
    scenario.script.extend((1..).zip(acts).map(timed));
    scenario
}

fn crash(node: u8) -> Action<Op> {
    Action::Crash(ProcessId(node).into())
}

fn code(scenario: &Scenario) -> String {
    labs::encode_run(scenario, Time(0))
}

/// The code of a run in which the reader crashes A. Each seed gives another.
fn run(seed: u64) -> String {
    code(&Scenario { seed, ..scenario(&[crash(0)]) })
}

/// Codes that are no run: garbled, cut short, and intact but not valid.
fn bad_runs() -> [String; 4] {
    [String::new(), "not a run".into(), run(1)[..20].into(), code(&scenario(&[crash(99)]))]
}
