//! `cutset new`, `copy` and `--strict`, in a folder that already has a host's files.

use std::fs;
use std::process::Command;

const TEXT: &str = "+++\ntitle = 'Outage'\n+++\nIt lasted 43 minutes.\n";

struct Folder(tempfile::TempDir);

impl Folder {
    fn with(files: &[&str]) -> Self {
        let folder = Self(tempfile::tempdir().expect("the temporary folder is writable"));
        files.iter().for_each(|file| folder.write(file, TEXT));
        folder
    }

    fn write(&self, file: &str, text: &str) {
        let path = self.0.path().join(file);
        fs::create_dir_all(path.with_file_name(""))
            .and_then(|()| fs::write(path, text))
            .expect("the folder is writable");
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.path().join(file)).expect("the file exists")
    }

    /// Runs `cutset`, and checks its exit code and a part of its output.
    #[track_caller]
    fn run(&self, arguments: &[&str], code: i32, expected: &str) {
        let mut command = Command::new(env!("CARGO_BIN_EXE_cutset"));
        let output = command.args(arguments).current_dir(&self.0).output().expect("cutset starts");
        let text = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(code) && text.contains(expected), "{}: {text}", output.status);
    }
}

#[test]
fn new_lists_a_folders_markdown_in_reading_order() {
    let folder = Folder::with(&[
        "docs/10 \"Ten\".md",
        "docs/9.MD",
        "README.md",
        "LICENSE.md",
        ".github/a.md",
        "node_modules/a.md",
    ]);
    folder.run(&["serve", "."], 1, "`cutset new .` writes one that lists its Markdown files");
    folder.run(&["new"], 0, "lists:\n  README.md\n  docs/9.MD\n  docs/10 \"Ten\".md\nIt has 1 more");
    assert!(!folder.0.path().join("lessons").exists());
    folder.run(&["claims", "--strict"], 0, "0 false");
    folder.run(&["new"], 1, "already holds a course");
}

#[test]
fn a_lone_file_gets_the_commands_that_make_it_a_course() {
    let folder = Folder::with(&["Our outage.md", "other.md"]);
    for command in ["serve", "build", "claims"] {
        folder.run(&[command, "Our outage.md"], 1, "run `cutset new 'Our outage.md'`");
    }
    folder.run(&["new", "typo.md"], 1, "there is no file");
    folder.run(&["new", "Our outage.md"], 0, "lists:\n  Our outage.md\nSet");
    folder.run(&["run", "Our outage.md#lab"], 1, "has no lab `lab`");
    folder.run(&["serve", "other.md"], 1, "in course.toml has \"other.md\"");
}

#[test]
fn a_listed_symlink_cannot_leave_the_course() {
    let folder = Folder::with(&["private/notes.md"]);
    folder.write("ours/course.toml", "title = 'T'\nlessons = ['docs/notes.md']");
    std::os::unix::fs::symlink("../private", folder.0.path().join("ours/docs")).unwrap();
    folder.run(&["claims", "ours"], 1, "leads out of the course's folder");
}

#[test]
fn copy_lists_the_lesson_and_never_overwrites() {
    let folder = Folder::with(&[]);
    folder.run(&["copy", "--list"], 0, "Electing a leader");
    folder.run(&["new", "ours"], 0, "Started");
    folder.run(&["copy", "quorums"], 1, "`cutset copy quorums FOLDER`");
    folder.run(&["copy", "quorum", "ours"], 1, "did you mean `quorums`?");
    folder.run(&["copy", "quorums", "ours"], 0, "Added");
    assert!(folder.read("ours/course.toml").contains("  \"our-database\",\n  \"quorums\",\n"));
    assert!(folder.read("ours/lessons/quorums.md").contains("title = \"Quorums\""));
    assert!(folder.read("ours/lessons/quorums.md").starts_with("+++\nadapted_from_cutset = \"quorums\""));

    folder.write("ours/lessons/quorums.md", TEXT);
    folder.run(&["copy", "quorums", "ours"], 1, "already exists");
    assert_eq!(folder.read("ours/lessons/quorums.md"), TEXT);
}

#[test]
fn copy_leaves_the_choice_of_a_part_to_the_author() {
    let folder = Folder::with(&["lessons/who-is-alive.md"]);
    let manifest = "title = 'T'\n[[part]]\nid = 'data'\ntitle = 'Data'\nlessons = ['quorums', 'who-is-alive']";
    folder.write("course.toml", manifest);
    folder.run(&["copy", "quorums"], 0, "data/quorums.md\nYour course now shows the copy");
    folder.run(&["copy", "who-is-alive"], 1, "already exists");
    folder.run(&["copy", "partition"], 0, "To show it, add \"partition\"");
    assert_eq!(folder.read("course.toml"), manifest);
}

#[test]
fn strict_fails_on_a_warning() {
    let folder = Folder::with(&["outage.md", "lessons/Not listed.md"]);
    folder.write("course.toml", "title = 'T'\nlessons = ['outage.md']");
    let warning = "add \"lessons/Not listed.md\" to `lessons`";
    folder.run(&["claims"], 0, warning);
    folder.run(&["claims", "--strict"], 1, warning);
    folder.run(&["claims", "--strict", "--seeds", "0..1"], 1, warning);
}

#[test]
fn claims_names_the_questions_that_no_claim_checks() {
    let folder = Folder::with(&[]);
    folder.run(&["new"], 0, "Started");
    folder.run(&["claims"], 0, "to list them\n3 claims replayed");
    let lesson = folder.read("lessons/our-database.md");
    let (before, claim) = lesson.split_once("[[claim]]").unwrap();
    folder.write("lessons/our-database.md", &[before, &claim[claim.find("```").unwrap()..]].concat());
    for expected in ["not checked: ", "the answer to `after-failover`", "\n2 claims replayed, 0 false\n"] {
        folder.run(&["claims"], 0, expected);
    }
}

#[test]
fn new_leaves_templates_out_and_mentions_the_branding_keys() {
    let folder = Folder::with(&["docs/TEMPLATE.md", "0000-template.md", "template-engine-outage.md"]);
    folder.run(&["new"], 0, "lists:\n  template-engine-outage.md\nIt has 2 more");
    for key in ["logo", "stylesheet", "authors", "licence"] {
        assert!(folder.read("course.toml").contains(&format!("# {key} = ")), "{key}");
    }
}
