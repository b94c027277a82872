//! The parts of the Rust toolchain that rustup adds on demand.

use std::path::PathBuf;

use crate::problem::Problem;
use crate::project::Project;
use crate::shell;

/// Whether the standard library's source is there, after asking rustup for it if it is missing.
pub(crate) fn install_std_source(project: &Project) -> bool {
    let has = || {
        let printed = project.command("rustc").args(["--print", "sysroot"]).output();
        printed.is_ok_and(|output| {
            let sysroot = PathBuf::from(String::from_utf8_lossy(&output.stdout).trim());
            sysroot.join("lib/rustlib/src/rust/library/std").is_dir()
        })
    };
    let there = has() || {
        let _lock = project.lock("rustup");
        println!("Adding the standard library's source");
        shell::run(project.command("rustup").args(["component", "add", "rust-src"])).is_ok() && has()
    };
    if !there {
        println!("There is no source of the standard library (rustup would bring it): the page's code stays larger");
    }
    there
}

/// Sees to it that Rust can build for a target.
pub(crate) fn ready_target(project: &Project, target: &str) -> Result<(), Problem> {
    if has_target(project, target) {
        return Ok(());
    }
    let _lock = project.lock("rustup")?;
    println!("Adding the target {target}");
    shell::run(project.command("rustup").args(["target", "add", target])).map_err(|problem| {
        Problem::new(format!("{problem}\nThis needs Rust's target {target}: `rustup target add {target}`"))
    })
}

/// Whether the standard library for a target is installed.
pub(crate) fn has_target(project: &Project, target: &str) -> bool {
    let printed = project.command("rustc").args(["--print", "target-libdir", "--target", target]).output();
    printed.is_ok_and(|output| std::path::Path::new(String::from_utf8_lossy(&output.stdout).trim()).is_dir())
}
