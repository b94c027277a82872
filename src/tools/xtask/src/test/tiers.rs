//! The list of test steps, and the tiers that group them.

use super::runner::Step;
use super::{hosting, lint, native, sites, specs};
use crate::error::{Error, Result};

const STEPS: &[Step<'static>] = &[
    Step::new("format", "rustfmt", &lint::check_formatting),
    Step::new("scripts", "JavaScript formatting, lints, types and unit tests", &specs::check_scripts).in_background(),
    Step::new("lint", "Clippy, for native code and for WASM with and without splitting", &lint::run_clippy),
    Step::new("workflows", "ShellCheck and actionlint, for CI's scripts and workflows", &lint::check_workflows),
    Step::new("licences", "the dependencies' licences and their notices", &lint::check_licences),
    Step::new("unit", "the native tests, with fewer seeds in the slowest", &native::run_quick_tests),
    Step::new("finish", "the native tests of the code that only a release needs", &native::run_finish_tests),
    Step::new("native", "`cargo test`, with all seeds", &native::run_full_tests),
    Step::new("model-checking", "every state of a small Raft cluster", &native::run_model_checker),
    Step::new("claims", "the lessons' claims about their labs", &native::check_all_claims),
    Step::new("short-hunt", "random faults in every protocol, with a few seeds", &native::run_short_hunts),
    Step::new("hunt", "random faults in every protocol, with thousands of seeds", &native::run_full_hunts),
    Step::new("draft", "building the draft", &sites::build_draft).in_background(),
    Step::new("smoke", "the main paths through the draft, in Chromium", &specs::run_quick_tier),
    Step::new("compile", "compiling the optimised WASM and installing tools", &sites::compile_release).in_background(),
    Step::new("wasm", "the golden hashes in WASM, in Chromium", &specs::run_wasm_tests),
    Step::new("downloads", "installing the build's tools from a local server", &native::run_download_tests)
        .in_background(),
    Step::new("build", "building the optimised site", &sites::build_release),
    Step::new("site", "every lesson, the chunks, sizes and offline reading, in Chromium", &specs::run_release_tier),
    Step::new("hosting", "the packaged zip and program, on common web servers", &hosting::test_package),
    Step::new("browser", "all specs but the long ones, in Chromium, Firefox and WebKit", &specs::run_all_but_long),
    Step::new("long", "each part of a page by mouse, by keyboard and on a phone", &specs::run_long),
    Step::new("luck", "the lessons' claims with thirty other seeds", &native::check_claims_with_other_seeds),
    Step::new("real", "comparisons with etcd, ZooKeeper and PostgreSQL", &native::compare_with_real_systems),
    Step::new("install", "installing the program with `cargo install`", &hosting::test_cargo_install),
    Step::new("trunk", "a draft from a plain `trunk build`, in Chromium", &specs::run_on_trunk_build),
];

struct Tier {
    name: &'static str,
    command: &'static str,
    steps: &'static [&'static str],
    /// Other tiers and steps that this one makes redundant.
    covers: &'static [&'static str],
}

const TIERS: &[Tier] = &[
    Tier {
        name: "quick",
        command: "cargo xtask test",
        steps: &["format", "unit", "claims", "short-hunt", "scripts", "draft", "smoke"],
        covers: &[],
    },
    Tier {
        name: "static",
        command: "cargo xtask test --only static",
        steps: &["lint", "workflows", "licences"],
        covers: &[],
    },
    Tier {
        name: "release",
        command: "cargo xtask test --only release",
        steps: &["downloads", "build", "site", "hosting"],
        covers: &[],
    },
    Tier {
        name: "full",
        command: "cargo xtask test --full",
        steps: &[
            "format",
            "native",
            "model-checking",
            "claims",
            "hunt",
            "scripts",
            "lint",
            "workflows",
            "licences",
            "compile",
            "draft",
            "smoke",
            "wasm",
            "downloads",
            "build",
            "hosting",
            "browser",
        ],
        covers: &["quick", "static", "finish", "release"],
    },
];

/// Returns the steps of the tier with this name, or else the single step with this name.
pub(super) fn select_steps(name: &str) -> Result<Vec<Step<'static>>> {
    match find_tier(name) {
        Some(tier) => tier.steps.iter().copied().map(find_step).collect(),
        None => Ok(vec![find_step(name)?]),
    }
}

pub(super) fn find_step(name: &str) -> Result<Step<'static>> {
    let step = STEPS.iter().copied().find(|step| step.name == name);
    step.ok_or_else(|| Error::new(format!("unknown step or tier `{name}`\n\n{}", describe_all())))
}

fn find_tier(name: &str) -> Option<&'static Tier> {
    TIERS.iter().find(|tier| tier.name == name)
}

pub(super) fn describe_all() -> String {
    let mut lines = vec!["Tiers:".to_owned()];
    lines.extend(TIERS.iter().map(|tier| format!("  {:<15} {}", tier.name, tier.steps.join(" "))));
    lines.push("Steps:".to_owned());
    lines.extend(STEPS.iter().map(|step| format!("  {:<15} {}", step.name, step.description)));
    lines.join("\n")
}

/// Lists the tests that the selected tier or step leaves out, with the commands to run them.
pub(super) fn describe_skipped(selected: Option<&str>) -> String {
    let selected_tier = selected.and_then(find_tier);
    let is_skipped = |name| selected != Some(name) && selected_tier.is_none_or(|tier| !tier.covers.contains(&name));
    let is_in_no_tier = |name| TIERS.iter().all(|tier| !tier.steps.contains(&name));

    let mut lines = vec!["Skipped:".to_owned()];
    for tier in TIERS.iter().filter(|tier| is_skipped(tier.name)) {
        lines.push(format!("  the {} tier: {}", tier.name, tier.command));
    }
    let steps: Vec<_> =
        STEPS.iter().map(|step| step.name).filter(|&name| is_skipped(name) && is_in_no_tier(name)).collect();
    lines.push(format!("  {}: cargo xtask test --only NAME", steps.join(", ")));
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn step_names(selected: &str) -> Vec<&'static str> {
        select_steps(selected).unwrap().iter().map(|step| step.name).collect()
    }

    #[test]
    fn released_step_names_keep_working() {
        for name in ["format", "native", "claims", "hunt", "lint", "compile", "wasm", "build", "hosting", "browser"] {
            assert_eq!(step_names(name), [name]);
            assert!(step_names("full").contains(&name), "{name} is missing from the full tier");
        }
        for name in ["long", "luck", "real", "install"] {
            assert_eq!(step_names(name), [name]);
        }
    }

    #[test]
    fn tiers_list_only_known_steps() {
        for tier in TIERS {
            assert_eq!(step_names(tier.name), tier.steps);
        }
        assert!(select_steps("unknown").is_err());
    }

    #[test]
    fn a_run_lists_the_tests_it_skipped() {
        let skipped_by = |selected| -> Vec<_> {
            let text = describe_skipped(Some(selected));
            ["quick", "static", "release", "full", "finish", "luck"]
                .into_iter()
                .filter(|name| text.contains(name))
                .collect()
        };
        assert_eq!(skipped_by("quick"), ["static", "release", "full", "finish", "luck"]);
        assert_eq!(skipped_by("release"), ["quick", "static", "full", "finish", "luck"]);
        assert_eq!(skipped_by("luck"), ["quick", "static", "release", "full", "finish"]);
        assert_eq!(
            describe_skipped(Some("full")),
            "Skipped:\n  long, luck, real, install, trunk: cargo xtask test --only NAME"
        );
    }
}
