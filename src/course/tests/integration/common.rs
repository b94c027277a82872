//! What several tests of reading share.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU32, Ordering};

use course::{Course, ReadCache, Stock};

/// The course of this repository. Reading it runs labs for the values in its prose, so the tests share one.
pub(crate) static COURSE: LazyLock<Course> = LazyLock::new(|| {
    let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content");
    Course::read(&content).unwrap_or_else(|problems| {
        let list: Vec<String> = problems.iter().map(ToString::to_string).collect();
        panic!("the course has problems:\n{}", list.join("\n"))
    })
});

/// A home page without a fault.
pub(crate) const HOME: &str = "+++\ntitle = \"T\"\ndeck = \"D\"\n+++\n\nWelcome.\n";

/// Reads a course of these files, given by name and content. What is wrong is told a line each, without the folder.
pub(crate) fn read(files: &[(&str, &str)]) -> Result<Course, String> {
    read_with(&Stock::default(), files)
}

/// Like [`read`], for a course that may take lessons from `stock`.
pub(crate) fn read_with(stock: &Stock, files: &[(&str, &str)]) -> Result<Course, String> {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    let folder = format!("course-{}-{}", std::process::id(), NEXT.fetch_add(1, Ordering::Relaxed));
    let dir = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(folder);
    for (name, text) in files {
        let path = dir.join(name);
        fs::create_dir_all(path.parent().expect("a file lies in a folder")).expect("the test folder is ours");
        fs::write(path, text).expect("the test folder is ours");
    }
    let result = Course::read_cached(&dir, stock, &mut ReadCache::default());
    fs::remove_dir_all(&dir).expect("the test folder is ours");
    result.map_err(|problems| {
        let told: Vec<String> = problems.iter().map(ToString::to_string).collect();
        told.join("\n").replace(&format!("{}/", dir.display()), "")
    })
}

/// Returns the map of a course with one part. The title of the part and of each lesson is its id, capitalized.
pub(crate) fn map(part: &str, lessons: &[&str]) -> String {
    let title = |id: &str| format!("title = \"{}{}\"\nblurb = \"B\"\n", id[..1].to_uppercase(), &id[1..]);
    let lesson =
        |(number, id): (u32, &&str)| format!("\n[[part.lesson]]\nid = \"{id}\"\nnumber = {number}\n{}", title(id));
    let lessons: String = (1..).zip(lessons).map(lesson).collect();
    format!("title = \"T\"\npromise = \"P\"\n\n[[part]]\nid = \"{part}\"\n{}{lessons}", title(part))
}
