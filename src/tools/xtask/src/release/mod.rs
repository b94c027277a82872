//! `cargo xtask release`: the steps of `.github/workflows/release.yml`. Each adds files to `target/release-assets/`,
//! and the last one publishes them.

mod assets;
mod glibc;
mod smoke_test;

use std::env::consts::{ARCH, OS};
use std::fs;

use crate::error::{Error, Result};
use crate::project::Project;
use crate::tools::npm;
use crate::{files, licences, package, shell, site};

/// All crates share the workspace's version.
const VERSION: &str = env!("CARGO_PKG_VERSION");

#[derive(Debug)]
pub(crate) enum Step {
    Site { tag: String },
    Program { debug: bool },
    GlibcSource,
    Publish { tag: String },
}

pub(crate) fn run(project: &Project, step: &Step) -> Result<()> {
    let dir = assets::dir(project);
    fs::create_dir_all(&dir).map_err(Error::io(&dir))?;
    match step {
        Step::Site { tag } => build_site(project, tag),
        Step::Program { debug } => package_program(project, *debug),
        Step::GlibcSource => glibc::download_source(project),
        Step::Publish { tag } => publish(project, tag),
    }
}

fn check_tag(tag: &str) -> Result<()> {
    if tag.strip_prefix('v') != Some(VERSION) {
        return Err(Error::new(format!(
            "the tag is {tag}, but the version in Cargo.toml is {VERSION}. Change the version, or tag v{VERSION}"
        )));
    }
    Ok(())
}

fn build_site(project: &Project, tag: &str) -> Result<()> {
    check_tag(tag)?;
    licences::check(project)?;
    // Other builds go on without these two, and make a worse site.
    site::editor::bundle(project)?;
    npm::ensure_binaryen(project).map_err(|error| Error::new(format!("a release needs Binaryen: {error}")))?;

    site::release::build(project, &site::release::Options::default())?;
    shell::run(package::release_zip_command(project).arg(project.dist_dir()).arg(assets::dir(project)))
}

/// Embeds `dist/` as it is, so that every platform gets the same site.
fn package_program(project: &Project, debug: bool) -> Result<()> {
    let compile = if debug { package::compile_unoptimised } else { package::compile_optimised };
    let binary_dir = compile(project)?;

    let work_dir = project.target_dir().join("release-smoke-test");
    files::create_empty_dir(&work_dir)?;
    let name = assets::program_archive(OS, ARCH);
    let archive = work_dir.join(&name);
    let mut tar = project.command("tar");
    // Otherwise macOS adds its own metadata.
    tar.env("COPYFILE_DISABLE", "1").arg("--no-xattrs");
    tar.arg("-czf").arg(&archive).arg("-C").arg(binary_dir).arg("cutset");
    shell::run(tar.arg("-C").arg(project.path("public")).arg(licences::FILE_NAME))?;

    shell::run(project.command("tar").arg("-xzf").arg(&archive).arg("-C").arg(&work_dir))?;
    smoke_test::run(&work_dir, VERSION)?;

    let asset = assets::dir(project).join(name);
    fs::rename(&archive, &asset).map_err(Error::io(&asset))?;
    println!("Packaged and tested {}", asset.display());
    files::remove_dir_if_exists(&work_dir)
}

fn publish(project: &Project, tag: &str) -> Result<()> {
    check_tag(tag)?;
    let dir = assets::dir(project);
    shell::run(package::release_zip_command(project).arg("--checksums").arg(&dir))?;
    let mut gh = project.command("gh");
    gh.args(["release", "create", tag, "--verify-tag", "--title", &format!("Cutset {VERSION}")]);
    gh.args(["--notes", include_str!("notes.md")]);
    if VERSION.contains('-') {
        gh.arg("--prerelease");
    }
    shell::run(gh.args(assets::find_all(&dir)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_versions_own_tag_is_accepted() {
        assert!(check_tag(&format!("v{VERSION}")).is_ok());
        for tag in [VERSION, &format!("v{VERSION}-rc.1"), "v0.0.0", "main"] {
            assert!(check_tag(tag).is_err(), "{tag}");
        }
    }
}
