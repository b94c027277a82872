//! A course on disk with the lessons `part/here.md` and `part/index.md`. All reads share one cache.

use std::fs;
use std::path::PathBuf;

use course::{Block, Course, Problem, PublishedFile, ReadCache, Stock};
use tempfile::TempDir;

use crate::common;

pub(super) struct Fixture {
    parent: TempDir,
    pub(super) cache: ReadCache,
}

pub(super) struct Rendered {
    /// The first paragraph's content, with `FILES` for each published file's folder.
    pub(super) html: String,
    pub(super) warnings: String,
    pub(super) course: Course,
}

impl Fixture {
    pub(super) fn new() -> Self {
        let fixture =
            Self { parent: tempfile::tempdir().expect("there is a temporary folder"), cache: ReadCache::default() };
        fixture.write_manifest("");
        fixture.write("home.md", common::HOME);
        fixture.write("part/index.md", "+++\ntitle = 'Index'\n+++\n\n## The fix\n\n## Other {#Mixed_Case}\n");
        fixture
    }

    pub(super) fn path(&self, path: &str) -> PathBuf {
        self.parent.path().join("course").join(path)
    }

    pub(super) fn write(&self, path: &str, content: impl AsRef<[u8]>) {
        let path = self.path(path);
        fs::create_dir_all(path.parent().expect("the path has a parent")).expect("the test folder is writable");
        fs::write(path, content).expect("the test folder is writable");
    }

    pub(super) fn write_manifest(&self, keys: &str) {
        self.write("course.toml", format!("{keys}\n{}", common::manifest("part", &["here", "index"])));
    }

    pub(super) fn read(&mut self) -> Result<Course, String> {
        Course::read_cached(&self.path(""), &Stock::default(), &mut self.cache).map_err(|errors| self.describe(&errors))
    }

    /// Reads the course with this Markdown on line 5 of `part/here.md`.
    pub(super) fn render(&mut self, markdown: &str) -> Rendered {
        self.write("part/here.md", format!("+++\ntitle = 'Here'\n+++\n\n{markdown}\n\n## Impact\n"));
        let course = self.read().expect("the course has no errors");
        let Block::Html(prose) = &course.lesson("here").expect("it is written").page.body[0] else {
            panic!("no prose")
        };
        let html = hide_digests(prose.trim_start_matches("<p>").split("</p>").next().unwrap_or_default());
        Rendered { html, warnings: self.describe(&course.warnings), course }
    }

    /// Asserts that a link becomes text, publishes nothing, and gets a warning with its line.
    #[track_caller]
    pub(super) fn assert_refused(&mut self, address: &str, reason: &str) {
        let Rendered { html, warnings, course } = self.render(&format!("[it]({address})"));
        assert_eq!((html.as_str(), course.files.linked.len()), ("it", 0), "{address}");
        assert!(warnings.starts_with("part/here.md:5: ") && warnings.contains(reason), "{address}: {warnings}");
    }

    fn describe(&self, problems: &[Problem]) -> String {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        lines.join("\n").replace(&self.path("").display().to_string(), "")
    }
}

pub(super) fn hide_digests(text: &str) -> String {
    let hide = |text: String, digest| text.replace(&format!("../../files/v-{digest}"), "FILES");
    PublishedFile::digests_in(text).fold(text.to_owned(), hide)
}

pub(super) fn svg(attributes: &str) -> String {
    format!("<svg xmlns='http://www.w3.org/2000/svg' {attributes}><script>alert(1)</script></svg>")
}

/// Returns a PNG's header, which is all that measuring needs.
pub(super) fn png(width: u32, height: u32) -> Vec<u8> {
    [b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".as_slice(), &width.to_be_bytes(), &height.to_be_bytes()].concat()
}
