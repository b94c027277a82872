//! Asks cargo which crates are linked into the program and the WASM.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde::Deserialize;

use crate::Result;
use crate::component::Component;

const PROGRAM_TARGETS: &[&str] =
    &["x86_64-unknown-linux-gnu", "aarch64-unknown-linux-gnu", "x86_64-apple-darwin", "aarch64-apple-darwin"];
const WASM_TARGETS: &[&str] = &["wasm32-unknown-unknown"];

struct Build<'a> {
    workspace: &'a Path,
    package: &'a str,
    features: &'a str,
    targets: &'a [&'a str],
}

#[derive(Deserialize)]
struct Metadata {
    packages: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    version: String,
    authors: Vec<String>,
    license: Option<String>,
    /// `None` for the workspace's own crates.
    source: Option<String>,
    manifest_path: PathBuf,
}

/// Returns the dependencies of our code and of the standard library, sorted by name.
pub(crate) fn find_linked(std_dir: &Path) -> Result<Vec<Component>> {
    let project = Path::new(".");
    let all_targets = [PROGRAM_TARGETS, WASM_TARGETS].concat();
    let mut packages = BTreeMap::new();
    for build in [
        Build { workspace: project, package: "cutset", features: "cutset/embed", targets: PROGRAM_TARGETS },
        Build { workspace: project, package: "ui", features: "ui/csr", targets: WASM_TARGETS },
        Build { workspace: project, package: "file-reader", features: "", targets: WASM_TARGETS },
        Build { workspace: std_dir, package: "std", features: "std/backtrace", targets: &all_targets },
    ] {
        let mut known = build.read_metadata()?;
        for label in build.list_linked()? {
            let package = known.remove(&label).ok_or_else(|| format!("`cargo metadata` doesn't list {label}"))?;
            packages.insert(label, package);
        }
    }
    packages.values().filter(|package| package.source.is_some()).map(Package::to_component).collect()
}

impl Build<'_> {
    /// Returns labels such as `serde v1.0.0`. Unlike `cargo metadata`, `cargo tree` resolves features as a build does.
    fn list_linked(&self) -> Result<BTreeSet<String>> {
        let args = ["tree", "--package", self.package, "--edges", "normal,no-proc-macro", "--prefix", "none"];
        let tree = self.run_cargo(&args, "--target")?;
        let labels = tree.lines().filter_map(|line| line.split(" (").next());
        Ok(labels.filter(|label| !label.is_empty()).map(str::to_owned).collect())
    }

    fn read_metadata(&self) -> Result<BTreeMap<String, Package>> {
        let json = self.run_cargo(&["metadata", "--format-version", "1"], "--filter-platform")?;
        let Metadata { packages } = serde_json::from_str(&json)?;
        Ok(packages.into_iter().map(|package| (format!("{} v{}", package.name, package.version), package)).collect())
    }

    fn run_cargo(&self, args: &[&str], target_flag: &str) -> Result<String> {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(args).args(["--locked", "--quiet", "--color", "never", "--features", self.features]);
        cargo.arg("--manifest-path").arg(self.workspace.join("Cargo.toml"));
        cargo.args(self.targets.iter().flat_map(|target| [target_flag, target]));
        // The standard library's manifests use unstable features.
        cargo.env("RUSTC_BOOTSTRAP", "1");
        // A release's app is built with this flag, which can add dependencies.
        cargo.env("CARGO_ENCODED_RUSTFLAGS", "--cfg=split");
        let output = cargo.stderr(Stdio::inherit()).output()?;
        if !output.status.success() {
            return Err(format!("`cargo {}` failed for {}", args[0], self.package).into());
        }
        Ok(String::from_utf8(output.stdout)?)
    }
}

impl Package {
    fn to_component(&self) -> Result<Component> {
        let Self { name, version, authors, license, manifest_path, .. } = self;
        let licence = license.as_ref().ok_or_else(|| format!("{name} {version} declares no licence"))?;
        let source_url = format!("https://crates.io/crates/{name}/{version}");
        let component = Component::new(&format!("{name} {version}"), &source_url, licence)?
            .with_notices_from(&manifest_path.with_file_name(""))?;
        if !component.notices.is_empty() {
            return Ok(component);
        }
        // Some crates are published without their licence file.
        let holders = if authors.is_empty() { format!("the authors of {name}") } else { authors.join(", ") };
        Ok(component.with_notice(&format!("Copyright (c) {holders}")))
    }
}
