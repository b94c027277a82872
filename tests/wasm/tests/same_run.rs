//! A scenario determines its run, byte for byte: natively, in WASM, and on the day after tomorrow.
//! The same tests are compiled for both.

use labs::{decode, encode};
use registry::{Run, Scenario, random};
use sim::{Action, ProcessId, Span, Target, Time};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use wasm_tests::golden::Line;
use wasm_tests::{hash, started};

// In a worker: Chromium's driver gives up on a page that does not answer for half a minute.
#[cfg(target_arch = "wasm32")]
wasm_bindgen_test_configure!(run_in_dedicated_worker);

const GOLDEN: &str = include_str!("../golden.txt");

/// How many random scenarios of Raft the golden file has.
const RANDOM: u64 = 300;

/// How many it has of each system beside Raft.
#[cfg(not(target_arch = "wasm32"))]
const OF_EACH_SYSTEM: u64 = 60;

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
fn every_run_has_the_hash_of_the_golden_file() {
    let lines = Line::read_all(GOLDEN);
    assert!(lines.len() > usize::try_from(RANDOM).unwrap(), "labs and random scenarios");
    let wrong: Vec<String> = lines
        .iter()
        .filter_map(|line| {
            let (found, wanted) = (hash(&line.scenario()), line.hash());
            (found != wanted).then(|| format!("{found:016x} instead of {}", short(line)))
        })
        .collect();
    assert!(wrong.is_empty(), "{} of {} runs differ:\n{}", wrong.len(), lines.len(), wrong.join("\n"));
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
fn a_lab_reads_back_from_its_code_as_it_was_written() {
    let lines = Line::read_all(GOLDEN);
    let codes: Vec<&String> = lines.iter().filter_map(Line::code).collect();
    assert!(!codes.is_empty());
    for code in codes {
        assert_eq!(&encode(&decode(code).unwrap()), code);
    }
}

#[cfg_attr(not(target_arch = "wasm32"), test)]
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test)]
fn a_run_that_was_rewound_and_acted_on_is_the_run_of_its_scenario() {
    for number in 0..RANDOM / 4 {
        let mut run = started(&random::scenario("raft", number));
        meddle(&mut run);
        let scenario: Scenario = run.scenario();
        run.seek(run.end_time());
        assert_eq!(run.trace_hash(), hash(&scenario), "random scenario {number}");
    }
}

/// A line without its code.
fn short(line: &Line) -> String {
    line.to_string().chars().take(60).collect()
}

