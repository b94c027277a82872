//! Folders named `STEM-DIGEST` after everything in them.
//!
//! The files inside keep their plain names, so modules can import each other and browsers can still cache them forever.

use std::path::Path;

use crate::error::Error;
use crate::util::files;

/// Writes a folder from pairs of file name and content, and removes its older versions. Returns the folder's name.
pub(crate) fn write(out: &Path, stem: &str, entries: &[(&str, impl AsRef<[u8]>)]) -> Result<String, Error> {
    let digests: Vec<_> = entries.iter().map(|(name, content)| (name, files::digest(content.as_ref()))).collect();
    let folder = format!("{stem}-{}", files::digest(format!("{digests:?}").as_bytes()));
    for existing in find_all(out, stem)? {
        if existing != folder {
            files::remove_folder(&out.join(existing))?;
        }
    }
    for (name, content) in entries {
        files::write(&out.join(&folder).join(name), content.as_ref())?;
    }
    Ok(folder)
}

/// Returns the names of the existing folders with this stem.
pub(crate) fn find_all(out: &Path, stem: &str) -> Result<Vec<String>, Error> {
    let mut folders = Vec::new();
    for path in files::children(out)? {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if has_stem(&name, stem) && path.is_dir() {
            folders.push(name.into_owned());
        }
    }
    Ok(folders)
}

/// Returns whether a folder's name is `STEM-DIGEST`.
///
/// A prefix is not enough: a course's part may be called `embed-systems`.
pub(crate) fn has_stem(folder: &str, stem: &str) -> bool {
    folder.rsplit_once('-').is_some_and(|(actual_stem, suffix)| actual_stem == stem && files::is_digest(suffix))
}
