//! Tests the real `cutset serve` with malformed requests, and with a port that is in use.

use std::ffi::OsStr;
use std::net::TcpListener;
use std::process::Command;
use std::{fs, thread};

use crate::test_server::{PAGE, SECRET, TestServer};

/// A seeded random number generator (SplitMix64).
struct Rng(u64);

impl Rng {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ (z >> 31)) % end as u64) as usize
    }

    fn pick<'a, T: ?Sized>(&mut self, choices: &[&'a T]) -> &'a T {
        choices[self.below(choices.len())]
    }

    fn bytes(&mut self, length_limit: usize) -> Vec<u8> {
        (0..self.below(length_limit)).map(|_| self.below(256) as u8).collect()
    }
}

const METHODS: [&str; 9] = ["GET", "HEAD", "POST", "PUT", "get", "CONNECT", "OPTIONS", "G\0T", ""];
const PATHS: [&str; 20] = [
    "/room",
    "/room?seat=0123456789abcdef&follows=1",
    "/room?seen=.&seat=%00&&=",
    "/room?run=18446744073709551616",
    "/room?ways&address",
    "/embed/..%2f..%2fsecret.txt",
    "/",
    "/lesson",
    "/../secret.txt",
    "/%2e%2e/secret.txt",
    "/..%5csecret.txt",
    "/lesson/..%2f..%2fsecret.txt",
    "/%",
    "/%00",
    "/%ff%fe",
    "*",
    "//",
    "http://x/",
    "\u{1f980}",
    "",
];
const VERSIONS: [&str; 5] = ["HTTP/1.1", "HTTP/1.0", "HTTP/2.0", "HTTP/9", ""];
const HEADERS: [&str; 17] = [
    "authorization: Bearer",
    "authorization: Bearer \u{1f980}",
    "content-type: application/json",
    "host: x",
    "host:",
    "range: bytes=0-",
    "range: bytes=9-1,-0,18446744073709551615-",
    "if-none-match: \"",
    "if-modified-since: Thu, 99 Foo 0000 99:99:99 GMT",
    "accept-encoding: br;q=9,,;,gzip;q=\u{7f}",
    "content-length: -1",
    "content-length: 18446744073709551616",
    "transfer-encoding: chunked",
    "transfer-encoding: chunked, identity, \u{b}",
    "expect: 100-continue",
    "upgrade: h2c",
    ": no name",
];

/// Assembles a request from odd pieces, and then corrupts it.
fn malformed_request(rng: &mut Rng) -> Vec<u8> {
    let method = rng.pick(&METHODS);
    let path = rng.pick(&PATHS);
    let version = rng.pick(&VERSIONS);
    let mut text = format!("{method} {path} {version}\r\n");
    for _ in 0..rng.below(6) {
        text += rng.pick(&HEADERS);
        text += rng.pick(&["\r\n", "\r\n", "\r\n", "\n", "\r"]);
    }
    if rng.below(50) == 0 {
        text += &"x: y\r\n".repeat(rng.below(5000));
    }
    text += "\r\n";
    let mut bytes = text.into_bytes();
    match rng.below(4) {
        0 => bytes.truncate(rng.below(bytes.len())),
        1 => bytes = rng.bytes(200),
        2 => bytes.extend(rng.bytes(200)),
        _ => {}
    }
    for _ in 0..rng.below(4) {
        if !bytes.is_empty() {
            let index = rng.below(bytes.len());
            bytes[index] = rng.below(256) as u8;
        }
    }
    bytes
}

const PUTS: [&str; 3] = [
    r#"{"place":"a/b/#c","cue":[1,{"d":null}],"all":true}"#,
    r#"{"ask":{"id":"q","round":1,"choices":3},"said":null}"#,
    r#"{"run":{"plate":"a/b","code":"AwEAAAAA"}}"#,
];
const POSTS: [&str; 3] = [
    r#"{"seat":"0123456789abcdef","ask":"q","round":1,"answers":"ac"}"#,
    r#"{"seat":"0123456789abcdef","done":"a/b","faults":1}"#,
    r#"{"seat":"0123456789abcdef","done":"a/b","faults":1,"run":"AwEAAAAA","name":"\u202eAda"}"#,
];

