//! Installs the system packages that tests need, such as browsers and web servers.
//!
//! Only root gets them installed automatically. Other users get an error with the command to run.

pub(crate) mod distro;
pub(crate) mod programs;

use crate::error::{Error, Result};
use crate::project::Project;
use distro::{Distro, Package};
use programs::Program;

pub(crate) fn ensure_installed(project: &Project, programs: &[Program]) -> Result<()> {
    // Test steps run in parallel, but package managers can't.
    let _lock = project.lock("system-packages")?;

    let missing = find_missing(project, programs);
    if missing.is_empty() {
        return Ok(());
    }
    let packages = packages_for(&missing);
    let install_result = match Distro::detect() {
        Some(distro) if distro.can_install(project, &packages) => distro.install(project, &packages),
        _ => Ok(()),
    };

    let still_missing = find_missing(project, programs);
    if still_missing.is_empty() {
        return Ok(());
    }
    let message = describe_missing(&still_missing);
    match install_result {
        Ok(()) => Err(Error::new(message)),
        Err(error) => Err(Error::new(format!("{error}\n{message}"))),
    }
}

/// Returns a command or an instruction for installing the programs on this machine.
pub(crate) fn install_hint(programs: &[Program]) -> String {
    if let Some(distro) = Distro::detect() {
        distro.manual_install_command(&packages_for(programs))
    } else if cfg!(windows) {
        "On Windows, run this in WSL: https://learn.microsoft.com/windows/wsl/install".to_owned()
    } else if cfg!(target_os = "macos") {
        macos_hint(programs)
    } else {
        path_hint(programs)
    }
}

fn find_missing(project: &Project, programs: &[Program]) -> Vec<Program> {
    programs.iter().copied().filter(|program| program.find(project).is_none()).collect()
}

fn packages_for(programs: &[Program]) -> Vec<Package> {
    programs.iter().map(|program| program.package).collect()
}

fn describe_missing(programs: &[Program]) -> String {
    let names: Vec<_> = programs.iter().map(|program| program.name).collect();
    let is_ubuntu = Distro::detect() == Some(Distro::Ubuntu);
    let has_ppa = programs.iter().any(|program| program.package.ubuntu_ppa.is_some());
    let snap_note = if is_ubuntu && has_ppa { " (a snap can't read the tests' files)" } else { "" };
    format!("missing: {}{snap_note}\n{}", names.join(", "), install_hint(programs))
}

fn path_hint(programs: &[Program]) -> String {
    let executables: Vec<_> = programs.iter().map(|program| program.executables.join(" or ")).collect();
    format!("add to the PATH: {}", executables.join(", "))
}

fn macos_hint(programs: &[Program]) -> String {
    let mut packages = Vec::new();
    let mut lines = Vec::new();
    for program in programs {
        match program.executables[0] {
            "chromium" => packages.push("google-chrome"),
            "firefox-esr" => packages.push("firefox"),
            name @ ("nginx" | "shellcheck") => packages.push(name),
            "node" | "npm" => packages.push("node"),
            "python3" => packages.push("python"),
            // Homebrew has disabled this cask.
            "chromedriver" => lines.push(
                "npx @puppeteer/browsers install chromedriver@stable  # then set CHROMEDRIVER to its path".to_owned(),
            ),
            _ => lines.push(path_hint(&[*program])),
        }
    }
    packages.dedup();
    if !packages.is_empty() {
        lines.insert(0, format!("brew install {}", packages.join(" ")));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::programs::{CHROMEDRIVER, FIREFOX, QUICK_TIER, WEB_SERVERS};
    use super::*;

    #[test]
    fn macos_gets_everything_but_chromedriver_from_homebrew() {
        let hint = macos_hint(&[QUICK_TIER, WEB_SERVERS, &[CHROMEDRIVER, FIREFOX]].concat());
        assert!(hint.starts_with("brew install google-chrome node python nginx firefox\nnpx "), "{hint}");
        assert!(macos_hint(&[CHROMEDRIVER]).starts_with("npx "));
    }
}
