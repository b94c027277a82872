//! `cargo xtask licences`: generates the licence notices with `src/tools/licence-notices`.
//!
//! The result is committed, so that no build has to wait for it. A test step fails when it is stale.

use std::fs;
use std::path::PathBuf;

use crate::error::{Error, Result};
use crate::project::Project;
use crate::site::editor;
use crate::tools::rustup;
use crate::{files, shell};

pub(crate) const FILE_NAME: &str = "licences.txt";

pub(crate) fn path(project: &Project) -> PathBuf {
    project.path("public").join(FILE_NAME)
}

pub(crate) fn update(project: &Project) -> Result<()> {
    files::write_if_changed(&path(project), &generate(project)?)?;
    println!("public/{FILE_NAME} is up to date");
    Ok(())
}

pub(crate) fn check(project: &Project) -> Result<()> {
    if generate(project)? != fs::read(path(project)).unwrap_or_default() {
        return Err(Error::new(format!("public/{FILE_NAME} is stale. Run `cargo xtask licences`, and commit it")));
    }
    Ok(())
}

fn generate(project: &Project) -> Result<Vec<u8>> {
    editor::bundle(project)?;
    rustup::ensure_std_source(project);
    let std_dir = rustup::find_std_source(project)
        .ok_or_else(|| Error::new("the licence notices need Rust's source: `rustup component add rust-src`"))?;
    let out_file = project.target_dir().join(FILE_NAME);
    let mut cargo = project.cargo();
    cargo.args(["run", "--quiet", "--locked", "--package", "licence-notices", "--"]);
    shell::run_quietly(cargo.arg(std_dir).arg(editor::build_dir(project)).arg(&out_file))?;
    fs::read(&out_file).map_err(Error::io(&out_file))
}
