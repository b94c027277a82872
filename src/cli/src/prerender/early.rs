//! A site before its labs have their code: what Trunk would copy is copied, and `waiting.js` stands in for `boot.js`.
//!
//! `cargo xtask serve` shows it while Trunk is installed and builds the real one.

use std::fs;
use std::path::Path;

use super::shell::Shell;
use super::{Problem, files, scripts};

/// Writes the files of a project's `public/` and the pages' scripts, and returns their addresses.
pub(super) fn shell(project: &Path, out: &Path) -> Result<Shell, Problem> {
    let public = project.join("public");
    for path in files::walk(&public)? {
        let content = fs::read(&path).map_err(|source| Problem::io(&path, source))?;
        files::write(&out.join(path.strip_prefix(&public).unwrap_or(&path)), &content)?;
    }
    let page = project.join("src/page");
    let copy = |file: &str, stem: &str| files::write_named(out, stem, "js", &files::read(&page.join(file))?);
    let joined = scripts::join(&page.join("page.js")).map_err(Problem::Shell)?;
    Ok(Shell {
        theme_js: copy("theme.js", "theme")?,
        page_js: files::write_named(out, "page", "js", &joined)?,
        boot_js: copy("waiting.js", "waiting")?,
        ..Shell::default()
    })
}
