//! The pages of a small course: where they lie, what their heads say, and that a site of them holds together.

use std::collections::BTreeMap;

use course::routes::{Route, Stop, Symptom, Target};
use course::{
    Block, Entry, Home, Incident, Lesson, Meta, Moved, Page, Part, Predict, Recall, Section, SpeakerNotes, Term, Track,
    Workshops,
};
use sim::Time;

use super::*;

fn shell() -> Shell {
    let name = |name: &str| name.to_owned();
    Shell {
        app_js: name("app-1.js"),
        app_wasm: name("app-1.wasm"),
        parts: [("controls".to_owned(), vec![name("part-controls-1.wasm")])].into(),
        theme_js: name("theme-1.js"),
        page_js: name("page-1.js"),
        boot_js: name("boot-1.js"),
        offline_js: name("offline-1.js"),
        building_js: None,
        bundles: BTreeMap::new(),
        style_css: name("site-1.css"),
        search_js: name("search-1/search.js"),
        print_css: name("print-1.css"),
        pages_css: name("pages-1.css"),
        pictures: BTreeMap::new(),
    }
}

fn predict() -> Predict {
    Predict {
        id: "who".into(),
        question: "Who leads?".into(),
        choices: vec!["<em>A</em>".into(), "Nobody".into()],
        order: vec![1, 0],
        answer: 1,
        plate: "gone".into(),
        at: Some(Time::ZERO),
        attack: None,
        because: "Because.".into(),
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
            arrival: 15,
            breaks: BTreeMap::from([("one".into(), 10)]),
        }],
        page: Page { body: vec![Block::Html("<h2 id=\"tracks\">Tracks</h2>".into())], ..Page::default() },
    }
}

/// A whole lesson, or one of its sections.
fn target(lesson: &str, section: Option<&str>, number: &str) -> Target {
    Target {
        lesson: lesson.into(),
        path: format!("part/{lesson}/"),
        anchor: section.map(Into::into),
        section: section.map(Into::into),
        number: number.into(),
        title: format!("Stop <{number}>"),
        start: if section.is_some() { 10 } else { 0 },
        minutes: if section.is_some() { 5 } else { 20 },
    }
}

/// A route of two sections, and one of two lessons.
fn two_routes() -> Vec<Route> {
    let route = |id: &str, targets: [Target; 2]| Route {
        id: id.into(),
        title: id.to_uppercase(),
        blurb: None,
        stops: targets.map(|target| Stop { target, question: None }).into(),
    };
    vec![
        route("short", [target("one", Some("here"), "1.1"), target("two", Some("incident"), "2.2")]),
        route("long", [target("one", None, "1"), target("two", None, "2")]),
    ]
}

/// Two lessons to read and one to come.
fn course() -> Course {
    let entry = |number: u32, id: &str, written: bool| Entry {
        id: id.into(),
        number,
        title: format!("Lesson <{id}>"),
        blurb: "One line & more.".into(),
        lesson: written.then(|| Lesson {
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
                    who: "A & B".into(),
                    date: "1 May 2020".into(),
                    url: "https://example.org/told".into(),
                }),
                takeaways: vec!["remember".into()],
                sources: Vec::new(),
            },
            page: Page {
                attacks: Vec::new(),
                origin: Default::default(),
                literal_markup: Default::default(),
                practice: None,
                real_systems: 1,
                file: String::new(),
                sections: vec![
                    Section { number: "1.1".into(), title: "Here".into(), anchor: "here".into() },
                    Section { number: "1.2".into(), title: "Once".into(), anchor: "incident".into() },
                ],
                body: vec![
                    Block::Html("<h2 id=\"here\">Here</h2><p>Client c₁. <a href=\"#here\">Up</a></p>".into()),
                    Block::Predict(predict()),
                    Block::Html("<h2 id=\"incident\">Once</h2>\n<p>It broke.</p>".into()),
                    Block::Notes(SpeakerNotes {
                        minutes: 3,
                        ask: "Who?".into(),
                        show: String::new(),
                        warn: String::new(),
                        line: 9,
                    }),
                ],
                recalls: vec![Recall {
                    question: "What is a term?".into(),
                    answer: "A number.".into(),
                    from: "one".into(),
                    line: 8,
                }],
                terms: Vec::new(),
                bare: Vec::new(),
                words: 3,
            },
        }),
    };
    Course {
        frozen: Vec::new(),
        repairs: Vec::new(),
        warnings: Vec::new(),
        title: "Cutset".into(),
        promise: "Learn.".into(),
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
            also: vec!["terms".into(), "epoch".into()],
            not: Vec::new(),
            definition: "A number that only grows.".into(),
            lesson: "one".into(),
            line: 1,
        }],
        routes: two_routes(),
        symptoms: vec![Symptom {
            text: "It broke".into(),
            also: Vec::new(),
            target: target("two", Some("here"), "2.1"),
        }],
        moved: vec![Moved { from: "old/first/".into(), to: "part/one/".into() }],
    }
}

