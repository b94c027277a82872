//! Lists the runs that a lab's run can be compared with, and starts a comparison.

use std::sync::Arc;

use model::dials;
use model::settings::Dial;
use pictures::timeline::runs::branch_letter;
use reactive_graph::prelude::*;
use registry::Scenario;

use super::state::LabState;

/// A run that the main run can be compared with.
pub struct ComparisonCandidate {
    /// The display name.
    pub name: String,
    /// The run to start.
    pub target: ComparisonTarget,
}

/// Identifies a run to compare with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ComparisonTarget {
    /// Another branch.
    Branch(usize),
    /// The run before the last change of settings.
    Before,
    /// The same actions with the lesson's original settings.
    Own,
    /// The same scenario with the next seed.
    Seed,
    /// The same scenario with one setting changed.
    Set {
        /// The setting's key.
        key: String,
        /// The new value.
        value: String,
    },
}

impl ComparisonTarget {
    /// Whether it is the same run with one setting changed.
    pub const fn changes_a_setting(&self) -> bool {
        matches!(self, Self::Set { .. })
    }
}

impl LabState {
    fn run_name(&self) -> String {
        let (branch, runs) = self.snapshot.with_untracked(|s| (s.branch, s.branches.len()));
        if runs > 1 { ["This run, ", &branch_letter(branch).to_string()].concat() } else { "This run".to_owned() }
    }

    /// Recomputes the comparison, if there is one.
    pub(crate) fn refresh_comparison(&self) {
        let story = self.snapshot.with_untracked(|s| Arc::clone(&s.overview));
        let name = self.run_name();
        self.with_run(|run| self.comparison.refresh(run, &story, name));
    }

    /// Returns all runs that this one can be compared with.
    pub fn comparison_candidates(&self) -> Vec<ComparisonCandidate> {
        let scenario = self.scenario.scenario();
        let mut all = self.other_branch_candidates();
        let seeded = |text: &str, seed: u64| [text, "seed ", &seed.to_string()].concat();
        if let Some(before) = &*self.comparison.previous_scenario.borrow() {
            let name = if before.seed == scenario.seed {
                "The run before the last change of settings".to_owned()
            } else {
                seeded("The run before, with ", before.seed)
            };
            all.push(ComparisonCandidate { name, target: ComparisonTarget::Before });
        }
        let own = Scenario { script: scenario.script.clone(), ..self.lab().scenario.clone() };
        if own != scenario {
            let name = "The lesson's own settings, with the same acts".to_owned();
            all.push(ComparisonCandidate { name, target: ComparisonTarget::Own });
        }
        all.push(ComparisonCandidate {
            name: seeded("The same with ", scenario.seed.wrapping_add(1)),
            target: ComparisonTarget::Seed,
        });
        all.extend(changed_setting_candidates(&scenario));
        all
    }

    fn other_branch_candidates(&self) -> Vec<ComparisonCandidate> {
        let (current, branches) = self.snapshot.with_untracked(|s| (s.branch, s.branches.clone()));
        let others = branches.iter().enumerate().filter(|(nth, _)| *nth != current);
        let candidate = |(nth, branch): (usize, &model::view::BranchView)| {
            let name = branch.name.as_ref().map_or_else(String::new, |name| [", ", name].concat());
            ComparisonCandidate {
                name: ["Run ", &branch_letter(nth).to_string(), &name].concat(),
                target: ComparisonTarget::Branch(nth),
            }
        };
        others.map(candidate).collect()
    }

    fn target_scenario(&self, other: &ComparisonTarget) -> Option<Scenario> {
        let scenario = self.scenario.scenario();
        Some(match other {
            ComparisonTarget::Branch(nth) => self.with_run(|run| {
                let (now, here) = (run.cursor_time(), run.current_branch());
                run.switch_branch(*nth);
                let other = run.scenario();
                run.switch_branch(here);
                run.seek(now);
                other
            }),
            ComparisonTarget::Before => self.comparison.previous_scenario.borrow().clone()?,
            ComparisonTarget::Own => Scenario { script: scenario.script, ..self.lab().scenario.clone() },
            ComparisonTarget::Seed => Scenario { seed: scenario.seed.wrapping_add(1), ..scenario },
            ComparisonTarget::Set { key, value } => {
                let mut other = scenario;
                dials::set(&mut other, key, value).ok()?;
                other
            }
        })
    }

    /// Starts comparing the run with a candidate.
    pub fn start_comparison(&self, candidate: &ComparisonCandidate) {
        let beside = &self.comparison;
        let started = self.target_scenario(&candidate.target).map(|scenario| scenario.start());
        match started {
            Some(Ok(run)) => {
                *beside.run.borrow_mut() = Some(run);
                *beside.name.borrow_mut() = candidate.name.clone();
                beside.invalidate();
            }
            Some(Err(problem)) => self.feedback.notice.set(problem.to_string()),
            None => self.feedback.notice.set("That run can't be had any more.".to_owned()),
        }
        self.refresh();
    }

    /// Drops the second run.
    pub fn end_comparison(&self) {
        *self.comparison.run.borrow_mut() = None;
        self.refresh();
    }
}

/// Returns a candidate for each other value of each toggle and choice.
fn changed_setting_candidates(scenario: &Scenario) -> Vec<ComparisonCandidate> {
    let mut all = Vec::new();
    for setting in dials::offered(scenario) {
        let to = |value: &str, name: &str| ComparisonCandidate {
            name: [&*setting.label, ": ", name].concat(),
            target: ComparisonTarget::Set { key: setting.key.clone(), value: value.to_owned() },
        };
        match &setting.dial {
            Dial::Toggle(on) => all.push(if *on { to("false", "off") } else { to("true", "on") }),
            Dial::Choice { selected_index: value, options } => {
                all.extend(options.iter().enumerate().filter(|(nth, _)| nth != value).map(|(_, name)| to(name, name)));
            }
            _ => {}
        }
    }
    all
}
