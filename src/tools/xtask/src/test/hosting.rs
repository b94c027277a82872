//! The tests of what hosts get, in `tests/hosting`.

use std::path::PathBuf;
use std::time::Duration;

use super::specs::Site;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::shell::hear;
use crate::{browser, package, site, tools};

pub(super) fn packaged(project: &Project) -> Result<String, Problem> {
    run(project, &["hosts", "servers", "load", "own-course"], Duration::from_mins(15))
}

pub(super) fn installed(project: &Project) -> Result<String, Problem> {
    tools::TRUNK.ready(project).and_then(|()| tools::WASM_BINDGEN.ready(project))?;
    // Cargo takes what it installs from git for any revision that it compiled there before, so our crates are removed.
    hear(project.cargo().args(["clean", "--workspace", "--target-dir"]).arg(install_target(project)))?;
    run(project, &["install"], Duration::from_hours(3))
}

fn install_target(project: &Project) -> PathBuf {
    project.target().join("installed")
}

/// Runs these files. One that takes longer than `limit` counts as hung, and fails.
fn run(project: &Project, tests: &[&str], limit: Duration) -> Result<String, Problem> {
    Site::Release.ready(project)?;
    browser::ready(project, &browser::SERVERS)?;
    browser::install_drivers(project)?;
    let [built, packaged] = ["embedded", "packaged-for-tests"].map(|name| project.target().join(name));
    // As it is released but for its speed: a release build would take minutes.
    hear(&mut package::program(project.cargo_into(&built), &[]))?;
    package::pack(project, &built.join("debug"), &packaged)?;
    hear(
        project
            .command("node")
            .args(["--test", "--test-concurrency=1", "--test-reporter=spec"])
            .arg(format!("--test-timeout={}", limit.as_millis()))
            .args(tests.iter().map(|name| format!("tests/hosting/{name}.test.js")))
            .envs(browser::paths(project))
            .env("CUTSET", site::cutset(project, Priority::Normal)?)
            .env("CUTSET_PACKAGED", packaged)
            .env("CUTSET_INSTALL_TARGET", install_target(project)),
    )
}
