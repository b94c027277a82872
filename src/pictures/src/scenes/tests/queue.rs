//! The queue scene: its facts against the run's events, its words, and its layout in systems of any size.

use model::view::scene::queue::{Flow, QueueingView};
use protocol_load::{Load, LoadConfig, Tier};
use registry::ProtocolConfig;
use sim::{EventKind, Protocol as _};

use super::*;
use crate::canvas::audit::audit;

fn view_at(state: &TestLab, at: u64) -> QueueingView {
    state.seek(ms(at));
    let Some(SceneView::Queueing(view)) = current_scene_data(state) else { panic!("the lab has another scene") };
    view
}

fn assert_says(state: &TestLab, at: u64, phrases: &[&str]) {
    let text = words(state, at);
    assert!(phrases.iter().all(|phrase| text.contains(phrase)), "{phrases:?} in {text}");
}

/// Returns a lab with so many clients, and servers in each tier.
fn system(clients: usize, tiers: &[u8], prefix: &str) -> TestLab {
    let mut block = labs().find(|block| block.lab.id == "sinkhole").unwrap().clone();
    let (scenario, mut config) = (&mut block.lab.scenario, LoadConfig::default());
    let mut ids = (0..).map(ProcessId);
    for (nth, count) in tiers.iter().enumerate() {
        let nodes = ids.by_ref().take((*count).into()).collect();
        config.tiers.push(Tier { name: format!("tier{nth}"), nodes, concurrency_limit: 2, ..Tier::default() });
    }
    config.workload.requests_per_second = 300 / clients.max(1) as u32;
    config.workload.call_config.max_retries = 1;
    scenario.protocol = ProtocolConfig::Load(config);
    scenario.nodes = (0..tiers.iter().sum::<u8>()).map(|nth| format!("{prefix}{nth}")).collect();
    scenario.clients = (1..=clients).map(|nth| model::scenario::ClientConfig::idle(format!("c{nth}"))).collect();
    scenario.script.clear();
    start_lab_with_settings(&block, &[])
}

#[test]
fn totals_match_the_messages_in_the_trace() {
    for id in ["queue-of-fifty", "sinkhole", "a-short-stall", "with-a-budget", "a-cold-cache"] {
        let state = lab(id, &[]);
        let scenario = state.lab().scenario.clone();
        let ProtocolConfig::Load(config) = scenario.protocol else { panic!("{id} is under load") };
        let load = Load { node_count: scenario.nodes.len() as u8, clients: scenario.clients, config: config.into() };
        let mut run = sim::Timeline::new(load, scenario.seed, scenario.network, scenario.script, scenario.until);
        run.seek(ms(12_000));
        let is_sent = |event: &sim::Event<Load>, kind: &str| matches!(&event.kind, EventKind::Sent { message, .. } if Load::message_kind(message) == kind);
        let sent = |kind| run.trace().iter().filter(|event| is_sent(event, kind)).count() as u32;
        let answers = run.trace().iter().filter(|event| matches!(event.kind, EventKind::Delivered { sent, .. } if is_sent(run.trace().get(sent).unwrap(), "answer")));
        state.seek(ms(14_000));
        let view = view_at(&state, 12_000);
        let total =
            |flows: &[Flow]| view.tiers.iter().flat_map(|tier| flows.iter().map(|it| tier.totals[*it])).sum::<u32>();
        assert_eq!(total(&[Flow::First, Flow::Retry, Flow::Hedge]), sent("call"), "{id}");
        assert_eq!(total(&[Flow::Refused, Flow::Shed]), sent("refusal"), "{id}");
        assert_eq!(total(&[Flow::Error]), sent("failure"), "{id}");
        assert_eq!(total(&[Flow::InTime, Flow::Late]), answers.count() as u32, "{id}");
        let client = &state.snapshot().view.clients[0];
        assert_eq!(view.tiers[0].totals[Flow::InTime], client.acked_ops, "{id}");
        assert_eq!(view.failures, client.failed_ops + client.timed_out_ops, "{id}");
        assert_eq!(view.history.len(), 120, "{id} has nothing after the cursor");
    }
}

