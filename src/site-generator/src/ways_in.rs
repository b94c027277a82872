//! The home page's ways into the course: the routes beside the whole course, and the index by symptom.

use course::Course;
use course::Part;
use course::routes::{Route, Stop, Symptom, Target};
use maud::{Markup, html};

use super::chrome::{capital, count, duration, named, plural, roman};
use super::context::Context;
use super::routes::href;
use super::ruler;

/// The number of symptoms that a phone shows before the rest are unfolded. It fills rows of two and of three.
const FIRST_SYMPTOMS: usize = 6;

/// The lines under *Begin*: the size of the course, and links to the other ways in.
pub(super) fn offer(course: &Course) -> Markup {
    let mut minutes: Vec<u32> = course.lessons().map(|lesson| lesson.meta.minutes).collect();
    minutes.sort_unstable();
    let about = |minutes: u32| (minutes + 2).max(5) / 5 * 5;
    let route = course.routes.first().map(|route| match route.minutes() {
        Some(minutes @ ..=90) => format!("{} minutes", about(minutes)),
        _ => "a shorter route".to_owned(),
    });
    let has_symptoms = !course.symptoms.is_empty();
    html! {
        p.hero-ways {
            @if minutes.len() > 1 {
                @let (shortest, median) = (minutes[0], minutes[minutes.len() / 2]);
                span.size {
                    (minutes.len()) " lessons, "
                    @if minutes.len() <= 6 || shortest * 3 < median {
                        "about " (about(minutes.iter().sum())) " minutes in all. "
                    } @else {
                        "about " (about(median)) " minutes each. "
                    }
                }
            }
            @if route.is_some() || has_symptoms {
                span {
                    "Or "
                    @if let Some(route) = &route { "take " a href="#ways-in" { (route) } @if has_symptoms { ", or " } }
                    @if has_symptoms { a href="#symptoms" { "start from a symptom" } }
                    "."
                }
            }
            @if !course.repairs.is_empty() { span { "Prefer code? " a href="#repairs" { "Repair a broken protocol" } "." } }
        }
    }
}

/// The routes, with the whole course as the last. Nothing if the course has no routes.
pub(super) fn routes(context: &Context) -> Markup {
    let routes = &context.course.routes;
    html! {
        @if !routes.is_empty() {
            section.home-section id="ways-in" aria-labelledby="ways-in-title" {
                h2 id="ways-in-title" { (capital(&count(routes.len() + 1))) " ways in" }
                div.ways-in { @for one in routes { (route(context, one)) } (whole_course(context)) }
            }
        }
    }
}

fn route(context: &Context, route: &Route) -> Markup {
    let link = |target: &Target| href(context, target, Some(route));
    let stops = html! {
        ol.listing {
            @for Stop { target, question } in &route.stops {
                li {
                    a.listed href=(link(target)) {
                        b { (target.number) } " " span { (named(&target.title)) } " " small { (time(target)) }
                        @if let Some(question) = question { " " em { (named(question)) } }
                    }
                }
            }
        }
        @if let Some(Stop { target, .. }) = route.stops.first() {
            a.btn href=(link(target)) {
                @if target.section.is_some() { span { "Start with “" (named(&target.title)) "”" } } @else { "Start with lesson " (target.number) }
            }
        }
    };
    let blurb = route.blurb.clone().unwrap_or_else(|| size(route));
    way(&format!("stops-{}", route.id), &route.title, &blurb, &ruler::route(context.course, route), &stops)
}

/// "Five lessons, 3 h 30 min."
fn size(route: &Route) -> String {
    let number = route.stops.len();
    let noun = if route.stops.iter().all(|stop| stop.target.section.is_none()) { "lesson" } else { "stop" };
    let time = route.minutes().map(|minutes| format!(", {}", duration(minutes))).unwrap_or_default();
    format!("{} {noun}{}{time}.", capital(&count(number)), if number == 1 { "" } else { "s" })
}

fn whole_course(context: &Context) -> Markup {
    let course = context.course;
    let time = match course.lessons().map(|lesson| lesson.meta.minutes).sum::<u32>() {
        minutes @ ..300 => duration(minutes),
        minutes => format!("about {} hours", minutes.div_ceil(60)),
    };
    let parts = html! {
        ol.listing {
            @for (number, part) in (1..).zip(&course.parts) {
                li {
                    a.listed href=(context.links.to(&format!("contents/#part-{}", part.id))) {
                        b { (roman(number)) } " " span { (part.title) } " " small { (part_time(part)) }
                    }
                }
            }
        }
        @if let Some(first) = course.lessons().next() {
            a.btn.is-main href=(context.links.to(&first.path())) { "Begin with lesson " (first.meta.number) }
        }
    };
    let blurb = format!("{}, {time}.", plural(course.lessons().count(), "lesson"));
    way("all-parts", "The whole course", &blurb, &ruler::whole(course), &parts)
}

fn way(id: &str, title: &str, blurb: &str, ruler: &Markup, stops: &Markup) -> Markup {
    html! {
        div.way-in {
            div.fold-head {
                h3 { (named(title)) }
                p { (named(blurb)) }
                (ruler)
                (fold(id, &html! { span.vh { "Stops of “" (named(title)) "”" } }))
            }
            div.way-stops id=(id) { (stops) }
        }
    }
}

/// The index by symptom. Nothing if the course has none.
pub(super) fn symptoms(context: &Context) -> Markup {
    let course = context.course;
    let (first, rest) = course.symptoms.split_at(course.symptoms.len().min(FIRST_SYMPTOMS));
    let items = |symptoms: &[Symptom]| {
        html! {
            @for Symptom { text, target, .. } in symptoms {
                li {
                    a href=(href(context, target, None)) {
                        q { (named(text)) } " "
                        small { b { (target.number) } " " span { (named(&target.title)) } " " span.min { (time(target)) } }
                    }
                }
            }
        }
    };
    html! {
        @if !first.is_empty() {
            section.home-section id="symptoms" aria-labelledby="symptoms-title" {
                h2 id="symptoms-title" { @if course.routes.is_empty() { "Start" } @else { "Or start" } " from a symptom" }
                ul.symptoms { (items(first)) }
                @if !rest.is_empty() {
                    (fold("more-symptoms", &html! { (capital(&count(rest.len()))) " more symptom" @if rest.len() > 1 { "s" } }))
                    ul.symptoms id="more-symptoms" { (items(rest)) }
                }
            }
        }
    }
}

/// A control that unfolds the element with this id on a phone. That element follows it, or follows its `.fold-head`.
pub(super) fn fold(id: &str, label: &Markup) -> Markup {
    html! { details.fold { summary aria-controls=(id) { (label) } } }
}

/// The time that a part's written lessons take.
pub(super) fn part_time(part: &Part) -> String {
    match part.entries.iter().filter_map(|entry| Some(entry.lesson.as_ref()?.meta.minutes)).sum() {
        0 => "to come".to_owned(),
        minutes => duration(minutes),
    }
}

fn time(target: &Target) -> String {
    if target.minutes == 0 { String::new() } else { format!("{} min", target.minutes) }
}
