//! The draft that `cargo xtask serve` shows: a site that is written from the project's folder, without Trunk.
//!
//! Its code, its styles and its search have fixed names, so a change of them rewrites no page.

use std::fs;
use std::path::Path;

use super::problem::Problem;
use super::shell::Shell;
use super::{files, scripts};

/// The app's glue and WASM, which `cargo xtask` puts into the draft once they are built.
const APP: [&str; 2] = ["code/app.js", "code/app_bg.wasm"];
/// The state of the build, which `cargo xtask` writes and `building.js` polls.
const STATUS: &str = "building.json";

/// Copies `public/` and the pages' scripts, and returns their addresses. Until the app is built, labs are posters, and
/// `building.js` takes the place of `boot.js`.
pub(super) fn shell(project: &Path, out: &Path) -> Result<Shell, Problem> {
    let public = project.join("public");
    for path in files::walk(&public)? {
        let content = fs::read(&path).map_err(|source| Problem::io(&path, source))?;
        files::write(&out.join(path.strip_prefix(&public).unwrap_or(&path)), &content)?;
    }
    let page = project.join("src/page");
    let copy = |stem: &str| files::write_named(out, stem, "js", &files::read(&page.join(format!("{stem}.js")))?);
    let joined = scripts::join(&page.join("page.js")).map_err(Problem::Shell)?;
    let shell = Shell {
        theme_js: copy("theme")?,
        page_js: files::write_named(out, "page", "js", &joined)?,
        ..Shell::default()
    };
    if !APP.iter().all(|file| out.join(file).is_file()) {
        return Ok(Shell { boot_js: write_building_script(out)?, ..shell });
    }
    let [app_js, app_wasm] = APP.map(str::to_owned);
    Ok(Shell { app_js, app_wasm, boot_js: copy("boot")?, ..shell })
}

/// Returns the address of the script that follows the build, if the site has a build to follow.
pub(super) fn building_script(out: &Path) -> Result<Option<String>, Problem> {
    out.join(STATUS).is_file().then(|| write_building_script(out)).transpose()
}

pub(super) fn write_building_script(out: &Path) -> Result<String, Problem> {
    files::write_named(out, "building", "js", include_str!("../../page/building.js"))
}