#[test]
fn the_next_request_is_the_oldest_or_with_lifo_the_newest() {
    for (order, is_served) in [("fifo", false), ("lifo", true)] {
        let state = lab("queue-of-a-thousand", &[("load.tier.0.order", order)]);
        let view = view_at(&state, 20_000);
        let (server, counted) = (&view.tiers[0].servers[0], state.with_run(|run| run.server_requests())[0].queued);
        assert_eq!(server.queue.len() as u32, counted.count);
        assert_eq!(server.queue.iter().filter(|it| it.patience == 0).count() as u32, counted.abandoned_by_caller);
        assert_eq!([server.queue[0].patience > 0, server.queue.last().unwrap().patience == 0], [is_served; 2]);
        let in_time: u32 = view.history[130..].iter().map(|it| it.calls[Flow::InTime]).sum();
        assert!(if is_served { in_time > 7 * 95 } else { in_time == 0 }, "{order}: {in_time}");
        assert_says(&state, 20_000, &[if is_served { "newest first" } else { "working for nobody" }]);
    }
}

#[test]
fn an_answer_after_the_response_deadline_is_late() {
    let view = view_at(&lab("queue-of-fifty", &[("load.client.deadline", "100ms")]), 20_000);
    assert_eq!([Flow::InTime, Flow::Late].map(|flow| view.tiers[0].rates[flow]), [0, 100]);
}

#[test]
fn an_answer_shows_cause_and_consequence_and_the_opening_neither() {
    let cases: [(&str, &[&str]); 6] = [
        ("queue-of-a-thousand", &["rush", "wasted work", "7.6 s to recover"]),
        ("queue-of-fifty", &["rush", "refused at once", "|refused|", "|84%|"]),
        ("sinkhole", &["looks idle", "lost its data", "fails instantly", "|21%|"]),
        ("a-short-stall", &["3 s pause", "still failing", "come back as retries", "wasted work", "|570|"]),
        ("with-a-budget", &["20 allowed", "stale requests", "shedding clears", "|841|"]),
        ("a-cold-cache", &["S restarts", "too late to be cached", "|216|"]),
    ];
    for (id, phrases) in cases {
        let (state, block) = (lab(id, &[]), labs().find(|block| block.lab.id == id).unwrap());
        assert_says(&state, block.lesson_text.answer_time.unwrap().0 / 1_000, phrases);
        let opening = block.opening().poster.0 / 1_000;
        let text = words(&state, opening);
        assert!(opening >= 2_000 && !phrases.iter().any(|phrase| text.contains(phrase)), "{id}: {text}");
    }
    assert_says(&solved_challenge_lab("one-slow-machine"), 25_000, &["hedged", "10× slower", "p99 now"]);
    assert_says(&solved_challenge_lab("bring-it-back"), 20_000, &["restart empties the queue", "no more retries"]);
}

#[test]
fn a_lab_charts_its_queue_throughout_or_never() {
    for (id, has_chart) in
        [("a-short-stall", false), ("queue-of-fifty", false), ("queue-of-a-thousand", true), ("bring-it-back", true)]
    {
        let state = lab(id, &[]);
        assert_eq!([0, 6_000, 30_000].map(|at| words(&state, at).contains("queue|length")), [has_chart; 3], "{id}");
    }
    assert_says(&lab("smallest-push", &[]), 20_000, &["s to drain"]);
}

#[test]
fn an_abandoned_answer_that_misses_the_deadline_leaves_other_answers_in_time() {
    let settings = [
        ("load.client.deadline", "1s"),
        ("load.client.calls.retries", "1"),
        ("load.client.calls.backoff", "5s"),
        ("load.rules.take_every_answer", "true"),
    ];
    let [strict, lax] =
        [3, 4].map(|count| view_at(&lab("one-slow-machine", &settings[..count]), 4_000).tiers[0].totals);
    assert!(strict[Flow::Late] > 0);
    assert!(lax[Flow::InTime] >= strict[Flow::InTime], "{lax:?}, {strict:?}");
}

#[test]
fn failures_during_a_cut_are_not_blamed_on_a_pause() {
    let state = lab("a-short-stall", &[]);
    state.seek(ms(1_000));
    assert!(state.apply_action(Action::Isolate(ProcessId(0).into())));
    let text = words(&state, 20_000);
    assert!(text.contains("network cut") && !text.contains("still failing"), "{text}");
}

#[test]
fn solved_challenges_keep_their_story_on_a_phone() {
    let mut sheet = String::new();
    for (id, at, phrase) in [
        ("one-slow-machine", 25_000, "hedg"),
        ("bring-it-back", 20_000, "restart"),
        ("smallest-push", 36_000, "to drain"),
    ] {
        let state = solved_challenge_lab(id);
        state.seek(ms(at));
        for (usual, width, height) in [(Viewport::WIDE, 600, 340), (Viewport::NARROW, 354, 300)] {
            let markup =
                draw_scene(&state.facts(), usual.with_layout(LayoutKind::Illustrated, width, height)).unwrap().markup;
            sheet += &format!("<svg width={width} height={height}>{markup}</svg>");
            crate::testing::save_sheet("solved-queues", &sheet);
            assert!(markup.contains(phrase), "{id}, {width} wide");
        }
    }
}

