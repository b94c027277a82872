//! `cargo xtask test`: the steps, and the tiers that they make up.

mod hosting;
mod lint;
mod native;
mod specs;
mod steps;
mod tally;

use crate::problem::Problem;
use crate::project::Project;
use specs::Site;
use steps::Step;

/// The arguments of `cargo xtask test`.
#[derive(Debug, Default)]
pub(crate) struct Options {
    /// `None` for the quick tier.
    pub(crate) selection: Option<Selection>,
    /// Whether a lesson or a spec is tested against the optimised site.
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
    pub(crate) fn select(&mut self, selection: Selection) -> Result<(), &'static str> {
        let earlier = self.selection.replace(selection);
        earlier.map_or(Ok(()), |_| Err("choose one of --full, --only, --lesson, --spec and --list"))
    }
}

const STEPS: [Step<'static>; 22] = [
    Step::new("format", "rustfmt", &lint::format),
    Step::new("scripts", "lints, types and unit tests of the JavaScript", &specs::scripts).in_background(),
    Step::new("lint", "Clippy, natively and for the page, whole and split", &lint::clippy),
    Step::new("unit", "`cargo test`, with fewer seeds in the slowest tests", &native::quick_tests),
    Step::new("native", "`cargo test`, with all seeds", &native::full_tests),
    Step::new("model-checking", "every state of a small Raft cluster", &native::model_checking),
    Step::new("claims", "what the lessons claim of their labs", &native::claims),
    Step::new("short-hunt", "random faults in every protocol, with a few seeds", &native::short_hunts),
    Step::new("hunt", "random faults in every protocol, with thousands of seeds", &native::full_hunts),
    Step::new("draft", "building the draft", &|project| Site::Draft.build(project)).in_background(),
    Step::new("smoke", "the main paths through the draft, in Chromium", &specs::smoke),
    Step::new("compile", "the optimised WASM, and the tools that the site is built with", &specs::compile)
        .in_background(),
    Step::new("wasm", "the golden hashes in WASM, in Chromium", &specs::wasm),
    Step::new("downloads", "installing the build's tools, from a local server", &native::downloads),
    Step::new("build", "building the optimised site", &|project| Site::Release.build(project)),
    Step::new("site", "every lesson, the chunks, sizes and offline reading, in Chromium", &specs::release),
    Step::new("hosting", "the zip and the program that hosts get, on the servers they use", &hosting::packaged),
    Step::new("browser", "all specs but the long ones, in Chromium, Firefox and WebKit", &specs::all),
    Step::new("long", "each part of a page by mouse, by keyboard and on a phone", &specs::long),
    Step::new("luck", "the lessons' claims with thirty other seeds", &native::luck),
    Step::new("real", "the simulation beside etcd, ZooKeeper and PostgreSQL", &native::real),
    Step::new("install", "the program as `cargo install` brings it", &hosting::installed),
];

struct Tier {
    name: &'static str,
    /// The arguments of `cargo xtask test` that run it.
    flags: &'static str,
    /// Its steps in order, with spaces between them.
    steps: &'static str,
    /// The tiers whose checks are all among its own.
    covers: &'static [&'static str],
}

const TIERS: [Tier; 3] = [
    Tier { name: "quick", flags: "", steps: "format unit claims short-hunt scripts lint draft smoke", covers: &[] },
    Tier { name: "release", flags: " --only release", steps: "downloads build site hosting", covers: &[] },
    Tier {
        name: "full",
        flags: " --full",
        steps: "format native model-checking claims hunt scripts lint compile draft smoke wasm \
                downloads build hosting browser",
        covers: &["quick", "release"],
    },
];

/// Runs the selected tests, and returns whether all passed.
pub(crate) fn run(project: &Project, options: &Options) -> Result<bool, Problem> {
    let site = if options.release { Site::Release } else { Site::Draft };
    let build = step(if options.release { "build" } else { "draft" })?;
    let run_named = |name| Ok(steps::run(project, &steps_of(name)?, &skipped(name)));
    match &options.selection {
        None => run_named("quick"),
        Some(Selection::Only(name)) => run_named(name),
        Some(Selection::Lesson(given)) => {
            let id = specs::find_lesson(project, given)?;
            let claims = |project: &Project| native::claims_of(project, &id);
            let labs = |project: &Project| specs::lesson(project, site, &id);
            let steps =
                [Step::new("claims", &id, &claims), build, Step::new("lesson", "on a laptop and a phone", &labs)];
            Ok(steps::run(project, &steps, &skipped("")))
        }
        Some(Selection::Spec(given)) => {
            let name = specs::find_spec(project, given)?;
            let spec = |project: &Project| specs::one(project, site, &name);
            Ok(steps::run(project, &[build, Step::new("spec", &name, &spec)], &skipped("")))
        }
        Some(Selection::List) => {
            println!("{}", list());
            Ok(true)
        }
    }
}

fn step(name: &str) -> Result<Step<'static>, Problem> {
    let found = STEPS.into_iter().find(|step| step.name == name);
    found.ok_or_else(|| Problem::new(format!("there is no step or tier `{name}`\n\n{}", list())))
}

/// Returns a tier's steps, or the one step with this name.
fn steps_of(name: &str) -> Result<Vec<Step<'static>>, Problem> {
    TIERS.iter().find(|tier| tier.name == name).map_or(name, |tier| tier.steps).split(' ').map(step).collect()
}

fn list() -> String {
    let tiers = TIERS.map(|Tier { name, steps, .. }| format!("  {name:<15} {steps}"));
    let steps = STEPS.map(|Step { name, what, .. }| format!("  {name:<15} {what}"));
    format!("Tiers:\n{}\nSteps:\n{}", tiers.join("\n"), steps.join("\n"))
}

/// Names what is left untested after a run of this tier or step.
fn skipped(ran: &str) -> String {
    let is_covered = |name| name == ran || TIERS.iter().any(|tier| tier.name == ran && tier.covers.contains(&name));
    let mut text = "Skipped:\n".to_owned();
    for Tier { name, flags, .. } in TIERS.iter().filter(|tier| !is_covered(tier.name)) {
        text += &format!("  the {name} tier: cargo xtask test{flags}\n");
    }
    let is_in_tier = |name| TIERS.iter().any(|tier| tier.steps.split(' ').any(|step| step == name));
    let others: Vec<_> = STEPS.iter().map(|step| step.name).filter(|&name| name != ran && !is_in_tier(name)).collect();
    text + &format!("  {}: cargo xtask test --only NAME", others.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(selected: &str) -> Vec<&'static str> {
        steps_of(selected).unwrap().iter().map(|step| step.name).collect()
    }

    #[test]
    fn every_released_name_is_a_step_and_the_full_tier_has_those_that_ran_by_default() {
        for name in "format native claims hunt lint compile wasm build hosting browser".split(' ') {
            assert_eq!(names(name), [name]);
            assert!(names("full").contains(&name), "{name}");
        }
        for name in ["long", "luck", "real", "install"] {
            assert_eq!(names(name), [name]);
        }
        assert!(TIERS.iter().all(|tier| steps_of(tier.name).is_ok()) && steps_of("nothing").is_err());
    }

    #[test]
    fn a_run_names_what_it_skipped() {
        let skips = |ran| ["quick", "release", "full", "luck"].map(|name| skipped(ran).contains(name));
        assert_eq!(skips("quick"), [false, true, true, true]);
        assert_eq!(skips("release"), [true, false, true, true]);
        assert_eq!(skips("luck"), [true, true, true, false]);
        assert_eq!(skipped("full"), "Skipped:\n  long, luck, real, install: cargo xtask test --only NAME");
    }
}
