//! `[challenge.prevented]`: the lab with other settings, read as if an author had written it so.

use check::hunt::Mix;
use toml::{Spanned, Table, Value};

use super::spec::PreventedSpec;
use super::toml_text::TomlText;
use crate::course::Prevented;
use crate::problem::Problems;
use labs::Lab;

/// The most runs of a search: it is part of every test of the course.
const SEEDS_MAX: u32 = 1_000;

/// Reads how a challenge is prevented. `toml` is the lab's whole block, `lab` what was read from it.
pub(crate) fn prevented(
    toml: TomlText<'_>,
    spec: &Spanned<PreventedSpec>,
    lab: &Lab,
    read_lab: impl Fn(TomlText<'_>, &mut Problems<'_>) -> Option<Lab>,
    problems: &mut Problems<'_>,
) -> Option<Prevented> {
    let line = toml.line_of_key("challenge.prevented");
    let spec = spec.get_ref();
    let seeds = *spec.seeds.get_ref();
    if !(1..=SEEDS_MAX).contains(&seeds) {
        let help = format!("choose 1 to {SEEDS_MAX}");
        problems.add(toml.line(&spec.seeds.span()), format!("`seeds` can't be {seeds}"), help);
        return None;
    }
    let mut block: Table = toml::from_str(toml.text).ok()?;
    if let Some(Value::Table(challenge)) = block.get_mut("challenge") {
        challenge.remove("prevented");
    }
    merge(&mut block, &spec.set);
    let text = toml::to_string(&block).ok()?;
    let mut others = Problems::of("");
    let built = read_lab(TomlText { text: &text, first_line: 1 }, &mut others);
    let others = others.into_vec();
    for other in &others {
        problems.add(line, format!("with what is set here, the lab is wrong: {}", other.what), other.help.clone());
    }
    let scenario = built.filter(|_| others.is_empty())?.scenario;
    if scenario == lab.scenario {
        problems.add(line, "`set` changes nothing", "set what prevents it");
        return None;
    }
    let mix = match spec.kinds.as_slice() {
        [] => Mix::default(),
        kinds => Mix::of(kinds.iter().map(|kind| kind.0)),
    };
    Some(Prevented { scenario, seeds, faults: spec.faults, mix, line })
}

/// Lays one table over another, key by key.
fn merge(under: &mut Table, over: &Table) {
    for (key, value) in over {
        match (under.get_mut(key), value) {
            (Some(Value::Table(under)), Value::Table(over)) => merge(under, over),
            _ => drop(under.insert(key.clone(), value.clone())),
        }
    }
}
