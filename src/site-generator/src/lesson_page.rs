//! A lesson as a page: head, sections, plates, questions, challenge, closing matter.

use std::collections::BTreeSet;

use course::{Block, Entry, Incident, Lesson, Origin, Part, Practice, Source, SpeakerNotes};
use maud::{Markup, PreEscaped, html};

use super::chrome::{self, About, lower_figures, plural, raw, roman};
use super::context::Context;
use super::outline::{self, Kind};
use super::problem::Problem;
use super::regions::{self, Opening, Piece};
use super::{code_blocks, paper, paths, plate, routes, worksheet};

/// The whole document.
pub(super) fn render(context: &Context, lesson: &Lesson) -> Result<String, Problem> {
    let meta = &lesson.meta;
    let about = About {
        live: lesson.page.labs().next().is_some() || lesson.page.boards().next().is_some(),
        parts: parts(lesson),
        lesson: Some(&lesson.id),
        ..About::text(context, &meta.title, &meta.deck)
    };
    let body = html! {
        a.skip href="#text" { "Skip to the text" }
        (bar(context, lesson))
        main.lesson id="text" {
            (text(context, lesson)?)
            (paper::form(&paper::LESSON, &html! { a href=(context.links.to(paths::WHOLE_COURSE)) { "The whole course on one page" } }))
            (turn(context, lesson))
        }
        (chrome::foot(context))
        (worksheet::needs(context, &lesson.page))
    };
    Ok(chrome::document(context, &about, &body))
}

/// All that there is to read, from the title to the sources.
pub(super) fn text(context: &Context, lesson: &Lesson) -> Result<Markup, Problem> {
    let meta = &lesson.meta;
    let place = context.course.entries().find(|(_, entry)| entry.id == lesson.id);
    let (part, _) = place.expect("a written lesson stands in the course");
    let (body, practice) = blocks(context, lesson, &head(context, lesson, part))?;
    Ok(html! {
        (body)
        (recalls(context, lesson))
        @if !meta.takeaways.is_empty() {
            (heading(outline::TO_TAKE_AWAY))
            // Above the questions it would tell which answer is wrong.
            @if let Some(belief) = &meta.misconception { p.belief { b { "A belief to leave behind" } (raw(belief)) } }
            ol.take { @for takeaway in &meta.takeaways { li { (raw(takeaway)) } } }
        }
        (practice)
        @if !meta.sources.is_empty() {
            (heading((outline::SOURCES.0, "Sources and further reading")))
            ul.reading { @for source in &meta.sources { (reading(source)) } }
        }
        (credit(lesson.page.origin))
    })
}

/// The attribution that the stock lessons' licence asks for.
fn credit(origin: Origin) -> Markup {
    html! {
        @if origin != Origin::Own {
            p.credit {
                "This lesson is " @if origin == Origin::Adapted { "adapted " } "from Cutset, by The Cutset authors, "
                a href="https://creativecommons.org/licenses/by/4.0/" rel="license noreferrer" { "CC BY 4.0" } "."
            }
        }
    }
}

/// The parts of the app that the page's plates need.
fn parts(lesson: &Lesson) -> BTreeSet<&str> {
    let protocols = lesson.page.labs().map(|block| block.lab.scenario.protocol.name());
    let drawn =
        lesson.page.labs().filter(|block| viz::has_drawings(&block.lab, &block.lesson_text)).map(|_| "drawings");
    let scenes = lesson.page.labs().filter_map(|block| block.lesson_text.stake.scene_chunk());
    protocols.chain(drawn).chain(scenes).chain(lesson.page.boards().map(|_| "history")).collect()
}

