//! The lessons on spares, shards and static stability: the figures that their experiments end with, and which answers to
//! their challenges pass.

use super::*;

const SPARES: &str = "more-machines-more-failures";
const SHARDS: &str = "sharding-and-hot-keys";
const STILL: &str = "standing-still-safely";
const YEAR: u64 = 14_600;

fn policy(scenario: &Scenario, ms: u64, key: &str, value: &str) -> (u64, Action<Op>) {
    (ms, ask(scenario, 0, Op::Put { key: format!("policy/{key}"), value: value.to_owned() }))
}

#[test]
fn experiments_end_with_the_figures_that_their_sentences_give() {
    let majority = "fleet.machines = 3, fleet.needs = majority";
    for (lesson, lab, settings, ms, name, value) in [
        (SPARES, "three-machines", "fleet.machines = 1", YEAR, "Hours down", 573),
        (SPARES, "three-machines", "fleet.machines = 1", YEAR, "Call-outs", 11),
        (SPARES, "four-machines", "fleet.machines = 5", YEAR, "Hours down", 15),
        (SPARES, "four-machines", "fleet.needs = one", YEAR, "Hours down", 0),
        (SPARES, "four-machines", "fleet.needs = all", YEAR, "Hours down", 2_274),
        (SPARES, "one-room", "fleet.machines = 5", YEAR, "Hours down", 63),
        (SPARES, "one-room", "fleet.machines = 5, fleet.rooms = 2", YEAR, "Hours down", 101),
        (SPARES, "one-room", "fleet.machines = 5, fleet.rooms = 3", YEAR, "Hours down", 37),
        (SPARES, "better-machines", "fleet.machines = 2", YEAR, "Hours down a year", 6),
        (SPARES, "better-machines", "fleet.machines = 2", YEAR, "Call-outs a year", 12),
        (SPARES, "better-machines", majority, YEAR, "Hours down a year", 1),
        (SPARES, "better-machines", majority, YEAR, "Call-outs a year", 19),
        (SPARES, "better-machines", "fleet.fails_every_days = 730", YEAR, "Hours down a year", 3),
        (SHARDS, "the-fifth-cache", "load.client.calls.home = ring", 7_000, "Keys moved", 780),
        (SHARDS, "the-fifth-cache", "load.client.calls.home = many_points", 7_000, "Keys moved", 2_235),
        (SHARDS, "the-fifth-cache", "load.client.calls.home = many_points", 7_000, "% failing", 0),
        (STILL, "the-checker", "load.client.check.may_remove = 34%", 65_000, "% answered so far", 86),
        (STILL, "the-checker", "load.client.check.may_remove = 20%", 65_000, "% answered so far", 83),
        (STILL, "the-autoscaler", "", 60_000, "In rotation", 16),
        (STILL, "the-autoscaler", "load.control.zone = 3", 60_000, "Machines", 15),
    ] {
        assert_eq!(figure(&run(&turned(lesson, lab, settings), [], ms), name), value, "{lab} with {settings}");
    }
}

#[test]
fn coalescing_leaves_the_database_twenty_calls_of_970() {
    let calls = |settings| figure(&run(&turned(SHARDS, "the-stampede", settings), [], 12_000), "Calls to DB");
    assert_eq!([calls(""), calls("load.tier.0.cache.coalesce = true")], [970, 20]);
}

#[test]
fn each_business_has_a_cheapest_design_of_its_own() {
    let designs = [
        ("1", "one"),
        ("2", "one"),
        ("3", "majority"),
        ("2", "majority"),
        ("3", "one"),
        ("5", "one"),
        ("5", "majority"),
    ];
    let bills = |hour: u32| {
        designs.map(|(machines, needs)| {
            let settings =
                format!("fleet.prices.hour_down = {hour}, fleet.machines = {machines}, fleet.needs = {needs}");
            figure(&run(&turned(STILL, "your-year", &settings), [], YEAR), "€ a year")
        })
    };
    let [cinema, game, payments] = [10, 200, 20_000].map(bills);
    assert_eq!(
        [cinema, game, payments].map(|bills| (0..bills.len()).min_by_key(|nth| bills[*nth])),
        [Some(0), Some(1), Some(2)]
    );
    assert_eq!([game[1], game[0], payments[2], payments[1]], [4_850, 12_700, 45_200, 183_050]);
}

#[test]
fn only_two_two_and_one_get_through_the_year() {
    let (lab, rooms) = (scenario(SPARES, "place-five"), ["North", "South", "West"]);
    for placement in 0..27 {
        let chosen = [placement % 3, placement / 3 % 3, placement / 9];
        let acts: Vec<_> =
            ["C", "D", "E"].iter().zip(chosen).map(|(machine, room)| policy(&lab, 0, machine, rooms[room])).collect();
        let most = (0..3).map(|room| [0, 0].iter().chain(&chosen).filter(|other| **other == room).count()).max();
        assert_eq!(passes(SPARES, "place-five", &acts), most == Some(2), "{chosen:?}");
    }
}

