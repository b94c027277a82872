//! The labs' promises: attacks break the designs that the lessons show failing, and the fixes survive.

use attacks::progress::Progress;
use attacks::verdict::Verdict;
use attacks::{AttackOptions, AttackedLab, Counterexample, DeclaredPromise, Outcome, Report};
use check::hunt::with_random_faults;
use labs::AttackMode;
use labs::toml_writer::{LabHeader, to_lab_toml};
use model::scenario::Scheduled;
use model::testing::{ms, seeds};
use model::view::service::Disruption;
use model::words::Voice;
use sim::{Action, Initiator, ProcessId, Time};

use crate::common::COURSE;

/// Returns each lab's name in `promises.txt`, its attack mode and its target.
fn course_labs() -> impl Iterator<Item = (String, &'static AttackMode, AttackedLab)> {
    COURSE.lessons().flat_map(|lesson| lesson.page.labs()).map(|block| {
        let lab = &block.lab;
        let attack = &block.lesson_text.attack;
        let lesson: String = lab.number.chars().take_while(char::is_ascii_digit).collect();
        let target = AttackedLab { scenario: lab.scenario.clone(), declared_promise: DeclaredPromise::decode(attack) };
        (format!("{lesson}/{}", lab.id), attack, target)
    })
}

fn lab_target(wanted: &str) -> AttackedLab {
    let (_, _, target) = course_labs().find(|(name, ..)| name == wanted).expect("the lab exists");
    target
}

/// A line of `promises.txt`.
#[derive(Debug)]
struct Expectation {
    lab: &'static str,
    /// `fails`, `breaks` or `survives`.
    result: &'static str,
    settings: Vec<(&'static str, &'static str)>,
}

fn expectations() -> Vec<Expectation> {
    let parse_line = |line: &'static str| {
        let mut words = line.split_whitespace();
        Expectation {
            lab: words.next().expect("the line names a lab"),
            result: words.next().expect("the line has a result"),
            settings: words.map(|setting| setting.split_once('=').expect("a setting is KEY=VALUE")).collect(),
        }
    };
    let lines = include_str!("promises.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.map(parse_line).collect()
}

/// Finds the first run that doesn't survive, without shrinking it. Returns a result for `promises.txt` and a
/// description.
fn first_failure(target: &AttackedLab, run_count: u64) -> Option<(&'static str, String)> {
    target.validate().expect("the promise applies");
    let options = target.hunt_options(&target.default_options());
    (0..=run_count).find_map(|seed| {
        let run = if seed == 0 { target.original_run() } else { with_random_faults(&target.scenario, seed, &options) };
        let verdict = options.checker.check(&run).expect("the scenario is valid");
        let broken =
            verdict.broken.map(|violation| (if seed == 0 { "fails" } else { "breaks" }, violation.description));
        let broken = broken.map(|(result, description)| (result, description.default_clause()));
        let (result, description) = broken.or(verdict.stopped.map(|stop| ("undecided", stop.reason)))?;
        Some((result, format!("run {seed}: {description}")))
    })
}

#[test]
fn every_lab_has_a_promise_that_can_be_broken_or_no_button() {
    let lines = expectations();
    for (name, attack, _) in course_labs().filter(|(_, attack, _)| **attack != AttackMode::Off) {
        assert_ne!(*attack, AttackMode::Invariants, "{name} needs a promise, or `attack = false`");
        let lab_lines = || lines.iter().filter(|line| line.lab == name);
        assert!(
            lab_lines().any(|line| line.settings.is_empty()),
            "promises.txt lacks {name} with the lesson's settings"
        );
        assert!(lab_lines().any(|line| line.result != "survives"), "promises.txt lacks settings that break {name}");
    }
}

#[test]
fn a_lab_that_fails_by_itself_offers_a_fix_that_survives() {
    let lines = expectations();
    let mut fix_count = 0;
    for (name, _, target) in course_labs() {
        let Some((fix, scenario)) = target.fixed() else { continue };
        let has_line = |result: &str, settings: &[(String, String)]| {
            let settings: Vec<_> = settings.iter().map(|(key, value)| (key.as_str(), value.as_str())).collect();
            lines.iter().any(|line| line.lab == name && line.result == result && line.settings == settings)
        };
        assert!(
            has_line("fails", &[]) && has_line("survives", &fix.settings),
            "promises.txt doesn't confirm the fix of {name}"
        );
        assert!(AttackedLab { scenario, ..target }.fixed().is_none(), "{name} offers its fix twice");
        fix_count += 1;
    }
    assert!(fix_count > 30, "only {fix_count} labs have a fix");
}

