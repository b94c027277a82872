//! A host's course, from its files to its pages.

use std::collections::BTreeMap;
use std::path::Path;

use course::{Course, Stock};

use super::fixture::{asset_folder, assets};
use crate::components::render_cache::RenderCache;
use crate::pages;
use crate::postprocess::verify::Verifier;
use crate::util::files;

const OURS: &str = "lessons/ours/index.html";
const STOCK: &str = "lessons/there-is-no-now/index.html";
const ALONE: &str = "lessons = ['ours']";
const MIXED: &str = "lessons = ['there-is-no-now', 'ours']";
const LAB: &str = "```lab\nid = 'shop'\ntitle = 'Laden'\ncaption = 'C'\nprotocol = 'primary_backup'\n\
    nodes = ['A', 'B', 'M']\npoint = 'SECRET'\n```\n";

fn read(manifest: &str, text: &str) -> Result<Course, String> {
    read_file(manifest, &format!("+++\ntitle = 'Ausfall'\nminutes = 10\n+++\n{text}"))
}

fn read_file(manifest: &str, lesson: &str) -> Result<Course, String> {
    let folder = tempfile::tempdir().unwrap();
    let write = |path, text: String| files::write(&folder.path().join(path), text.as_bytes()).unwrap();
    write("course.toml", format!("title = 'Kurs'\n{manifest}"));
    write("lessons/ours.md", lesson.to_owned());
    let stock = Stock::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content"));
    Course::read_cached(folder.path(), &stock, &mut crate::read_cache()).map_err(|problems| problems[0].to_string())
}

/// Returns the pages by path, after checking their links and HTML.
fn render(course: &Course) -> BTreeMap<String, String> {
    let url = "https://example.org/".parse().unwrap();
    let pages = pages::render_all(course, &assets(), &url, &RenderCache::default()).unwrap();
    let folder = asset_folder();
    for file in pages::frames::oembed_files(course, &url) {
        files::write(&folder.path().join(file.path), b"{}").unwrap();
    }
    for file in &course.files.linked {
        files::write(&folder.path().join(&file.path), &file.content).unwrap();
    }
    Verifier::default().verify(folder.path(), &url, &pages).unwrap();
    pages.into_iter().map(|page| (page.path, page.content)).collect()
}

fn site(manifest: &str, text: &str) -> BTreeMap<String, String> {
    render(&read(manifest, text).unwrap())
}

#[track_caller]
fn assert_page(html: &str, present: &[&str], absent: &[&str]) {
    for text in present {
        assert!(html.contains(text), "{text} is missing");
    }
    for text in absent {
        assert!(!html.contains(text), "{text} is there");
    }
}

#[test]
fn the_authors_sign_the_site_and_our_licence_stays_with_our_text() {
    let keys =
        "authors = ['<Ada>', 'Bo', 'Cy']\nlicense = '[Internal](https://x.org/terms)'\nedit_url = 'https://x.org/e/'";
    let site = site(&format!("{MIXED}\n{keys}"), LAB);
    let signature = ["By <bdi>&lt;Ada&gt;</bdi>, <bdi>Bo</bdi> and <bdi>Cy</bdi>", "href=\"https://x.org/terms\""];
    for path in [OURS, "index.html", "contents/index.html"] {
        assert_page(&site[path], &signature, &["CC BY", "Five machines"]);
    }
    assert_page(&site[OURS], &["https://x.org/e/lessons/ours.md", "name=\"author\" content=\"Bo\""], &[]);
    assert_page(&site[STOCK], &[], &["Edit this page", "name=\"author\""]);
    for path in [STOCK, "glossary/index.html", "workshops/index.html", "whole-course/index.html"] {
        assert_page(&site[path], &["from Cutset, by The Cutset authors"], &["rel=\"license"]);
    }
}

