//! Measures the attack on repairs: each mutant of a solution is found broken, or `harmless.txt` says why it is right.

mod operators;

use std::collections::BTreeMap;

use course::repair::Repair;
use labs::attack::Outcome;

use crate::common::COURSE;

/// Returns the mutants of all solutions, each with its name and its source.
fn mutants() -> impl Iterator<Item = (&'static Repair, String, String)> {
    COURSE.repairs.iter().flat_map(|repair| {
        let all = operators::mutants(&repair.exercise.solution).into_iter();
        all.map(move |(name, source)| (repair, format!("{}, {name}", repair.id), source))
    })
}

/// Returns the reason for each harmless mutant, by its name.
fn harmless() -> BTreeMap<&'static str, &'static str> {
    let paragraphs = include_str!("harmless.txt").split("\n\n").filter_map(|text| text.split_once('\n'));
    paragraphs.flat_map(|(reason, names)| names.lines().map(move |name| (name, reason))).collect()
}

#[test]
fn every_mutant_compiles_and_every_harmless_one_exists() {
    let mut listed = harmless();
    for (_, name, source) in mutants() {
        registry::scripts::check_syntax(&source).expect(&name);
        assert!(listed.remove(&*name).is_none_or(|reason| reason.starts_with("# ")), "{name} has no reason");
    }
    assert!(listed.is_empty(), "{listed:?}");
}

#[test]
fn a_mutant_is_found_broken_unless_it_is_harmless() {
    let (harmless, mut wrong) = (harmless(), Vec::new());
    let every = usize::try_from(100 / model::testing::seeds(100).end).unwrap().max(1);
    for (repair, name, source) in mutants().step_by(every) {
        let is_broken_in = |runs| repair.attack_with_runs(&source, runs).outcomes.contains(&Outcome::Broken);
        let is_broken = is_broken_in(10) || is_broken_in(200);
        if is_broken == harmless.contains_key(&*name) {
            wrong.push(format!("{name}: {}", if is_broken { "broken" } else { "survives" }));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