#[test]
fn an_attack_tells_a_labs_own_failure_from_one_that_it_finds() {
    let verdict = |lab| {
        let (target, mut progress) = (lab_target(lab), Progress::started(200));
        attacks::run(&target, &target.default_options(), &mut |report| progress.add_report(report)).unwrap();
        Verdict::of(&progress, &target, Voice::DEFAULT)
    };
    let (own, found) = (verdict("2/twice"), verdict("27/green-suite"));
    assert!(own.is_own_failure && own.badge.is_none(), "{own:?}");
    assert!(!found.is_own_failure && found.badge.is_some() && found.sentence.ends_with("one is enough."), "{found:?}");
}

#[test]
fn sentences_call_a_promised_invariant_by_the_promises_name() {
    let text = "protocol = 'raft'\nnodes = ['A']\npromise = { text = 'One leader.', invariants = ['Election safety'] }";
    let (_, lesson_text) = course::lab_file::parse_with_lesson_text("a.toml", text).unwrap();
    assert_eq!(lesson_text.stake.people.voice().label(&model::words::promise("Election safety")), "One leader");
}

#[test]
fn failing_designs_are_found_broken_and_their_fixes_survive() {
    let mut failures = Vec::new();
    for line in expectations() {
        let mut target = lab_target(line.lab);
        for (key, value) in &line.settings {
            if let Err(error) = model::dials::set(&mut target.scenario, key, value) {
                failures.push(format!("{}: {}", line.lab, error.0.default_wording()));
            }
        }
        // Predicates need a trace, so their runs are much slower.
        let is_slow = target.promise().promise.that.is_some() && seeds(200).end < 200;
        let run_count = if line.result == "survives" { seeds(if is_slow { 20 } else { 200 }).end } else { 200 };
        let (found, description) = first_failure(&target, run_count).unwrap_or(("survives", String::new()));
        if found != line.result {
            failures.push(format!("{line:?}, but found: {found} {description}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

fn parse_target(text: &str) -> AttackedLab {
    let (lab, lesson_text) = course::lab_file::parse_with_lesson_text("a.toml", text)
        .unwrap_or_else(|problems| panic!("{text}: {problems:?}"));
    AttackedLab { scenario: lab.scenario, declared_promise: DeclaredPromise::decode(&lesson_text.attack) }
}

#[test]
fn the_file_that_the_page_saves_has_the_same_target() {
    let header = LabHeader { id: "a", title: "T", caption: "C", poster: Time::ZERO, comment: "" };
    for (name, _, target) in course_labs() {
        if let Some(declared) = &target.declared_promise {
            assert_eq!(parse_target(&(to_lab_toml(&target.scenario, &header) + &declared.toml)), target, "{name}");
        }
    }
}

fn find_counterexample(target: &AttackedLab) -> Option<Counterexample> {
    find_counterexample_within(3, target)
}

fn find_counterexample_within(run_count: u32, target: &AttackedLab) -> Option<Counterexample> {
    let mut found = None;
    let mut on_report = |report| match report {
        Report::Shrunk(shrunk) => found = Some(shrunk),
        Report::Run(run) => assert!(!matches!(run.outcome, Outcome::Undecided(_)), "{run:?}"),
        _ => {}
    };
    attacks::run(target, &AttackOptions { run_count, ..target.default_options() }, &mut on_report)
        .expect("the scenario is valid");
    found
}

#[test]
fn a_counterexample_keeps_the_faults_that_its_lab_is_about() {
    for (lab, words) in [("21/the-typo", "add D"), ("15/oversold", "cut")] {
        let found = find_counterexample(&lab_target(lab)).unwrap();
        assert!(found.actions.iter().any(|action| action.has_words(words)), "{lab}: {:?}", found.actions);
        assert!(!found.actions.iter().any(|action| action.has_words("heal")), "{lab} should not be healed");
    }
}

/// Attacks a lab in which the reader has applied a fault to a node at the start.
fn attack_after_fault(lab: &str, fault: fn(sim::Target) -> Action<model::Op>, node: &str) -> Counterexample {
    let mut target = lab_target(lab);
    let (id, _) = (0..).zip(&target.scenario.nodes).find(|(_, name)| *name == node).expect("the node exists");
    target.scenario.script.push(Scheduled { at: ms(1), by: Initiator::Reader, action: fault(ProcessId(id).into()) });
    target.scenario.script.sort_by_key(|scheduled| scheduled.at);
    find_counterexample_within(200, &target).expect("the attack breaks the promise")
}

#[test]
fn a_counterexample_leaves_out_the_readers_faults_unless_it_needs_them() {
    let fault_count = |found: Counterexample| found.marks.iter().filter(|mark| mark.group.is_some()).count();
    assert_eq!(fault_count(attack_after_fault("13/stale-with-no-fault", Action::Pause, "A")), 0);
    assert_eq!(fault_count(attack_after_fault("15/oversold", Action::Isolate, "D")), 1);
    assert_eq!(fault_count(attack_after_fault("1/break-the-shop", Action::Crash, "auth")), 1);
}

#[test]
fn a_counterexample_uses_the_terms_of_its_labs_story() {
    let card = attack_after_fault("9/the-card", Action::Pause, "B");
    assert_eq!(
        card.actions.iter().map(ToString::to_string).collect::<Vec<_>>(),
        ["At 500 ms, ask Tab1 to place an order", "At 750 ms, ask Tab2 to place an order"]
    );
    assert!(
        card.description.to_string().starts_with("€ of goods sent: 60, but the promise allows at most 30"),
        "{}",
        card.description
    );
    let twice = attack_after_fault("2/twice", Action::Crash, "D");
    assert!(twice.description.has_words("card + 30"), "{}", twice.description);
}

#[test]
fn an_attack_sends_only_the_requests_of_the_story() {
    let client_and_key = |action: &Action<model::Op>| match action {
        Action::Request { to, op } => Some((to.clone(), op.key()?.to_owned())),
        _ => None,
    };
    for (name, _, target) in course_labs() {
        let Some(declared) = target.declared_promise.as_ref().filter(|declared| declared.promise.has_checks()) else {
            continue;
        };
        let story_requests =
            target.scenario.script.iter().map(|scheduled| &scheduled.action).chain(&declared.promise.requests);
        let story_requests: Vec<_> = story_requests.filter_map(client_and_key).collect();
        let options = target.hunt_options(&target.default_options());
        for scheduled in (1..20).flat_map(|seed| with_random_faults(&target.scenario, seed, &options).script) {
            assert!(
                client_and_key(&scheduled.action).is_none_or(|request| story_requests.contains(&request)),
                "{name}: {scheduled:?}"
            );
        }
    }
}

#[test]
fn amounts_are_rounded_as_far_as_the_failure_allows() {
    let lossy = |share| Action::Shape {
        from: None,
        to: None,
        both_ways: true,
        change: Some(sim::LinkOverride { loss: Some(sim::Share(share)), ..sim::LinkOverride::default() }),
    };
    for (harmless, expected) in [(0, 340_000), (340_000, 346_000)] {
        let mut run = busy_database(&[]).scenario;
        run.script.push(Scheduled { at: ms(1), by: Initiator::Lesson, action: lossy(346_867) });
        check::hunt::round_amounts(&mut run, &mut |run| run.script[0].action != lossy(harmless));
        assert_eq!(run.script[0].action, lossy(expected));
    }
}

#[test]
fn a_race_is_found_although_the_readers_run_avoids_it() {
    let mut target = lab_target("9/the-card");
    target.scenario.script[1].at = ms(2_750);
    assert_eq!(first_failure(&target, 200).unwrap().0, "breaks");
}

/// Returns a database that can serve 30 requests a second and gets 28, with these actions and no declared promise.
fn busy_database(actions: &[(&str, &str)]) -> AttackedLab {
    let at: Vec<_> =
        actions.iter().map(|(time, action)| format!("{{ time = '{time}', do = {{ {action} }} }}")).collect();
    parse_target(&format!(
        "protocol = 'load'\nnodes = ['D']\nclients = 1\nuntil = '40s'\nat = [{}]
        load.client = {{ rate = 28, calls = {{ timeout = '1s', retries = 1 }} }}
        load.tier = [{{ name = 'database', nodes = ['D'], concurrency = 3, queue = 100, service = '100ms' }}]",
        at.join(", ")
    ))
}

#[test]
fn recovery_is_checked_with_the_readers_actions() {
    let pause = ("2s", "pause = 'D'");
    let resume = ("5s", "resume = 'D'");
    let lower_rate = ("1ms", "write = { client = 'c1', key = 'rate', value = '5' }");
    let storm = find_counterexample(&busy_database(&[pause, resume])).expect("retries keep the database overloaded");
    assert_eq!(storm.promise, "Within 10 s of the last fault, at least half of the requests are answered in time");
    assert_eq!(storm.actions.len(), 2, "shrinking keeps the resume");
    assert_eq!(find_counterexample(&busy_database(&[lower_rate, pause, resume])), None);

    let dead =
        find_counterexample(&busy_database(&[lower_rate, ("38s", "crash = 'D'")])).expect("the database stays down");
    assert_eq!((dead.run_number, dead.actions.len()), (1, 2), "shrinking keeps the setting");
    let late_restart =
        busy_database(&[pause, resume, ("20s", lower_rate.1), ("21s", "crash = 'D'"), ("22s", "restart = 'D'")]);
    assert_eq!(find_counterexample(&late_restart).map(|counterexample| counterexample.run_number), Some(1));
}

#[test]
fn bookkeeping_and_promises_that_do_not_apply_are_not_counted() {
    assert!(busy_database(&[]).promise().invariants.is_empty());
    for (name, _, target) in course_labs() {
        let listed = target.scenario.start_unchecked().brief_view().invariants;
        let waived = registry::invariants::waived(&target.scenario);
        for waived_name in &waived {
            assert!(
                listed.iter().any(|invariant| invariant.name == *waived_name),
                "{name} has no invariant {waived_name}"
            );
        }
    }

    let stock = "Stock never below zero".to_owned();
    let mut shop = parse_target(&format!(
        "protocol = 'regions'
        nodes = ['A', 'B']
        regions.stock = 'refuse'
        promise = {{ text = 'T', invariants = ['{stock}'] }}"
    ));
    assert_eq!(shop.validate(), Ok(()));
    model::dials::set(&mut shop.scenario, "regions.stock", "serve").unwrap();
    assert!(attacks::run(&shop, &AttackOptions::default(), &mut |report| panic!("{report:?}")).is_err());
    let by_default = AttackedLab { declared_promise: None, ..shop }.promise();
    assert!(by_default.waived.contains(&stock) && !by_default.checked.contains(&stock));
}

#[test]
fn a_mistake_in_a_promise_is_reported_with_its_line() {
    for (line, expected) in [
        ("promise.invariants = ['Election safty']", "did you mean `Election safety`"),
        ("promise.invariants = ['Fresh reads']", "doesn't apply"),
        ("promise.that = { leader_in = ['Z'] }", "no node `Z`"),
        ("promise.within = '2s'", "add `that`"),
        ("promise.faults = ['cut']", "did you mean `cuts`"),
        ("promise.on = ['Z']", "no node `Z`"),
        ("promise.between = ['3s', '2s']", "a later end"),
        ("promise.requests = [{ crash = 'A' }]", "isn't a client's request"),
        ("promise.fix = { text = 'T', settings = ['raft.pre_vot = true'] }", "there is no setting"),
        ("promise.fix = { text = 'T', settings = ['raft.reads = local'] }", "changes nothing"),
        ("promise.whithin = '2s'", "`within`"),
        ("attack = false", "remove one of the two"),
    ] {
        let text = format!("protocol = 'raft'\nnodes = ['A']\nraft.reads = 'local'\npromise.text = 'T'\n{line}");
        let problem = course::lab_file::parse("a.toml", &text).unwrap_err()[0].to_string();
        assert!(problem.starts_with("a.toml:5:") && problem.contains(expected), "{problem}");
    }
}

#[test]
fn a_verdict_on_safety_says_how_often_the_service_stopped() {
    let verdict = |toml: &str| {
        let scenario = course::lab_file::parse("own.toml", toml).unwrap().0.scenario;
        let (target, mut progress) = (AttackedLab { scenario, declared_promise: None }, Progress::started(200));
        attacks::run(&target, &target.default_options(), &mut |report| progress.add_report(report)).unwrap();
        progress.add_report(Report::Finished);
        let disruption = Disruption::sum(progress.runs.iter().filter_map(|run| run.disruption)).unwrap();
        (Verdict::of(&progress, &target, Voice::DEFAULT).sentence, disruption.downtime.unwrap())
    };
    let (sentence, of_two) = verdict("protocol = 'raft'\nnodes = ['A', 'B']");
    let start =
        "Nothing went wrong with the data in 200 runs. That’s evidence, not proof. Meanwhile, writes stopped in ";
    assert!(sentence.starts_with(start) && sentence.ends_with("% of the time."), "{sentence}");
    let (_, of_five) = verdict("protocol = 'raft'\nnodes = ['A', 'B', 'C', 'D', 'E']");
    assert!(of_five < of_two, "five servers were down for {of_five}, and two for {of_two}");
}

#[test]
fn a_verdict_on_a_predicate_says_how_often_requests_failed() {
    let lab = lab_target("15/oversold");
    let (_, scenario) = lab.fixed().unwrap();
    let (target, mut progress) = (AttackedLab { scenario, ..lab }, Progress::started(200));
    attacks::run(&target, &target.default_options(), &mut |report| progress.add_report(report)).unwrap();
    progress.add_report(Report::Finished);
    let sentence = Verdict::of(&progress, &target, Voice::DEFAULT).sentence;
    let start =
        "The promise held in 200 runs. That’s evidence, not proof. Meanwhile, requests were refused or timed out in ";
    assert!(sentence.starts_with(start), "{sentence}");
}
