//! The stock repairs against the scripts in `tests/repairs`, and the reading of a host's own.

use std::fs;
use std::path::Path;

use course::repair::Repair;
use labs::attack::repair::Task;
use labs::attack::{self, Outcome, Report};

use crate::common::COURSE;

/// Returns a repair's scripts whose names begin so, each with its name.
fn scripts(repair: &Repair, start: &str) -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/repairs").join(&repair.id);
    let files = fs::read_dir(folder).expect("each repair has a folder").flatten();
    let files = files.filter(|file| file.file_name().to_string_lossy().starts_with(start));
    files.map(|file| (file.path().display().to_string(), fs::read_to_string(file.path()).expect("a script"))).collect()
}

#[test]
fn the_planted_bug_and_each_wrong_fix_fail_a_trap_with_a_short_story() {
    assert_eq!(COURSE.repairs.len(), 6);
    for repair in &COURSE.repairs {
        let (wrong, traps) = (scripts(repair, "wrong-"), repair.exercise.trap_titles.len() as u32);
        assert!(wrong.len() >= 3, "{}", repair.id);
        for (name, source) in wrong.into_iter().chain([(repair.id.clone(), repair.exercise.script.clone())]) {
            let result = repair.attack_with_runs(&source, traps);
            assert!(result.outcomes.contains(&Outcome::Broken), "{name} passes every trap");
            let facts = result.facts.unwrap();
            assert!(!facts.contains(" stops"), "{name} has an error, not a bug: {facts}");
            assert!((1..=31).contains(&result.story.len()), "{name}: {:#?}", result.story);
        }
    }
}

#[test]
fn random_runs_find_each_planted_bug_without_the_traps() {
    for repair in &COURSE.repairs {
        let mut repair = repair.clone();
        repair.exercise.schedules.traps.clear();
        assert!(repair.attack(&repair.exercise.script).count(&Outcome::Broken) > 0, "{}", repair.id);
    }
}

#[test]
fn generated_runs_find_the_subtle_mistakes() {
    for repair in &COURSE.repairs {
        let (subtle, mut repair) = (scripts(repair, "subtle-"), repair.clone());
        // The generated runs keep their numbers, which are their seeds.
        let schedules = &mut repair.exercise.schedules;
        schedules.traps.fill(schedules.example.clone());
        assert!(!subtle.is_empty(), "{}", repair.id);
        for (name, source) in subtle {
            let result = repair.attack(&source);
            assert!(result.outcomes.contains(&Outcome::Broken), "{name} survives");
            assert!(!result.facts.unwrap().contains(" stops"), "{name} has an error, not a bug");
            assert!(result.story.len() <= 40, "{name}: {:#?}", result.story);
        }
    }
}

#[test]
fn a_long_story_tells_the_step_that_loses_the_data() {
    for (id, name, step) in [
        ("forward-orders", "subtle-dead-letter", "`outbox` loses `a1`"),
        ("count-deposits", "subtle-last-64", "loses `\"a1\"`"),
    ] {
        let repair = COURSE.repairs.iter().find(|repair| repair.id == id).unwrap();
        let story = repair.attack(&scripts(repair, name)[0].1).story;
        assert!(story.iter().any(|line| line.contains(step)), "{story:#?}");
    }
}

#[test]
fn a_failure_is_replayed_before_the_attack_goes_on() {
    let repair = &COURSE.repairs[0];
    let (exercise, mut runs, mut replayed_after) = (&repair.exercise, 0, Vec::new());
    let mut count = |report| match report {
        Report::Run(_) => runs += 1,
        Report::Replayed { .. } => replayed_after.push(runs),
        _ => {}
    };
    attack::repair::run(&exercise.schedules, &exercise.script, &Task::Attack(200), &mut count).unwrap();
    assert_eq!((replayed_after, runs), (vec![exercise.trap_titles.len()], 200));
}