/// Returns a valid HTTP request to the room, with a corrupted body.
fn malformed_room_message(rng: &mut Rng, server: &TestServer) -> Vec<u8> {
    let (method, bodies) = [("PUT", PUTS), ("POST", POSTS)][rng.below(2)];
    let mut body = rng.pick(&bodies).as_bytes().to_vec();
    for _ in 0..=rng.below(2) {
        let index = rng.below(body.len());
        let source_index = rng.below(body.len());
        body[index] = if rng.below(4) == 0 { rng.below(256) as u8 } else { body[source_index] };
    }
    server.presenter_request(method, &body)
}

/// Sends malformed requests and checks each response. Returns how many of those with malformed HTTP got one.
fn fuzz(server: &TestServer, seed: u64, request_count: usize) -> usize {
    let mut rng = Rng(seed);
    let mut answered_count = 0;
    for index in 0..request_count {
        let is_for_room = index % 5 == 0;
        let request = if is_for_room { malformed_room_message(&mut rng, server) } else { malformed_request(&mut rng) };
        let response = server.exchange(&request).unwrap_or_else(|error| panic!("{request:?}: {error}"));
        let request = String::from_utf8_lossy(&request);
        let response = String::from_utf8_lossy(&response);
        assert!(!response.contains(SECRET), "{request:?}");
        assert!(response.is_empty() || response.starts_with("HTTP/1."), "{request:?}: {response}");
        assert!(!response.contains("HTTP/1.1 5"), "{request:?}: {response}");
        if is_for_room {
            assert!(response.contains("no-store"), "{request:?}: {response}");
        } else if !response.is_empty() {
            answered_count += 1;
        }
    }
    answered_count
}

#[test]
fn the_server_survives_ten_thousand_malformed_requests() {
    let server = TestServer::start(true, &[]).unwrap();
    let opened = server.exchange(&server.presenter_request("PUT", br#"{"open":true}"#)).unwrap();
    assert!(opened.starts_with(b"HTTP/1.1 200 "), "{}", String::from_utf8_lossy(&opened));
    let answered_count: usize = thread::scope(|scope| {
        let server = &server;
        let workers: Vec<_> = (0..4).map(|seed| scope.spawn(move || fuzz(server, seed, 2_500))).collect();
        workers.into_iter().map(|worker| worker.join().unwrap()).sum()
    });
    assert!(answered_count > 1000, "only {answered_count} requests were valid enough to get a response");
    let home_page = server.exchange(b"GET / HTTP/1.1\r\nhost: x\r\n\r\n").unwrap();
    assert!(home_page.ends_with(PAGE.as_bytes()), "{}", String::from_utf8_lossy(&home_page));
    let view = String::from_utf8(server.exchange(&server.presenter_request("GET", b"")).unwrap()).unwrap();
    assert!(view.contains(r#""done":[{"#), "the room is still open, and some messages were valid: {view}");
    assert_eq!(server.terminate().unwrap(), (true, String::new()), "the server exits cleanly and logs no errors");
}

#[test]
fn a_port_in_use_is_reported_with_a_suggestion() {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = listener.local_addr().unwrap().port().to_string();
    let site = tempfile::tempdir().unwrap();
    fs::write(site.path().join("index.html"), PAGE).unwrap();
    for argument in [site.path().as_os_str(), OsStr::new("--build")] {
        let mut serve = Command::new(env!("CARGO_BIN_EXE_cutset"));
        let output = serve.arg("serve").arg(argument).args(["--port", &port]).output().unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        assert!(!output.status.success() && stderr.contains("the port is in use; try --port "), "{stderr}");
        assert!(output.stdout.is_empty(), "the port is tried before anything is built");
    }
}
