//! The workspace's packages, as `cargo metadata` describes them.

use std::path::PathBuf;
use std::process::Command;

use serde_json::Value;

pub(crate) struct Package {
    pub(crate) name: String,
    pub(crate) src: PathBuf,
    /// The root file of each of its targets.
    pub(crate) roots: Vec<PathBuf>,
    pub(crate) dependencies: Vec<Dependency>,
}

pub(crate) struct Dependency {
    pub(crate) name: String,
    pub(crate) is_for_tests: bool,
}

pub(crate) fn packages() -> Vec<Package> {
    let args = ["metadata", "--offline", "--no-deps", "--format-version", "1"];
    let output = Command::new(env!("CARGO")).args(args).output().expect("cargo runs");
    let metadata: Value = serde_json::from_slice(&output.stdout).expect("cargo can describe the workspace");
    let text = |value: &Value| value.as_str().expect("it is a string").to_owned();
    let list = |value: &Value| value.as_array().expect("it is a list").clone().into_iter();
    let package = |package: Value| Package {
        name: text(&package["name"]),
        src: PathBuf::from(text(&package["manifest_path"])).with_file_name("src"),
        roots: list(&package["targets"]).map(|target| text(&target["src_path"]).into()).collect(),
        dependencies: list(&package["dependencies"])
            .map(|dependency| Dependency {
                name: text(&dependency[if dependency["rename"].is_null() { "name" } else { "rename" }]),
                is_for_tests: dependency["kind"] == "dev",
            })
            .collect(),
    };
    list(&metadata["packages"]).map(package).collect()
}

pub(crate) fn package(name: &str) -> Package {
    packages().into_iter().find(|package| package.name == name).expect("the package is in the workspace")
}
