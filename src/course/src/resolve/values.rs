//! Fills in computed values: `{{two-leaders 4s leaders}}` measures a lab at a moment, and `{{2 * 280}}` is arithmetic.

use std::collections::BTreeMap;

use check::measure::{Amount, MEASURE_PATTERNS, Measure};
use check::stop;
use registry::Scenario;
use sim::{Span, Time};

use super::figures::Figures;
use crate::parse::arithmetic;
use crate::parse::document::Body;
use crate::problem::{Location, ProblemKind};
use crate::snippet::Snippet;

const USAGE: &str = "write {{lab time measure}}, such as {{two-leaders 4s leaders}}";

/// Earlier measurements, by the text between the braces, so that editing the prose doesn't run the labs again.
#[derive(Debug, Default)]
pub(crate) struct ValueCache(BTreeMap<String, Measurement>);

#[derive(Debug)]
struct Measurement {
    scenario: Scenario,
    formatted: String,
}

pub(crate) struct ValueResolver<'a> {
    /// The lines of the page's Markdown that contain `{{`. Values are filled in after rendering, which loses their lines.
    source_lines: Vec<Snippet<'a>>,
    allows_arithmetic: bool,
    figures: &'a Figures,
    cache: &'a mut ValueCache,
}

impl<'a> ValueResolver<'a> {
    pub(super) fn new(body: &Body<'a>, figures: &'a Figures, cache: &'a mut ValueCache) -> Self {
        Self {
            source_lines: body.source.lines().filter(|line| line.text.contains("{{")).collect(),
            allows_arithmetic: body.is_written_for_cutset,
            figures,
            cache,
        }
    }

    /// Replaces the values in text that was rendered from the Markdown at `start`.
    pub(super) fn fill(&mut self, text: &str, start: Location<'_>) -> String {
        // Each search for a line resumes at the previous one, which keeps a long table linear.
        let mut location = start;
        let mut filled = String::new();
        let mut rest = text;
        while let Some((before, inside)) = rest.split_once("{{") {
            if !self.is_value(inside) {
                let tag = inside.split(['{', '}']).next().unwrap_or_default();
                let name =
                    tag.split_whitespace().find(|word| word.chars().all(|c| c.is_alphanumeric() || "._#".contains(c)));
                location.line = self.find_line(location, |line| line.contains(name.unwrap_or_default()));
                report_template_tag(tag, location);
                filled.extend([before, "{{"]);
                rest = inside;
                continue;
            }
            let Some((expression, after)) = inside.split_once("}}") else {
                let line = self.find_line(start, |line| line.rfind("{{") > line.rfind("}}"));
                start.with_line(line).error("a value is not closed", "end it with }}, or write \\{{ for two braces");
                break;
            };
            location.line = self.find_line(location, |line| line.contains(expression));
            filled.push_str(before);
            filled.extend(self.evaluate(Snippet::new(expression, location)));
            rest = after;
        }
        filled + rest
    }

    /// Returns whether the text after `{{` is meant as a value, as opposed to a tag of Helm, Hugo or another tool.
    fn is_value(&self, text: &str) -> bool {
        let expression = text.split(['{', '}']).next().unwrap_or_default();
        let mut words = expression.split_whitespace();
        let names_lab = words.next().is_some_and(|id| self.figures.labs.iter().any(|block| block.lab.id == id));
        let names_time = words.next().is_some_and(|time| time.ends_with('s') && time.parse::<Span>().is_ok());
        names_lab || names_time || (self.allows_arithmetic && is_arithmetic(expression))
    }

    /// Finds the first matching line from `start` on. The search wraps around, because a footnote can be anywhere.
    fn find_line(&self, start: Location<'_>, is_match: impl Fn(&str) -> bool) -> usize {
        let split = self.source_lines.partition_point(|line| line.location.line < start.line);
        let (earlier, later) = self.source_lines.split_at(split);
        later.iter().chain(earlier).find(|line| is_match(line.text)).map_or(start.line, |line| line.location.line)
    }

    fn evaluate(&mut self, expression: Snippet<'_>) -> Option<String> {
        if is_arithmetic(expression.text) { calculate(expression) } else { self.measure_cached(expression) }
    }

    fn measure_cached(&mut self, expression: Snippet<'_>) -> Option<String> {
        let words: Vec<&str> = expression.text.split_whitespace().collect();
        let [lab_id, time, measure_words @ ..] = words.as_slice() else {
            return expression.location.fail(format!("`{}` is not a value", expression.text), USAGE);
        };
        let scenario = &self.figures.look_up_lab(expression.with_text(lab_id))?.lab.scenario;
        if let Some(cached) = self.cache.0.get(expression.text)
            && cached.scenario == *scenario
        {
            return Some(cached.formatted.clone());
        }

        let Ok(span) = time.parse::<Span>() else {
            return expression.location.fail(format!("`{time}` is not a time"), USAGE);
        };
        let amount = measure(lab_id, scenario, Time(span.0), expression.with_text(&measure_words.join(" ")))?;
        let formatted = format_amount(amount);
        let measurement = Measurement { scenario: scenario.clone(), formatted: formatted.clone() };
        self.cache.0.insert(expression.text.to_owned(), measurement);
        Some(formatted)
    }
}

