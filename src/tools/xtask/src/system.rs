//! Which system this is, what its packages are called, and how they are installed.

use std::fs::{self, File};
use std::io::Read as _;
use std::path::Path;

use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

/// The systems whose packages are known, and those made from them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum System {
    Debian,
    Ubuntu,
    Fedora,
    Arch,
}

/// The packages that bring a program, with spaces between them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Package {
    pub(crate) debian: &'static str,
    pub(crate) fedora: &'static str,
    pub(crate) arch: &'static str,
    /// Ubuntu has browsers as snaps only, which can't read the tests' files. This archive has them as Debian's packages.
    /// Empty for what Ubuntu has itself.
    pub(crate) archive: &'static str,
}

impl Package {
    pub(crate) const fn new(debian: &'static str, fedora: &'static str, arch: &'static str) -> Self {
        Self { debian, fedora, arch, archive: "" }
    }

    /// The same, on Ubuntu from another archive.
    pub(crate) const fn on_ubuntu_from(self, archive: &'static str) -> Self {
        Self { archive, ..self }
    }
}

impl System {
    /// This one, if its packages are known.
    pub(crate) fn here() -> Option<Self> {
        fs::read_to_string("/etc/os-release").ok().and_then(|text| Self::named(&text))
    }

    /// What `os-release` says: its own name first, then what it is like.
    fn named(os_release: &str) -> Option<Self> {
        let value = |key| {
            let line = os_release.lines().find_map(|line| line.strip_prefix(key));
            line.unwrap_or_default().trim_matches(['"', '\'']).split_whitespace()
        };
        value("ID=").chain(value("ID_LIKE=")).find_map(|name| match name {
            "debian" => Some(Self::Debian),
            "ubuntu" => Some(Self::Ubuntu),
            "fedora" => Some(Self::Fedora),
            "arch" => Some(Self::Arch),
            _ => None,
        })
    }

    /// The command that installs the packages that follow it.
    fn installer(self) -> &'static [&'static str] {
        match self {
            Self::Debian | Self::Ubuntu => &["apt-get", "install", "--yes", "--no-install-recommends"],
            Self::Fedora => &["dnf", "install", "--assumeyes"],
            Self::Arch => &["pacman", "-S", "--needed", "--noconfirm"],
        }
    }

    fn packages(self, packages: &[Package]) -> Vec<&'static str> {
        let mut names = Vec::new();
        for package in packages {
            let of_program = match self {
                Self::Debian | Self::Ubuntu => package.debian,
                Self::Fedora => package.fedora,
                Self::Arch => package.arch,
            };
            for name in of_program.split_whitespace() {
                if !names.contains(&name) {
                    names.push(name);
                }
            }
        }
        names
    }

    /// The archives that have to be added first.
    fn archives(self, packages: &[Package]) -> Vec<&'static str> {
        let mut archives: Vec<_> = packages.iter().map(|package| package.archive).collect();
        archives.retain(|archive| self == Self::Ubuntu && !archive.is_empty());
        archives.dedup();
        archives
    }

    /// What a person types to get packages.
    pub(crate) fn by_hand(self, packages: &[Package]) -> String {
        let archives = self.archives(packages).into_iter().map(|archive| format!("add-apt-repository --yes {archive}"));
        let install = [self.installer(), &self.packages(packages)].concat().join(" ");
        archives.chain([install]).map(|command| format!("sudo {command}")).collect::<Vec<_>>().join(" && ")
    }

    /// Whether they can be installed without asking: by root, and from the system's own archives.
    pub(crate) fn can_install(self, project: &Project, packages: &[Package]) -> bool {
        let is_root = project.command("id").arg("-u").output().is_ok_and(|output| output.stdout.trim_ascii() == b"0");
        is_root && self.archives(packages).is_empty() && project.find(self.installer()[0]).is_some()
    }

    /// Installs packages.
    pub(crate) fn install(self, project: &Project, packages: &[Package]) -> Result<(), Problem> {
        let (program, how) = (self.installer()[0], &self.installer()[1..]);
        if program == "apt-get" {
            shell::hear(project.command(program).arg("update"))?;
        }
        let mut install = project.command(program);
        install.args(how).args(self.packages(packages)).env("DEBIAN_FRONTEND", "noninteractive");
        // nginx would be started as the machine's web server. The tests start it themselves.
        shell::hear(install.env("SYSTEMD_OFFLINE", "1")).map(drop)
    }
}

