//! Writes and reads a site's zip.

use std::ffi::OsStr;
use std::fs::File;
use std::io::{self, Read as _};
use std::path::Path;

use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipArchive, ZipWriter};

use crate::Result;
use crate::files::{self, Files};

/// The directory in the zip that holds the site.
pub(crate) const SITE_DIR: &str = "cutset";
/// A file of the site that is also copied to the top of the zip, where hosts see it first.
pub(crate) const HOSTING_GUIDE: &str = "hosting/README.txt";

pub(crate) fn write(site_dir: &Path, zip_path: &Path) -> Result<()> {
    let mut zip = ZipWriter::new(File::create(zip_path)?);
    add_file(&mut zip, "README.txt", &site_dir.join(HOSTING_GUIDE))?;
    for path in files::list(site_dir)? {
        add_file(&mut zip, &format!("{SITE_DIR}/{path}"), &site_dir.join(&path))?;
    }
    zip.finish()?;
    Ok(())
}

fn add_file(zip: &mut ZipWriter<File>, name: &str, source: &Path) -> Result<()> {
    let is_compressed = matches!(source.extension().and_then(OsStr::to_str), Some("br" | "gz" | "png" | "woff2"));
    let method = if is_compressed { CompressionMethod::Stored } else { CompressionMethod::Deflated };
    // The default timestamp is the current time, so `If-Modified-Since` requests notice a new release.
    zip.start_file(name, SimpleFileOptions::default().compression_method(method).unix_permissions(0o644))?;
    io::copy(&mut File::open(source)?, zip)?;
    Ok(())
}

/// Returns the site's files, with paths relative to [`SITE_DIR`].
pub(crate) fn read(zip_path: &Path) -> Result<Files> {
    let mut zip = ZipArchive::new(File::open(zip_path)?)?;
    let mut files = Files::new();
    for index in 0..zip.len() {
        let mut entry = zip.by_index(index)?;
        let name = entry.name()?.into_owned();
        if let Some((SITE_DIR, path)) = name.split_once('/')
            && is_safe_file_path(path)
        {
            let mut content = Vec::new();
            entry.read_to_end(&mut content)?;
            files.insert(path.to_owned(), content);
        }
    }
    Ok(files)
}

/// Rejects directories, and paths that could escape from the site's directory.
fn is_safe_file_path(path: &str) -> bool {
    path.split('/').all(|segment| !segment.is_empty() && segment != ".." && !segment.contains(['\\', ':']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_zip_has_the_site_in_one_directory_and_the_guide_at_the_top() {
        let site = files::temp_dir_with(&[
            ("index.html", "home"),
            ("a/b/index.html", "deep"),
            (HOSTING_GUIDE, "guide"),
            (".stage", "hidden"),
        ]);
        let out_dir = tempfile::tempdir().unwrap();
        let zip_path = out_dir.path().join("site.zip");
        write(site.path(), &zip_path).unwrap();

        let mut zip = ZipArchive::new(File::open(&zip_path).unwrap()).unwrap();
        let mut names: Vec<String> = zip.file_names().map(|name| name.unwrap().into_owned()).collect();
        names.sort();
        assert_eq!(names, ["README.txt", "cutset/a/b/index.html", "cutset/hosting/README.txt", "cutset/index.html"]);
        assert_eq!(io::read_to_string(zip.by_name("cutset/a/b/index.html").unwrap()).unwrap(), "deep");
        assert!(zip.by_name("README.txt").unwrap().last_modified().unwrap().year() > 2020, "files need a real date");
    }
}
