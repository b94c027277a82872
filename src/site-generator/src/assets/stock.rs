//! Reuses the stock site's code, fonts and icons for a host's course, so that hosts need no compiler.

use std::path::Path;

use crate::error::Error;
use crate::paths;
use crate::util::files;

/// Path prefixes of the files that describe the stock lessons, and of hidden files.
const UNSHARED_PREFIXES: [&str; 7] = [paths::EMBED, "social/", "search", "sitemap.xml", "robots.txt", "plate.png", "."];

/// Returns whether every course needs this file of the stock site. That includes the home page, which names the others.
pub fn is_shared_asset(path: &str) -> bool {
    if path.contains(".html") {
        return path == "index.html";
    }
    !UNSHARED_PREFIXES.iter().any(|prefix| path.starts_with(prefix))
}

/// Copies the [shared assets](is_shared_asset) of a built stock site to `out`.
pub fn copy_shared_assets(stock_site: &Path, out: &Path) -> Result<(), Error> {
    // Writing a file removes its compressed copies, but those sort after it and so are copied afterwards.
    for path in files::relative_paths(stock_site)? {
        if is_shared_asset(&path) {
            files::write(&out.join(&path), &files::read_bytes(&stock_site.join(&path))?)?;
        }
    }
    Ok(())
}

/// Replaces the stock course's name in the web app manifest.
pub(crate) fn set_web_app_name(out: &Path, name: &str) -> Result<(), Error> {
    const FILE: &str = "manifest.webmanifest";
    let path = out.join(FILE);
    let mut manifest: serde_json::Value =
        serde_json::from_str(&files::read_text(&path)?).map_err(|error| Error::Asset(format!("{FILE}: {error}")))?;
    manifest["name"] = name.into();
    manifest["short_name"] = name.into();
    files::write(&path, manifest.to_string().as_bytes())
}
