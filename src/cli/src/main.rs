//! The `cutset` command: everything about the course that needs no browser.

#![warn(clippy::print_stdout, clippy::print_stderr)]

mod attack;
mod commands;
mod claims;
mod hunt;
mod out;
#[cfg(feature = "finish")]
mod own_course;
mod poster;
mod prerender;
mod problem;
mod run;
mod seeds;
mod serve;
mod stock;

use std::process::ExitCode;

use clap::Parser;

use problem::Problem;

/// An interactive course on distributed systems: its runs, its claims, its pages, its server
#[derive(Debug, Parser)]
#[command(name = "cutset", version)]
enum Command {
    /// Start a course of your own, with one small lesson
    #[cfg(feature = "finish")]
    New(own_course::new::Options),
    /// Serve a course or a built site, for you or for a room
    Serve(serve::Options),
    /// Write a course's static site
    #[cfg(feature = "finish")]
    Build(own_course::build::Options),
    /// Run a lab and print what happens
    Run(run::Options),
    /// Run a lab with many seeds and random faults until a promise is broken
    Hunt(hunt::Options),
    /// Attack a script for a repair, as its page does
    Attack(attack::Options),
    /// Judge a history of clients: is it linearizable or serializable, and if not, why?
    Check(commands::check::Options),
    /// Replay what the lessons claim of their labs
    Claims(claims::Options),
    /// Print a lab's figure as HTML
    Poster(poster::Options),
    /// Write every page of the site that Trunk has built
    Prerender(prerender::Options),
}

fn main() -> ExitCode {
    match perform(&Command::parse()) {
        Ok(code) => code,
        Err(problem) => {
            out::complain(problem);
            ExitCode::FAILURE
        }
    }
}

fn perform(command: &Command) -> Result<ExitCode, Problem> {
    let done = match command {
        // Its exit code says more than whether it could do its work.
        Command::Check(options) => return Ok(commands::check::run(options)),
        #[cfg(feature = "finish")]
        Command::New(options) => own_course::new::run(options),
        #[cfg(feature = "finish")]
        Command::Build(options) => own_course::build::run(options),
        Command::Run(options) => run::run(options),
        Command::Hunt(options) => hunt::run(options),
        Command::Attack(options) => attack::run(options),
        Command::Claims(options) => claims::run(options),
        Command::Poster(options) => poster::run(options),
        Command::Prerender(options) => prerender::run(options).map_err(Problem::from),
        Command::Serve(options) => serve::run(options),
    };
    done.map(|()| ExitCode::SUCCESS)
}
