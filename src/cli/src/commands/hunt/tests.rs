use check::hunt::RunChecker;
use sim::Span;
use tempfile::TempDir;

use super::*;

/// Raft with a bug: half of the servers count as a quorum.
const BUGGY_LAB: &str = r#"
    id = "half"
    title = "Four servers"
    caption = "Half of them are enough."
    protocol = "raft"
    nodes = ["A", "B", "C", "D"]
    seed = 7
    until = "5s"
    poster = "1s"
    [[clients]]
    name = "c1"
    write_every = "100ms"
    [raft.rules]
    quorum_of_half = true
"#;

/// Writes a lab into `dir`, and returns the options for a short hunt that saves its result there.
fn prepare_hunt(dir: &TempDir, lab_toml: &str) -> Options {
    let lab = dir.path().join("lab.toml");
    std::fs::write(&lab, lab_toml).unwrap();
    Options {
        lab: lab.display().to_string(),
        seeds: "0..50".parse().unwrap(),
        faults: 20,
        jobs: Some(2),
        length: Span::from_secs(5),
        kinds: Vec::new(),
        promise: Some("Election safety".to_owned()),
        live: None,
        consistency: None,
        attack: false,
        out: Some(result_path(dir)),
    }
}

fn result_path(dir: &TempDir) -> PathBuf {
    dir.path().join("result.toml")
}

fn load_result(dir: &TempDir) -> Lab {
    load_lab(result_path(dir).to_str().unwrap()).unwrap().lab
}

fn correct_lab() -> String {
    BUGGY_LAB.replace("quorum_of_half = true", "quorum_of_half = false")
}

#[test]
fn a_failure_is_saved_as_a_lab_that_breaks_the_same_promise() {
    let dir = TempDir::new().unwrap();
    let error = run(&prepare_hunt(&dir, BUGGY_LAB)).unwrap_err().to_string();
    assert!(error.contains("`cutset run "), "{error}");
    let verdict = RunChecker::default().check(&load_result(&dir).scenario).unwrap();
    assert_eq!(verdict.broken.unwrap().promise, "Election safety");
}

#[test]
fn an_attack_checks_the_promise_that_the_file_declares() {
    let dir = TempDir::new().unwrap();
    let lab_toml = correct_lab() + "[promise]\ntext = 'Nobody leads'\nthat = { leaders = 0 }";
    run(&Options { attack: true, promise: None, ..prepare_hunt(&dir, &lab_toml) }).unwrap_err();
    let saved = load_result(&dir);
    assert_eq!(saved.title, "Nobody leads");
    assert_eq!(saved.scenario.seed, 7, "the lab's own run fails first");
}

#[test]
fn a_correct_lab_passes_and_nothing_is_saved() {
    let dir = TempDir::new().unwrap();
    run(&prepare_hunt(&dir, &correct_lab())).unwrap();
    assert!(!result_path(&dir).exists());
}
