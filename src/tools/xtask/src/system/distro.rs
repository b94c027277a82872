//! Detects the Linux distribution, and runs its package manager.

use std::fs::{self, File};
use std::io::Read as _;
use std::path::Path;

use crate::error::Result;
use crate::project::Project;
use crate::shell;

/// A distribution whose package names we know, or one derived from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Distro {
    Debian,
    Ubuntu,
    Fedora,
    Arch,
}

/// A program's package on each distribution. Several names are separated by spaces.
#[derive(Clone, Copy, Debug)]
pub(super) struct Package {
    debian: &'static str,
    fedora: &'static str,
    arch: &'static str,
    /// A third-party repository. Ubuntu itself ships browsers only as snaps, which can't read the tests' files.
    pub(super) ubuntu_ppa: Option<&'static str>,
}

impl Package {
    pub(super) const fn new(debian: &'static str, fedora: &'static str, arch: &'static str) -> Self {
        Self { debian, fedora, arch, ubuntu_ppa: None }
    }

    pub(super) const fn with_ubuntu_ppa(self, ppa: &'static str) -> Self {
        Self { ubuntu_ppa: Some(ppa), ..self }
    }
}

impl Distro {
    pub(crate) fn detect() -> Option<Self> {
        Self::from_os_release(&fs::read_to_string("/etc/os-release").ok()?)
    }

    fn from_os_release(text: &str) -> Option<Self> {
        let ids_after = |prefix| {
            let value = text.lines().find_map(|line| line.strip_prefix(prefix));
            value.unwrap_or_default().trim_matches(['"', '\'']).split_whitespace()
        };
        ids_after("ID=").chain(ids_after("ID_LIKE=")).find_map(|id| match id {
            "debian" => Some(Self::Debian),
            "ubuntu" => Some(Self::Ubuntu),
            "fedora" => Some(Self::Fedora),
            "arch" => Some(Self::Arch),
            _ => None,
        })
    }

    /// Returns whether we can install the packages unattended: as root, and from the official repositories.
    pub(super) fn can_install(self, project: &Project, packages: &[Package]) -> bool {
        let is_root = shell::read_first_line(project.command("id").arg("-u")).is_some_and(|uid| uid == "0");
        let (manager, _) = self.package_manager();
        is_root && self.required_ppas(packages).is_empty() && project.find_program(manager).is_some()
    }

    pub(super) fn install(self, project: &Project, packages: &[Package]) -> Result<()> {
        let (manager, args) = self.package_manager();
        if manager == "apt-get" {
            shell::run_quietly(project.command(manager).arg("update"))?;
        }
        let mut install = project.command(manager);
        install.args(args).args(self.package_names(packages)).env("DEBIAN_FRONTEND", "noninteractive");
        // Keep systemd from starting nginx as a service. The tests start it themselves.
        shell::run_quietly(install.env("SYSTEMD_OFFLINE", "1"))
    }

    /// Returns a command line for the user to run.
    pub(super) fn manual_install_command(self, packages: &[Package]) -> String {
        let mut commands = Vec::new();
        for ppa in self.required_ppas(packages) {
            commands.push(format!("sudo add-apt-repository --yes {ppa}"));
        }
        let (manager, args) = self.package_manager();
        commands.push(format!("sudo {manager} {} {}", args.join(" "), self.package_names(packages).join(" ")));
        commands.join(" && ")
    }

    /// Returns the program, and its arguments for installing packages.
    fn package_manager(self) -> (&'static str, &'static [&'static str]) {
        match self {
            Self::Debian | Self::Ubuntu => ("apt-get", &["install", "--yes", "--no-install-recommends"]),
            Self::Fedora => ("dnf", &["install", "--assumeyes"]),
            Self::Arch => ("pacman", &["-S", "--needed", "--noconfirm"]),
        }
    }

    fn package_names(self, packages: &[Package]) -> Vec<&'static str> {
        let mut unique_names = Vec::new();
        for package in packages {
            let names = match self {
                Self::Debian | Self::Ubuntu => package.debian,
                Self::Fedora => package.fedora,
                Self::Arch => package.arch,
            };
            for name in names.split_whitespace() {
                if !unique_names.contains(&name) {
                    unique_names.push(name);
                }
            }
        }
        unique_names
    }

