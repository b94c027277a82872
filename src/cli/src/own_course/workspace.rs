//! The temporary folder in which a course's site is written. It starts with the stock site's code, fonts and icons.

use std::fs;
use std::path::{Path, PathBuf};

use tempfile::TempDir;

use crate::problem::Problem;
use crate::stock;
use crate::stock::embedded::Embedded;
use crate::stock::installed::InstalledCourse;
use site_generator::{CourseWriter, SiteUrl};

/// Removed when it is dropped.
pub(super) struct Workspace(TempDir);

impl Workspace {
    /// Returns a new workspace, with the writer of the site of the course in `dir`.
    pub(super) fn open(dir: &Path, url: SiteUrl) -> Result<(Self, CourseWriter), Problem> {
        stock::check_is_course(dir)?;
        let folder = tempfile::Builder::new().prefix("cutset-").tempdir().map_err(|error| {
            Problem(format!(
                "no temporary folder could be made ({error}); set TMPDIR to a folder that you can write to"
            ))
        })?;
        let workspace = Self(folder);
        workspace.copy_assets()?;
        let writer = CourseWriter::new(dir, stock::lessons(), &workspace.styles()?, &workspace.site(), url)?;
        Ok((workspace, writer))
    }

    /// The folder of the site.
    pub(super) fn site(&self) -> PathBuf {
        self.0.path().join("site")
    }

    fn copy_assets(&self) -> Result<(), Problem> {
        let site = self.site();
        if let Some(embedded) = Embedded::site() {
            let assets = embedded.files(site_generator::is_asset);
            return assets.into_iter().try_for_each(|(path, bytes)| write(&site.join(path), &bytes));
        }
        let installed = InstalledCourse::here();
        let built = installed.site().ok_or_else(|| {
            Problem(format!(
                "Your course needs the labs' code, which comes with the stock course. {}",
                installed.missing()
            ))
        })?;
        for path in site_generator::site_files(built)?.into_iter().filter(|path| site_generator::is_asset(path)) {
            let from = built.join(&path);
            write(&site.join(path), &fs::read(&from).map_err(|error| Problem::at(&from, &error))?)?;
        }
        Ok(())
    }

    /// Returns the folder of the stylesheets, after unpacking them if they are in the program.
    fn styles(&self) -> Result<PathBuf, Problem> {
        let Some(sources) = Embedded::sources() else { return Ok(stock::project().join("style")) };
        for (path, bytes) in sources.files(|path| path.starts_with("style/")) {
            write(&self.0.path().join(path), &bytes)?;
        }
        Ok(self.0.path().join("style"))
    }
}

/// Writes a file, and the folders above it.
pub(super) fn write(path: &Path, bytes: &[u8]) -> Result<(), Problem> {
    let folders = path.parent().map_or(Ok(()), fs::create_dir_all);
    folders.and_then(|()| fs::write(path, bytes)).map_err(|error| Problem::at(path, &error))
}