fn pages(url: &str) -> Vec<(String, String)> {
    render(&course(), &shell(), &url.parse().unwrap(), &Memo::default()).unwrap()
}

fn page(path: &str) -> String {
    pages("https://example.org/a/b/").into_iter().find(|(p, _)| p == path).unwrap().1
}

/// A folder with what the pages refer to besides each other.
fn built() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    let public = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../public");
    for file in files::walk(&public).unwrap() {
        let to = folder.path().join(file.strip_prefix(&public).unwrap());
        files::write(&to, &std::fs::read(&file).unwrap()).unwrap();
    }
    let shell = shell();
    for name in [
        &shell.app_js,
        &shell.app_wasm,
        &shell.parts["controls"][0],
        &shell.theme_js,
        &shell.page_js,
        &shell.boot_js,
        &shell.offline_js,
        &shell.style_css,
        &shell.search_js,
        &shell.print_css,
        &shell.pages_css,
    ] {
        files::write(&folder.path().join(name), b"x").unwrap();
    }
    for bundle in BUNDLES {
        for (name, _) in bundle.scripts.iter().chain(bundle.styles) {
            files::write(&folder.path().join(bundle.stem).join(name), b"x").unwrap();
        }
    }
    folder
}

#[test]
fn the_site_holds_together_below_any_path() {
    for url in ["http://127.0.0.1:8080/", "https://example.org/a/", "https://example.org/a/b"] {
        verify::Verifier::default().site(built().path(), &url.parse().unwrap(), &pages(url)).unwrap();
    }
}

#[test]
fn every_page_is_the_same_wherever_it_is_published_but_for_what_must_be_absolute() {
    let (here, there) = (pages("http://127.0.0.1:8080/"), pages("https://example.org/a/b/"));
    for ((path, here), (_, there)) in here.iter().zip(&there).filter(|((path, _), _)| path != "404.html") {
        assert_eq!(*here, there.replace("https://example.org/a/b/", "http://127.0.0.1:8080/"), "{path}");
        assert!(!here.contains("=\"/"), "{path} has an address from the root");
    }
}

#[test]
fn a_page_that_lacks_what_it_links_to_fails_the_build() {
    let folder = built();
    files::remove(&folder.path().join("favicon.svg")).unwrap();
    let url = "http://127.0.0.1:8080/";
    let problem =
        verify::Verifier::default().site(folder.path(), &url.parse().unwrap(), &pages(url)).unwrap_err().to_string();
    assert!(problem.contains("part/two/index.html: `../../favicon.svg` leads nowhere"), "{problem}");
}

