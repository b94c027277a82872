//! What a lesson says of many runs of a lab at once: that every possibility was tried, or which of them is best.

mod membership;
mod messaging;
mod scaling;

use model::scenario::Scheduled;
use model::testing::figure;
use model::view::scene::{SceneKind, SceneView};
use model::{Op, dials};
use registry::{Run, Scenario};
use sim::{Action, By, ProcessId, Span, Time};

fn scenario(lesson: &str, lab: &str) -> Scenario {
    crate::common::COURSE
        .lesson(lesson)
        .and_then(|lesson| lesson.page.lab(lab))
        .expect("the lab is there")
        .lab
        .scenario
        .clone()
}

/// Runs a scenario up to a moment, with more actions. Moments are in milliseconds.
fn run(scenario: &Scenario, more: impl IntoIterator<Item = (u64, Action<Op>)>, until: u64) -> Run {
    let (mut scenario, moment) = (scenario.clone(), |ms| Time::ZERO + Span::from_millis(ms));
    scenario.script.extend(more.into_iter().map(|(ms, action)| Scheduled { at: moment(ms), by: By::Reader, action }));
    scenario.script.sort_by_key(|step| step.at);
    let mut run = scenario.start().expect("the scenario is valid");
    run.seek(moment(until));
    run
}

fn ask(scenario: &Scenario, client: usize, op: Op) -> Action<Op> {
    let to = ProcessId(u8::try_from(scenario.nodes.len() + client).expect("there are few processes"));
    Action::Request { to: to.into(), op }
}

/// A lab with settings such as `fleet.machines = 3, fleet.needs = all`.
fn turned(lesson: &str, lab: &str, settings: &str) -> Scenario {
    let mut scenario = scenario(lesson, lab);
    for (key, value) in settings.split(", ").filter_map(|setting| setting.split_once(" = ")) {
        dials::set(&mut scenario, key, value).expect("the lab has the setting");
    }
    scenario
}

/// Whether a lab's challenge is passed with these acts.
fn passes(lesson: &str, lab: &str, acts: &[(u64, Action<Op>)]) -> bool {
    let block = crate::common::COURSE.lesson(lesson).and_then(|lesson| lesson.page.lab(lab)).expect("the lab is there");
    let mut lab = block.lab.clone();
    let act =
        |(ms, action): &(u64, Action<Op>)| Scheduled { at: Time(ms * 1_000), by: By::Reader, action: action.clone() };
    lab.challenge.as_mut().expect("it has a challenge").solution = acts.iter().map(act).collect();
    course::claims::replay_alone(lesson, 0, &lab, &[]).holds()
}

/// The combinations of settings, such as `("gossip.lifeguard", &["false", "true"])`, that pass a lab's challenge.
fn passing_settings(lesson: &str, lab: &str, choices: &[(&str, &[&str])]) -> Vec<String> {
    let block = crate::common::COURSE.lesson(lesson).and_then(|lesson| lesson.page.lab(lab)).expect("the lab is there");
    let mut combinations: Vec<Vec<(String, String)>> = vec![Vec::new()];
    for (key, values) in choices {
        let with =
            |earlier: &Vec<_>, value: &&str| [earlier.clone(), vec![((*key).to_owned(), (*value).to_owned())]].concat();
        combinations =
            combinations.iter().flat_map(|earlier| values.iter().map(|value| with(earlier, value))).collect();
    }
    combinations.retain(|settings| {
        let mut lab = block.lab.clone();
        lab.challenge.as_mut().expect("it has a challenge").settings.clone_from(settings);
        course::claims::replay_alone(lesson, 0, &lab, &[]).holds()
    });
    combinations
        .iter()
        .map(|settings| settings.iter().map(|(_, value)| &**value).collect::<Vec<_>>().join(" "))
        .collect()
}

#[test]
fn no_timing_leaves_the_hospital_without_a_doctor_at_serializable() {
    let mut doctors = scenario("transactions-and-isolation", "the-doctors");
    let fewest = |doctors: &Scenario| {
        let signs_off = |client| ask(doctors, client, Op::Take { key: "orders".to_owned(), count: 1 });
        let left = |ben| figure(&run(doctors, [(1_000, signs_off(0)), (ben, signs_off(1))], 20_000), "On call");
        (0..7_000).step_by(10).map(left).min()
    };
    assert_eq!(fewest(&doctors), Some(0));
    dials::set(&mut doctors, "programs.isolation", "serializable").expect("the level can be set");
    assert_eq!(fewest(&doctors), Some(1));
}

#[test]
fn no_crash_parts_payments_from_shipments_once_the_outbox_row_is_in_the_transaction() {
    let mut review = scenario("two-systems-one-change", "find-the-gap");
    let who_can = |review: &Scenario| {
        let parts = |node: u8, at: u64| {
            let who = ProcessId(node);
            let run = run(review, [(at, Action::Crash(who.into())), (at + 500, Action::Restart(who.into()))], 30_000);
            figure(&run, "Orders paid") != figure(&run, "Shipments")
        };
        (0..5).filter(|node| (500..10_000).step_by(10).any(|at| parts(*node, at))).collect::<Vec<u8>>()
    };
    assert!(who_can(&review).contains(&0), "the shop's crash does, while the outbox row comes late");
    dials::set(&mut review, "programs.rules.note_after_commit", "false").expect("the rule can be kept");
    assert_eq!(who_can(&review), [0_u8; 0]);
}

