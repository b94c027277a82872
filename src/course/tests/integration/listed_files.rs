//! Lessons that are listed by path, and copies of stock lessons.

use course::{Course, Origin, manifest_edit, teaching_warnings};

use crate::common::read_with;
use crate::own_course::STOCK;

const TEXT: &str = "+++\ntitle = 'Outage'\n+++\nIt lasted 43 minutes.\n";

fn read(entries: &[&str], paths: &[&str]) -> Result<Course, String> {
    let manifest = format!("title = 'T'\nlessons = {entries:?}");
    let files: Vec<_> = paths.iter().map(|&path| (path, TEXT)).chain([("course.toml", &*manifest)]).collect();
    read_with(&STOCK, &files)
}

fn ids(course: &Course) -> Vec<&str> {
    course.lessons().map(|lesson| lesson.id.as_str()).collect()
}

#[test]
fn a_file_gets_the_same_id_in_any_order() {
    let mut cases = [
        ("docs/2026-03-14 Checkout_Outage.md", "2026-03-14-checkout-outage"),
        ("README.md", "readme"),
        ("incidents/db/README.md", "db"),
        ("Große Störung.MARKDOWN", "grosse-storung"),
        ("Сбой v1.2.md", "sboi-v1-2"),
        ("__.md", "lesson"),
        ("a/notes.md", "a-notes-2"),
        ("b/notes.md", "b-notes"),
        ("z/a notes.md", "a-notes"),
        ("docs/glossary.md", "docs-glossary"),
        ("home.md", "home-2"),
        ("workshops.md", "workshops-2"),
        ("lessons/README.md", "lessons-2"),
        ("lessons/quorums.md", "lessons-quorums"),
        (
            "Why the checkout was down for most of Friday 0123456789abcdef0123456789abcdef.md",
            "why-the-checkout-was-down-for-most-of-friday",
        ),
    ];
    for _ in 0..2 {
        let paths = cases.map(|(path, _)| path);
        let course = read(&paths, &paths).unwrap();
        assert_eq!(ids(&course), cases.map(|(_, id)| id));
        assert!(course.lessons().all(|lesson| lesson.page.origin == Origin::Own) && course.symptoms.is_empty());
        assert_eq!((&*course.home.title, course.warnings), ("T", vec![]));
        cases.reverse();
    }
}

#[test]
fn an_id_that_is_written_out_wins_a_clash() {
    let course = read(&[r".\docs\ours.md", "ours"], &["docs/ours.md", "lessons/ours.md"]).unwrap();
    assert_eq!(ids(&course), ["docs-ours", "ours"]);
}

#[test]
fn a_wrong_path_gets_one_error_with_help() {
    for (entry, expected) in [
        ("docs/outgae.md", "there is no file `docs/outgae.md`; did you mean `docs/outage.md`?"),
        ("docs/outage", "is not a Markdown file; did you mean `docs/outage.md`?"),
        ("outage", "did you mean `docs/outage.md`?"),
        ("docs/", "list each .md or .markdown file"),
        ("docs\notes.md", "forward slashes"),
        ("./lessons/ours.md", "already listed"),
        ("docs/../../outage.md", "leads out of the course's folder"),
        (r"..\outage.md", "leads out of the course's folder"),
        ("/docs/outage.md", "leads out of the course's folder"),
        (r"C:\docs\outage.md", "leads out of the course's folder"),
    ] {
        let errors = read(&["ours", entry], &["docs/outage.md", "lessons/ours.md"]).unwrap_err();
        assert!(errors.starts_with("course.toml:2: ") && errors.contains(expected), "{errors}");
        assert_eq!(errors.lines().count(), 1, "{errors}");
    }
}

#[test]
fn a_listed_file_gets_teaching_advice_once_it_has_goals() {
    let has_advice = |entry: &str, text: &str| {
        let manifest = format!("title = 'T'\nlessons = ['{entry}']");
        let course = read_with(&STOCK, &[("course.toml", &manifest), ("lessons/ours.md", text)]).unwrap();
        !teaching_warnings(&course).is_empty()
    };
    assert!(!has_advice("lessons/ours.md", TEXT));
    assert!(has_advice("lessons/ours.md", &TEXT.replace("title", "goals = ['learn']\ntitle")));
    assert!(has_advice("ours", TEXT));
}

#[test]
fn a_copy_keeps_its_symptoms_even_without_their_sections() {
    let manifest = ("course.toml", "title = 'T'\nlessons = ['electing-a-leader']");
    let read_copy = |text| read_with(&STOCK, &[manifest, ("lessons/electing-a-leader.md", text)]).unwrap();
    let symptoms = read_with(&STOCK, &[manifest]).unwrap().symptoms;
    assert!(symptoms.iter().any(|symptom| symptom.target.anchor.is_some()));
    assert_eq!(read_copy(STOCK.lesson_source("electing-a-leader").unwrap()).symptoms, symptoms);

    let shortened = read_copy(TEXT);
    assert_eq!(shortened.lesson("electing-a-leader").unwrap().page.origin, Origin::Adapted);
    assert_eq!(shortened.symptoms.len(), symptoms.len());
    assert!(shortened.symptoms.iter().all(|symptom| symptom.target.anchor.is_none()));
}

#[test]
fn a_copy_may_lose_a_section_that_a_stock_lesson_links_to() {
    assert!(STOCK.lesson_source("the-replicated-log").unwrap().contains("(lesson:electing-a-leader#"));
    let manifest = "title = 'T'\nlessons = ['electing-a-leader', 'the-replicated-log']";
    let course = read_with(&STOCK, &[("course.toml", manifest), ("lessons/electing-a-leader.md", TEXT)]).unwrap();
    assert_eq!(course.warnings, []);
}

#[test]
fn appending_a_lesson_keeps_the_manifests_layout() {
    for (before, after) in [
        ("['a'] # ours", "['a', \"b\"] # ours"),
        ("[\n  'a', # [ours]\n]", "[\n  'a', # [ours]\n  \"b\",\n]"),
        ("[\r\n\t'a',\r\n]", "[\r\n\t'a',\r\n\t\"b\",\r\n]"),
        ("[\n  'a',]", "[\n  'a', \"b\",]"),
    ] {
        let manifest = |lessons| format!("\u{feff}title = 'T'\nlessons = {lessons}");
        assert_eq!(manifest_edit::append_lesson(&manifest(before), "b"), Some(manifest(after)));
    }
}
