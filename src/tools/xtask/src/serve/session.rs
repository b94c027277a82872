//! Builds a draft for the first time, and starts its server as early as possible.

use std::path::Path;
use std::thread;
use std::time::Instant;

use super::page_writer::PageWriter;
use super::server::Server;
use super::status_writer::StatusWriter;
use super::{Options, milestone};
use crate::error::Result;
use crate::project::{Priority, Project};
use crate::site::draft::{self, FunctionNames};
use crate::site::stamp::Stamp;
use crate::site::status::Stage;
use crate::site::{cutset, editor};
use crate::tools::{self, npm};
use crate::{files, shell};

/// A draft, and the processes that serve and update it.
pub(super) struct Session<'a> {
    pub(super) project: &'a Project,
    pub(super) site_dir: &'a Path,
    pub(super) server: Server,
    pub(super) pages: PageWriter,
    pub(super) status: StatusWriter,
}

impl<'a> Session<'a> {
    /// Builds the draft unless it is up to date, and returns once it is complete.
    pub(super) fn start(project: &'a Project, site_dir: &'a Path, options: &Options) -> Result<Self> {
        let started = Instant::now();
        let names = if options.watch { FunctionNames::Keep } else { FunctionNames::Strip };
        let stage_after_draft = if options.needs_release() { Stage::Release } else { Stage::Done };
        let stamp = Stamp::new(project, site_dir, format!("{names:?}"));
        let cutset = cutset::minimal_path(project);
        let start_server = || Server::start(project, &cutset, site_dir, options.address());

        if stamp.is_up_to_date() && cutset.is_file() {
            milestone::report(milestone::DRAFT_READY, started);
            let pages = PageWriter::new(project, site_dir, project.find_program(npm::PAGEFIND.program).as_deref());
            let status = StatusWriter::start(site_dir, stage_after_draft, options.watch);
            return Ok(Self { project, site_dir, server: start_server()?, pages, status });
        }

        files::remove_dir_if_exists(site_dir)?;
        // Pages get the script that shows progress only if a status file exists when they are written.
        drop(StatusWriter::start(site_dir, Stage::App, options.watch));
        let mut session = thread::scope(|scope| -> Result<Self> {
            // The text should be ready first, so the app is compiled at low priority.
            let app_job = scope.spawn(|| shell::run(&mut draft::cargo_for_app(project, "build", Priority::Low)?));
            let bindgen_job = scope.spawn(|| tools::WASM_BINDGEN.ensure_installed(project));
            let pages = build_text(project, site_dir)?;
            milestone::report(milestone::TEXT_READY, started);
            let status = StatusWriter::start(site_dir, Stage::App, options.watch);
            let server = start_server()?;
            shell::join(app_job)?;
            shell::join(bindgen_job)?;
            Ok(Self { project, site_dir, server, pages, status })
        })?;

        draft::publish_app(project, names, site_dir)?;
        session.pages.write()?;
        session.status.set_stage(Stage::FileReader);
        milestone::report(milestone::LABS_READY, started);

        draft::publish_code(&draft::build_file_reader(project)?, site_dir)?;
        session.pages.wait_for_link_check()?;
        session.status.set_stage(stage_after_draft);
        if draft::has_npm_tools(project) {
            stamp.save()?;
        }
        milestone::report(milestone::DRAFT_READY, started);
        Ok(session)
    }
}

/// Builds `cutset` and writes the pages, with posters in place of live labs.
fn build_text(project: &Project, site_dir: &Path) -> Result<PageWriter> {
    let pagefind = thread::scope(|scope| -> Result<_> {
        let pagefind_job = scope.spawn(|| npm::ensure_pagefind(project));
        scope.spawn(|| editor::bundle_or_warn(project));
        cutset::build_minimal(project, shell::run)?;
        Ok(shell::join(pagefind_job))
    })?;
    let mut pages = PageWriter::new(project, site_dir, pagefind.as_deref());
    pages.write()?;
    Ok(pages)
}