fn orders_of(steps: &[&'static str]) -> Vec<Vec<&'static str>> {
    let with_first = |first: &'static str| {
        let others: Vec<_> = steps.iter().copied().filter(|step| *step != first).collect();
        orders_of(&others).into_iter().map(move |rest| [vec![first], rest].concat())
    };
    if steps.is_empty() { vec![Vec::new()] } else { steps.iter().copied().flat_map(with_first).collect() }
}

#[test]
fn one_order_of_the_six_steps_renames_the_column_without_a_failure() {
    let rename = scenario("changing-it-while-it-runs", "six-steps");
    let right = ["add new", "writes both", "copy rows", "reads new", "new only", "drop old"];
    let passes = |steps: &Vec<&str>| {
        let put = |step: &&str| ask(&rename, 1, Op::Put { key: "Plan".to_owned(), value: (*step).to_owned() });
        // They wait for their turns.
        let mut run = run(&rename, (200..).step_by(10).zip(steps.iter().map(put)), 0);
        let none_failed = |second: u64| {
            run.seek(Time::ZERO + Span::from_secs(second));
            figure(&run, "Orders failed") == 0
        };
        (1..15).all(none_failed)
    };
    let all = orders_of(&right);
    assert_eq!(all.len(), 720);
    assert_eq!(all.into_iter().filter(passes).collect::<Vec<_>>(), [right]);
}

#[test]
fn the_bill_tips_between_four_teams_and_five() {
    let bill = scenario("the-tipping-point", "the-bill");
    let totals = |a_change_every: &str| {
        ["1", "2", "3", "4", "5"].map(|services| {
            let mut bill = bill.clone();
            dials::set(&mut bill, "clients.Teams.write_every", a_change_every).expect("the teams can be set");
            dials::set(&mut bill, "programs.number.0.value", services).expect("the services can be set");
            figure(&run(&bill, [], 10_000), "€ total")
        })
    };
    let (four, five) = (totals("30ms"), totals("24ms"));
    assert_eq!(four.iter().min(), Some(&four[0]));
    assert_eq!(five.iter().min(), Some(&five[1]));
    assert_eq!([five[0], five[1], five[4]], [35_913, 27_258, 56_345], "the experiments' outcomes name these");
}

/// Returns the bill at the end of the month, for one program and for two services.
fn bills(settings: &[(&str, &str)], seed: u64) -> [i64; 2] {
    ["1", "2"].map(|services| {
        let mut bill = Scenario { seed, ..scenario("the-tipping-point", "the-bill") };
        for (key, value) in settings.iter().chain(&[("programs.number.0.value", services)]) {
            dials::set(&mut bill, key, value).expect("the lesson offers this setting");
        }
        figure(&run(&bill, [], 10_000), "€ total")
    })
}

#[test]
fn each_assumption_of_the_bill_can_flip_its_answer() {
    let (soft, three_teams) = (("programs.service.2.asked", "if_there"), ("clients.Teams.write_every", "40ms"));
    let splitting_pays = |settings: &[(&str, &str)]| matches!(bills(settings, 1), [one, two] if two < one);
    assert!(splitting_pays(&[]));
    for setting in [
        ("programs.number.1.value", "10"),
        ("programs.number.2.value", "20"),
        ("programs.number.3.value", "10000"),
        ("programs.number.4.value", "20000"),
        ("programs.outage", "1s"),
        three_teams,
    ] {
        assert!(!splitting_pays(&[setting]), "{setting:?}");
    }
    assert!(splitting_pays(&[three_teams, soft]));
}

#[test]
fn the_curves_of_the_bill_are_the_means_of_its_runs() {
    const SEEDS: u8 = 24;
    let mut run = scenario("the-tipping-point", "the-bill").start().expect("the scenario is valid");
    run.seek(Time(1));
    let Some(SceneView::Pipeline(view)) = run.scene(SceneKind::Pipeline) else { panic!("the bill is a pipeline") };
    for (teams, every) in [(3.0, "40ms"), (5.0, "24ms"), (6.0, "20ms")] {
        let all: Vec<_> = (0..SEEDS).map(|seed| bills(&[("clients.Teams.write_every", every)], seed.into())).collect();
        for (design, curve) in view.curves.iter().enumerate() {
            let mean = all.iter().map(|bills| bills[design] as f32).sum::<f32>() / f32::from(SEEDS);
            let (_, expected) =
                curve.points.iter().find(|(x, _)| (x - teams).abs() < 0.01).expect("it has whole teams");
            assert!((mean / expected - 1.0).abs() < 0.2, "{teams} teams, design {design}: {mean} against {expected}");
        }
    }
}
