//! Compiles the app for a release exactly as Trunk would. Calling cargo directly lets the build start while Trunk is
//! still being installed; Trunk then finds the work done.

use std::process::Command;

use super::wasm;
use crate::error::Result;
use crate::project::Project;
use crate::shell;
use crate::tools::{WASM_TARGET, rustup};

/// Rebuilds the standard library for size and without panic messages, which shrinks the WASM by a tenth. A panic then
/// becomes a trap, which the page catches like any other (`viz::live::guard`). This is an unstable feature of the pinned
/// compiler; without it the WASM is just larger.
const BUILD_STD_ENV: [(&str, &str); 3] = [
    ("RUSTC_BOOTSTRAP", "1"),
    ("CARGO_UNSTABLE_BUILD_STD", "std,panic_abort"),
    ("CARGO_UNSTABLE_BUILD_STD_FEATURES", "optimize_for_size"),
];

/// The compiler settings of the app in a release.
pub(super) struct AppBuild {
    /// Whether the WASM will be split into chunks and shrunk.
    is_split: bool,
    is_std_rebuilt: bool,
}

impl AppBuild {
    /// Downloads all dependencies, because Trunk runs cargo offline. A split build also gets the standard library's source.
    pub(super) fn prepare(project: &Project, is_split: bool) -> Result<Self> {
        // Macros and build scripts are compiled for the host.
        let fetch_args = ["fetch", "--quiet", "--locked", "--target", WASM_TARGET, "--target", "host-tuple"];
        shell::run(project.cargo().args(fetch_args))?;
        let is_std_rebuilt = is_split && rustup::ensure_std_source(project);
        if is_std_rebuilt {
            shell::run(project.cargo().args(fetch_args).envs(BUILD_STD_ENV))?;
        }
        Ok(Self { is_split, is_std_rebuilt })
    }

    pub(super) fn cargo_command(&self, project: &Project) -> Command {
        let mut cargo = project.cargo();
        cargo.args(["build", "--locked", "--package", "ui", "--features", "csr"]);
        cargo.args(["--target", WASM_TARGET, "--profile", wasm::RELEASE_PROFILE]);
        self.set_env(&mut cargo);
        cargo
    }

    /// Applies the settings to cargo, or to a program that runs cargo.
    pub(super) fn set_env(&self, command: &mut Command) {
        let mut flags = wasm::path_remapping_flags();
        if self.is_split {
            // The splitter follows relocations from the entry points in `ui::entry`.
            flags.push_str(" --cfg split -Clink-args=--emit-relocs");
        }
        if self.is_std_rebuilt {
            flags.push_str(" -Zunstable-options -Cpanic=immediate-abort -Zlocation-detail=none -Zfmt-debug=none");
            command.envs(BUILD_STD_ENV);
        }
        wasm::set_rustflags(command, &flags);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_users_rustflags_do_not_override_a_split_build() {
        for variable in ["RUSTFLAGS", "CARGO_ENCODED_RUSTFLAGS"] {
            let mut cargo = Project::current().cargo();
            cargo.args(["rustc", "-Zunstable-options", "--print", "cfg", "--target", WASM_TARGET]);
            cargo.env("RUSTC_BOOTSTRAP", "1").env(variable, "-Dwarnings");
            AppBuild { is_split: true, is_std_rebuilt: false }.set_env(&mut cargo);
            let output = shell::run_captured(&mut cargo).unwrap();
            let cfgs: Vec<_> = output.lines().collect();
            assert!(cfgs.contains(&"split") && cfgs.contains(&"erase_components"), "{variable}: {output}");
        }
    }
}
