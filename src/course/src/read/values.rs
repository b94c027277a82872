//! Values in prose: `{{two-leaders 4s leaders}}` is replaced by what that lab shows at that moment, and `{{2 * 280}}`
//! by what it comes to.

use std::collections::BTreeMap;

use check::measure::{Amount, Measure, WORDS};
use check::stop;
use registry::Scenario;
use sim::{Span, Time};

use super::arithmetic;
use super::toml_text::TomlText;
use crate::course::{Block, Page};
use crate::problem::{Problems, suggest};

/// Values that were measured before, so that an edit of the prose runs no lab again. The key is the text between the
/// braces, and each value is kept with the scenario that it was measured in.
#[derive(Debug, Default)]
pub(crate) struct Measured(BTreeMap<String, (Scenario, String)>);

/// Replaces every value on a page by what its lab shows. `source` is the page's text, for the lines.
pub(crate) fn fill(page: &mut Page, source: TomlText<'_>, measured: &mut Measured, problems: &mut Problems<'_>) {
    let labs = page.clone();
    for text in texts(page) {
        let mut done = String::new();
        let mut rest = text.as_str();
        while let Some((before, after)) = rest.split_once("{{") {
            done.push_str(before);
            let Some((asked, after)) = after.split_once("}}") else {
                let begin = source.text.match_indices("{{").map(|(at, _)| at);
                let open = |&at: &usize| !source.text[at + 2..].split("{{").next().unwrap_or_default().contains("}}");
                let at = begin.into_iter().find(open).unwrap_or(0);
                let help = "write {{lab moment what}}, or \\{{ for two braces";
                problems.add(source.line(&(at..at)), "a value is not closed", help);
                rest = "";
                break;
            };
            match value(asked, &labs, measured) {
                Ok(value) => done.push_str(&value),
                Err((what, help)) => problems.add(line_of(source, asked), what, help),
            }
            rest = after;
        }
        done.push_str(rest);
        *text = done;
    }
}

/// Says so if there is a value where none is filled in.
pub(crate) fn refuse(text: &str, line: usize, problems: &mut Problems<'_>) {
    if text.contains("{{") {
        problems.add(line, "a value can't stand here", "say it in the text, or write \\{{ for two braces");
    }
}

/// Where values may stand.
fn texts(page: &mut Page) -> impl Iterator<Item = &mut String> {
    let blocks = page.body.iter_mut().flat_map(|block| match block {
        Block::Html(html) => vec![html],
        Block::Predict(predict) => {
            predict.choices.iter_mut().chain([&mut predict.question, &mut predict.because]).collect()
        }
        Block::Notes(notes) => vec![&mut notes.ask, &mut notes.show, &mut notes.warn],
        Block::Lab(block) => {
            let says = block.lesson_text.says.iter_mut().map(|said| &mut said.text);
            says.chain([&mut block.point, &mut block.leaves_out]).collect()
        }
        Block::Board(_) | Block::Worksheet(_) => Vec::new(),
    });
    let recalls = page.recalls.iter_mut().flat_map(|recall| [&mut recall.question, &mut recall.answer]);
    blocks.chain(recalls).filter(|text| text.contains("{{"))
}

fn line_of(source: TomlText<'_>, text: &str) -> usize {
    let at = source.text.find(text).unwrap_or(0);
    source.line(&(at..at))
}

