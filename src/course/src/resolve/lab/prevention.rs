//! Resolves `[challenge.prevented]` by building the lab again, as if the author had written it with the other settings.

use check::hunt::FaultMix;
use registry::Scenario;

use super::build::build_lab;
use crate::parse;
use crate::parse::lab::ParsedLab;
use crate::problem::{Diagnostics, Location, ProblemKind, SourceText};
use crate::snippet::Snippet;
use crate::types::Prevention;

/// The search runs whenever the course is tested, so it has to stay short.
const SEEDS_MAX: u32 = 1_000;

pub(super) fn resolve(parsed: &ParsedLab<'_>, original: &Scenario) -> Option<Prevention> {
    let spec = parsed.spec.challenge.as_ref()?.prevented.as_ref()?;
    let seed_count = *spec.seeds.get_ref();
    if !(1..=SEEDS_MAX).contains(&seed_count) {
        let help = format!("choose 1 to {SEEDS_MAX}");
        return parsed.toml.at(&spec.seeds).fail(format!("`seeds` can't be {seed_count}"), help);
    }

    let location = parsed.toml.at_key("challenge.prevented");
    let scenario = build_with_overrides(parsed, &spec.set, location)?;
    if scenario == *original {
        return location.fail("`set` changes nothing", "give the settings that make the challenge impossible");
    }
    let mix = if spec.kinds.is_empty() {
        FaultMix::default()
    } else {
        FaultMix::from_kinds(spec.kinds.iter().map(|kind| kind.0))
    };
    Some(Prevention { scenario, seed_count, max_faults: spec.faults, mix, line: location.line })
}

/// Reports all errors at `location`, because the lines of the generated TOML mean nothing to the author.
fn build_with_overrides(parsed: &ParsedLab<'_>, overrides: &toml::Table, location: Location<'_>) -> Option<Scenario> {
    let text = parsed.toml_with_overrides(overrides)?;
    let result = Diagnostics::collect(|diagnostics| {
        let source = SourceText::new(text);
        let toml = Snippet::of_file(location.file, &source, diagnostics);
        build_lab(&parse::lab::parse(toml, parsed.origin)?)
    });
    match result {
        Ok(block) => Some(block.lab.scenario),
        Err(problems) => {
            for problem in problems {
                location.report(ProblemKind::InOverrides(Box::new(problem.kind)));
            }
            None
        }
    }
}