#[test]
fn lessons_and_the_crash_note_link_to_a_report_only_if_the_course_names_an_address() {
    for (address, template) in [
        ("https://x.org/issues/new", "https://x.org/issues/new?title={title}&amp;body={body}"),
        ("https://x.org/new?labels=course", "https://x.org/new?labels=course&amp;title={title}&amp;body={body}"),
        ("https://x.org/new?issue[description]={body}", "https://x.org/new?issue[description]={body}"),
        ("mailto:us@x.org", "mailto:us@x.org?subject={title}&amp;body={body}"),
    ] {
        let site = site(&format!("{ALONE}\nreport_url = '{address}'"), LAB);
        let (templates, page) = site[OURS].split_once("</template>").unwrap();
        for part in [templates, page] {
            assert_page(part, &[&format!("data-report=\"{template}\"")], &[]);
        }
    }
    assert_page(&site(ALONE, LAB)[OURS], &[], &["Report a problem"]);
}

#[test]
fn a_veil_covers_an_answer_and_the_text_after_it_up_to_the_next_heading() {
    let question = |id| {
        format!(
            "```predict\nid = '{id}'\nquestion = 'Q'\nchoices = ['Ja', 'Nein']\nanswer = 'b'\nlab = 'shop'\nat = '1s'\n\
             because = 'REASON'\n```\n"
        )
    };
    let text = format!("## One\n\n{}{LAB}\nHINT\n\n## Two\n\nOPEN\n\n{}", question("first"), question("second"));
    let site = site(MIXED, &text);
    let (first, rest) = site[OURS].split_once("data-veil-of=\"first\"").unwrap().1.split_once("<h2 ").unwrap();
    // On a phone, the lab has scrolled away by the time of either answer.
    assert_page(first, &["Nein", "REASON", "HINT</p>\n</div>", "class=\"still\""], &[]);
    let (open, second) = rest.split_once("data-veil-of=\"second\"").unwrap();
    assert_page(open, &["OPEN"], &["data-veiled"]);
    assert_page(second, &["REASON", "class=\"still\""], &[]);
}

#[test]
fn mistakes_in_the_keys_name_the_line_and_the_fix() {
    for (key, expected) in [
        ("language = 'German'", "write a code such as"),
        ("language = 'de-\"x'", "is not a language tag"),
        ("authors = 3", "a list of names"),
        ("licence = '[Terms](LICENSE)'", "needs a full address"),
        ("edit_url = 'git@x.org:a/b'", "edit/main/{path}"),
        ("edit_url = 'https://x.org/{file}'", "edit/main/{path}"),
        ("report_url = 'javascript:alert(1)'", "issues/new"),
        ("report_url = 'https://x.org/new?text={text}'", "{title} and {body}"),
    ] {
        let error = read(&format!("{ALONE}\n{key}"), "").err().unwrap();
        assert_page(&error, &["course.toml:3", expected], &[]);
    }
}

#[test]
fn the_labels_of_blocks_stay_english() {
    let text = "```notes\nminutes = 1\nask = 'Wer?'\n```\n\
        ```real\n[[system]]\nname = 'etcd'\nversion = '3'\nmanual = 'https://etcd.io/'\n\
        text = 'Wahl.'\nsetting = 'Frist'\ndefault = 'Aus'\n```\n\
        ```worksheet\nid = 'blatt'\ntitle = 'Blatt'\n\
        [[question]]\nid = 'q'\nask = 'Ja?'\nchoices = [['ja', 'Ja.'], ['nein', 'Nein.']]\n\
        [[decision]]\ntopic = 'Zahl'\ntitle = 'Eins.'\nwhen = { q = ['ja'] }\ntext = 'Gut.'\n\
        [[decision]]\ntopic = 'Zahl'\ntitle = 'Zwei.'\ntext = 'Gut.'\n```\n";
    let site = site(&format!("{ALONE}\nlanguage = 'de'"), text);
    for label in ["Ask", "Setting", "Default", "System", "If 1 is a:", "Otherwise:"] {
        assert_page(&site[OURS], &[&format!("lang=\"en\" dir=\"ltr\">{label}<")], &[]);
    }
    assert_page(&site[OURS], &["<dd>Frist", "<b>Eins."], &[]);
}

