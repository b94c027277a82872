//! The hooks in `Trunk.toml`, which make plain `trunk build` and `trunk serve` work in a fresh clone.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, thread};

use super::status::{Stage, Status};
use super::{cutset, draft, editor, file_reader};
use crate::error::{Error, Result};
use crate::project::{Priority, Project};
use crate::shell;
use crate::tools::{self, npm, rustup};

pub(crate) fn pre_build(project: &Project) -> Result<()> {
    rustup::ensure_target(project, tools::WASM_TARGET)
}

/// Turns Trunk's staged files into a draft, or with `--release` into an optimised site whose WASM is not split.
pub(crate) fn post_build(project: &Project) -> Result<()> {
    let Some(staging_dir) = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from) else {
        return Err(Error::new("this task is a hook for Trunk. To build the site, run `cargo xtask build`"));
    };
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");

    println!("Building cutset and the playground's file reader");
    let build_file_reader = if is_release { file_reader::build_release } else { draft::build_file_reader };
    let (cutset, file_reader_dir) = thread::scope(|scope| -> Result<_> {
        let file_reader_job = scope.spawn(|| build_file_reader(project));
        let cutset = if is_release {
            cutset::build(project, Priority::Normal)?
        } else {
            cutset::build_minimal(project, shell::run)?
        };
        Ok((cutset, shell::join(file_reader_job)?))
    })?;

    // Trunk reloads pages with an inline script, which our content security policy forbids. Use a status file instead.
    if has_trunk_reload_script(&staging_dir) {
        let status = Status { stage: Stage::Done, has_failed: false, revision: Some(Status::new_revision()) };
        status.write(&staging_dir, Duration::ZERO)?;
    }

    editor::bundle_or_warn(project);
    let pagefind = npm::ensure_pagefind(project);
    let mut prerender = cutset::prerender_command(project, &cutset, &staging_dir, pagefind.as_deref());
    prerender.arg("--reader").arg(file_reader_dir);
    if !is_release {
        prerender.arg("--quick");
    } else if let Some(binaryen_dir) = npm::ensure_binaryen_or_warn(project) {
        prerender.arg("--binaryen").arg(binaryen_dir);
    }
    shell::run(&mut prerender)
}

fn has_trunk_reload_script(staging_dir: &Path) -> bool {
    fs::read_to_string(staging_dir.join("index.html")).is_ok_and(|html| html.contains("__TRUNK_ADDRESS__"))
}
