//! Tests `cutset check` from a history's text to its report. This file has the helpers and the basic cases.

use std::path::PathBuf;

use check::history::{History, Level, Limits, ModelKind, Options as Judging, Recorder, Report, Verdict};
use history_formats::{First, Pairs, Reading, first, report};

use super::exit_code::{FAILS, UNKNOWN};
use super::options::Consistency;
use super::*;

mod corpus;
mod formats;
mod page;
mod transactions;
mod truth;

/// Reads a history of single operations.
fn operations(input: &[u8], pairs: Option<Pairs>) -> Result<(Recorder, Vec<String>), CliError> {
    corpus::keep(input);
    match history_formats::read(input, Reading { pairs, is_exact: false })? {
        Recorded::Operations(recorder, assumed) => Ok((recorder, assumed)),
        Recorded::Transactions(_) => Err(CliError("has transactions".to_owned())),
    }
}

/// Lines of a history, briefly: `0 invoke write 1`, with a value in JSON if there is one.
fn lines(brief: &str) -> String {
    let line = |line: &str| {
        let mut words = line.split_whitespace();
        let mut next = || words.next().unwrap();
        let (process, kind, f) = (next(), next(), next());
        let value: String = words.collect::<Vec<_>>().join(" ");
        let value = if value.is_empty() { "null" } else { &value };
        format!("{{\"process\":{process},\"type\":\"{kind}\",\"f\":\"{f}\",\"value\":{value}}}\n")
    };
    brief.lines().map(str::trim).filter(|text| !text.is_empty()).map(line).collect()
}

fn history(text: &str) -> Result<History, String> {
    let (recorder, _) = operations(text.as_bytes(), None).map_err(|problem| problem.to_string())?;
    Ok(recorder.finish())
}

fn judged(text: &str, level: Level) -> (History, Report) {
    let history = history(text).unwrap();
    let report = ::check::history::judge(&history, &[level], Judging::default()).unwrap();
    (history, report)
}

/// What a history that is not linearizable is told to be.
fn why(brief: &str) -> String {
    let (history, report) = judged(&lines(brief), Level::Linearizable);
    let words = report::words("h", &history, &report);
    let line = words.lines().nth(1).unwrap();
    line.strip_prefix("It is not linearizable: ").unwrap_or(line).to_owned()
}

#[test]
fn each_failure_is_told_in_one_sentence() {
    let cases = [
        ("C1 read 7, which nobody had written.", "1 invoke read\n 1 ok read 7"),
        ("C1 read 1 before C0's write of 1 began.", "1 invoke read\n 1 ok read 1\n 0 invoke write 1\n 0 ok write 1"),
        (
            "C2 read 3 after C1's write of 4 had returned.",
            "0 invoke write 3\n 0 ok write\n 1 invoke write 4\n 1 ok write\n 2 invoke read\n 2 ok read 3",
        ),
        (
            "C1 read nothing after C0's write of 4 had returned.",
            "0 invoke write 4\n 0 ok write\n 1 invoke read\n 1 ok read",
        ),
        (
            "C2 read 3 after C1 read 4, the newer value.",
            "0 invoke write 3\n 0 ok write\n 3 invoke write 4\n 1 invoke read\n 1 ok read 4\n 2 invoke read\n 2 ok read 3\n 3 ok write",
        ),
        (
            // Whatever was there before the last write: the values come again and again.
            "C2 read 3 after C1's write of 4 had returned.",
            "0 invoke write 3\n 0 ok write\n 0 invoke write 4\n 0 ok write\n 0 invoke write 3\n 0 ok write\n \
             0 invoke read\n 0 ok read 3\n 0 invoke write 5\n 0 ok write\n 0 invoke write 3\n 0 ok write\n \
             1 invoke write 4\n 1 ok write\n 2 invoke read\n 2 ok read 3",
        ),
        ("C1 acquired the lock while C0 held it.", "0 invoke acquire\n 0 ok acquire\n 1 invoke acquire\n 1 ok acquire"),
        ("C1 released the lock without holding it.", "1 invoke release\n 1 ok release"),
        ("C1 took 7 out of the queue, which nobody had put in.", "1 invoke dequeue\n 1 ok dequeue 7"),
        (
            "C2 took 7 out of the queue, which C1 had taken out already.",
            "0 invoke enqueue 7\n 0 ok enqueue\n 1 invoke dequeue\n 1 ok dequeue 7\n 2 invoke dequeue\n 2 ok dequeue 7",
        ),
        (
            "C0 found the queue empty after C0's enqueue of 7 had returned, before anybody could have taken that out.",
            "0 invoke enqueue 7\n 0 ok enqueue\n 0 invoke dequeue\n 0 ok dequeue",
        ),
    ];
    for (sentence, brief) in cases {
        assert_eq!(why(brief), sentence);
    }
}

