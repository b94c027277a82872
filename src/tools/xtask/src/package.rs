//! `cargo xtask package`: the files that hosts download. These are the site as a zip, a `cutset` with the site
//! embedded, the licence notices, and their checksums.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};

use crate::error::{Error, Result};
use crate::project::{Priority, Project};
use crate::site::release;
use crate::snapshot::Snapshot;
use crate::tools::rustup;
use crate::{files, licences, shell};

const PROFILE: &str = "dist";

#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    /// The site's public address, for the sitemap, link previews and the 404 page.
    pub(crate) url: Option<String>,
    /// The target triple to cross-compile for.
    pub(crate) target: Option<String>,
    /// The currently published site, as a directory or a zip. The new site keeps its frames.
    pub(crate) old_site: Option<PathBuf>,
}

pub(crate) fn run(project: &Project, options: &Options) -> Result<()> {
    let old_site = options.old_site.as_deref().map(|path| resolve_old_site(project, path)).transpose()?;
    let mut cargo_args = vec!["--profile", PROFILE];
    let mut binary_dir = project.target_dir();
    if let Some(target) = &options.target {
        rustup::ensure_target(project, target)?;
        cargo_args.extend(["--target", target]);
        binary_dir.push(target);
    }
    binary_dir.push(PROFILE);

    release::build(project, &release::Options { url: options.url.clone(), ..release::Options::default() })?;
    if let Some(old_site) = old_site {
        // The old frames go into `dist/`, because both the binary and the zip are made from it.
        shell::run(release_zip_command(project).arg("--keep").arg(old_site).arg(project.dist_dir()))?;
    }

    println!("Building cutset with the site embedded");
    thread::scope(|scope| {
        // The last crate leaves a core idle, so build `release-zip` meanwhile. Any error shows up when we run it.
        scope.spawn(|| {
            let mut cargo = project.cargo_with_priority(Priority::Idle);
            shell::run_quietly(cargo.args(["build", "--locked", "--package", "release-zip"]))
        });
        shell::run(&mut embedded_build_command(project.cargo(), &cargo_args))
    })?;

    let out_dir = project.target_dir().join("packaged");
    assemble(project, &binary_dir, &out_dir)?;
    println!("Packaged in {}:", out_dir.display());
    for file in Snapshot::of_dir(&out_dir).files() {
        println!("  {}", out_dir.join(file).display());
    }
    Ok(())
}

/// Builds the `cutset` that hosts get, for this machine, and returns its path.
pub(crate) fn build_binary(project: &Project) -> Result<PathBuf> {
    release::build(project, &release::Options::default())?;
    Ok(compile_optimised(project)?.join("cutset"))
}

/// Compiles `cutset` with `dist/` embedded as it is now, and returns the binary's directory.
pub(crate) fn compile_optimised(project: &Project) -> Result<PathBuf> {
    shell::run(&mut embedded_build_command(project.cargo(), &["--profile", PROFILE]))?;
    Ok(project.target_dir().join(PROFILE))
}

/// Like [`compile_optimised`], but shares the tests' compiled crates, which saves minutes.
pub(crate) fn compile_unoptimised(project: &Project) -> Result<PathBuf> {
    let output_dir = project.target_dir().join("embedded");
    shell::run_quietly(&mut embedded_build_command(project.cargo_with_output_dir(&output_dir), &[]))?;
    Ok(output_dir.join("debug"))
}

/// Completes a cargo command to compile `cutset` with `dist/` embedded. The binary is statically linked, so it runs on
/// any Linux distribution, and in an empty container. macOS ignores the flag.
fn embedded_build_command(mut cargo: Command, extra_args: &[&str]) -> Command {
    cargo.args(["rustc", "--locked", "--package", "cutset", "--features", "embed"]).args(extra_args);
    cargo.args(["--", "-Ctarget-feature=+crt-static"]);
    cargo
}

/// Replaces the contents of `out_dir` with the binary, the licence notices, a zip of `dist/`, and their checksums.
pub(crate) fn assemble(project: &Project, binary_dir: &Path, out_dir: &Path) -> Result<()> {
    files::create_empty_dir(out_dir)?;
    let Some(name) = ["cutset", "cutset.exe"].into_iter().find(|name| binary_dir.join(name).is_file()) else {
        return Err(Error::new(format!("no cutset binary in {}", binary_dir.display())));
    };
    fs::copy(binary_dir.join(name), out_dir.join(name)).map_err(Error::io(out_dir))?;
    fs::copy(licences::path(project), out_dir.join(licences::FILE_NAME)).map_err(Error::io(out_dir))?;
    shell::run_quietly(release_zip_command(project).arg(project.dist_dir()).arg(out_dir))
}

pub(crate) fn release_zip_command(project: &Project) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["run", "--quiet", "--locked", "--package", "release-zip", "--"]);
    cargo
}

/// Returns the old site's absolute path. Fails if it doesn't exist, or if the build would overwrite it.
fn resolve_old_site(project: &Project, path: &Path) -> Result<PathBuf> {
    let argument = format!("--keep {}", path.display());
    let old_site = path.canonicalize().map_err(|error| Error::new(format!("{argument}: {error}")))?;
    if project.dist_dir().canonicalize().is_ok_and(|dist_dir| old_site.starts_with(dist_dir)) {
        return Err(Error::new(format!("{argument}: the build replaces dist/. Copy it elsewhere, and pass the copy")));
    }
    Ok(old_site)
}