/// Looks ahead and back, and acts at moments in between; refusals are part of it.
fn meddle(run: &mut Run) {
    run.seek(Time(5_000_000));
    run.seek(Time(1_234_567));
    let taken = run.act(Action::Isolate(Target::Process(ProcessId(0))));
    run.seek(Time(4_000_000));
    run.seek(Time(3_000_000) + Span(1));
    let mended = run.act(Action::HealAll);
    assert!(taken.is_ok() || mended.is_ok(), "something was done: {taken:?}, {mended:?}");
    run.seek(Time(2_000_000));
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::{env, fs, path::Path};

    use course::Course;
    use registry::ProtocolConfig;
    use wasm_tests::edition::{Changed, Frames, record};

    use super::{GOLDEN, Line, OF_EACH_SYSTEM, RANDOM};

    fn course() -> Course {
        let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content");
        Course::read(&content).unwrap_or_else(|problems| panic!("the course can't be read: {problems:?}"))
    }

    /// The hash that each address of a frame plays, those of lessons that have moved among them.
    fn frames(course: &Course, edition: u32) -> Frames {
        let lessons = course.lessons().map(|lesson| (&*lesson.id, &*lesson.id, &lesson.page));
        let moved = course.moved.iter().filter_map(|moved| {
            let lesson = course.lessons().find(|lesson| lesson.path() == moved.to)?;
            Some((moved.from.trim_end_matches('/').rsplit('/').next()?, &*lesson.id, &lesson.page))
        });
        // Of two with the same address the last holds, as a frame does before a page that leads on.
        let pages = moved.chain([("home", "home", &course.home.page)]).chain(lessons);
        let labs = pages.flat_map(|(id, lesson, page)| {
            page.labs().map(move |block| (id, &course.lab_in_edition(edition, lesson, block).lab))
        });
        labs.map(|(id, lab)| (format!("{id}/{}", lab.id), Line::of_lab(lab).hash())).collect()
    }

    #[test]
    fn the_golden_file_changes_no_frame_within_an_edition() {
        let edition =
            include_str!("../../../src/site-generator/edition.txt").trim().parse().expect("the edition is a number");
        let known = include_str!("../edition.txt");
        let current = record(known, edition, &frames(&course(), edition)).unwrap_or_else(|changed| panic!("{changed}"));
        if env::var_os("UPDATE_GOLDEN").is_some() {
            return fs::write(Path::new(env!("CARGO_MANIFEST_DIR")).join("edition.txt"), current).unwrap();
        }
        assert!(
            current == known,
            "tests/wasm/edition.txt lacks a new lab or a new edition. Add it with\n\
             UPDATE_GOLDEN=1 cargo test -p wasm-tests the_golden_file"
        );
    }

    #[test]
    fn the_frames_of_the_first_edition_play_the_runs_that_it_promised() {
        let (known, frames) = (include_str!("../edition-1.txt"), frames(&course(), 1));
        record(known, 1, &frames).unwrap_or_else(|changed| panic!("{changed}"));
        let gone: Vec<_> = known
            .lines()
            .skip(1)
            .filter_map(|line| line.split(' ').next())
            .filter(|lab| !frames.contains_key(*lab))
            .collect();
        assert!(gone.is_empty(), "these frames are gone: {gone:?}");
    }

    #[test]
    fn only_a_changed_hash_asks_for_a_new_edition() {
        let known = "edition 3\na/one 0000000000000001\na/two 0000000000000002\n";
        let then = |edition, labs: &[(&str, u64)]| {
            record(known, edition, &labs.iter().map(|&(lab, hash)| (lab.to_owned(), hash)).collect())
        };
        assert_eq!(then(3, &[("a/one", 1)]).as_deref(), Ok(known), "a lab that has gone keeps its line");
        assert_eq!(then(3, &[("a/one", 1), ("b/new", 7)]), Ok(format!("{known}b/new 0000000000000007\n")));
        assert_eq!(
            then(3, &[("a/one", 9), ("a/two", 2)]),
            Err(Changed::Runs { edition: 3, labs: vec!["a/one".into()] })
        );
        assert_eq!(then(4, &[("a/one", 9)]).as_deref(), Ok("edition 4\na/one 0000000000000009\n"));
        assert_eq!(then(2, &[("a/one", 1)]), Err(Changed::Lowered { was: 3 }));
    }

    /// What the golden file should hold, from the course as it stands.
    fn current() -> String {
        let course = course();
        let labs = course.pages().flat_map(course::Page::labs).map(|block| Line::of_lab(&block.lab));
        let count = |name| if name == "raft" { RANDOM } else { OF_EACH_SYSTEM };
        let of = |&name| (0..count(name)).map(move |number| Line::of_random(name, number));
        let lines = labs.chain(ProtocolConfig::NAMES.iter().flat_map(of));
        lines.map(|line| format!("{line}\n")).collect()
    }

    #[test]
    fn the_golden_file_is_that_of_the_course() {
        let current = current();
        if env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(Path::new(env!("CARGO_MANIFEST_DIR")).join("golden.txt"), current).unwrap();
            return;
        }
        let known: Vec<&str> = GOLDEN.lines().collect();
        let stale: Vec<String> =
            current.lines().filter(|line| !known.contains(line)).map(|line| format!("{line:.60}")).collect();
        assert!(
            current == GOLDEN,
            "tests/wasm/golden.txt is stale. If you know why these runs changed, rewrite it with\n\
             UPDATE_GOLDEN=1 cargo test -p wasm-tests the_golden_file\n{}",
            stale.join("\n"),
        );
    }

    #[test]
    fn every_lab_of_the_course_is_in_the_golden_file() {
        let labs = Line::read_all(GOLDEN).iter().filter(|line| matches!(line, Line::Lab { .. })).count();
        assert!(labs >= 5, "home and the first lesson have five labs, the golden file has {labs}");
    }
}
