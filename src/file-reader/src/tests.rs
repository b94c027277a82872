use std::cell::RefCell;
use std::fmt::Write as _;

use check::ClientHistory;
use check::history::{Answer, Call, Datum, End};
use labs::decode_run;
use serde_json::json;

use super::*;
use labs::file_report::{Judged, Role, Verdict};

const SCENARIO: &str = include_str!("../example.toml");
const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../page/dropped/example.jsonl");
const STALE: &str = "0 invoke write 3\n0 ok write 3\n1 invoke write 4\n1 ok write 4\n2 invoke read nil\n2 ok read 3\n";

/// All that the page is told of a file.
fn told(name: &str, bytes: impl AsRef<[u8]>, given: Given<'_>) -> Vec<FileReport> {
    let all = RefCell::new(Vec::new());
    let last = as_history(name, bytes.as_ref(), given, &|news| all.borrow_mut().push(news));
    all.borrow_mut().push(last.unwrap_or_else(|| scenario::read(name, bytes.as_ref())));
    all.into_inner()
}

fn last(name: &str, bytes: impl AsRef<[u8]>) -> FileReport {
    told(name, bytes, Given::default()).pop().unwrap()
}

fn judged(text: &str, given: Given<'_>) -> Judged {
    match told("h", text, given).pop() {
        Some(FileReport::Judged(judged)) => *judged,
        other => panic!("{other:?}"),
    }
}

