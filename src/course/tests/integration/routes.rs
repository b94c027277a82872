//! Routes and symptoms: they take numbers, titles and minutes from the lessons, and their links are checked.

use course::Course;
use course::routes::LessonLink;

use crate::common::{self, COURSE};

const MANIFEST: &str = include_str!("../fixture/course.toml");
const LESSON: &str = include_str!("../fixture/agreement/leaders.md");
const UNWRITTEN_LESSON: &str = "[[part.lesson]]\nid = \"logs\"\nnumber = 2\ntitle = \"Logs\"\nblurb = \"B\"\n";

/// Reads a course with this file, and a lesson of ten minutes whose second section has the labs and takes seven.
fn read(file: &str, text: &str) -> Result<Course, String> {
    let notes = |minutes: u32| format!("```notes\nminutes = {minutes}\nask = \"Why?\"\n```\n");
    let sections = format!("## First\n\n{}\n## Two labs\n\n{}\n{}", notes(3), notes(5), notes(2));
    common::read(&[
        ("course.toml", &format!("{MANIFEST}\n{UNWRITTEN_LESSON}")),
        ("home.md", common::HOME),
        ("agreement/leaders.md", &LESSON.replace("## Two labs\n", &sections)),
        (file, text),
    ])
}

fn read_symptom_target(to: &str) -> Result<LessonLink, String> {
    let text = format!("[[symptom]]\ntext = \"It's down\"\nto = \"{to}\"\nalso = [\"outage\"]\n");
    read("symptoms.toml", &text).map(|course| course.symptoms[0].target.clone())
}

fn route_toml(id: &str, stops: &str) -> String {
    format!("[[route]]\nid = \"{id}\"\ntitle = \"T\"\nblurb = \"B\"\nstops = [{stops}]\n")
}

#[test]
fn a_target_has_the_title_and_minutes_of_its_lesson_or_section() {
    for (to, expected) in [
        ("leaders", (None, "Leaders", 0, 10)),
        ("leaders#first", (Some("first"), "First", 0, 3)),
        ("leaders#two-labs", (Some("two-labs"), "Two labs", 3, 7)),
        ("leaders#split", (Some("split"), "Two labs", 3, 7)),
    ] {
        let LessonLink { anchor, title, start_minute: start, minutes, .. } = read_symptom_target(to).unwrap();
        assert_eq!((anchor.as_deref(), &*title, start, minutes), expected);
    }
}

#[test]
fn a_broken_link_is_reported_with_its_file_and_line() {
    for (to, expected) in [
        ("leader", "there is no lesson `leader`; did you mean `leaders`?"),
        ("logs", "the lesson `logs` isn't written yet; write it, or refer to another lesson"),
        ("leaders#frist", "there is no section or lab `#frist` in lesson `leaders`; did you mean `first`?"),
        ("leaders#splat", "there is no section or lab `#splat` in lesson `leaders`; did you mean `split`?"),
    ] {
        assert_eq!(read_symptom_target(to).unwrap_err(), format!("symptoms.toml:3: {expected}"));
        let routes = route_toml("short", &format!("\n{{ to = \"{to}\" }}"));
        assert_eq!(read("routes.toml", &routes).unwrap_err(), format!("routes.toml:6: {expected}"));
    }
}

#[test]
fn a_route_takes_as_long_as_its_stops() {
    let stops = r#"{ to = "leaders#first", question = "Who's first?" }, { to = "leaders#split" }"#;
    let course = read("routes.toml", &route_toml("short", stops)).unwrap();
    assert_eq!(course.routes[0].minutes(), Some(10));
    assert_eq!(course.routes[0].stops[0].question.as_deref(), Some("Who’s first?"));
    assert!(course.symptoms.is_empty());
}

#[test]
fn a_route_needs_a_unique_id_and_distinct_stops() {
    let stop = r#"{ to = "leaders" }"#;
    for (routes, expected) in [
        (route_toml("A b", stop), "routes.toml:2: `A b` is not a valid id"),
        (route_toml("a", stop).repeat(2), "routes.toml:7: the id `a` is already taken"),
        (route_toml("a", ""), "routes.toml:5: the route has no stops"),
        (route_toml("a", stop).replace("\"T\"", "\"\""), "routes.toml:3: this text is empty"),
        (route_toml("a", &format!("{stop}, {{ to = \"leaders#first\" }}")), "routes.toml:5: `leaders#first` overlaps"),
    ] {
        let problem = read("routes.toml", &routes).unwrap_err();
        assert!(problem.starts_with(expected), "{problem}");
    }
}

#[test]
fn the_shortest_route_takes_about_as_long_as_its_title_says() {
    let route = &COURSE.routes[0];
    assert_eq!(route.title, "20 minutes");
    assert!(matches!(route.minutes(), Some(18..=22)), "{:?}", route.minutes());
}
