//! Long polls, and the events that end them.

use super::*;

#[tokio::test]
async fn a_poll_waits_for_a_change_or_for_15_seconds() {
    let server = TestServer::open().await;
    let state = server.participant_view().await;
    let view = server.presenter_view().await;
    let participant_poll = server.poll_as_participant(&state).await;
    let presenter_poll = server.poll_as_presenter(&view).await;
    server.advance_ms(14_999).await;
    assert!(participant_poll.is_waiting() && presenter_poll.is_waiting());
    server.advance_ms(1).await;
    assert_eq!((participant_poll.json().await, presenter_poll.json().await), (state.clone(), view));

    let participant_poll = server.poll_as_participant(&state).await;
    server.update(json!({ "place": "x" })).await;
    let changed = participant_poll.json().await;
    assert_eq!(changed, json!({ "room": state["room"], "at": 2, "place": "x" }));
    for outdated in [state, json!({ "room": "another", "at": 2 }), json!({ "room": changed["room"], "at": 9 })] {
        assert_eq!(server.poll_as_participant(&outdated).await.json().await, changed);
    }
}

#[tokio::test]
async fn participants_are_woken_by_public_fields_only() {
    let server = TestServer::with_question().await;
    let participant_poll = server.poll_as_participant(&server.participant_view().await).await;
    server.update(json!({ "cue": 1, "screen": 1, "desk": 1, "all": true, "said": null })).await;
    assert_eq!(server.answer(phone(1), 1, "a").await, 204);
    assert_eq!(server.post(phone(1), json!({ "seat": seat_id(1), "done": "a/b", "faults": 1 })).await, 204);
    assert!(participant_poll.is_waiting());
}

#[tokio::test]
async fn the_presenter_is_woken_by_each_message_but_not_by_a_repeat() {
    let server = TestServer::with_question().await;
    let passed_challenge = |run| json!({ "seat": seat_id(1), "done": "a/b", "faults": 1, "run": run, "name": "Ada" });
    let seat_query = format!("seat={}&follows=1", seat_id(1));
    let messages = [
        ("PUT", "", json!({ "place": "x" })),
        ("PUT", "", json!({ "cue": { "n": 1 } })),
        ("PUT", "", json!({ "cue": null })),
        ("PUT", "", json!({ "all": true })),
        ("POST", "", json!({ "seat": seat_id(1), "ask": "q", "round": 1, "answers": "ab" })),
        ("POST", "", json!({ "seat": seat_id(1), "ask": "q", "round": 1, "answers": "" })),
        ("GET", &seat_query, Value::Null),
        ("POST", "", passed_challenge(Some(run_code(1)))),
        ("POST", "", passed_challenge(None)),
    ];
    for (method, query, body) in messages {
        for is_repeated in [false, true] {
            let presenter_poll = server.poll_as_presenter(&server.presenter_view().await).await;
            server.advance_ms(250).await;
            assert!(presenter_poll.is_waiting());
            let request = if method == "PUT" {
                server.presenter_request(method, query)
            } else {
                TestServer::request(method, query)
            };
            let reply =
                server.fetch(phone(1), request.header("content-type", "application/json"), body.to_string()).await;
            assert!(reply.status < 300, "{reply:?}");
            assert_eq!(presenter_poll.is_waiting(), is_repeated, "{method} {query} {body}");
        }
    }
}

#[tokio::test]
async fn a_burst_of_answers_reaches_the_presenter_in_4_batches_per_second() {
    let server = TestServer::with_question().await;
    let mut presenter_poll = server.poll_as_presenter(&server.presenter_view().await).await;
    let mut answered = Vec::new();
    for number in 0..100 {
        server.answer(phone(number), number, "a").await;
        server.advance_ms(10).await;
        if !presenter_poll.is_waiting() {
            let view = presenter_poll.json().await;
            answered.push(view["answered"].as_u64().unwrap());
            presenter_poll = server.poll_as_presenter(&view).await;
        }
    }
    assert_eq!(answered, [25, 50, 75, 100]);
}

