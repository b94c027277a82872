//! Downloads a tool's official release, and verifies it against a pinned SHA-256 checksum.
//!
//! This uses the system's `curl`, `tar` and `sha256sum` (or `shasum`), because equivalent libraries would take longer
//! to compile than the download saves.

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::Path;

use super::tool::{PinnedTool, Source};
use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;

/// A tool's published archives. Paths may contain the placeholders `{version}` and `{target}`.
#[derive(Clone, Copy)]
pub(super) struct Release<'a> {
    pub(super) base_url: &'a str,
    pub(super) archive_path: &'a str,
    pub(super) dir_in_archive: &'a str,
    pub(super) linux_x86_64: Archive<'a>,
    pub(super) linux_aarch64: Archive<'a>,
    pub(super) macos_x86_64: Archive<'a>,
    pub(super) macos_aarch64: Archive<'a>,
}

#[derive(Clone, Copy)]
pub(super) struct Archive<'a> {
    /// The tool's own name for the platform.
    pub(super) target: &'a str,
    pub(super) sha256: &'a str,
}

impl Release<'_> {
    pub(super) fn archive_for(&self, os: &str, arch: &str) -> Result<Archive<'_>> {
        match (os, arch) {
            ("linux", "x86_64") => Ok(self.linux_x86_64),
            ("linux", "aarch64") => Ok(self.linux_aarch64),
            ("macos", "x86_64") => Ok(self.macos_x86_64),
            ("macos", "aarch64") => Ok(self.macos_aarch64),
            _ => Err(Error::new(format!("there is no binary for {os} on {arch}"))),
        }
    }
}

impl Source for Release<'_> {
    fn name(&self) -> &'static str {
        "its official release"
    }

    fn install(&self, project: &Project, tool: PinnedTool) -> Result<()> {
        let archive = self.archive_for(OS, ARCH)?;
        let work_dir = project.tools_dir().join(format!("{}.download", tool.package));
        fs::create_dir_all(&work_dir).map_err(Error::io(&work_dir))?;

        let expand = |pattern: &str| pattern.replace("{version}", tool.version).replace("{target}", archive.target);
        let url = format!("{}/{}", self.base_url, expand(self.archive_path));
        let binary = work_dir.join(expand(self.dir_in_archive)).join(tool.program);
        let result = download_and_unpack(project, &url, archive.sha256, &work_dir)
            .and_then(|()| project.move_into_tools(&binary, tool.program));
        // A failed cleanup only wastes disk space.
        let _ = fs::remove_dir_all(&work_dir);
        result
    }
}

fn download_and_unpack(project: &Project, url: &str, expected_sha256: &str, work_dir: &Path) -> Result<()> {
    let archive = work_dir.join("archive.tar.gz");
    download(project, url, &archive)?;
    let actual_sha256 = sha256(project, work_dir, "archive.tar.gz")?;
    if actual_sha256 != expected_sha256 {
        return Err(Error::new(format!(
            "{url} was discarded, because its SHA-256 is {actual_sha256} instead of {expected_sha256}. \
             The download is damaged, or somebody replaced it"
        )));
    }
    shell::run_quietly(project.command("tar").arg("-xzf").arg(&archive).arg("-C").arg(work_dir))
}

fn download(project: &Project, url: &str, file: &Path) -> Result<()> {
    let mut curl = project.command("curl");
    curl.args(["--fail", "--silent", "--show-error"]);
    // Follow redirects, but never to plain HTTP.
    curl.args(["--location", "--proto-redir", "=https"]);
    // Try twice, and give up after 10 seconds without a connection or without progress.
    curl.args(["--retry", "1", "--connect-timeout", "10", "--speed-limit", "1000", "--speed-time", "10"]);
    let output = curl.arg("--output").arg(file).arg(url).output();
    let output = output.map_err(|error| Error::new(format!("could not run curl: {error}")))?;
    if output.status.success() {
        return Ok(());
    }
    // Each try prints an error, and may add advice.
    let stderr = String::from_utf8_lossy(&output.stderr);
    let reason = stderr.lines().rfind(|line| line.starts_with("curl: (")).unwrap_or(stderr.trim());
    Err(Error::new(format!("{reason} ({url})")))
}

pub(super) fn sha256(project: &Project, dir: &Path, file_name: &str) -> Result<String> {
    let output = if project.find_program("sha256sum").is_some() {
        shell::run_captured(project.command("sha256sum").arg(file_name).current_dir(dir))?
    } else {
        shell::run_captured(project.command("shasum").args(["-a", "256", file_name]).current_dir(dir))?
    };
    Ok(output.split_whitespace().next().unwrap_or_default().to_owned())
}
