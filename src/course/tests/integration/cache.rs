//! A cached read always equals a fresh read.

use std::fs;
use std::path::Path;

use course::{Course, ReadCache};

#[test]
fn a_cached_read_follows_every_edit() {
    let fixture = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixture");
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("cache-{}", std::process::id()));
    let manifest = "course.toml";
    let lesson = "agreement/leaders.md";
    fs::create_dir_all(dir.join("agreement")).unwrap();
    for file in [manifest, "home.md", lesson] {
        fs::copy(fixture.join(file), dir.join(file)).unwrap();
    }
    let term = "[[term]]\nterm = \"quorum\"\ndefinition = \"Enough nodes.\"\nlesson = \"leaders\"\n";
    fs::write(dir.join("glossary.toml"), term).unwrap();
    let mut cache = ReadCache::default();
    let mut before = Course::read_cached(&dir, &Default::default(), &mut cache);
    // Each edit: the file, the old and the new text, and whether the course is valid afterwards.
    for (file, old, new, is_valid) in [
        (lesson, "## Two labs", "## Two labs\n\nA [quorum](term:quorum) decides.", true),
        (lesson, "A [quorum]", "A <br> [quorum]", true),
        ("glossary.toml", "Enough nodes.", "Enough machines.", true),
        (manifest, "title = \"Leaders\"", "title = \"Chiefs\"", false),
        (manifest, "title = \"Chiefs\"", "title = \"Leaders\"", true),
        (lesson, "decides.", "decides [here](lesson:leaders#nowhere).", false),
        (manifest, "One lesson.", "Only one lesson.", false),
        (lesson, "[here](lesson:leaders#nowhere)", "{{2 *}}", false),
        (lesson, "{{2 *}}", "{{split 6s leaders}}", true),
        (lesson, "\ntime = \"3s\"", "\ntime = \"9s\"", true),
    ] {
        let text = fs::read_to_string(dir.join(file)).unwrap();
        assert!(text.contains(old), "{file} has no `{old}`");
        fs::write(dir.join(file), text.replace(old, new)).unwrap();
        let fresh = Course::read(&dir);
        assert_eq!(fresh.is_ok(), is_valid, "after `{new}`: {:?}", fresh.as_ref().err());
        assert!(fresh != before || !is_valid, "`{new}` changed nothing");
        for _ in 0..2 {
            assert_eq!(Course::read_cached(&dir, &Default::default(), &mut cache), fresh, "after `{new}`");
        }
        before = fresh;
    }
    fs::remove_dir_all(&dir).unwrap();
}
