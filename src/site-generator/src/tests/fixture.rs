//! A small course, and helpers that render it.

use std::collections::BTreeMap;
use std::path::Path;

use course::routes::{LessonLink, Route, Stop, Symptom};
use course::{
    Block, Course, Entry, Home, Incident, Lesson, Meta, Page, Part, Prediction, Recall, Redirect, Section,
    SpeakerNotes, Term, Track, Workshops,
};
use sim::Time;

use crate::assets::{Assets, bundles};
use crate::components::render_cache::RenderCache;
use crate::pages;
use crate::util::files::{self, TextFile};

pub(super) fn render_pages(url: &str) -> Vec<TextFile> {
    pages::render_all(&course(), &assets(), &url.parse().unwrap(), &RenderCache::default()).unwrap()
}

/// Returns the HTML of one page, for a site at `https://example.org/a/b/`.
pub(super) fn page(path: &str) -> String {
    render_pages("https://example.org/a/b/").into_iter().find(|page| page.path == path).unwrap().content
}

/// A course with two written lessons and a planned one.
pub(super) fn course() -> Course {
    let entry = |number: u32, id: &str, is_written: bool| Entry {
        id: id.into(),
        is_listed_by_path: false,
        number,
        title: format!("Lesson <{id}>"),
        blurb: "One line & more.".into(),
        lesson: is_written.then(|| Lesson {
            id: id.into(),
            part: "part".into(),
            meta: Meta {
                number,
                title: format!("Lesson <{id}>"),
                deck: "A \"deck\".".into(),
                minutes: 20,
                goals: vec!["know".into()],
                misconception: Some("that it is <em>so</em>".into()),
                builds_on: vec!["one".into()],
                incident: Some(Incident {
                    title: "What happened".into(),
                    organisation: "A & B".into(),
                    date: "1 May 2020".into(),
                    url: Some("https://example.org/postmortem".into()),
                }),
                takeaways: vec!["remember".into()],
                sources: Vec::new(),
            },
            page: Page {
                attacks: Vec::new(),
                origin: Default::default(),
                practice: None,
                real_system_count: 1,
                file: String::new(),
                sections: vec![
                    Section { title: "Here".into(), anchor: "here".into() },
                    Section { title: "Once".into(), anchor: "incident".into() },
                ],
                body: vec![
                    Block::Html("<h2 id=\"here\">Here</h2><p>Client c₁. <a href=\"#here\">Up</a></p>".into()),
                    Block::Prediction(sample_prediction()),
                    Block::Html("<h2 id=\"incident\">Once</h2>\n<p>It broke.</p>".into()),
                    Block::Notes(SpeakerNotes {
                        minutes: 3,
                        ask: "Who?".into(),
                        show: String::new(),
                        warn: String::new(),
                        game: String::new(),
                        faults: None,
                        line: 9,
                    }),
                ],
                recalls: vec![Recall {
                    question: "What is a term?".into(),
                    answer: "A number.".into(),
                    lesson: "one".into(),
                    line: 8,
                }],
                terms: Vec::new(),
                unsourced_numbers: Vec::new(),
                word_count: 3,
                minutes_without_notes: 0,
            },
        }),
    };
    Course {
        frozen_labs: Vec::new(),
        repairs: Vec::new(),
        files: course::CourseFiles::default(),
        warnings: Vec::new(),
        title: "Cutset".into(),
        promise: "Learn.".into(),
        authorship: Default::default(),
        parts: vec![Part {
            id: "part".into(),
            title: "A part".into(),
            blurb: "Its line.".into(),
            entries: vec![entry(1, "one", true), entry(2, "two", true), entry(3, "three", false)],
        }],
        home: Home { title: "Cutset".into(), deck: "Learn.".into(), page: Page::default() },
        workshops: Some(workshops()),
        glossary: vec![Term {
            id: "term".into(),
            term: "term".into(),
            aliases: vec!["terms".into(), "epoch".into()],
            forbidden_forms: Vec::new(),
            definition: "A number that only grows.".into(),
            lesson: "one".into(),
            line: 1,
        }],
        routes: two_routes(),
        symptoms: vec![Symptom {
            text: "It broke".into(),
            keywords: Vec::new(),
            target: target("two", Some("here"), "2.1"),
        }],
        redirects: vec![Redirect { from: "old/first/".into(), to: "part/one/".into() }],
    }
}

