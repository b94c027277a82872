//! The line under a lab's picture: for every lab of the course, and word for word for a run of each protocol.

use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

use labs::Lab;
use model::headline::{HEADLINE_CHARS_MAX, Headline};
use registry::Run;
use sim::{Span, Time};

/// Runs of `tests/scenarios` in which each protocol has something to tell.
const TOLD: [&str; 27] = [
    "e9_a_cut_off_leader_is_replaced_and_follows_when_it_returns",
    "rule_lease_without_bound_answers_with_what_is_stale",
    "backup_fencing_an_old_primary_is_refused_and_steps_down",
    "backup_rejoin_an_old_primary_drops_what_the_new_one_lacks",
    "clocks_wall_a_write_loses_to_the_one_that_it_read",
    "clocks_vector_concurrent_writes_stay_until_somebody_who_read_them_writes",
    "load_metastable_a_short_pause_is_never_recovered_from",
    "load_a_breaker_stops_calling_and_probes",
    "app2_a_retry_without_a_key_orders_twice",
    "app7_a_cached_answer_outlasts_its_source",
    "quorum_r1_w1_a_read_is_stale_with_no_fault",
    "quorum_sloppy_others_take_the_write_and_hand_it_over",
    "regions_a_side_without_the_home_refuses_what_is_agreed_on",
    "regions_of_two_profiles_the_later_wins_and_the_other_is_a_conflict",
    "regions_stock_that_is_served_is_sold_twice",
    "coordination_lock_without_fencing_a_paused_holder_overwrites",
    "coordination_price_a_wrong_one_is_rolled_back_after_the_first_stage",
    "merge_list_a_removal_that_is_forgotten_comes_back",
    "merge_places_a_merged_count_keeps_no_limit",
    "programs_repeatable_read_refuses_the_second_writer",
    "programs_outbox_a_repeat_is_recognised",
    "programs_a_release_replaces_copies_in_turn",
    "load_zone_spares_replace_a_zone_that_has_failed",
    "fleet_a_room_takes_its_machines_down_until_one_is_moved",
    "commit_a_prepared_transfer_keeps_its_lock_across_a_restart",
    "gossip_a_crash_is_suspected_and_then_known_everywhere",
    "consumers_a_batch_past_the_poll_deadline_repeats",
];

fn root() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

#[test]
fn every_lab_of_the_course_has_a_short_sentence_at_any_moment() {
    for lab in crate::common::COURSE.pages().flat_map(course::Page::labs).map(|block| &block.lab) {
        let mut run = lab.scenario.start().expect("the lab's scenario is valid");
        assert_eq!(run.headline(), None, "nothing has happened yet in {}", lab.id);
        let moments: Vec<Time> = (1..=20).map(|nth| Time(run.end_time().0 * nth / 20)).collect();
        let told: Vec<Option<Headline>> = moments.iter().map(|&at| look(&mut run, at)).collect();
        for headline in told.iter().flatten() {
            reads(lab, &run, headline);
        }
        for (&at, told) in moments.iter().zip(&told).rev() {
            assert_eq!(look(&mut run, at), *told, "after a look back at {at} in {}", lab.id);
        }
        let mut at_once = lab.scenario.start().expect("the lab's scenario is valid");
        at_once.seek(run.end_time());
        for (&at, told) in moments.iter().zip(&told) {
            assert_eq!(look(&mut at_once, at), *told, "with all that follows at {at} in {}", lab.id);
        }
    }
}

fn look(run: &mut Run, at: Time) -> Option<Headline> {
    run.seek(at);
    run.headline()
}

/// A sentence that one can read, with an answer to "why?" that is as short.
fn reads(lab: &Lab, run: &Run, headline: &Headline) {
    let (id, text) = (&lab.id, &headline.text);
    assert!(text.chars().count() <= HEADLINE_CHARS_MAX, "{} letters in {id}: {text}", text.chars().count());
    let odd = ["  ", "Some(", "\"", "..", " ,", "?"];
    assert!(text.ends_with('.') && !odd.iter().any(|odd| text.contains(odd)), "in {id}: {text}");
    assert!(headline.at <= run.end_time(), "in {id}: {text}");
    let why = run.short_cause_chain(headline.event);
    assert!((1..=1 + model::headline::KEY_CAUSES_MAX).contains(&why.len()), "{} causes in {id} of: {text}", why.len());
    assert_eq!(why[0].event.id, headline.event, "in {id}: {text}");
    for (nth, step) in why.iter().enumerate() {
        assert!(
            !why[..nth].iter().any(|other| other.event.text == step.event.text),
            "twice in {id}: {}",
            step.event.text
        );
    }
}

#[test]
fn a_run_of_each_protocol_is_told_as_it_was_written_down() {
    let mut now = String::new();
    for name in TOLD {
        let file = root().join("tests/scenarios").join(name).with_extension("toml");
        let (lab, _) = course::lab_file::read(&file).expect("the scenario reads without a problem");
        writeln!(now, "{name}\n{}", told(&lab)).expect("writing to memory does not fail");
    }
    let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/headlines.txt");
    if env::var_os("UPDATE_TRANSCRIPTS").is_some() {
        fs::write(&golden, &now).expect("the folder is ours");
    }
    let before = fs::read_to_string(&golden).unwrap_or_default();
    for (was, is) in before.lines().zip(now.lines()) {
        assert_eq!(was, is, "write it afresh with UPDATE_TRANSCRIPTS=1 if you know why it changed");
    }
    assert_eq!(before.lines().count(), now.lines().count(), "it is told as far");
}

/// Each headline of a run, from when it is told.
fn told(lab: &Lab) -> String {
    let mut run = lab.scenario.start().expect("the scenario is valid");
    let (mut lines, mut last) = (String::new(), String::new());
    while run.cursor_time() < run.end_time() {
        let next = (run.cursor_time() + Span::from_millis(5)).min(run.end_time());
        if let Some(headline) = look(&mut run, next).filter(|headline| headline.text != last) {
            let about = headline.violated_invariant.map(|promise| format!("[{promise}] ")).unwrap_or_default();
            writeln!(lines, "{:>9}  {about}{}", next.to_string(), headline.text)
                .expect("writing to memory does not fail");
            last = headline.text;
        }
    }
    lines
}
