//! Serves the site to a room: the one that this binary holds, a folder, or the preview of a course's source.
//!
//! Only a preview writes files, in a temporary folder. All that the server remembers is an open `room`, in memory.

mod connections;
mod greeting;
mod host;
mod peer;
mod range;
mod room;
pub(crate) mod site;
#[cfg(feature = "finish")]
mod status;
mod ways;

use std::io::{ErrorKind, IsTerminal as _};
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use axum::Router;
use tokio::net::TcpListener;
use tower_http::services::fs::TokioBackend;

#[cfg(feature = "finish")]
use crate::own_course::preview::Preview;
use crate::problem::Problem;
use crate::stock::embedded::Embedded;
use crate::stock::installed::InstalledCourse;
use crate::{out, stock};
use connections::Limits;
use host::Host;
use room::Room;
use site::Base;
use ways::Place;

/// Where a site is that was built here.
const BUILT: &str = "dist";

/// What is served, and where.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The folder of your course, or of a built site [default: the stock course]
    dir: Option<PathBuf>,
    /// Build the stock course first, if this program has none: some ten minutes, once
    #[arg(long)]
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
    if options.build || options.dir.as_deref().is_some_and(stock::is_course) {
        // Better told now than after building.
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
        let site = files.router(&options.base, room.as_ref());
        let room = room.as_deref();
        out::print(greeting::greeting(&what, &place, &place.ways(), room, std::io::stdout().is_terminal()));
        if std::env::var_os("WSL_DISTRO_NAME").is_some() && place.given.is_none() && !at.ip().is_loopback() {
            out::line(
                "Under WSL, others may need the address of Windows: give it with --address (see the page for hosts)",
            );
        }
        if let Some(own) = own_course_nearby().filter(|_| options.dir.is_none()) {
            out::line(format_args!("This is the stock course. `cutset serve {own}` serves the one that is here"));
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
    #[cfg(feature = "finish")]
    Preview(Preview),
}

impl Files {
    /// Whether the site's pages can use a room: those of an older build can't.
    fn knows_of_rooms(&self) -> bool {
        match self {
            Self::Embedded(site) => site.has(room::PATH),
            Self::Folder(dir) => dir.join(room::PATH).is_file(),
            #[cfg(feature = "finish")]
            Self::Preview(_) => true,
        }
    }

    fn router(&self, base: &Base, room: Option<&Arc<Room>>) -> Router {
        let routes = room.map(Room::router).unwrap_or_default();
        match self {
            Self::Embedded(site) => site::router(Path::new(""), *site, base, routes),
            Self::Folder(dir) => site::router(dir, TokioBackend, base, routes),
            #[cfg(feature = "finish")]
            Self::Preview(preview) => {
                let routes = routes.merge(status::router(base, preview.status(), room.cloned()));
                site::router(&preview.site(), TokioBackend, base, routes)
            }
        }
    }
}

/// What is served, and what a person calls it.
fn files(options: &Options) -> Result<(Files, String), Problem> {
    let installed = InstalledCourse::here();
    if let Some(dir) = &options.dir {
        #[cfg(feature = "finish")]
        if stock::is_course(dir) {
            if options.build && Embedded::site().is_none() && installed.site().is_none() {
                installed.build()?;
            }
            let url = format!("http://127.0.0.1:{}{}", options.port, options.base).parse().map_err(Problem)?;
            return Ok((Files::Preview(Preview::start(dir, url)?), dir.display().to_string()));
        }
        if !dir.join("index.html").is_file() {
            let help = stock::check_is_course(dir).err().map(|help| format!(": {help}")).unwrap_or_default();
            return Err(Problem(format!("{} holds no site and no course{help}", dir.display())));
        }
        return Ok((Files::Folder(dir.clone()), dir.display().to_string()));
    }
    if let Some(site) = Embedded::site() {
        return Ok((Files::Embedded(site), "the course".into()));
    }
    if Path::new(BUILT).join("index.html").is_file() {
        return Ok((Files::Folder(BUILT.into()), BUILT.into()));
    }
    if options.build && installed.site().is_none() {
        installed.build()?;
    }
    let dir = installed.site().ok_or_else(|| installed.missing())?;
    Ok((Files::Folder(dir.to_owned()), "the course".into()))
}

/// Returns the course here that somebody who names no folder may have meant. In a checkout, that is the stock course.
fn own_course_nearby() -> Option<&'static str> {
    let is_checkout = Path::new("Trunk.toml").exists();
    [".", "content"].into_iter().find(|dir| !is_checkout && stock::is_course(Path::new(dir)))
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