/// What is asked for, in words; or what is wrong and what to do.
fn value(asked: &str, page: &Page, measured: &mut Measured) -> Result<String, (String, String)> {
    if asked.chars().all(|c| c.is_ascii_digit() || " .+-*/^()".contains(c)) {
        let sum = arithmetic::evaluate(asked).filter(|sum| sum.is_finite());
        return sum.map(number).ok_or_else(|| (format!("`{asked}` can't be worked out"), String::new()));
    }
    let form = || format!("write {{{{lab moment what}}}}, such as {{{{two-leaders 4s leaders}}}}; not {asked}");
    let mut words = asked.split_whitespace();
    let (Some(id), Some(at)) = (words.next(), words.next()) else {
        return Err(("this is not a value".to_owned(), form()));
    };
    let Some(block) = page.lab(id) else {
        let help = suggest(id, page.labs().map(|block| block.lab.id.as_str()));
        return Err((format!("there is no lab `{id}` on this page"), help));
    };
    let at = at.parse::<Span>().map_err(|_| (format!("`{at}` is not a moment"), form()))?;
    let scenario = &block.lab.scenario;
    if let Some((_, words)) = measured.0.get(asked).filter(|(known, _)| known == scenario) {
        return Ok(words.clone());
    }
    if Time(at.0) > scenario.until {
        let what = format!("this value is of {at}, after the end of lab `{id}` at {}", scenario.until);
        return Err((what, "choose an earlier time or raise `until`".to_owned()));
    }
    let what = words.collect::<Vec<_>>().join(" ");
    let measure: Measure = what
        .parse()
        .map_err(|()| (format!("nothing is measured as `{what}`"), format!("choose from {}", WORDS.join(", "))))?;
    let mut run = scenario.start().map_err(|invalid| (invalid.to_string(), String::new()))?;
    if let Err(short) = stop::reach(&mut run, Time(at.0)) {
        return Err((format!("this value is of {at}, and of lab `{id}` {short}"), "choose an earlier time".to_owned()));
    }
    let amount =
        measure.of(&run).ok_or_else(|| (format!("lab `{id}` has nothing to measure as `{what}`"), String::new()))?;
    let words = words_of(amount);
    measured.0.insert(asked.to_owned(), (scenario.clone(), words.clone()));
    Ok(words)
}

/// As prose writes a number: with commas, and rounded to three digits if it is no whole one.
fn number(value: f64) -> String {
    let decimals = match value.abs() {
        whole if whole.fract() == 0.0 || whole >= 100.0 => 0,
        tens if tens >= 10.0 => 1,
        _ => 2,
    };
    let rounded = format!("{value:.decimals$}");
    let (whole, rest) = rounded.split_once('.').unwrap_or((&rounded, ""));
    let (sign, digits) = whole.split_at(usize::from(whole.starts_with('-')));
    match rest.trim_end_matches('0') {
        "" => format!("{sign}{}", grouped(digits)),
        rest => format!("{sign}{}.{rest}", grouped(digits)),
    }
}

/// `2,000`, not `2000`.
fn grouped(digits: &str) -> String {
    let mut out = String::new();
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// As prose says it: lengths of a second and more in seconds, to a tenth.
fn words_of(amount: Amount) -> String {
    match amount {
        Amount::Count(count) => grouped(&count.to_string()),
        Amount::Percent(percent) => format!("{percent} percent"),
        Amount::Length(Span(us)) => {
            let (ms, tenths) = ((us + 500) / 1_000, (us + 50_000) / 100_000);
            match (tenths / 10, tenths % 10) {
                (0, _) => format!("{ms} ms"),
                (whole, 0) => format!("{whole} s"),
                (whole, tenth) => format!("{whole}.{tenth} s"),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_read_as_prose_says_them() {
        let length = |us| words_of(Amount::Length(Span(us)));
        assert_eq!([length(0), length(18_400), length(949_999)], ["0 ms", "18 ms", "950 ms"]);
        assert_eq!([length(1_000_000), length(2_849_999), length(12_000_000)], ["1 s", "2.8 s", "12 s"]);
        assert_eq!(words_of(Amount::Count(3)), "3");
        assert_eq!(words_of(Amount::Percent(46)), "46 percent");
    }

    #[test]
    fn what_is_worked_out_is_rounded_as_prose_rounds() {
        let page = Page::default();
        for (asked, expected) in [
            ("2 * 280", "560"),
            ("4 ^ 5", "1,024"),
            ("10000000 / 86400", "116"),
            ("50 * 86.4 / 1000", "4.32"),
            ("1 / (1 - 0.95)", "20"),
            ("3 - 2000", "-1,997"),
        ] {
            assert_eq!(value(asked, &page, &mut Measured::default()).as_deref(), Ok(expected), "{asked}");
        }
        for asked in ["1 / 0", "2 *", "", "()"] {
            assert_eq!(
                value(asked, &page, &mut Measured::default()),
                Err((format!("`{asked}` can't be worked out"), String::new()))
            );
        }
    }
}
