//! Passed challenges, and their runs.

use super::*;

impl TestServer {
    /// Reports a passed challenge with these extra fields, and returns the status. `faults` defaults to 1.
    async fn report_pass(&self, number: u32, lab_id: &str, mut fields: Value) -> u16 {
        fields["seat"] = json!(seat_id(number));
        fields["done"] = json!(lab_id);
        fields.as_object_mut().unwrap().entry("faults").or_insert(json!(1));
        self.post(LOCAL, fields).await
    }

    async fn fetch_run_code(&self, number: u64) -> Option<String> {
        let reply = self.fetch(LOCAL, self.presenter_request("GET", &format!("run={number}")), "").await;
        assert_eq!(reply.status, if reply.json["code"].is_string() { 200 } else { 404 });
        reply.json["code"].as_str().map(str::to_owned)
    }
}

#[tokio::test]
async fn a_participant_can_share_change_and_withdraw_a_run_and_a_name() {
    let server = TestServer::open().await;
    let state = server.participant_view().await;
    server.report_pass(1, "a/b", json!({ "faults": 3 })).await;
    server.report_pass(2, "a/b", json!({ "faults": 0 })).await;
    let summary = "At 1000 ms, crash A.";
    let steps = [
        (json!({ "name": "Ada" }), json!({}), [None, None]),
        (json!({ "run": run_code(1) }), json!({ "run": 1, "says": summary }), [Some(run_code(1)), None]),
        (
            json!({ "run": run_code(1), "name": "Ada" }),
            json!({ "run": 1, "says": summary, "name": "Ada" }),
            [Some(run_code(1)), None],
        ),
        (json!({ "run": run_code(2), "name": " " }), json!({ "run": 2, "says": summary }), [None, Some(run_code(2))]),
        (json!({}), json!({}), [None, None]),
    ];
    for (sent, mut row, codes) in steps {
        row["plate"] = json!("a/b");
        row["faults"] = json!(1);
        for _ in 0..2 {
            assert_eq!(server.report_pass(1, "a/b", sent.clone()).await, 204);
            assert_eq!(server.presenter_view().await["done"], json!([row, { "plate": "a/b", "faults": 0 }]));
            assert_eq!([server.fetch_run_code(1).await, server.fetch_run_code(2).await], codes);
        }
    }
    assert_eq!(server.participant_view().await, state, "participants don't see passed challenges");
}

#[tokio::test]
async fn an_invalid_report_is_not_counted() {
    let server = TestServer::open().await;
    for code in invalid_run_codes() {
        assert_eq!(server.report_pass(1, "a/b", json!({ "run": code })).await, 422);
    }
    for lab_id in ["", "A/b", "a b", "<b>", &"a".repeat(129)] {
        assert_eq!(server.report_pass(1, lab_id, json!({})).await, 400, "{lab_id}");
    }
    for fields in [json!({ "faults": -1 }), json!({ "faults": 1.5 }), json!({ "faults": 1001 }), json!({ "ask": "q" })]
    {
        assert_eq!(server.report_pass(1, "a/b", fields).await, 400);
    }
    assert_eq!(server.presenter_view().await["done"], json!([]));
    assert_eq!(server.report_pass(1, &"a".repeat(128), json!({ "faults": 1000 })).await, 204);
}

#[tokio::test]
async fn a_name_is_sanitized_and_limited_to_24_characters() {
    let server = TestServer::open().await;
    let longest = "ж".repeat(24);
    for (sent, shown) in [(&*longest, &*longest), ("\u{202e}A\nd\u{2066}a\0\u{200f} ", "Ada"), ("<b>&", "<b>&")] {
        assert_eq!(server.report_pass(1, "a/b", json!({ "run": run_code(1), "name": sent })).await, 204);
        assert_eq!(server.presenter_view().await["done"][0]["name"], shown);
    }
    assert_eq!(server.report_pass(1, "a/b", json!({ "run": run_code(1), "name": longest + "ж" })).await, 400);
}

#[tokio::test]
async fn a_summary_lists_the_readers_actions() {
    let server = TestServer::open().await;
    let summary = async |scenario: &Scenario| {
        assert_eq!(server.report_pass(1, "a/b", json!({ "run": encode(scenario) })).await, 204);
        server.presenter_view().await["done"][0]["says"].as_str().unwrap().to_owned()
    };
    let actions = [crash(0), Action::Restart(ProcessId(0).into()), Action::HealAll, crash(1), crash(0)];
    let cases = [
        (0, "No actions were added to this run."),
        (2, "At 1000 ms, crash A. Then at 2000 ms, restart A."),
        (3, "At 1000 ms, crash A. Then at 2000 ms, restart A; at 3000 ms, heal all links."),
        (5, "At 1000 ms, crash A. Then at 2000 ms, restart A; at 3000 ms, heal all links; and 2 more actions."),
    ];
    for (count, expected) in cases {
        assert_eq!(summary(&scenario(&actions[..count])).await, expected);
    }

    let mut renamed = scenario(&[crash(0)]);
    renamed.nodes[0] = "\u{202e}X".into();
    assert_eq!(summary(&renamed).await, "At 1000 ms, crash X.");
    let put = Op::Put { key: "k".repeat(64), value: "v".repeat(64) };
    let long = summary(&scenario(&[Action::Request { to: ProcessId(3).into(), op: put }])).await;
    assert!(long.ends_with('…') && long.chars().count() < 140, "{long}");
}

#[tokio::test]
async fn the_room_keeps_the_latest_100_runs() {
    let server = TestServer::open().await;
    let shared = json!({ "run": run_code(1), "name": "Ada" });
    for number in 1..=100 {
        server.report_pass(number, "a/b", shared.clone()).await;
    }
    assert!(server.fetch_run_code(1).await.is_some());
    server.report_pass(101, "a/b", shared).await;
    assert!(server.fetch_run_code(1).await.is_none() && server.fetch_run_code(2).await.is_some());
    let done = server.presenter_view().await["done"].clone();
    assert_eq!((&done[0], &done[100]["run"]), (&json!({ "plate": "a/b", "faults": 1 }), &json!(101)));
}

#[tokio::test]
async fn a_seat_is_limited_to_64_challenges_and_evicts_only_its_own_runs() {
    let server = TestServer::open().await;
    let shared = json!({ "run": run_code(1) });
    server.report_pass(1, "a/b", shared.clone()).await;
    for number in 1..=65 {
        assert_eq!(
            server.report_pass(2, &format!("a/{number}"), shared.clone()).await,
            if number <= 64 { 204 } else { 422 }
        );
    }
    assert_eq!(server.report_pass(2, "a/64", shared).await, 204);
    let view = server.presenter_view().await;
    let kept: Vec<_> = view["done"].as_array().unwrap().iter().filter_map(|row| row["run"].as_u64()).collect();
    assert_eq!(kept, [1].into_iter().chain(56..=65).collect::<Vec<_>>());
}
