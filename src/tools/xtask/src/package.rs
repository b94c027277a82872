//! Everything that a host needs, in one folder: the site as a zip, and a program with the site inside.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};

use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::{shell, site, tools};

const PROFILE: &str = "dist";

/// What is packaged.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// Where the site will be found, for the sitemap, for previews of links, and for the page for what is not found.
    pub(crate) url: Option<String>,
    /// What the program is to run on, in Rust's words, unless that is a machine like this one.
    pub(crate) target: Option<String>,
    /// The site that is published now, as a folder or a zip: the new one keeps its frames.
    pub(crate) keep: Option<PathBuf>,
}

/// Builds the site and the program, and packs them.
pub(crate) fn run(project: &Project, options: &Options) -> Result<(), Problem> {
    let old = options.keep.as_deref().map(|old| old_site(project, old)).transpose()?;
    let mut how = vec!["--profile", PROFILE];
    let mut built = project.target();
    if let Some(target) = &options.target {
        tools::rustup::ready_target(project, target)?;
        how.extend(["--target", target]);
        built.push(target);
    }
    site::build(project, &site::Options { url: options.url.clone(), ..site::Options::default() })?;
    if let Some(old) = old {
        // In `dist/`, of which both the program and the zip are made.
        shell::run(packer(project).arg("--keep").arg(old).arg(project.dist()))?;
    }
    let out = project.target().join("packaged");
    println!("Building cutset with the site inside");
    thread::scope(|scope| {
        // The program's last crate leaves a processor idle. If this fails, running the packer says why.
        scope.spawn(|| {
            shell::hear(project.cargo_at(Priority::Idle).args(["build", "--locked", "--package", "release-zip"]))
        });
        shell::run(&mut program(project.cargo(), &how))
    })?;
    built.push(PROFILE);
    pack(project, &built, &out)?;
    println!("Packed for hosts, in {}:", out.display());
    for file in files(&out)? {
        println!("  {}", file.display());
    }
    Ok(())
}

/// Builds the site and the program for this machine, as hosts get it, and returns its path.
pub(crate) fn build_program(project: &Project) -> Result<PathBuf, Problem> {
    site::build(project, &site::Options::default())?;
    shell::run(&mut program(project.cargo(), &["--profile", PROFILE]))?;
    Ok(project.target().join(PROFILE).join("cutset"))
}

/// Compiles the program with the site inside. It is linked statically: one file that runs on any Linux of its kind of
/// machine, and in a container with nothing else.
pub(crate) fn program(mut cargo: Command, how: &[&str]) -> Command {
    cargo.args(["rustc", "--locked", "--package", "cutset", "--features", "embed"]).args(how);
    cargo.args(["--", "-Ctarget-feature=+crt-static"]);
    cargo
}

/// Puts the program with the site inside, the site as a zip and their digests into a new folder.
pub(crate) fn pack(project: &Project, built: &Path, out: &Path) -> Result<(), Problem> {
    let failed = |error: std::io::Error| Problem::new(format!("{} can't be written: {error}", out.display()));
    if out.exists() {
        fs::remove_dir_all(out).map_err(failed)?;
    }
    fs::create_dir_all(out).map_err(failed)?;
    let program = ["cutset", "cutset.exe"].map(|name| built.join(name)).into_iter().find(|path| path.is_file());
    let program = program.ok_or_else(|| Problem::new(format!("{} holds no cutset", built.display())))?;
    fs::copy(&program, out.join(program.file_name().unwrap_or_default())).map_err(failed)?;
    shell::hear(packer(project).arg(project.dist()).arg(out)).map(drop)
}

fn packer(project: &Project) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["run", "--quiet", "--locked", "--package", "release-zip", "--"]);
    cargo
}

/// Where the old site is, if it is there and the build leaves it alone.
fn old_site(project: &Project, given: &Path) -> Result<PathBuf, Problem> {
    let refused = |why: &dyn std::fmt::Display| Problem::new(format!("--keep {}: {why}", given.display()));
    let old = given.canonicalize().map_err(|error| refused(&error))?;
    if project.dist().canonicalize().is_ok_and(|dist| old.starts_with(dist)) {
        return Err(refused(&"the build replaces dist/. Copy it elsewhere first, and name the copy"));
    }
    Ok(old)
}

fn files(folder: &Path) -> Result<Vec<PathBuf>, Problem> {
    let read = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let mut files: Vec<_> = read
        .map_err(|error| Problem::new(format!("{}: {error}", folder.display())))?
        .iter()
        .map(fs::DirEntry::path)
        .collect();
    files.sort();
    Ok(files)
}
