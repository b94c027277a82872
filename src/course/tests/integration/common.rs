//! Helpers for reading courses in tests.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};

use course::{Course, ReadCache, Stock};

/// The stock course. Reading it runs labs for the values in its prose, so the tests share one.
pub(crate) static COURSE: LazyLock<Course> = LazyLock::new(|| {
    let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content");
    Course::read(&content).unwrap_or_else(|problems| {
        let messages: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("the course has problems:\n{}", messages.join("\n"))
    })
});

/// A minimal valid home page.
pub(crate) const HOME: &str = "+++\ntitle = \"T\"\ndeck = \"D\"\n+++\n\nWelcome.\n";

/// The keys of a valid lab's scenario. It is a macro because `concat!` takes no constants.
macro_rules! raft_scenario {
    () => {
        r#"protocol = "raft"
nodes = ["A", "B", "C"]
clients = 1
seed = 7
until = "20s"
poster = "2s"
"#
    };
}
pub(crate) use raft_scenario;

/// A challenge for that scenario, with its solution.
macro_rules! two_leaders_challenge {
    () => {
        r#"[challenge]
goal = "Do it."
fault_budget = 1

[[challenge.goals]]
text = "Two leaders"
reach = { leaders_at_once = { count = 2, for = "5s" } }

[[challenge.solution]]
time = "3s"
do = { isolate = "leader" }
"#
    };
}
pub(crate) use two_leaders_challenge;

/// Reads a course of these files, given by name and content. Errors come one per line, with relative paths.
pub(crate) fn read(files: &[(&str, &str)]) -> Result<Course, String> {
    read_with(&Stock::default(), files)
}

/// Like [`read`], for a course that may take lessons from `stock`.
pub(crate) fn read_with(stock: &Stock, files: &[(&str, &str)]) -> Result<Course, String> {
    static NEXT_ID: AtomicU32 = AtomicU32::new(0);
    let folder = format!("course-{}-{}", std::process::id(), NEXT_ID.fetch_add(1, Ordering::Relaxed));
    let dir = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(folder);
    for (name, text) in files {
        let path = dir.join(name);
        fs::create_dir_all(path.parent().expect("the path has a parent")).expect("the test folder is writable");
        fs::write(path, text).expect("the test folder is writable");
    }
    let result = Course::read_cached(&dir, stock, &mut ReadCache::default());
    fs::remove_dir_all(&dir).expect("the test folder is writable");
    result.map_err(|problems| {
        let messages: Vec<String> = problems.iter().map(ToString::to_string).collect();
        messages.join("\n").replace(&format!("{}/", dir.display()), "")
    })
}

/// Returns the manifest of a course with one part. The title of the part and of each lesson is its id, capitalized.
pub(crate) fn manifest(part: &str, lessons: &[&str]) -> String {
    let title = |id: &str| format!("title = \"{}{}\"\nblurb = \"B\"\n", id[..1].to_uppercase(), &id[1..]);
    let lesson =
        |(number, id): (u32, &&str)| format!("\n[[part.lesson]]\nid = \"{id}\"\nnumber = {number}\n{}", title(id));
    let lessons: String = (1..).zip(lessons).map(lesson).collect();
    format!("title = \"T\"\npromise = \"P\"\n\n[[part]]\nid = \"{part}\"\n{}{lessons}", title(part))
}