#[test]
fn a_head_says_what_the_page_is_to_readers_previews_and_search_engines() {
    let html = page("part/two/index.html");
    for needed in [
        "<!DOCTYPE html><html lang=\"en\">",
        "<meta charset=\"utf-8\">",
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">",
        "<title>Lesson &lt;two&gt; · Cutset</title>",
        "<meta name=\"description\" content=\"A &quot;deck&quot;.\">",
        "<link rel=\"canonical\" href=\"https://example.org/a/b/part/two/\">",
        "<meta property=\"og:url\" content=\"https://example.org/a/b/part/two/\">",
        "<meta property=\"og:title\" content=\"Lesson &lt;two&gt; · Cutset\">",
        "<meta property=\"og:image\" content=\"https://example.org/a/b/social.png\">",
        "<meta name=\"twitter:card\" content=\"summary_large_image\">",
        "<link rel=\"icon\" href=\"../../favicon.svg\" type=\"image/svg+xml\">",
        "<link rel=\"manifest\" href=\"../../manifest.webmanifest\">",
        "http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'self' 'wasm-unsafe-eval'",
        "<link rel=\"preload\" href=\"../../fonts/serif-text.woff2\" as=\"font\"",
    ] {
        assert!(html.contains(needed), "{needed} is missing");
    }
    let policy = html.find("Content-Security-Policy").unwrap();
    assert!(policy < html.find("<script").unwrap(), "the policy stands before what it governs");
}

#[test]
fn a_lesson_to_come_is_listed_and_leads_nowhere() {
    let home = page("index.html");
    assert!(home.contains("Lesson &lt;three&gt;") && home.contains("to come"));
    assert!(!home.contains("part/three"));
    assert!(page("part/two/index.html").contains("<small>Next</small><strong>Contents"));
}

#[test]
fn the_home_page_offers_routes_and_symptoms() {
    let home = page("index.html");
    for needed in [
        "Three ways in",
        "Two stops, 10 min.",
        "Two lessons, 40 min.",
        "<a class=\"listed\" href=\"part/one/?route=short#here\"><b>1.1</b> <span>Stop &lt;1.1&gt;</span> <small>5 min",
        "<a href=\"part/two/#here\"><q>It broke</q>",
        // The third quarter of the first lesson, which takes half of the ruler.
        "<g class=\"is-on\"><rect x=\"24.89%\" width=\"12.45%\"",
        ">1 to 2</text>",
    ] {
        assert!(home.contains(needed), "{needed} is missing in {home}");
    }
    let offer = ways_in::offer(&course()).0;
    assert!(offer.contains("Or take <a href=\"#ways-in\">10 minutes</a>, or <a href=\"#symptoms\">"), "{offer}");
}

#[test]
fn a_course_without_routes_and_symptoms_mentions_neither() {
    let course = Course { routes: Vec::new(), symptoms: Vec::new(), ..course() };
    assert!(!ways_in::offer(&course).0.contains("Or "));
    for (path, html) in render(&course, &shell(), &"https://example.org/".parse().unwrap(), &Memo::default()).unwrap() {
        assert!(!["ways-in", "symptom", "route-next"].iter().any(|word| html.contains(word)), "{path}");
    }
}

#[test]
fn each_stop_leads_to_the_next_and_the_last_leads_home() {
    let first = page("part/one/index.html");
    let (section, rest) = first.split_once("<h2 id=\"incident\">").unwrap();
    let (short, long) = ("href=\"../../part/two/?route=short#incident\"", "href=\"../../part/two/?route=long\"");
    assert!(section.contains(short) && !section.contains(long), "{section}");
    assert!(rest.contains(short) && rest.contains(long), "{rest}");
    assert!(page("part/two/index.html").contains("data-route=\"long\" href=\"../../#ways-in\""));
    assert!(!page("whole-course/index.html").contains("route-next"));
}

#[test]
fn the_page_for_what_is_not_found_works_at_any_depth_and_stays_out_of_indexes() {
    let html = page("404.html");
    assert!(html.contains("href=\"/a/b/contents/\"") && html.contains("href=\"/a/b/site-1.css\""));
    assert!(html.contains("<meta name=\"base\" content=\"/a/b/\">"), "for servers that show it elsewhere");
    assert!(html.contains("noindex") && !html.contains("canonical"));
}

