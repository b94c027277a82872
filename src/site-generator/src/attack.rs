//! The files that attacks and repairs need besides the app: the worker's script, the repairs' styles, and the editor.

use std::fs;
use std::path::Path;

use super::bundle::{self, Bundle};
use super::context::Context;
use super::problem::Problem;
use super::shell::Shell;

pub(super) const BUNDLE: Bundle = Bundle {
    stem: "attack",
    scripts: &[
        ("worker.js", include_str!("../../page/attack/worker.js")),
        ("repair.js", include_str!("../../page/attack/repair.js")),
    ],
    styles: &[("repair.css", "lab"), ("sequence.css", "lab")],
};

const EDITOR: &str = "editor";

/// Puts the editor into the site, in a folder that is named after its content. Unless one is `built`, the site keeps the
/// one that it has, if any.
pub(super) fn write_editor(built: Option<&Path>, out: &Path, shell: &mut Shell) -> Result<(), Problem> {
    let folder = match built {
        Some(built) => {
            let code = fs::read(built).map_err(|source| Problem::io(built, source))?;
            Some(bundle::write_folder(EDITOR, &[("editor.js", code)], out)?)
        }
        None => bundle::folders(EDITOR, out)?.pop(),
    };
    shell.bundles.extend(folder.map(|folder| (EDITOR, folder)));
    Ok(())
}

/// Returns the editor's address as a page writes it, if the site has one.
pub(super) fn editor_address(context: &Context) -> Option<String> {
    context.shell.bundles.get(EDITOR).map(|folder| context.links.to(&format!("{folder}/editor.js")))
}
