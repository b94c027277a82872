//! Compiler flags and wasm-bindgen, shared by all WASM builds.

use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use crate::error::{Error, Result};
use crate::project::Project;
use crate::{shell, tools};

/// The app's cargo profile in a draft. `src/index.html` gives Trunk the same one.
pub(crate) const DRAFT_PROFILE: &str = "draft";
/// The app's cargo profile in a release. `src/index.html` gives Trunk the same one.
pub(crate) const RELEASE_PROFILE: &str = "wasm-release";
/// The file that cargo compiles the app to.
pub(super) const APP_MODULE: &str = "ui.wasm";

/// wasm-bindgen makes millions of small allocations. These settings make glibc request memory in large blocks and keep
/// it, which saves a fifth of the time. Other allocators ignore them.
const GLIBC_TUNABLES: &str = "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:\
    glibc.malloc.trim_threshold=4000000000:glibc.malloc.tcache_count=30000";

/// Returns the directory in which cargo puts a profile's WASM modules.
pub(super) fn artifact_dir(project: &Project, profile: &str) -> PathBuf {
    project.target_dir().join(tools::WASM_TARGET).join(profile)
}

/// Writes a module's JavaScript glue and processed WASM to `out_dir`, unless they are up to date.
pub(super) fn run_bindgen(project: &Project, module: &Path, out_dir: &Path, args: &[&str]) -> Result<()> {
    let modified = fs::metadata(module).and_then(|metadata| metadata.modified()).map_err(Error::io(module))?;
    let inputs = format!("{modified:?} {args:?}");
    let stamp_file = module.with_extension("bound");
    if out_dir.is_dir() && fs::read_to_string(&stamp_file).is_ok_and(|saved| saved == inputs) {
        return Ok(());
    }
    tools::WASM_BINDGEN.ensure_installed(project)?;
    let mut bindgen = project.command(tools::WASM_BINDGEN.pinned.program);
    bindgen.env("GLIBC_TUNABLES", GLIBC_TUNABLES);
    shell::run(bindgen.args(args).args(["--no-typescript", "--out-dir"]).arg(out_dir).arg(module))?;
    // The stamp comes last, so an interrupted run is repeated.
    fs::write(&stamp_file, inputs).map_err(Error::io(&stamp_file))
}

/// Adds WASM compiler flags to those in `.cargo/config.toml`. Cargo ignores both sets if `RUSTFLAGS` is set, even to
/// an empty string, so this also unsets it.
pub(crate) fn set_rustflags(command: &mut Command, flags: &str) {
    command.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flags);
}

/// Returns flags that strip this machine's directories from panic locations, which makes the WASM reproducible.
pub(super) fn path_remapping_flags() -> String {
    let cargo_home = match env::var_os("CARGO_HOME") {
        Some(dir) => PathBuf::from(dir),
        None => env::home_dir().unwrap_or_default().join(".cargo"),
    };
    let Ok(registries) = fs::read_dir(cargo_home.join("registry").join("src")) else { return String::new() };
    let mut flags: Vec<_> = registries
        .flatten()
        .map(|registry| format!("--remap-path-prefix={}{MAIN_SEPARATOR}=", registry.path().display()))
        // Cargo splits flags at whitespace.
        .filter(|flag| !flag.contains(char::is_whitespace))
        .collect();
    flags.sort();
    flags.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trunk_uses_the_same_features_and_profiles() {
        let html = fs::read_to_string(Project::current().path("src/index.html")).unwrap();
        let expected = format!(
            r#"features="csr" data-cargo-profile-dev="{DRAFT_PROFILE}" data-cargo-profile-release="{RELEASE_PROFILE}""#
        );
        assert!(html.contains(&expected), "the app would be compiled twice");
    }
}
