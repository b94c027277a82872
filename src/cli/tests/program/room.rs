//! Tests the room of the real `cutset serve` over sockets, with a whole class of long polls.

use std::net::TcpStream;
use std::time::{Duration, Instant};
use std::{io, thread};

use serde_json::{Value, json};

use crate::test_server::{TestServer, read_response};

fn parse_ok_json(response: &[u8]) -> io::Result<Value> {
    let response = String::from_utf8_lossy(response);
    assert!(response.starts_with("HTTP/1.1 200 "), "{response}");
    Ok(serde_json::from_str(response.split_once("\r\n\r\n").unwrap_or_default().1)?)
}

fn get_request(query: &str) -> Vec<u8> {
    format!("GET /room?{query} HTTP/1.1\r\nhost: localhost\r\n\r\n").into_bytes()
}

/// Starts a server, opens its room, and leaves this many long polls waiting.
fn start_with_waiting_polls(poll_count: usize) -> io::Result<(TestServer, Vec<TcpStream>)> {
    rlimit::increase_nofile_limit(4096)?;
    let server = TestServer::start(true, &[])?;
    let opened = parse_ok_json(&server.exchange(&server.presenter_request("PUT", br#"{"open":true}"#))?)?;
    let room = opened["room"].as_str().unwrap_or_default();
    let mut waiting = Vec::new();
    for number in (0..poll_count).rev() {
        // The last 200 take seats, so that the presenter's view shows that they have arrived.
        let seat = if number < 200 { format!("&seat={number:016x}&follows=1") } else { String::new() };
        waiting.push(server.send(&get_request(&format!("seen={room}.1{seat}")))?);
        if number % 50 == 0 {
            // Wait for a round trip, so that the listen backlog doesn't overflow.
            server.exchange(&get_request(""))?;
        }
    }
    let started = Instant::now();
    while parse_ok_json(&server.exchange(&server.presenter_request("GET", b""))?)?["here"] != json!([200, 0, 0]) {
        assert!(started.elapsed() < Duration::from_secs(60), "not all readers were seated");
        thread::sleep(Duration::from_millis(10));
    }
    Ok((server, waiting))
}

#[test]
fn one_change_reaches_every_waiting_poll() {
    for poll_count in [200, 1000] {
        let (server, waiting) = start_with_waiting_polls(poll_count).unwrap();
        let started = Instant::now();
        let put = server.send(&server.presenter_request("PUT", br#"{"place":"a/b/#c"}"#)).unwrap();
        let responses: Vec<_> = waiting.into_iter().map(|poll| read_response(poll).unwrap()).collect();
        println!("measured: a change reached the last of {poll_count} waiting readers in {:.1?}", started.elapsed());
        let changed =
            json!({ "room": parse_ok_json(&read_response(put).unwrap()).unwrap()["room"], "at": 2, "place": "a/b/#c" });
        for response in responses {
            assert_eq!(parse_ok_json(&response).unwrap(), changed);
        }
    }
}

#[test]
fn shutdown_is_reported_to_every_waiting_poll() {
    let (server, waiting) = start_with_waiting_polls(200).unwrap();
    assert_eq!(server.terminate().unwrap(), (true, String::new()));
    for poll in waiting {
        assert_eq!(parse_ok_json(&read_response(poll).unwrap()).unwrap(), json!({ "stopped": true }));
    }
}

#[test]
fn each_start_generates_a_new_key() {
    let first = TestServer::start(true, &[]).unwrap();
    let second = TestServer::start(true, &[]).unwrap();
    assert!(
        second.exchange(&first.presenter_request("PUT", br#"{"open":true}"#)).unwrap().starts_with(b"HTTP/1.1 401 ")
    );
}

#[test]
fn without_a_room_no_key_is_printed_and_only_files_are_served() {
    for (has_room, arguments, status) in [(false, &[][..], "404"), (true, &["--no-room"], "200")] {
        let server = TestServer::start(has_room, arguments).unwrap();
        let put = String::from_utf8(server.presenter_request("PUT", b"")).unwrap();
        assert!(put.contains("Bearer \r\n"), "{put}");
        assert!(server.exchange(put.as_bytes()).unwrap().starts_with(b"HTTP/1.1 405 "));
        let file = String::from_utf8(server.exchange(&get_request("")).unwrap()).unwrap();
        assert!(file.starts_with(&format!("HTTP/1.1 {status} ")) && file.contains("no-cache"), "{file}");
    }
}
