//! Parses the options of an attack: `runs 2000; faults cuts, crashes; judge clients; breaks within 10`.

use attacks::{FaultGroup, RUN_COUNTS};

use crate::problem::{Namespace, suggest};
use crate::snippet::Snippet;
use crate::types::ExpectedOutcome;

const KEYWORDS: [&str; 6] = ["runs", "faults", "judge", "set", "survives", "breaks"];

pub(crate) enum AttackOption<'a> {
    Runs(u32),
    Faults(Vec<FaultGroup>),
    CheckClients,
    Set { key: &'a str, value: &'a str },
    Expect(ExpectedOutcome),
}

pub(crate) fn parse_options(options: Snippet<'_>) -> Option<Vec<AttackOption<'_>>> {
    options
        .text
        .split(';')
        .map(str::trim)
        .filter(|option| !option.is_empty())
        .map(|option| parse_option(options.with_text(option)))
        .collect()
}

fn parse_option(option: Snippet<'_>) -> Option<AttackOption<'_>> {
    let fail = |help: &str| option.location.fail(format!("`{}` can't be read", option.text), help);
    let (keyword, argument) = option.text.split_once(' ').unwrap_or((option.text, ""));
    match (keyword, argument.trim()) {
        ("runs", count) => match count.parse() {
            Ok(count) if RUN_COUNTS.contains(&count) => Some(AttackOption::Runs(count)),
            _ => fail("write `runs 200` or `runs 2000`"),
        },
        ("faults", "none") => Some(AttackOption::Faults(Vec::new())),
        ("faults", names) => {
            let groups = names.split(',').map(|name| parse_fault_group(option.with_text(name.trim())));
            Some(AttackOption::Faults(groups.collect::<Option<_>>()?))
        }
        ("judge", "clients") => Some(AttackOption::CheckClients),
        ("judge", _) => fail("write `judge clients`"),
        ("set", setting) => match setting.split_once('=') {
            Some((key, value)) => Some(AttackOption::Set { key: key.trim(), value: value.trim() }),
            None => fail("write `set KEY = VALUE`"),
        },
        ("survives", "") => Some(AttackOption::Expect(ExpectedOutcome::Survives)),
        ("breaks", limit) => match limit.strip_prefix("within").and_then(|count| count.trim().parse().ok()) {
            Some(run_count) => Some(AttackOption::Expect(ExpectedOutcome::BreaksWithin(run_count))),
            None => fail("write `breaks within 10`"),
        },
        _ => fail(&suggest(keyword, KEYWORDS)),
    }
}

pub(crate) fn parse_fault_group(name: Snippet<'_>) -> Option<FaultGroup> {
    let index = name.look_up(Namespace::Fault, FaultGroup::ALL.map(FaultGroup::keyword))?;
    Some(FaultGroup::ALL[index])
}
