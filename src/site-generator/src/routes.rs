//! The links that lead a reader along a route, from one stop to the next.

use course::Lesson;
use course::routes::{Route, Target};
use maud::{Markup, html};

use super::chrome::named;
use super::context::Context;

/// Returns a target's address as this page writes it. A route goes into the query, where `modules/routes.js` reads it.
pub(super) fn href(context: &Context, target: &Target, route: Option<&Route>) -> String {
    let query = route.map(|route| format!("?route={}", route.id)).unwrap_or_default();
    let fragment = target.anchor.as_ref().map(|anchor| format!("#{anchor}")).unwrap_or_default();
    context.links.to(&format!("{}{query}{fragment}", target.path))
}

/// Returns a link to the next stop for each section of the lesson that is a stop, with the id of the section's heading.
pub(super) fn after_sections<'a>(context: &Context<'a>, lesson: &Lesson) -> Vec<(&'a str, Markup)> {
    let stops =
        context.course.routes.iter().flat_map(|route| route.stops.iter().enumerate().map(move |at| (route, at)));
    stops
        .filter(|(_, (_, stop))| stop.target.lesson == lesson.id)
        .filter_map(|(route, (at, stop))| Some((stop.target.section.as_deref()?, next(context, route, at))))
        .collect()
}

/// Links to the next stop of each route that comes through the lesson.
pub(super) fn after_lesson(context: &Context, lesson: &Lesson) -> Markup {
    html! {
        @for route in &context.course.routes {
            @if let Some(at) = route.stops.iter().rposition(|stop| stop.target.lesson == lesson.id) { (next(context, route, at)) }
        }
    }
}

/// The link from the stop at this index to the next one, or from the last back to the ways in.
fn next(context: &Context, route: &Route, at: usize) -> Markup {
    html! {
        @match route.stops.get(at + 1) {
            Some(stop) => a.route-next data-route=(route.id) href=(href(context, &stop.target, Some(route))) {
                small { "Next on “" (named(&route.title)) "”: stop " (at + 2) " of " (route.stops.len()) } " "
                strong { (named(&stop.target.title)) }
                @if let Some(question) = &stop.question { " " em { (named(question)) } }
            },
            None => a.route-next data-route=(route.id) href=(context.links.to("#ways-in")) {
                small { "That was the last stop of “" (named(&route.title)) "”" } " "
                strong { "Choose where to go next" }
            },
        }
    }
}
