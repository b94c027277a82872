//! Numbers in prose that nothing stands behind: no lab of the page has them, and their paragraph names no source.
//!
//! It is a coarse sieve. A number that a lab happens to have passes, whatever it says; what a paragraph's source says
//! of it is for the author to read. What it catches is the number that somebody worked out once, or remembered.

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag, TagEnd};

use super::markdown::{is_own, options};
use super::prose_controls;
use super::toml_text::TomlText;
use crate::course::BareNumber;

/// What a count that one can see at a glance is less than.
const FEW: f64 = 10.0;

/// Keys of a lab or a question whose values are prose. Of the first two the numbers are looked at.
const PROSE: [&str; 12] = [
    "caption",
    "because",
    "title",
    "point",
    "leaves_out",
    "goal",
    "text",
    "hints",
    "question",
    "choices",
    "answer",
    "why",
];

/// Words before a number that is a name.
const NAMES: [&str; 7] = ["lesson", "lessons", "section", "sections", "figure", "chapter", "part"];

/// Finds them. `front` is the page's front matter: what its sources and its incident say counts as known.
pub(crate) fn bare(front: &str, page: TomlText<'_>) -> Vec<BareNumber> {
    let tables = front.split_once("\n[").map_or("", |(_, tables)| tables);
    let mut known: Vec<Number> = numbers(tables).map(|(_, number)| number).collect();
    let (mut found, mut block) = (Vec::new(), Paragraph::default());
    let (mut depth, mut incident) = (0_u32, false);
    // What a fenced block holds, where that begins, and whether it is data or code to show.
    let mut data: Option<(String, usize, bool)> = None;
    for (event, range) in Parser::new_ext(page.text, options()).into_offset_iter() {
        match &event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, id, .. }) => {
                incident = id.as_deref() == Some("incident");
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                // The text after the line with the fence.
                let begins = page.text[range.start..].find('\n').map_or(range.end, |line| range.start + line + 1);
                data = Some((String::new(), begins, is_own(info)));
            }
            Event::Start(Tag::Link { dest_url, .. }) => {
                block.sourced |= dest_url.starts_with("http");
                if prose_controls::is_control(dest_url) {
                    known.extend(numbers(dest_url).map(|(_, number)| number));
                }
            }
            Event::FootnoteReference(_) | Event::Start(Tag::FootnoteDefinition(_)) => block.sourced = true,
            Event::Text(text) => match &mut data {
                Some((toml, ..)) => toml.push_str(text),
                None => block.read(text, range.start),
            },
            Event::End(TagEnd::CodeBlock) => {
                if let Some((toml, begins, true)) = data.take() {
                    settings(&toml, &mut known);
                    block.read_captions(&toml, begins);
                }
            }
            _ => {}
        }
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
        if depth == 0 {
            let done = core::mem::take(&mut block);
            if !done.sourced && !incident {
                found.extend(done.numbers);
            }
        }
    }
    let is_known = |number: &Number| known.iter().any(|known| number.rounds(known));
    found.retain(|(_, number)| number.value >= FEW && !is_known(number));
    let bare = |(at, number): (usize, Number)| BareNumber { number: number.text, line: page.line(&(at..at)) };
    found.into_iter().map(bare).collect()
}

/// What stands together: a paragraph, a list, a table.
#[derive(Default)]
struct Paragraph {
    sourced: bool,
    numbers: Vec<(usize, Number)>,
}

impl Paragraph {
    /// Takes the numbers of a text that begins at this place: not those of names, nor those of values to be filled in.
    fn read(&mut self, text: &str, begins: usize) {
        let (mut named, mut value) = (false, false);
        let mut at = begins;
        for word in text.split_inclusive(char::is_whitespace) {
            value |= word.contains("{{");
            if !value {
                let own: Vec<_> = numbers(word).collect();
                let bare = word.trim().to_lowercase();
                if own.is_empty() {
                    named = NAMES.contains(&&*bare) || named && ["to", "and", "or"].contains(&&*bare);
                } else if !named {
                    self.numbers.extend(own.into_iter().map(|(place, number)| (at + place, number)));
                }
            }
            value &= !word.contains("}}");
            at += word.len();
        }
    }

    /// Takes those of a caption, an answer or a sentence that tells a run in a block's text.
    fn read_captions(&mut self, toml: &str, begins: usize) {
        let mut at = begins;
        for line in toml.split_inclusive('\n') {
            // A challenge's `because` is a list of words that its claim looks for, and no prose.
            if line.split_once(" = ").is_some_and(|(key, text)| PROSE[..2].contains(&key) && !text.starts_with('[')) {
                self.read(line, at);
            } else if let Some((moment, said)) = line.split_once(", text = ") {
                // One of `says`: its moment is no prose, and neither are the words that name its event.
                let said = said.split_once(", why = ").map_or(said, |(text, _)| text);
                self.read(said, at + moment.len() + ", text = ".len());
            }
            at += line.len();
        }
    }
}

/// A number as it is written.
#[derive(Clone, Debug, PartialEq)]
struct Number {
    text: String,
    value: f64,
    decimals: i32,
}

