//! The prompts that ask for machines by name.

use super::*;
use crate::lab::typed_names::Keystroke;

fn keystroke(key: char) -> Keystroke {
    match key {
        ' ' | ',' => Keystroke::Separator,
        '\u{8}' => Keystroke::Backspace,
        letter => Keystroke::Letter(letter),
    }
}

/// Types into a new side picker, and returns the names on its side.
fn side_after(state: &LabState, keys: &str) -> String {
    assert!(state.open_side_picker());
    keys.chars().for_each(|key| _ = state.type_side_member(keystroke(key)));
    let (names, side) = (state.story_names(), state.cut_tools.picked_sides.get().unwrap().concat());
    side.iter().map(|id| names[id.index()].as_str()).collect::<Vec<_>>().join(" ")
}

#[test]
fn letters_and_numbers_need_no_separator() {
    let state = named(["A", "B", "C", "D", "E"]);
    for (keys, side) in [("ab", "A B"), ("24", "B D"), ("A, e", "A E"), ("aba", "B"), ("c", "C"), ("ac1", "A c1")] {
        assert_eq!(side_after(&state, keys), side, "{keys}");
    }
}

#[test]
fn a_name_counts_once_however_much_of_it_is_typed() {
    let state = named(["Shop", "Shard", "Payments", "mysql-a", "mysql-b", "Ärger"]);
    for (keys, side) in [
        ("Shop", "Shop"),
        ("sho", "Shop"),
        ("shopp", "Shop Payments"),
        ("shard, mysql-b", "Shard mysql-b"),
        ("sho\u{8}a", "Shard"),
        ("ä", "Ärger"),
    ] {
        assert_eq!(side_after(&state, keys), side, "{keys}");
    }
}

#[test]
fn a_name_that_begins_another_gives_way_to_it() {
    let state = named((1..=20).map(|nth| format!("n{nth}")));
    for (keys, side) in [("n1", "n1"), ("n17", "n17"), ("n1 n17", "n1 n17"), ("n2n20", "n2 n20"), ("17", "n17")] {
        assert_eq!(side_after(&state, keys), side, "{keys}");
    }
}

#[test]
fn the_prompt_says_what_is_ambiguous_or_unknown() {
    let state = named(["Shop", "Shard", "DB"]);
    assert_eq!(side_after(&state, "s"), "");
    assert!(state.is_name_ambiguous());
    assert_eq!(sentence(&state), "Shop and Shard start with “s”. Keep typing.");
    assert_eq!(side_after(&state, "q"), "");
    assert!(sentence(&state).starts_with("No name here starts with “q”."));
}

#[test]
fn every_machine_of_the_course_can_be_typed() {
    for block in crate::lab::fixture::course_labs() {
        let state = begun(block.lab.clone());
        for name in block.lab.scenario.nodes.iter().filter(|_| state.has_links()) {
            assert_eq!(side_after(&state, name), *name, "{}", block.lab.id);
        }
    }
}

#[test]
fn a_link_is_chosen_only_when_no_letter_of_the_name_can_follow() {
    let state = named(["A", "Shop", "n1", "n17"]);
    let ends = |keys: &str| {
        state.prompt_for_link();
        keys.chars().map(|key| state.type_link_end(ProcessId(0), keystroke(key)).map(|id| id.0)).collect::<Vec<_>>()
    };
    assert_eq!(ends("shop"), [None, None, None, Some(1)]);
    assert_eq!(ends("n17"), [None, None, Some(3)]);
    assert_eq!(ends("n1"), [None, None]);
    assert_eq!(state.typed_process(), Some(ProcessId(2)));
    assert_eq!(ends("a"), [None]);
}
