//! Passed challenges, and their runs.

use super::*;

impl Server {
    /// Reports a challenge with one fault, unless `more` says otherwise.
    async fn done(&self, nth: u32, plate: &str, mut more: Value) -> u16 {
        (more["seat"], more["done"]) = (json!(seat(nth)), json!(plate));
        more.as_object_mut().unwrap().entry("faults").or_insert(json!(1));
        self.post(HERE, more).await
    }

    async fn code_of(&self, number: u64) -> Option<String> {
        let reply = self.ask(HERE, self.keyed("GET", &format!("run={number}")), "").await;
        assert_eq!(reply.status, if reply.json["code"].is_string() { 200 } else { 404 });
        reply.json["code"].as_str().map(str::to_owned)
    }
}

#[tokio::test]
async fn a_run_and_a_name_are_there_for_as_long_as_their_author_wants() {
    let server = Server::open().await;
    let state = server.state().await;
    server.done(1, "a/b", json!({ "faults": 3 })).await;
    server.done(2, "a/b", json!({ "faults": 0 })).await;
    let says = "At 1000 ms, crash A.";
    let steps = [
        (json!({ "name": "Ada" }), json!({}), [None, None]),
        (json!({ "run": run(1) }), json!({ "run": 1, "says": says }), [Some(run(1)), None]),
        (
            json!({ "run": run(1), "name": "Ada" }),
            json!({ "run": 1, "says": says, "name": "Ada" }),
            [Some(run(1)), None],
        ),
        (json!({ "run": run(2), "name": " " }), json!({ "run": 2, "says": says }), [None, Some(run(2))]),
        (json!({}), json!({}), [None, None]),
    ];
    for (sent, mut row, codes) in steps {
        (row["plate"], row["faults"]) = (json!("a/b"), json!(1));
        for _ in 0..2 {
            assert_eq!(server.done(1, "a/b", sent.clone()).await, 204);
            assert_eq!(server.view().await["done"], json!([row, { "plate": "a/b", "faults": 0 }]));
            assert_eq!([server.code_of(1).await, server.code_of(2).await], codes);
        }
    }
    assert_eq!(server.state().await, state, "participants see nothing of it");
}

#[tokio::test]
async fn a_report_that_makes_no_sense_is_not_counted() {
    let server = Server::open().await;
    for code in bad_runs() {
        assert_eq!(server.done(1, "a/b", json!({ "run": code })).await, 422);
    }
    for plate in ["", "A/b", "a b", "<b>", &"a".repeat(129)] {
        assert_eq!(server.done(1, plate, json!({})).await, 400, "{plate}");
    }
    for more in [json!({ "faults": -1 }), json!({ "faults": 1.5 }), json!({ "faults": 1001 }), json!({ "ask": "q" })] {
        assert_eq!(server.done(1, "a/b", more).await, 400);
    }
    assert_eq!(server.view().await["done"], json!([]));
    assert_eq!(server.done(1, &"a".repeat(128), json!({ "faults": 1000 })).await, 204);
}

#[tokio::test]
async fn a_name_has_twenty_four_characters_and_nothing_that_steers_text() {
    let server = Server::open().await;
    let longest = "ж".repeat(24);
    for (sent, shown) in [(&*longest, &*longest), ("\u{202e}A\nd\u{2066}a\0\u{200f} ", "Ada"), ("<b>&", "<b>&")] {
        assert_eq!(server.done(1, "a/b", json!({ "run": run(1), "name": sent })).await, 204);
        assert_eq!(server.view().await["done"][0]["name"], shown);
    }
    assert_eq!(server.done(1, "a/b", json!({ "run": run(1), "name": longest + "ж" })).await, 400);
}

#[tokio::test]
async fn a_run_is_told_by_what_its_reader_did() {
    let server = Server::open().await;
    let says = async |scenario: &Scenario| {
        assert_eq!(server.done(1, "a/b", json!({ "run": code(scenario) })).await, 204);
        server.view().await["done"][0]["says"].as_str().unwrap().to_owned()
    };
    let acts = [crash(0), Action::Restart(ProcessId(0).into()), Action::HealAll, crash(1), crash(0)];
    let told = [
        (0, "No actions were added to this run."),
        (2, "At 1000 ms, crash A. Then at 2000 ms, restart A."),
        (3, "At 1000 ms, crash A. Then at 2000 ms, restart A; at 3000 ms, heal all links."),
        (5, "At 1000 ms, crash A. Then at 2000 ms, restart A; at 3000 ms, heal all links; and 2 more actions."),
    ];
    for (count, words) in told {
        assert_eq!(says(&scenario(&acts[..count])).await, words);
    }

    let mut renamed = scenario(&[crash(0)]);
    renamed.nodes[0] = "\u{202e}X".into();
    assert_eq!(says(&renamed).await, "At 1000 ms, crash X.");
    let put = Op::Put { key: "k".repeat(64), value: "v".repeat(64) };
    let long = says(&scenario(&[Action::Request { to: ProcessId(3).into(), op: put }])).await;
    assert!(long.ends_with('…') && long.chars().count() < 140, "{long}");
}

#[tokio::test]
async fn a_hundred_runs_are_kept_and_the_oldest_goes_first() {
    let server = Server::open().await;
    let shared = json!({ "run": run(1), "name": "Ada" });
    for nth in 1..=100 {
        server.done(nth, "a/b", shared.clone()).await;
    }
    assert!(server.code_of(1).await.is_some());
    server.done(101, "a/b", shared).await;
    assert!(server.code_of(1).await.is_none() && server.code_of(2).await.is_some());
    let done = server.view().await["done"].clone();
    assert_eq!((&done[0], &done[100]["run"]), (&json!({ "plate": "a/b", "faults": 1 }), &json!(101)));
}

#[tokio::test]
async fn one_seat_has_sixty_four_challenges_and_pushes_out_only_its_own_runs() {
    let server = Server::open().await;
    let shared = json!({ "run": run(1) });
    server.done(1, "a/b", shared.clone()).await;
    for nth in 1..=65 {
        assert_eq!(server.done(2, &format!("a/{nth}"), shared.clone()).await, if nth <= 64 { 204 } else { 422 });
    }
    assert_eq!(server.done(2, "a/64", shared).await, 204);
    let view = server.view().await;
    let kept: Vec<_> = view["done"].as_array().unwrap().iter().filter_map(|row| row["run"].as_u64()).collect();
    assert_eq!(kept, [1].into_iter().chain(56..=65).collect::<Vec<_>>());
}
