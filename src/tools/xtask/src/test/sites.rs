//! Builds the sites that browser tests run against.

use std::path::PathBuf;
use std::thread;

use crate::error::{Error, Result};
use crate::project::{Priority, Project};
use crate::site::draft::{self, FunctionNames};
use crate::site::stamp::Stamp;
use crate::site::{cutset, editor, release};
use crate::tools::{self, npm};
use crate::{browser, files, shell};

#[derive(Clone, Copy)]
pub(super) enum Site {
    Draft,
    Release,
}

impl Site {
    /// Returns the site's directory. The draft is updated first, but `dist/` is tested as it is, whichever options it
    /// was built with.
    pub(super) fn prepare(self, project: &Project) -> Result<PathBuf> {
        match self {
            Self::Draft => {
                build_draft(project)?;
                Ok(draft_dir(project))
            }
            Self::Release if project.dist_dir().join("index.html").is_file() => Ok(project.dist_dir()),
            Self::Release => Err(Error::new("there is no built site to test; run `cargo xtask build` first")),
        }
    }

    /// Builds the `cutset` that writes and serves this kind of site, and returns its path.
    pub(super) fn build_cutset(self, project: &Project) -> Result<PathBuf> {
        match self {
            Self::Draft => cutset::build_minimal(project, shell::run_quietly),
            Self::Release => cutset::build(project, Priority::Normal),
        }
    }
}

/// Tests get a separate draft, so `serve --watch` can run at the same time.
fn draft_dir(project: &Project) -> PathBuf {
    project.target_dir().join("tested-draft")
}

pub(super) fn build_draft(project: &Project) -> Result<String> {
    let _lock = project.lock("tested-draft")?;
    let site_dir = draft_dir(project);
    let stamp = Stamp::new(project, &site_dir, String::new());
    if stamp.is_up_to_date() {
        return Ok(String::new());
    }

    files::remove_dir_if_exists(&site_dir)?;
    let (cutset, file_reader_dir) = thread::scope(|scope| -> Result<_> {
        let cutset_job = scope.spawn(|| Site::Draft.build_cutset(project));
        let bindgen_job = scope.spawn(|| tools::WASM_BINDGEN.ensure_installed(project));
        shell::run_quietly(&mut draft::cargo_for_app(project, "build", Priority::Low)?)?;
        shell::join(bindgen_job)?;
        let file_reader_job = scope.spawn(|| draft::build_file_reader(project));
        draft::publish_app(project, FunctionNames::Strip, &site_dir)?;
        Ok((shell::join(cutset_job)?, shell::join(file_reader_job)?))
    })?;

    browser::set_up(project, &[])?;
    editor::bundle_or_warn(project);
    let pagefind = npm::ensure_pagefind(project);
    let mut prerender = draft::prerender_command(project, &cutset, &site_dir, pagefind.as_deref());
    let output = shell::run_captured(prerender.arg("--reader").arg(file_reader_dir))?;
    if draft::has_npm_tools(project) {
        stamp.save()?;
    }
    Ok(output)
}

pub(super) fn build_release(project: &Project) -> Result<String> {
    // This installs npm. The size budgets assume Binaryen, which comes from there.
    browser::set_up(project, &[])?;
    shell::run_captured(project.cargo().args(["xtask", "build"]))
}

/// Runs `trunk build` as someone who has Trunk would type it, and returns the site's directory.
pub(super) fn build_with_trunk(project: &Project) -> Result<PathBuf> {
    tools::TRUNK.ensure_installed(project)?;
    tools::WASM_BINDGEN.ensure_installed(project)?;
    let site_dir = project.target_dir().join("tested-trunk");
    shell::run_quietly(tools::trunk_command(project).args(["build", "--dist"]).arg(&site_dir))?;
    Ok(site_dir)
}

/// Does the slowest part of [`build_release`] ahead of time.
pub(super) fn compile_release(project: &Project) -> Result<String> {
    browser::set_up(project, &[])?;
    release::compile_wasm(project, &release::Options::default(), shell::run_quietly)?;
    Ok(String::new())
}