#[test]
fn retries_that_fit_into_the_headroom_are_drawn_over_the_answers() {
    let state = lab(
        "a-short-stall",
        &[("load.client.rate", "200"), ("load.client.calls.backoff", "30s"), ("load.client.calls.jitter", "true")],
    );
    state.seek(ms(45_000));
    let markup = draw_scene(&state.facts(), DESK).unwrap().markup;
    crate::testing::save_sheet("jitter", &format!("<svg width=588 height=380>{markup}</svg>"));
    assert!(markup.rfind("tinted t2") > markup.rfind("\"solid t1") && markup.contains(">retries<"));
}

#[test]
fn a_stopped_server_is_not_said_to_answer() {
    for fault in [Action::Crash, Action::Pause] {
        let state = lab("a-short-stall", &[]);
        assert!(words(&state, 3_000).contains("100%"));
        assert!(state.apply_action(fault(ProcessId(0).into())));
        let text = words(&state, 4_500);
        assert!(text.contains("0%") && !text.contains("100%"), "{text}");
    }
}

#[test]
fn nothing_is_answered_from_the_moment_that_the_whole_first_tier_stops() {
    for fault in [Action::Crash, Action::Pause] {
        let state = system(1, &[3, 3], "n");
        state.seek(ms(2_000));
        for (node, expected) in [(0, 100), (1, 100), (2, 0)] {
            assert!(state.apply_action(fault(ProcessId(node).into())));
            assert_eq!(view_at(&state, 2_000).percent_answered, Some(expected), "after node {node}");
        }
    }
}

#[test]
fn a_cache_that_has_lost_its_database_isnt_filled_and_doesnt_answer_everything() {
    for fault in [Action::Isolate, Action::Pause] {
        let state = lab("a-cold-cache", &[]);
        assert_says(&state, 3_500, &["|100%|", "answers fill the cache"]);
        assert!(state.apply_action(fault(ProcessId(1).into())));
        let percent = view_at(&state, 4_500).percent_answered.unwrap();
        assert!((90..=96).contains(&percent), "{percent}%");
        assert!(!words(&state, 4_500).contains("answers fill"));
    }
}

#[test]
fn a_second_fault_doesnt_hide_the_requests_that_the_first_holds_up() {
    let state = lab("a-cold-cache", &[]);
    for (at, fault) in [(3_500, Action::Isolate as fn(_) -> _), (4_400, Action::Pause)] {
        state.seek(ms(at));
        assert!(state.apply_action(fault(ProcessId(1).into())));
    }
    let percent = view_at(&state, 4_500).percent_answered.unwrap();
    assert!((90..=96).contains(&percent), "{percent}%");
}

#[test]
fn an_outage_shows_before_its_first_timeout() {
    for (tiers, failed_count, expected) in [(&[3][..], 3, 0..=0), (&[16, 3], 3, 0..=0), (&[4], 1, 50..=95)] {
        for fault in [Action::Crash, Action::Pause, Action::Isolate] {
            let state = system(1, tiers, "n");
            assert_eq!(view_at(&state, 600).percent_answered, Some(100));
            for node in state.snapshot().view.nodes.iter().rev().take(failed_count) {
                assert!(state.apply_action(fault(node.id.into())));
            }
            let percent = view_at(&state, 1_500).percent_answered.unwrap();
            assert!(expected.contains(&percent), "{tiers:?}: {percent}%");
        }
    }
}

#[test]
fn capacity_counts_only_the_running_machines() {
    let (state, [one, other]) = (system(1, &[2], "n"), [0, 1].map(ProcessId));
    for (at, action, phrases) in [
        (2_000, Action::Crash(one.into()), ["capacity|200/s", "crashed"]),
        (3_000, Action::Pause(other.into()), ["capacity|0/s", "paused"]),
        (4_000, Action::Restart(one.into()), ["capacity|200/s", "paused"]),
    ] {
        state.seek(ms(at));
        assert!(state.apply_action(action));
        assert_says(&state, at, &phrases);
    }
    assert_says(&state, 2_900, &["calls will time out"]);
    assert_says(&state, 1_500, &["capacity|400/s", "|50%|"]);
}

