//! The presenter's key and requests, and the defences against other websites.

use super::*;

#[test]
fn keys_are_unique_and_use_all_of_base32() {
    let keys: std::collections::BTreeSet<_> =
        (0..200).map(|_| PresenterKey::generate().unwrap().reveal().to_owned()).collect();
    assert!(keys.len() == 200 && keys.iter().all(|key| key.len() == 20));
    let characters: std::collections::BTreeSet<_> = keys.iter().flat_map(|key| key.chars()).collect();
    assert_eq!(String::from_iter(characters), "234567abcdefghijklmnopqrstuvwxyz");
}

#[tokio::test]
async fn presenter_requests_need_the_right_key() {
    let server = TestServer::open().await;
    let before = server.presenter_view().await;
    let key = server.room.key.reveal();
    let protected = [("PUT", ""), ("DELETE", ""), ("GET", "ways"), ("GET", "run=1")];
    for wrong_key in ["", &key[..19], &format!("{key}a"), &format!("{}1", &key[..19]), &key.to_uppercase()] {
        for (method, query) in protected.into_iter().chain([("GET", ""), ("POST", "")]) {
            let request = TestServer::request(method, query).header("authorization", format!("Bearer {wrong_key}"));
            let reply = server.fetch(LOCAL, request, r#"{"place":"x"}"#).await;
            assert_eq!((reply.status, &reply.headers["www-authenticate"]), (401, &"Bearer".parse().unwrap()));
        }
    }
    for (method, query) in protected {
        assert_eq!(server.fetch(LOCAL, TestServer::request(method, query), r#"{"place":"x"}"#).await.status, 401);
    }
    assert_eq!(server.presenter_view().await, before);
}

#[tokio::test]
async fn proxy_credentials_are_not_treated_as_a_wrong_key() {
    let server = TestServer::open().await;
    let request = TestServer::request("GET", "").header("authorization", "Basic YTpi");
    assert_eq!(server.fetch(phone(1), request, "").await.json, server.participant_view().await);
}

#[tokio::test]
async fn a_room_starts_closed_and_closing_it_forgets_everything() {
    let server = TestServer::closed();
    assert_eq!((server.participant_view().await, server.presenter_view().await), (json!({}), json!({})));
    for body in [json!({}), json!({ "place": "x" }), json!({ "open": false }), json!({ "all": true })] {
        assert_eq!(server.put(body).await.status, 409);
    }
    assert_eq!(server.answer(phone(1), 1, "a").await, 409);

    let opening = json!({ "open": true, "all": true, "desk": 1, "ask": { "id": "q", "round": 1, "choices": 2 } });
    let first = server.update(opening.clone()).await;
    assert_eq!(server.update(opening).await, first, "opening an open room does nothing");
    assert_eq!(server.answer(phone(1), 1, "a").await, 204);
    assert_eq!(
        server.post(phone(1), json!({ "seat": seat_id(1), "done": "a/b", "faults": 1, "run": run_code(1) })).await,
        204
    );
    for _ in 0..2 {
        server.close().await;
        assert_eq!(server.participant_view().await, json!({}));
        assert_eq!(server.fetch(LOCAL, server.presenter_request("GET", "run=1"), "").await.status, 404);
    }

    let second = server.update(json!({ "open": true })).await;
    assert_ne!(second["room"], first["room"]);
    let empty = json!({ "room": second["room"], "at": 1, "all": false, "here": [0, 0, 0], "answers": [], "answered": 0,
        "done": [], "crowded": [] });
    assert_eq!(second, empty);
}

#[tokio::test]
async fn a_put_replaces_only_its_fields_and_participants_see_only_public_ones() {
    let server = TestServer::open().await;
    let question = json!({ "id": "q", "round": 2, "choices": 26, "text": "Who leads?" });
    let shared_run = json!({ "plate": "a/b", "code": run_code(1) });
    server.update(json!({ "place": { "a": 1, "b": 2 }, "ask": question, "said": [1], "run": shared_run })).await;
    server.update(json!({ "cue": "c", "screen": { "on": true }, "desk": 0 })).await;
    let view = server.update(json!({ "place": { "a": 3 }, "said": null, "cue": null })).await;
    assert_eq!((view.get("cue"), &view["screen"], &view["desk"]), (None, &json!({ "on": true }), &json!(0)));
    assert_eq!((view.get("said"), &view["ask"]), (None, &question));
    let public = json!({ "room": view["room"], "at": 3, "place": { "a": 3 }, "ask": question, "run": shared_run });
    assert_eq!(server.participant_view().await, public);
}

#[tokio::test]
async fn a_rejected_put_changes_nothing() {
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
    let invalid_runs = invalid_run_codes().map(|code| (json!({ "run": { "code": code } }), 422));
    for server in [TestServer::closed(), TestServer::open().await] {
        let before = server.presenter_view().await;
        for (mut body, status) in malformed.iter().map(|body| (body.clone(), 400)).chain(invalid_runs.clone()) {
            body["open"] = json!(true);
            body["place"] = json!("x");
            assert_eq!(server.put(body.clone()).await.status, status, "{body}");
        }
        for body in [String::new(), "[]".into(), "{".into(), format!("{{\"desk\":{}", "[".repeat(60_000))] {
            assert_eq!(server.fetch(LOCAL, server.presenter_request("PUT", ""), body).await.status, 400);
        }
        assert_eq!(server.presenter_view().await, before);
    }
}

#[tokio::test]
async fn the_presenter_gets_every_url_with_qr_codes() {
    let server = TestServer::closed();
    let urls = server.fetch(phone(1), server.presenter_request("GET", "ways"), "").await.json;
    let qr_rows = |text: String| {
        let picture =
            qrcode::QrCode::new(text).unwrap().render().quiet_zone(false).dark_color('1').light_color('0').build();
        json!(picture.lines().collect::<Vec<_>>())
    };
    let entry = |address: &str, name| {
        let presenter_url = format!("{address}presenter/#key={}", server.room.key.reveal());
        json!({ "address": address, "name": name, "code": qr_rows(address.into()), "lead": qr_rows(presenter_url) })
    };
    let both = [entry("http://10.9.9.9:8080/a/", "wlan0"), entry("http://10.9.9.1:8080/a/", "docker0")];
    assert_eq!(urls, json!({ "ways": both }));
}

#[tokio::test]
async fn only_a_local_browser_gets_the_network_url() {
    let server = TestServer::closed();
    assert_eq!(server.get(LOCAL, "address").await.json, json!({ "address": "http://10.9.9.9:8080/a/" }));
    assert_eq!(server.get(phone(1), "address").await.json, json!({}));
    let offline = TestServer::with_interfaces(|_| Vec::new());
    assert_eq!(offline.get(LOCAL, "address").await.json, json!({}));
    assert_eq!(offline.fetch(LOCAL, offline.presenter_request("GET", "ways"), "").await.json, json!({ "ways": [] }));
}

#[tokio::test]
async fn cross_origin_requests_are_rejected() {
    let server = TestServer::with_question().await;
    let answer = json!({ "seat": seat_id(1), "ask": "q", "round": 1, "answers": "a" }).to_string();
    assert_eq!(server.fetch(LOCAL, TestServer::request("OPTIONS", ""), "").await.status, 405);
    assert_eq!(server.fetch(LOCAL, TestServer::request("POST", ""), answer.clone()).await.status, 415);
    let post_with_type = |content_type| TestServer::request("POST", "").header("content-type", content_type);
    for content_type in ["text/plain", "text/plain; application/json", "application/x-www-form-urlencoded"] {
        assert_eq!(
            server.fetch(LOCAL, post_with_type(content_type), answer.clone()).await.status,
            415,
            "{content_type}"
        );
    }
    let seat_request =
        |site| TestServer::request("GET", &format!("seat={}", seat_id(2))).header("sec-fetch-site", site);
    for site in ["cross-site", "same-site"] {
        assert_eq!(server.fetch(LOCAL, seat_request(site), "").await.status, 403);
        assert_eq!(
            server.fetch(LOCAL, server.presenter_request("GET", "").header("sec-fetch-site", site), "").await.status,
            403
        );
    }
    assert_eq!(server.presenter_view().await["here"], json!([0, 0, 0]));
    assert_eq!(server.fetch(LOCAL, post_with_type("Application/JSON; charset=utf-8"), answer).await.status, 204);
    assert_eq!(server.fetch(LOCAL, seat_request("same-origin"), "").await.status, 200);
}

#[tokio::test]
async fn an_untrusted_host_name_is_rejected() {
    let server = TestServer::open().await;
    let get_with_host = |host| TestServer::request("GET", "").header("host", host);
    for host in ["localhost:8080", "127.0.0.1", "[::1]:80", "10.9.9.9:8080", "laptop", "Laptop.local.:8080"] {
        assert_eq!(server.fetch(LOCAL, get_with_host(host), "").await.status, 200, "{host}");
    }
    for host in ["other.example:8080", "127.0.0.1.other.example", "localhost.other.example", "otherlocal.example", ""] {
        assert_eq!(server.fetch(LOCAL, get_with_host(host), "").await.status, 403, "{host}");
    }
    assert_eq!(
        server.fetch(LOCAL, server.presenter_request("GET", "").header("host", "other.example"), "").await.status,
        200
    );
    let public_host = "Other.example:80".parse().unwrap();
    assert!("other.example:8080".parse::<crate::server::host::Host>().unwrap().is_trusted(Some(&public_host)));
}

#[tokio::test]
async fn on_its_network_address_this_machine_is_exempt_only_for_same_origin_requests() {
    let local_peer = Peer::new([10, 9, 9, 9].into(), [10, 9, 9, 9].into());
    for (header, seat_count) in [("accept", 4), ("x-requested-with", 10)] {
        let server = TestServer::open().await;
        for number in 0..10 {
            let request = TestServer::request("GET", &format!("seat={}", seat_id(number)));
            server.fetch(local_peer, request.header("host", "10.9.9.9:8080").header(header, "cutset"), "").await;
        }
        assert_eq!(server.presenter_view().await["here"], json!([0, seat_count, 0]), "{header}");
    }
}
