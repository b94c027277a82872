//! The presenter's page: for each lesson what to ask, show and mind, section by section, with links that open each plate
//! at its moment.
//!
//! It reads and prints as it stands. The components in `app::components::presenter` make it the window that leads the projector's.

use course::Lesson;
use maud::{Markup, html};

use super::chrome::{self, About};
use super::context::Context;
use super::room::BUNDLE;
use super::steps::{ROOM, steps};
use super::{paths, workshops_page};

/// The whole document.
pub(super) fn render(context: &Context) -> String {
    let course = context.course;
    let description =
        "What to ask, what to show and what to mind in each lesson, in step with the window that the room sees.";
    let about = About {
        indexed: false,
        parts: ["presenter"].into(),
        class: Some("presenter"),
        ..About::text(context, "Presenter’s window", description)
    };
    let body = html! {
        @for style in ["room.css", "presenter.css"] { link rel="stylesheet" href=(BUNDLE.at(context, style)); }
        script type="module" src=(BUNDLE.at(context, "presenter.js")) {}
        a.skip href="#text" { "Skip to the notes" }
        (chrome::bar(context))
        main.talks id="text" {
            header.talks-head {
                h1 { "Presenter’s window" }
                p.deck { "Choose a lesson to see its notes. Their headings and buttons lead the projector, which has a window of its own." }
                nav.talks-list aria-label="The notes of each lesson" {
                    @for lesson in course.lessons() {
                        a href={ "#" (lesson.id) } { span.no { (lesson.meta.number) } " " (lesson.meta.title) }
                    }
                }
            }
            (desk(context))
            @for lesson in course.lessons() { (talk(context, lesson)) }
        }
        (chrome::foot(context))
    };
    chrome::document(context, &about, &body)
}

/// The placeholder for the desk, with what it needs to know of the course.
fn desk(context: &Context) -> Markup {
    let workshops = context.course.workshops.as_ref();
    html! {
        section.desk.needs-script aria-label="Time and tools" data-workshops=[workshops.map(|_| context.links.to(paths::WORKSHOPS))] {
            p role="status" { "Loading the presenter’s tools…" }
            @for (nth, track) in workshops.iter().flat_map(|workshops| &workshops.tracks).enumerate() {
                data hidden id=(workshops_page::track_id(nth)) value=(serde_json::json!(workshops_page::timetable(context, track))) { (track.title) }
            }
        }
    }
}

/// A lesson as it is presented.
fn talk(context: &Context, lesson: &Lesson) -> Markup {
    let address = context.links.to(&lesson.path());
    let title = format!("{}-title", lesson.id);
    html! {
        section.talk id=(lesson.id) aria-labelledby=(title) data-minutes=(lesson.meta.minutes)
            data-page=(lesson.path()) data-title=(lesson.meta.title) {
            h2 id=(title) {
                a href=(address) target=(ROOM) { (lesson.meta.number) ". " (lesson.meta.title) }
                small { (lesson.meta.minutes) " min" }
            }
            ol { @for step in steps(lesson) { (step.render(lesson, &address)) } }
        }
    }
}