fn report_template_tag(tag: &str, location: Location<'_>) {
    // The parser has already reported an include.
    if !tag.starts_with("#include") {
        let help = "put it in backticks, or write \\{{; a computed value looks like {{two-leaders 4s leaders}}";
        location.advise("this template tag is shown as text", help);
    }
}

fn is_arithmetic(expression: &str) -> bool {
    expression.contains(|c: char| c.is_ascii_digit())
        && expression.chars().all(|c| c.is_ascii_digit() || " .+-*/^()".contains(c))
}

fn calculate(expression: Snippet<'_>) -> Option<String> {
    match arithmetic::evaluate(expression.text) {
        Some(value) if value.is_finite() => Some(format_number(value)),
        _ => expression.location.fail(format!("`{}` can't be calculated", expression.text), ""),
    }
}

fn measure(lab_id: &str, scenario: &Scenario, at: Time, name: Snippet<'_>) -> Option<Amount> {
    let location = name.location;
    if at > scenario.until {
        location.report(ProblemKind::AfterEnd { subject: "this value", at, until: scenario.until });
        return None;
    }
    let Ok(measure) = name.text.parse::<Measure>() else {
        return location
            .fail(format!("unknown measure `{}`", name.text), format!("choose from {}", MEASURE_PATTERNS.join(", ")));
    };
    let mut run = scenario.start().map_err(|error| location.error(error.to_string(), "")).ok()?;
    if let Err(stopped) = stop::try_seek(&mut run, at) {
        return location
            .fail(format!("this value is at {at}, but in lab `{lab_id}` {stopped}"), "choose an earlier time");
    }
    measure.evaluate(&run).or_else(|| location.fail(format!("`{}` can't be measured in lab `{lab_id}`", name.text), ""))
}

/// Formats an amount for prose. Durations of a second or more are rounded to tenths of a second.
fn format_amount(amount: Amount) -> String {
    match amount {
        Amount::Count(count) => group_thousands(&count.to_string()),
        Amount::Percent(percent) => format!("{percent} percent"),
        Amount::Duration(Span(micros)) => {
            let tenths = (micros + 50_000) / 100_000;
            match (tenths / 10, tenths % 10) {
                (0, _) => format!("{} ms", (micros + 500) / 1_000),
                (seconds, 0) => format!("{seconds} s"),
                (seconds, tenths) => format!("{seconds}.{tenths} s"),
            }
        }
    }
}

/// Formats a number for prose, with only as many decimals as make three digits.
fn format_number(value: f64) -> String {
    let sign = if value.is_sign_negative() { "-" } else { "" };
    let decimal_count = match value.abs() {
        100.0.. => 0,
        10.0.. => 1,
        _ => 2,
    };
    let rounded = format!("{:.decimal_count$}", value.abs());
    let (integer, fraction) = rounded.split_once('.').unwrap_or((&rounded, ""));
    match fraction.trim_end_matches('0') {
        "" => format!("{sign}{}", group_thousands(integer)),
        fraction => format!("{sign}{integer}.{fraction}"),
    }
}

fn group_thousands(digits: &str) -> String {
    let mut grouped = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            grouped.push(',');
        }
        grouped.push(digit);
    }
    grouped
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::problem::{Diagnostics, Problem};

    fn calculated(expression: &str) -> Result<String, Vec<Problem>> {
        Diagnostics::collect(|diagnostics| calculate(Snippet::new(expression, diagnostics.at("a.md", 1))))
    }

    #[test]
    fn amounts_are_formatted_for_prose() {
        let format_duration = |micros| format_amount(Amount::Duration(Span(micros)));
        assert_eq!([0, 18_400, 949_999].map(format_duration), ["0 ms", "18 ms", "950 ms"]);
        assert_eq!([1_000_000, 2_849_999, 12_000_000].map(format_duration), ["1 s", "2.8 s", "12 s"]);
        assert_eq!(format_amount(Amount::Count(3)), "3");
        assert_eq!(format_amount(Amount::Percent(46)), "46 percent");
    }

    #[test]
    fn results_are_rounded_for_prose() {
        for (expression, expected) in [
            ("2 * 280", "560"),
            ("4 ^ 5", "1,024"),
            ("10000000 / 86400", "116"),
            ("50 * 86.4 / 1000", "4.32"),
            ("1 / (1 - 0.95)", "20"),
            ("3 - 2000", "-1,997"),
        ] {
            assert_eq!(calculated(expression).unwrap(), expected, "{expression}");
        }
    }

    #[test]
    fn an_expression_without_a_finite_result_is_an_error() {
        for expression in ["1 / 0", "2 *", "", "()"] {
            let problems = calculated(expression).unwrap_err();
            assert_eq!(problems[0].to_string(), format!("a.md:1: `{expression}` can't be calculated"));
        }
    }
}
