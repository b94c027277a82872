//! Downloads a tool's official release, and verifies it against the published SHA-256 checksum.
//!
//! This uses the system's `curl`, `tar` and `sha256sum` (or `shasum`), because equivalent libraries would take longer
//! to compile than the download saves.

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::Path;
use std::process::Command;

use super::RustTool;
use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;

/// The location of a tool's releases. Paths may contain the placeholders `{version}` and `{target}`.
#[derive(Clone, Copy)]
pub(super) struct ReleaseLayout {
    pub(super) base_url: &'static str,
    pub(super) archive_path: &'static str,
    /// Appended to the archive's URL to get the URL of its checksum.
    pub(super) checksum_suffix: &'static str,
    pub(super) dir_in_archive: &'static str,
}

pub(super) fn install(project: &Project, tool: &RustTool) -> Result<()> {
    let target = target_triple(OS, ARCH).ok_or_else(|| Error::new(format!("there is no binary for {OS} on {ARCH}")))?;
    install_from(project, tool, tool.release.base_url, &target)
}

/// Returns a target for which both Trunk and wasm-bindgen publish binaries. The musl builds run on any Linux.
fn target_triple(os: &str, arch: &str) -> Option<String> {
    let system = match os {
        "linux" => "unknown-linux-musl",
        "macos" => "apple-darwin",
        _ => return None,
    };
    ["x86_64", "aarch64"].contains(&arch).then(|| format!("{arch}-{system}"))
}

pub(super) fn install_from(project: &Project, tool: &RustTool, base_url: &str, target: &str) -> Result<()> {
    let RustTool { pinned, release, .. } = tool;
    let work_dir = project.tools_dir().join(format!("{}.download", pinned.package));
    fs::create_dir_all(&work_dir).map_err(Error::io(&work_dir))?;

    let expand = |pattern: &str| pattern.replace("{version}", pinned.version).replace("{target}", target);
    let url = format!("{base_url}/{}", expand(release.archive_path));
    let binary = work_dir.join(expand(release.dir_in_archive)).join(pinned.program);
    let result = download_and_unpack(project, &url, release.checksum_suffix, &work_dir)
        .and_then(|()| project.move_into_tools(&binary, pinned.program));
    // A failed cleanup only wastes disk space.
    let _ = fs::remove_dir_all(&work_dir);
    result
}

fn download_and_unpack(project: &Project, url: &str, checksum_suffix: &str, work_dir: &Path) -> Result<()> {
    let published = shell::run_captured(&mut curl(project, &format!("{url}{checksum_suffix}")))?;
    let archive = work_dir.join("archive.tar.gz");
    shell::run_quietly(curl(project, url).arg("--output").arg(&archive))?;
    let actual = sha256(project, work_dir, "archive.tar.gz")?;
    // Trunk publishes only the digest, while wasm-bindgen adds the file name.
    if !first_word(&published).eq_ignore_ascii_case(&actual) {
        let message = format!("{url} does not match its published checksum, so it was discarded");
        // Warn even if a later source works, because somebody may be tampering with downloads.
        eprintln!("Warning: {message}");
        return Err(Error::new(message));
    }
    shell::run_quietly(project.command("tar").arg("-xzf").arg(&archive).arg("-C").arg(work_dir))
}

fn curl(project: &Project, url: &str) -> Command {
    let mut curl = project.command("curl");
    curl.args(["--fail", "--silent", "--show-error"]);
    // Follow redirects, but never to plain HTTP.
    curl.args(["--location", "--proto-redir", "=https"]);
    // Give up after 5 seconds without a connection or without progress.
    curl.args(["--connect-timeout", "5", "--speed-limit", "1000", "--speed-time", "5"]);
    curl.arg(url);
    curl
}

pub(super) fn sha256(project: &Project, dir: &Path, file_name: &str) -> Result<String> {
    let output = if project.find_program("sha256sum").is_some() {
        shell::run_captured(project.command("sha256sum").arg(file_name).current_dir(dir))?
    } else {
        shell::run_captured(project.command("shasum").args(["-a", "256", file_name]).current_dir(dir))?
    };
    Ok(first_word(&output).to_owned())
}

fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_platforms_with_published_binaries_have_a_target() {
        assert_eq!(target_triple("linux", "aarch64").as_deref(), Some("aarch64-unknown-linux-musl"));
        assert_eq!(target_triple("macos", "x86_64").as_deref(), Some("x86_64-apple-darwin"));
        assert_eq!(target_triple("freebsd", "x86_64"), None);
        assert_eq!(target_triple("linux", "arm"), None);
    }
}
