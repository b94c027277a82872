//! The labs' promises: attacks break the designs that the lessons show failing, and the fixes survive.

use check::hunt::stage;
use labs::Attack;
use labs::attack::{self, Counterexample, DeclaredPromise, Outcome, Plan, Report, Target};
use labs::write::{Heading, lab_toml};
use model::scenario::Scheduled;
use model::testing::{ms, seeds};
use sim::{Action, By, ProcessId, Time};

use crate::common::COURSE;

/// Returns the course's labs, each with its name in `promises.txt` and its button.
fn labs() -> impl Iterator<Item = (String, &'static Attack, Target)> {
    COURSE.lessons().flat_map(|lesson| lesson.page.labs()).map(|block| {
        let (lab, attack) = (&block.lab, &block.lesson_text.attack);
        let lesson: String = lab.number.chars().take_while(char::is_ascii_digit).collect();
        let target = Target { run: lab.scenario.clone(), declared: DeclaredPromise::of(attack) };
        (format!("{lesson}/{}", lab.id), attack, target)
    })
}

/// Returns the lines of `promises.txt`, each as its words.
fn expectations() -> Vec<Vec<String>> {
    let lines = include_str!("promises.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(|line| line.split_whitespace().map(str::to_owned).collect()).collect()
}

/// Returns the first run of an attack that doesn't survive, as a word of `promises.txt` and the facts. Nothing is shrunk.
fn first_failure(target: &Target, runs: u64) -> Option<(&'static str, String)> {
    target.check().expect("the promise applies");
    let options = target.options(&target.default_plan());
    (0..=runs).find_map(|seed| {
        let run = if seed == 0 { target.own_run() } else { stage(&target.run, seed, &options) };
        let verdict = options.judge.judge(&run).expect("it can be run");
        let broken = verdict.broken.map(|it| (if seed == 0 { "fails" } else { "breaks" }, it.facts));
        let (word, facts) = broken.or(verdict.stopped.map(|stop| ("undecided", stop.why)))?;
        Some((word, format!("run {seed}: {facts}")))
    })
}

#[test]
fn every_lab_has_a_promise_that_can_be_broken_or_no_button() {
    let lines = expectations();
    for (name, attack, _) in labs().filter(|(_, attack, _)| **attack != Attack::Off) {
        assert_ne!(*attack, Attack::Invariants, "{name} needs a promise, or `attack = false`");
        let own = || lines.iter().filter(|line| line[0] == name);
        assert!(own().any(|line| line.len() == 2), "promises.txt lacks {name} as the lesson has it");
        assert!(own().any(|line| line[1] != "survives"), "promises.txt lacks settings that break {name}");
    }
}

#[test]
fn failing_designs_are_found_broken_and_their_fixes_survive() {
    let (labs, mut wrong) = (labs().collect::<Vec<_>>(), Vec::new());
    for line in expectations() {
        let mut target = labs.iter().find(|(name, ..)| *name == line[0]).expect("there is such a lab").2.clone();
        for (key, value) in line[2..].iter().map(|setting| setting.split_once('=').expect("KEY=VALUE")) {
            if let Err(refusal) = model::dials::set(&mut target.run, key, value) {
                wrong.push(format!("{}: {}", line[0], refusal.0));
            }
        }
        // Predicates need a trace, so their runs are much slower.
        let is_slow = target.promise().promise.that.is_some() && seeds(200).end < 200;
        let runs = if line[1] == "survives" { seeds(if is_slow { 20 } else { 200 }).end } else { 200 };
        let (found, facts) = first_failure(&target, runs).unwrap_or(("survives", String::new()));
        if found != line[1] {
            wrong.push(format!("{}, but found: {found} {facts}", line.join(" ")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn parse(text: &str) -> Target {
    let (lab, lesson_text) = course::lab_file::parse_with_lesson_text("a.toml", text)
        .unwrap_or_else(|problems| panic!("{text}: {problems:?}"));
    Target { run: lab.scenario, declared: DeclaredPromise::of(&lesson_text.attack) }
}

#[test]
fn the_file_that_the_page_saves_has_the_same_target() {
    let heading = Heading { id: "a", title: "T", caption: "C", poster: Time::ZERO, remark: "" };
    for (name, _, target) in labs() {
        if let Some(declared) = &target.declared {
            assert_eq!(parse(&(lab_toml(&target.run, &heading) + &declared.toml)), target, "{name}");
        }
    }
}

fn counterexample(target: &Target) -> Option<Counterexample> {
    counterexample_within(3, target)
}

fn counterexample_within(runs: u32, target: &Target) -> Option<Counterexample> {
    let mut found = None;
    let mut take = |report| match report {
        Report::Shrunk(shrunk) => found = Some(shrunk),
        Report::Run(run) => assert!(!matches!(run.outcome, Outcome::Undecided(_)), "{run:?}"),
        _ => {}
    };
    attack::run(target, &Plan { runs, ..target.default_plan() }, &mut take).expect("it can be run");
    found
}

#[test]
fn a_counterexample_keeps_the_faults_that_its_lab_is_about() {
    for (lab, words) in [("21/the-typo", "add D"), ("15/oversold", "cut")] {
        let found = counterexample(&labs().find(|(name, ..)| name == lab).unwrap().2).unwrap();
        assert!(found.actions.iter().any(|action| action.contains(words)), "{lab}: {:?}", found.actions);
        assert!(!found.actions.iter().any(|action| action.contains("heal")), "{lab} opens after its repair");
    }
}

/// Attacks a lab in which the reader has struck a node at the start.
fn after_readers_fault(lab: &str, fault: fn(sim::Target) -> Action<model::Op>, node: &str) -> Counterexample {
    let mut target = labs().find(|(name, ..)| name == lab).expect("there is such a lab").2;
    let (id, _) = (0..).zip(&target.run.nodes).find(|(_, name)| *name == node).expect("there is such a node");
    target.run.script.push(Scheduled { at: ms(1), by: By::Reader, action: fault(ProcessId(id).into()) });
    target.run.script.sort_by_key(|it| it.at);
    counterexample_within(200, &target).expect("it breaks")
}

#[test]
fn a_counterexample_leaves_out_the_readers_faults_unless_it_needs_them() {
    let faults = |found: Counterexample| found.marks.iter().filter(|mark| mark.group.is_some()).count();
    assert_eq!(faults(after_readers_fault("13/stale-with-no-fault", Action::Pause, "A")), 0);
    assert_eq!(faults(after_readers_fault("15/oversold", Action::Isolate, "D")), 1);
    assert_eq!(faults(after_readers_fault("1/break-the-shop", Action::Crash, "auth")), 1);
}

#[test]
fn a_counterexample_is_in_the_words_of_its_lab() {
    let card = after_readers_fault("9/the-card", Action::Pause, "B");
    assert_eq!(card.actions, ["At 500 ms, ask Tab1 to place an order", "At 750 ms, ask Tab2 to place an order"]);
    assert!(card.facts.starts_with("“€ of goods sent” is 60, above the limit of 30"), "{}", card.facts);
    assert_eq!(card.invariant.as_deref(), Some("Conservation"));
    let twice = after_readers_fault("2/twice", Action::Crash, "D");
    assert!(twice.facts.contains("card + 30"), "{}", twice.facts);
}

#[test]
fn an_attack_sends_only_the_requests_of_the_story() {
    let key = |action: &Action<model::Op>| match action {
        Action::Request { to, op } => Some((to.clone(), op.key()?.to_owned())),
        _ => None,
    };
    for (name, _, target) in labs() {
        let Some(declared) = target.declared.as_ref().filter(|it| it.promise.has_checks()) else { continue };
        let own = target.run.script.iter().map(|it| &it.action).chain(&declared.promise.requests);
        let (own, options): (Vec<_>, _) = (own.filter_map(key).collect(), target.options(&target.default_plan()));
        for scheduled in (1..20).flat_map(|seed| stage(&target.run, seed, &options).script) {
            assert!(key(&scheduled.action).is_none_or(|it| own.contains(&it)), "{name}: {scheduled:?}");
        }
    }
}

#[test]
fn amounts_are_rounded_as_far_as_the_failure_allows() {
    let lossy = |share| Action::Shape {
        from: None,
        to: None,
        both: true,
        change: Some(sim::Change { loss: Some(sim::Share(share)), ..sim::Change::default() }),
    };
    for (harmless, expected) in [(0, 340_000), (340_000, 346_000)] {
        let mut run = database(&[]).run;
        run.script.push(Scheduled { at: ms(1), by: By::Lesson, action: lossy(346_867) });
        check::hunt::round_amounts(&mut run, &mut |run| run.script[0].action != lossy(harmless));
        assert_eq!(run.script[0].action, lossy(expected));
    }
}

#[test]
fn a_race_is_found_although_the_readers_run_avoids_it() {
    let mut target = labs().find(|(name, ..)| name == "9/the-card").unwrap().2;
    target.run.script[1].at = ms(2_750);
    assert_eq!(first_failure(&target, 200).unwrap().0, "breaks");
}

/// Returns a database that can serve 30 requests a second and gets 28, with these actions and no declared promise.
fn database(actions: &[(&str, &str)]) -> Target {
    let at: Vec<_> =
        actions.iter().map(|(time, action)| format!("{{ time = '{time}', do = {{ {action} }} }}")).collect();
    parse(&format!(
        "protocol = 'load'\nnodes = ['D']\nclients = 1\nuntil = '40s'\nat = [{}]
        load.client = {{ rate = 28, calls = {{ timeout = '1s', retries = 1 }} }}
        load.tier = [{{ name = 'database', nodes = ['D'], concurrency = 3, queue = 100, service = '100ms' }}]",
        at.join(", ")
    ))
}

#[test]
fn recovery_is_judged_with_the_readers_actions() {
    let (pause, resume) = (("2s", "pause = 'D'"), ("5s", "resume = 'D'"));
    let calm = ("1ms", "write = { client = 'c1', key = 'rate', value = '5' }");
    let storm = counterexample(&database(&[pause, resume])).expect("retries keep it down");
    assert_eq!(storm.promise, "Most requests succeed within 10 s of the last fault");
    assert_eq!(storm.actions.len(), 2, "shrinking keeps the repair");
    assert_eq!(counterexample(&database(&[calm, pause, resume])), None);

    let dead = counterexample(&database(&[calm, ("38s", "crash = 'D'")])).expect("it stays down");
    assert_eq!((dead.number, dead.actions.len()), (1, 2), "shrinking keeps the setting");
    let late_restart = database(&[pause, resume, ("20s", calm.1), ("21s", "crash = 'D'"), ("22s", "restart = 'D'")]);
    assert_eq!(counterexample(&late_restart).map(|it| it.number), Some(1));
}

#[test]
fn bookkeeping_and_promises_that_do_not_apply_are_not_counted() {
    assert!(database(&[]).promise().invariants.is_empty());
    for (name, _, target) in labs() {
        let listed = target.run.start_unchecked().brief_view().invariants;
        let waived = registry::invariants::waived(&target.run);
        for left_out in &waived {
            assert!(listed.iter().any(|it| it.name == *left_out), "{name} has no invariant {left_out}");
        }
    }

    let stock = "Stock never below zero".to_owned();
    let mut shop = parse(&format!(
        "protocol = 'regions'\nnodes = ['A', 'B']\nregions.stock = 'refuse'\npromise = {{ text = 'T', invariants = ['{stock}'] }}"
    ));
    assert_eq!(shop.check(), Ok(()));
    model::dials::set(&mut shop.run, "regions.stock", "serve").unwrap();
    assert!(attack::run(&shop, &Plan::default(), &mut |report| panic!("{report:?}")).is_err());
    let by_default = Target { declared: None, ..shop }.promise();
    assert!(by_default.waived.contains(&stock) && !by_default.checked.contains(&stock));
}

#[test]
fn an_author_is_told_what_is_wrong_with_a_promise() {
    for (line, expected) in [
        ("promise.invariants = ['Election safty']", "did you mean `Election safety`"),
        ("promise.invariants = ['Fresh reads']", "doesn't apply"),
        ("promise.that = { leader_in = ['Z'] }", "no node `Z`"),
        ("promise.within = '2s'", "add `that`"),
        ("promise.faults = ['cut']", "did you mean `cuts`"),
        ("promise.on = ['Z']", "no node `Z`"),
        ("promise.between = ['3s', '2s']", "a later end"),
        ("promise.requests = [{ crash = 'A' }]", "isn't a client's request"),
        ("promise.whithin = '2s'", "`within`"),
        ("attack = false", "remove one of the two"),
    ] {
        let text = format!("protocol = 'raft'\nnodes = ['A']\nraft.reads = 'local'\npromise.text = 'T'\n{line}");
        let problem = course::lab_file::parse("a.toml", &text).unwrap_err()[0].to_string();
        assert!(problem.starts_with("a.toml:5:") && problem.contains(expected), "{problem}");
    }
}
