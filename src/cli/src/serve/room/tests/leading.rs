//! The key, and what the presenter does with it.

use super::*;

#[test]
fn every_key_is_new_and_uses_all_of_base32() {
    let keys: std::collections::BTreeSet<_> = (0..200).map(|_| Key::new().unwrap().reveal().to_owned()).collect();
    assert!(keys.len() == 200 && keys.iter().all(|key| key.len() == 20));
    let letters: std::collections::BTreeSet<_> = keys.iter().flat_map(|key| key.chars()).collect();
    assert_eq!(String::from_iter(letters), "234567abcdefghijklmnopqrstuvwxyz");
}

#[tokio::test]
async fn without_the_key_nothing_is_changed_or_shown() {
    let server = Server::open().await;
    let (before, key) = (server.view().await, server.room.key.reveal());
    let keyed = [("PUT", ""), ("DELETE", ""), ("GET", "ways"), ("GET", "run=1")];
    for wrong in ["", &key[..19], &format!("{key}a"), &format!("{}1", &key[..19]), &key.to_uppercase()] {
        for (method, query) in keyed.into_iter().chain([("GET", ""), ("POST", "")]) {
            let request = Server::request(method, query).header("authorization", format!("Bearer {wrong}"));
            let reply = server.ask(HERE, request, r#"{"place":"x"}"#).await;
            assert_eq!((reply.status, &reply.headers["www-authenticate"]), (401, &"Bearer".parse().unwrap()));
        }
    }
    for (method, query) in keyed {
        assert_eq!(server.ask(HERE, Server::request(method, query), r#"{"place":"x"}"#).await.status, 401);
    }
    assert_eq!(server.view().await, before);
}

#[tokio::test]
async fn a_password_for_a_proxy_is_no_wrong_key() {
    let server = Server::open().await;
    let request = Server::request("GET", "").header("authorization", "Basic YTpi");
    assert_eq!(server.ask(phone(1), request, "").await.json, server.state().await);
}

#[tokio::test]
async fn a_room_is_closed_until_it_is_opened_and_closing_forgets_everything() {
    let server = Server::closed();
    assert_eq!((server.state().await, server.view().await), (json!({}), json!({})));
    for body in [json!({}), json!({ "place": "x" }), json!({ "open": false }), json!({ "all": true })] {
        assert_eq!(server.put(body).await.status, 409);
    }
    assert_eq!(server.answer(phone(1), 1, "a").await, 409);

    let opening = json!({ "open": true, "all": true, "desk": 1, "ask": { "id": "q", "round": 1, "choices": 2 } });
    let first = server.set(opening.clone()).await;
    assert_eq!(server.set(opening).await, first, "opening an open room does nothing");
    assert_eq!(server.answer(phone(1), 1, "a").await, 204);
    assert_eq!(server.post(phone(1), json!({ "seat": seat(1), "done": "a/b", "faults": 1, "run": run(1) })).await, 204);
    for _ in 0..2 {
        server.close().await;
        assert_eq!(server.state().await, json!({}));
        assert_eq!(server.ask(HERE, server.keyed("GET", "run=1"), "").await.status, 404);
    }

    let second = server.set(json!({ "open": true })).await;
    assert_ne!(second["room"], first["room"]);
    let empty = json!({ "room": second["room"], "at": 1, "all": false, "here": [0, 0, 0], "answers": [], "answered": 0,
        "done": [], "crowded": [] });
    assert_eq!(second, empty);
}

#[tokio::test]
async fn a_put_replaces_the_fields_that_it_names_and_participants_see_the_public_ones() {
    let server = Server::open().await;
    let ask = json!({ "id": "q", "round": 2, "choices": 26, "text": "Who leads?" });
    let sent = json!({ "plate": "a/b", "code": run(1) });
    server.set(json!({ "place": { "a": 1, "b": 2 }, "ask": ask, "said": [1], "run": sent })).await;
    server.set(json!({ "cue": "c", "screen": { "on": true }, "desk": 0 })).await;
    let view = server.set(json!({ "place": { "a": 3 }, "said": null, "cue": null })).await;
    assert_eq!((view.get("cue"), &view["screen"], &view["desk"]), (None, &json!({ "on": true }), &json!(0)));
    assert_eq!((view.get("said"), &view["ask"]), (None, &ask));
    let public = json!({ "room": view["room"], "at": 3, "place": { "a": 3 }, "ask": ask, "run": sent });
    assert_eq!(server.state().await, public);
}

#[tokio::test]
async fn a_put_that_is_refused_changes_nothing() {
    let malformed = [
        json!({ "at": 1 }),
        json!({ "all": "yes" }),
        json!({ "ask": "q" }),
        json!({ "ask": { "id": 1, "round": 1, "choices": 2 } }),
        json!({ "ask": { "id": "q", "round": "1", "choices": 2 } }),
        json!({ "ask": { "id": "q", "round": 1 } }),
        json!({ "ask": { "id": "q", "round": 1, "choices": 1 } }),
        json!({ "ask": { "id": "q", "round": 1, "choices": 27 } }),
        json!({ "ask": { "id": "q", "round": 1, "choices": 2.5 } }),
        json!({ "run": { "plate": "a/b" } }),
        json!({ "run": [] }),
    ];
    let bad = bad_runs().map(|code| (json!({ "run": { "code": code } }), 422));
    for server in [Server::closed(), Server::open().await] {
        let before = server.view().await;
        for (mut body, status) in malformed.iter().map(|body| (body.clone(), 400)).chain(bad.clone()) {
            (body["open"], body["place"]) = (json!(true), json!("x"));
            assert_eq!(server.put(body.clone()).await.status, status, "{body}");
        }
        for body in [String::new(), "[]".into(), "{".into(), format!("{{\"desk\":{}", "[".repeat(60_000))] {
            assert_eq!(server.ask(HERE, server.keyed("PUT", ""), body).await.status, 400);
        }
        assert_eq!(server.view().await, before);
    }
}

#[tokio::test]
async fn the_presenter_gets_every_way_with_its_codes() {
    let server = Server::closed();
    let ways = server.ask(phone(1), server.keyed("GET", "ways"), "").await.json;
    let drawn = |text: String| {
        let picture =
            qrcode::QrCode::new(text).unwrap().render().quiet_zone(false).dark_color('1').light_color('0').build();
        json!(picture.lines().collect::<Vec<_>>())
    };
    let way = |address: &str, name| {
        let lead = format!("{address}presenter/#key={}", server.room.key.reveal());
        json!({ "address": address, "name": name, "code": drawn(address.into()), "lead": drawn(lead) })
    };
    let both = [way("http://10.9.9.9:8080/a/", "wlan0"), way("http://10.9.9.1:8080/a/", "docker0")];
    assert_eq!(ways, json!({ "ways": both }));
}

#[tokio::test]
async fn only_this_machine_is_told_the_address_for_others() {
    let server = Server::closed();
    assert_eq!(server.get(HERE, "address").await.json, json!({ "address": "http://10.9.9.9:8080/a/" }));
    assert_eq!(server.get(phone(1), "address").await.json, json!({}));
    let alone = Server::with_ways(|_| Vec::new());
    assert_eq!(alone.get(HERE, "address").await.json, json!({}));
    assert_eq!(alone.ask(HERE, alone.keyed("GET", "ways"), "").await.json, json!({ "ways": [] }));
}

#[tokio::test]
async fn pages_of_other_sites_can_not_use_the_room() {
    let server = Server::asking().await;
    let answer = json!({ "seat": seat(1), "ask": "q", "round": 1, "answers": "a" }).to_string();
    assert_eq!(server.ask(HERE, Server::request("OPTIONS", ""), "").await.status, 405);
    assert_eq!(server.ask(HERE, Server::request("POST", ""), answer.clone()).await.status, 415);
    let typed = |kind| Server::request("POST", "").header("content-type", kind);
    for kind in ["text/plain", "text/plain; application/json", "application/x-www-form-urlencoded"] {
        assert_eq!(server.ask(HERE, typed(kind), answer.clone()).await.status, 415, "{kind}");
    }
    let sitting = |site| Server::request("GET", &format!("seat={}", seat(2))).header("sec-fetch-site", site);
    for site in ["cross-site", "same-site"] {
        assert_eq!(server.ask(HERE, sitting(site), "").await.status, 403);
        assert_eq!(server.ask(HERE, server.keyed("GET", "").header("sec-fetch-site", site), "").await.status, 403);
    }
    assert_eq!(server.view().await["here"], json!([0, 0, 0]));
    assert_eq!(server.ask(HERE, typed("Application/JSON; charset=utf-8"), answer).await.status, 204);
    assert_eq!(server.ask(HERE, sitting("same-origin"), "").await.status, 200);
}

#[tokio::test]
async fn a_name_that_a_stranger_could_own_does_not_reach_the_room() {
    let server = Server::open().await;
    let named = |host| Server::request("GET", "").header("host", host);
    for host in ["localhost:8080", "127.0.0.1", "[::1]:80", "10.9.9.9:8080", "laptop", "Laptop.local.:8080"] {
        assert_eq!(server.ask(HERE, named(host), "").await.status, 200, "{host}");
    }
    for host in ["other.example:8080", "127.0.0.1.other.example", "localhost.other.example", "otherlocal.example", ""] {
        assert_eq!(server.ask(HERE, named(host), "").await.status, 403, "{host}");
    }
    assert_eq!(server.ask(HERE, server.keyed("GET", "").header("host", "other.example"), "").await.status, 200);
    let given = "Other.example:80".parse().unwrap();
    assert!("other.example:8080".parse::<crate::serve::host::Host>().unwrap().is_ours(Some(&given)));
}

#[tokio::test]
async fn over_its_network_address_this_machine_has_free_seats_only_for_the_course() {
    let here = Peer::new([10, 9, 9, 9].into(), [10, 9, 9, 9].into());
    for (header, seated) in [("accept", 4), ("x-requested-with", 10)] {
        let server = Server::open().await;
        for nth in 0..10 {
            let request = Server::request("GET", &format!("seat={}", seat(nth)));
            server.ask(here, request.header("host", "10.9.9.9:8080").header(header, "cutset"), "").await;
        }
        assert_eq!(server.view().await["here"], json!([0, seated, 0]), "{header}");
    }
}
