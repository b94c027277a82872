//! `cargo xtask serve`: serves a draft while it is being built. The text comes first, then live labs, then the
//! playground's file reader. After that, `--watch` keeps the draft up to date, or `--release` replaces it with the
//! optimised site.
//!
//! One server runs on one directory throughout, so open pages and an open room survive each step.

pub(crate) mod milestone;
mod page_writer;
mod server;
mod session;
mod status_writer;
mod watch;

use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpListener};
use std::path::Path;
use std::time::Instant;

use crate::error::{Error, Result};
use crate::project::{Priority, Project};
use crate::site::status::Stage;
use crate::site::{cutset, release};
use crate::timing::format_duration;
use crate::{files, shell};
use server::Server;
use session::Session;
use status_writer::StatusWriter;
use watch::Watcher;

const DEFAULT_PORT: u16 = 8080;

#[derive(Clone, Debug)]
pub(crate) struct Options {
    pub(crate) bind: IpAddr,
    pub(crate) port: u16,
    pub(crate) watch: bool,
    pub(crate) release: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self { bind: Ipv4Addr::LOCALHOST.into(), port: DEFAULT_PORT, watch: false, release: false }
    }
}

impl Options {
    /// Serving other machines implies a release, because the draft's WASM is too large for a room's Wi-Fi.
    pub(crate) fn needs_release(&self) -> bool {
        let is_public = !self.bind.to_canonical().is_loopback();
        self.release || (is_public && !self.watch)
    }

    fn address(&self) -> SocketAddr {
        SocketAddr::new(self.bind, self.port)
    }
}

/// Builds and serves the site until interrupted.
pub(crate) fn run(project: &Project, options: &Options) -> Result<()> {
    let address = options.address();
    // Fail now instead of after minutes of building.
    check_address_is_free(address)?;

    if !options.watch && release::is_up_to_date(project, &release::Options::default()) {
        println!("{}: nothing has changed since it was built", milestone::SITE_READY);
        let cutset = cutset::build(project, Priority::Normal)?;
        return Server::start(project, &cutset, &project.dist_dir(), address)?.wait();
    }

    // The port is in the name, so two servers don't overwrite each other's site.
    let site_dir = project.target_dir().join(format!("served-{}", options.port));
    if options.watch {
        // The watcher comes first, so it notices edits made during the first build.
        let watcher = Watcher::new(project);
        return watcher.run(&mut Session::start(project, &site_dir, options)?);
    }

    let Session { mut server, status, pages, .. } = Session::start(project, &site_dir, options)?;
    // No more pages will be written, so stop that process.
    drop(pages);
    if !options.needs_release() {
        println!("Serving it at http://{address}/. For smaller, faster code and offline reading, add --release");
    } else if let Err(error) = replace_with_release(project, &site_dir, &status) {
        eprintln!("{error}");
        println!("{}, so the draft stays up", milestone::FAILED);
        status.mark_failed();
    }
    server.wait()
}

fn check_address_is_free(address: SocketAddr) -> Result<()> {
    let Err(error) = TcpListener::bind(address) else { return Ok(()) };
    let next_port = address.port().checked_add(1).unwrap_or(DEFAULT_PORT);
    Err(Error::new(format!(
        "can't listen on {address}: {error}\nTry another port: `cargo xtask serve --port {next_port}`"
    )))
}

/// Builds `dist/` at low priority, and copies it over the draft.
fn replace_with_release(project: &Project, site_dir: &Path, status: &StatusWriter) -> Result<()> {
    println!("Building the optimised site in the background; it replaces the draft when it is done");
    let started = Instant::now();
    shell::run(project.cargo_with_priority(Priority::Low).args(["xtask", "build"]))?;
    files::overlay(&project.dist_dir(), site_dir)?;
    status.set_stage(Stage::Done);
    println!("{} after another {}", milestone::SITE_READY, format_duration(started.elapsed()));
    Ok(())
}
