//! Writes the licence notices for everything in the program and the site. `cargo xtask licences` runs it in the
//! project's root.

mod bundled;
mod component;
mod crates;
mod npm;
mod policy;
mod render;

use std::path::PathBuf;
use std::process::ExitCode;
use std::{env, fs};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    let args: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [std_dir, editor_dir, out_file] = args.as_slice() else {
        return Err("Usage: licence-notices RUST_LIBRARY_DIR EDITOR_DIR OUT_FILE".into());
    };
    let crates = crates::find_linked(std_dir)?;
    let sections = [
        ("Fonts", bundled::fonts()?),
        ("The code editor", npm::find_bundled(editor_dir)?),
        ("Search", bundled::pagefind(&crates)?),
        ("Rust's standard library", bundled::rust_std(std_dir)?),
        ("Rust crates", crates),
        ("Grammars for highlighting code (only in the program)", bundled::grammars()?),
        ("The C library (only in the program that is packaged for Linux)", vec![bundled::glibc()]),
    ];
    let own_licences = [fs::read_to_string("LICENSE")?, fs::read_to_string("LICENSE-CONTENT")?].join("\n");
    Ok(fs::write(out_file, render::document(&own_licences, &sections)?)?)
}
