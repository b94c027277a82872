//! How much, how fast and how slowly an address may send.

use std::convert::Infallible;
use std::pin::Pin;
use std::task::{Context, Poll};

use axum::body::{Bytes, HttpBody};
use hyper::body::Frame;
use tokio::sync::mpsc;

use super::*;

/// A body that arrives piece by piece, and whose length nobody was told.
struct Trickle(mpsc::UnboundedReceiver<String>);

impl HttpBody for Trickle {
    type Data = Bytes;
    type Error = Infallible;

    fn poll_frame(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, Infallible>>> {
        self.0.poll_recv(cx).map(|piece| piece.map(|piece| Ok(Frame::data(piece.into()))))
    }
}

#[tokio::test]
async fn each_message_has_its_size() {
    let server = Server::asking().await;
    let messages = [
        (true, json!({ "place": "x" }), 65_536, 200),
        (false, json!({ "seat": seat(1), "done": "a/b", "faults": 1 }), 16_384, 204),
        (false, json!({ "seat": seat(1), "ask": "q", "round": 1, "answers": "a" }), 512, 204),
    ];
    for (is_put, body, most, taken) in messages {
        for (size, status) in [(most, taken), (most + 1, 413)] {
            let request = if is_put { server.keyed("PUT", "") } else { Server::posting() };
            let body = body.to_string();
            let padded = " ".repeat(size - body.len()) + &body;
            assert_eq!(server.ask(phone(1), request, padded).await.status, status, "{size}");
        }
    }
}

#[tokio::test]
async fn a_body_that_trickles_is_cut_off_by_time_or_by_size() {
    let server = Server::open().await;
    for (piece, pieces, ms, status) in [(1, 10, 1_000, 408), (1_024, 17, 1, 413)] {
        let (sender, body) = mpsc::unbounded_channel();
        let sent = server.send(phone(1), Server::posting(), Body::new(Trickle(body))).await;
        for _ in 0..pieces {
            assert!(sent.is_waiting());
            sender.send(" ".repeat(piece)).unwrap();
            server.pass_ms(ms).await;
        }
        assert_eq!(sent.reply().await.status, status);
    }
}

/// How many answers in a row the room takes from there.
async fn taken(server: &Server, from: Peer) -> usize {
    for count in 0..2_100 {
        match server.answer(from, 1, "a").await {
            204 => {}
            429 => return count,
            other => panic!("{other}"),
        }
    }
    usize::MAX
}

#[tokio::test]
async fn an_address_posts_twenty_times_at_once_and_then_twice_a_second() {
    let server = Server::asking().await;
    assert_eq!(taken(&server, phone(1)).await, 20);
    let refused = server.ask(phone(1), Server::posting(), "").await;
    assert_eq!((refused.status, refused.headers["retry-after"].to_str().unwrap()), (429, "1"));
    assert!(server.sit(phone(1), 1).await, "it can still follow");
    for (ms, count) in [(499, 0), (1, 1), (1_000, 2), (60_000, 20)] {
        server.pass_ms(ms).await;
        assert_eq!(taken(&server, phone(1)).await, count, "after {ms} ms more");
    }
    for _ in 0..5 {
        assert_eq!(server.post(phone(2), json!("nonsense")).await, 400);
    }
    assert_eq!(taken(&server, phone(2)).await, 15, "refused messages count, each for its own address");
    assert_eq!(taken(&server, HERE).await, usize::MAX);
}

#[tokio::test]
async fn a_class_behind_one_address_may_post_a_hundred_times_as_much() {
    let server = Server::asking().await;
    assert_eq!(taken(&server, phone(1)).await, 20);
    server.set(json!({ "all": true })).await;
    assert_eq!(taken(&server, phone(1)).await, 2_000);
    server.pass_ms(1_000).await;
    assert_eq!(taken(&server, phone(1)).await, 200);
}

#[test]
fn only_so_many_posting_addresses_are_remembered() {
    let mut pace = pace::Pace::default();
    for nth in 1..=4_097 {
        assert_eq!(pace.take(phone(nth).address, 1, Duration::ZERO).is_ok(), nth <= 4_096);
    }
    assert_eq!(pace.take(phone(1).address, 1, Duration::ZERO), Ok(()));
    assert_eq!(pace.take(phone(4_097).address, 1, Duration::from_millis(500)), Ok(()));
}

#[tokio::test]
async fn an_address_holds_sixty_four_connections_in_an_open_room_or_on_a_busy_server() {
    let (closed, open, all) = (Server::closed(), Server::open().await, Server::open().await);
    all.set(json!({ "all": true })).await;
    let cases = [
        (None, [usize::MAX, 64]),
        (Some(&*closed.room), [usize::MAX, 64]),
        (Some(&*open.room), [64, 64]),
        (Some(&*all.room), [6_400, 6_400]),
    ];
    for (room, shares) in cases {
        assert_eq!([false, true].map(|is_busy| connections_for(room, phone(1), is_busy)), shares);
        assert_eq!(connections_for(room, HERE, true), usize::MAX);
    }
}
