//! Serves the site while it is built: first the text, then live labs, then the playground's file reader. That is the draft.
//! `--watch` then keeps it up to date, and `--release` replaces it with the optimised site.
//!
//! One server runs throughout, on one folder, so open pages and an open room survive each step.

mod pages;
mod progress;
mod watch;

use std::net::{IpAddr, SocketAddr, TcpListener};
use std::path::Path;
use std::process::{Child, Command};
use std::thread;
use std::time::Instant;

use crate::draft::FunctionNames;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::snapshot::Stamp;
use crate::status::Stage;
use crate::tools::{self, npm};
use crate::{draft, publish, shell, site};
use pages::Pages;
use progress::Progress;

/// The beginnings of the lines that report each milestone. The benchmarks wait for them.
pub(crate) const TEXT_READY: &str = "The text is ready";
pub(crate) const LABS_READY: &str = "The labs are live";
pub(crate) const DRAFT_READY: &str = "The draft is complete";
pub(crate) const SITE_READY: &str = "The site is finished";
pub(crate) const FAILED: &str = "The build failed";
pub(crate) use watch::{CHECKED, UPDATED, WATCHING};

/// How the site is served.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// The address to listen at.
    pub(crate) bind: IpAddr,
    /// The port to listen at.
    pub(crate) port: u16,
    /// Whether the site is built again when a file changes.
    pub(crate) watch: bool,
    /// Whether the optimised site was asked for.
    pub(crate) release: bool,
}

impl Options {
    /// Whether the optimised site follows the draft. A room needs it, because the draft's WASM is too large for its Wi-Fi.
    pub(crate) fn builds_release(&self) -> bool {
        self.release || !self.watch && !self.bind.to_canonical().is_loopback()
    }
}

/// Builds and serves, until it is interrupted.
pub(crate) fn run(project: &Project, options: &Options) -> Result<(), Problem> {
    // Better now than after minutes of building.
    TcpListener::bind((options.bind, options.port)).map_err(|error| {
        Problem::new(format!(
            "nothing can be served at {}:{}: {error}\nAnother one may be free: `cargo xtask serve --port {}`",
            options.bind,
            options.port,
            options.port.checked_add(1).unwrap_or(8080)
        ))
    })?;
    if !options.watch && site::is_current(project, &site::Options::default()) {
        println!("{SITE_READY}: nothing has changed since it was built");
        let cutset = site::cutset(project, Priority::Normal)?;
        return shell::run(&mut server(project, &cutset, &project.dist(), options));
    }
    // The port is in the name, so that two servers don't write into each other's site.
    let folder = project.target().join(format!("served-{}", options.port));
    let watcher = options.watch.then(|| watch::Watcher::new(project));
    let mut draft = Draft::serve(project, &folder, options)?;
    if let Some(watcher) = watcher {
        return watcher.run(&mut draft);
    }
    let Draft { mut server, progress, pages, .. } = draft;
    drop(pages);
    if !options.builds_release() {
        let address = SocketAddr::new(options.bind, options.port);
        println!("Serving it at http://{address}/. For smaller, faster code and offline reading, add --release");
    } else if let Err(problem) = release(project, &folder, &progress) {
        eprintln!("{problem}");
        println!("{FAILED}, so the draft stays up");
        progress.set_failed(true);
    }
    server.wait()
}

/// A draft with live labs, and the processes that serve and write it.
struct Draft<'a> {
    project: &'a Project,
    folder: &'a Path,
    server: Server,
    pages: Pages,
    progress: Progress,
}

impl<'a> Draft<'a> {
    /// Builds the draft unless it is up to date, and serves it as soon as it has its text.
    fn serve(project: &'a Project, folder: &'a Path, options: &Options) -> Result<Self, Problem> {
        let names = if options.watch { FunctionNames::Keep } else { FunctionNames::Strip };
        let next = if options.builds_release() { Stage::Release } else { Stage::Done };
        let (started, stamp) = (Instant::now(), Stamp::new(project, folder.to_owned(), format!("{names:?}")));
        let report = |milestone: &str| println!("{milestone} after {}", shell::spoken(started.elapsed()));
        let cutset = draft::cutset_program(project);
        let start = |pages, stage| {
            let progress = Progress::start(folder, stage, options.watch);
            let server = Server::start(&mut server(project, &cutset, folder, options))?;
            Ok::<_, Problem>(Self { project, folder, server, pages, progress })
        };
        if stamp.is_current() && cutset.is_file() {
            report(DRAFT_READY);
            return start(Pages::new(project, folder, project.find(npm::PAGEFIND.program).as_deref()), next);
        }
        publish::clear(folder)?;
        // Pages get the script that follows the build only if they find its status.
        drop(Progress::start(folder, Stage::Labs, options.watch));
        let draft = thread::scope(|scope| {
            // The text has priority. The rest takes what it leaves of the processor.
            let app = scope.spawn(|| shell::run(&mut draft::compile_app(project, Priority::Low)?));
            let bindgen = scope.spawn(|| tools::WASM_BINDGEN.ready(project));
            let pagefind = scope.spawn(|| npm::install_pagefind(project));
            let editor = scope.spawn(|| crate::editor::bundle(project));
            draft::cutset(project)?;
            shell::join(editor);
            let mut pages = Pages::new(project, folder, shell::join(pagefind).as_deref());
            pages.write()?;
            report(TEXT_READY);
            let mut draft = start(pages, Stage::Labs)?;
            shell::join(app).and(shell::join(bindgen))?;
            draft::publish_app(project, names, folder)?;
            draft.pages.write()?;
            Ok::<_, Problem>(draft)
        });
        let mut draft = draft?;
        draft.progress.set_stage(Stage::Reader);
        report(LABS_READY);
        draft::publish(&draft::reader(project)?, folder)?;
        draft.pages.wait_until_checked()?;
        draft.progress.set_stage(next);
        if draft::has_npm_tools(project) {
            stamp.save()?;
        }
        report(DRAFT_READY);
        Ok(draft)
    }
}

/// Builds `dist/` at low priority, and lays it over the draft.
fn release(project: &Project, folder: &Path, progress: &Progress) -> Result<(), Problem> {
    println!("Building the optimised site in the background; it replaces the draft when it is done");
    let started = Instant::now();
    shell::run(project.cargo_at(Priority::Low).args(["xtask", "build"]))?;
    publish::overlay(&project.dist(), folder)?;
    progress.set_stage(Stage::Done);
    println!("{SITE_READY} after another {}", shell::spoken(started.elapsed()));
    Ok(())
}

/// A server, which ends when it is dropped.
struct Server(Child);

impl Server {
    fn start(command: &mut Command) -> Result<Self, Problem> {
        command.spawn().map(Self).map_err(|error| Problem::new(format!("the server did not start: {error}")))
    }

    fn is_running(&mut self) -> bool {
        matches!(self.0.try_wait(), Ok(None))
    }

    fn wait(&mut self) -> Result<(), Problem> {
        match self.0.wait() {
            Ok(status) if !status.success() => Err(Problem::new(format!("the server has ended ({status})"))),
            _ => Ok(()),
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn server(project: &Project, cutset: &Path, site: &Path, options: &Options) -> Command {
    let mut command = project.command(cutset);
    command.arg("serve").arg(site);
    command.args(["--bind", &options.bind.to_string(), "--port", &options.port.to_string()]);
    command
}