#[tokio::test]
async fn the_presenter_is_woken_when_a_seat_goes_quiet_and_when_it_expires() {
    let server = TestServer::open().await;
    server.take_seat(phone(1), 1).await;
    for (ms, expected) in [(30_000, [0, 0, 1]), (570_000, [0, 0, 0])] {
        server.advance_ms(ms - 1_000).await;
        let presenter_poll = server.poll_as_presenter(&server.presenter_view().await).await;
        server.advance_ms(999).await;
        assert!(presenter_poll.is_waiting());
        server.advance_ms(1).await;
        assert_eq!(presenter_poll.json().await["here"], json!(expected));
    }
}

#[tokio::test]
async fn after_a_restart_a_page_waits_for_the_next_room_and_is_seated_in_it() {
    let server = TestServer::closed();
    let old = json!({ "room": "before", "at": 1 });
    let participant_poll = server.poll_as_participant(&old).await;
    server.close().await;
    server.advance_ms(14_999).await;
    assert!(participant_poll.is_waiting());
    server.advance_ms(1).await;
    assert_eq!(participant_poll.json().await, json!({ "waits": true }));

    let query = format!("{}&seat={}&follows=1", seen_query(&old), seat_id(1));
    let participant_poll = server.send(phone(1), TestServer::request("GET", &query), "").await;
    let presenter_poll = server.poll_as_presenter(&old).await;
    let room = server.update(json!({ "open": true, "place": "x" })).await["room"].clone();
    assert_eq!(participant_poll.json().await, json!({ "room": room, "at": 2, "place": "x" }));
    assert_eq!(presenter_poll.json().await["room"], room);
    assert_eq!(server.presenter_view().await["here"], json!([1, 0, 0]));
}

#[tokio::test]
async fn closing_is_reported_to_waiting_and_later_polls() {
    let server = TestServer::open().await;
    let state = server.participant_view().await;
    let view = server.presenter_view().await;
    let requests = [server.poll_as_participant(&state).await, server.poll_as_presenter(&view).await];
    server.close().await;
    for request in
        requests.into_iter().chain([server.poll_as_participant(&state).await, server.poll_as_presenter(&view).await])
    {
        assert_eq!(request.json().await, json!({}));
    }
}

#[tokio::test]
async fn closing_is_reported_even_if_the_next_room_opens_before_a_poll_wakes() {
    let server = TestServer::open().await;
    let participant_poll = server.poll_as_participant(&server.participant_view().await).await;
    server.room.hub.close();
    server.room.hub.update(messages::Update { opens_room: true, ..Default::default() }).unwrap();
    run_until_idle().await;
    assert_eq!(participant_poll.json().await, json!({}));
}

#[tokio::test]
async fn shutdown_answers_every_poll() {
    let open = TestServer::open().await;
    let closed = TestServer::closed();
    let state = open.participant_view().await;
    for (server, expected) in [(open, json!({ "stopped": true })), (closed, json!({ "waits": true }))] {
        let participant_poll = server.poll_as_participant(&state).await;
        server.room.shut_down();
        let late = server.poll_as_participant(&state).await;
        assert_eq!((participant_poll.json().await, late.json().await), (expected.clone(), expected));
        assert_eq!(server.put(json!({ "open": true })).await.status, 409);
    }
}

#[tokio::test]
async fn a_malformed_query_is_rejected() {
    let server = TestServer::open().await;
    let queries =
        ["seen=a", "seen=a.b", "seat=", "seat=123", "seat=+123456789abcdef", "follows=yes", "run=x", "run=-1"];
    for query in queries {
        assert_eq!(server.get(LOCAL, query).await.status, 400, "{query}");
    }
    assert_eq!(server.get(LOCAL, "seen=&other=1").await.json, server.participant_view().await);
}
