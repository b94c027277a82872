//! One history, however it is written, is one history.

use std::io::Write as _;

use super::*;
use ::check::history::{Answer, Call, Datum, End, Op, Value};

/// What a history comes to, and what is said besides.
fn told(text: &str, pairs: Option<Pairs>, initial: &[&str]) -> Result<(bool, String), String> {
    let (recorder, assumed) = operations(text.as_bytes(), pairs).map_err(|problem| problem.to_string())?;
    let initial: Vec<First> = initial.iter().map(|first| first.parse().unwrap()).collect();
    let (history, _) = first::history(recorder, &initial, Reading::default()).map_err(|problem| problem.to_string())?;
    let report = ::check::history::judge(&history, &[Level::Linearizable], Judging::default()).unwrap();
    let hint = first::hint(&history, &report).unwrap_or_default();
    let words = format!("{}{}\n{hint}", report::words("h", &history, &report), assumed.join("\n"));
    Ok((report.verdicts[0].1 == Verdict::Holds, words))
}

fn holds(text: &str) -> bool {
    told(text, None, &[]).unwrap_or_else(|problem| panic!("{problem}\n{text}")).0
}

#[test]
fn what_is_not_needed_is_read_over() {
    let history = r#"
        ; A remark, and a tag before the list.
        #jepsen.history.DenseHistory [
        #jepsen.history.Op{:process 0, :type :invoke, :f :write, :value 3, :time 1200, :index 0}
        {:process :nemesis, :type :info, :f :cut, :value {"n1" #{"n2" "n3"}}, :at #inst "2026-01-01T00:00:00Z"}
        {:process :nemesis, :type :info, :f :bump, :value 1/2, :offsets {"n1" 0.25, "n2" -1.5e-3M}, :max ##Inf}
        #_{:process 7, :type :invoke, :f :read, :value nil} #_ #_ 1 {:process 7}
        ^{:line 4} {:process 0, :type :info, :f :write, :value [:lost #{}], :chars [\{ \newline \"],
         :exception #object[java.net.SocketTimeoutException 0x1f "read \b timed } out"], :old #<Error "}">}
        #:op{:process 1, :type :invoke, :f :read, :quote 'one} {:process :nemesis, :f 'two, :type :info}
        {:op/process 1, :op/type :ok, :register/f :register/read, :other/value 9, :value 3N, :time -1}]"#;
    assert!(holds(history));
    assert!(!holds(&history.replace("3N", "4")));
}

#[test]
fn what_testers_write_by_hand_is_read() {
    let (write, read) = (
        r#"{"process": 0, "type": "invoke", "f": "write", "value": 1}"#,
        r#"{"process": 1, "type": "invoke", "f": "read"}{"process": 1, "type": "ok", "f": "read", "value": 1}"#,
    );
    for text in [
        format!("{write}\n{}{read}", write.replace("invoke", "OK")),
        format!("[{write},\n {}, {read},]", write.replace("invoke", "info")),
        format!("# by a script\n{write} // starts\n{}", read.replace("\"ok\"", "\":ok\"").replace("\"f\"", "'F'")),
        format!("{write}{}", read.replace("1,", "\"1\",").replace("\"value\": 1", "\"value\": 1.0, \"load\": NaN")),
        format!("```json\n[{write}, {}]\n```\n", write.replace("invoke", " ok ")),
        format!("{{\"seed\": [1], \"history\": [{write}, {read}], \"valid\": {{\"x\": 1}}}}"),
        format!("{write}{}", read.replace("1}", "\"1\"}").replace("\"ok\", \"f\": \"read\"", "\"ok\"")),
        format!("{write}{{\"process\": 0, \"type\": \"info\", \"f\": \"retry\", \"value\": \"no answer\"}}{read}"),
        format!("{{\"level\": \"info\", \"type\": \"log\"}}{write}{read}"),
        "{'process': 7, 'type': 'invoke', 'f': 'write', 'value': None, 'why': 'it\\'s {'}".to_owned() + write + read,
        "{process: 0, type: 'invoke', f: 'write', value: 1} {process: 0, type: 'ok'}".to_owned(),
    ] {
        assert!(holds(&text), "{text}");
        assert!(history(&text).unwrap().ops().iter().all(|op| op.line > 0));
    }
}

#[test]
fn a_name_that_is_nearly_one_that_is_missing_is_no_other_field() {
    for (name, is_refused) in [
        ("vaule", true),
        ("valu", true),
        ("values", true),
        ("VALVE", true),
        ("kye", true),
        ("index", false),
        ("val", false),
        ("node", false),
        ("v", false),
    ] {
        let text = format!(r#"{{"process": 0, "type": "invoke", "f": "write", "{name}": 1}}"#);
        assert_eq!(history(&text).is_err(), is_refused, "{name}");
        let text = text.replace("\"f\"", "\"value\": 1, \"key\": 1, \"f\"");
        assert!(history(&text).is_ok(), "{name}");
    }
}

#[test]
fn the_order_of_the_lines_decides_and_never_the_time() {
    let text = r#"{"process": 0, "type": "invoke", "f": "write", "value": 1, "time": 10}
                  {"process": 0, "type": "ok", "f": "write", "value": 1, "time": 30}
                  {"process": 1, "type": "invoke", "f": "read", "time": 20}
                  {"process": 1, "type": "ok", "f": "read", "value": null, "time": "later"}"#;
    assert!(!holds(text));
}

#[test]
fn a_client_that_goes_on_after_an_unknown_end_is_another_process() {
    let text = lines(
        "0 invoke write 1\n 0 info write\n 0 invoke read\n 0 ok read\n 0 invoke write 2\n 0 info write\n \
         0 invoke read\n 0 ok read 1",
    );
    let (holds, words) = told(&text, None, &[]).unwrap();
    assert!(holds && words.contains("of 3 processes") && words.contains("new processes from there: C0 (2)"), "{words}");
    // An answer after all is one too many.
    let late = lines("0 invoke write 1\n 0 info write\n 0 ok write");
    assert!(told(&late, None, &[]).unwrap_err().contains("that was never invoked"));
}

#[test]
fn logs_have_events_between_other_lines() {
    let log = "2026-01-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t5\n\
               2026-01-01 10:00:00,130{GMT}\tWARN\t[main] {:process 9, :type :ok, :f :read} took 3 ok, and {\n\
               2026-01-01 10:00:00,131{GMT}\tINFO\t[jepsen nemesis] jepsen.util: :nemesis\t:info\t:start\t#{1}\n\
               0   :ok   :write   5\n\
               java.net.SocketTimeoutException: Read timed out\n\
               INFO  jepsen.util - 1\t:invoke\t:cas\t[9 6]\nINFO  jepsen.util - 1\t:fail\t:cas\t[9 6]\t:not-there\n\
               INFO  jepsen.util - 2\t:invoke\t:read\tnil\nINFO  jepsen.util - 2\t:fail\t:read\t:timed-out\n\
               1\t:invoke\t:read\tnil\n1\t:ok\t:read\t5\n";
    assert!(holds(log));
    assert_eq!(history(log).unwrap().ops().len(), 4);
    assert!(!holds(&log.replace(":ok\t:read\t5", ":ok\t:read\t6")));
    for other in [log.replace('\n', "\r"), log.replace('\n', "\r\n"), log.replace(['\t', ' '], "\u{a0}")] {
        assert_eq!(history(&other).unwrap().ops().len(), 4);
    }
    let maps = "started\n10:00 {\"process\": 0, \"type\": \"invoke\", \"f\": \"read\"}\n\
                10:01 {\"process\": 0, \"type\": \"ok\", \"f\": \"read\", \"value\": 4}\n{}\n";
    assert!(!holds(maps));
}

const KEYED: &str = "{:process 0, :type :invoke, :f :write, :value [10 1]}\n{:process 0, :type :ok, :f :write, :value [10 1]}\n\
                     {:process 1, :type :invoke, :f :cas, :value [10 [1 2]]}\n{:process 1, :type :ok, :f :cas, :value [10 [1 2]]}\n\
                     {:process 2, :type :invoke, :f :read, :value #jepsen.independent.Tuple[11 nil]}\n\
                     {:process 2, :type :ok, :f :read, :value [11 nil]}\n";

#[test]
fn pairs_of_keys_and_values_are_split_where_all_operations_have_them() {
    let stale = format!(
        "{KEYED}{{:process 0, :type :invoke, :f :read, :value [10 nil]}}{{:process 0 :type :ok :f :read :value [10 1]}}"
    );
    let (holds, words) = told(&stale, None, &[]).unwrap();
    assert!(!holds && words.contains("on 2 keys") && words.contains("`--pairs whole`"), "{words}");
    assert!(told(KEYED, None, &[]).unwrap().0);
    let (_, words) = told(KEYED, Some(Pairs::Whole), &[]).unwrap();
    assert!(words.contains("on 1 key") && !words.contains("--pairs"), "{words}");
    let mixed = format!("{KEYED}{{:process 0, :type :invoke, :f :write, :value 4}}");
    assert!(told(&mixed, None, &[]).unwrap_err().contains("line 7: the value is no [key value]"));
}

#[test]
fn a_register_may_hold_pairs_and_what_was_assumed_is_said() {
    let write = lines("0 invoke write [10, 1]\n 0 ok write [10, 1]");
    let (holds, words) = told(&format!("{write}{}", lines("1 invoke read\n 1 ok read [10, 1]")), None, &[]).unwrap();
    assert!(holds && words.contains("on 1 key") && words.contains("was taken for one value"), "{words}");
    let (_, words) = told(&format!("{write}{}", lines("1 invoke write 4")), None, &[]).unwrap();
    assert!(!words.contains("taken for"), "{words}");
    // A compare-and-set has a pair anyway.
    let (_, words) = told(&lines("0 invoke cas [1, 2]\n 0 ok cas false\n 0 invoke read"), None, &[]).unwrap();
    assert!(!words.contains("taken for"), "{words}");
}

#[test]
fn what_was_there_at_first_can_be_said_and_is_thought_of() {
    let lamps = r#"{"process": 0, "type": "invoke", "f": "read", "key": "lamps"}
                   {"process": 0, "type": "ok", "f": "read", "value": 0}
                   {"process": 0, "type": "invoke", "f": "write", "key": "lamps", "value": 7}"#;
    let (holds, words) = told(lamps, None, &[]).unwrap();
    assert!(!holds && words.contains("`--initial 0`"), "{words}");
    for first in ["0", "lamps=0", "\"lamps\"=0"] {
        assert!(told(lamps, None, &[first]).unwrap().0, "{first}");
    }
    assert!(!told(lamps, None, &["0", "lamps=1"]).unwrap().0);
    assert!(told(lamps, None, &["fans=1"]).unwrap_err().contains("no operation is on the key \"fans\""));
    let two = format!(
        "{lamps}\n{}",
        lamps.replace("lamps", "7").replace(" 0", " 1").replace("\"value\": 1", "\"value\": null")
    );
    assert!(told(&two, None, &[]).unwrap().1.contains("`--initial lamps=0`"));
    // A write that was told as failed is another cause.
    let failed = lines("0 invoke write 3\n 0 fail write\n 1 invoke read\n 1 ok read 3");
    assert!(!told(&failed, None, &[]).unwrap().1.contains("--initial"));
    // What was there at first can't be found after a write has returned.
    let late = lines("0 invoke write 3\n 0 ok write 3\n 1 invoke read\n 1 ok read 4");
    assert!(!told(&late, None, &[]).unwrap().1.contains("--initial"));
}

#[test]
fn locks_and_queues_can_start_with_something_too() {
    let lock = lines("1 invoke release\n 1 ok release\n 0 invoke acquire\n 0 ok acquire");
    assert!(!told(&lock, None, &[]).unwrap().0);
    assert!(told(&lock, None, &["1"]).unwrap().0);
    assert!(!told(&lock, None, &["0"]).unwrap().0);
    let queue = lines(
        "1 invoke dequeue\n 1 ok dequeue 5\n 1 invoke dequeue\n 1 ok dequeue 6\n 1 invoke dequeue\n 1 ok dequeue",
    );
    assert!(told(&queue, None, &["[5 6]"]).unwrap().0);
    assert!(!told(&queue, None, &["[6 5]"]).unwrap().0);
    assert!(told(&queue, None, &["5"]).unwrap_err().contains("a queue starts with a list"));
}

/// A file in a folder of its own.
fn read_file(name: &str, bytes: &[u8]) -> Result<usize, String> {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join(name), bytes).unwrap();
    let file = input::find_history(folder.path()).map_err(|problem| problem.to_string())?;
    corpus::keep(bytes);
    match input::read_history(&file, Reading::default()).map_err(|problem| problem.0)? {
        Recorded::Operations(recorder, _) => Ok(recorder.finish().ops().len()),
        Recorded::Transactions(_) => Err("has transactions".to_owned()),
    }
}

#[test]
fn a_file_may_be_packed_or_in_another_encoding() {
    let text = lines("0 invoke write \"é\"\n 0 ok write\n 0 invoke read");
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packed.write_all(text.as_bytes()).unwrap();
    assert_eq!(read_file("history.edn.gz", &packed.finish().unwrap()), Ok(2));
    let units = |text: &str| text.encode_utf16().collect::<Vec<_>>();
    let little = |text: &str| units(text).into_iter().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let big = |text: &str| units(text).into_iter().flat_map(u16::to_be_bytes).collect::<Vec<_>>();
    let marked = format!("\u{feff}{text}");
    for bytes in [little(&text), little(&marked), big(&text), big(&marked), marked.replace('\n', "\r\n").into_bytes()] {
        assert_eq!(read_file("history.jsonl", &bytes), Ok(2));
    }
    let latin: Vec<u8> = text.chars().map(|c| u8::try_from(u32::from(c)).unwrap()).collect();
    assert!(read_file("history.jsonl", &latin).unwrap_err().contains("no UTF-8"));
    assert!(read_file("history.edn", b"PK\x03\x04...").unwrap_err().contains("zip"));
}

#[test]
fn of_a_folder_the_best_file_is_read() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name);
    assert!(input::find_history(folder.path()).unwrap_err().to_string().contains("history.edn, "));
    std::fs::create_dir(path("latest")).unwrap();
    std::fs::write(path("latest/jepsen.log"), "x").unwrap();
    assert_eq!(input::find_history(folder.path()), Ok(path("latest/jepsen.log")));
    std::fs::write(path("jepsen.log"), "x").unwrap();
    std::fs::write(path("history.txt"), "x").unwrap();
    std::fs::write(path("history.edn"), "").unwrap();
    assert_eq!(input::find_history(folder.path()), Ok(path("history.txt")));
}

#[test]
fn what_is_too_long_or_too_deep_is_refused() {
    let open = format!("{{\"process\": 0, \"error\": \"{}", "x".repeat(40 << 20));
    assert!(history(&open).unwrap_err().contains("line 1: what begins here is longer than 16 MiB"));
    assert!(
        history(&format!("\n{{:process {}", "[".repeat(1 << 20)))
            .unwrap_err()
            .contains("line 2: is no event: it has more than 100")
    );
    let discards = "#_".repeat(1 << 20);
    assert!(history(&discards).is_err());
}

/// A random history of a register, from a seed.
fn random(seed: u64) -> Vec<(u32, &'static str, &'static str, String)> {
    let mut word = seed;
    let mut next = |end: u64| {
        word = word.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (word >> 33) % end
    };
    let mut open: Vec<Option<(&str, String)>> = vec![None; 3];
    let mut events = Vec::new();
    for _ in 0..12 {
        let process = usize::try_from(next(3)).unwrap();
        let event = match open[process].take() {
            None => {
                let (f, value) = match next(3) {
                    0 => ("write", next(3).to_string()),
                    1 => ("cas", format!("[{} {}]", next(3), next(3))),
                    _ => ("read", "nil".to_owned()),
                };
                open[process] = Some((f, value.clone()));
                ("invoke", f, value)
            }
            Some((f, value)) => {
                let found = if f == "read" && next(4) > 0 { next(3).to_string() } else { value };
                (["ok", "ok", "ok", "fail"][usize::try_from(next(4)).unwrap()], f, found)
            }
        };
        events.push((u32::try_from(process).unwrap(), event.0, event.1, event.2));
    }
    events
}

#[test]
fn whatever_is_written_in_one_format_and_read_in_another_gives_the_same_verdict() {
    type Line = fn(u32, &str, &str, &str) -> String;
    let edn: Line = |p, kind, f, value| format!("{{:process {p}, :type :{kind}, :f :{f}, :value {value}}}\n");
    let tagged: Line = |p, kind, f, value| {
        format!("#jepsen.history.Op{{:index 1, :time -1,\n  :type :{kind}\n  :value {value} :f :{f}, :process {p}}}")
    };
    let json: Line = |p, kind, f, value| {
        let value = value.replace("nil", "null").replace(' ', ", ");
        format!("{{\"process\":{p},\"type\":\"{kind}\",\"f\":\"{f}\",\"value\":{value}}}\n")
    };
    let pretty: Line = |p, kind, f, value| {
        let value = value.replace("nil", "null").replace(' ', ",\n ");
        format!("{{\n  \"f\" : \"{f}\",\n  \"process\" : {p},\n  \"type\" : \"{kind}\",\n  \"value\" : {value}\n}},")
    };
    let log: Line = |p, kind, f, value| format!("INFO  jepsen.util - {p}\t:{kind}\t:{f}\t{value}\n");
    let keyed: Line = |p, kind, f, value| format!("{{:process {p}, :type :{kind}, :f :{f}, :value [5 {value}]}}\n");
    let formats =
        [(edn, "", ""), (tagged, "[", "]"), (json, "", ""), (pretty, "[", "]"), (log, "", ""), (keyed, "(", ")")];
    let mut tally = [0, 0];
    for seed in 0..2_000 {
        let events = random(seed);
        let ops = |(line, start, end): (Line, &str, &str)| {
            let text: String = events.iter().map(|(p, kind, f, value)| line(*p, kind, f, value)).collect();
            let text = format!("{start}{text}{end}");
            let history = history(&text).unwrap_or_else(|problem| panic!("{problem}\n{text}"));
            let ops: Vec<_> = history.ops().iter().map(|op| summary(&history, op)).collect();
            (told(&text, None, &[]).map(|(holds, _)| holds), ops)
        };
        let first = ops(formats[0]);
        for format in &formats[1..] {
            assert_eq!(ops(*format), first, "seed {seed}");
        }
        match first.0 {
            Ok(holds) => tally[usize::from(holds)] += 1,
            Err(problem) => assert!(problem.starts_with("No operation succeeded"), "{problem}"),
        }
    }
    assert!(tally.iter().all(|&count| count > 200), "{tally:?} is no test");
}

/// An operation without its key and its line.
fn summary(history: &History, op: &Op) -> String {
    let value = |value: Value| history.value(value).clone();
    let call = match op.call {
        Call::Write(written) => vec![value(written)],
        Call::Cas { from, to } => vec![value(from), value(to)],
        _ => Vec::new(),
    };
    let found = match op.end {
        End::Ok(Answer::Found(found)) => value(found),
        _ => Datum::Nil,
    };
    format!("{} {call:?} {found} {} {}", op.process, op.end == End::Failed, op.ended.is_some())
}
