//! The scenes of services, lanes and watchers: their marks, and their points at any size.

use course::LabBlock;
use model::testing::ms;
use sim::{Action, ProcessId};

use super::legibility::{faults_at, missing_parts};
use super::{DESK, draw_scene, lab, labs};
use crate::fixture::start_lab_with_settings;
use crate::viewport::Viewport;

#[test]
fn a_client_is_a_crowd_by_its_requests_and_not_by_its_name() {
    for (id, name, people) in [("the-sale", "Crowd", 3), ("the-crash", "Thomas", 1), ("the-split", "web", 3)] {
        let mut block: LabBlock = labs().find(|block| block.lab.id == id).unwrap().clone();
        name.clone_into(&mut block.lab.scenario.clients[0].name);
        let markup = draw_scene(&start_lab_with_settings(&block, &[]).facts(), DESK).unwrap().markup;
        assert_eq!(markup.matches("class=\"figure\"").count(), people, "{id}");
    }
}

#[test]
fn a_crashed_watcher_shows_no_price_and_its_row_is_dotted() {
    let state = lab("the-typo 2", &[]);
    let counts = || {
        state.seek(ms(4_000));
        let markup = draw_scene(&state.facts(), DESK).unwrap().markup;
        ["€10", "lifeline is-down"].map(|part| markup.matches(part).count())
    };
    assert_eq!(counts(), [13, 0]);
    state.seek(ms(100));
    assert!(state.apply_action(Action::Crash(ProcessId(7).into())));
    assert_eq!(counts(), [12, 1]);
}

#[test]
fn a_lab_makes_its_point_at_every_size() {
    let phones = [320, 354, 390, 430].map(|width| (Viewport::NARROW, width, 220..=420));
    let desks = [466, 540, 700, 900].map(|width| (Viewport::WIDE, width, 232..=700));
    let mut faults = Vec::new();
    for (id, at, point) in [
        ("the-split", 10_090, "10 failed"),
        ("the-card", 4_300, "lost update"),
        ("the-sale", 7_500, "50 attempts"),
        ("the-crash", 4_600, "crashed "),
        ("the-courier", 7_000, "same order, twice"),
        ("the-sleeper", 13_500, " 970"),
        ("the-sleeper", 13_500, "lost update"),
        ("the-courier", 7_000, "crashed "),
        ("two-prices", 3_500, "the old price"),
        ("the-typo 2", 4_000, "reached all"),
        ("how-often", 3_000, "never saw 11 or 12"),
        ("the-rename", 9_600, "19 failed"),
        ("the-rollback", 11_000, "poison"),
        ("the-checker", 7_400, "gift is missing"),
    ] {
        let state = lab(id, &[]);
        state.seek(ms(at));
        let check = |markup: &str| missing_parts(&markup.replace(" orders", ""), &[point]);
        for (kind, width, heights) in phones.iter().chain(&desks) {
            for height in heights.clone().step_by(26) {
                faults.extend(faults_at(&state, *kind, (*width, height), &check));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