#[test]
fn a_question_reads_without_a_script() {
    let html = page("part/one/index.html");
    assert!(html.contains("<fieldset class=\"predict\" id=\"who\""));
    assert!(html.contains("<input type=\"radio\" name=\"who\" value=\"b\""));
    assert!(html.contains("c<sub>1</sub>"));
    assert!(html.contains("</b>that it is <em>so</em></p>"));
    let answer = plate::recall(&predict(), "One idea.").into_string();
    assert!(answer.contains("<b>The point</b> One idea."), "{answer}");
    assert!(answer.starts_with("<details class=\"recall\" data-predict=\"who\" data-answer=\"b\">"));
    assert!(answer.contains("Because."));
}

#[test]
fn an_incident_s_facts_stand_under_its_heading() {
    let html = page("part/one/index.html");
    let facts = "<h2 id=\"incident\">Once</h2>\n<p class=\"incident\"><b>A &amp; B</b>, 1 May 2020: \
                 <a href=\"https://example.org/told\" rel=\"noreferrer\">What happened</a></p><p>It broke.</p>";
    assert!(html.contains(facts), "{html}");
}

#[test]
fn notes_and_questions_about_earlier_lessons_read_without_a_script() {
    let html = page("part/two/index.html");
    assert!(
        html.contains("<aside class=\"speaker\" role=\"note\"><b>3 min</b><p><b>Ask</b> Who?</p></aside>"),
        "{html}"
    );
    assert!(html.contains("<input type=\"checkbox\" id=\"notes\">"));
    let recall = "<summary>What is a term?</summary><p>A number. <a href=\"../../part/one/\">Lesson\u{a0}1</a></p>";
    assert!(html.contains(recall), "{html}");
    assert!(page("part/one/index.html").contains("<p>A number. <small>Lesson\u{a0}1</small></p>"));
}

#[test]
fn the_glossary_tells_each_word_and_its_lesson() {
    let html = page("glossary/index.html");
    assert!(html.contains("<div id=\"term\"><dt>term<small> also epoch</small></dt>"), "{html}");
    assert!(html.contains("A number that only grows. <a href=\"../part/one/\">Lesson\u{a0}1</a>"), "{html}");
}

#[test]
fn the_contents_lead_to_every_section_and_know_what_is_to_come() {
    let html = page("contents/index.html");
    for needed in [
        "2 lessons, about 1 hour in all; 1 more to come.",
        "<a href=\"../part/one/#here\">1.1 Here</a>",
        "Lesson &lt;three&gt;",
    ] {
        assert!(html.contains(needed), "{needed} is missing");
    }
    let lesson = page("part/one/index.html");
    assert!(
        lesson
            .contains("<summary><span data-here>On this page</span></summary><ol><li><a href=\"#here\">Here</a></li>"),
        "{lesson}"
    );
    assert!(!html.contains("to-take-away"), "what ends every lesson is listed in the lesson alone");
}

#[test]
fn a_search_finds_prose_and_questions_and_no_speaker_notes() {
    let course = course();
    let lesson = course.lessons().next().unwrap();
    let places = outline::places(lesson);
    let names: Vec<_> = places.iter().map(|place| (place.name(), &*place.anchor)).collect();
    let expected =
        [("Lesson <one>", "text"), ("1.1 Here", "here"), ("1.2 Once", "incident"), ("To take away", "to-take-away")];
    assert_eq!(names, expected.map(|(name, anchor)| (name.to_owned(), anchor)));
    assert!(places[1].text.contains("Client c<sub>1</sub>") && places[1].text.contains("Who leads?"));
    assert!(!places[1].text.contains("Who?") && !places[1].text.contains("Because"), "{}", places[1].text);
}

#[test]
fn a_site_without_an_index_has_no_button_that_does_nothing() {
    let with = page("part/one/index.html");
    assert!(
        with.contains("data-search") && with.contains("<meta name=\"search\" content=\"../../search-1/search.js\">")
    );
    let shell = Shell { search_js: String::new(), ..shell() };
    for (path, html) in render(&course(), &shell, &"https://example.org/".parse().unwrap(), &Memo::default()).unwrap() {
        assert!(!html.contains("data-search") && !html.contains("name=\"search\""), "{path}");
    }
}

