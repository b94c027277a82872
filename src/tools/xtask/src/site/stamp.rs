//! Decides whether a built site is still up to date.

use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};

use super::status;
use crate::error::{Error, Result};
use crate::project::Project;
use crate::snapshot::Snapshot;

/// The site's sources that need no compiler.
pub(crate) const CONTENT_PATHS: &[&str] = &["content", "style", "public"];
/// The site's other sources.
pub(crate) const CODE_PATHS: &[&str] =
    &["src", ".cargo", "Cargo.toml", "Cargo.lock", "rust-toolchain.toml", "Trunk.toml"];

/// A fingerprint of a build's inputs and output. Create it before the build and save it afterwards, so that an edit
/// during the build leaves it stale.
pub(crate) struct Stamp {
    file: PathBuf,
    output_dir: PathBuf,
    settings: String,
    sources: Snapshot,
}

impl Stamp {
    /// `settings` describes everything besides the sources that the output depends on.
    pub(crate) fn new(project: &Project, output_dir: &Path, settings: String) -> Self {
        Self {
            file: project.target_dir().join(output_dir.file_name().unwrap_or_default()).with_extension("stamp"),
            output_dir: output_dir.to_owned(),
            settings,
            sources: Snapshot::of_paths(&project.root, &[CONTENT_PATHS, CODE_PATHS].concat()),
        }
    }

    /// Returns whether the inputs and the output are the same as at the last [`Self::save`].
    pub(crate) fn is_up_to_date(&self) -> bool {
        fs::read_to_string(&self.file).is_ok_and(|saved| saved == self.fingerprint())
    }

    pub(crate) fn save(&self) -> Result<()> {
        fs::write(&self.file, self.fingerprint()).map_err(Error::io(&self.file))
    }

    fn fingerprint(&self) -> String {
        let mut output = Snapshot::of_dir(&self.output_dir);
        // A draft's status file changes even when its content doesn't.
        output.retain(|path| !path.to_string_lossy().ends_with(status::FILE_NAME));
        let mut hasher = DefaultHasher::new();
        (&self.settings, &self.sources, output).hash(&mut hasher);
        format!("{:016x}", hasher.finish())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_source_path_exists() {
        for path in [CONTENT_PATHS, CODE_PATHS].concat() {
            assert!(Project::current().path(path).exists(), "{path}");
        }
    }

    #[test]
    fn a_stamp_is_stale_after_any_change_to_sources_settings_or_output() {
        let temp_dir = tempfile::tempdir().unwrap();
        let project = Project { root: temp_dir.path().to_owned() };
        let append_to = |file: &str| {
            let path = project.path(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(&path, fs::read_to_string(&path).unwrap_or_default() + "x").unwrap();
        };
        let stamp = |settings: &str| Stamp {
            file: project.path("stamp"),
            ..Stamp::new(&project, &project.dist_dir(), settings.into())
        };

        assert!(!stamp("a").is_up_to_date());
        for file in ["content/a.md", "content/a.md", "src/ui/lib.rs", "Cargo.lock", "dist/index.html"] {
            stamp("a").save().unwrap();
            assert!(stamp("a").is_up_to_date());
            assert!(!stamp("b").is_up_to_date());
            append_to(file);
            assert!(!stamp("a").is_up_to_date(), "{file}");
        }

        let before_build = stamp("a");
        append_to("content/a.md");
        before_build.save().unwrap();
        assert!(!stamp("a").is_up_to_date(), "an edit during the build must leave the stamp stale");
    }
}
