//! Detects changed files by their modification time and size.

use std::collections::BTreeMap;
use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::problem::Problem;
use crate::project::Project;

/// The sources that need no compiler.
pub(crate) const TEXT: [&str; 3] = ["content", "style", "public"];
/// The other sources of the site.
pub(crate) const CODE: [&str; 6] = ["src", ".cargo", "Cargo.toml", "Cargo.lock", "rust-toolchain.toml", "Trunk.toml"];

/// The state of some files, by their paths from a root.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Snapshot(BTreeMap<PathBuf, (SystemTime, u64)>);

impl Snapshot {
    pub(crate) fn take(root: &Path, paths: &[impl AsRef<Path>]) -> Self {
        let mut snapshot = Self::default();
        for path in paths {
            snapshot.add(root, path.as_ref());
        }
        snapshot
    }

    fn add(&mut self, root: &Path, path: &Path) {
        // A file can go at any moment: then it is not there.
        let Ok(meta) = fs::metadata(root.join(path)) else { return };
        if meta.is_file() {
            self.0.insert(path.to_owned(), (meta.modified().unwrap_or(SystemTime::UNIX_EPOCH), meta.len()));
            return;
        }
        for entry in fs::read_dir(root.join(path)).into_iter().flatten().flatten() {
            self.add(root, &path.join(entry.file_name()));
        }
    }

    pub(crate) fn files(&self) -> impl Iterator<Item = &Path> {
        self.0.keys().map(PathBuf::as_path)
    }

    /// Returns the files that are in only one of the two, or differ.
    pub(crate) fn changed<'a>(&'a self, later: &'a Self) -> impl Iterator<Item = &'a Path> {
        let gone = self.0.keys().filter(|path| !later.0.contains_key(*path));
        let new = later.0.iter().filter(|(path, state)| self.0.get(*path) != Some(state)).map(|(path, _)| path);
        gone.chain(new).map(PathBuf::as_path)
    }
}

/// Records that a folder was built from the sources as they were when this was created.
pub(crate) struct Stamp {
    file: PathBuf,
    output: PathBuf,
    inputs: (String, [Snapshot; 2]),
}

impl Stamp {
    /// `settings` is everything besides the sources that the output depends on.
    pub(crate) fn new(project: &Project, output: PathBuf, settings: String) -> Self {
        let file = project.target().join(output.file_name().unwrap_or_default()).with_extension("stamp");
        Self { file, output, inputs: (settings, [&TEXT[..], &CODE].map(|paths| Snapshot::take(&project.root, paths))) }
    }

    /// Whether neither the inputs nor the output have changed since [`Self::save`].
    pub(crate) fn is_current(&self) -> bool {
        fs::read_to_string(&self.file).is_ok_and(|saved| saved == self.digest())
    }

    pub(crate) fn save(&self) -> Result<(), Problem> {
        fs::write(&self.file, self.digest()).map_err(Problem::at(&self.file))
    }

    fn digest(&self) -> String {
        let mut output = Snapshot::take(&self.output, &[""]);
        // A draft's status changes while its content does not.
        output.0.retain(|path, _| !path.to_string_lossy().ends_with(crate::status::FILE));
        let mut hasher = DefaultHasher::new();
        (&self.inputs, output).hash(&mut hasher);
        format!("{:016x}", hasher.finish())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn snapshot(files: &[(&str, u64)]) -> Snapshot {
        Snapshot(files.iter().map(|(path, len)| (PathBuf::from(path), (SystemTime::UNIX_EPOCH, *len))).collect())
    }

    #[test]
    fn new_changed_and_deleted_files_are_found() {
        let before = snapshot(&[("same", 1), ("grown", 1), ("gone", 1)]);
        let after = snapshot(&[("same", 1), ("grown", 2), ("new", 1)]);
        let changed: Vec<_> = before.changed(&after).collect();
        assert_eq!(changed, ["gone", "grown", "new"].map(Path::new));
    }

    #[test]
    fn a_stamp_is_stale_after_any_change_of_sources_settings_or_output() {
        let folder = tempfile::tempdir().unwrap();
        let project = Project { root: folder.path().to_owned() };
        let grow = |file: &str| {
            let path = project.at(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(&path, fs::read_to_string(&path).unwrap_or_default() + "x").unwrap();
        };
        let stamp = |url: &str| Stamp { file: project.at("stamp"), ..Stamp::new(&project, project.dist(), url.into()) };
        assert!(!stamp("a").is_current());
        for file in ["content/a.md", "content/a.md", "src/ui/lib.rs", "Cargo.lock", "dist/index.html"] {
            stamp("a").save().unwrap();
            assert!(stamp("a").is_current() && !stamp("b").is_current());
            grow(file);
            assert!(!stamp("a").is_current(), "{file}");
        }
        let building = stamp("a");
        grow("content/a.md");
        building.save().unwrap();
        assert!(!stamp("a").is_current(), "an edit during the build is not in its output");
    }
}