#[test]
fn what_may_or_may_not_have_happened_explains_what_was_seen() {
    let holds = [
        "0 invoke write 1\n 0 info write 1\n 1 invoke read\n 1 ok read 1",
        "0 invoke write 1\n 0 info write 1\n 1 invoke read\n 1 ok read",
        "0 invoke write 1\n 0 fail write 1\n 1 invoke read\n 1 ok read",
        "0 invoke write 1\n 0 ok write 1\n 1 invoke cas [2, 3]\n 1 ok cas false\n 1 invoke cas [1, 3]\n 1 ok cas true",
        "0 invoke append \"a\"\n 0 ok append\n 0 invoke append \"b\"\n 0 ok append\n 0 invoke get\n 0 ok get \"ab\"",
    ];
    for brief in holds {
        assert_eq!(why(brief), "It is linearizable.", "{brief}");
    }
    assert_eq!(
        why("0 invoke write 1\n 0 fail write 1\n 1 invoke read\n 1 ok read 1"),
        "C1 read 1 although C0's write of 1 was reported as failed."
    );
}

#[test]
fn a_line_that_is_wrong_is_told_with_its_number_and_what_was_expected() {
    let good = lines("0 invoke write 1");
    let cases = [
        ("nonsense", "is no event: there is `nonsense`"),
        ("{\"process\":0,\"type\":\"done\",\"f\":\"write\"}", "expected invoke, ok, fail or info"),
        ("{\"process\":0,\"type\":\"ok\",\"f\":\"jump\"}", "expected read, write, cas, "),
        ("{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"vaule\":1}", "unknown field `vaule`"),
        ("{\"process\":1,\"type\":\"invoke\",\"f\":\"write\",\"value\":1.5}", "expected a whole number"),
        ("{\"process\":1,\"type\":\"invoke\",\"f\":\"write\",\"value\":{}}", "has an object"),
        ("{\"process\":-1,\"type\":\"ok\",\"f\":\"write\"}", "expected a whole number or a name"),
        ("{\"process\":1,\"type\":\"ok\",\"f\":\"write\"}", "put its `invoke` line before"),
        ("{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":2}", "another operation than it invoked in line 1"),
        ("{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}", "before its operation of line 1 ended"),
        ("{\"process\":1,\"type\":\"invoke\",\"f\":\"cas\",\"value\":3}", "needs the value [expected, new]"),
        ("{\"process\":1,\"type\":\"invoke\",\"f\":\"enqueue\"}", "a value is needed here"),
    ];
    for (line, part) in cases {
        let problem = history(&format!("{good}{line}\n")).unwrap_err();
        assert!(problem.starts_with("line 2: ") && problem.contains(part), "{problem}");
    }
    let crashed = lines("0 invoke acquire\n 0 info acquire\n 0 invoke acquire");
    assert!(history(&crashed).unwrap_err().contains("as a new process"));
}