#[test]
fn a_flood_is_named_in_the_first_run() {
    let repair = COURSE.repairs.iter().find(|repair| repair.id == "paxos").unwrap();
    for source in [
        "fn on_start() { set_timer(\"t\", 0); }\nfn on_timer(name) { set_timer(name, 0); }",
        "fn on_start() { send((me() + 1) % 3, 0); }\nfn on_message(from, msg) { send(from, 0); send(from, 0); }",
    ] {
        let result = repair.attack(source);
        let facts = result.facts.unwrap();
        assert!(result.outcomes == [Outcome::Broken] && facts.contains("line 2") && facts.contains("flood"), "{facts}");
    }
}

#[test]
fn the_solution_and_two_other_right_scripts_survive() {
    for repair in &COURSE.repairs {
        let right = scripts(repair, "right-");
        assert!(right.len() >= 2, "{}", repair.id);
        for (name, source) in right.into_iter().chain([(repair.id.clone(), repair.exercise.solution.clone())]) {
            let result = repair.attack(&source);
            assert!(result.has_survived(), "{name}: {:?} {:#?}", result.facts, result.story);
            assert_eq!(result.warnings, [], "{name}");
        }
    }
}

#[test]
fn silence_and_constant_answers_fail() {
    for repair in &COURSE.repairs {
        for answer in [
            "",
            "reply(req, ());",
            "reply(req, []);",
            "reply(req, if req.op == \"balance\" { 500 } else { \"aborted\" });",
        ] {
            let result = repair.attack_with_runs(&format!("fn on_request(req) {{ {answer} }}"), 3);
            assert!(result.count(&Outcome::Broken) > 0, "{}: {answer}", repair.id);
        }
    }
}

fn manuals_example() -> &'static str {
    let (_, rest) = include_str!("../../../../docs/repairs.md").split_once("```toml repair\n").expect("it has one");
    rest.split_once("```").expect("it ends").0
}

#[test]
fn the_manuals_example_is_broken_and_its_solution_is_not() {
    let repair = Repair::parse("total", "total.toml", &manuals_example().replace('\n', "\r\n")).unwrap();
    assert_eq!(repair.attack(&repair.exercise.script).outcomes[0], Outcome::Broken);
    assert!(repair.attack(&repair.exercise.solution).has_survived());
}

#[test]
fn a_mistake_in_a_file_is_told_with_its_line() {
    let cases = [
        ("\"counter\"", "\"countr\"", "total.toml:3: there is no service `countr`; did you mean `counter`?"),
        ("[\"crashes\"]", "[\"crash\"]", "total.toml:5: unknown kind of fault `crash`; did you mean `crashes`?"),
        ("let total = 0;", "total = 0;", "total.toml:13: there is no variable `total` here"),
        ("crash = \"Till\"", "crash = \"Til\"", "total.toml:38:"),
    ];
    for (right, wrong, told) in cases {
        let problems = Repair::parse("total", "total.toml", &manuals_example().replacen(right, wrong, 1)).unwrap_err();
        assert!(problems[0].to_string().starts_with(told), "{}", problems[0]);
    }
}

#[test]
fn replaying_a_shrunk_failure_still_demands_answers() {
    let repair = COURSE.repairs.iter().find(|repair| repair.id == "two-phase-commit").unwrap();
    let source = |name: &str| scripts(repair, name).swap_remove(0).1;
    let replay = Task::Replay(repair.attack(&source("wrong-commits-on-timeout")).code.unwrap());
    let facts_of = |source: &str| {
        let mut told = None;
        attack::repair::run(&repair.exercise.schedules, source, &replay, &mut |report| told = Some(report)).unwrap();
        let Some(Report::Replayed { facts, .. }) = told else { panic!("{told:?}") };
        facts
    };
    assert!(facts_of(&source("wrong-waits-for-ever")).unwrap().contains("still has no answer"));
    assert_eq!(facts_of(&repair.exercise.solution), None);
}
