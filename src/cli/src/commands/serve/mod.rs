//! `cutset serve`: chooses a site, starts the [server](crate::server), and prints its addresses.

mod banner;
#[cfg(feature = "finish")]
mod preview_status;
mod site_source;

use std::io::{self, ErrorKind, IsTerminal as _};
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};

use tokio::net::TcpListener;

use crate::error::CliError;
use crate::server::{self, BasePath, Endpoint, Host, Room};
use crate::{output, stock};
use site_source::SiteSource;

const DEFAULT_PORT: u16 = 8080;

#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The folder of your course, or of a built site [default: the stock course]
    dir: Option<PathBuf>,
    /// Build the stock course first if it isn't built yet, which takes about twenty minutes
    #[arg(long)]
    build: bool,
    /// The IP address to listen on; 0.0.0.0 serves the whole network
    #[arg(long, default_value = "127.0.0.1")]
    bind: IpAddr,
    /// The port to listen on; 0 picks a free one
    #[arg(long, default_value_t = DEFAULT_PORT)]
    port: u16,
    /// The address that participants open, if the server can't detect it: under WSL, in a container, or with a DNS name
    #[arg(long, value_name = "HOST[:PORT]")]
    address: Option<Host>,
    /// The URL path to serve the site under, such as /a/b/
    #[arg(long, default_value = "/")]
    base: BasePath,
    /// Serve only the files, with no room and no presenter's key. Use this if others can read the server's log
    #[arg(long)]
    no_room: bool,
    /// Leave the speaker notes' text out of your course's pages, including the presenter's window
    #[arg(long)]
    no_speaker_notes: bool,
}

/// Serves until Ctrl-C or SIGTERM.
pub(super) fn run(options: &Options) -> Result<(), CliError> {
    let address = SocketAddr::new(options.bind, options.port);
    let to_cli_error = |error| listen_error(address, &error);
    let may_build = options.build || options.dir.as_deref().is_some_and(stock::is_course);
    if may_build {
        // Try the port first, so that a long build doesn't end in an avoidable error.
        std::net::TcpListener::bind(address).map_err(to_cli_error)?;
    }
    let (site, site_name) = SiteSource::choose(options)?;

    let runtime = tokio::runtime::Runtime::new().map_err(to_cli_error)?;
    runtime.block_on(async {
        let shutdown = server::shutdown_signal().map_err(to_cli_error)?;
        let listener = TcpListener::bind(address).await.map_err(to_cli_error)?;
        let bound_address = listener.local_addr().map_err(to_cli_error)?;
        let endpoint = Endpoint::new(bound_address, options.base.clone(), options.address.clone());
        let has_room = !options.no_room && site.supports_rooms();
        let room = if has_room { Some(Room::new(endpoint.clone())?) } else { None };
        let router = site.router(&options.base, room.as_ref());

        let is_terminal = io::stdout().is_terminal();
        output::print(banner::render(&site_name, &endpoint, room.as_deref(), is_terminal));
        print_hints(options);

        server::serve(listener, router, room.as_deref(), shutdown).await;
        Ok(())
    })
}

fn print_hints(options: &Options) {
    let is_wsl = std::env::var_os("WSL_DISTRO_NAME").is_some();
    if is_wsl && options.address.is_none() && !options.bind.is_loopback() {
        output::println(
            "Under WSL, others may need your Windows address: pass it as --address (see \"For workshops\")",
        );
    }
    if options.dir.is_none()
        && let Some(dir) = find_nearby_course()
    {
        output::println(format_args!("This is the stock course. To serve your own, run `cutset serve {dir}`"));
    }
}

/// Returns the folder of a course that the user may have forgotten to name.
fn find_nearby_course() -> Option<&'static str> {
    // In a checkout of Cutset, `content` is the stock course itself.
    if Path::new("Trunk.toml").exists() {
        return None;
    }
    [".", "content"].into_iter().find(|dir| stock::is_course(Path::new(dir)))
}

/// Explains why the server can't start, and suggests a flag that may help.
fn listen_error(address: SocketAddr, error: &io::Error) -> CliError {
    let next_port = address.port().checked_add(1).unwrap_or(DEFAULT_PORT);
    let reason = match error.kind() {
        ErrorKind::AddrInUse => format!("the port is in use; try --port {next_port}, or --port 0 to pick a free one"),
        ErrorKind::PermissionDenied => format!("ports below 1024 need extra privileges; try --port {DEFAULT_PORT}"),
        ErrorKind::AddrNotAvailable => "this machine has no such address; try --bind 0.0.0.0".to_owned(),
        _ => error.to_string(),
    };
    CliError(format!("can't listen on {address}: {reason}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_listen_error_suggests_a_flag() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let used_address = listener.local_addr().unwrap();
        let error = std::net::TcpListener::bind(used_address).unwrap_err();
        assert!(listen_error(used_address, &error).to_string().contains("the port is in use; try --port "));
        let foreign_address = "192.0.2.1:80".parse().unwrap();
        let error = std::net::TcpListener::bind(foreign_address).unwrap_err();
        assert!(listen_error(foreign_address, &error).to_string().ends_with("try --bind 0.0.0.0"), "{error}");
    }
}
