//! A scenario determines its run byte for byte: natively, in WASM, and in every later version.

use labs::{decode_lab, encode_lab};
use registry::{Run, Scenario, random};
use sim::{Action, ProcessId, Span, Target, Time};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use wasm_tests::golden::GoldenRun;
use wasm_tests::{start_run, trace_hash};

// Use a worker, because ChromeDriver gives up on a page that is unresponsive for 30 seconds.
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test_configure!(run_in_dedicated_worker);

const GOLDEN: &str = include_str!("../golden.txt");

/// The number of random Raft scenarios in the golden file.
const RAFT_SCENARIO_COUNT: u64 = 300;

/// The number of random scenarios for each other protocol.
#[cfg(not(target_arch = "wasm32"))]
const OTHER_SCENARIO_COUNT: u64 = 60;

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
fn every_run_has_the_hash_of_the_golden_file() {
    let lines = GoldenRun::parse_all(GOLDEN);
    assert!(lines.len() > usize::try_from(RAFT_SCENARIO_COUNT).unwrap(), "the golden file is incomplete");
    let mismatches: Vec<String> = lines
        .iter()
        .filter_map(|line| {
            let actual = trace_hash(&line.scenario());
            (actual != line.hash()).then(|| format!("{actual:016x} instead of {}", abbreviate(line)))
        })
        .collect();
    assert!(mismatches.is_empty(), "{} of {} runs differ:\n{}", mismatches.len(), lines.len(), mismatches.join("\n"));
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
fn every_lab_code_round_trips() {
    let lines = GoldenRun::parse_all(GOLDEN);
    let codes: Vec<&String> = lines.iter().filter_map(GoldenRun::code).collect();
    assert!(!codes.is_empty());
    for code in codes {
        assert_eq!(&encode_lab(&decode_lab(code).unwrap()), code);
    }
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
fn rewinding_and_acting_gives_the_same_run_as_replaying_the_scenario() {
    for seed in 0..RAFT_SCENARIO_COUNT / 4 {
        let mut run = start_run(&random::scenario("raft", seed));
        seek_and_act(&mut run);
        let scenario: Scenario = run.scenario();
        run.seek(run.end_time());
        assert_eq!(run.trace_hash(), trace_hash(&scenario), "random scenario {seed}");
    }
}

/// Cuts off most of a lab's code, for failure messages.
fn abbreviate(line: &GoldenRun) -> String {
    line.to_string().chars().take(60).collect()
}

/// Seeks back and forth, and applies actions in between. One of them may be refused.
fn seek_and_act(run: &mut Run) {
    run.seek(Time(5_000_000));
    run.seek(Time(1_234_567));
    let isolate_result = run.act(Action::Isolate(Target::Process(ProcessId(0))));
    run.seek(Time(4_000_000));
    run.seek(Time(3_000_000) + Span(1));
    let heal_result = run.act(Action::HealAll);
    assert!(
        isolate_result.is_ok() || heal_result.is_ok(),
        "both actions were refused: {isolate_result:?}, {heal_result:?}"
    );
    run.seek(Time(2_000_000));
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::{env, fs, path::Path};

    use course::Course;
    use registry::ProtocolConfig;
    use wasm_tests::edition::{EditionError, FrameHashes, update_record};

    use super::{GOLDEN, GoldenRun, OTHER_SCENARIO_COUNT, RAFT_SCENARIO_COUNT};

    fn read_course() -> Course {
        let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content");
        Course::read(&content).unwrap_or_else(|problems| panic!("the course can't be read: {problems:?}"))
    }

    /// Returns the hash for every frame address, including the old addresses of lessons that have moved.
    fn frame_hashes(course: &Course, edition: u32) -> FrameHashes {
        let lessons = course.lessons().map(|lesson| (&*lesson.id, &*lesson.id, &lesson.page));
        let moved = course.redirects.iter().filter_map(|moved| {
            let lesson = course.lessons().find(|lesson| lesson.path() == moved.to)?;
            Some((moved.from.trim_end_matches('/').rsplit('/').next()?, &*lesson.id, &lesson.page))
        });
        // If two pages have the same address the later one wins, just as a frame takes precedence over a redirect.
        let pages = moved.chain([("home", "home", &course.home.page)]).chain(lessons);
        let labs = pages.flat_map(|(id, lesson, page)| {
            page.labs().map(move |block| (id, &course.lab_in_edition(edition, lesson, block).lab))
        });
        labs.map(|(id, lab)| (format!("{id}/{}", lab.id), GoldenRun::from_lab(lab).hash())).collect()
    }

    #[test]
    fn the_golden_file_changes_no_frame_within_an_edition() {
        let edition =
            include_str!("../../../src/site-generator/edition.txt").trim().parse().expect("the edition is a number");
        let record = include_str!("../edition.txt");
        let current = update_record(record, edition, &frame_hashes(&read_course(), edition))
            .unwrap_or_else(|error| panic!("{error}"));
        if env::var_os("UPDATE_GOLDEN").is_some() {
            return fs::write(Path::new(env!("CARGO_MANIFEST_DIR")).join("edition.txt"), current).unwrap();
        }
        assert!(
            current == record,
            "tests/wasm/edition.txt lacks a new lab or a new edition. Add it with\n\
             UPDATE_GOLDEN=1 cargo test -p wasm-tests the_golden_file"
        );
    }

    #[test]
    fn frames_of_earlier_editions_still_play_the_same_runs() {
        let course = read_course();
        let records =
            [include_str!("../edition-1.txt"), include_str!("../edition-2.txt"), include_str!("../edition-3.txt")];
        for (edition, record) in (1..).zip(records) {
            let frames = frame_hashes(&course, edition);
            update_record(record, edition, &frames).unwrap_or_else(|error| panic!("{error}"));
            let missing: Vec<_> = record
                .lines()
                .skip(1)
                .filter_map(|line| line.split(' ').next())
                .filter(|lab| !frames.contains_key(*lab))
                .collect();
            assert!(missing.is_empty(), "these frames of edition {edition} are gone: {missing:?}");
        }
    }

    #[test]
    fn only_a_changed_hash_requires_a_new_edition() {
        let record = "edition 3\na/one 0000000000000001\na/two 0000000000000002\n";
        let update = |edition, labs: &[(&str, u64)]| {
            update_record(record, edition, &labs.iter().map(|&(lab, hash)| (lab.to_owned(), hash)).collect())
        };
        assert_eq!(update(3, &[("a/one", 1)]).as_deref(), Ok(record), "a removed lab keeps its line");
        assert_eq!(update(3, &[("a/one", 1), ("b/new", 7)]), Ok(format!("{record}b/new 0000000000000007\n")));
        assert_eq!(
            update(3, &[("a/one", 9), ("a/two", 2)]),
            Err(EditionError::RunsChanged { edition: 3, labs: vec!["a/one".into()] })
        );
        assert_eq!(update(4, &[("a/one", 9)]).as_deref(), Ok("edition 4\na/one 0000000000000009\n"));
        assert_eq!(update(2, &[("a/one", 1)]), Err(EditionError::Lowered { recorded_edition: 3 }));
    }

    /// Returns the golden file for the course in its current state.
    fn render_golden_file() -> String {
        let course = read_course();
        let labs = course.pages().flat_map(course::Page::labs).map(|block| GoldenRun::from_lab(&block.lab));
        let count = |protocol| if protocol == "raft" { RAFT_SCENARIO_COUNT } else { OTHER_SCENARIO_COUNT };
        let random_runs =
            |&protocol| (0..count(protocol)).map(move |seed| GoldenRun::from_random_scenario(protocol, seed));
        let lines = labs.chain(ProtocolConfig::NAMES.iter().flat_map(random_runs));
        lines.map(|line| format!("{line}\n")).collect()
    }

    #[test]
    fn the_golden_file_is_up_to_date() {
        let current = render_golden_file();
        if env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(Path::new(env!("CARGO_MANIFEST_DIR")).join("golden.txt"), current).unwrap();
            return;
        }
        let saved_lines: Vec<&str> = GOLDEN.lines().collect();
        let stale: Vec<String> =
            current.lines().filter(|line| !saved_lines.contains(line)).map(|line| format!("{line:.60}")).collect();
        assert!(
            current == GOLDEN,
            "tests/wasm/golden.txt is stale. If you know why these runs changed, rewrite it with\n\
             UPDATE_GOLDEN=1 cargo test -p wasm-tests the_golden_file\n{}",
            stale.join("\n"),
        );
    }

    #[test]
    fn every_lab_of_the_course_is_in_the_golden_file() {
        let lab_count =
            GoldenRun::parse_all(GOLDEN).iter().filter(|line| matches!(line, GoldenRun::Lab { .. })).count();
        assert!(lab_count >= 5, "home and the first lesson have five labs, the golden file has {lab_count}");
    }
}
