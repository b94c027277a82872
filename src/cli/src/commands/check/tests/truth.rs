//! A report says what was assumed and what was not tested, and its sentences are true of the history.

use super::transactions::checked;
use super::*;

/// The exit code, or the complaint.
fn exit(text: &str, exact_values: bool) -> Result<u8, String> {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("h"), text).unwrap();
    check_file(&Options { exact_values, ..options(folder.path().join("h")) }).map_err(|problem| problem.0)
}

fn notes(brief: &str) -> String {
    let (recorder, _) = operations(lines(brief).as_bytes(), None).unwrap();
    first::history(recorder, &[], Reading::default()).unwrap().1.concat()
}

#[test]
fn a_number_and_its_digits_are_one_value_with_a_note_or_two_with_a_flag() {
    let single = "0 invoke write 71\n 0 ok write\n 1 invoke read\n 1 ok read \"71\"";
    assert_eq!([false, true].map(|exact| exit(&lines(single), exact)), [Ok(0), Ok(FAILS)]);
    assert!(notes(single).contains("71 and \"71\", were taken for one value"));
    assert_eq!(notes(&single.replace("write 71", "write \"71\"")), "");

    let text = "{:process 0 :type :ok :value [[:append 1 4]]} {:process 1 :type :ok :value [[:r 1 [\"4\"]]]}";
    let (json, code) = checked(text, "--json").unwrap();
    assert!(code == 0 && json.contains("were taken for one value"), "{json}");
    assert_eq!(checked(text, "--exact-values").unwrap().1, FAILS);
    assert!(!checked(&text.replace("1 4", "1 \"4\""), "").unwrap().0.contains("one value"));
}

#[test]
fn a_history_that_tests_nothing_does_not_pass() {
    for brief in ["0 invoke write 1\n 0 fail write", "0 invoke read\n 0 info read", "0 invoke acquire"] {
        assert!(exit(&lines(brief), false).unwrap_err().starts_with("No operation succeeded"), "{brief}");
    }
    let failed = "{:process 0 :type :fail :value [[:append 1 4]]} {:process 1 :type :info :value [[:r 1 nil]]}";
    assert!(exit(failed, false).unwrap_err().starts_with("No transaction succeeded"));
    assert!(notes("0 invoke write 1\n 0 ok write\n 0 invoke read\n 0 fail read").starts_with("No read succeeded"));
    assert!(checked(&failed.replace("fail", "ok"), "").unwrap().0.contains("No read succeeded"));
}

#[test]
fn a_run_without_operations_is_told_as_that() {
    let folder = tempfile::tempdir().unwrap();
    let complaint = || check_file(&options(folder.path().to_owned())).unwrap_err().0;
    std::fs::write(folder.path().join("history.edn"), "").unwrap();
    assert!(complaint().contains("recorded no operation"), "{}", complaint());
    std::fs::write(folder.path().join("jepsen.log"), "WARN [main] jepsen.core: Test crashed!\n").unwrap();
    assert!(complaint().contains("recorded no operation"), "{}", complaint());
}

#[test]
fn a_workload_that_is_not_supported_is_named_whatever_fails_first() {
    let read = |value: &str| {
        format!("{{:process 0 :type :invoke :f :read}} {{:process 0 :type :ok :f :read :value {value}}}\n")
    };
    let then = |function: &str, value: &str| format!("{{:process 1 :type :invoke :f :{function} :value {value}}}");
    let cases = [
        (read("{:ann 40}") + &then("transfer", "{:amount 7}"), "bank workload"),
        (read("#{1 2}") + &then("add", "3"), "set or counter workload"),
        (read("[]") + &then("broadcast", "3"), "broadcast workload"),
        (then("assign", "[1]"), "Kafka workload"),
        (then("txn", "[[:send 1 2] [:poll]]"), "Kafka workload"),
        (read("{:ann 40}") + &then("write", "3"), "line 1: has an object"),
    ];
    for (text, part) in cases {
        let problem = history(&text).unwrap_err();
        assert!(problem.contains(part), "{problem}");
    }
}

#[test]
fn the_report_says_where_it_is_stricter_than_elle() {
    let (told, _) = checked("{:process 1 :type :ok :value [[:append 0 6] [:r 0 nil]]}", "").unwrap();
    assert!(told.contains("Elle allows an internal inconsistency at read committed"), "{told}");
}

#[test]
fn nobody_wrote_a_value_only_if_no_operation_names_it() {
    let mut word: u64 = 1;
    let mut next = |end: u64| {
        word = word.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (word >> 33) % end
    };
    let (mut unwritten, mut later) = (0, 0);
    for _ in 0..2_000 {
        let [put, get] = [["write", "read"], ["enqueue", "dequeue"]][usize::from(next(3) == 0)];
        let operation = |process| match (next(2), 1 + next(4), ["ok", "ok", "ok", "fail", "info"][next(5) as usize]) {
            (0, value, end) => format!("{process} invoke {put} {value}\n{process} {end} {put}\n"),
            (_, value, _) => format!("{process} invoke {get}\n{process} ok {get} {value}\n"),
        };
        let brief: String = (0..5).map(operation).collect();
        let (history, report) = judged(&lines(&brief), Level::Linearizable);
        let Verdict::Fails(witness) = &report.verdicts[0].1 else { continue };
        let told = report::words("h", &history, &report);
        let answer = report::asked(&history, &history.ops()[witness.last.unwrap() as usize]);
        let is_written = brief.contains(&answer.replace(get, put));
        assert!(!(told.contains("No operation wrote") && is_written), "{brief}{told}");
        assert!(is_written || !told.contains("which began later"), "{brief}{told}");
        unwritten += u32::from(told.contains("No operation wrote"));
        later += u32::from(told.contains("which began later"));
    }
    assert!(unwritten > 50 && later > 20, "{unwritten} {later}");
}
