//! Passed challenges, and their runs.
//!
//! In a participant's report, `run` is the encoded run. In the presenter's row, it is the id to fetch that run by.

use super::*;

/// The JSON field of a row that holds its run's summary.
const SUMMARY: &str = "says";

/// Returns the presenter's row for a challenge that was passed without sharing a run.
fn row_without_run(lab_id: &str, fault_count: u16) -> Value {
    json!({ "plate": lab_id, "faults": fault_count })
}

impl TestServer {
    /// Reports a passed challenge with these extra fields, and returns the status. `faults` defaults to 1.
    async fn report_pass(&self, seat: u32, lab_id: &str, mut fields: Value) -> u16 {
        fields["seat"] = json!(seat_id(seat));
        fields["done"] = json!(lab_id);
        fields.as_object_mut().unwrap().entry("faults").or_insert(json!(1));
        self.post(LOCAL, fields).await
    }

    /// Returns the presenter's list, with one row per seat and lab.
    async fn passed_challenges(&self) -> Value {
        self.presenter_view().await["done"].take()
    }

    async fn fetch_run_code(&self, run_id: u64) -> Option<String> {
        let reply = self.fetch(LOCAL, self.presenter_request("GET", &format!("run={run_id}")), "").await;
        assert_eq!(reply.status, if reply.json["code"].is_string() { 200 } else { 404 });
        reply.json["code"].as_str().map(str::to_owned)
    }
}

#[tokio::test]
async fn a_participant_can_share_change_and_withdraw_a_run_and_a_name() {
    struct Step {
        report: Value,
        /// The fields that the presenter's row has in addition to those of `row_without_run`.
        shown: Value,
        /// The codes that the run ids 1 and 2 lead to.
        stored_runs: [Option<String>; 2],
    }

    let server = TestServer::open().await;
    let state = server.participant_view().await;
    server.report_pass(1, "a/b", json!({ "faults": 3 })).await;
    server.report_pass(2, "a/b", json!({ "faults": 0 })).await;
    let summary = "At 1000 ms, crash A.";
    let steps = [
        // A name is shown only together with a run.
        Step { report: json!({ "name": "Ada" }), shown: json!({}), stored_runs: [None, None] },
        Step {
            report: json!({ "run": run_code(1) }),
            shown: json!({ "run": 1, SUMMARY: summary }),
            stored_runs: [Some(run_code(1)), None],
        },
        // The same run keeps its id.
        Step {
            report: json!({ "run": run_code(1), "name": "Ada" }),
            shown: json!({ "run": 1, SUMMARY: summary, "name": "Ada" }),
            stored_runs: [Some(run_code(1)), None],
        },
        // A new run replaces the old one, and a blank name counts as none.
        Step {
            report: json!({ "run": run_code(2), "name": " " }),
            shown: json!({ "run": 2, SUMMARY: summary }),
            stored_runs: [None, Some(run_code(2))],
        },
        Step { report: json!({}), shown: json!({}), stored_runs: [None, None] },
    ];
    let other_seats_row = row_without_run("a/b", 0);
    for Step { report, shown, stored_runs } in steps {
        let mut row = row_without_run("a/b", 1);
        for (field, value) in shown.as_object().unwrap() {
            row[field] = value.clone();
        }
        // Each report is sent twice, because a retry must change nothing.
        for _ in 0..2 {
            assert_eq!(server.report_pass(1, "a/b", report.clone()).await, 204);
            assert_eq!(server.passed_challenges().await, json!([row, other_seats_row]));
            assert_eq!([server.fetch_run_code(1).await, server.fetch_run_code(2).await], stored_runs);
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
    assert_eq!(server.passed_challenges().await, json!([]));
    assert_eq!(server.report_pass(1, &"a".repeat(128), json!({ "faults": 1000 })).await, 204);
}

#[tokio::test]
async fn a_name_is_sanitized_and_limited_to_24_characters() {
    let server = TestServer::open().await;
    let longest = "ж".repeat(24);
    for (sent, shown) in [(&*longest, &*longest), ("\u{202e}A\nd\u{2066}a\0\u{200f} ", "Ada"), ("<b>&", "<b>&")] {
        assert_eq!(server.report_pass(1, "a/b", json!({ "run": run_code(1), "name": sent })).await, 204);
        assert_eq!(server.passed_challenges().await[0]["name"], shown);
    }
    assert_eq!(server.report_pass(1, "a/b", json!({ "run": run_code(1), "name": longest + "ж" })).await, 400);
}

#[tokio::test]
async fn a_summary_lists_the_readers_actions() {
    let server = TestServer::open().await;
    let summary = async |scenario: &Scenario| {
        assert_eq!(server.report_pass(1, "a/b", json!({ "run": encode(scenario) })).await, 204);
        server.passed_challenges().await[0][SUMMARY].as_str().unwrap().to_owned()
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
    for seat in 1..=100 {
        server.report_pass(seat, "a/b", shared.clone()).await;
    }
    assert!(server.fetch_run_code(1).await.is_some());
    server.report_pass(101, "a/b", shared).await;
    assert!(server.fetch_run_code(1).await.is_none() && server.fetch_run_code(2).await.is_some());
    let rows = server.passed_challenges().await;
    assert_eq!(rows[0], row_without_run("a/b", 1), "the challenge still counts as passed");
    assert_eq!(rows[100]["run"], 101);
}

#[tokio::test]
async fn a_seat_is_limited_to_64_challenges_and_evicts_only_its_own_runs() {
    let server = TestServer::open().await;
    let shared = json!({ "run": run_code(1) });
    server.report_pass(1, "a/b", shared.clone()).await;
    for challenge in 1..=65 {
        assert_eq!(
            server.report_pass(2, &format!("a/{challenge}"), shared.clone()).await,
            if challenge <= 64 { 204 } else { 422 }
        );
    }
    assert_eq!(server.report_pass(2, "a/64", shared).await, 204);
    let rows = server.passed_challenges().await;
    let run_ids: Vec<_> = rows.as_array().unwrap().iter().filter_map(|row| row["run"].as_u64()).collect();
    // Seat 1 keeps run 1. Seat 2 shared runs 2 to 65, and keeps its latest ten.
    assert_eq!(run_ids, [1, 56, 57, 58, 59, 60, 61, 62, 63, 64, 65]);
}
