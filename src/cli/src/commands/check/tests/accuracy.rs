//! Reports must state their assumptions and gaps, and say nothing false about the history.

use super::transactions::check_with_flags;
use super::*;

/// Checks a history from a file, and returns the exit code or the error message.
fn exit_code_of(text: &str, exact_values: bool) -> Result<u8, String> {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("h"), text).unwrap();
    check_file(&Options { exact_values, ..default_options(folder.path().join("h")) }).map_err(|error| error.0)
}

fn notes(shorthand: &str) -> String {
    let (recorder, _) = read_operations(json_lines(shorthand).as_bytes(), None).unwrap();
    initial::finish_history(recorder, &[], ReadOptions::default()).unwrap().1.concat()
}

#[test]
fn a_number_and_its_digits_are_one_value_with_a_note_or_two_with_a_flag() {
    let single = "0 invoke write 71\n 0 ok write\n 1 invoke read\n 1 ok read \"71\"";
    assert_eq!([false, true].map(|exact| exit_code_of(&json_lines(single), exact)), [Ok(0), Ok(FAILS)]);
    assert!(notes(single).contains("71 and \"71\", were treated as one value"));
    assert_eq!(notes(&single.replace("write 71", "write \"71\"")), "");

    let text = "{:process 0 :type :ok :value [[:append 1 4]]} {:process 1 :type :ok :value [[:r 1 [\"4\"]]]}";
    let (json, code) = check_with_flags(text, "--json").unwrap();
    assert!(code == 0 && json.contains("were treated as one value"), "{json}");
    assert_eq!(check_with_flags(text, "--exact-values").unwrap().1, FAILS);
    assert!(!check_with_flags(&text.replace("1 4", "1 \"4\""), "").unwrap().0.contains("one value"));
}

#[test]
fn a_history_that_tests_nothing_does_not_pass() {
    for shorthand in ["0 invoke write 1\n 0 fail write", "0 invoke read\n 0 info read", "0 invoke acquire"] {
        assert!(
            exit_code_of(&json_lines(shorthand), false).unwrap_err().starts_with("No operation succeeded"),
            "{shorthand}"
        );
    }
    let failed = "{:process 0 :type :fail :value [[:append 1 4]]} {:process 1 :type :info :value [[:r 1 nil]]}";
    assert!(exit_code_of(failed, false).unwrap_err().starts_with("No transaction succeeded"));
    assert!(notes("0 invoke write 1\n 0 ok write\n 0 invoke read\n 0 fail read").starts_with("No read succeeded"));
    assert!(check_with_flags(&failed.replace("fail", "ok"), "").unwrap().0.contains("No read succeeded"));
}

#[test]
fn a_run_without_operations_is_reported_as_empty() {
    let folder = tempfile::tempdir().unwrap();
    let error_message = || check_file(&default_options(folder.path().to_owned())).unwrap_err().0;
    std::fs::write(folder.path().join("history.edn"), "").unwrap();
    assert!(error_message().contains("recorded no operation"), "{}", error_message());
    std::fs::write(folder.path().join("jepsen.log"), "WARN [main] jepsen.core: Test crashed!\n").unwrap();
    assert!(error_message().contains("recorded no operation"), "{}", error_message());
}

#[test]
fn an_unsupported_workload_is_named_even_after_another_error() {
    let read = |value: &str| {
        format!("{{:process 0 :type :invoke :f :read}} {{:process 0 :type :ok :f :read :value {value}}}\n")
    };
    let invoke = |function: &str, value: &str| format!("{{:process 1 :type :invoke :f :{function} :value {value}}}");
    let cases = [
        (read("{:ann 40}") + &invoke("transfer", "{:amount 7}"), "bank workload"),
        (read("#{1 2}") + &invoke("add", "3"), "set or counter workload"),
        (read("[]") + &invoke("broadcast", "3"), "broadcast workload"),
        (invoke("assign", "[1]"), "Kafka workload"),
        (invoke("txn", "[[:send 1 2] [:poll]]"), "Kafka workload"),
        (read("{:ann 40}") + &invoke("write", "3"), "line 1: has an object"),
    ];
    for (text, expected_text) in cases {
        let error = read_history(&text).unwrap_err();
        assert!(error.contains(expected_text), "{error}");
    }
}

#[test]
fn the_report_says_where_it_is_stricter_than_elle() {
    let (output, _) = check_with_flags("{:process 1 :type :ok :value [[:append 0 6] [:r 0 nil]]}", "").unwrap();
    assert!(output.contains("Elle allows an internal inconsistency at read committed"), "{output}");
}

#[test]
fn a_value_is_called_unwritten_only_if_no_operation_writes_it() {
    let mut rng = Rng(1);
    let mut unwritten_count = 0;
    let mut later_write_count = 0;
    for _ in 0..2_000 {
        let [put, get] = [["write", "read"], ["enqueue", "dequeue"]][usize::from(rng.below(3) == 0)];
        let operation = |process| {
            let is_write = rng.below(2) == 0;
            let value = 1 + rng.below(4);
            let end = ["ok", "ok", "ok", "fail", "info"][rng.below(5)];
            if is_write {
                format!("{process} invoke {put} {value}\n{process} {end} {put}\n")
            } else {
                format!("{process} invoke {get}\n{process} ok {get} {value}\n")
            }
        };
        let shorthand: String = (0..5).map(operation).collect();
        let (history, report) = read_and_check(&json_lines(&shorthand), Level::Linearizable);
        let Verdict::Fails(witness) = &report.verdicts[0].1 else { continue };
        let output = report::render_text("h", &history, &report);
        let answer = report::describe_op(&history, &history.ops()[witness.failing_op.unwrap() as usize]);
        let is_written = shorthand.contains(&answer.replace(get, put));
        assert!(!(output.contains("No operation wrote") && is_written), "{shorthand}{output}");
        assert!(is_written || !output.contains("which began later"), "{shorthand}{output}");
        unwritten_count += u32::from(output.contains("No operation wrote"));
        later_write_count += u32::from(output.contains("which began later"));
    }
    assert!(unwritten_count > 50 && later_write_count > 20, "{unwritten_count} {later_write_count}");
}