#[test]
fn the_whole_course_stands_on_one_page_whose_links_stay_on_it() {
    let html = page("whole-course/index.html");
    assert!(html.contains("noindex") && !html.contains("canonical"), "each lesson is found at its own address");
    for needed in [
        "<article class=\"lesson\" id=\"one\">",
        "<a href=\"#one/here\"><b>1.1</b> Here</a>",
        "<h2 id=\"one/here\">Here</h2>",
        "<a href=\"#two/here\">Up</a>",
        "<p>A number. <a href=\"#one\">Lesson\u{a0}1</a></p>",
        "<div id=\"glossary/term\">",
        "<input type=\"checkbox\" id=\"notes\">",
    ] {
        assert!(html.contains(needed), "{needed} is missing");
    }
    assert!(!html.contains("Keep this prediction"), "what is pressed is left out");
}

#[test]
fn an_old_address_leads_on_without_a_script() {
    let html = page("old/first/index.html");
    assert!(html.contains("<meta http-equiv=\"refresh\" content=\"0; url=../../part/one/\">"), "{html}");
    assert!(html.contains("<link rel=\"canonical\" href=\"https://example.org/a/b/part/one/\">"));
    assert!(html.contains("<a href=\"../../part/one/\">"));
}

#[test]
fn an_old_address_that_a_page_of_the_site_has_is_refused() {
    let mut course = course();
    course.moved[0].from = "glossary/".into();
    let refused =
        render(&course, &shell(), &"https://example.org/".parse().unwrap(), &Memo::default()).unwrap_err().to_string();
    assert_eq!(refused, "course.toml: a page of the site stands at `glossary/`");
}

#[test]
fn a_lesson_with_a_picture_names_it_and_says_what_it_shows() {
    let picture = social::Picture { file: "social/one-1.png".into(), alt: "Two \"leaders\".".into() };
    let shell = Shell { pictures: [("one".to_owned(), picture)].into(), ..shell() };
    let pages = render(&course(), &shell, &"https://example.org/a".parse().unwrap(), &Memo::default()).unwrap();
    let html = |path: &str| &pages.iter().find(|(p, _)| p == path).unwrap().1;
    for needed in [
        "<meta property=\"og:image\" content=\"https://example.org/a/social/one-1.png\">",
        "<meta property=\"og:image:alt\" content=\"Two &quot;leaders&quot;.\">",
        "<meta name=\"twitter:image\" content=\"https://example.org/a/social/one-1.png\">",
    ] {
        assert!(html("part/one/index.html").contains(needed), "{needed} is missing");
    }
    assert!(html("part/two/index.html").contains("https://example.org/a/social.png"));
}

#[test]
fn a_track_takes_as_long_as_its_lessons_without_what_is_left_out() {
    let html = page("workshops/index.html");
    for row in [
        "open the course</td><td>15</td></tr><tr><td>0:15</td>",
        "1. Lesson &lt;one&gt;</a><br><small>Skip: 1.2 Once</small></td><td>17</td>",
        "<td>0:32</td><td>Break</td><td>10</td>",
        "2. Lesson &lt;two&gt;</a></td><td>20</td>",
        "<td>1:02</td><th scope=\"row\">End, and total</th><td><b>62</b></td>",
    ] {
        assert!(html.contains(row), "{row} is missing in {html}");
    }
}