#[test]
fn what_is_no_history_at_all_is_told_with_what_to_do() {
    let event = r#"{"process": 0, "type": "invoke", "f": "read"}"#;
    let over_lines = format!("[\n  {event},\n");
    let cases = [
        ("", "has no event in it"),
        ("\n \r\n", "has no event in it"),
        ("process,type,f\n", "expected something like {\"process\": 0"),
        ("protocol: raft\n", "it is not JSON, EDN or a log"),
        (over_lines.as_str(), "line 1: the list that begins here is never closed"),
        (&event[..20], "line 1: what begins here is cut off"),
        (r#"{"ClientId": 0, "Input": 1, "Call": 5, "Return": 9}"#, "the object in line 1 has `ClientId`, `Input`"),
        ("{:process :nemesis, :type :info, :f :start}", "that a client caused"),
    ];
    for (text, part) in cases {
        let problem = history(text).unwrap_err();
        assert!(problem.contains(part), "{problem}");
    }
    assert!(history(&format!("\u{feff}{event}\r\n")).is_ok(), "a mark at the start and other line ends say nothing");
}

#[test]
fn a_history_of_jepsen_is_read_as_the_same_history_in_json() {
    let json =
        lines("0 invoke write 1\n 1 invoke read\n 0 ok write\n 1 ok read 1\n 1 invoke cas [1, 2]\n 1 ok cas [1, 2]");
    let bare = "{:type :invoke, :f :write, :value 1, :process 0, :index 0}\n\
                {:process :nemesis, :type :info, :f :start, :value \"cut\"}\n\
                {:type :invoke, :f :read, :value nil, :process 1}\n\
                {:type :ok, :f :write, :value 1, :process 0} ; done\n\
                {:type :ok, :f :read, :value 1, :process 1}\n\
                #jepsen.history.Op{:type :invoke, :f :cas, :value [1 2], :process 1, :error [:timeout {:a 1}]}\n\
                {:type :ok, :f :cas, :value [1 2], :process 1}\n";
    let calls = |text: &str| -> Vec<_> {
        history(text).unwrap().ops().iter().map(|op| (op.process, op.call, op.end)).collect()
    };
    assert_eq!(calls(bare), calls(&json));
    assert_eq!(calls(&format!("[{bare}]\n")), calls(&json));
}

#[test]
fn what_is_no_history_in_edn_is_told_with_its_line() {
    let cases = [
        ("{:type :invoke :f :read", "is cut off"),
        ("{:type :invoke :f :read {:type :ok}}", "is the event before that cut off?"),
        ("{:type :invoke :f :read :process}", "a value for each key"),
        ("{:type :invoke :f :write :process 0 :value 1.5}", "has 1.5"),
        ("{:type :invoke :f :write :process 0 :value #{1}}", "has a set"),
        ("{:type :invoke :process 0}", "has no `f`"),
        ("{:type :invoke :f :transfer :process 0 :value {:from 1}}", "a transfer between accounts"),
        (&format!("{{:value {}", "[".repeat(200)), "brackets within each other"),
        ("]", "there is `]`"),
    ];
    for (line, part) in cases {
        let problem = history(line).unwrap_err();
        assert!(problem.starts_with("line 1: ") && problem.contains(part), "{problem}");
    }
}

#[test]
fn whatever_a_line_becomes_reading_it_ends_in_a_history_or_a_problem() {
    let seeds = [
        lines("0 invoke write 1\n 1 invoke cas [1, \"a\"]\n 0 ok write 1\n 1 ok cas false\n 2 invoke append \"xé\""),
        "{:type :invoke, :f :cas, :value [1 2], :process 1, :error [:t {:a 1}]}\n{:process 1 :type :ok :f :cas}".into(),
        "[#_{:a \\{} #x.Op{:process 3 :type :invoke :f :write :value [7 1]}\n{:process 3, :type :ok, :f :write}]"
            .into(),
        "INFO jepsen.util - 0\t:invoke\t:write\t5\nINFO - 0\t:ok\t:write\t5\nx 1 :invoke :read nil".into(),
    ];
    let mut word: u64 = 7;
    let mut next = |end: usize| {
        word = word.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(word >> 33).unwrap() % end
    };
    let mut read = 0;
    for _ in 0..100_000 {
        let mut bytes = seeds[next(4)].as_bytes().to_vec();
        for _ in 0..=next(3) {
            let at = next(bytes.len());
            match next(4) {
                0 => bytes[at] = u8::try_from(next(256)).unwrap(),
                1 if bytes.len() > 1 => drop(bytes.remove(at)),
                2 => bytes.insert(at, b"{}[]\":,0\\\n#_^;"[next(14)]),
                _ => bytes.truncate(at + 1),
            }
        }
        if let Ok((recorder, _)) = operations(&bytes[..], None) {
            let history = recorder.finish();
            read += 1;
            let small = Limits { steps: 10_000, bytes: 1 << 20 };
            let judging = Judging { limits: small, ..Judging::default() };
            if let Ok(report) = ::check::history::judge(&history, &Level::ALL, judging) {
                assert!(report::words("h", &history, &report).starts_with("h: "));
            }
        }
    }
    assert!(read > 1_000, "{read} can be read: that is no test");
}

fn options(history: PathBuf) -> Options {
    Options {
        history,
        model: None,
        consistency: None,
        initial: Vec::new(),
        pairs: None,
        exact_values: false,
        json: false,
        html: None,
        steps: Limits::default().steps,
        memory: 64,
        jobs: Some(2),
    }
}

#[test]
fn the_exit_code_says_whether_it_is_satisfied() {
    let folder = tempfile::tempdir().unwrap();
    let file = |name: &str, text: &str| {
        let path = folder.path().join(name);
        corpus::keep(text.as_bytes());
        std::fs::write(&path, text).unwrap();
        path
    };
    let stale = file(
        "stale",
        &lines("0 invoke write 3\n 0 ok write\n 1 invoke write 4\n 1 ok write\n 2 invoke read\n 2 ok read 3"),
    );
    let fresh = file("fresh", &lines("0 invoke write 3\n 0 ok write\n 2 invoke read\n 2 ok read 3"));
    let mixed = file("mixed", &lines("0 invoke write 3\n 1 invoke acquire"));
    let cas = file("cas", &lines("0 invoke write 3\n 0 ok write\n 0 invoke cas [3, 4]\n 0 ok cas true"));
    assert_eq!(check_file(&options(fresh)), Ok(0));
    assert_eq!(check_file(&options(stale.clone())), Ok(FAILS));
    let strongest = Options { consistency: Some(Consistency::Strongest), ..options(stale.clone()) };
    assert_eq!(check_file(&strongest), Ok(0));
    assert_eq!(check_file(&Options { steps: 0, ..options(cas) }), Ok(UNKNOWN));
    for unreadable in [
        options(mixed),
        options(folder.path().join("none")),
        Options { model: Some(ModelKind::Queue), ..options(stale) },
    ] {
        assert!(check_file(&unreadable).is_err());
    }
}

#[test]
fn json_holds_the_verdict_the_sentence_and_the_window() {
    let text = lines("0 invoke write 3\n 0 ok write\n 1 invoke write 4\n 1 ok write\n 2 invoke read\n 2 ok read 3");
    let (history, report) = judged(&text, Level::Linearizable);
    let json: serde_json::Value = serde_json::from_str(&report::json(&history, &report, &[]).unwrap()).unwrap();
    assert_eq!(json["verdicts"][0]["verdict"], "fails");
    assert_eq!(json["verdicts"][0]["witness"]["window"][2]["what"], "read 3");
    assert_eq!(json["verdicts"][0]["witness"]["stuck"], 5);
    assert_eq!(json["verdicts"][0]["witness"]["cause"], "stale answer or lost operation");
    assert_eq!(json["verdicts"][0]["witness"]["possible"][0], "4");
    assert_eq!(json["model"], "register");
}
