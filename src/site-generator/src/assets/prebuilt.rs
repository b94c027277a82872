//! Optional assets that `cargo xtask` builds separately. If a run is given no new version, the site keeps its
//! current one.

use std::path::Path;

use super::hashed_folder;
use crate::error::Error;
use crate::util::files;

const EDITOR_STEM: &str = "editor";
pub(crate) const FILE_READER_STEM: &str = "reader";

/// wasm-bindgen's output for the crate `file-reader`.
const READER_FILES: [&str; 4] =
    ["history_reader.js", "history_reader_bg.wasm", "scenario_reader.js", "scenario_reader_bg.wasm"];

/// Copies the repairs' code editor into the site. Returns its path, if the site has one.
pub(crate) fn install_editor(script: Option<&Path>, out: &Path) -> Result<Option<String>, Error> {
    let folder = match script {
        Some(script) => Some(hashed_folder::write(out, EDITOR_STEM, &[("editor.js", files::read_bytes(script)?)])?),
        None => hashed_folder::find_all(out, EDITOR_STEM)?.pop(),
    };
    Ok(folder.map(|folder| format!("{folder}/editor.js")))
}

/// Copies the playground's file reader into the site. Returns its folder, if the site has one.
pub(crate) fn install_file_reader(source_folder: Option<&Path>, out: &Path) -> Result<Option<String>, Error> {
    let Some(source_folder) = source_folder else {
        return Ok(hashed_folder::find_all(out, FILE_READER_STEM)?.pop());
    };
    let mut entries = Vec::new();
    for name in READER_FILES {
        entries.push((name, files::read_bytes(&source_folder.join(name))?));
    }
    hashed_folder::write(out, FILE_READER_STEM, &entries).map(Some)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reader_is_named_after_its_content_and_a_later_run_keeps_it() {
        let source = tempfile::tempdir().unwrap();
        let out = tempfile::tempdir().unwrap();
        let install = |code: &[u8]| {
            for name in READER_FILES {
                files::write(&source.path().join(name), code).unwrap();
            }
            install_file_reader(Some(source.path()), out.path()).unwrap()
        };
        assert_eq!(install_file_reader(None, out.path()).unwrap(), None);

        let first = install(b"one");
        let second = install(b"two");
        assert!(first.is_some() && first != second);
        assert_eq!(install_file_reader(None, out.path()).unwrap(), second);
        assert_eq!(files::walk(out.path()).unwrap().len(), READER_FILES.len());
    }
}
