//! "Why?" beside a lesson's sentences: every lab's point has a claim on it, and a false claim is found.

use course::LabBlock;
use course::claims;
use labs::Said;
use model::scenario::Scheduled;
use model::view::Status;
use model::{Op, dials};
use registry::Scenario;
use sim::{Action, By, ProcessId, Span, Time};

use crate::common::COURSE;

/// In a challenge the reader brings the point about, so its claim is on the run of its solution.
#[test]
fn every_lab_says_what_why_names() {
    let is_claimed = |block: &LabBlock| {
        let of_solution = block.solution_why.iter().map(|why| &why.because);
        block.lesson_text.says.iter().map(|said| &said.because).chain(of_solution).any(|because| !because.is_empty())
    };
    let labs = COURSE.lessons().flat_map(|lesson| lesson.page.labs());
    let unclaimed: Vec<_> = labs.filter(|block| !is_claimed(block)).map(|block| &block.lab.id).collect();
    assert!(unclaimed.is_empty(), "{unclaimed:?}");
}

fn found(why: &str, because: &str) -> Vec<String> {
    let mut block = lab("lost-vote").clone();
    let (why, because) = (why.to_owned(), vec![because.to_owned()]);
    block.lesson_text.says = vec![Said { at: block.lab.scenario.until, why, because, ..Said::default() }];
    claims::replay_lab("", &block).failed.into_iter().map(|failure| failure.found).collect()
}

#[test]
fn a_false_claim_is_told_with_the_causes_that_there_are() {
    assert_eq!(found("One vote", "crashes C"), [""; 0]);
    let [causes] = &found("One vote", "crashes B")[..] else { panic!("B never crashes") };
    let listed = "\n    The lesson crashes C, which forgets that vote\n    C votes for A in term 1, but only in memory";
    assert!(causes.contains("its causes:\n") && causes.ends_with(listed), "{causes}");
    assert!(found("takes a snapshot", "")[0].starts_with("nothing that happens by"));
    let scripted = &found("crashes C", "")[0];
    assert!(scripted.contains("is scripted, so there is nothing to explain. Delete `why`"), "{scripted}");
    let suggested = scripted.lines().nth(1).unwrap().trim();
    assert_eq!(found(suggested, ""), [""; 0], "what it suggests is accepted");
}

#[test]
fn a_false_claim_names_the_line_of_its_sentence() {
    let mut block = lab("lost-vote").clone();
    block.lesson_text.says[1].why = "takes a snapshot".to_owned();
    let lines: Vec<usize> = claims::replay_lab("", &block).failed.iter().map(|failure| failure.line).collect();
    assert_eq!(lines, [block.sentence_lines[1]]);
    assert!(lines[0] > block.line);
}

fn lab(id: &str) -> &'static LabBlock {
    COURSE.lessons().find_map(|lesson| lesson.page.lab(id)).expect("the lab is there")
}

fn scenario_of(id: &str) -> Scenario {
    lab(id).lab.scenario.clone()
}

fn add(scenario: &mut Scenario, at: Time, action: Action<Op>) {
    scenario.script.push(Scheduled { at, by: By::Reader, action });
    scenario.script.sort_by_key(|step| step.at);
}

/// The causes that Why? gives for the first headline with these words.
fn causes(scenario: &Scenario, headline: &str) -> String {
    let mut run = scenario.start().expect("it runs");
    let told = (0..=scenario.until.0).step_by(20_000).find_map(|at| {
        run.seek(Time(at));
        run.headline().filter(|told| told.text.contains(headline))
    });
    let steps = run.short_cause_chain(told.expect("the headline appears").event);
    steps.into_iter().skip(1).map(|step| step.event.text + "\n").collect()
}

#[test]
fn a_no_goes_back_to_whoever_took_the_last_seat() {
    let mut scenario = scenario_of("the-last-seat");
    add(&mut scenario, Time(1_500_000), Action::Crash(ProcessId(0).into()));
    let causes = causes(&scenario, "Flight declines order 1 from Ben");
    assert!(causes.contains("Trip commits: seats is now 0"), "{causes}");
}

#[test]
fn a_shop_that_polls_is_late_because_of_its_poll() {
    let mut scenario = scenario_of("two-prices");
    dials::set(&mut scenario, "coordination.follow", "poll").expect("the lab has that setting");
    let causes = causes(&scenario, "so it shows 12");
    assert!(causes.contains("next poll is due") && causes.contains("rolls the price 12 out"), "{causes}");
}

#[test]
fn a_lost_election_goes_back_to_the_cut_that_took_the_majority() {
    let mut scenario = scenario_of("two-leaders");
    let action = Action::Isolate(ProcessId(0).into());
    add(&mut scenario, Time(1_200_000), action);
    let causes = causes(&scenario, "B got only its own vote");
    assert!(causes.contains("The lesson cuts A, B and c1") && !causes.contains("You "), "{causes}");
}

fn headline_after_crash(lab: &str, node: u8, crash: Time, at: Time) -> String {
    let mut scenario = scenario_of(lab);
    add(&mut scenario, crash, Action::Crash(ProcessId(node).into()));
    let mut run = scenario.start().expect("it runs");
    run.seek(at);
    run.headline().expect("something has happened").text
}

#[test]
fn a_crash_that_leaves_others_stuck_is_told_by_its_effect() {
    let card = headline_after_crash("the-card", 2, Time(1_000_000), Time(4_000_000));
    assert_eq!(card, "DB is down, and 2 clients are still waiting for an answer.");
    let book = headline_after_crash("the-numbers", 5, Time(1_500_000), Time(20_000_000));
    assert_eq!(book, "Book is down, so no cashier can pay out.");
}

