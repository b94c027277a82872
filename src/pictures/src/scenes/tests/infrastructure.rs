//! The scenes of sites, keys and pipelines in states that the layout test doesn't reach.

use std::collections::BTreeSet;

use labs::Drawing;
use model::testing::{C, ms};
use sim::{Action, Time};

use super::legibility::{faults_at, faults_at_odd_sizes, missing_parts, truncated_texts};
use super::{DESK, draw_scene, lab, words};
use crate::fixture::TestLab;
use crate::viewport::Viewport;

#[test]
fn tried_designs_are_legible_at_every_size() {
    let cases: [(&str, &[(&str, &str)]); 9] = [
        ("four-machines", &[("fleet.machines", "5"), ("fleet.machines", "9")]),
        ("one-room", &[("fleet.rooms", "2"), ("fleet.rooms", "3")]),
        ("better-machines", &[("fleet.machines", "3"), ("fleet.needs", "majority"), ("fleet.needs", "one")]),
        (
            "your-year",
            &[
                ("fleet.prices.hour_down", "20000"),
                ("fleet.machines", "2"),
                ("fleet.switch_minutes", "2"),
                ("fleet.machines", "3"),
                ("fleet.needs", "majority"),
                ("fleet.machines", "5"),
            ],
        ),
        ("the-fifth-cache", &[("load.client.calls.home", "many_points"), ("load.client.calls.home", "ring")]),
        ("twice-the-machines", &[("load.client.calls.home", "ring")]),
        ("the-stampede", &[("load.tier.0.cache.coalesce", "true"), ("load.tier.0.cache.coalesce", "false")]),
        ("the-checker 2", &[("load.client.check.may_remove", "34%"), ("load.client.check.may_remove", "0%")]),
        ("the-autoscaler", &[("load.control.zone", "3")]),
    ];
    let mut faults = BTreeSet::new();
    for (id, changes) in cases {
        let state = lab(id, &[]);
        for change in changes.iter().map(Some).chain([None]) {
            let end = state.lab().scenario.until;
            for at in [Time(end.0 / 3), end] {
                state.seek(at);
                faults.extend(faults_at_odd_sizes(&state, &truncated_texts));
            }
            if let Some((key, value)) = change {
                state.set_setting(key, value).unwrap();
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn every_split_into_services_is_legible_at_every_size() {
    for services in ["1", "2", "3", "4", "5"] {
        let state = lab("the-bill", &[("programs.number.0.value", services)]);
        state.seek(ms(3_000));
        assert_eq!(faults_at_odd_sizes(&state, &truncated_texts), [""; 0], "{services} services");
    }
}

#[test]
fn a_few_machines_in_zones_have_whole_names() {
    let names = ["checkout-api", "payments-db-1", "payments-db-2", "inventory", "auth-gateway", "orders-eu"];
    let text = format!(
        r#"id = "a"
        title = "A"
        caption = "A."
        seed = 1
        until = "3s"
        protocol = "load"
        nodes = {names:?}
        clients = [{{ name = "edge-proxy" }}]
        [load]
        tier = [{{ name = "t", nodes = {names:?} }}]
        zone = [{{ name = "eu-west-1a" }}, {{ name = "eu-west-1b", fails_at = "1s" }}, {{ name = "eu-west-1c" }}]"#
    );
    let (lab, _) = course::lab_file::parse("a", &text).unwrap();
    let run = lab.start();
    let picture = Drawing::first_supported_by(&run);
    let mut state = TestLab::new(lab, run);
    state.lesson_text.stake.picture = picture;
    state.seek(ms(2_000));
    let check = |markup: &str| {
        let words: String = markup.split('<').filter_map(|piece| Some(piece.split_once('>')?.1)).collect();
        missing_parts(&words, &names)
    };
    for (kind, size) in [(Viewport::WIDE, (588, 380)), (Viewport::NARROW, (354, 300))] {
        assert_eq!(faults_at(&state, kind, size, &check), [""; 0]);
    }
}

#[test]
fn traffic_comes_from_persons_and_waits_in_pipes() {
    for id in ["the-fifth-cache", "twice-the-machines", "the-stampede", "need-nobody"] {
        let markup = draw_scene(&lab(id, &[]).facts(), DESK).unwrap().markup;
        assert!(markup.matches("class=\"figure\"").count() == 3 && markup.contains("queue-pipe"), "{id}");
    }
}

#[test]
fn a_machine_that_is_cut_off_is_not_overloaded() {
    let state = lab("cool-the-lamp", &[]);
    assert!(words(&state, 13_000).contains("too many"));
    assert!(state.apply_action(Action::Isolate(C.into())));
    assert!(!words(&state, 14_000).contains("too many"));
}
