//! Finds the Markdown files that a course could list as lessons.

use std::collections::VecDeque;
use std::path::Path;

use super::stock::list_dir;

/// Folders of dependencies and build output, whose Markdown isn't the author's.
const SKIPPED_FOLDERS: [&str; 4] = ["node_modules", "target", "vendor", "venv"];
/// Bounds the search, which may start in a home directory.
const FOLDERS_MAX: usize = 5_000;

/// Returns whether a file's name ends in `.md` or `.markdown`, in upper or lower case.
pub fn is_markdown(path: impl AsRef<Path>) -> bool {
    let extension = path.as_ref().extension().unwrap_or_default();
    extension.eq_ignore_ascii_case("md") || extension.eq_ignore_ascii_case("markdown")
}

/// Returns the Markdown files below `dir`, as relative paths with forward slashes, the shallowest first.
///
/// Skips hidden files, symbolic links and built sites.
pub fn find(dir: &Path) -> Vec<String> {
    let mut files = Vec::new();
    let mut prefixes = VecDeque::from([String::new()]);
    for _ in 0..FOLDERS_MAX {
        let Some(prefix) = prefixes.pop_front() else { break };
        let mut children = list_dir(&Path::new(".").join(dir).join(&prefix));
        if children.iter().any(|child| child.ends_with(".cutset-files")) {
            continue;
        }
        children.sort();
        for child in children.iter().filter(|child| !child.is_symlink()) {
            let name = child.file_name().and_then(|name| name.to_str());
            let Some(name) = name.filter(|name| !name.starts_with('.')) else { continue };
            if child.is_dir() && !SKIPPED_FOLDERS.contains(&name) {
                prefixes.push_back(format!("{prefix}{name}/"));
            } else if child.is_file() && is_markdown(name) {
                files.push(format!("{prefix}{name}"));
            }
        }
    }
    files
}

/// Returns whether a file is still inside `dir` once symbolic links are followed.
pub(crate) fn is_inside(dir: &Path, path: &str) -> bool {
    // An empty path means the current folder, but can't be canonicalized.
    let Ok(dir) = Path::new(".").join(dir).canonicalize() else { return false };
    dir.join(path).canonicalize().is_ok_and(|file| file.starts_with(dir))
}
