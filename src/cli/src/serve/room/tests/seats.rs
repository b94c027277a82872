//! Who is counted, and who gets a seat.

use super::*;

#[tokio::test]
async fn a_seat_counts_once_as_its_last_request_says() {
    let server = Server::asking().await;
    let one = format!("seat={}", seat(1));
    let cases = [("", [0, 1, 0]), ("&follows=1", [1, 0, 0]), ("", [1, 0, 0]), ("&follows=0", [0, 1, 0])];
    // Each comes from another address, as when a phone changes its network.
    for (nth, (follows, here)) in (1..).zip(cases) {
        server.get(phone(nth), &format!("{one}{follows}")).await;
        assert_eq!(server.view().await["here"], json!(here), "{follows}");
    }
    server.sit(phone(1), 1).await;
    server.answer(phone(1), 1, "a").await;
    server.answer(phone(2), 2, "a").await;
    server.ask(HERE, server.keyed("GET", &format!("seat={}", seat(3))), "").await;
    assert_eq!(server.view().await["here"], json!([1, 1, 0]), "a POST seats its sender, and the key takes no seat");
}

#[tokio::test]
async fn a_seat_is_heard_when_its_request_arrives_and_not_when_it_is_answered() {
    let server = Server::open().await;
    let query = format!("{}&seat={}&follows=1", seen(&server.state().await), seat(1));
    let waiting = server.send(phone(1), Server::request("GET", &query), "").await;
    assert_eq!(server.view().await["here"], json!([1, 0, 0]));
    server.get(phone(1), &format!("seat={}&follows=0", seat(1))).await;
    server.pass_ms(29_999).await;
    waiting.reply().await;
    assert_eq!(server.view().await["here"], json!([0, 1, 0]));
    server.pass_ms(1).await;
    assert_eq!(server.view().await["here"], json!([0, 0, 1]));
    server.sit(phone(1), 1).await;
    assert_eq!(server.view().await["here"], json!([1, 0, 0]));
}

#[tokio::test]
async fn an_address_has_four_seats_until_the_presenter_counts_them_all() {
    let server = Server::asking().await;
    for nth in 1..=5 {
        assert_eq!(server.sit(phone(1), nth).await, nth <= 4);
    }
    assert!(server.sit(phone(1), 4).await && server.sit(phone(2), 6).await);
    assert_eq!(server.answer(phone(1), 5, "a").await, 403);
    assert_eq!(server.post(phone(1), json!({ "seat": seat(5), "done": "a/b", "faults": 1 })).await, 403);
    let view = server.view().await;
    assert_eq!(
        (&view["here"], &view["crowded"], &view["answered"]),
        (&json!([5, 0, 0]), &json!(["10.0.0.1"]), &json!(0))
    );

    let state = server.state().await;
    let query = format!("{}&seat={}&follows=1", seen(&state), seat(5));
    let refused = server.send(phone(1), Server::request("GET", &query), "").await;
    assert!(refused.is_waiting(), "a page without a seat waits like any other");
    let view = server.set(json!({ "all": true })).await;
    assert_eq!((&view["all"], &view["crowded"]), (&json!(true), &json!([])));
    assert_eq!(refused.json().await, state, "it hears at once that it has a seat");
    assert_eq!(server.answer(phone(1), 5, "a").await, 204);

    server.set(json!({ "all": false })).await;
    assert!(server.sit(phone(1), 5).await && !server.sit(phone(1), 7).await);
}

#[tokio::test]
async fn the_room_has_four_hundred_seats_however_they_come() {
    let crowds = [(phone as fn(u32) -> Peer, false), (|_| HERE, false), (|_| phone(1), true)];
    for (from, all) in crowds {
        let server = Server::open().await;
        server.set(json!({ "all": all })).await;
        for nth in 1..=401 {
            assert_eq!(server.sit(from(nth), nth).await, nth <= 400);
        }
        let view = server.view().await;
        assert_eq!((&view["here"], &view["crowded"]), (&json!([400, 0, 0]), &json!([])));
        server.pass_ms(600_000).await;
        assert!(server.sit(from(401), 401).await, "a forgotten seat makes way");
    }
}

#[tokio::test]
async fn what_a_forgotten_seat_sent_counts_until_its_address_needs_the_place() {
    let server = Server::asking().await;
    server.answer(phone(2), 9, "c").await;
    for nth in 1..=4 {
        server.pass_ms(1).await;
        server.answer(phone(1), nth, "a").await;
        server.post(phone(1), json!({ "seat": seat(nth), "done": "a/b", "faults": nth })).await;
    }
    server.pass_ms(599_996).await;
    assert!(!server.sit(phone(1), 5).await, "a quiet seat keeps its place");
    server.pass_ms(4).await;
    let counted = async || {
        let view = server.view().await;
        let faults: Vec<_> = view["done"].as_array().unwrap().iter().map(|row| &row["faults"]).collect();
        json!([view["here"], view["answers"], faults])
    };
    assert_eq!(counted().await, json!([[0, 0, 0], [4, 0, 1], [1, 2, 3, 4]]));
    assert_eq!(server.answer(phone(1), 1, "b").await, 204);
    assert_eq!(counted().await, json!([[0, 1, 0], [3, 1, 1], [1, 2, 3, 4]]), "one that returns is not counted twice");
    assert_eq!(server.answer(phone(1), 5, "b").await, 204);
    assert_eq!(counted().await, json!([[0, 2, 0], [2, 2, 1], [1, 3, 4]]), "waiting gains an address no fifth answer");
}

#[tokio::test]
async fn sixteen_crowded_addresses_are_named_for_ten_minutes() {
    let server = Server::open().await;
    for nth in 0..17 * 5 {
        server.sit(phone(nth / 5), nth).await;
    }
    server.pass_ms(599_999).await;
    assert_eq!(server.view().await["crowded"].as_array().unwrap().len(), 16);
    server.pass_ms(1).await;
    assert_eq!(server.view().await["crowded"], json!([]));
}
