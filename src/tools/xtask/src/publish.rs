//! Copies a site into a folder that is being served, so that no reader gets half a file or a page without its files.

use std::fs;
use std::path::Path;

use crate::problem::Problem;
use crate::snapshot::Snapshot;

/// Makes `to` a copy of `from`. Files that are the same keep their modification time.
pub(crate) fn mirror(from: &Path, to: &Path) -> Result<(), Problem> {
    overlay(from, to)?;
    for file in list(to).files().filter(|file| !from.join(file).exists()) {
        fs::remove_file(to.join(file)).map_err(Problem::at(file))?;
        // Only empty folders can be removed.
        let _ = file.ancestors().skip(1).try_for_each(|folder| fs::remove_dir(to.join(folder)));
    }
    Ok(())
}

/// Like [`mirror`], but keeps the files that only `to` has: pages that are still open may ask for them.
pub(crate) fn overlay(from: &Path, to: &Path) -> Result<(), Problem> {
    let all = list(from);
    let mut files: Vec<_> = all.files().collect();
    // Pages name the other files, and the service worker names the pages.
    files.sort_by_key(|file| (file.ends_with("sw.js"), file.to_string_lossy().contains(".html")));
    files.into_iter().try_for_each(|file| {
        let source = from.join(file);
        write(&to.join(file), &fs::read(&source).map_err(Problem::at(&source))?)
    })
}

/// Replaces a file atomically, unless it has this content already.
pub(crate) fn write(path: &Path, content: &[u8]) -> Result<(), Problem> {
    if fs::read(path).is_ok_and(|old| old == content) {
        return Ok(());
    }
    let hidden = path.with_file_name(format!(".{}", path.file_name().unwrap_or_default().display()));
    let folder = fs::create_dir_all(path.parent().unwrap_or(path));
    folder
        .and_then(|()| fs::write(&hidden, content))
        .and_then(|()| fs::rename(&hidden, path))
        .map_err(Problem::at(path))
}

/// Removes a folder, if it exists.
pub(crate) fn clear(folder: &Path) -> Result<(), Problem> {
    if folder.exists() { fs::remove_dir_all(folder).map_err(Problem::at(folder)) } else { Ok(()) }
}

fn list(folder: &Path) -> Snapshot {
    Snapshot::take(folder, &[""])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_overlay_keeps_old_files_and_a_mirror_removes_them() {
        let folder = tempfile::tempdir().unwrap();
        let [new, site] = ["new", "site"].map(|name| folder.path().join(name));
        for (root, file, text) in [
            (&new, "a/index.html", "new"),
            (&new, "same", "s"),
            (&new, ".well-known/x", "hidden"),
            (&site, "a/index.html", "old"),
            (&site, "same", "s"),
            (&site, "old/deep/x.js", "x"),
        ] {
            write(&root.join(file), text.as_bytes()).unwrap();
        }
        let before = list(&site);
        overlay(&new, &site).unwrap();
        assert!(before.changed(&list(&site)).all(|file| file != Path::new("same")));
        assert_eq!(fs::read_to_string(site.join("a/index.html")).unwrap(), "new");
        assert!(site.join("old/deep/x.js").exists());
        mirror(&new, &site).unwrap();
        assert!(list(&site).files().eq(list(&new).files()) && !site.join("old").exists());
    }
}