pub(super) fn assets() -> Assets {
    let name = |name: &str| name.to_owned();
    Assets {
        app_js: name("app-1.js"),
        app_wasm: name("app-1.wasm"),
        chunks: [("controls".to_owned(), vec![name("part-controls-1.wasm")])].into(),
        theme_js: name("theme-1.js"),
        page_js: name("page-1.js"),
        boot_js: name("boot-1.js"),
        offline_js: name("offline-1.js"),
        style_css: name("site-1.css"),
        search_js: name("search-1/search.js"),
        print_css: name("print-1.css"),
        pages_css: name("pages-1.css"),
        ..Assets::default()
    }
}

pub(super) fn sample_prediction() -> Prediction {
    Prediction {
        id: "who".into(),
        question: "Who leads?".into(),
        choices: vec!["<em>A</em>".into(), "Nobody".into()],
        order: vec![1, 0],
        answer: 1,
        figure_id: "gone".into(),
        at: Some(Time::ZERO),
        attack: None,
        explanation: "Because.".into(),
        claims: Vec::new(),
        line: 1,
    }
}

/// A page for hosts, with one track that leaves a section out.
fn workshops() -> Workshops {
    let lessons = vec![("one".into(), vec!["incident".into()]), ("two".into(), Vec::new())];
    Workshops {
        title: "For workshops".into(),
        deck: "What a host needs.".into(),
        tracks: vec![Track {
            blurb: String::new(),
            title: "Short".into(),
            lessons,
            arrival_minutes: 15,
            breaks: BTreeMap::from([("one".into(), 10)]),
            repairs: Vec::new(),
        }],
        page: Page { body: vec![Block::Html("<h2 id=\"tracks\">Tracks</h2>".into())], ..Page::default() },
    }
}

/// A whole lesson, or one of its sections.
fn target(lesson: &str, section: Option<&str>, name: &str) -> LessonLink {
    LessonLink {
        lesson: lesson.into(),
        path: format!("part/{lesson}/"),
        anchor: section.map(Into::into),
        section: section.map(Into::into),
        lesson_number: if lesson == "one" { 1 } else { 2 },
        title: format!("Stop <{name}>"),
        start_minute: if section.is_some() { 10 } else { 0 },
        minutes: if section.is_some() { 5 } else { 20 },
    }
}

/// A route of two sections, and one of two lessons.
fn two_routes() -> Vec<Route> {
    let route = |id: &str, targets: [LessonLink; 2]| Route {
        id: id.into(),
        title: id.to_uppercase(),
        blurb: None,
        stops: targets
            .map(|target| Stop { takeaway: Some(format!("Learn {}.", target.lesson)), target, question: None })
            .into(),
    };
    vec![
        route("short", [target("one", Some("here"), "1.1"), target("two", Some("incident"), "2.2")]),
        route("long", [target("one", None, "1"), target("two", None, "2")]),
    ]
}

/// Creates a folder with every file that the pages load.
pub(super) fn asset_folder() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let public = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../public");
    for file in files::walk(&public).unwrap() {
        let copy = folder.path().join(file.strip_prefix(&public).unwrap());
        files::write(&copy, &std::fs::read(&file).unwrap()).unwrap();
    }
    let assets = assets();
    for name in [
        &assets.app_js,
        &assets.app_wasm,
        &assets.chunks["controls"][0],
        &assets.theme_js,
        &assets.page_js,
        &assets.boot_js,
        &assets.offline_js,
        &assets.style_css,
        &assets.search_js,
        &assets.print_css,
        &assets.pages_css,
    ] {
        files::write(&folder.path().join(name), b"x").unwrap();
    }
    for bundle in bundles::ALL {
        for (name, _) in bundle.scripts.iter().chain(bundle.styles) {
            files::write(&folder.path().join(bundle.name).join(name), b"x").unwrap();
        }
    }
    folder
}