/// The bar above a lesson, with a menu of its sections and one of the course's lessons.
fn bar(context: &Context, here: &Lesson) -> Markup {
    let parts = &context.course.parts;
    let total = context.course.entries().count();
    html! {
        header.bar {
            div.bar-start { (chrome::wordmark(context)) (on_this_page(here)) }
            nav.course aria-label="Course" {
                details.bar-menu {
                    summary { span { "Lesson " (here.meta.number) " of " (total) } }
                    ol.has-parts[parts.len() > 1] {
                        @for (number, part) in (1..).zip(parts) {
                            li {
                                @if parts.len() > 1 { b { "Part " (roman(number)) ": " (part.title) } }
                                ol { @for entry in &part.entries { li { (menu_entry(context, here, entry)) } } }
                            }
                        }
                    }
                }
            }
            div.bar-tools {
                a.btn.opt href=(context.links.to("contents/")) { "Contents" }
                (chrome::tools(context.shell))
            }
        }
    }
}

fn menu_entry(context: &Context, here: &Lesson, entry: &Entry) -> Markup {
    let name = format!("{}. {}", entry.number, entry.title);
    html! {
        @match &entry.lesson {
            Some(lesson) if lesson.id == here.id => a href="#text" aria-current="page" { (name) },
            Some(lesson) => a href=(context.links.to(&lesson.path())) data-lesson=(lesson.id) {
                (name) span data-done hidden { (chrome::icon("ok")) span.vh { ", done" } }
            },
            None => span { (name) " (to come)" },
        }
    }
}

fn head(context: &Context, lesson: &Lesson, part: &Part) -> Markup {
    let meta = &lesson.meta;
    let number = context.course.parts.iter().position(|p| p.id == part.id).map_or(1, |i| i + 1);
    let boards = || lesson.page.boards().map(|block| &block.board);
    let plates = lesson.page.labs().count() + boards().count();
    let challenges = lesson.page.labs().filter(|block| block.lab.challenge.is_some()).count()
        + boards().filter(|board| board.aim.is_some()).count();
    let builds_on: Vec<&Entry> =
        context.course.entries().map(|(_, entry)| entry).filter(|entry| meta.builds_on.contains(&entry.id)).collect();
    html! {
        header.lesson-head {
            p.eyebrow {
                @if context.course.parts.len() > 1 { b { "Part " (roman(number)) } (part.title) } @else { (context.course.title) }
            }
            div {
                h1 { (meta.title) }
                @if !meta.deck.is_empty() { p.deck { (meta.deck) } }
                ul.meta {
                    li { "Lesson " (meta.number) }
                    li { "About " (meta.minutes) " minutes" }
                    @if let Some(minutes) = course::whole::practice_minutes(&lesson.page) {
                        li { a href={ "#" (Practice::ANCHOR) } { "Optional practice" } ": " (minutes) " minutes" }
                    }
                    @if plates > 0 {
                        li {
                            (plural(plates, "lab"))
                            @if challenges > 0 { ", " (plural(challenges, "challenge")) }
                            span.no-script { ": drawings here, live where scripts run" }
                        }
                    }
                    @for entry in builds_on {
                        li {
                            "Builds on "
                            @match &entry.lesson {
                                Some(lesson) => a href=(context.links.to(&lesson.path())) { (entry.number) ". " (entry.title) },
                                None => { (entry.number) ". " (entry.title) " (to come)" }
                            }
                        }
                    }
                }
                div.meta {
                    @if !meta.goals.is_empty() {
                        details.aims id="aims" {
                            summary { "By the end you can…" }
                            ul { @for goal in &meta.goals { li { (raw(goal)) } } }
                        }
                    }
                    @if lesson.page.notes().next().is_some() { div.notes-place { (for_presenters(context, lesson)) } }
                }
            }
        }
    }
}

/// The tools for teaching a lesson, folded away from its readers.
fn for_presenters(context: &Context, lesson: &Lesson) -> Markup {
    let window = context.links.to(&format!("{}#{}", paths::PRESENTER, lesson.id));
    html! {
        details.for-presenters {
            summary { "Teaching this?" }
            p { label.notes-on { input type="checkbox" id="notes"; " Speaker notes" } " show what to ask and what to point out, in the text." }
            p { "The " a href=(window) target=(paths::PRESENTER_WINDOW) { "presenter’s window" } " keeps them on your laptop while this page is on the projector." }
        }
    }
}

