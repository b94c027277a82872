//! Installs a tool from its project's official release, after checking it against the published SHA-256 checksum.
//!
//! It runs the system's `curl`, `tar` and `sha256sum` (or `shasum`), because libraries for them would take longer to
//! compile than the download saves.

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::Path;

use super::RustTool;
use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

/// The layout of a project's releases. `{version}` and `{target}` are filled in.
#[derive(Clone, Copy)]
pub(super) struct Release {
    pub(super) origin: &'static str,
    /// The archive's path below the origin.
    pub(super) archive: &'static str,
    /// Added to the archive's address, gives the address of its checksum.
    pub(super) checksum_suffix: &'static str,
    /// The folder of the programs within the archive.
    pub(super) folder: &'static str,
}

/// Gives up on a server that does not answer within 5 s, or stalls for 5 s, and never follows a redirect to plain HTTP.
const CURL: &str = "--fail --silent --show-error --location --proto-redir =https \
    --connect-timeout 5 --speed-limit 1000 --speed-time 5";

pub(super) fn install(project: &Project, tool: &RustTool) -> Result<(), Problem> {
    let target = target(OS, ARCH).ok_or_else(|| Problem::new(format!("there is none for {OS} on {ARCH}")))?;
    install_from(project, tool, tool.release.origin, &target)
}

/// Returns the target that both projects publish for a machine. The musl builds run on any Linux.
fn target(os: &str, arch: &str) -> Option<String> {
    let system = match os {
        "linux" => "unknown-linux-musl",
        "macos" => "apple-darwin",
        _ => return None,
    };
    ["x86_64", "aarch64"].contains(&arch).then(|| format!("{arch}-{system}"))
}

pub(super) fn install_from(project: &Project, tool: &RustTool, origin: &str, target: &str) -> Result<(), Problem> {
    let work = project.tools().join(format!("{}.download", tool.pinned.package));
    fs::create_dir_all(&work).map_err(Problem::at(&work))?;
    let fill = |pattern: &str| pattern.replace("{version}", tool.pinned.version).replace("{target}", target);
    let Release { archive, checksum_suffix, folder, .. } = tool.release;
    let installed = unpack(project, &format!("{origin}/{}", fill(archive)), checksum_suffix, &work)
        .and_then(|()| project.move_tool(&work.join(fill(folder)).join(tool.pinned.program), tool.pinned.program));
    // If it stays, nothing is lost but space.
    let _ = fs::remove_dir_all(&work);
    installed
}

/// Downloads an archive, and unpacks it into `work` if its checksum is the published one.
fn unpack(project: &Project, url: &str, checksum_suffix: &str, work: &Path) -> Result<(), Problem> {
    let curl = |url: &str| {
        let mut curl = project.command("curl");
        curl.args(CURL.split_whitespace()).arg(url);
        curl
    };
    let published = shell::hear(&mut curl(&format!("{url}{checksum_suffix}")))?;
    let archive = work.join("archive.tar.gz");
    shell::hear(curl(url).arg("--output").arg(&archive))?;
    let actual = sha256(project, work, "archive.tar.gz")?;
    // One project publishes the digest alone, the other a line of `sha256sum`.
    if !first_word(&published).eq_ignore_ascii_case(&actual) {
        let problem = format!("{url} does not match its published checksum, so it was discarded");
        // Said even if a later source works: somebody may be tampering with downloads.
        eprintln!("Warning: {problem}");
        return Err(Problem::new(problem));
    }
    shell::hear(project.command("tar").arg("-xzf").arg(&archive).arg("-C").arg(work)).map(drop)
}

pub(super) fn sha256(project: &Project, folder: &Path, file: &str) -> Result<String, Problem> {
    let (program, args) = if project.find("sha256sum").is_some() { ("sha256sum", "") } else { ("shasum", "-a 256") };
    let printed = shell::hear(project.command(program).args(args.split_whitespace()).arg(file).current_dir(folder))?;
    Ok(first_word(&printed).to_owned())
}

fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_machines_with_published_binaries_have_a_target() {
        assert_eq!(target("linux", "aarch64").as_deref(), Some("aarch64-unknown-linux-musl"));
        assert_eq!(target("macos", "x86_64").as_deref(), Some("x86_64-apple-darwin"));
        assert_eq!([target("freebsd", "x86_64"), target("linux", "arm")], [None, None]);
    }
}
