//! Claims, challenges and transcripts of a course that is written for these tests.

use std::path::Path;

use check::{Goal, Predicate, SpanText};
use course::Block;
use course::transcript::Transcript;
use course::{Course, claims};
use labs::Claim;
use model::view::EventKind;
use sim::{Span, Time};

fn course() -> Course {
    let fixture = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixture");
    Course::read(&fixture).expect("the fixture is without fault")
}

#[test]
fn true_claims_hold() {
    let report = claims::replay(&course());
    assert_eq!((report.replayed, report.failed), (5, vec![]), "a claim, two posters, a solution, and doing nothing");
}

#[test]
fn a_lab_in_words_tells_its_cut_and_how_each_node_stands() {
    let course = course();
    let lesson = course.lesson("leaders").expect("it is written");
    let lab = &lesson.page.lab("split").expect("the first lab").lab;
    let told = Transcript::of(lab).expect("it can be run");
    let faults: Vec<&str> = told.lines.iter().filter(|line| line.kind == EventKind::Fault).map(|l| &*l.text).collect();
    assert_eq!(faults, ["The lesson cuts A and B from C, D and E"]);
    assert!(told.lines.iter().all(|line| line.at <= lab.poster), "nothing after the poster is told");
    assert!(told.lines.len() <= 24 && told.left_out > 0, "it is short: {} lines", told.lines.len());
    let of_a = &told.state[0];
    assert!(of_a.starts_with("A leads in term 1; its log has "), "{of_a}");
    assert_eq!(told.state.iter().filter(|line| line.contains(" leads in term ")).count(), 2, "{:?}", told.state);
}

#[test]
fn a_false_claim_is_told_with_its_place_and_what_happened() {
    let mut course = course();
    let entries = course.parts.iter_mut().flat_map(|part| &mut part.entries);
    let lesson = entries.filter_map(|entry| entry.lesson.as_mut()).next().expect("a lesson is written");
    let file = lesson.page.file.clone();
    let lab = lesson.page.body.iter_mut().find_map(|block| match block {
        Block::Lab(block) if block.lab.id == "split" => Some(block),
        _ => None,
    });
    let lab = lab.expect("the first lab");
    lab.claims = vec![Claim { at: Time(2_900_000), that: Predicate::Leaders(2), by_luck: false, line: 99 }];
    let report = claims::replay(&course);
    let told: Vec<String> = report.failed.iter().map(ToString::to_string).collect();
    let expected = "lab split: claimed at 2900 ms: 2 leaders at this moment; found: A leads in term 1";
    assert_eq!(told, [format!("{file}:99: {expected}")]);
}

/// A lab whose run the simulator stops after four seconds: more messages are on their way than it carries.
const FLOOD: &str = r#"
    id = "flood"
    title = "A flood"
    caption = "Requests take a minute to arrive."
    protocol = "load"
    nodes = ["A"]
    clients = 1
    seed = 1
    until = "20s"
    poster = "10s"
    network = { latency = "60s" }
    load.client = { rate = 2000, calls = { timeout = "60s" } }
    load.tier = [{ name = "service", nodes = ["A"] }]
    claim = [
        { at = "3s", that = { promises_hold = true } },
        { at = "10s", that = { promises_hold = true } },
    ]
    [challenge]
    goal = "Keep it going."
    fault_budget = 1
    goals = [
        { text = "A minute", reach = { offered = { since = "5s", for = "1s", at_least = 1 } } },
        { text = "Whole", keep = { promises_hold = true } },
    ]
    solution = [{ time = "1s", do = { pause = "A" } }]
"#;

#[test]
fn nothing_is_true_of_a_moment_that_a_run_does_not_reach() {
    let (lab, claimed) = course::lab_file::parse("flood.toml", FLOOD).expect("it can be run");
    let report = claims::replay_alone("flood.toml", 1, &lab, &claimed);
    let told: Vec<&str> = report.failed.iter().map(|failure| failure.claimed.as_str()).collect();
    let expected = [
        "at 10000 ms: every promise holds",
        "that its poster is at 10000 ms",
        "that its solution reaches the goals",
        "that the challenge takes some doing",
    ];
    assert_eq!(told, expected);
    for failure in &report.failed {
        assert!(failure.found.starts_with("the run stopped at 41"), "{failure}");
    }
}

