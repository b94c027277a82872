//! A scenario: what `cutset run` reads, by itself or as a `lab` block among other text.

use course::saved;
use labs::{decode_run, encode_run};

use labs::file_report::FileReport;

/// The longest scenario, in bytes.
const BYTES_MAX: usize = 1 << 20;

/// How much a file looks like a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Likeness {
    No,
    /// If it is no history, it is meant as a scenario.
    Maybe,
    Sure,
}

/// By what is in the file. Its name only decides whose complaint is told.
pub(crate) fn likeness(name: &str, bytes: &[u8]) -> Likeness {
    let text = saved::text_of(name, bytes.to_vec()).unwrap_or_else(|_| String::from_utf8_lossy(bytes).into_owned());
    let toml = block(&text);
    let is_toml = begins_as_toml(&toml);
    if opening(&text, "lab").is_some() || (is_toml && toml.lines().any(|line| key(line) == Some("protocol"))) {
        Likeness::Sure
    } else if is_toml || name.to_ascii_lowercase().ends_with(".toml") {
        Likeness::Maybe
    } else {
        Likeness::No
    }
}

fn begins_as_toml(text: &str) -> bool {
    text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#')).and_then(key).is_some()
}

/// The key that a line gives a value.
fn key(line: &str) -> Option<&str> {
    let key = line.split_once('=')?.0.trim().trim_matches(['"', '\'']);
    key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte)).then_some(key)
}

fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}

/// The line, from 0, on which the first block of a language opens.
fn opening(text: &str, language: &str) -> Option<usize> {
    text.lines().position(|line| is_fence(line) && line.trim().trim_start_matches(['`', '~']).trim_start() == language)
}

/// A text's first `lab` block, or else its first of TOML or of no language, on the lines on which it stands there. The
/// whole text if it has none, or begins as TOML: then a fence is part of a string.
fn block(text: &str) -> String {
    let other = || ["toml", ""].into_iter().find_map(|language| opening(text, language));
    let fence = opening(text, "lab").or_else(|| other().filter(|_| !begins_as_toml(text)));
    let Some(fence) = fence else { return text.to_owned() };
    let lines = text.lines().skip(fence + 1).take_while(|line| !is_fence(line));
    "\n".repeat(fence + 1) + &lines.flat_map(|line| [line, "\n"]).collect::<String>()
}

/// The playground's map in the link that a saved scenario has in its opening remarks, or nothing.
fn places(text: &str) -> String {
    let mut remarks = text.lines().take_while(|line| line.starts_with('#'));
    let rest = remarks.find_map(|line| Some(line.split_once("&places=")?.1)).unwrap_or_default();
    rest.chars().take_while(|sign| matches!(sign, '0'..='9' | '-' | '_')).collect()
}

/// The code of its run, at the moment of its poster.
pub(crate) fn read(name: &str, bytes: &[u8]) -> FileReport {
    let wrong = |problem: String| FileReport::Unreadable { problems: vec![problem] };
    if bytes.len() > BYTES_MAX {
        return wrong(format!("{name}: is a scenario of more than {} MiB; `cutset run` can run it", BYTES_MAX >> 20));
    }
    let text = saved::text_of(name, bytes.to_vec()).map_err(|problem| vec![problem]);
    match text.and_then(|text| Ok((course::lab_file::parse(name, &block(&text))?.0, places(&text)))) {
        Ok((lab, places)) => {
            let code = encode_run(&lab.scenario, lab.poster);
            decode_run(&code)
                .map_or_else(|bad| wrong(format!("{name}: {bad}")), |_| FileReport::Scenario { code, places })
        }
        Err(problems) => FileReport::Unreadable { problems: problems.iter().map(ToString::to_string).collect() },
    }
}
