//! What `cutset` prints, where it ends up, and what the shell is told.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

/// Three servers of which one leads after a second, with a claim that is true and one about a moment to be filled in.
const LAB: &str = r#"
id = "alone"
title = "Three servers"
caption = "They elect a leader."
protocol = "raft"
nodes = ["A", "B", "C"]
seed = 7
until = "2s"
poster = "1s"

[[claim]]
at = "1s"
that = { leaders = 1 }

[[claim]]
at = "2s"
that = { leaders = LEADERS }
"#;

fn lab(name: &str, leaders: u32) -> PathBuf {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, LAB.replace("LEADERS", &leaders.to_string())).expect("the test folder is ours");
    path
}

fn cutset(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_cutset"));
    command.args(args);
    command
}

fn run(args: &[&str]) -> (Option<i32>, String, String) {
    let Output { status, stdout, stderr } = cutset(args).output().expect("it can be run");
    let text = |bytes| String::from_utf8(bytes).expect("it prints text");
    (status.code(), text(stdout), text(stderr))
}

#[test]
fn run_says_whether_the_claims_hold_if_it_is_asked() {
    let (right, wrong) = (lab("right.toml", 1), lab("wrong.toml", 2));
    let (right, wrong) = (right.to_str().unwrap(), wrong.to_str().unwrap());
    let (code, plain, _) = run(&["run", wrong]);
    assert_eq!(code, Some(0), "nobody asked");
    assert!(plain.lines().last().unwrap().starts_with("trace hash "), "{plain}");
    let (code, told, _) = run(&["run", right, "--claims"]);
    assert_eq!(code, Some(0), "{told}");
    assert!(told.ends_with("\n3 claims replayed, 0 false\n"), "{told}");
    let (code, told, problem) = run(&["run", wrong, "--claims"]);
    assert_eq!(code, Some(1), "{told}");
    assert!(told.starts_with(&plain), "what was said without the flag is still said");
    assert!(told.contains("wrong.toml:17: lab alone: claimed at 2000 ms: 2 leaders at this moment; found: "), "{told}");
    assert_eq!(problem, "lab alone claims what does not happen\n");
    let (code, json, _) = run(&["run", wrong, "--claims", "--json"]);
    let json: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!((code, &json["claims"]["failed"][0]["line"]), (Some(1), &17.into()));
}

/// As `cutset … | head -0`: the reader has gone before anything is written.
#[cfg(unix)]
#[test]
fn every_command_ends_quietly_when_nobody_reads_on() {
    let right = lab("unread.toml", 1);
    let right = right.to_str().unwrap();
    let history = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("unread.jsonl");
    fs::write(&history, "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read}").unwrap();
    for args in [
        &["run", right][..],
        &["run", right, "--json"],
        &["run", right, "--claims"],
        &["poster", right],
        &["hunt", right, "--seeds", "0..1", "--for", "1s"],
        &["check", history.to_str().unwrap()],
    ] {
        let (reader, writer) = std::io::pipe().expect("there are pipes");
        drop(reader);
        let mut command = cutset(args);
        let child = command.stdout(writer).stderr(Stdio::piped()).spawn().expect("it can be run");
        drop(command);
        let Output { status, stderr, .. } = child.wait_with_output().expect("it ends");
        assert_eq!(String::from_utf8_lossy(&stderr), "", "{args:?}");
        assert_eq!(status.code(), Some(141), "{args:?}: as a shell sees a program that SIGPIPE has ended");
    }
}

#[test]
fn a_name_that_nothing_has_is_answered_with_the_nearest() {
    let right = lab("names.toml", 1);
    let right = right.to_str().unwrap();
    for (args, told) in [
        (
            &["hunt", right, "--promise", "Electon safety"][..],
            "makes no promise `Electon safety`; did you mean `Election safety`?",
        ),
        (&["hunt", right, "--promise", "Reads after the last fault"], "is only judged with --live"),
        (&["hunt", right, "--kinds", "crash,isolat"], "there is no kind of fault `isolat`; did you mean `isolate`?"),
        (&["check", "-", "--consistency", "sequental"], "did you mean `sequential`?"),
        (&["check", "-", "--model", "registr"], "did you mean `register`?"),
        (&["run", right, "--claim"], "'--claims'"),
    ] {
        let (code, _, problem) = run(args);
        assert_ne!(code, Some(0), "{args:?}");
        assert!(problem.contains(told), "{args:?}: {problem}");
    }
}
