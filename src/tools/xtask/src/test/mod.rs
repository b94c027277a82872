//! `cargo xtask test`: runs a tier, a step, or the tests for one lesson or spec.

mod hosting;
mod lint;
mod lookup;
mod native;
mod runner;
mod sites;
mod specs;
mod tally;
mod tiers;

use std::process::ExitCode;

use crate::error::Result;
use crate::project::Project;
use runner::Step;
use sites::Site;

#[derive(Debug, Default)]
pub(crate) struct Options {
    /// `None` selects the quick tier.
    pub(crate) selection: Option<Selection>,
    /// Tests a lesson or a spec against the optimised site instead of the draft.
    pub(crate) release: bool,
}

#[derive(Debug)]
pub(crate) enum Selection {
    /// A tier or a step.
    Only(String),
    Lesson(String),
    Spec(String),
    List,
}

impl Options {
    /// Fails if another flag has already made a selection.
    pub(crate) fn select(&mut self, selection: Selection) -> Result<(), &'static str> {
        if self.selection.is_some() {
            return Err("choose one of --full, --only, --lesson, --spec and --list");
        }
        self.selection = Some(selection);
        Ok(())
    }
}

pub(crate) fn run(project: &Project, options: &Options) -> Result<ExitCode> {
    let site = if options.release { Site::Release } else { Site::Draft };
    let build_step = tiers::find_step(if options.release { "build" } else { "draft" })?;
    match &options.selection {
        None => run_tier_or_step(project, "quick"),
        Some(Selection::Only(name)) => run_tier_or_step(project, name),
        Some(Selection::Lesson(query)) => {
            let id = lookup::find_lesson(project, query)?;
            let check_claims = |project: &Project| native::check_lesson_claims(project, &id);
            let visit_lesson = |project: &Project| specs::run_for_lesson(project, site, &id);
            let steps = [
                Step::new("claims", &id, &check_claims),
                build_step,
                Step::new("lesson", "on a laptop and a phone", &visit_lesson),
            ];
            Ok(runner::run(project, &steps, &tiers::describe_skipped(None)))
        }
        Some(Selection::Spec(query)) => {
            let name = lookup::find_spec(project, query)?;
            let run_spec = |project: &Project| specs::run_single(project, site, &name);
            let steps = [build_step, Step::new("spec", &name, &run_spec)];
            Ok(runner::run(project, &steps, &tiers::describe_skipped(None)))
        }
        Some(Selection::List) => {
            println!("{}", tiers::describe_all());
            Ok(ExitCode::SUCCESS)
        }
    }
}

fn run_tier_or_step(project: &Project, name: &str) -> Result<ExitCode> {
    let steps = tiers::select_steps(name)?;
    Ok(runner::run(project, &steps, &tiers::describe_skipped(Some(name))))
}
