//! Installs the build's tools, each pinned to a version that is known to work.
//!
//! They go into the project's `.tools/` and nowhere else. A tool on the `PATH` is used if it has the pinned version.

mod compile;
pub(crate) mod conda;
mod download;
pub(crate) mod npm;
pub(crate) mod rustup;

use std::time::Instant;

use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;
use crate::timing::format_duration;
use download::ReleaseLayout;

pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Assembles the site. This is the newest version that works with the project's Rust.
pub(crate) const TRUNK: RustTool = RustTool {
    pinned: PinnedTool { package: "trunk", program: "trunk", version: "0.21.14" },
    substitute: None,
    is_on_conda_forge: true,
    // From `.github/workflows/release.yaml` in trunk-rs/trunk.
    release: ReleaseLayout {
        base_url: "https://github.com/trunk-rs/trunk",
        archive_path: "releases/download/v{version}/trunk-{target}.tar.gz",
        checksum_suffix: ".sha256",
        dir_in_archive: "",
    },
};

/// Generates the WASM's JavaScript glue. Its version must match the library's in `Cargo.toml`.
pub(crate) const WASM_BINDGEN: RustTool = RustTool {
    pinned: PinnedTool { package: "wasm-bindgen-cli", program: "wasm-bindgen", version: "0.2.130" },
    substitute: Some("bindgen"),
    is_on_conda_forge: false,
    // From `.github/workflows/main.yml` in wasm-bindgen/wasm-bindgen.
    release: ReleaseLayout {
        base_url: "https://github.com/wasm-bindgen/wasm-bindgen",
        archive_path: "releases/download/{version}/wasm-bindgen-{version}-{target}.tar.gz",
        checksum_suffix: ".sha256sum",
        dir_in_archive: "wasm-bindgen-{version}-{target}",
    },
};

pub(crate) const WASM_TEST_RUNNER: RustTool = RustTool {
    pinned: PinnedTool { program: "wasm-bindgen-test-runner", ..WASM_BINDGEN.pinned },
    substitute: None,
    ..WASM_BINDGEN
};

/// Checks GitHub workflows.
pub(crate) const ACTIONLINT: PinnedTool =
    PinnedTool { package: "actionlint", program: "actionlint", version: "1.7.12" };

#[derive(Clone, Copy)]
pub(crate) struct PinnedTool {
    pub(crate) package: &'static str,
    pub(crate) program: &'static str,
    pub(crate) version: &'static str,
}

impl PinnedTool {
    /// Returns whether the program runs and reports the pinned version.
    pub(crate) fn is_installed(&self, project: &Project) -> bool {
        let Some(program) = project.find_program(self.program) else { return false };
        let version_line = shell::read_version(&mut project.command(program)).unwrap_or_default();
        version_line.split_whitespace().any(|word| word == self.version)
    }
}

/// A tool from crates.io that is also published as a binary.
#[derive(Clone, Copy)]
pub(crate) struct RustTool {
    pub(crate) pinned: PinnedTool,
    /// A package in this workspace that does the same job and compiles faster. It has a cargo profile of the same name.
    substitute: Option<&'static str>,
    is_on_conda_forge: bool,
    release: ReleaseLayout,
}

#[derive(Clone, Copy)]
struct Source<'a> {
    /// Completes the message "Installed … from".
    name: &'static str,
    install: &'a dyn Fn(&Project, &RustTool) -> Result<()>,
}

/// Tried in order. Compiling takes minutes, so it comes last.
const SOURCES: [Source<'static>; 3] = [
    Source { name: "conda-forge", install: &conda::install },
    Source { name: "its official release", install: &download::install },
    Source { name: "source", install: &compile::install },
];

impl RustTool {
    pub(crate) fn ensure_installed(&self, project: &Project) -> Result<()> {
        self.ensure_installed_from(project, &SOURCES)
    }

    fn ensure_installed_from(&self, project: &Project, sources: &[Source<'_>]) -> Result<()> {
        if self.pinned.is_installed(project) {
            return Ok(());
        }
        let _lock = project.lock(self.pinned.package)?;
        // Another build may have installed it while we waited for the lock.
        if self.pinned.is_installed(project) {
            return Ok(());
        }

        let PinnedTool { program, version, .. } = self.pinned;
        let started = Instant::now();
        let mut failures = String::new();
        for Source { name, install } in sources {
            match install(project, self) {
                Ok(()) if self.pinned.is_installed(project) => {
                    println!("Installed {program} {version} from {name} in {}", format_duration(started.elapsed()));
                    return Ok(());
                }
                Ok(()) => failures += &format!("- from {name}: the program does not run on this machine\n"),
                Err(error) => failures += &format!("- from {name}: {error}\n"),
            }
        }
        Err(Error::new(format!(
            "could not install {program} {version}\n{failures}\
             Check the network and try again, or put that version of {program} on the PATH"
        )))
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests;
