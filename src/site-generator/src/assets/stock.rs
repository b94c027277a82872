//! Reuses the stock site's code, fonts and icons for a host's course, so that hosts need no compiler.

use std::path::Path;

use course::Course;

use super::hashed_folder;
use crate::error::Error;
use crate::paths;
use crate::util::files;

/// Path prefixes of the files that describe the stock lessons, and of hidden files.
const UNSHARED_PREFIXES: [&str; 7] =
    [paths::EMBED, "social/", "search/", "sitemap.xml", "robots.txt", "plate.png", "."];

/// Returns whether every course needs this file of the stock site. That includes the home page, which names the others.
pub fn is_shared_asset(path: &str) -> bool {
    if path.contains(".html") {
        return path == "index.html";
    }
    let is_search_index = path.split_once('/').is_some_and(|(folder, _)| hashed_folder::has_stem(folder, "search"));
    !is_search_index && !UNSHARED_PREFIXES.iter().any(|prefix| path.starts_with(prefix))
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

/// Replaces the stock course's name in its web app manifest, and its icons if the course has a logo.
pub(crate) fn rebrand_manifest(stock_manifest: &str, course: &Course) -> Result<String, Error> {
    let mut manifest: serde_json::Value =
        serde_json::from_str(stock_manifest).map_err(|error| Error::Asset(format!("the web app manifest: {error}")))?;
    manifest["name"] = course.title.as_str().into();
    manifest["short_name"] = course.title.as_str().into();
    if let Some(language) = &course.authorship.language {
        manifest["lang"] = language.tag.as_str().into();
        manifest["dir"] = language.direction().into();
    }
    if let Some(logo) = &course.files.logo {
        let sizes = match logo.dimensions {
            Some(size) if !logo.is_svg() => format!("{}x{}", size.width, size.height),
            _ => "any".to_owned(),
        };
        manifest["icons"] = serde_json::json!([{ "src": logo.url(), "sizes": sizes }]);
    }
    Ok(manifest.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_search_index_is_not_shared_but_similar_names_are() {
        assert!(!is_shared_asset("search/pagefind.js"));
        assert!(!is_shared_asset("search-0123456789abcdef/pagefind.js"));
        assert!(is_shared_asset("search-icons/lens.svg"));
    }
}
