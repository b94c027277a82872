//! A lesson's page, its blocks and its outline.

use maud::html;

use super::fixture::{assets, course, page, sample_prediction};
use crate::assets::{Assets, PreviewImage};
use crate::blocks::prediction;
use crate::components::render_cache::RenderCache;
use crate::{outline, pages};

#[test]
fn a_prediction_is_readable_without_javascript() {
    let html = page("part/one/index.html");
    assert!(html.contains("<fieldset class=\"predict\" id=\"who\""));
    assert!(html.contains("<input type=\"radio\" name=\"who\" value=\"b\""));
    assert!(html.contains("c<sub>1</sub>"));
    assert!(html.contains("</b>that it is <em>so</em></p>"));
    let answer = prediction::answer(&sample_prediction(), Some("One idea."), &html! {}).into_string();
    assert!(answer.contains("<b>The point</b> One idea."), "{answer}");
    assert!(answer.starts_with("<div class=\"recall\" data-predict=\"who\" data-answer=\"b\">"));
    assert!(answer.contains("Because."));
}

#[test]
fn a_shuffled_choice_keeps_its_original_letter_as_its_value() {
    let question = prediction::question(&sample_prediction()).into_string();
    assert!(question.contains(r#"value="b" data-letter="a"><i>a</i><span>Nobody"#), "{question}");
    let answer = prediction::answer(&sample_prediction(), None, &html! {}).into_string();
    assert!(answer.contains("data-answer=\"b\"") && answer.contains("<b>a. </b>"), "{answer}");
}

#[test]
fn an_incident_is_cited_under_its_heading() {
    let html = page("part/one/index.html");
    let citation = "<h2 id=\"incident\">Once</h2>\n<p class=\"incident\"><b>A &amp; B</b>, 1 May 2020: \
                 <a href=\"https://example.org/postmortem\" rel=\"noreferrer\">What happened</a></p><p>It broke.</p>";
    assert!(html.contains(citation), "{html}");
}

#[test]
fn speaker_notes_and_recall_questions_are_readable_without_javascript() {
    let html = page("part/two/index.html");
    assert!(
        html.contains("<aside class=\"speaker\" role=\"note\"><b>3 min</b><p><b>Ask</b> Who?</p></aside>"),
        "{html}"
    );
    assert!(html.contains("<input type=\"checkbox\" id=\"notes\">"));
    let recall = "<summary>What is a term?</summary><p>A number. <a href=\"../../part/one/\">Lesson\u{a0}1</a></p>";
    assert!(html.contains(recall), "{html}");
    assert!(html.contains("From earlier lessons") && !page("part/one/index.html").contains("From earlier lessons"));
    assert!(page("part/one/index.html").contains("<p>A number. <small>Lesson\u{a0}1</small></p>"));
}

#[test]
fn each_stop_of_a_route_links_to_the_next_and_the_last_sums_up() {
    let first = page("part/one/index.html");
    let (bar, text) = first.split_once("<main").unwrap();
    assert!(bar.contains("Stop 1 of 2"));
    let (section, rest) = text.split_once("<h2 id=\"incident\">").unwrap();
    let short = "href=\"../../part/two/?route=short#incident\"";
    let long = "href=\"../../part/two/?route=long\"";
    assert!(section.contains(short) && !section.contains(long), "{section}");
    assert!(rest.contains(short) && rest.contains(long), "{rest}");
    let summary = "<li><a href=\"../../part/one/?route=long\">Stop &lt;1&gt;</a> Learn one.</li>";
    assert!(page("part/two/index.html").contains(summary));
    assert!(!page("whole-course/index.html").contains("route-next"));
}

#[test]
fn a_section_of_the_outline_has_its_prose_but_no_notes_questions_or_answers() {
    let course = course();
    let lesson = course.lessons().next().unwrap();
    let items = outline::items(lesson);
    let names: Vec<_> = items.iter().map(|item| (item.link_text(), &*item.anchor)).collect();
    let expected = [("Lesson <one>", "text"), ("Here", "here"), ("Once", "incident"), ("To take away", "to-take-away")];
    assert_eq!(names, expected.map(|(name, anchor)| (name.to_owned(), anchor)));
    assert!(items[1].html.contains("Client c<sub>1</sub>"));
    assert!(["Who?", "Who leads?", "Because"].iter().all(|text| !items[1].html.contains(text)), "{}", items[1].html);
}

#[test]
fn a_lesson_uses_its_own_preview_image_if_it_has_one() {
    let image = PreviewImage { file: "social/one-1.png".into(), alt: "Two \"leaders\".".into() };
    let assets = Assets { preview_images: [("one".to_owned(), image)].into(), ..assets() };
    let pages =
        pages::render_all(&course(), &assets, &"https://example.org/a".parse().unwrap(), &RenderCache::default())
            .unwrap();
    let html = |path: &str| &pages.iter().find(|page| page.path == path).unwrap().content;
    for expected in [
        "<meta property=\"og:image\" content=\"https://example.org/a/social/one-1.png\">",
        "<meta property=\"og:image:alt\" content=\"Two &quot;leaders&quot;.\">",
        "<meta name=\"twitter:image\" content=\"https://example.org/a/social/one-1.png\">",
    ] {
        assert!(html("part/one/index.html").contains(expected), "{expected} is missing");
    }
    assert!(html("part/two/index.html").contains("https://example.org/a/social.png"));
}
