//! Fenced blocks, from a lesson's Markdown to the HTML of a page.

use course::Course;

use super::fixture::assets;
use crate::components::render_cache::RenderCache;
use crate::pages;
use crate::util::files;

pub(super) const CHALLENGE: &str = "
```history
id = 'h'
title = 'T'
caption = 'C'
processes = ['A']
operations = [{ by = 'A', does = 'read x 1', from = 10, to = 40 }]

[challenge]
goal = 'G'
operations = 1
holds = ['linearizable']
solution = [{ by = 'A', does = 'write x 1', from = 10, to = 40 }]
```
";

const WORKSHEET: &str = "
```worksheet
id = 'w'
title = 'T'
question = [{ id = 'q', ask = 'Q', choices = [['a', 'A'], ['b', 'B']] }]
decision = [{ topic = 'T', title = 'T', text = 'T' }]
```
";

/// Renders one page of a course whose only lesson, `ours`, has this Markdown.
pub(super) fn render_page(path: &str, markdown: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| files::write(&folder.path().join(name), text.as_bytes()).unwrap();
    write("course.toml", "title = 'T'\nlessons = ['ours']");
    write("home.md", "+++\ntitle = 'T'\ndeck = 'D'\n+++\n");
    write("lessons/ours.md", &format!("+++\ntitle = 'Ours'\n+++\n{markdown}"));
    let course = Course::read(folder.path()).unwrap();
    let url = "https://example.org/".parse().unwrap();
    let pages = pages::render_all(&course, &assets(), &url, &RenderCache::default()).unwrap();
    pages.into_iter().find(|page| page.path == path).unwrap().content
}

#[test]
fn only_speaker_notes_may_come_between_a_challenge_and_its_veiled_discussion() {
    let is_veiled_after = |block: &str| {
        let html = render_page("lessons/ours/index.html", &format!("{CHALLENGE}{block}Spoiler."));
        html.contains("what it shows</p><p>Spoiler.</p>")
    };
    assert!(is_veiled_after(""));
    assert!(is_veiled_after("```notes\nminutes = 1\nask = 'Why?'\n```\n"));
    assert!(!is_veiled_after(WORKSHEET));
}

#[test]
fn the_whole_course_loads_only_the_styles_that_its_blocks_need() {
    assert!(render_page("whole-course/index.html", WORKSHEET).contains("worksheet.css"));
    assert!(!render_page("whole-course/index.html", "Prose.").contains("worksheet.css"));
}
