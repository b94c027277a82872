//! Compiles the app for a release as Trunk would, before Trunk does: that needs no tool but cargo, so it need not wait for one.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::problem::Problem;
use crate::project::Project;
use crate::{shell, tools};

/// The cargo profile, which `src/index.html` also names for Trunk.
pub(crate) const PROFILE: &str = "wasm-release";

/// The settings that the app is compiled with.
pub(crate) struct Code {
    /// To be parted and made small.
    small: bool,
    own_std: bool,
}

impl Code {
    /// Fetches the crates, and the standard library's source if the code is to be `small`.
    pub(crate) fn prepare(project: &Project, small: bool) -> Result<Self, Problem> {
        // Trunk holds cargo offline. What runs during the build, such as macros, is for this machine.
        let targets = ["--target", tools::WASM, "--target", "host-tuple"];
        shell::run(project.cargo().args(["fetch", "--quiet", "--locked"]).args(targets))?;
        let code = Self { small, own_std: small && tools::rustup::install_std_source(project) };
        if code.own_std {
            shell::run(project.cargo().args(["fetch", "--quiet", "--locked"]).args(targets).envs(OWN_STD))?;
        }
        Ok(code)
    }

    /// Returns the command that compiles the app, with the profile and the features that `src/index.html` names.
    pub(crate) fn cargo_build(&self, project: &Project) -> Command {
        let mut cargo = project.cargo();
        cargo.args(["build", "--locked", "--package", "ui", "--features", "csr", "--target", tools::WASM]);
        self.give(&mut cargo).args(["--profile", PROFILE]);
        cargo
    }

    /// Gives a command the variables with which cargo finds the code compiled.
    pub(crate) fn give<'a>(&self, command: &'a mut Command) -> &'a mut Command {
        set_wasm_flags(command, &flags(self.small, self.own_std));
        if self.own_std { command.envs(OWN_STD) } else { command }
    }
}

/// Builds the standard library with the page's code, for size, and without the sentences of panics: a tenth of the
/// whole. A panic is a trap then, which the page catches as it catches any other (`viz::live::guard`). The pinned compiler
/// calls this unstable; where it can't be done, the page's code is larger, and that is all.
const OWN_STD: [(&str, &str); 3] = [
    ("RUSTC_BOOTSTRAP", "1"),
    ("CARGO_UNSTABLE_BUILD_STD", "std,panic_abort"),
    ("CARGO_UNSTABLE_BUILD_STD_FEATURES", "optimize_for_size"),
];

/// Adds compiler flags for WASM to those of `.cargo/config.toml`. Cargo ignores both if the environment has flags for all
/// targets, even empty ones, so those are removed.
pub(crate) fn set_wasm_flags<'a>(command: &'a mut Command, flags: &str) -> &'a mut Command {
    command.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flags)
}

/// The compiler's flags for the page's code.
fn flags(small: bool, own_std: bool) -> String {
    let mut flags = without_local_paths();
    if small {
        // The page's code is split along its relocations (`app::entry`).
        flags.push_str(" --cfg split -Clink-args=--emit-relocs");
    }
    if own_std {
        flags.push_str(" -Zunstable-options -Cpanic=immediate-abort -Zlocation-detail=none -Zfmt-debug=none");
    }
    flags
}

/// Flags that keep this machine's folders out of the page's code: panics name their file, and the same code
/// has the same bytes wherever it is built.
pub(crate) fn without_local_paths() -> String {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| std::env::home_dir().map(|home| home.join(".cargo"))).unwrap_or_default();
    let registries = fs::read_dir(home.join("registry").join("src")).into_iter().flatten().flatten();
    let folders = registries.map(|registry| format!("{}{}", registry.path().display(), std::path::MAIN_SEPARATOR));
    // Cargo parts the flags at spaces.
    let mut flags: Vec<_> = folders
        .filter(|folder| !folder.contains(char::is_whitespace))
        .map(|folder| format!("--remap-path-prefix={folder}="))
        .collect();
    flags.sort();
    flags.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_in_the_environment_do_not_replace_those_of_the_split_build() {
        for variable in ["RUSTFLAGS", "CARGO_ENCODED_RUSTFLAGS"] {
            let mut cargo = Project::here().cargo();
            cargo.args(["rustc", "-Zunstable-options", "--print", "cfg", "--target", tools::WASM]);
            cargo.env("RUSTC_BOOTSTRAP", "1").env(variable, "-Dwarnings");
            let output = shell::hear(Code { small: true, own_std: false }.give(&mut cargo)).unwrap();
            let cfgs: Vec<_> = output.lines().collect();
            assert!(cfgs.contains(&"split") && cfgs.contains(&"erase_components"), "{variable}: {output}");
        }
    }

    #[test]
    fn trunk_asks_for_what_was_compiled() {
        let shell = fs::read_to_string(Project::here().at("src/index.html")).expect("Trunk's shell is there");
        let [dev, release] = [crate::draft::PROFILE, PROFILE];
        let asked = format!(r#"features="csr" data-cargo-profile-dev="{dev}" data-cargo-profile-release="{release}""#);
        assert!(shell.contains(&asked), "the page's code would be compiled twice");
    }
}