#[test]
fn one_position_of_the_switches_passes_each_challenge_under_load() {
    for (lesson, id, ms, key, values, machines, right) in [
        (SHARDS, "cool-the-lamp", 1_000, "copies", &["1", "2", "3", "4"][..], &["4", "6"][..], ("3", "4")),
        (STILL, "need-nobody", 0, "may_remove", &["100%", "34%", "20%"], &["15", "18", "21"], ("34%", "18")),
    ] {
        let lab = scenario(lesson, id);
        let all = values.iter().flat_map(|value| machines.iter().map(move |count| (*value, *count)));
        let passing = all.filter(|(value, count)| {
            passes(lesson, id, &[policy(&lab, ms, key, value), policy(&lab, ms, "machines", count)])
        });
        assert_eq!(passing.collect::<Vec<_>>(), [right], "{id}");
    }
}

#[test]
fn only_checks_that_skip_the_queue_keep_every_survivor_in_rotation() {
    let lab = scenario(STILL, "the-checker");
    let answered = |kind| figure(&run(&lab, [policy(&lab, 0, "checks", kind)], 65_000), "% answered so far");
    let [full, cheap, priority] = ["full", "cheap", "priority"].map(answered);
    assert!(full < 70 && cheap < 75 && priority >= 86, "{full}, {cheap}, {priority}");
    let rotation = |ms| figure(&run(&lab, [policy(&lab, 0, "checks", "priority")], ms), "In rotation");
    assert!((7..20).all(|seconds| rotation(seconds * 1_000) == 10));
}

#[test]
fn one_available_machine_is_not_enough() {
    let lab = scenario(STILL, "the-autoscaler");
    let id =
        |name| ProcessId(u8::try_from(lab.nodes.iter().position(|node| node == name).expect("a node")).expect("few"));
    let run = run(&lab, ["S", "U", "V", "X", "Y"].map(|name| (4_000, Action::Crash(id(name).into()))), 60_000);
    assert_eq!(figure(&run, "Machines"), 16);
    let windows = run.metrics().expect("it is under load").windows;
    assert!(windows[450..].chunks(50).all(|lately| lately.iter().any(|window| window.refused_or_failed > 0)));
}

#[test]
fn no_answers_make_the_worksheet_contradict_itself() {
    const ONE: &[&str] = &["Not distributed"];
    const NO_FAILOVER: &[&str] = &["None: rebuild"];
    let page = &crate::common::COURSE.lesson(STILL).expect("the lesson is there").page;
    let sheet = page
        .body
        .iter()
        .find_map(|block| if let course::Block::Worksheet(sheet) = block { Some(sheet) } else { None })
        .expect("it has a worksheet");
    let contradictions: [(&[&str], &[&str]); 6] = [
        (&["One machine does"], &["A coordination service", "A store that"]),
        (ONE, &["A majority", "A standby", "Confirm a write", "A coordination service", "A store that", "Split where"]),
        (NO_FAILOVER, &["Confirm a write", "Limit the automation", "Buy it as a service"]),
        (&["A majority"], &["Stream the log", "Backups, kept", "Repair it in the morning", "once a second zone"]),
        (&["A table in your"], &["Shard it", "read replicas"]),
        (&["Separate releases"], &["Shard it", "read replicas", "A majority", "A standby"]),
    ];
    let mut count = 0;
    for answers in sheet.all_answers() {
        let title =
            |topic: &course::worksheet::Topic| topic.decisions[topic.decide(&answers).expect("one fits")].title.clone();
        let titles = sheet.topics.iter().map(title).collect::<Vec<_>>().join(" ");
        let has = |any: &[&str]| any.iter().any(|words| titles.contains(words));
        let said = |id: &str, choice: &str| {
            let mut given = sheet.questions.iter().zip(&answers);
            given.any(|(question, nth)| question.id == id && question.choices[*nth].0 == choice)
        };
        assert!(contradictions.iter().all(|(one, other)| !(has(one) && has(other))), "{titles}");
        assert_eq!(said("down", "minute"), has(&["A majority"]), "{titles}");
        assert!(!said("loss", "none") || has(&["Confirm a write"]), "{titles}");
        assert!(!said("night", "nobody") || !has(&["A coordination service"]), "{titles}");
        assert!(said("down", "day") || !has(NO_FAILOVER), "{titles}");
        count += 1;
    }
    assert_eq!(count, 432);
}
