//! `cutset serve` as a host meets it: started, asked for nonsense ten thousand times, and ended.

use std::ffi::OsStr;
use std::net::TcpListener;
use std::process::Command;
use std::{fs, thread};

use crate::served::{PAGE, SECRET, Server};

/// Numbers that look like chance and are the same in every run (SplitMix64).
struct Chance(u64);

impl Chance {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ (z >> 31)) % end as u64) as usize
    }

    fn pick<'a, T: ?Sized>(&mut self, from: &[&'a T]) -> &'a T {
        from[self.below(from.len())]
    }

    fn bytes(&mut self, most: usize) -> Vec<u8> {
        (0..self.below(most)).map(|_| self.below(256) as u8).collect()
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

/// Something like a request, then damaged.
fn nonsense(chance: &mut Chance) -> Vec<u8> {
    let (method, path, version) = (chance.pick(&METHODS), chance.pick(&PATHS), chance.pick(&VERSIONS));
    let mut text = format!("{method} {path} {version}\r\n");
    for _ in 0..chance.below(6) {
        text += chance.pick(&HEADERS);
        text += chance.pick(&["\r\n", "\r\n", "\r\n", "\n", "\r"]);
    }
    if chance.below(50) == 0 {
        text += &"x: y\r\n".repeat(chance.below(5000));
    }
    text += "\r\n";
    let mut bytes = text.into_bytes();
    match chance.below(4) {
        0 => bytes.truncate(chance.below(bytes.len())),
        1 => bytes = chance.bytes(200),
        2 => bytes.extend(chance.bytes(200)),
        _ => {}
    }
    for _ in 0..chance.below(4) {
        if !bytes.is_empty() {
            let at = chance.below(bytes.len());
            bytes[at] = chance.below(256) as u8;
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

/// A request that reaches the room, with a message that is damaged.
fn nonsense_for_the_room(chance: &mut Chance, server: &Server) -> Vec<u8> {
    let (method, bodies) = [("PUT", PUTS), ("POST", POSTS)][chance.below(2)];
    let mut body = chance.pick(&bodies).as_bytes().to_vec();
    for _ in 0..=chance.below(2) {
        let (at, from) = (chance.below(body.len()), chance.below(body.len()));
        body[at] = if chance.below(4) == 0 { chance.below(256) as u8 } else { body[from] };
    }
    server.with_key(method, &body)
}

#[test]
fn ten_thousand_malformed_requests_are_answered_or_refused_and_nothing_breaks() {
    let server = Server::start(true, &[]).unwrap();
    let opened = server.ask(&server.with_key("PUT", br#"{"open":true}"#)).unwrap();
    assert!(opened.starts_with(b"HTTP/1.1 200 "), "{}", String::from_utf8_lossy(&opened));
    let (threads, each) = (4, 2500);
    let answered: usize = thread::scope(|scope| {
        let workers: Vec<_> = (0..threads)
            .map(|seed| {
                let server = &server;
                scope.spawn(move || {
                    let mut chance = Chance(seed);
                    let mut answered = 0;
                    for nth in 0..each {
                        let is_for_room = nth % 5 == 0;
                        let asked = if is_for_room {
                            nonsense_for_the_room(&mut chance, server)
                        } else {
                            nonsense(&mut chance)
                        };
                        let answer = server.ask(&asked).unwrap_or_else(|error| panic!("{asked:?}: {error}"));
                        let [asked, answer] = [&asked, &answer].map(|bytes| String::from_utf8_lossy(bytes));
                        assert!(!answer.contains(SECRET), "{asked:?}");
                        assert!(answer.is_empty() || answer.starts_with("HTTP/1."), "{asked:?}: {answer}");
                        assert!(!answer.contains("HTTP/1.1 5"), "{asked:?}: {answer}");
                        assert!(!is_for_room || answer.contains("no-store"), "{asked:?}: {answer}");
                        answered += usize::from(!is_for_room && !answer.is_empty());
                    }
                    answered
                })
            })
            .collect();
        workers.into_iter().map(|worker| worker.join().unwrap()).sum()
    });
    assert!(answered > 1000, "only {answered} were near enough to a request to be answered");
    let good = server.ask(b"GET / HTTP/1.1\r\nhost: x\r\n\r\n").unwrap();
    assert!(good.ends_with(PAGE.as_bytes()), "{}", String::from_utf8_lossy(&good));
    let view = String::from_utf8(server.ask(&server.with_key("GET", b"")).unwrap()).unwrap();
    assert!(view.contains(r#""done":[{"#), "the room is still open, and some nonsense made sense: {view}");
    assert_eq!(server.end().unwrap(), (true, String::new()), "it complains of nothing, and ends when it is asked to");
}

#[test]
fn a_port_that_is_taken_is_told_with_a_way_out() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().port().to_string();
    let site = tempfile::tempdir().unwrap();
    fs::write(site.path().join("index.html"), PAGE).unwrap();
    for what in [site.path().as_os_str(), OsStr::new("--build")] {
        let mut serve = Command::new(env!("CARGO_BIN_EXE_cutset"));
        let said = serve.arg("serve").arg(what).args(["--port", &port]).output().unwrap();
        let words = String::from_utf8(said.stderr).unwrap();
        assert!(!said.status.success() && words.contains("another program has this port: --port "), "{words}");
        assert!(said.stdout.is_empty(), "nothing is built before");
    }
}
