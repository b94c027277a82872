//! Requests that wait, and what ends the wait.

use super::*;

#[tokio::test]
async fn a_request_waits_for_a_change_or_for_fifteen_seconds() {
    let server = Server::open().await;
    let (state, view) = (server.state().await, server.view().await);
    let (waiting, watching) = (server.wait(&state).await, server.watch(&view).await);
    server.pass_ms(14_999).await;
    assert!(waiting.is_waiting() && watching.is_waiting());
    server.pass_ms(1).await;
    assert_eq!((waiting.json().await, watching.json().await), (state.clone(), view));

    let waiting = server.wait(&state).await;
    server.set(json!({ "place": "x" })).await;
    let changed = waiting.json().await;
    assert_eq!(changed, json!({ "room": state["room"], "at": 2, "place": "x" }));
    for behind in [state, json!({ "room": "another", "at": 2 }), json!({ "room": changed["room"], "at": 9 })] {
        assert_eq!(server.wait(&behind).await.json().await, changed);
    }
}

#[tokio::test]
async fn participants_are_woken_by_public_fields_only() {
    let server = Server::asking().await;
    let waiting = server.wait(&server.state().await).await;
    server.set(json!({ "cue": 1, "screen": 1, "desk": 1, "all": true, "said": null })).await;
    assert_eq!(server.answer(phone(1), 1, "a").await, 204);
    assert_eq!(server.post(phone(1), json!({ "seat": seat(1), "done": "a/b", "faults": 1 })).await, 204);
    assert!(waiting.is_waiting());
}

#[tokio::test]
async fn the_key_is_woken_by_each_message_but_not_by_its_repetition() {
    let server = Server::asking().await;
    let done = |run| json!({ "seat": seat(1), "done": "a/b", "faults": 1, "run": run, "name": "Ada" });
    let sitting = format!("seat={}&follows=1", seat(1));
    let messages = [
        ("PUT", "", json!({ "place": "x" })),
        ("PUT", "", json!({ "cue": { "n": 1 } })),
        ("PUT", "", json!({ "cue": null })),
        ("PUT", "", json!({ "all": true })),
        ("POST", "", json!({ "seat": seat(1), "ask": "q", "round": 1, "answers": "ab" })),
        ("POST", "", json!({ "seat": seat(1), "ask": "q", "round": 1, "answers": "" })),
        ("GET", &sitting, Value::Null),
        ("POST", "", done(Some(run(1)))),
        ("POST", "", done(None)),
    ];
    for (method, query, body) in messages {
        for is_repeated in [false, true] {
            let watching = server.watch(&server.view().await).await;
            server.pass_ms(250).await;
            assert!(watching.is_waiting());
            let request = if method == "PUT" { server.keyed(method, query) } else { Server::request(method, query) };
            let reply =
                server.ask(phone(1), request.header("content-type", "application/json"), body.to_string()).await;
            assert!(reply.status < 300, "{reply:?}");
            assert_eq!(watching.is_waiting(), is_repeated, "{method} {query} {body}");
        }
    }
}

#[tokio::test]
async fn the_key_gets_a_burst_of_answers_four_times_a_second() {
    let server = Server::asking().await;
    let mut watching = server.watch(&server.view().await).await;
    let mut answered = Vec::new();
    for nth in 0..100 {
        server.answer(phone(nth), nth, "a").await;
        server.pass_ms(10).await;
        if !watching.is_waiting() {
            let view = watching.json().await;
            answered.push(view["answered"].as_u64().unwrap());
            watching = server.watch(&view).await;
        }
    }
    assert_eq!(answered, [25, 50, 75, 100]);
}

#[tokio::test]
async fn the_key_is_woken_when_a_seat_goes_quiet_and_when_it_is_forgotten() {
    let server = Server::open().await;
    server.sit(phone(1), 1).await;
    for (ms, here) in [(30_000, [0, 0, 1]), (570_000, [0, 0, 0])] {
        server.pass_ms(ms - 1_000).await;
        let watching = server.watch(&server.view().await).await;
        server.pass_ms(999).await;
        assert!(watching.is_waiting());
        server.pass_ms(1).await;
        assert_eq!(watching.json().await["here"], json!(here));
    }
}

#[tokio::test]
async fn after_a_restart_a_page_waits_for_the_next_room_and_is_seated_in_it() {
    let server = Server::closed();
    let old = json!({ "room": "before", "at": 1 });
    let waiting = server.wait(&old).await;
    server.close().await;
    server.pass_ms(14_999).await;
    assert!(waiting.is_waiting());
    server.pass_ms(1).await;
    assert_eq!(waiting.json().await, json!({ "waits": true }));

    let query = format!("{}&seat={}&follows=1", seen(&old), seat(1));
    let (waiting, watching) =
        (server.send(phone(1), Server::request("GET", &query), "").await, server.watch(&old).await);
    let room = server.set(json!({ "open": true, "place": "x" })).await["room"].clone();
    assert_eq!(waiting.json().await, json!({ "room": room, "at": 2, "place": "x" }));
    assert_eq!(watching.json().await["room"], room);
    assert_eq!(server.view().await["here"], json!([1, 0, 0]));
}

#[tokio::test]
async fn closing_is_told_at_once_to_those_who_wait_and_to_those_who_slept() {
    let server = Server::open().await;
    let (state, view) = (server.state().await, server.view().await);
    let requests = [server.wait(&state).await, server.watch(&view).await];
    server.close().await;
    for request in requests.into_iter().chain([server.wait(&state).await, server.watch(&view).await]) {
        assert_eq!(request.json().await, json!({}));
    }
}

#[tokio::test]
async fn closing_is_told_even_if_the_next_room_opens_before_a_request_wakes() {
    let server = Server::open().await;
    let waiting = server.wait(&server.state().await).await;
    server.room.hub.close();
    server.room.hub.put(messages::Put { open: true, ..Default::default() }).unwrap();
    settle().await;
    assert_eq!(waiting.json().await, json!({}));
}

#[tokio::test]
async fn a_server_that_stops_keeps_no_request_waiting() {
    let (open, closed) = (Server::open().await, Server::closed());
    let state = open.state().await;
    for (server, told) in [(open, json!({ "stopped": true })), (closed, json!({ "waits": true }))] {
        let waiting = server.wait(&state).await;
        server.room.stop();
        let late = server.wait(&state).await;
        assert_eq!((waiting.json().await, late.json().await), (told.clone(), told));
        assert_eq!(server.put(json!({ "open": true })).await.status, 409);
    }
}

#[tokio::test]
async fn a_query_that_makes_no_sense_is_refused() {
    let server = Server::open().await;
    let queries =
        ["seen=a", "seen=a.b", "seat=", "seat=123", "seat=+123456789abcdef", "follows=yes", "run=x", "run=-1"];
    for query in queries {
        assert_eq!(server.get(HERE, query).await.status, 400, "{query}");
    }
    assert_eq!(server.get(HERE, "seen=&other=1").await.json, server.state().await);
}
