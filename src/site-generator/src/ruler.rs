//! The course as a ruler, with each lesson as wide as its minutes, on which a way in marks its share.
//!
//! Positions are percentages of the width, so that the ruler stretches and its labels don't.

use course::Course;
use course::Lesson;
use course::routes::Route;
use maud::{Markup, html};

use super::chrome::roman;

/// The gaps between lessons and between parts, in a course of up to `ROOMY` lessons. Longer courses have narrower ones.
const LESSON_GAP: f64 = 0.42;
const PART_GAP: f64 = 1.8;
const ROOMY: f64 = 30.0;
/// The width of the narrowest mark that is easy to see.
const MIN_MARK: f64 = 0.85;
/// The width of a label's character on the narrowest ruler.
const CHARACTER: f64 = 2.3;

/// A stretch of the ruler.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Span {
    x: f64,
    width: f64,
}

/// A written lesson on the ruler.
struct Segment<'a> {
    lesson: &'a Lesson,
    /// The number of its part, from 1.
    part: usize,
    span: Span,
}

/// Text under the ruler.
#[derive(Debug, PartialEq)]
struct Label {
    x: f64,
    is_centred: bool,
    text: String,
}

/// The ruler with all lessons marked, and the parts labelled.
pub(super) fn whole(course: &Course) -> Markup {
    let segments = segments(course);
    let parts = segments.chunk_by(|a, b| a.part == b.part);
    let labels = parts.map(|part| Label { x: part[0].span.x, is_centred: false, text: roman(part[0].part) });
    draw(&[], &segments.iter().map(|segment| segment.span).collect::<Vec<_>>(), labels.collect())
}

/// The ruler with a route's stops marked and labelled. Consecutive lessons share a label.
pub(super) fn route(course: &Course, route: &Route) -> Markup {
    let segments = segments(course);
    let mut marks = Vec::new();
    for Segment { lesson, span, .. } in &segments {
        let mut targets: Vec<_> =
            route.stops.iter().map(|stop| &stop.target).filter(|to| to.lesson == lesson.id).collect();
        targets.sort_by_key(|target| target.start);
        let scale = span.width / f64::from(lesson.meta.minutes.max(1));
        for target in targets {
            let width = (f64::from(target.minutes) * scale).max(MIN_MARK).min(span.width);
            let x = span.x + (f64::from(target.start) * scale).min(span.width - width);
            marks.push((Span { x, width }, target.section.is_none().then_some(lesson.meta.number), &target.number));
        }
    }
    let runs = marks.chunk_by(|(_, a, _), (_, b, _)| a.zip(*b).is_some_and(|(a, b)| a + 1 == b));
    let labels = runs.map(|run| {
        let ((first, from, number), (last, to, _)) = (run[0], run[run.len() - 1]);
        let text = from.zip(to).map_or_else(|| number.clone(), |(from, to)| range(from, to));
        Label { x: f64::midpoint(first.x, last.x + last.width), is_centred: true, text }
    });
    let lessons: Vec<_> = segments.iter().map(|segment| segment.span).collect();
    draw(&lessons, &marks.iter().map(|(span, ..)| *span).collect::<Vec<_>>(), labels.collect())
}

/// "16 to 18", or "16".
pub(super) fn range(first: u32, last: u32) -> String {
    if first == last { first.to_string() } else { format!("{first} to {last}") }
}

fn segments(course: &Course) -> Vec<Segment<'_>> {
    let parts = (1..).zip(&course.parts);
    let lessons =
        parts.flat_map(|(number, part)| part.entries.iter().filter_map(move |e| Some((number, e.lesson.as_ref()?))));
    let lessons: Vec<(usize, &Lesson)> = lessons.collect();
    let squeeze = (ROOMY / lessons.len() as f64).min(1.0);
    let gap = |pair: &[(usize, &Lesson)]| squeeze * if pair[0].0 == pair[1].0 { LESSON_GAP } else { PART_GAP };
    let gaps: Vec<f64> = lessons.windows(2).map(gap).chain([0.0]).collect();
    let minutes: u32 = lessons.iter().map(|(_, lesson)| lesson.meta.minutes).sum();
    let scale = (100.0 - gaps.iter().sum::<f64>()) / f64::from(minutes.max(1));
    let mut x = 0.0;
    let mut segments = Vec::new();
    for ((part, lesson), gap) in lessons.into_iter().zip(gaps) {
        let width = f64::from(lesson.meta.minutes) * scale;
        segments.push(Segment { lesson, part, span: Span { x, width } });
        x += width + gap;
    }
    segments
}

/// Moves labels in from the ruler's ends, and drops those that would run into the one before.
fn fit(labels: Vec<Label>) -> Vec<Label> {
    let mut free_from = 0.0;
    let fitted = labels.into_iter().filter_map(|label| {
        let width = label.text.len() as f64 * CHARACTER;
        let lead = if label.is_centred { width / 2.0 } else { 0.0 };
        let left = (label.x - lead).min(100.0 - width).max(0.0);
        (left >= free_from).then(|| {
            free_from = left + width + CHARACTER / 2.0;
            Label { x: left + lead, ..label }
        })
    });
    fitted.collect()
}

/// The list beside the ruler says the same, so screen readers skip it.
fn draw(lessons: &[Span], marks: &[Span], labels: Vec<Label>) -> Markup {
    let percent = |value: f64| format!("{value:.2}%");
    let rects = |spans: &[Span]| html! { @for span in spans { rect x=(percent(span.x)) width=(percent(span.width)) height="20" {} } };
    html! {
        svg.course-ruler width="100%" height="38" aria-hidden="true" {
            (rects(lessons))
            g.is-on { (rects(marks)) }
            @for label in fit(labels) {
                text x=(percent(label.x)) y="35" text-anchor=[label.is_centred.then_some("middle")] { (label.text) }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_stay_on_the_ruler_and_clear_of_each_other() {
        let labels = [(0.5, "1.1"), (4.0, "2.1"), (50.0, "12"), (99.5, "23.6")];
        let fitted = fit(labels.map(|(x, text)| Label { x, is_centred: true, text: text.into() }).into());
        let fitted: Vec<_> = fitted.iter().map(|label| format!("{} at {:.2}", label.text, label.x)).collect();
        assert_eq!(fitted, ["1.1 at 3.45", "12 at 50.00", "23.6 at 95.40"]);
    }
}
