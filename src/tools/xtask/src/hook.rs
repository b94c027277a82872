//! The hooks in `Trunk.toml`, which make plain `trunk build` and `trunk serve` work in a fresh clone.

use std::path::PathBuf;
use std::time::Duration;
use std::{env, fs, thread};

use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::status::{Stage, Status};
use crate::tools::{self, npm, rustup};
use crate::{draft, editor, reader, shell, site};

/// Runs before Trunk compiles the app.
pub(crate) fn pre_build(project: &Project) -> Result<(), Problem> {
    rustup::ready_target(project, tools::WASM)
}

/// Turns what Trunk has staged into the site: a draft, or with `--release` an optimised site whose WASM is not split.
pub(crate) fn post_build(project: &Project) -> Result<(), Problem> {
    let Some(staging) = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from) else {
        return Err(Problem::new("Trunk runs this task itself. To build the site: `cargo xtask build`"));
    };
    let release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    println!("Building cutset and the playground's file reader");
    let (cutset, reader) = thread::scope(|scope| {
        let reader = scope.spawn(|| if release { reader::release(project) } else { draft::reader(project) });
        let cutset = if release { site::cutset(project, Priority::Normal) } else { draft::cutset(project) };
        Ok::<_, Problem>((cutset?, shell::join(reader)?))
    })?;
    // `trunk serve` reloads pages with an inline script, which the security policy forbids. A draft has its own way.
    if fs::read_to_string(staging.join("index.html")).is_ok_and(|shell| shell.contains("__TRUNK_ADDRESS__")) {
        Status { stage: Stage::Done, failed: false, revision: Status::new_revision() }
            .write(&staging, Duration::ZERO)?;
    }
    editor::bundle(project);
    let mut prerender = site::prerender(project, &cutset, &staging, npm::install_pagefind(project).as_deref());
    prerender.arg("--reader").arg(reader);
    if !release {
        prerender.arg("--quick");
    } else if let Some(binaryen) = npm::install_binaryen(project) {
        prerender.arg("--binaryen").arg(binaryen);
    }
    shell::run(&mut prerender)
}
