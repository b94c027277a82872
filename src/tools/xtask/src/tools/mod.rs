//! The tools that building needs, each pinned to the version that this project is known to work with.
//!
//! They are installed into the project's own `.tools/` and nowhere else. A tool on the `PATH` is used if its version
//! is the pinned one.

mod compile;
mod conda;
pub(crate) mod npm;
mod release;
pub(crate) mod rustup;

use std::time::Instant;

use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

use release::Release;

/// The target of the page's code.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// Builds the site. The newest that works with this project's Rust.
pub(crate) const TRUNK: RustTool = RustTool {
    pinned: Pinned { package: "trunk", program: "trunk", version: "0.21.14" },
    substitute: None,
    is_on_conda_forge: true,
    // From `.github/workflows/release.yaml` of trunk-rs/trunk.
    release: Release {
        origin: "https://github.com/trunk-rs/trunk",
        archive: "releases/download/v{version}/trunk-{target}.tar.gz",
        checksum_suffix: ".sha256",
        folder: "",
    },
};

/// Makes the WASM's glue. Must be the version of the library in `Cargo.toml`.
pub(crate) const WASM_BINDGEN: RustTool = RustTool {
    pinned: Pinned { package: "wasm-bindgen-cli", program: "wasm-bindgen", version: "0.2.130" },
    substitute: Some("bindgen"),
    is_on_conda_forge: false,
    // From `.github/workflows/main.yml` of wasm-bindgen/wasm-bindgen.
    release: Release {
        origin: "https://github.com/wasm-bindgen/wasm-bindgen",
        archive: "releases/download/{version}/wasm-bindgen-{version}-{target}.tar.gz",
        checksum_suffix: ".sha256sum",
        folder: "wasm-bindgen-{version}-{target}",
    },
};

/// Runs tests and benchmarks in WASM.
pub(crate) const WASM_TEST_RUNNER: RustTool = RustTool {
    pinned: Pinned { program: "wasm-bindgen-test-runner", ..WASM_BINDGEN.pinned },
    substitute: None,
    ..WASM_BINDGEN
};

/// A tool in its version.
#[derive(Clone, Copy)]
pub(crate) struct Pinned {
    /// The name of its package.
    pub(crate) package: &'static str,
    /// The program that is used.
    pub(crate) program: &'static str,
    /// The one version that is used.
    pub(crate) version: &'static str,
}

impl Pinned {
    /// Whether the program that would be started is there in the right version.
    pub(crate) fn is_ready(&self, project: &Project) -> bool {
        project.find(self.program).is_some_and(|program| {
            shell::version(&mut project.command(program))
                .is_some_and(|said| said.split_whitespace().any(|word| word == self.version))
        })
    }
}

/// A tool from crates.io that is also published as a binary.
#[derive(Clone, Copy)]
pub(crate) struct RustTool {
    pub(crate) pinned: Pinned,
    /// A package of this workspace that does the same work and compiles faster. Its profile has the same name.
    substitute: Option<&'static str>,
    is_on_conda_forge: bool,
    release: Release,
}

/// A source of tools: its name in messages, and the function that installs from it.
type Source<'a> = (&'static str, &'a dyn Fn(&Project, &RustTool) -> Result<(), Problem>);

/// In the order in which they are tried. Compiling takes minutes, so it comes last.
const SOURCES: [Source<'static>; 3] =
    [("conda-forge", &conda::install), ("its official release", &release::install), ("source", &compile::install)];

impl RustTool {
    /// Installs the tool, unless it is there already.
    pub(crate) fn ready(&self, project: &Project) -> Result<(), Problem> {
        self.ready_from(project, &SOURCES)
    }

    fn ready_from(&self, project: &Project, sources: &[Source<'_>]) -> Result<(), Problem> {
        let is_ready = || self.pinned.is_ready(project);
        if is_ready() {
            return Ok(());
        }
        // Several builds may want a tool at once. The others wait here, and then find it.
        let _lock = project.lock(self.pinned.package)?;
        if is_ready() {
            return Ok(());
        }
        let Pinned { program, version, .. } = self.pinned;
        let (started, mut reasons) = (Instant::now(), String::new());
        for (source, install) in sources {
            match install(project, self) {
                Ok(()) if is_ready() => {
                    println!("Installed {program} {version} from {source} in {}", shell::spoken(started.elapsed()));
                    return Ok(());
                }
                Ok(()) => reasons += &format!("- from {source}: the program does not run on this machine\n"),
                Err(problem) => reasons += &format!("- from {source}: {problem}\n"),
            }
        }
        Err(Problem::new(format!(
            "{program} {version} could not be installed\n{reasons}\
             Check the network and try again, or put that version of {program} on the PATH"
        )))
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests;
