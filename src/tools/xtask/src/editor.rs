//! Bundles the editor for scripts (`src/page/editor`) with CodeMirror, which npm brings. Without it a site has a text box.

use std::fs;
use std::path::PathBuf;

use crate::problem::Problem;
use crate::project::Project;
use crate::shell;
use crate::tools::npm::IMPATIENT;

const SOURCES: [&str; 3] = ["package.json", "package-lock.json", "editor.js"];

fn folder(project: &Project) -> PathBuf {
    project.tools().join("editor")
}

fn is_copied(project: &Project, name: &str) -> bool {
    fs::read(project.at("src/page/editor").join(name)).ok() == fs::read(folder(project).join(name)).ok()
}

/// Returns the bundle, if it was made from today's sources.
pub(crate) fn bundled(project: &Project) -> Option<PathBuf> {
    let bundle = folder(project).join("bundle.js");
    (bundle.is_file() && SOURCES.iter().all(|name| is_copied(project, name))).then_some(bundle)
}

/// Makes the bundle unless it is current. Says so if that fails.
pub(crate) fn bundle(project: &Project) {
    if let Err(problem) = try_bundle(project) {
        println!("There is no editor, so the repairs have a plain text box: {problem}");
    }
}

/// Installs CodeMirror and makes the bundle, unless it is current.
pub(crate) fn try_bundle(project: &Project) -> Result<(), Problem> {
    let _lock = project.lock("editor")?;
    if bundled(project).is_some() {
        return Ok(());
    }
    let npm = project.find("npm").ok_or_else(|| Problem::new("CodeMirror needs npm on the PATH"))?;
    let folder = folder(project);
    let (bundle, esbuild) = (folder.join("bundle.js"), folder.join("node_modules/.bin/esbuild"));
    let is_installed = bundle.is_file() && is_copied(project, "package-lock.json");
    let _ = fs::remove_file(&bundle);
    fs::create_dir_all(&folder).map_err(Problem::at(&folder))?;
    for name in SOURCES {
        fs::copy(project.at("src/page/editor").join(name), folder.join(name)).map_err(Problem::at(&folder))?;
    }
    if !is_installed {
        println!("Installing CodeMirror into .tools/editor/");
        let mut install = project.command(npm);
        shell::hear(install.args(["ci", "--no-audit", "--no-fund"]).args(IMPATIENT.split(' ')).current_dir(&folder))?;
    }
    let licence = folder.join("node_modules/@codemirror/view/LICENSE");
    let licence = fs::read_to_string(&licence).map_err(Problem::at(&licence))?;
    let mut esbuild = project.command(esbuild);
    esbuild.args(["editor.js", "--bundle", "--minify", "--format=esm", "--outfile=bundle.js"]).current_dir(&folder);
    esbuild.args([
        "--target=chrome108,firefox110,safari16.4",
        &format!("--banner:js=/* CodeMirror and Lezer: {licence} */"),
    ]);
    shell::hear(&mut esbuild).map(drop)
}