/// The page's own contents: its sections and challenges. They unfold under the name of the section that is read.
fn on_this_page(lesson: &Lesson) -> Markup {
    let places = outline::places(lesson);
    html! {
        nav.toc aria-label="On this page" {
            details.bar-menu {
                summary { span data-here { "On this page" } }
                ol {
                    @for place in places.iter().filter(|place| matches!(place.kind, Kind::Section | Kind::Challenge)) {
                        li { a href={ "#" (place.anchor) } { @if place.title.is_empty() { (place.name()) } @else { (place.title) } } }
                    }
                }
            }
        }
    }
}

/// A heading with its anchor. As all headings, it is a link to itself.
fn heading((anchor, title): (&str, &str)) -> Markup {
    html! { h2 id=(anchor) { a href={ "#" (anchor) } { (title) } } }
}

/// The text with its labs. The answer to a question stands after the lab that shows it, or after the question if that
/// comes later. Returns the lesson itself, and its optional practice.
fn blocks(context: &Context, lesson: &Lesson, head: &Markup) -> Result<(Markup, Markup), Problem> {
    let page = &lesson.page;
    let number = lesson.meta.number;
    let mut challenges = ('A'..).map(|letter| format!("{number}·{letter}"));
    let mut numbered = || challenges.next().unwrap_or_default();
    let (mut drawn, mut asked) = (Vec::new(), Vec::new());
    let mut pieces = Vec::new();
    let mut challenged = None;
    for block in &page.body {
        let solved = challenged.take();
        let mut text = |html: Markup| pieces.push(Piece::Text(html.into_string()));
        let shown = match block {
            Block::Html(html) => {
                let html = told(&lower_figures(&code_blocks::render(html)), lesson.meta.incident.as_ref());
                let (debrief, rest) = html.split_at(solved.map_or(0, |_| regions::first_heading(&html)));
                if let Some(lab) = solved.filter(|_| !debrief.trim().is_empty()) {
                    text(plate::debrief(lab, debrief));
                }
                pieces.extend(regions::sections(rest));
                continue;
            }
            Block::Notes(notes) => {
                text(speaker(notes));
                continue;
            }
            Block::Worksheet(sheet) => {
                text(worksheet::render(sheet));
                continue;
            }
            Block::Predict(predict) => {
                text(plate::predict(predict));
                if drawn.contains(&&*predict.plate) {
                    text(plate::recall(predict, ""));
                }
                asked.push(predict);
                continue;
            }
            Block::Board(block) => {
                if let Some(aim) = &block.board.aim {
                    text(PreEscaped(viz::render_history_challenge(&block.board, aim, &numbered())));
                    challenged = Some(&*block.board.id);
                }
                let question = asked.iter().find(|predict| predict.plate == block.board.id);
                let board = plate::board(&block.board, question.map(|predict| &*predict.id));
                pieces.push(Piece::Lab(board.into_string()));
                &*block.board.id
            }
            Block::Lab(block) => {
                if let Some(challenge) = &block.lab.challenge {
                    text(plate::challenge(&block.lab, challenge, &numbered()));
                    challenged = Some(&*block.lab.id);
                }
                if !block.point.is_empty() {
                    text(point(&block.point));
                }
                pieces.push(Piece::Lab(plate::render(context, block)?.into_string()));
                &*block.lab.id
            }
        };
        drawn.push(shown);
        let answers = asked.iter().filter(|predict| predict.plate == shown);
        let point = if let Block::Lab(block) = block { &*block.point } else { "" };
        pieces.extend(answers.map(|predict| Piece::Text(plate::recall(predict, point).into_string())));
    }
    for (anchor, link) in routes::after_sections(context, lesson) {
        regions::end_section(&mut pieces, anchor, link.into_string());
    }
    let practice = regions::split_off_section(&mut pieces, Practice::ANCHOR);
    // A newcomer on a phone should see a live picture before having to scroll.
    let opening = if number == 1 { Opening::LabFirst } else { Opening::TextFirst };
    Ok((PreEscaped(regions::arrange_lesson(&head.0, pieces, opening)), PreEscaped(regions::arrange(practice))))
}

