//! Runs `tests/hosting`, which tests the files that hosts download.

use std::path::PathBuf;
use std::time::Duration;

use super::sites::Site;
use crate::error::{Error, Result};
use crate::project::{Priority, Project};
use crate::shell::{run_captured, run_quietly};
use crate::site::cutset;
use crate::system::programs;
use crate::{browser, package, tools};

pub(super) fn test_package(project: &Project) -> Result<String> {
    if !cfg!(target_os = "linux") {
        return Err(Error::new("the hosting tests need Linux"));
    }
    run_tests(
        project,
        &["hosts", "servers", "load", "own-course", "own-site", "pictures", "formulas-and-diagrams", "publishing"],
        Duration::from_mins(15),
    )
}

pub(super) fn test_cargo_install(project: &Project) -> Result<String> {
    tools::TRUNK.ensure_installed(project)?;
    tools::WASM_BINDGEN.ensure_installed(project)?;
    // `cargo install --git` would reuse our crates even if they were compiled from another revision.
    run_quietly(project.cargo().args(["clean", "--workspace", "--target-dir"]).arg(install_target_dir(project)))?;
    run_tests(project, &["install"], Duration::from_hours(3))
}

fn install_target_dir(project: &Project) -> PathBuf {
    project.target_dir().join("installed")
}

fn run_tests(project: &Project, names: &[&str], timeout_per_file: Duration) -> Result<String> {
    Site::Release.prepare(project)?;
    browser::set_up(project, programs::WEB_SERVERS)?;
    browser::ensure_node_modules(project)?;

    // Package a debug binary, because an optimised one would take minutes to build.
    let package_dir = project.target_dir().join("packaged-for-tests");
    package::assemble(project, &package::compile_unoptimised(project)?, &package_dir)?;

    run_captured(
        project
            .command("node")
            .args(["--test", "--test-concurrency=1", "--test-reporter=spec"])
            .arg(format!("--test-timeout={}", timeout_per_file.as_millis()))
            .args(names.iter().map(|name| format!("tests/hosting/{name}.test.js")))
            .envs(browser::env_vars(project))
            .env("CUTSET", cutset::build(project, Priority::Normal)?)
            .env("CUTSET_PACKAGED", package_dir)
            .env("CUTSET_INSTALL_TARGET", install_target_dir(project)),
    )
}
