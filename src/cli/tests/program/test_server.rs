//! Starts the real `cutset serve`, and talks to it over raw sockets.

use std::fs;
use std::io::{self, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

pub(crate) const PAGE: &str = "<!doctype html><title>a page</title>";
pub(crate) const SECRET: &str = "nobody outside may read this";

/// A server process for a small site, whose folder is next to a file with the [`SECRET`].
pub(crate) struct TestServer {
    child: Child,
    address: SocketAddr,
    /// The presenter's key, if the server printed one.
    key: Option<String>,
    _folder: tempfile::TempDir,
}

impl TestServer {
    /// Starts a server with extra arguments. `has_room` gives the site the placeholder file that enables the room.
    pub(crate) fn start(has_room: bool, arguments: &[&str]) -> io::Result<Self> {
        let folder = tempfile::tempdir()?;
        let site = folder.path().join("site");
        fs::create_dir_all(site.join("lesson"))?;
        fs::write(folder.path().join("secret.txt"), SECRET)?;
        fs::write(site.join("index.html"), PAGE)?;
        fs::write(site.join("lesson/index.html"), PAGE)?;
        if has_room {
            fs::write(site.join("room"), "{}")?;
        }
        let mut command = Command::new(env!("CARGO_BIN_EXE_cutset"));
        command
            .arg("serve")
            .arg(site)
            .args(["--port", "0"])
            .args(arguments)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        let mut child = command.spawn()?;
        // The banner is a single short write to a pipe, so one read returns all of it.
        let mut banner = [0; 4096];
        let length = child.stdout.as_mut().expect("the stream is piped").read(&mut banner)?;
        let banner = String::from_utf8_lossy(&banner[..length]);
        let (_, url) = banner.split_once(" at http://").expect("the banner has a URL");
        let address = url
            .split('/')
            .next()
            .and_then(|address| address.parse().ok())
            .expect("the URL has an IP address and a port");
        let key_prefix = format!("You lead the room from http://{address}/presenter/#key=");
        let key = banner.lines().find_map(|line| Some(line.strip_prefix(&key_prefix)?.to_owned()));
        Ok(Self { child, address, key, _folder: folder })
    }

    /// Builds a request to the room that carries the presenter's key.
    pub(crate) fn presenter_request(&self, method: &str, body: &[u8]) -> Vec<u8> {
        let key = self.key.as_deref().unwrap_or_default();
        let length = body.len();
        let head = format!(
            "{method} /room HTTP/1.1\r\nhost: x\r\nauthorization: Bearer {key}\r\n\
             content-type: application/json\r\ncontent-length: {length}\r\n\r\n"
        );
        [head.as_bytes(), body].concat()
    }

    /// Sends a request, and returns the complete response.
    pub(crate) fn exchange(&self, bytes: &[u8]) -> io::Result<Vec<u8>> {
        read_response(self.send(bytes)?)
    }

    /// Sends bytes on a new connection, and closes its sending side.
    pub(crate) fn send(&self, bytes: &[u8]) -> io::Result<TcpStream> {
        let mut stream = TcpStream::connect(self.address)?;
        stream.set_read_timeout(Some(Duration::from_secs(60)))?;
        // The server may reject the request and close the connection before everything is written.
        let _ = stream.write_all(bytes).and_then(|()| stream.shutdown(Shutdown::Write));
        Ok(stream)
    }

    /// Sends SIGTERM. Returns whether the server exited successfully, and its standard error.
    pub(crate) fn terminate(mut self) -> io::Result<(bool, String)> {
        // The shell has `kill` built in; the program of that name may not be installed.
        Command::new("sh").args(["-c", &format!("kill {}", self.child.id())]).status()?;
        let is_success = self.child.wait()?.success();
        let mut stderr = String::new();
        self.child.stderr.take().expect("the stream is piped").read_to_string(&mut stderr)?;
        Ok((is_success, stderr))
    }
}

impl Drop for TestServer {
    fn drop(&mut self) {
        // The server is still running unless the test called `terminate`.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Reads until the server closes or resets the connection.
pub(crate) fn read_response(mut stream: TcpStream) -> io::Result<Vec<u8>> {
    let mut response = Vec::new();
    match stream.read_to_end(&mut response) {
        Err(error) if error.kind() != io::ErrorKind::ConnectionReset => Err(error),
        _ => Ok(response),
    }
}
