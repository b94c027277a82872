//! The temporary folder in which a course's site is written. It starts with the stock site's code, fonts and icons.

use std::fs;
use std::path::{Path, PathBuf};

use site_generator::{AssetSource, BuildInputs, Config, Mode, SiteUrl, SiteWriter};
use tempfile::TempDir;

use crate::error::CliError;
use crate::stock;
use crate::stock::embedded::EmbeddedFiles;
use crate::stock::installed::InstalledSite;

/// The folder is deleted when this is dropped.
pub(super) struct Workspace(TempDir);

impl Workspace {
    /// Creates a workspace, and a writer that writes the course in `dir` into it.
    pub(super) fn create(dir: &Path, url: SiteUrl, mode: Mode) -> Result<(Self, SiteWriter), CliError> {
        stock::require_course(dir)?;
        let folder = tempfile::Builder::new().prefix("cutset-").tempdir().map_err(|error| {
            CliError(format!("can't create a temporary folder ({error}); set TMPDIR to a writable folder"))
        })?;
        let workspace = Self(folder);
        workspace.copy_assets()?;
        let writer = SiteWriter::new(Config {
            course_folder: dir.to_owned(),
            stock: stock::lessons(),
            style_folder: workspace.prepare_styles()?,
            out: workspace.site_folder(),
            url,
            asset_source: AssetSource::StockSite,
            mode,
            build_inputs: BuildInputs::default(),
        });
        Ok((workspace, writer))
    }

    pub(super) fn site_folder(&self) -> PathBuf {
        self.0.path().join("site")
    }

    fn copy_assets(&self) -> Result<(), CliError> {
        let site = self.site_folder();
        if let Some(embedded) = EmbeddedFiles::site() {
            let assets = embedded.files(site_generator::is_shared_asset);
            return assets.into_iter().try_for_each(|(path, bytes)| write_with_parents(&site.join(path), &bytes));
        }
        let installed = InstalledSite::locate();
        let stock_site = installed.built_dir().ok_or_else(|| {
            CliError(format!(
                "Your course needs the labs' code, which comes with the stock course. {}",
                installed.not_built_error()
            ))
        })?;
        site_generator::copy_shared_assets(stock_site, &site)?;
        Ok(())
    }

    /// Returns the folder of the stylesheets, after unpacking them if they are embedded in the program.
    fn prepare_styles(&self) -> Result<PathBuf, CliError> {
        let Some(sources) = EmbeddedFiles::sources() else { return Ok(stock::source_root().join("style")) };
        for (path, bytes) in sources.files(|path| path.starts_with("style/")) {
            write_with_parents(&self.0.path().join(path), &bytes)?;
        }
        Ok(self.0.path().join("style"))
    }
}

fn write_with_parents(path: &Path, bytes: &[u8]) -> Result<(), CliError> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|error| CliError::at(folder, &error))?;
    }
    fs::write(path, bytes).map_err(|error| CliError::at(path, &error))
}