impl Number {
    /// Whether it is the other, or what that is rounded to as many decimals.
    fn rounds(&self, other: &Self) -> bool {
        (self.value - other.value).abs() <= 0.5 * 10_f64.powi(-self.decimals)
    }
}

/// The numbers in a text, with their places. What is joined to a letter before it, such as `p99`, is none.
fn numbers(text: &str) -> impl Iterator<Item = (usize, Number)> {
    let of_number = |c: char| c.is_ascii_digit() || c == '.' || c == ',';
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(start) = text[from..].find(|c: char| c.is_ascii_digit()).map(|start| from + start) {
        let end = text[start..].find(|c| !of_number(c)).map_or(text.len(), |end| start + end);
        let written = text[start..end].trim_end_matches(['.', ',']);
        let joined = text[..start].chars().next_back().is_some_and(char::is_alphanumeric);
        let plain = written.replace(',', "");
        if let (false, Ok(value)) = (joined, plain.parse()) {
            let decimals = plain.split_once('.').map_or(0, |(_, rest)| i32::try_from(rest.len()).unwrap_or(0));
            found.push((start, Number { text: written.to_owned(), value, decimals }));
        }
        from = end;
    }
    found.into_iter()
}

/// Adds the numbers of a lab's settings, actions and claims: a length of time in milliseconds and in seconds.
fn settings(toml: &str, known: &mut Vec<Number>) {
    let Ok(table) = toml.parse::<toml::Table>() else { return };
    let mut rest: Vec<toml::Value> = vec![toml::Value::Table(table)];
    while let Some(value) = rest.pop() {
        match value {
            toml::Value::Table(table) => {
                rest.extend(
                    table.into_iter().filter(|(key, _)| !PROSE.contains(&key.as_str())).map(|(_, value)| value),
                );
            }
            toml::Value::Array(items) => rest.extend(items),
            toml::Value::String(text) => {
                for (at, number) in numbers(&text) {
                    let after = &text[at + number.text.len()..];
                    let unit = after.find(|c: char| !c.is_ascii_alphabetic()).map_or(after, |end| &after[..end]);
                    let ms = match unit {
                        "us" => Some(0.001),
                        "ms" => Some(1.0),
                        "s" => Some(1_000.0),
                        "min" => Some(60_000.0),
                        _ => None,
                    };
                    if let Some(ms) = ms {
                        let value = number.value * ms;
                        known.extend([value, value / 1_000.0].map(|value| Number { value, ..number.clone() }));
                    }
                    known.push(number);
                }
            }
            other => known.extend(numbers(&other.to_string()).map(|(_, number)| number)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FRONT: &str = "minutes = 77\n\n[[sources]]\nwhere = \"1978\"\n";
    const LAB: &str = "\n```lab\ntitle = \"88\"\nuntil = \"1500ms\"\nrate = 2000\n[[claim]]\nat = \"99.7s\"\n```\n";

    #[track_caller]
    fn check(prose: &str, expected: &[(usize, &str)]) {
        let text = format!("{prose}\n{LAB}");
        let found = bare(FRONT, TomlText { text: &text, first_line: 10 });
        let found: Vec<(usize, &str)> = found.iter().map(|bare| (bare.line, &*bare.number)).collect();
        assert_eq!(found, expected, "{prose}");
    }

    #[test]
    fn a_number_that_no_lab_has_is_found_at_its_line() {
        check("It takes 43 ms,\nand 1,234.5 in all.", &[(10, "43"), (11, "1,234.5")]);
        check("| a |\n|---|\n| 43 |", &[(12, "43")]);
        check("What its title says, 88, and its minutes, 77.", &[(10, "88"), (10, "77")]);
        check("```lab\nsays = [\n  { at = \"42s\", text = \"After 43 s.\" },\n]\n```", &[(12, "43")]);
        check(
            "```lab\nsays = [\n  { at = \"1s\", text = \"43.\", why = \"43\", because = [\"44\"] },\n]\n```",
            &[(12, "43")],
        );
        check("```lab\n[challenge]\nbecause = [\"stamps it 43\"]\n```", &[]);
        check("```lab\ncaption = \"At 43 s.\"\n```", &[(11, "43")]);
    }

    #[test]
    fn what_a_lab_has_is_known_in_milliseconds_and_in_seconds_and_rounded() {
        check("At 1.5 s, or 1500 ms, 2,000 come, and then 100.", &[]);
        check("At 1.6 s.", &[]);
        check("At 2,001 s.", &[(10, "2,001")]);
    }

    #[test]
    fn a_source_stands_behind_its_paragraph_alone() {
        check("It took 43 s.[^a]\n\nThen 44.\n\n[^a]: Or 45.", &[(12, "44")]);
        check("[They](https://example.org) say 43.", &[]);
        check("In 1978.", &[]);
        check("## Told {#incident}\n\nFor 43 s.\n\n## Next\n\nFor 43 s.", &[(16, "43")]);
    }

    #[test]
    fn names_values_code_and_what_one_sees_at_a_glance_are_no_such_numbers() {
        check("Lessons 19 to 23 and Section 42 tell of `43`, of p99, of {{lab 44s leaders}} and of 9.", &[]);
        check("Lesson 19 has 43.", &[(10, "43")]);
    }
}