#[test]
fn a_lost_election_names_every_fault_that_matters() {
    let mut scenario = scenario_of("two-leaders");
    add(&mut scenario, Time(400_000), Action::Crash(ProcessId(4).into()));
    add(&mut scenario, Time(400_000), Action::Pause(ProcessId(3).into()));
    let causes = causes(&scenario, "got only 2 votes");
    assert!(
        ["The lesson crashes C", "You crash E", "You pause D"].iter().all(|fault| causes.contains(fault)),
        "{causes}"
    );
}

#[test]
fn a_double_count_goes_back_to_the_lost_confirmation_and_not_to_another_cut() {
    let mut scenario = scenario_of("the-count");
    add(&mut scenario, Time(300_000), Action::Isolate(ProcessId(1).into()));
    let causes = causes(&scenario, "A counts 9");
    assert!(causes.contains("drops confirmation from A to C") && !causes.contains("You cut"), "{causes}");
}

#[test]
fn a_shop_that_has_missed_the_price_is_named_once_all_is_quiet() {
    let mut scenario = scenario_of("two-prices");
    dials::set(&mut scenario, "coordination.follow", "script").expect("the lab has that setting");
    let mut run = scenario.start().expect("it runs");
    run.seek(run.end_time());
    assert_eq!(
        run.headline().expect("something has happened").text,
        "S2 shows 10, but the other shops that are up show 12."
    );
}

#[test]
fn a_false_claim_on_a_solution_is_found() {
    let mut block = lab("break-the-shop").clone();
    block.solution_why.as_mut().expect("it has a claim").because = vec!["You crash DNS".to_owned()];
    let [failure] = &claims::replay_lab("", &block).failed[..] else { panic!("DNS never crashes") };
    assert!(failure.found.contains("You crash auth"), "{failure}");
}

#[test]
fn a_no_after_an_abort_names_the_retry() {
    let mut scenario = scenario_of("the-card");
    dials::set(&mut scenario, "programs.isolation", "repeatable_read").expect("the lab has that setting");
    let causes = causes(&scenario, "B declines");
    assert!(
        ["B reads card: 0", "B retries", "DB aborts B", "A commits"].iter().all(|it| causes.contains(it)),
        "{causes}"
    );
}

#[test]
fn a_client_that_gives_up_blames_the_fault_that_lasted() {
    for protocol in ["raft", "primary_backup", "quorum", "clocks", "merge", "regions"] {
        let file = format!(
            "protocol = '{protocol}'\nnodes = ['A', 'B', 'C']\nclients = [{{ name = 'c1', timeout = '2s' }}]\nat = [
                {{ time = '1s', do = {{ write = {{ client = 'c1', key = 'x', value = '1' }} }} }},
                {{ time = '1s', do = {{ drop_message = {{ from = 'c1' }} }} }},
                {{ time = '1010ms', do = {{ isolate = 'c1' }} }},
            ]"
        );
        let causes = causes(&file_scenario(&file), "gives up");
        assert!(causes.contains("The lesson cuts") && !causes.contains("drops"), "{protocol}: {causes}");
    }
}

fn file_scenario(text: &str) -> Scenario {
    course::lab_file::parse("file.toml", text).unwrap_or_else(|problems| panic!("{text}: {problems:?}")).0.scenario
}

#[test]
fn a_price_that_the_store_never_got_is_not_the_latest() {
    let mut run = file_scenario(
        "protocol = 'coordination'\nnodes = ['A', 'P', 'Q']\nclients = 1\ncoordination = { shops = 2 }\nat = [
            { time = '1s', do = { crash = 'A' } },
            { time = '2s', do = { write = { client = 'c1', key = 'price', value = '12' } } },
        ]",
    )
    .start()
    .expect("it runs");
    run.seek(Time(3_000_000));
    let figure = &run.summary().figures[0];
    assert_eq!((&*figure.name, figure.value), ("Shops on the latest price", 2));
}

/// A sentence about one event must not stay beside figures that have long moved on, unless a fault lasts.
#[test]
fn no_last_sentence_outlives_its_figures() {
    let is_stale = |block: &&LabBlock| {
        let Some(last) = block.lesson_text.says.last().filter(|last| !last.why.is_empty()) else { return false };
        let mut run = block.lab.scenario.start().expect("it runs");
        let [soon, end] = [last.at + Span::from_secs(10), run.end_time()].map(|at| {
            run.seek(at.min(run.end_time()));
            run.summary().figures
        });
        soon != end && run.view().nodes.iter().all(|node| node.status == Status::Up)
    };
    let labs = COURSE.lessons().flat_map(|lesson| lesson.page.labs());
    let with_figures = labs.filter(|block| block.lesson_text.stake.has_scene());
    let stale: Vec<_> = with_figures.filter(is_stale).map(|block| &block.lab.id).collect();
    assert!(stale.is_empty(), "{stale:?}");
}

/// The claims of every lab are replayed by `cutset claims`. This checks only that a moment picks one event of many.
#[test]
fn a_sentence_can_name_a_message_by_its_moment() {
    let mut block = lab("one-slow-call").clone();
    block.claims.clear();
    assert_eq!(claims::replay_lab("", &block).failed, []);
    block.lesson_text.says.iter_mut().for_each(|said| said.why_at = None);
    assert!(claims::replay_lab("", &block).failed[0].found.starts_with("nothing that happens by"));
}