#[test]
fn what_holds_by_luck_has_to_say_so_and_nothing_else_may() {
    let mut course = course();
    let lessons = course.parts.iter_mut().flat_map(|part| &mut part.entries).filter_map(|entry| entry.lesson.as_mut());
    let mut blocks = lessons.flat_map(|lesson| &mut lesson.page.body);
    let Some(Block::Lab(split)) = blocks.find(|block| matches!(block, Block::Lab(_))) else { panic!("there is a lab") };
    // Who leads first is luck. That nobody leads at once is not.
    let luck = || Predicate::LeaderIn(vec!["A".to_owned()]);
    let rule = || Predicate::NoLeaderFor(SpanText(Span(1)));
    let claim = |(line, that, by_luck)| Claim { at: Time(2_900_000), that, by_luck, line };
    split.claims = [(1, luck(), true), (2, luck(), false), (3, rule(), true), (4, rule(), false)].map(claim).into();
    let judged = claims::replay_with_seeds(course.pages(), &claims::SEEDS);
    let told: Vec<String> = judged.failed.iter().map(ToString::to_string).collect();
    assert_eq!((judged.judged, judged.excused, told.len()), (6, 2, 2), "{told:#?}");
    assert!(told[0].contains(":2: lab split: claimed at 2900 ms: one of A leads; holds with "), "{told:?}");
    assert!(told[1].ends_with("holds with all 30 seeds: leave out `by_luck`"), "{told:?}");
    let few = claims::replay_with_seeds(course.pages(), &(0..2));
    assert!(few.failed.iter().all(|unlucky| unlucky.line == 2), "two seeds are too few to do without an excuse");
}

#[test]
fn a_challenge_that_nobody_can_lose_or_that_its_solution_cannot_win_is_told() {
    let course = course();
    let lesson = course.lesson("leaders").expect("it is written");
    let mut block = lesson.page.lab("challenge").expect("the second lab").clone();
    assert_eq!(claims::replay_lab("x.md", &block).failed, []);
    let challenge = block.lab.challenge.as_mut().expect("it is a challenge");
    challenge.solution.clear();
    let told = claims::replay_lab("x.md", &block).failed;
    assert_eq!(told.len(), 1, "{told:?}");
    assert_eq!(told[0].claimed, "that its solution reaches the goals");
    let challenge = block.lab.challenge.as_mut().expect("it is a challenge");
    challenge.goals[0].goal = Goal::Reach(Predicate::Leaders(1));
    let told = claims::replay_lab("x.md", &block).failed;
    assert_eq!(told.len(), 1, "{told:?}");
    assert_eq!(told[0].found, "the goals are reached by doing nothing");
}

#[test]
fn a_file_needs_only_a_protocol_and_nodes() {
    let all = ["'A'", "'B'", "'C'", "'D'", "'E'"];
    for protocol in registry::ProtocolConfig::KEYWORDS {
        let assigns_roles = ["load", "programs"].contains(protocol);
        for nodes in if assigns_roles { 1..=5 } else { 3..=3 } {
            let file = format!("protocol = '{protocol}'\nnodes = [{}]", all[..nodes].join(", "));
            let (lab, _) =
                course::lab_file::parse("file.toml", &file).unwrap_or_else(|problems| panic!("{file}: {problems:?}"));
            let mut run = lab.scenario.start().expect("it runs");
            run.seek(run.end_time());
            let headline = run.headline().map(|headline| headline.text).unwrap_or_default();
            assert!(
                !assigns_roles || headline.contains("request") || headline.contains("accept"),
                "{file}: {headline}"
            );
        }
    }
}

#[test]
fn a_false_claim_after_a_missed_message_says_when_the_action_would_hit() {
    let file = r#"protocol = "raft"
        nodes = ["A", "B"]
        network = { latency = "20ms" }
        at = [
            { time = "10ms", do = { expire = { node = "A", timer = "election" } } },
            { time = "20ms", do = { drop_message = { kind = "vote" } } },
        ]
        claim = [{ at = "100ms", that = { leaders = 0 } }]"#;
    let found = |file: &str| {
        let (lab, claims) = course::lab_file::parse("lab.toml", file).unwrap();
        claims::replay_claims("lab.toml", &lab, &claims).failed.pop().map(|failure| failure.found)
    };
    let told = found(file).unwrap();
    assert!(told.starts_with("the action at 20 ms missed"), "{told}");
    let (_, rest) = told.split_once("It would hit with `").expect(&told);
    assert_eq!(found(&file.replace("time = \"20ms\"", rest.split('`').next().unwrap())), None, "{told}");
}
