//! Mutation tests for the attack on repairs: it must break every mutant of a solution, unless `harmless.txt` explains
//! why that mutant is correct.

mod operators;

use std::collections::BTreeMap;

use attacks::Outcome;
use course::repair::Repair;
use registry::scripts::Stage;

use crate::common::COURSE;

use operators::Mutant;

/// Returns the mutants of all solutions. Each name starts with the repair's id.
fn all_mutants() -> impl Iterator<Item = (&'static Repair, Mutant)> {
    // The last stage of Raft includes the others.
    let is_whole = |repair: &&Repair| repair.exercise.attack.raft_stage.is_none_or(|stage| stage == Stage::Serve);
    COURSE.repairs.iter().filter(is_whole).flat_map(|repair| {
        let mutants = operators::mutants(&repair.exercise.solution).into_iter();
        mutants.map(move |mutant| (repair, Mutant { name: format!("{}, {}", repair.id, mutant.name), ..mutant }))
    })
}

/// Returns the reason for each harmless mutant, by its name.
fn harmless_mutants() -> BTreeMap<&'static str, &'static str> {
    let paragraphs = include_str!("harmless.txt").split("\n\n").filter_map(|text| text.split_once('\n'));
    paragraphs.flat_map(|(reason, names)| names.lines().map(move |name| (name, reason))).collect()
}

#[test]
fn every_mutant_compiles_and_every_harmless_one_exists() {
    let mut listed = harmless_mutants();
    for (_, Mutant { name, source }) in all_mutants() {
        registry::scripts::check_syntax(&source).expect(&name);
        assert!(listed.remove(&*name).is_none_or(|reason| reason.starts_with("# ")), "{name} has no reason");
    }
    assert!(listed.is_empty(), "{listed:?}");
}

#[test]
fn a_mutant_is_found_broken_unless_it_is_harmless() {
    let harmless = harmless_mutants();
    let mut failures = Vec::new();
    // `CUTSET_SEEDS_PERCENT` also sets the share of mutants to test.
    let percent = model::testing::seeds(100).end;
    let stride = usize::try_from(100 / percent).unwrap().max(1);
    for (repair, Mutant { name, source }) in all_mutants().step_by(stride) {
        // A flood of messages leaves a run undecided, which fails the attack too.
        let is_broken_within = |run_count| {
            repair.attack_with_runs(&source, run_count).outcomes.iter().any(|outcome| *outcome != Outcome::Survived)
        };
        // Try a short attack first, because an attack continues after its first failure.
        let is_broken = is_broken_within(10) || is_broken_within(200);
        if is_broken == harmless.contains_key(&*name) {
            failures.push(format!("{name}: {}", if is_broken { "broken" } else { "survives" }));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
