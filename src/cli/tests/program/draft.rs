//! `cutset prerender --resident`, driven as `cargo xtask serve --watch` drives it.

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::path::Path;
use std::process::{Command, Stdio};

#[test]
fn a_resident_draft_follows_edits_survives_an_error_and_picks_up_the_wasm() {
    let project = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let folder = tempfile::tempdir().unwrap();
    let content = folder.path().join("content");
    let out = folder.path().join("out");
    fs::create_dir_all(content.join("agreement")).unwrap();
    for file in ["course.toml", "home.md", "agreement/leaders.md"] {
        fs::copy(project.join("src/course/tests/fixture").join(file), content.join(file)).unwrap();
    }
    let mut child = Command::new(env!("CARGO_BIN_EXE_cutset"))
        .args(["prerender", "--quick", "--early", ".", "--resident", "--content"])
        .args([&content, Path::new("--out"), &out])
        .current_dir(&project)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut requests = child.stdin.take().unwrap();
    let mut replies = BufReader::new(child.stdout.take().unwrap()).lines();
    // Returns the number of pages that changed, or `None` if the round failed.
    let mut rebuild = || {
        requests.write_all(b"\n").unwrap();
        let changed_count: usize = replies.next().unwrap().unwrap().strip_prefix("written ")?.parse().unwrap();
        (replies.next().unwrap().unwrap() == "checked").then_some(changed_count)
    };
    let edit = |old: &str, new: &str| {
        let lesson = content.join("agreement/leaders.md");
        fs::write(&lesson, fs::read_to_string(&lesson).unwrap().replace(old, new)).unwrap();
    };
    let page = || fs::read_to_string(out.join("agreement/leaders/index.html")).unwrap();

    assert!(rebuild().unwrap() > 5);
    assert!(page().contains("building-") && !page().contains("app-wasm"));
    assert_eq!(rebuild(), Some(0));

    edit("## Two labs", "## Two labs\n\nA new sentence.");
    assert_eq!(rebuild(), Some(2), "the lesson, and the whole course");
    edit("A split", "Another title");
    assert_eq!(rebuild(), Some(8), "the same, the lab's frame in each edition, the contents and the presenter's notes");
    assert!(page().contains("Another title") && !page().contains("A split"), "the poster is drawn again");
    edit("A new sentence.", "A sum of {{2 *}}.");
    assert_eq!(rebuild(), None);
    assert!(page().contains("A new sentence."), "the last good version stays");
    edit("{{2 *}}", "{{2 * 3}}");

    fs::create_dir(out.join("code")).unwrap();
    for file in ["code/app.js", "code/app_bg.wasm"] {
        fs::write(out.join(file), "").unwrap();
    }
    assert!(rebuild().is_some());
    assert!(page().contains("A sum of 6.") && page().contains("../../code/app_bg.wasm") && page().contains("boot-"));

    drop(requests);
    assert!(child.wait().unwrap().success());
    let mut stderr = String::new();
    child.stderr.take().unwrap().read_to_string(&mut stderr).unwrap();
    assert!(stderr.contains("leaders.md:") && stderr.contains("can't be calculated"), "{stderr}");
}
