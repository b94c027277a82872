//! Merges, gossip, topics, commits and members in the states and at the sizes that the layout test doesn't reach.

use labs::Drawing;
use model::testing::ms;
use sim::{Action, ProcessId, Time};

use super::DESK;
use super::legibility::{assert_legible, faults_at, missing_parts};
use super::{lab, labs};
use crate::fixture::{TestLab, start_lab_with_settings};
use crate::scenes::draw_scene;
use crate::snapshot::Selection;
use crate::viewport::Viewport;

#[test]
fn the_sizes_that_were_tried_fit_under_the_grid() {
    let state = lab("a-hundred-nodes", &[]);
    for (nodes, hint) in [("10", "try another size"), ("30", "Nodes"), ("100", "Nodes")] {
        state.set_setting("gossip.nodes", nodes).unwrap();
        state.seek(ms(20_000));
        assert_legible(&state, &[hint, "Packets/s per node", &format!("class=\"font-bold\">{nodes}<")]);
    }
    assert_legible(&state, &["\"font-bold\">10<", "\"font-bold\">30<", ">99<"]);
}

#[test]
fn a_selected_nodes_list_is_legible() {
    for id in ["the-accuser", "a-hundred-nodes", "two-halves", "fast-and-fair"] {
        let state = lab(id, &[]);
        state.seek(ms(5_000));
        assert!(state.apply_action(Action::Isolate(ProcessId(12).into())));
        for at in [5_600, 11_740, 20_000] {
            state.seek(ms(at));
            for node in [0, 12, 24] {
                state.selection.set(Selection::Process(ProcessId(node)));
                assert_legible(&state, &[&format!("As n{} sees it", node + 1)]);
            }
        }
    }
}

#[test]
fn a_small_cluster_gossips_under_whole_names() {
    let names = ["checkout-api", "payments-db-1", "payments-db-2", "inventory", "auth-gateway", "cache-1", "cache-2"];
    let text = format!("id = 'a'\ntitle = 'A'\ncaption = 'A.'\nuntil = '4s'\nprotocol = 'gossip'\nnodes = {names:?}");
    let (lab, _) = course::lab_file::parse("a", &text).unwrap();
    let run = lab.start();
    let mut state = TestLab::new(lab, run);
    state.lesson_text.stake.picture = Some(Drawing::Gossip);
    state.seek(ms(500));
    assert!(state.apply_action(Action::Crash(ProcessId(2).into())));
    state.seek(ms(3_000));
    assert_legible(&state, &names);
}

#[test]
fn the_smallest_pictures_keep_cause_and_harm() {
    let cases: [(&str, u64, &[&str]); 4] = [
        ("in-doubt", 7_600, &["PREPARE", "C crashes", "still locked", "log: abort"]),
        ("the-slow-batch", 12_000, &["read again", "inserted twice"]),
        ("the-count", 1_800, &["counted twice"]),
        ("the-limit", 10_500, &["15 too many"]),
    ];
    for (id, at, parts) in cases {
        let state = lab(id, &[]);
        state.seek(ms(at));
        assert_legible(&state, parts);
    }
}

#[test]
fn other_sizes_and_moments_are_legible_too() {
    let pictures = [Drawing::Merge, Drawing::Topic, Drawing::Commit, Drawing::Members].map(Some);
    for block in labs().filter(|block| pictures.contains(&block.lesson_text.stake.picture)) {
        let state = start_lab_with_settings(block, &[]);
        for step in 1..=12 {
            state.seek(Time(block.lab.scenario.until.0.min(15_000_000) * step / 12));
            assert_legible(&state, &[]);
        }
    }
}

#[test]
fn a_long_transfer_keeps_its_first_messages() {
    let state = lab("in-doubt", &[("commit.crash", "after_logging")]);
    state.seek(ms(8_000));
    assert_legible(&state, &["Ana pays Ben €30", "PREPARE", "log: commit", "C crashes", "COMMIT"]);
}

#[test]
fn a_phone_keeps_offsets_message_names_and_costs() {
    let cases = [
        (lab("a-normal-day", &[]), 4_000, [">5<", ">10<", ">15<"]),
        (lab("in-doubt", &[]), 10_000, [">prepare<", ">yes<", ">abort<"]),
        (
            lab("the-bill", &[("clients.Teams.write_every", "12ms")]),
            1_000,
            ["M<", crate::canvas::symbols::OFF_SCALE_PATH, "on average<"],
        ),
    ];
    let mut faults = Vec::new();
    for (state, at, parts) in cases {
        state.seek(ms(at));
        faults.extend(faults_at(&state, Viewport::NARROW, (354, 300), &|markup| missing_parts(markup, &parts)));
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_ring_is_wider_than_a_number_of_three_digits() {
    let state = lab("a-hundred-nodes", &[]);
    let scene = draw_scene(&state.facts(), DESK).unwrap();
    let text_width = DESK.metrics().width(crate::canvas::TextStyle::STRONG, "100");
    assert!(2.0 * scene.arrangement.bodies[99].half_size.x >= text_width + 6.0);
}