#[test]
fn only_the_authors_text_is_in_their_language() {
    let site = site(&format!("{MIXED}\nlanguage = 'he'"), &format!("Hallo.\n\n```sh\nls\n```\n\n{LAB}"));
    let marked = [
        "<html lang=\"he\">",
        "<body lang=\"en\"",
        "<h1 lang=\"he\" dir=\"rtl\">",
        "<p lang=\"he\" dir=\"rtl\">Hallo.",
        "id=\"shop-title\" lang=\"he\"",
        "lang=\"en\" dir=\"ltr\">Copy",
        "<div class=\"place\">",
        "<strong>There is no",
    ];
    assert_page(&site[OURS], &marked, &[]);
    assert_page(&site[STOCK], &["<html lang=\"en\">", "<bdi lang=\"he\" dir=\"rtl\">Ausfall"], &["<p lang"]);
    assert_page(&site["index.html"], &["<q>"], &["<q><bdi"]);
    assert_page(&site["glossary/index.html"], &["<dd>"], &["<dd><bdi"]);
}

#[test]
fn the_direction_follows_the_script() {
    for (tag, direction) in [("pt_BR", "ltr"), ("AR-eg", "rtl"), ("az-Arab", "rtl"), ("sd-Deva", "ltr")] {
        let course = read(&format!("{ALONE}\nlanguage = '{tag}'"), "").unwrap();
        assert_eq!(course.authorship.language.unwrap().direction(), direction, "{tag}");
    }
}

#[test]
fn the_home_page_prefers_the_authors_lab_and_keeps_its_addresses() {
    let site = site(MIXED, LAB);
    let present = ["data-plate=\"shop\"", "id=\"workshops\"", "id=\"contents\""];
    assert_page(&site["index.html"], &present, &["data-code=\"raft\"", "cutset serve"]);
    assert!(site.contains_key("embed/1/home/home/index.html"));
}

#[test]
fn a_lesson_with_only_a_title_leaves_nothing_empty() {
    let site = site(ALONE, "");
    let furniture = ["\"></ul>", "<ul></ul>", "<ol></ol>", "\"></dl>", "deck\"></p>", "meta\"></div>", "content=\"\""];
    for page in ["", "lessons/ours/", "contents/", "presenter/", "whole-course/", "glossary/", "workshops/"] {
        let html = &site[&format!("{page}index.html")];
        assert_page(html, &[], &furniture);
        assert_page(html, &[], &["Glossary</a>", "print-answers", "print-words", "data-lab=", "with labs that run"]);
    }
    assert_page(&site["presenter/index.html"], &["data-section=\"text\" data-minutes=\"10\""], &[]);
}

#[test]
fn speaker_notes_can_be_left_out_and_still_time_the_lesson() {
    let notes = "```notes\nminutes = 3\nask = 'SECRET'\nshow = 'SECRET'\nwarn = 'SECRET'\n```\n";
    let mut course = read(ALONE, &format!("## A\n{notes}{LAB}## B\n## C\n")).unwrap();
    assert_page(&render(&course)[OURS], &["SECRET", "id=\"notes\""], &[]);
    course.remove_speaker_notes();
    let site = render(&course);
    for html in site.values() {
        assert_page(html, &[], &["SECRET", "id=\"notes\""]);
    }
    assert_page(&site["workshops/index.html"], &[], &["your notes", "Your notes", "The first minutes"]);
    let plan = ["\"a\" data-minutes=\"3\"", "\"b\" data-minutes=\"4\"", "\"c\" data-minutes=\"3\""];
    assert_page(&site["presenter/index.html"], &plan, &[]);
}

