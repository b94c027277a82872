//! The `cutset` program.
//!
//! - [`commands`] has a module for each subcommand.
//! - [`server`] is the HTTP server behind `cutset serve`: static files and the workshop room.
//! - [`stock`] finds Cutset's own lessons and built site, inside the program or on disk.

// `println!` panics on a closed pipe, so everything is printed through `output`.
#![warn(clippy::print_stdout, clippy::print_stderr)]

mod commands;
mod error;
mod output;
mod server;
mod stock;

use std::process::ExitCode;

use clap::Parser as _;

use commands::Command;

fn main() -> ExitCode {
    match Command::parse().run() {
        Ok(exit_code) => exit_code,
        Err(error) => {
            output::eprintln(error);
            ExitCode::FAILURE
        }
    }
}
