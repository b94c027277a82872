//! Finds the Markdown files that a course could list as lessons.

use std::collections::VecDeque;
use std::path::Path;

use super::stock::list_dir;

const EXTENSIONS: [&str; 5] = ["md", "markdown", "mdown", "mkd", "mdx"];
/// Folders of dependencies and build output, whose Markdown isn't the author's.
const SKIPPED_FOLDERS: [&str; 4] = ["node_modules", "target", "vendor", "venv"];
/// Bounds the search, which may start in a home directory.
const FOLDERS_MAX: usize = 5_000;

/// Returns whether a file has one of Markdown's extensions, in upper or lower case.
pub fn is_markdown(path: impl AsRef<Path>) -> bool {
    let extension = path.as_ref().extension().unwrap_or_default();
    EXTENSIONS.iter().any(|known| extension.eq_ignore_ascii_case(known))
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