#[test]
fn a_document_has_a_sidebar_and_its_full_width_after_a_late_lab() {
    let text = format!("## A\n### A `1`\n## B\n## C\n{LAB}## D\n[Play](<play:shop 1s..2s>)\n## E\n");
    let present = ["lesson is-document", "is-subsection\"><a href=\"#a-1\">A 1<", "</div></div><h2 id=\"e\">"];
    assert_page(&site(ALONE, &text)[OURS], &present, &[]);
    assert_page(&site(ALONE, &format!("## A\n{LAB}## B\n## C\n"))[OURS], &[], &["is-document", "sidebar"]);
}

#[test]
fn only_a_stock_lessons_link_preview_has_a_lab() {
    let course = read(MIXED, LAB).unwrap();
    let has_lab = |id| crate::link_previews::pictured_lab(&course, course.lesson(id).unwrap()).is_some();
    assert_eq!(["there-is-no-now", "ours"].map(has_lab), [true, false]);
}

#[test]
fn sections_without_notes_count_with_their_reading_time() {
    let notes = "```notes\nminutes = 5\nask = 'Why?'\n```\n";
    let two_minutes = "word ".repeat(290);
    for (text, minutes) in [
        (format!("Intro.\n## A\n{two_minutes}\n{notes}"), 5),
        (format!("{notes}## A\n{two_minutes}"), 7),
        (format!("## A\n{two_minutes}\n## B\n{notes}## C\n{two_minutes}\n{LAB}"), 13),
        (format!("## A\n{notes}## More {{#practice}}\n{two_minutes}"), 5),
    ] {
        assert_eq!(read_file(ALONE, &text).unwrap().lesson("ours").unwrap().meta.minutes, minutes, "{text}");
    }
}

#[test]
fn a_renamed_copy_keeps_its_credit() {
    let course = read_file(ALONE, "+++\nadapted_from_cutset = 'quorums'\n+++\nText.").unwrap();
    assert_page(&render(&course)[OURS], &["adapted from Cutset", "CC BY 4.0"], &[]);
}

#[test]
fn a_logo_replaces_all_our_icons() {
    let mut course = read(ALONE, "").unwrap();
    let logo = course::PublishedFile::new("a.png", Vec::new(), Some(course::Dimensions { width: 512, height: 512 }));
    let url = logo.url();
    course.files.logo = Some(logo.into());
    let stock_manifest = include_str!("../../../../public/manifest.webmanifest");
    let manifest = crate::assets::stock::rebrand_manifest(stock_manifest, &course).unwrap();
    assert_page(&manifest, &[&url, "512x512"], &["icons/", "favicon", "Cutset"]);
    let site_url = "https://example.org/".parse().unwrap();
    for page in pages::render_all(&course, &assets(), &site_url, &RenderCache::default()).unwrap() {
        assert_page(&page.content, &[], &["icons/icon-", "favicon.svg"]);
    }
}

#[test]
fn a_track_takes_paths_wherever_it_takes_ids() {
    let tracks = |name: &str| {
        let track =
            format!("lessons = ['{name}']\nknown = ['{name}']\nwithout = ['{name}#a']\nbreaks = {{ '{name}' = 5 }}");
        let course = read(&format!("lessons = ['lessons/ours.md']\n[[track]]\ntitle = 'T'\n{track}"), "## A\n## B\n");
        course.map(|course| course.workshops.unwrap().tracks)
    };
    assert_eq!(tracks("./lessons/ours.md").unwrap(), tracks("ours").unwrap());
    assert_page(&tracks("lessons/typo.md").unwrap_err(), &["lessons/typo.md"], &[]);
}

#[test]
fn formulas_are_typeset_and_only_a_draft_leaves_out_diagrams() {
    let text = "$$\\begin{cases} a & \\text{if } b \\end{cases}$$\n\n```mermaid\ngraph TD\nA --> B\n```\n";
    let course = read(ALONE, text).unwrap();
    let page = &render(&course)[OURS];
    assert_page(page, &["<mtable"], &[]);
    assert_eq!(page.contains("diagram.svg\" alt=\"Flowchart\""), cfg!(feature = "finish"));
    assert_eq!(course.warnings.is_empty(), cfg!(feature = "finish"));
}
