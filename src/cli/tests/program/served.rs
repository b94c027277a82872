//! The real `cutset serve`, for tests to talk to.

use std::fs;
use std::io::{self, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

pub(crate) const PAGE: &str = "<!doctype html><title>a page</title>";
pub(crate) const SECRET: &str = "nobody outside may read this";

/// A running server of a small site, which lies beside a file that is none of it.
pub(crate) struct Server {
    child: Child,
    at: SocketAddr,
    /// The key of its room, if it has printed one.
    key: Option<String>,
    _folder: tempfile::TempDir,
}

impl Server {
    /// Starts it with these further arguments, for a site with or without the file `room`.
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
        // The greeting is written in one piece, which a pipe hands over whole.
        let mut greeting = [0; 4096];
        let length = child.stdout.as_mut().expect("it is piped").read(&mut greeting)?;
        let greeting = String::from_utf8_lossy(&greeting[..length]);
        let (_, address) = greeting.split_once(" at http://").expect("it says where it serves");
        let at = address.split('/').next().and_then(|at| at.parse().ok()).expect("an address with its port");
        let lead = format!("You lead the room from http://{at}/presenter/#key=");
        let key = greeting.lines().find_map(|line| Some(line.strip_prefix(&lead)?.to_owned()));
        Ok(Self { child, at, key, _folder: folder })
    }

    /// A request to the room with its key.
    pub(crate) fn with_key(&self, method: &str, body: &[u8]) -> Vec<u8> {
        let (key, length) = (self.key.as_deref().unwrap_or_default(), body.len());
        let head = format!(
            "{method} /room HTTP/1.1\r\nhost: x\r\nauthorization: Bearer {key}\r\n\
             content-type: application/json\r\ncontent-length: {length}\r\n\r\n"
        );
        [head.as_bytes(), body].concat()
    }

    /// Sends bytes and no more, and returns all that is answered.
    pub(crate) fn ask(&self, bytes: &[u8]) -> io::Result<Vec<u8>> {
        answer(self.send(bytes)?)
    }

    /// Sends bytes and no more.
    pub(crate) fn send(&self, bytes: &[u8]) -> io::Result<TcpStream> {
        let mut stream = TcpStream::connect(self.at)?;
        stream.set_read_timeout(Some(Duration::from_secs(60)))?;
        // The server may have heard enough before all is said, and close.
        let _ = stream.write_all(bytes).and_then(|()| stream.shutdown(Shutdown::Write));
        Ok(stream)
    }

    /// Ends it as a system does, and returns whether it ended well, and what it complained of.
    pub(crate) fn end(mut self) -> io::Result<(bool, String)> {
        // The shell has `kill` built in; the program of that name may not be installed.
        Command::new("sh").args(["-c", &format!("kill {}", self.child.id())]).status()?;
        let well = self.child.wait()?.success();
        let mut said = String::new();
        self.child.stderr.take().expect("it is piped").read_to_string(&mut said)?;
        Ok((well, said))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // After a failed test it still runs.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// All that is answered, until the server closes.
pub(crate) fn answer(mut stream: TcpStream) -> io::Result<Vec<u8>> {
    let mut answer = Vec::new();
    match stream.read_to_end(&mut answer) {
        Err(error) if error.kind() != io::ErrorKind::ConnectionReset => Err(error),
        _ => Ok(answer),
    }
}
