//! Serves the site to a room: the one that this binary holds, or a folder.
//!
//! It writes no file, and knows nothing of lessons. All that it remembers is an open `room`, in memory.

mod connections;
mod course;
mod embedded;
mod greeting;
mod host;
mod peer;
mod range;
mod room;
mod site;
mod ways;

use std::io::{ErrorKind, IsTerminal as _};
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};

use axum::Router;
use tokio::net::TcpListener;
use tower_http::services::fs::TokioBackend;

use crate::out;
use crate::problem::Problem;
use connections::Limits;
use course::Course;
use embedded::Embedded;
use host::Host;
use room::Room;
use site::Base;
use ways::Place;

/// Where a site is that was built here.
const BUILT: &str = "dist";

/// What is served, and where.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The folder of a built site [default: the course in this program, else dist, else the course that --build made]
    dir: Option<PathBuf>,
    /// Build the course first, if there is none: some ten minutes, once
    #[arg(long, conflicts_with = "dir")]
    build: bool,
    /// The address to listen at; 0.0.0.0 serves the whole network
    #[arg(long, default_value = "127.0.0.1")]
    bind: IpAddr,
    /// The port to listen at; 0 takes a free one
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// The name or IP address that others open, with a port if that differs. For WSL, a container, or a name in DNS
    #[arg(long, value_name = "HOST[:PORT]")]
    address: Option<Host>,
    /// The path that the site is served under, such as /a/b/
    #[arg(long, default_value = "/")]
    base: Base,
    /// Serve the files only: no room can be opened, and no key is printed. For a server whose log others read
    #[arg(long)]
    no_room: bool,
}

/// Serves until Ctrl-C or SIGTERM. Prints the addresses as soon as it answers there.
pub(crate) fn run(options: &Options) -> Result<(), Problem> {
    let wanted = SocketAddr::new(options.bind, options.port);
    if options.build {
        // Better told now than after minutes of building.
        drop(std::net::TcpListener::bind(wanted).map_err(|error| refused(wanted, &error))?);
    }
    let (files, what) = files(options)?;
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build();
    runtime.map_err(|error| refused(wanted, &error))?.block_on(async {
        let stop = connections::asked_to_stop().map_err(|error| refused(wanted, &error))?;
        let listener = TcpListener::bind(wanted).await.map_err(|error| refused(wanted, &error))?;
        let at = listener.local_addr().map_err(|error| refused(wanted, &error))?;
        let place = Place { given: options.address.clone(), ..Place::new(at, &options.base) };
        let room = (!options.no_room && files.knows_of_rooms()).then(|| Room::new(place.clone())).transpose()?;
        let site = files.router(&options.base, room.as_ref().map(Room::router).unwrap_or_default());
        let room = room.as_deref();
        out::print(greeting::greeting(&what, &place, &place.ways(), room, std::io::stdout().is_terminal()));
        if std::env::var_os("WSL_DISTRO_NAME").is_some() && place.given.is_none() && !at.ip().is_loopback() {
            out::line(
                "Under WSL, others may need the address of Windows: give it with --address (see the page for hosts)",
            );
        }
        let share = |peer, is_busy| room::connections_for(room, peer, is_busy);
        let stop = async {
            stop.await;
            if let Some(room) = room {
                room.stop();
            }
        };
        connections::serve(listener, site, Limits::of_this_machine(), share, stop).await;
        Ok(())
    })
}

/// Where the site's files are.
enum Files {
    Embedded(Embedded),
    Folder(PathBuf),
}

impl Files {
    /// Whether the site's pages can use a room: those of an older build can't.
    fn knows_of_rooms(&self) -> bool {
        match self {
            Self::Embedded(site) => site.has(room::PATH),
            Self::Folder(dir) => dir.join(room::PATH).is_file(),
        }
    }

    fn router(&self, base: &Base, room: Router) -> Router {
        match self {
            Self::Embedded(site) => site::router(Path::new(""), *site, base, room),
            Self::Folder(dir) => site::router(dir, TokioBackend, base, room),
        }
    }
}

/// What is served, and what a person calls it.
fn files(options: &Options) -> Result<(Files, String), Problem> {
    if let (None, Some(site)) = (&options.dir, Embedded::here()) {
        return Ok((Files::Embedded(site), "the course".into()));
    }
    let dir = options.dir.as_deref().unwrap_or(Path::new(BUILT));
    if dir.join("index.html").is_file() {
        return Ok((Files::Folder(dir.to_owned()), dir.display().to_string()));
    }
    if options.dir.is_some() {
        return Err(Problem(format!("{} holds no site: `cargo xtask build` makes one in {BUILT}/", dir.display())));
    }
    let course = Course::here();
    if options.build && course.site().is_none() {
        course.build()?;
    }
    let dir = course.site().ok_or_else(|| course.missing())?;
    Ok((Files::Folder(dir.to_owned()), "the course".into()))
}

/// Why nothing can be served at an address, and what to do about it.
fn refused(wanted: SocketAddr, error: &std::io::Error) -> Problem {
    let next = wanted.port().checked_add(1).unwrap_or(8080);
    let advice = match error.kind() {
        ErrorKind::AddrInUse => format!("another program has this port: --port {next} may be free, --port 0 finds one"),
        ErrorKind::PermissionDenied => "ports below 1024 are the system's: --port 8080 is not".to_owned(),
        ErrorKind::AddrNotAvailable => "this machine has no such address: --bind 0.0.0.0 takes all it has".to_owned(),
        _ => error.to_string(),
    };
    Problem(format!("can't serve at {wanted}: {advice}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_says_what_to_try_instead() {
        let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let wanted = taken.local_addr().unwrap();
        let error = std::net::TcpListener::bind(wanted).unwrap_err();
        assert!(refused(wanted, &error).to_string().contains("another program has this port: --port "));
        let away = "192.0.2.1:80".parse().unwrap();
        let error = std::net::TcpListener::bind(away).unwrap_err();
        assert!(refused(away, &error).to_string().ends_with("--bind 0.0.0.0 takes all it has"), "{error}");
    }
}
