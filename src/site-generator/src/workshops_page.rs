//! The page for hosts: `content/workshops.md`, with the tracks and how long they take.

use course::{Block, Lesson, Track, Workshops};
use maud::{Markup, PreEscaped, html};
use serde::Serialize;

use super::chrome::{self, About, lower_figures};
use super::context::Context;
use super::{paths, steps};

/// The whole document.
pub(super) fn render(context: &Context, workshops: &Workshops) -> String {
    let prose = workshops.page.body.iter().filter_map(|block| match block {
        Block::Html(html) => Some(lower_figures(html)),
        Block::Lab(_) | Block::Predict(_) | Block::Notes(_) | Block::Board(_) | Block::Worksheet(_) => None,
    });
    let prose = with_tracks(&prose.collect::<String>(), &tracks(context, &workshops.tracks));
    let body = html! {
        a.skip href="#text" { "Skip to the text" }
        (chrome::bar(context))
        main.lesson id="text" {
            header.lesson-head {
                div {
                    h1 { (workshops.title) }
                    p.deck { (workshops.deck) }
                    ul.meta { @for section in &workshops.page.sections { li { a href={ "#" (section.anchor) } { (section.title) } } } }
                }
            }
            (PreEscaped(prose))
        }
        (chrome::foot(context))
    };
    chrome::document(context, &About::text(context, &workshops.title, &workshops.deck), &body)
}

/// The prose with the tracks at the end of their section.
fn with_tracks(prose: &str, tracks: &Markup) -> String {
    let start = prose.find("<h2 id=\"tracks\">").map_or(prose.len(), |at| at + 1);
    let end = prose[start..].find("<h2 ").map_or(prose.len(), |next| start + next);
    [&prose[..end], &tracks.0, &prose[end..]].concat()
}

fn tracks(context: &Context, tracks: &[Track]) -> Markup {
    html! { @for (nth, track) in tracks.iter().enumerate() { (table(context, nth, track)) } }
}

/// What the presenter's window calls a track.
pub(super) fn track_id(nth: usize) -> String {
    format!("track-{}", nth + 1)
}

/// A lesson in a track's timetable.
#[derive(Serialize)]
pub(super) struct Slot<'a> {
    lesson: &'a str,
    /// The minute that it begins at.
    from: u32,
    minutes: u32,
    /// The sections that are left out.
    skipped_anchors: &'a [String],
    /// The minutes of the break after it.
    break_minutes: u32,
}

/// When each lesson of a track begins, counted from when people arrive.
pub(super) fn timetable<'a>(context: &Context, track: &'a Track) -> Vec<Slot<'a>> {
    let mut next = track.arrival;
    let slots = track.lessons.iter().filter_map(|(id, without)| {
        let minutes = minutes(context.course.lesson(id)?, without);
        let (from, pause) = (next, track.breaks.get(id).copied().unwrap_or_default());
        next += minutes + pause;
        Some(Slot { lesson: id, from, minutes, skipped_anchors: without, break_minutes: pause })
    });
    slots.collect()
}

fn table(context: &Context, nth: usize, track: &Track) -> Markup {
    let slots = timetable(context, track);
    let clock = |minutes: u32| format!("{}:{:02}", minutes / 60, minutes % 60);
    let row = |from: u32, what: Markup, minutes: u32| {
        html! { @if minutes > 0 { tr { td { (clock(from)) } td { (what) } td { (minutes) } } } }
    };
    let name = |slot: &Slot| {
        html! {
            @if let Some(lesson) = context.course.lesson(slot.lesson) {
                a href=(context.links.to(&lesson.path())) { (lesson.meta.number) ". " (lesson.meta.title) }
                @if !slot.skipped_anchors.is_empty() { br; small { "Skip: " (left_out(lesson, slot.skipped_anchors)) } }
            }
        }
    };
    let all = slots.last().map_or(track.arrival, |last| last.from + last.minutes + last.break_minutes);
    html! {
        h3 { (track.title) }
        @if !track.blurb.is_empty() { p { (chrome::named(&track.blurb)) } }
        div.table tabindex="0" {
            table {
                thead { tr { th scope="col" { "At" } th scope="col" { "What" } th scope="col" { "Minutes" } } }
                tbody {
                    (row(0, html! { "Arrive, join the network, open the course" }, track.arrival))
                    @for slot in &slots {
                        (row(slot.from, name(slot), slot.minutes))
                        (row(slot.from + slot.minutes, html! { "Break" }, slot.break_minutes))
                    }
                    tr { td { (clock(all)) } th scope="row" { "End, and total" } td { b { (all) } } }
                }
            }
        }
        p {
            a href=(context.links.to(&format!("{}#{}", paths::PRESENTER, track_id(nth)))) {
                "Open this track in the presenter’s window" span.vh { ": " (track.title) }
            }
        }
    }
}

/// The titles of the sections that are left out.
fn left_out(lesson: &Lesson, without: &[String]) -> String {
    let sections = lesson.page.sections.iter().filter(|section| without.contains(&section.anchor));
    sections.map(|section| format!("{} {}", section.number, section.title)).collect::<Vec<_>>().join("; ")
}

/// How long a lesson takes without these sections, by its own figures.
fn minutes(lesson: &Lesson, without: &[String]) -> u32 {
    let steps = steps::steps(lesson);
    let spared = steps.iter().filter(|step| without.iter().any(|anchor| anchor == step.anchor));
    lesson.meta.minutes.saturating_sub(spared.map(steps::Step::minutes).sum())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tracks_stand_at_the_end_of_their_section() {
        let tracks = html! { "T" };
        let prose = "<h2 id=\"a\">A</h2><h2 id=\"tracks\">Tracks</h2><p>Two.</p><h2 id=\"b\">B</h2>";
        let expected = "<h2 id=\"a\">A</h2><h2 id=\"tracks\">Tracks</h2><p>Two.</p>T<h2 id=\"b\">B</h2>";
        assert_eq!(with_tracks(prose, &tracks), expected);
        assert_eq!(with_tracks("<h2 id=\"tracks\">Tracks</h2>", &tracks), "<h2 id=\"tracks\">Tracks</h2>T");
    }
}
