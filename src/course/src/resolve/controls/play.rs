//! `play:` controls. `2s` plays from that moment, `2s..5s` also stops at the second one, and `step` advances one step.

use labs::{Lab, slowdown_to_fit};
use sim::{Span, Time};

use super::control::{Control, button, wrap};

pub(super) fn render(control: &Control<'_>, lab: &Lab) -> Option<String> {
    let arguments = control.arguments.text;
    if arguments == "step" {
        return Some(wrap(&lab.id, "", &button("step-on", "", "", &control.label)));
    }

    let parse_time = |text: &str| match text.trim().parse::<Span>() {
        Ok(span) => Some(Time(span.0)),
        Err(_) => {
            control.fail(format!("`{text}` is not a time"), format!("write <play:{0} 2s> or <play:{0} 2s..5s>", lab.id))
        }
    };
    let (start, end) = match arguments.split_once("..") {
        Some((start, end)) => (parse_time(start)?, Some(parse_time(end)?)),
        None => (parse_time(arguments)?, None),
    };
    let until = lab.scenario.until;
    if start >= until || end.is_some_and(|end| end > until) {
        let message = format!("lab `{}` ends at {until}, before {}", lab.id, end.unwrap_or(start));
        return control.fail(message, "choose an earlier time or raise `until`");
    }

    let attributes = match end {
        Some(end) if end <= start => return control.fail(format!("{end} is not after {start}"), "swap them"),
        Some(end) => {
            // A long interval plays faster, so that it takes at most twenty seconds.
            let slowdown = lab.slowdown.min(slowdown_to_fit(end.since(start)));
            format!(r#" data-until="{}" data-slowed="{slowdown}""#, end.0)
        }
        None => String::new(),
    };
    Some(wrap(&lab.id, "", &button("play-from", &start.0.to_string(), &attributes, &control.label)))
}
