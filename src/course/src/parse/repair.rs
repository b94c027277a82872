//! Parses `repairs/ID.toml`.

use registry::scripts::check_syntax;

use super::spec::repair::{RaftStageSpec, RepairSpec};
use super::toml_text::{self, Parsed};
use crate::snippet::Snippet;

const REQUIRED_KEYS: [&str; 6] = ["title", "task", "service", "nodes", "script", "solution"];

pub(crate) enum ParsedRepair<'a> {
    Script(Parsed<'a, RepairSpec>),
    RaftStage(Parsed<'a, RaftStageSpec>),
}

pub(crate) fn parse(toml: Snippet<'_>) -> Option<ParsedRepair<'_>> {
    if toml.text.parse::<toml::Table>().is_ok_and(|table| table.contains_key("raft_stage")) {
        return toml_text::parse_requiring(toml, &["title", "task"]).map(ParsedRepair::RaftStage);
    }
    let parsed = toml_text::parse_requiring::<RepairSpec>(toml, &REQUIRED_KEYS)?;
    for script in [&parsed.spec.script, &parsed.spec.solution] {
        if let Err(error) = check_syntax(script.get_ref()) {
            let opening_quotes = toml.at(script);
            opening_quotes.with_line(opening_quotes.line + error.line as usize).error(error.message, "");
        }
    }
    Some(ParsedRepair::Script(parsed))
}
