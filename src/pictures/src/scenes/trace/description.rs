//! A trace in words, for screen readers.

use maud::{Markup, html};
use model::view::scene::trace::{MessageFate, TraceEventKind, TraceView};
use sim::{ProcessId, Span, Time};

use super::messages::noun;
use super::spans::outage_words;
use super::unstored::{NOT_STORED, unstored_write};
use crate::facts::LabFacts;
use crate::order::insertion_sort_by_key;
use crate::words::process_names;

const LINES_MAX: usize = 40;

/// Lists a trace's latest facts in order of time.
pub(in crate::scenes) fn render_description(facts: &LabFacts<'_>, view: &TraceView) -> Markup {
    let names = process_names(&facts.snapshot.view);
    let name = |id: ProcessId| names.get(id.index()).map_or("", String::as_str);
    let mut lines: Vec<(Time, String)> = Vec::new();
    let mut add = |at: Time, subject: &str, details: [&str; 2], key: &str| {
        let key = if key.is_empty() { String::new() } else { ["with key ", key].concat() };
        let details: Vec<&str> = details.into_iter().chain([&*key]).filter(|detail| !detail.is_empty()).collect();
        if !details.is_empty() {
            lines.push((at, format!("{subject}: {}.", details.join(", "))));
        }
    };
    for event in &view.events {
        let value = match &event.kind {
            TraceEventKind::Stored(value) | TraceEventKind::Erased(value) => longest(value),
            _ => "",
        };
        add(event.at, name(event.process), [value, longest(&event.words)], &event.key);
        if let Some(request) = unstored_write(view, event) {
            add(event.at, name(event.process), [longest(&request.content.words), NOT_STORED], "");
        }
    }
    for message in &view.messages {
        let fate = match message.fate {
            MessageFate::InFlight if message.delay > Span::ZERO => "delayed",
            MessageFate::InFlight => "on its way",
            MessageFate::Queued => "waiting to be handled",
            MessageFate::Delivered(_) => "delivered",
            MessageFate::Lost(_) => "lost",
        };
        let subject = format!("{} from {} to {}", noun(message), name(message.from), name(message.to));
        let words = Some(longest(&message.content.words)).filter(|words| *words != noun(message));
        add(message.sent_at, &subject, [words.unwrap_or_default(), fate], &message.content.key);
    }
    for span in &view.spans {
        let words = if span.kind.is_outage() { &outage_words(view, span) } else { &span.words };
        add(span.from, name(span.process), [longest(words), ""], "");
    }
    for cut in &view.cuts {
        let subject = format!("link from {} to {}", name(cut.link.0), name(cut.link.1));
        add(cut.from, &subject, ["cut", if cut.to.is_some() { "and healed later" } else { "" }], "");
    }
    insertion_sort_by_key(&mut lines, |line| line.0);
    html! {
        ol.vh {
            @for (at, text) in &lines[lines.len().saturating_sub(LINES_MAX)..] {
                li { (facts.format_time(*at)) ", " (facts.in_lesson_terms(text, &names)) }
            }
        }
    }
}

fn longest(wordings: &[String]) -> &str {
    wordings.first().map_or("", String::as_str)
}
