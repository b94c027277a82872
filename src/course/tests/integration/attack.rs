//! Attacks on labs: what they report, and how a lesson asks for them.

use check::hunt::{self, Judge, Options};
use labs::attack::{self, FaultGroup, Outcome, Plan, Report, Target};
use registry::Scenario;

use crate::common::{COURSE, HOME, map, read};

fn target(lab: &str) -> Target {
    let block = COURSE.lesson("finding-the-bug").and_then(|it| it.page.lab(lab)).expect("the lesson has it");
    Target { run: block.lab.scenario.clone(), declared: None }
}

fn reports(target: &Target, plan: &Plan) -> Vec<Report> {
    let mut all = Vec::new();
    attack::run(target, plan, &mut |report| all.push(report)).expect("it can be run");
    all
}

#[test]
fn it_stops_at_the_seed_that_a_hunt_finds_and_its_counterexample_replays() {
    let (target, plan) = (target("second-bug"), Plan { runs: 2_000, ..Plan::default() });
    let Some(Report::Shrunk(found)) = reports(&target, &plan).pop() else { panic!("nothing was found") };
    let options = Options { seeds: 1..2_001, until: target.run.until, jobs: 2, ..Options::default() };
    let hunt::Outcome::Found(hunted) = hunt::hunt(&target.run, &options, |_| {}).unwrap() else {
        panic!("nor by the hunt")
    };
    assert_eq!((hunted.seed, &hunted.staged), (found.number.into(), &target.staged_run(&plan, found.number)));

    let (shrunk, at) = labs::decode_run(&found.code).unwrap();
    assert!(shrunk.nodes == target.run.nodes && shrunk.script.len() < hunted.staged.script.len());
    let broken = Judge::default().judge(&shrunk).unwrap().broken.unwrap();
    assert_eq!((broken.promise, broken.at, broken.facts), (found.promise, at, found.facts));
}

#[test]
fn only_the_chosen_faults_are_injected() {
    for group in FaultGroup::ALL {
        let all = reports(
            &Target { run: Scenario { script: Vec::new(), ..target("two-judges").run }, declared: None },
            &Plan { runs: 20, faults: vec![group], ..Plan::default() },
        );
        let marks = all.iter().flat_map(|report| if let Report::Run(run) = report { &run.marks[..] } else { &[] });
        let groups: Vec<_> = marks.filter_map(|mark| mark.group).collect();
        // A disk is wiped while its server is down.
        let is_allowed =
            |other: &FaultGroup| *other == group || (group, *other) == (FaultGroup::Disks, FaultGroup::Crashes);
        assert!(groups.contains(&group) && groups.iter().all(is_allowed), "{group:?}: {groups:?}");
    }
}

#[test]
fn a_history_that_cannot_be_judged_does_not_survive() {
    let lab = "protocol = \"regions\"\nnodes = [\"A\", \"B\"]\nclients = [{ name = \"c1\", write_every = \"50ms\", does = [\"take\"] }]";
    let text = format!("id = \"a\"\ntitle = \"T\"\ncaption = \"C\"\nseed = 1\nuntil = \"9s\"\nposter = \"1s\"\n{lab}");
    let (lab, _) = course::lab_file::parse("a.toml", &text).unwrap();
    let plan = Plan { runs: 1, faults: Vec::new(), judges_clients: true, ..Plan::default() };
    let first = reports(&Target { run: lab.scenario, declared: None }, &plan).swap_remove(0);
    assert!(matches!(&first, Report::Run(run) if matches!(run.outcome, Outcome::Undecided(_))), "{first:?}");
}

#[test]
fn a_lesson_is_told_what_is_wrong_with_its_attack() {
    let course = |control: &str| {
        let lab = "id = \"a\"\ntitle = \"T\"\ncaption = \"C\"\nprotocol = \"raft\"\nnodes = [\"A\", \"B\", \"C\"]\nseed = 1\nuntil = \"9s\"\nposter = \"1s\"";
        let lesson = format!("+++\ntitle = \"One\"\n+++\n\n[Go](<attack:a {control}>)\n\n```lab\n{lab}\n```\n");
        read(&[("course.toml", &map("p", &["one"])), ("home.md", HOME), ("p/one.md", &lesson)])
    };
    for (control, told) in [("faults cut", "did you mean `cuts`"), ("runs 5", "`runs 200`"), ("survive", "`survives`")]
    {
        let problem = course(control).unwrap_err();
        assert!(problem.starts_with("p/one.md:5:") && problem.contains(told), "{problem}");
    }
    assert_eq!(course("faults none; breaks within 3").unwrap().lessons().next().unwrap().page.attacks.len(), 1);
}
