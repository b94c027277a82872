//! Bundles the repairs' code editor with CodeMirror from npm. A site without this bundle shows a plain text box.
//!
//! The sources are copied to `.tools/editor/` and bundled there, which keeps `node_modules` out of `src/`.

use std::fs;
use std::path::PathBuf;

use crate::error::{Error, Result};
use crate::project::Project;
use crate::shell;
use crate::tools::npm;

pub(crate) const SOURCE_DIR: &str = "src/page/editor";
const SOURCE_FILES: [&str; 4] = ["package.json", "package-lock.json", "editor.js", "line-numbers.js"];

/// Installs CodeMirror and builds the bundle, unless it is up to date.
pub(crate) fn bundle(project: &Project) -> Result<()> {
    let _lock = project.lock("editor")?;
    if find_bundle(project).is_some() {
        return Ok(());
    }
    let npm = project.find_program("npm").ok_or_else(|| Error::new("CodeMirror needs npm on the PATH"))?;
    let build_dir = build_dir(project);
    let bundle = build_dir.join("bundle.js");
    // An existing bundle proves that `npm ci` succeeded with the copied lock file.
    let is_codemirror_installed = bundle.is_file() && is_copy_up_to_date(project, "package-lock.json");

    // If this build fails, the old bundle must not look up to date.
    let _ = fs::remove_file(&bundle);
    fs::create_dir_all(&build_dir).map_err(Error::io(&build_dir))?;
    for name in SOURCE_FILES {
        fs::copy(project.path(SOURCE_DIR).join(name), build_dir.join(name)).map_err(Error::io(&build_dir))?;
    }
    if !is_codemirror_installed {
        println!("Installing CodeMirror into .tools/editor/");
        let mut install = project.command(npm);
        install.args(["ci", "--no-audit", "--no-fund"]).args(npm::FAIL_FAST_ARGS);
        shell::run_quietly(install.current_dir(&build_dir))?;
    }
    run_esbuild(project)
}

pub(crate) fn bundle_or_warn(project: &Project) {
    if let Err(error) = bundle(project) {
        println!("Could not build the editor, so repairs get a plain text box: {error}");
    }
}

/// Returns the bundle's path, if it is up to date.
pub(super) fn find_bundle(project: &Project) -> Option<PathBuf> {
    let bundle = build_dir(project).join("bundle.js");
    let is_up_to_date = bundle.is_file() && SOURCE_FILES.iter().all(|name| is_copy_up_to_date(project, name));
    is_up_to_date.then_some(bundle)
}

fn run_esbuild(project: &Project) -> Result<()> {
    let build_dir = build_dir(project);
    let licence_file = build_dir.join("node_modules/@codemirror/view/LICENSE");
    let licence = fs::read_to_string(&licence_file).map_err(Error::io(&licence_file))?;
    let mut esbuild = project.command(build_dir.join("node_modules/.bin/esbuild"));
    esbuild.args(["editor.js", "--bundle", "--minify", "--format=esm", "--outfile=bundle.js"]);
    esbuild.arg("--target=chrome108,firefox110,safari16.4");
    esbuild.arg(format!("--banner:js=/* CodeMirror and Lezer: {licence} */"));
    shell::run_quietly(esbuild.current_dir(&build_dir))
}

pub(crate) fn build_dir(project: &Project) -> PathBuf {
    project.tools_dir().join("editor")
}

fn is_copy_up_to_date(project: &Project, name: &str) -> bool {
    fs::read(project.path(SOURCE_DIR).join(name)).ok() == fs::read(build_dir(project).join(name)).ok()
}
