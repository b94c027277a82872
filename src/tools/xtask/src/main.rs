//! The project's tasks: `cargo xtask serve | test | build | package | release | licences | bench | doctor`.
//!
//! This crate must compile in seconds on a fresh machine, so its only dependency is an argument parser. It never links
//! another crate of the workspace; it runs them as programs.

mod args;
mod bench;
mod browser;
mod doctor;
mod error;
mod files;
mod licences;
mod package;
mod project;
mod release;
mod serve;
mod shell;
mod site;
mod snapshot;
mod system;
mod test;
mod timing;
mod tools;

use std::process::ExitCode;

use args::{HELP, Task};
use error::{Error, Result};
use project::Project;

fn main() -> ExitCode {
    run().unwrap_or_else(|error| {
        eprintln!("{error}");
        ExitCode::FAILURE
    })
}

fn run() -> Result<ExitCode> {
    let task = args::parse(lexopt::Parser::from_env()).map_err(|error| Error::new(format!("{error}\n\n{HELP}")))?;
    let project = Project::current();
    match task {
        // These two print their own failures and end with a summary, so they only need an exit code.
        Task::Test(options) => return test::run(&project, &options),
        Task::Bench(options) => return bench::run(&project, &options),
        Task::Serve(options) => serve::run(&project, &options)?,
        Task::Build(options) => site::release::build(&project, &options)?,
        Task::Package(options) => package::run(&project, &options)?,
        Task::Release(step) => release::run(&project, &step)?,
        Task::Licences => licences::update(&project)?,
        Task::Doctor => doctor::run(&project)?,
        Task::TrunkPreBuild => site::trunk_hooks::pre_build(&project)?,
        Task::TrunkPostBuild => site::trunk_hooks::post_build(&project)?,
        Task::Help => print!("{HELP}"),
    }
    Ok(ExitCode::SUCCESS)
}
