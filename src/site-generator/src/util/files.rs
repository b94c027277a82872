//! File operations whose errors name the path. Writes are atomic, and skipped if they would change nothing.

use std::fs::{self, File};
use std::hash::Hasher as _;
use std::io::{self, ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use crate::error::Error;

const DIGEST_DIGITS: usize = 16;

/// A generated file that is still in memory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TextFile {
    /// Relative to the site's root.
    pub(crate) path: String,
    pub(crate) content: String,
}

impl TextFile {
    /// Creates the `index.html` of a folder such as `glossary/`.
    pub(crate) fn page(folder: &str, html: String) -> Self {
        Self { path: format!("{folder}index.html"), content: html }
    }
}

pub(crate) fn read_text(path: &Path) -> Result<String, Error> {
    course::text_file::read(path).map_err(|problem| Error::Course(vec![problem]))
}

pub(crate) fn read_bytes(path: &Path) -> Result<Vec<u8>, Error> {
    fs::read(path).map_err(|source| Error::io(path, source))
}

/// Writes a file if it is new or has changed, and removes its stale compressed copies.
pub(crate) fn write(path: &Path, content: &[u8]) -> Result<(), Error> {
    update(path, content)?;
    Ok(())
}

/// Like [`write()`], but returns whether the file changed.
pub(crate) fn update(path: &Path, content: &[u8]) -> Result<bool, Error> {
    if has_content(path, content) {
        return Ok(false);
    }
    create_parent(path)?;
    remove_compressed_copies(path)?;
    write_atomically(path, content)?;
    Ok(true)
}

pub(crate) fn has_content(path: &Path, content: &[u8]) -> bool {
    fs::read(path).is_ok_and(|existing| existing == content)
}

/// Writes a temporary file and renames it, so that nobody ever sees half a file. The next write removes what a kill left.
pub fn write_atomically(path: &Path, content: &[u8]) -> Result<(), Error> {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let temporary = path.with_file_name(format!(".{name}.new"));
    let _ = fs::remove_file(&temporary);
    let result = stage(&temporary, path, content).and_then(|_| fs::rename(&temporary, path));
    result.map_err(|source| {
        let _ = fs::remove_file(&temporary);
        Error::io(path, source)
    })
}

/// Writes the file that is going to replace `path`, with the same permissions.
pub(crate) fn stage(temporary: &Path, path: &Path, content: &[u8]) -> io::Result<File> {
    let mut file = File::create_new(temporary)?;
    if let Ok(existing) = fs::metadata(path) {
        // Some file systems have no permissions.
        let _ = file.set_permissions(existing.permissions());
    }
    file.write_all(content)?;
    Ok(file)
}

pub(crate) fn create_parent(path: &Path) -> Result<(), Error> {
    let Some(folder) = path.parent() else { return Ok(()) };
    fs::create_dir_all(folder).map_err(|source| Error::io(folder, source))
}

/// Writes `STEM-DIGEST.EXTENSION` into `out`, and returns that name. Browsers can cache such a file forever.
pub(crate) fn write_hashed(out: &Path, stem: &str, extension: &str, content: &str) -> Result<String, Error> {
    let name = hashed_name(stem, extension, content.as_bytes());
    write(&out.join(&name), content.as_bytes())?;
    Ok(name)
}

/// Moves a file to `STEM-DIGEST.EXTENSION` in `out`, and returns that name.
pub(crate) fn rename_hashed(out: &Path, path: &Path, stem: &str, extension: &str) -> Result<String, Error> {
    let name = hashed_name(stem, extension, &read_bytes(path)?);
    let target = out.join(&name);
    if target != path {
        fs::rename(path, &target).map_err(|source| Error::io(path, source))?;
    }
    Ok(name)
}

fn hashed_name(stem: &str, extension: &str, content: &[u8]) -> String {
    format!("{stem}-{}.{extension}", digest(content))
}

/// Hashes content to sixteen hexadecimal digits. The hash is for cache keys, and is not cryptographic.
pub(crate) fn digest(content: &[u8]) -> String {
    let mut digest = sim::Digest::default();
    digest.write(content);
    format!("{:0DIGEST_DIGITS$x}", digest.finish())
}

/// Returns whether the text has the form of a [`digest`].
pub(crate) fn is_digest(text: &str) -> bool {
    text.len() == DIGEST_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Removes a file if it exists.
pub(crate) fn remove(path: &Path) -> Result<(), Error> {
    match fs::remove_file(path) {
        Err(source) if source.kind() != ErrorKind::NotFound => Err(Error::io(path, source)),
        _ => Ok(()),
    }
}

/// Removes a file and its compressed copies.
pub(crate) fn remove_with_copies(path: &Path) -> Result<(), Error> {
    remove_compressed_copies(path)?;
    remove(path)
}

pub(crate) fn remove_compressed_copies(path: &Path) -> Result<(), Error> {
    compressed_copies(path).iter().try_for_each(|copy| remove(copy))
}

pub(crate) fn remove_folder(path: &Path) -> Result<(), Error> {
    fs::remove_dir_all(path).map_err(|source| Error::io(path, source))
}

/// Returns the paths of a file's Brotli and gzip copies, whether or not they exist.
pub(crate) fn compressed_copies(path: &Path) -> [PathBuf; 2] {
    ["br", "gz"].map(|extension| path.with_added_extension(extension))
}

pub(crate) fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension().is_some_and(|actual| actual == extension)
}

/// Returns the files and folders directly inside a folder.
pub(crate) fn children(folder: &Path) -> Result<Vec<PathBuf>, Error> {
    let to_error = |source| Error::io(folder, source);
    let entries = fs::read_dir(folder).map_err(to_error)?;
    entries.map(|entry| Ok(entry.map_err(to_error)?.path())).collect()
}

/// Returns every file below a folder, sorted by path. Symbolic links are followed, and a broken one counts as a file.
pub(crate) fn walk(folder: &Path) -> Result<Vec<PathBuf>, Error> {
    let mut files = Vec::new();
    for path in children(folder)? {
        if path.is_dir() {
            files.extend(walk(&path)?);
        } else {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

/// Like [`walk`], but the paths are relative to the folder and have forward slashes.
pub(crate) fn relative_paths(folder: &Path) -> Result<Vec<String>, Error> {
    let to_relative = |path: &PathBuf| path.strip_prefix(folder).unwrap_or(path).to_string_lossy().replace('\\', "/");
    Ok(walk(folder)?.iter().map(to_relative).collect())
}
