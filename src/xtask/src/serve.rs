//! Builds the site and serves it with our own server, and with `--watch` keeps it up to date. The text is served as soon
//! as `cutset` is there to write it, which is minutes before the labs' code.

use std::net::{IpAddr, TcpListener};
use std::path::Path;
use std::process::{Child, Command};
use std::time::Instant;

use crate::early::Early;
use crate::problem::Problem;
use crate::project::Project;
use crate::{shell, site, watch};

/// How the site is served.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// The address to listen at.
    pub(crate) bind: IpAddr,
    /// The port to listen at.
    pub(crate) port: u16,
    /// Whether the site is built again when a file changes.
    pub(crate) watch: bool,
}

/// Builds and serves, until it is interrupted.
pub(crate) fn run(project: &Project, options: &Options) -> Result<(), Problem> {
    // Better now than after minutes of building. If any port will do, both servers are to have the same.
    let port = TcpListener::bind((options.bind, options.port)).and_then(|free| free.local_addr()).map_err(|error| {
        Problem::new(format!(
            "nothing can be served at {}:{}: {error}\nAnother one may be free: `cargo xtask serve --port {}`",
            options.bind,
            options.port,
            options.port.checked_add(1).unwrap_or(8080)
        ))
    })?;
    let options = &Options { port: port.port(), ..options.clone() };
    let mut seen = watch::Snapshot::take(project);
    build(project, options)?;
    if !options.watch {
        return shell::run(&mut server(project, &project.dist(), options));
    }
    let mut server = Server::start(project, &project.dist(), options)?;
    loop {
        if let Ok(Some(status)) = server.0.try_wait() {
            return Err(Problem::new(format!("the server has ended ({status})")));
        }
        watch::update(project, &mut seen);
    }
}

/// Builds the site, and serves its text meanwhile.
fn build(project: &Project, options: &Options) -> Result<(), Problem> {
    let kind = if options.watch { site::Options::draft() } else { site::Options::served() };
    let started = Instant::now();
    let mut meanwhile: Option<(Early, Server)> = None;
    site::build_and_tell(project, &kind, &mut |stage| {
        if let Some((early, _)) = &meanwhile {
            early.tell(stage);
            return Ok(());
        }
        let early = Early::write(project, stage)?;
        println!("The text is ready after {}; the labs follow by themselves", shell::spoken(started.elapsed()));
        let server = Server::start(project, early.folder(), options)?;
        meanwhile = Some((early, server));
        Ok(())
    })
}

/// A server, which ends when it is dropped.
struct Server(Child);

impl Server {
    fn start(project: &Project, site: &Path, options: &Options) -> Result<Self, Problem> {
        let started = server(project, site, options).spawn();
        started.map(Self).map_err(|error| Problem::new(format!("the server did not start: {error}")))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn server(project: &Project, site: &Path, options: &Options) -> Command {
    let mut command = project.command(site::cutset_program(project));
    command.arg("serve").arg(site);
    command.args(["--bind", &options.bind.to_string(), "--port", &options.port.to_string()]);
    command
}
