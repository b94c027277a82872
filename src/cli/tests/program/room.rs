//! The room of the real `cutset serve`, over sockets: a class that waits, one change, and the end.

use std::net::TcpStream;
use std::time::{Duration, Instant};
use std::{io, thread};

use crate::served::{Server, answer};
use serde_json::{Value, json};

fn json_of(answer: &[u8]) -> io::Result<Value> {
    let answer = String::from_utf8_lossy(answer);
    assert!(answer.starts_with("HTTP/1.1 200 "), "{answer}");
    Ok(serde_json::from_str(answer.split_once("\r\n\r\n").unwrap_or_default().1)?)
}

fn get(query: &str) -> Vec<u8> {
    format!("GET /room?{query} HTTP/1.1\r\nhost: localhost\r\n\r\n").into_bytes()
}

/// A server with an open room, and readers whose requests wait in it.
fn class(readers: usize) -> io::Result<(Server, Vec<TcpStream>)> {
    rlimit::increase_nofile_limit(4096)?;
    let server = Server::start(true, &[])?;
    let opened = json_of(&server.ask(&server.with_key("PUT", br#"{"open":true}"#))?)?;
    let room = opened["room"].as_str().unwrap_or_default();
    let mut waiting = Vec::new();
    for nth in (0..readers).rev() {
        // The last 200 take seats, by which the presenter sees that they have arrived.
        let seat = if nth < 200 { format!("&seat={nth:016x}&follows=1") } else { String::new() };
        waiting.push(server.send(&get(&format!("seen={room}.1{seat}")))?);
        if nth % 50 == 0 {
            // A round trip, so that the system's queue of new connections does not overflow.
            server.ask(&get(""))?;
        }
    }
    let started = Instant::now();
    while json_of(&server.ask(&server.with_key("GET", b""))?)?["here"] != json!([200, 0, 0]) {
        assert!(started.elapsed() < Duration::from_secs(60), "not all readers were seated");
        thread::sleep(Duration::from_millis(10));
    }
    Ok((server, waiting))
}

#[test]
fn one_change_reaches_all_who_wait() {
    for readers in [200, 1000] {
        let (server, waiting) = class(readers).unwrap();
        let started = Instant::now();
        let put = server.send(&server.with_key("PUT", br#"{"place":"a/b/#c"}"#)).unwrap();
        let answers: Vec<_> = waiting.into_iter().map(|reader| answer(reader).unwrap()).collect();
        println!("measured: a change reached the last of {readers} waiting readers in {:.1?}", started.elapsed());
        let changed = json!({ "room": json_of(&answer(put).unwrap()).unwrap()["room"], "at": 2, "place": "a/b/#c" });
        for answer in answers {
            assert_eq!(json_of(&answer).unwrap(), changed);
        }
    }
}

#[test]
fn a_server_that_is_ended_tells_all_who_wait_that_it_has_stopped() {
    let (server, waiting) = class(200).unwrap();
    assert_eq!(server.end().unwrap(), (true, String::new()));
    for reader in waiting {
        assert_eq!(json_of(&answer(reader).unwrap()).unwrap(), json!({ "stopped": true }));
    }
}

#[test]
fn each_start_has_a_key_of_its_own() {
    let [first, second] = [(); 2].map(|()| Server::start(true, &[]).unwrap());
    assert!(second.ask(&first.with_key("PUT", br#"{"open":true}"#)).unwrap().starts_with(b"HTTP/1.1 401 "));
}

#[test]
fn without_a_room_no_key_is_printed_and_only_files_are_served() {
    for (has_room, arguments, status) in [(false, &[][..], "404"), (true, &["--no-room"], "200")] {
        let server = Server::start(has_room, arguments).unwrap();
        let put = String::from_utf8(server.with_key("PUT", b"")).unwrap();
        assert!(put.contains("Bearer \r\n"), "{put}");
        assert!(server.ask(put.as_bytes()).unwrap().starts_with(b"HTTP/1.1 405 "));
        let file = String::from_utf8(server.ask(&get("")).unwrap()).unwrap();
        assert!(file.starts_with(&format!("HTTP/1.1 {status} ")) && file.contains("no-cache"), "{file}");
    }
}
