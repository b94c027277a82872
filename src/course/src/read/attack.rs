//! Reads an attack that a lesson's text starts: `runs 2000; faults cuts, crashes; judge clients; breaks within 10`.

use model::dials;

use crate::course::{AttackClaim, Expected, LabBlock};
use crate::problem::suggest;
use labs::attack::{DeclaredPromise, FaultGroup, Preset, RUN_COUNTS, Target};

const STEPS: [&str; 6] = ["runs", "faults", "judge", "set", "survives", "breaks"];

/// An error is what is wrong, and what to do.
pub(super) fn read(text: &str, block: &LabBlock, line: usize) -> Result<AttackClaim, (String, String)> {
    let lab = &block.lab;
    let mut target = Target { run: lab.scenario.clone(), declared: DeclaredPromise::of(&block.lesson_text.attack) };
    let (mut preset, mut expected) = (Preset { plan: target.default_plan(), settings: Vec::new() }, None);
    if !block.lesson_text.attack.is_offered(&lab.start().brief_view()) {
        return Err((
            format!("lab `{}` makes no promise that an attack could break", lab.id),
            "give it a [promise]".to_owned(),
        ));
    }
    for step in text.split(';').map(str::trim).filter(|step| !step.is_empty()) {
        let wrong = |help: &str| (format!("`{step}` can't be read"), help.to_owned());
        match step.split_once(' ').map_or((step, ""), |(word, rest)| (word, rest.trim())) {
            ("runs", count) => {
                let count = count.parse().ok().filter(|count| RUN_COUNTS.contains(count));
                preset.plan.runs = count.ok_or_else(|| wrong("write `runs 200` or `runs 2000`"))?;
            }
            ("faults", "none") => preset.plan.faults.clear(),
            ("faults", words) => {
                preset.plan.faults = words.split(',').map(str::trim).map(fault_group).collect::<Result<_, _>>()?;
            }
            ("judge", "clients") => preset.plan.judges_clients = true,
            ("judge", _) => return Err(wrong("write `judge clients`")),
            ("set", setting) => {
                let (key, value) = setting.split_once('=').ok_or_else(|| wrong("write `set KEY = VALUE`"))?;
                dials::set(&mut target.run, key.trim(), value.trim()).map_err(|refusal| (refusal.0, String::new()))?;
                preset.settings.push((key.trim().to_owned(), value.trim().to_owned()));
            }
            ("survives", "") => expected = Some(Expected::Survives),
            ("breaks", rest) => {
                let runs = rest.strip_prefix("within").and_then(|runs| runs.trim().parse().ok());
                expected = Some(Expected::BreaksWithin(runs.ok_or_else(|| wrong("write `breaks within 10`"))?));
            }
            (word, _) => return Err(wrong(&suggest(word, STEPS))),
        }
    }
    Ok(AttackClaim { lab: lab.id.clone(), target, preset, expected, line })
}

pub(super) fn fault_group(word: &str) -> Result<FaultGroup, (String, String)> {
    let found = FaultGroup::ALL.into_iter().find(|group| group.word() == word);
    found.ok_or_else(|| (format!("`{word}` is no kind of fault"), suggest(word, FaultGroup::ALL.map(FaultGroup::word))))
}