    fn required_ppas(self, packages: &[Package]) -> Vec<&'static str> {
        if self != Self::Ubuntu {
            return Vec::new();
        }
        let mut ppas: Vec<_> = packages.iter().filter_map(|package| package.ubuntu_ppa).collect();
        ppas.dedup();
        ppas
    }
}

/// Returns whether a program is a snap, or a wrapper script for one, like Ubuntu's `chromium-browser` and `firefox`.
pub(super) fn is_snap(program: &Path) -> bool {
    if program.starts_with("/snap") {
        return true;
    }
    let mut head = Vec::new();
    let is_readable = File::open(program).and_then(|file| file.take(4096).read_to_end(&mut head)).is_ok();
    is_readable && head.starts_with(b"#!") && String::from_utf8_lossy(&head).contains("/snap/")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_distro_is_detected_by_its_id_or_its_parent() {
        let cases = [
            ("PRETTY_NAME=\"Debian GNU/Linux 13 (trixie)\"\nVERSION_ID=\"13\"\nID=debian\n", Some(Distro::Debian)),
            ("ID=raspbian\nID_LIKE=debian\n", Some(Distro::Debian)),
            ("VERSION_ID=\"26.04\"\nID=ubuntu\nID_LIKE=debian\n", Some(Distro::Ubuntu)),
            ("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", Some(Distro::Ubuntu)),
            ("ID=fedora\nVERSION_ID=44\n", Some(Distro::Fedora)),
            ("ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", Some(Distro::Fedora)),
            ("ID=arch\nBUILD_ID=rolling\n", Some(Distro::Arch)),
            ("ID_LIKE=arch\nID=manjaro\n", Some(Distro::Arch)),
            ("ID=nixos\n", None),
            ("", None),
        ];
        for (text, distro) in cases {
            assert_eq!(Distro::from_os_release(text), distro, "{text}");
        }
    }

    #[test]
    fn the_install_command_uses_the_distros_package_names() {
        let browser = Package::new("chromium", "chromium", "chromium").with_ubuntu_ppa("ppa:one");
        let driver = Package::new("chromium-driver", "chromedriver", "chromium").with_ubuntu_ppa("ppa:one");
        let server = Package::new("nginx", "nginx", "nginx");
        let cases = [
            (Distro::Debian, "sudo apt-get install --yes --no-install-recommends chromium chromium-driver nginx"),
            (Distro::Fedora, "sudo dnf install --assumeyes chromium chromedriver nginx"),
            (Distro::Arch, "sudo pacman -S --needed --noconfirm chromium nginx"),
            (
                Distro::Ubuntu,
                "sudo add-apt-repository --yes ppa:one && \
                 sudo apt-get install --yes --no-install-recommends chromium chromium-driver nginx",
            ),
        ];
        for (distro, command) in cases {
            assert_eq!(distro.manual_install_command(&[browser, driver, server]), command);
        }
        assert!(!Distro::Ubuntu.manual_install_command(&[server]).contains("add-apt-repository"), "nginx needs no PPA");
    }

    #[test]
    fn snap_wrappers_are_detected() {
        let temp_dir = tempfile::tempdir().unwrap();
        let cases = [
            ("#!/bin/sh\nif ! [ -x /snap/bin/chromium ]; then exit 1; fi\nexec /snap/bin/chromium \"$@\"\n", true),
            ("#!/bin/sh\nexec /usr/lib/chromium/chromium \"$@\"\n", false),
            ("\u{7f}ELF /snap/", false),
        ];
        for (text, expected) in cases {
            let program = temp_dir.path().join("program");
            fs::write(&program, text).unwrap();
            assert_eq!(is_snap(&program), expected, "{text}");
        }
        assert!(is_snap(Path::new("/snap/bin/firefox")));
        assert!(!is_snap(Path::new("/usr/bin/no-such-program")));
    }
}