#[test]
fn a_choice_is_stored_by_its_own_letter_wherever_it_is_shown() {
    let asked = plate::predict(&predict()).into_string();
    assert!(asked.contains(r#"value="b" data-letter="a"><i>a</i><span>Nobody"#), "{asked}");
    let answered = plate::recall(&predict(), "").into_string();
    assert!(answered.contains("data-answer=\"b\"") && answered.contains("<b>a. </b>"), "{answered}");
}

#[test]
fn the_presenter_finds_each_section_with_its_notes() {
    let html = page("presenter/index.html");
    let section = concat!(
        r#"<li data-section="incident" data-minutes="3"><h3><a href="../part/one/#incident" target="cutset-room">"#,
        r#"<span class="no">1.2</span> Once</a></h3><aside class="speaker" role="note"><b>3 min</b>"#,
    );
    assert!(html.contains(section), "{html}");
    assert!(page("part/one/index.html").contains("href=\"../../presenter/#one\" target=\"cutset-presenter\""));
}

#[test]
fn the_sitemap_lists_what_can_be_read() {
    let text = sitemap::sitemap(&course(), &"https://example.org/a".parse().unwrap());
    let listed: Vec<_> = text.split("<loc>").skip(1).map(|rest| rest.split('<').next().unwrap()).collect();
    assert_eq!(
        listed,
        [
            "https://example.org/a/",
            "https://example.org/a/part/one/",
            "https://example.org/a/part/two/",
            "https://example.org/a/contents/",
            "https://example.org/a/glossary/",
            "https://example.org/a/playground/",
            "https://example.org/a/workshops/"
        ]
    );
}

#[test]
fn what_earlier_runs_left_is_swept_away_with_its_compressed_copies() {
    let folder = built();
    for stale in ["site-0.css", "site-0.css.br", "app-0_bg.wasm", "app-0.js.gz", "app-0.js"] {
        files::write(&folder.path().join(stale), b"old").unwrap();
    }
    let before = built();
    sweep(folder.path(), &shell()).unwrap();
    let names = |folder: &tempfile::TempDir| {
        let all = files::walk(folder.path()).unwrap();
        all.iter().map(|path| path.strip_prefix(folder.path()).unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(names(&folder), names(&before));
}

#[test]
fn the_preloaded_fonts_and_all_fonts_keep_to_their_budgets() {
    let fonts = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../public/fonts");
    let size = |file: &Path| std::fs::metadata(file).unwrap().len();
    let all: u64 = files::walk(&fonts)
        .unwrap()
        .iter()
        .filter(|f| f.extension().is_some_and(|e| e == "woff2"))
        .map(|f| size(f))
        .sum();
    let preloaded: u64 = chrome::PRELOADED.iter().map(|f| size(&fonts.join("..").join(f))).sum();
    assert!(preloaded <= 90_000 && all <= 155_000, "preloaded {preloaded}, all {all}");
}

#[test]
fn remembered_pages_are_those_of_a_fresh_render_after_any_edit() {
    fn first(course: &mut Course) -> &mut Lesson {
        course.parts[0].entries[0].lesson.as_mut().unwrap()
    }
    let edits: [fn(&mut Course, &mut Shell); 8] = [
        |course, _| first(course).page.body.push(Block::Html("<p>More.</p>".into())),
        |course, _| first(course).meta.deck = "Another deck.".into(),
        |course, _| {
            course.parts[0].entries[0].title = "Renamed".into();
            first(course).meta.title = "Renamed".into();
        },
        |course, _| course.routes[0].stops[1].target.title = "Another section".into(),
        |course, _| course.parts[0].title = "Another part".into(),
        |course, _| course.parts[0].entries[1].lesson = None,
        |course, _| course.title = "Another course".into(),
        |_, shell| shell.page_js = "page-2.js".into(),
    ];
    let (mut course, mut shell, url) =
        (Course { workshops: None, ..course() }, shell(), "https://example.org/".parse().unwrap());
    let mut memo = Memo::default();
    memo.validate(&course, &shell);
    let mut before = render(&course, &shell, &url, &memo).unwrap();
    for (nth, edit) in edits.iter().enumerate() {
        edit(&mut course, &mut shell);
        memo.validate(&course, &shell);
        if nth == 0 {
            assert!(memo.get_or(Some("two"), "page", || panic!("the other lesson is rendered again")).is_ok());
        }
        let after = render(&course, &shell, &url, &memo).unwrap();
        assert!(after == render(&course, &shell, &url, &Memo::default()).unwrap(), "edit {nth} left a stale page");
        assert!(after != before, "edit {nth} changed nothing");
        before = after;
    }
}