/// Whether a program only leads to a snap, installed or not, as Ubuntu's `chromium-browser` and `firefox` do.
pub(crate) fn is_snap(program: &Path) -> bool {
    let mut start = Vec::new();
    let read = File::open(program).and_then(|file| file.take(4096).read_to_end(&mut start));
    let leads_there = start.starts_with(b"#!") && String::from_utf8_lossy(&start).contains("/snap/");
    program.starts_with("/snap") || (read.is_ok() && leads_there)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_system_is_known_by_its_name_or_by_what_it_is_like() {
        let cases = [
            ("PRETTY_NAME=\"Debian GNU/Linux 13 (trixie)\"\nVERSION_ID=\"13\"\nID=debian\n", Some(System::Debian)),
            ("ID=raspbian\nID_LIKE=debian\n", Some(System::Debian)),
            ("VERSION_ID=\"26.04\"\nID=ubuntu\nID_LIKE=debian\n", Some(System::Ubuntu)),
            ("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", Some(System::Ubuntu)),
            ("ID=fedora\nVERSION_ID=44\n", Some(System::Fedora)),
            ("ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", Some(System::Fedora)),
            ("ID=arch\nBUILD_ID=rolling\n", Some(System::Arch)),
            ("ID_LIKE=arch\nID=manjaro\n", Some(System::Arch)),
            ("ID=nixos\n", None),
            ("", None),
        ];
        for (text, system) in cases {
            assert_eq!(System::named(text), system, "{text}");
        }
    }

    #[test]
    fn the_command_to_type_has_the_names_of_the_system() {
        let browser = Package::new("chromium", "chromium", "chromium").on_ubuntu_from("ppa:one");
        let driver = Package::new("chromium-driver", "chromedriver", "chromium").on_ubuntu_from("ppa:one");
        let server = Package::new("nginx", "nginx", "nginx");
        let cases = [
            (System::Debian, "sudo apt-get install --yes --no-install-recommends chromium chromium-driver nginx"),
            (System::Fedora, "sudo dnf install --assumeyes chromium chromedriver nginx"),
            (System::Arch, "sudo pacman -S --needed --noconfirm chromium nginx"),
            (
                System::Ubuntu,
                "sudo add-apt-repository --yes ppa:one && \
                 sudo apt-get install --yes --no-install-recommends chromium chromium-driver nginx",
            ),
        ];
        for (system, command) in cases {
            assert_eq!(system.by_hand(&[browser, driver, server]), command);
        }
        assert!(!System::Ubuntu.by_hand(&[server]).contains("add-apt-repository"), "it has nginx itself");
    }

    #[test]
    fn what_only_leads_to_a_snap_is_told_from_a_program() {
        let folder = tempfile::tempdir().expect("there is a folder for temporary files");
        let cases = [
            ("#!/bin/sh\nif ! [ -x /snap/bin/chromium ]; then exit 1; fi\nexec /snap/bin/chromium \"$@\"\n", true),
            ("#!/bin/sh\nexec /usr/lib/chromium/chromium \"$@\"\n", false),
            ("\u{7f}ELF /snap/", false),
        ];
        for (text, snap) in cases {
            let program = folder.path().join("program");
            fs::write(&program, text).expect("the folder can be written to");
            assert_eq!(is_snap(&program), snap, "{text}");
        }
        assert!(is_snap(Path::new("/snap/bin/firefox")));
        assert!(!is_snap(Path::new("/usr/bin/no-such-program")));
    }
}