#[test]
fn the_chart_follows_the_tier_that_falls_behind() {
    let state = system(1, &[2, 3, 1], "n");
    assert_eq!([0, 3_000].map(|at| view_at(&state, at).bottleneck), [2, 0], "the front's workers wait for the others");
}

#[test]
fn a_screen_reader_gets_each_servers_facts() {
    let state = lab("a-short-stall", &[]);
    state.seek(ms(30_000));
    let text = render_scene_statistics(&state.facts()).into_string();
    assert!(
        text.contains("D: 1994 waiting, 1698 of them abandoned") && text.contains("300 answered too late"),
        "{text}"
    );
}

#[test]
fn any_system_is_legible_and_all_its_servers_can_be_pressed() {
    let shapes: [(usize, &[u8], &str); 8] = [
        (0, &[1], "n"),
        (3, &[1], "checkout-api-"),
        (2, &[2, 3, 1], "orders-"),
        (1, &[1, 4], "n"),
        (1, &[1, 1, 1], "payments-"),
        (1, &[1; 8], "n"),
        (30, &[40, 2], "n"),
        (1, &[100], "n"),
    ];
    let (mut all, mut sheet) = (Vec::new(), String::new());
    for (clients, tiers, prefix) in shapes {
        let state = system(clients, tiers, prefix);
        state.seek(ms(3_000));
        for (usual, width, height) in
            [(Viewport::WIDE, 600, 340), (Viewport::NARROW, 324, 220), (Viewport::WIDE, 900, 700)]
        {
            let (scene, faults) = audit(|| {
                draw_scene(&state.facts(), usual.with_layout(LayoutKind::Illustrated, width, height)).unwrap()
            });
            all.extend(faults.iter().map(|fault| format!("{tiers:?}, {width} wide: {fault}")));
            assert!(!scene.arrangement.bodies[..state.lab().scenario.nodes.len()].contains(&ProcessArea::default()));
            sheet += &format!("<div>{width}<svg width={width} height={height}>{}</svg></div>", scene.markup);
        }
    }
    crate::testing::save_sheet("systems", &sheet);
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn a_circuit_breaker_is_drawn_in_each_of_its_states_and_its_gap_is_named() {
    let state = lab("with-a-budget", &[("load.tier.0.shed_after", "never"), ("load.client.calls.breaker", "20")]);
    for (at, name) in [(4_000, "closed"), (6_500, "open"), (7_500, "half-open"), (14_000, "closed")] {
        let text = words(&state, at);
        assert!(text.contains(&format!("|circuit breaker |{name}|")), "at {at} ms: {text}");
        assert_eq!(text.contains("|breaker open|"), at > 6_000, "at {at} ms: {text}");
        legibility::assert_legible(&state, &[&format!(">{name}<")]);
    }
    assert!(!words(&lab("with-a-budget", &[]), 7_500).contains("breaker"));
}

#[test]
fn a_mark_is_always_one_request_and_a_long_queue_is_a_band() {
    for (id, is_band) in [("queue-of-a-thousand", true), ("queue-of-fifty", false)] {
        let state = lab(id, &[]);
        let waiting = view_at(&state, 20_000).tiers[0].servers[0].queue.len();
        let markup = draw_scene(&state.facts(), DESK).unwrap().markup;
        let mut outlines = markup.split("<path class=\"request t1\" d=\"").skip(1);
        let has_mark_each = outlines.any(|rest| rest.split('"').next().unwrap().matches('M').count() == waiting);
        assert_eq!((markup.contains("is-abandoned"), has_mark_each), (is_band, !is_band), "{id}");
    }
}

#[test]
fn the_share_of_answers_is_below_a_hundred_from_the_first_refusal_on() {
    let state = lab("queue-of-fifty", &[]);
    let view = (6_000..9_000).step_by(5).map(|at| view_at(&state, at)).find(|view| view.failures > 0).unwrap();
    assert!(view.percent_answered < Some(100), "{:?}", view.percent_answered);
}

#[test]
fn healthy_servers_give_way_to_a_slow_one_only_in_a_large_tier() {
    for (id, faint) in [("one-slow-machine", 7), ("sinkhole", 0)] {
        let state = lab(id, &[]);
        state.seek(ms(10_000));
        assert_eq!(draw_scene(&state.facts(), DESK).unwrap().markup.matches("tube is-faint").count(), faint, "{id}");
    }
}
