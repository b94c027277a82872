//! Tries a packaged program as a new host would. It needs no browser, so it runs on every platform that we release for.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use crate::error::{Error, Result};
use crate::{licences, shell};

const TIMEOUT: Duration = Duration::from_mins(10);

/// Tests the archive that was unpacked in `dir`.
pub(super) fn run(dir: &Path, version: &str) -> Result<()> {
    let run_cutset = |args: &[&str]| shell::run_captured_with_timeout(cutset(dir).args(args), TIMEOUT);
    let read = |path: &Path| fs::read_to_string(path).map_err(Error::io(path));
    let notices = read(&dir.join(licences::FILE_NAME))?;

    ensure(run_cutset(&["--version"])?.trim() == format!("cutset {version}"), "the program has another version")?;
    ensure(run_cutset(&["licences"])? == notices.trim_start_matches('\u{feff}'), "the program has other notices")?;

    run_cutset(&["new", "ours"])?;
    run_cutset(&["claims", "ours"])?;
    run_cutset(&["build", "ours", "--out", "site"])?;
    ensure(read(&dir.join("site/index.html"))?.contains("</html>"), "the built course has no home page")?;
    ensure(read(&dir.join("site").join(licences::FILE_NAME))? == notices, "dist/ has other notices; build it again")?;

    let mut serve = cutset(dir);
    serve.args(["serve", "--port", "0"]).stdout(Stdio::piped());
    let mut server = serve.spawn().map_err(|error| shell::launch_error(&serve, &error))?;
    let home_page = fetch_home_page(&mut server);
    // It may have exited already.
    let _ = server.kill().and_then(|()| server.wait());
    ensure(home_page?.contains("data-lab"), "the stock course's home page has no lab")
}

/// Returns a command for the program, which can find no other tool.
fn cutset(dir: &Path) -> Command {
    let mut command = Command::new(dir.join("cutset"));
    command.current_dir(dir).env_clear().env("PATH", "");
    command
}

fn fetch_home_page(server: &mut Child) -> Result<String> {
    let stdout = BufReader::new(server.stdout.as_mut().expect("stdout is piped"));
    let banner = stdout.lines().next().and_then(Result::ok).unwrap_or_default();
    let url = banner.split(' ').find(|word| word.starts_with("http://"));
    let url = url.ok_or_else(|| Error::new("`cutset serve` printed no address"))?;
    let args = ["--fail", "--silent", "--show-error", "--noproxy", "127.0.0.1", url];
    shell::run_captured_with_timeout(Command::new("curl").args(args), TIMEOUT)
}

fn ensure(condition: bool, problem: &str) -> Result<()> {
    if condition { Ok(()) } else { Err(Error::new(format!("the smoke test failed: {problem}"))) }
}
