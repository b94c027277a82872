//! Reads the repairs of a course: `repairs/ID.toml`.

use model::scenario::ClientConfig;
use registry::scripts::schedules::LATENCY;
use registry::scripts::{Service, check_syntax};
use registry::{ProtocolConfig, Scenario};
use serde::Deserialize;
use sim::{Network, Time};
use toml::Spanned;

use super::attack::fault_group;
use super::build;
use super::markdown::plain;
use super::spec::AtSpec;
use super::toml_text::TomlText;
use crate::problem::{Problem, Problems, suggest};
use crate::repair::Repair;
use labs::attack::FaultGroup;
use labs::attack::repair::{Exercise, RUN_LENGTH, Schedules};
use labs::encode_run;

const TRAPS_MAX: usize = 12;
const USUAL_FAULTS: [FaultGroup; 4] = [FaultGroup::Crashes, FaultGroup::Cuts, FaultGroup::Pauses, FaultGroup::Messages];

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RepairSpec {
    title: String,
    task: String,
    #[serde(default)]
    hints: Vec<String>,
    #[serde(default)]
    debrief: String,
    service: String,
    nodes: Vec<String>,
    faults: Option<Vec<String>>,
    script: Spanned<String>,
    solution: Spanned<String>,
    #[serde(default)]
    example: Vec<AtSpec>,
    #[serde(default)]
    trap: Vec<TrapSpec>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TrapSpec {
    title: String,
    at: Vec<AtSpec>,
}

impl Repair {
    /// Reads a repair from the text of its file. `file` is named in what is wrong.
    ///
    /// # Errors
    /// Everything that is wrong with it.
    pub fn parse(id: &str, file: &str, text: &str) -> Result<Self, Vec<Problem>> {
        let mut problems = Problems::of(file);
        let repair = read(id, file, TomlText { text, first_line: 1 }, &mut problems);
        repair.filter(|_| problems.is_empty()).ok_or_else(|| problems.into_vec())
    }
}

fn read(id: &str, file: &str, toml: TomlText<'_>, problems: &mut Problems<'_>) -> Option<Repair> {
    let spec: RepairSpec =
        toml.parse_requiring(&["title", "task", "service", "nodes", "script", "solution"], problems)?;
    let [script, solution] = [&spec.script, &spec.solution].map(|source| source_of(source, toml, problems));
    let Some(&(_, service)) = Service::NAMED.iter().find(|(name, _)| *name == spec.service) else {
        let help = suggest(&spec.service, Service::NAMED.iter().map(|(name, _)| *name));
        problems.add(toml.line_of_key("service"), format!("there is no service `{}`", spec.service), help);
        return None;
    };
    if spec.trap.len() > TRAPS_MAX {
        problems.add(
            toml.line_of_key("trap"),
            format!("there are {} traps", spec.trap.len()),
            format!("keep {TRAPS_MAX}"),
        );
    }
    let base = Scenario {
        protocol: ProtocolConfig::of_script(service, String::new()),
        nodes: spec.nodes,
        clients: service.client_names().iter().copied().map(ClientConfig::idle).collect(),
        seed: 1,
        network: Network::uniform(LATENCY, LATENCY),
        script: Vec::new(),
        until: RUN_LENGTH,
    };
    if let Err(invalid) = base.validate() {
        problems.add(toml.line_of_key("nodes"), invalid.problem, "");
        return None;
    }
    let mut code = |actions: &[AtSpec]| {
        let scenario = Scenario { script: build::script(actions, toml, &base, problems), ..base.clone() };
        if let (Err(invalid), Some(first)) = (scenario.validate(), actions.first()) {
            problems.add(toml.line(&first.time.span()), format!("this schedule can't be run: {invalid}"), "");
        }
        encode_run(&scenario, Time::ZERO)
    };
    let (example, traps) = (code(&spec.example), spec.trap.iter().map(|it| code(&it.at)).collect());
    let named = spec.faults.map(|words| words.iter().map(|word| fault_group(word)).collect::<Result<_, _>>());
    let faults = named.unwrap_or_else(|| Ok(USUAL_FAULTS.to_vec())).unwrap_or_else(|(what, help)| {
        problems.add(toml.line_of_key("faults"), what, help);
        Vec::new()
    });
    let schedules = Schedules { example, traps, faults };
    let mut text = |text: &str, key: &str| plain(text, toml.line_of_key(key), problems);
    Some(Repair {
        id: id.to_owned(),
        file: file.to_owned(),
        title: text(&spec.title, "title"),
        task: text(&spec.task, "task"),
        requests: service.request_help().iter().map(|line| (*line).to_owned()).collect(),
        hints: spec.hints.iter().map(|hint| text(hint, "hints")).collect(),
        debrief: text(&spec.debrief, "debrief"),
        exercise: Exercise {
            script,
            solution,
            schedules,
            trap_titles: spec.trap.iter().map(|trap| text(&trap.title, "trap")).collect(),
        },
    })
}

/// Checks a script's syntax, and names the line of the file.
fn source_of(source: &Spanned<String>, toml: TomlText<'_>, problems: &mut Problems<'_>) -> String {
    if let Err(error) = check_syntax(source.get_ref()) {
        problems.add(toml.line(&source.span()) + error.line as usize, error.message, "");
    }
    source.get_ref().replace("\r\n", "\n")
}
