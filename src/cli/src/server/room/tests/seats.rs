//! Attendance, and the limits on seats.

use super::*;

#[tokio::test]
async fn a_seat_counts_once_with_its_latest_setting() {
    let server = TestServer::with_question().await;
    let seat_query = format!("seat={}", seat_id(1));
    let cases = [("", [0, 1, 0]), ("&follows=1", [1, 0, 0]), ("", [1, 0, 0]), ("&follows=0", [0, 1, 0])];
    // Each request comes from a new address, as when a phone switches networks.
    for (number, (follows, expected)) in (1..).zip(cases) {
        server.get(phone(number), &format!("{seat_query}{follows}")).await;
        assert_eq!(server.presenter_view().await["here"], json!(expected), "{follows}");
    }
    server.take_seat(phone(1), 1).await;
    server.answer(phone(1), 1, "a").await;
    server.answer(phone(2), 2, "a").await;
    server.fetch(LOCAL, server.presenter_request("GET", &format!("seat={}", seat_id(3))), "").await;
    assert_eq!(
        server.presenter_view().await["here"],
        json!([1, 1, 0]),
        "a POST seats its sender, and the presenter takes no seat"
    );
}

#[tokio::test]
async fn a_seat_is_active_when_its_poll_arrives_not_when_it_returns() {
    let server = TestServer::open().await;
    let query = format!("{}&seat={}&follows=1", seen_query(&server.participant_view().await), seat_id(1));
    let participant_poll = server.send(phone(1), TestServer::request("GET", &query), "").await;
    assert_eq!(server.presenter_view().await["here"], json!([1, 0, 0]));
    server.get(phone(1), &format!("seat={}&follows=0", seat_id(1))).await;
    server.advance_ms(29_999).await;
    participant_poll.reply().await;
    assert_eq!(server.presenter_view().await["here"], json!([0, 1, 0]));
    server.advance_ms(1).await;
    assert_eq!(server.presenter_view().await["here"], json!([0, 0, 1]));
    server.take_seat(phone(1), 1).await;
    assert_eq!(server.presenter_view().await["here"], json!([1, 0, 0]));
}

#[tokio::test]
async fn an_address_gets_4_seats_until_the_presenter_raises_the_limits() {
    let server = TestServer::with_question().await;
    for number in 1..=5 {
        assert_eq!(server.take_seat(phone(1), number).await, number <= 4);
    }
    assert!(server.take_seat(phone(1), 4).await && server.take_seat(phone(2), 6).await);
    assert_eq!(server.answer(phone(1), 5, "a").await, 403);
    assert_eq!(server.post(phone(1), json!({ "seat": seat_id(5), "done": "a/b", "faults": 1 })).await, 403);
    let view = server.presenter_view().await;
    assert_eq!(
        (&view["here"], &view["crowded"], &view["answered"]),
        (&json!([5, 0, 0]), &json!(["10.0.0.1"]), &json!(0))
    );

    let state = server.participant_view().await;
    let query = format!("{}&seat={}&follows=1", seen_query(&state), seat_id(5));
    let refused = server.send(phone(1), TestServer::request("GET", &query), "").await;
    assert!(refused.is_waiting(), "a page without a seat waits like any other");
    let view = server.update(json!({ "all": true })).await;
    assert_eq!((&view["all"], &view["crowded"]), (&json!(true), &json!([])));
    assert_eq!(refused.json().await, state, "the page learns at once that it has a seat");
    assert_eq!(server.answer(phone(1), 5, "a").await, 204);

    server.update(json!({ "all": false })).await;
    assert!(server.take_seat(phone(1), 5).await && !server.take_seat(phone(1), 7).await);
}

#[tokio::test]
async fn the_room_has_400_seats_regardless_of_addresses() {
    let crowds = [(phone as fn(u32) -> Peer, false), (|_| LOCAL, false), (|_| phone(1), true)];
    for (from, has_raised_limits) in crowds {
        let server = TestServer::open().await;
        server.update(json!({ "all": has_raised_limits })).await;
        for number in 1..=401 {
            assert_eq!(server.take_seat(from(number), number).await, number <= 400);
        }
        let view = server.presenter_view().await;
        assert_eq!((&view["here"], &view["crowded"]), (&json!([400, 0, 0]), &json!([])));
        server.advance_ms(600_000).await;
        assert!(server.take_seat(from(401), 401).await, "an expired seat is replaced");
    }
}

#[tokio::test]
async fn an_expired_seat_keeps_its_results_until_its_address_replaces_it() {
    let server = TestServer::with_question().await;
    server.answer(phone(2), 9, "c").await;
    for number in 1..=4 {
        server.advance_ms(1).await;
        server.answer(phone(1), number, "a").await;
        server.post(phone(1), json!({ "seat": seat_id(number), "done": "a/b", "faults": number })).await;
    }
    server.advance_ms(599_996).await;
    assert!(!server.take_seat(phone(1), 5).await, "a quiet seat isn't replaced");
    server.advance_ms(4).await;
    let totals = async || {
        let view = server.presenter_view().await;
        let faults: Vec<_> = view["done"].as_array().unwrap().iter().map(|row| &row["faults"]).collect();
        json!([view["here"], view["answers"], faults])
    };
    assert_eq!(totals().await, json!([[0, 0, 0], [4, 0, 1], [1, 2, 3, 4]]));
    assert_eq!(server.answer(phone(1), 1, "b").await, 204);
    assert_eq!(totals().await, json!([[0, 1, 0], [3, 1, 1], [1, 2, 3, 4]]), "a returning seat is not counted twice");
    assert_eq!(server.answer(phone(1), 5, "b").await, 204);
    assert_eq!(
        totals().await,
        json!([[0, 2, 0], [2, 2, 1], [1, 3, 4]]),
        "an address can't gain a fifth vote by waiting"
    );
}

#[tokio::test]
async fn up_to_16_crowded_addresses_are_reported_for_10_minutes() {
    let server = TestServer::open().await;
    for number in 0..17 * 5 {
        server.take_seat(phone(number / 5), number).await;
    }
    server.advance_ms(599_999).await;
    assert_eq!(server.presenter_view().await["crowded"].as_array().unwrap().len(), 16);
    server.advance_ms(1).await;
    assert_eq!(server.presenter_view().await["crowded"], json!([]));
}