/// A page's prose with the incident's facts under the heading of its section.
fn told(html: &str, incident: Option<&Incident>) -> String {
    let heading = "<h2 id=\"incident\">";
    let parts = html.split_once(heading).and_then(|(before, rest)| Some((before, rest.split_once("</h2>\n")?)));
    let (Some(incident), Some((before, (title, after)))) = (incident, parts) else { return html.to_owned() };
    let facts = html! {
        p.incident { b { (incident.who) } ", " (incident.date) ": " a href=(incident.url) rel="noreferrer" { (incident.title) } }
    };
    [before, heading, title, "</h2>\n", &facts.into_string(), after].concat()
}

/// What a presenter does here. It is not shown until the box in the lesson's head is ticked.
pub(super) fn speaker(notes: &SpeakerNotes) -> Markup {
    html! {
        aside.speaker role="note" {
            b { (notes.minutes) " min" }
            @for (word, text) in [("Ask", &notes.ask), ("Show", &notes.show), ("Mind", &notes.warn)] {
                @if !text.is_empty() { p { b { (word) } " " (raw(text)) } }
            }
        }
    }
}

/// What a presenter has to get across with the lab that follows. Shown as the notes are.
fn point(html: &str) -> Markup {
    html! { p.speaker { b { "The point " } (raw(html)) } }
}

/// Questions that bring earlier lessons back, each with its answer, shut until it is asked for.
fn recalls(context: &Context, lesson: &Lesson) -> Markup {
    // A course that picks stock lessons may leave those out, or teach them later.
    let is_earlier = |id: &str| context.course.entry(id).is_some_and(|entry| entry.number <= lesson.meta.number);
    let are_earlier = lesson.page.recalls.iter().all(|recall| is_earlier(&recall.from));
    let title = if are_earlier { "From earlier lessons" } else { "Related questions" };
    html! {
        @if !lesson.page.recalls.is_empty() {
            (heading(("from-before", title)))
            @for recall in &lesson.page.recalls {
                details.recall.is-old {
                    summary { (raw(&recall.question)) }
                    p {
                        (raw(&recall.answer))
                        @if let Some(entry) = context.course.entry(&recall.from) {
                            " "
                            @match entry.lesson.as_ref().filter(|from| from.id != lesson.id) {
                                Some(from) => a href=(context.links.to(&from.path())) { "Lesson\u{a0}" (entry.number) },
                                None => small { "Lesson\u{a0}" (entry.number) },
                            }
                        }
                    }
                }
            }
        }
    }
}

fn reading(source: &Source) -> Markup {
    html! {
        li {
            @if !source.authors.is_empty() { (source.authors) ", " }
            a href=(source.url) rel="noreferrer" { (source.title) }
            @if !source.venue.is_empty() { ", " (source.venue) }
            "."
            @if !source.note.is_empty() { " " span { (source.note) } }
        }
    }
}

/// The written lessons before and after, and the next stop of each route that comes through this one.
fn turn(context: &Context, lesson: &Lesson) -> Markup {
    let lessons: Vec<&Lesson> = context.course.lessons().collect();
    let at = lessons.iter().position(|other| other.id == lesson.id).expect("a written lesson stands in the course");
    let step = |other: Option<&&Lesson>, word: &str, class: &str| {
        html! {
            @match other {
                Some(other) => a class=(class) href=(context.links.to(&other.path())) {
                    small { (word) ": lesson " (other.meta.number) @if other.meta.number.abs_diff(lesson.meta.number) > 1 { " (the gap is still to be written)" } } strong { (other.meta.title) }
                },
                None => a class=(class) href=(context.links.to("contents/")) { small { (word) } strong { "Contents" } },
            }
        }
    };
    html! {
        nav.turn aria-label="Lessons" {
            (step(at.checked_sub(1).and_then(|i| lessons.get(i)), "Before", "before"))
            (step(lessons.get(at + 1), "Next", "next"))
            (routes::after_lesson(context, lesson))
        }
    }
}