fn problem(name: &str, bytes: impl AsRef<[u8]>) -> String {
    match last(name, bytes) {
        FileReport::Unreadable { problems } => problems.join("\n"),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_scenario_is_the_same_run_however_it_was_saved_and_whatever_its_name() {
    let (lab, _) = course::lab_file::parse("", SCENARIO).unwrap();
    let wide = format!("\u{feff}{SCENARIO}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let block = format!("A lesson.\n\n```lab\n{SCENARIO}```\n\nprotocol = 1\n");
    let fenced = ["toml", ""].map(|language| format!("```{language}\n{SCENARIO}```"));
    let texts = [SCENARIO.to_owned(), SCENARIO.replace('\n', "\r\n"), block].into_iter().chain(fenced);
    for bytes in texts.map(String::into_bytes).chain([wide]) {
        let FileReport::Scenario { code, .. } = last("history.jsonl", bytes) else { panic!("it is no scenario") };
        assert_eq!(decode_run(&code), Ok((lab.scenario.clone(), lab.poster)));
    }
}

#[test]
fn what_is_wrong_with_a_scenario_is_told_with_its_line_in_the_file() {
    let wrong = SCENARIO.replace("seed =", "sede =");
    assert!(problem("a", &wrong).starts_with("a:7: unknown key `sede`"));
    assert!(problem("a", format!("Text.\n```lab\n{wrong}```")).starts_with("a:9: unknown key `sede`"));
    assert!(problem("a", SCENARIO.replace("protocol = \"quorum\"", "")).contains("`protocol` is missing"));
    assert!(problem("a.toml", "").contains("is missing"));
    assert!(problem("a", "").contains("has no event in it"));
}

#[test]
fn a_scenario_may_leave_out_what_only_a_lesson_needs() {
    let short = "protocol = 'raft'\nnodes = ['A', 'B', 'C']\n\n[[at]]\ntime = '1s'\ndo = { crash = 'A' }\n";
    let run = |text: &str| match last("a", text) {
        FileReport::Scenario { code, .. } => decode_run(&code).unwrap().0,
        other => panic!("{other:?}"),
    };
    assert_eq!((run(short).seed, run(short).until), (1, sim::Time(10_000_000)));
    assert_eq!(run(&format!("seed = 7\n{short}")).seed, 7);
    assert!(problem("a", short.replace("= 'A'", "= 'Z'")).starts_with("a:6: "), "lines are those of the file");
    assert!(problem("a", short.replace("time = '1s'", "")).contains("`time` is missing"));
    assert_eq!(run(include_str!("../../page/dropped/example.toml")).nodes.len(), 5);
}

#[test]
fn a_saved_scenario_brings_its_map() {
    let places = |remark: &str| match last("a", format!("{remark}\n{SCENARIO}")) {
        FileReport::Scenario { places, .. } => places,
        other => panic!("{other:?}"),
    };
    assert_eq!(places("# http://a/#lab=playground&run=AA&places=100_700-1100_900-500&ms=5"), "100_700-1100_900-500");
    assert_eq!(places("# http://a/#lab=playground&run=AA&ms=5"), "");
}

#[test]
fn a_scenario_may_have_one_mebibyte_and_no_more() {
    let padded = |length: usize| format!("{SCENARIO}#{}", " ".repeat(length - SCENARIO.len() - 1));
    assert!(matches!(last("a", padded(1 << 20)), FileReport::Scenario { .. }));
    assert!(problem("a", padded((1 << 20) + 1)).contains("more than 1 MiB"));
}

#[test]
fn a_log_that_begins_like_a_scenario_is_a_history() {
    assert!(matches!(last("a", format!("```\n{STALE}```")), FileReport::Judged(_)));
    assert!(matches!(last("a.toml", format!("seed = 4\n{STALE}")), FileReport::Judged(_)));
}

#[test]
fn the_strongest_level_is_told_first_and_then_all_of_them() {
    let news = told("h", STALE, Given::default());
    let [FileReport::Judging { .. }, FileReport::Partly(partly), FileReport::Judged(judged)] = &news[..] else {
        panic!("{news:?}")
    };
    assert_eq!((partly.levels.len(), judged.levels.len()), (1, 8));
    assert_eq!(judged.levels[0].why, "line 5 contradicts lines 1 and 3");
    assert_eq!(judged.levels[1].verdict, Verdict::Holds);
    assert_eq!(judged.bars.iter().filter(|bar| bar.role == Role::Core).count(), 3);
}

#[test]
fn only_what_contradicts_itself_on_a_board_is_put_on_one() {
    assert_eq!(judged(STALE, Given::default()).board.unwrap().lanes[2], ("C2".into(), "C2".into()));
    let long = STALE.replace('3', "123456789");
    let swapped = STALE.replace("write 4", "cas [3 4]");
    for text in [&long, &swapped] {
        assert!(judged(text, Given::default()).board.is_none(), "{text}");
    }
    // A board starts empty: its read of 0 would be wrong for another reason.
    let from_zero = "1 invoke write 4\n1 ok write 4\n2 invoke read nil\n2 ok read 0\n";
    let from_zero = judged(from_zero, Given { initial: "0", ..Given::default() });
    assert!(from_zero.levels[0].verdict == Verdict::Fails && from_zero.board.is_none());
}

#[test]
fn a_long_history_says_how_far_it_is_read_and_is_shown_in_few_marks() {
    let text: String = (0..20_000).map(|n| format!("{0} invoke write {n}\n{0} ok write {n}\n", n % 50)).collect();
    let news = told("h", text, Given::default());
    assert!(news.iter().filter(|news| matches!(news, FileReport::Reading { .. })).count() > 1);
    assert!(serde_json::to_string(&news).unwrap().len() < 50_000);
}

/// The clients' history of the example's run.
fn example() -> String {
    let (lab, _) = course::lab_file::parse("example.toml", SCENARIO).unwrap();
    let mut run = lab.scenario.start().unwrap();
    run.seek(run.end_time());
    let name = |id: sim::ProcessId| (usize::from(id.0) + 1 - lab.scenario.nodes.len()).to_string();
    let history = ClientHistory::of(&run.op_history(), run.cursor_time(), &name).history;
    let plain = |datum: &Datum| match datum {
        Datum::Int(number) => json!(number),
        Datum::Text(text) => json!(text),
        _ => json!(null),
    };
    let mut events = Vec::new();
    for op in history.ops() {
        let (f, asked, told) = match (op.call, op.answer()) {
            (Call::Write(value), _) => ("write", plain(history.value(value)), plain(history.value(value))),
            (_, Some(Answer::Found(value))) => ("read", json!(null), plain(history.value(value))),
            _ => ("read", json!(null), json!(null)),
        };
        let kind = match op.end {
            End::Ok(_) => "ok",
            End::Failed => "fail",
            End::Unknown => "info",
        };
        events.push((op.invoked, op, "invoke", f, asked));
        events.extend(op.ended.map(|ended| (ended, op, kind, f, told)));
    }
    events.sort_by_key(|(at, ..)| at.place);
    events.into_iter().fold(String::new(), |mut text, (at, op, kind, f, value)| {
        let (process, key, time) = (&history.processes()[op.process as usize], history.key(op.key), at.time);
        let line = format!(r#""process": {process}, "type": "{kind}", "f": "{f}", "key": {key}, "value": {value}"#);
        writeln!(text, r#"{{{line}, "time": {time}}}"#).unwrap();
        text
    })
}

#[test]
fn the_example_is_the_history_of_a_run_and_can_be_dragged() {
    let text = example();
    if std::env::var_os("UPDATE_EXAMPLE").is_some() {
        std::fs::write(EXAMPLE, &text).unwrap();
    }
    assert!(std::fs::read_to_string(EXAMPLE).unwrap() == text, "the run has changed: UPDATE_EXAMPLE=1 writes it again");
    assert!(judged(&text, Given::default()).board.is_some());
}
