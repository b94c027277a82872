//! Resolves a link the way a browser and a static file server would.

use crate::paths;
use crate::urls::SiteUrl;

pub(super) enum LinkTarget<'a> {
    /// A file within the site, and an element's id, which may be empty.
    File { path: String, id: &'a str },
    /// Another site, or another scheme such as `mailto:`.
    External,
    /// A path that starts with a slash, which only the 404 page may use.
    AbsolutePath,
    /// A path with too many `..` segments.
    AboveRoot,
}

pub(super) fn resolve<'a>(page_path: &str, link: &'a str, url: &SiteUrl) -> LinkTarget<'a> {
    let has_scheme =
        link.split_once(':').is_some_and(|(scheme, _)| scheme.bytes().all(|byte| byte.is_ascii_alphanumeric()));
    if has_scheme || link.starts_with("//") {
        return LinkTarget::External;
    }

    let (path_and_query, fragment) = link.split_once('#').unwrap_or((link, ""));
    let (path, _query) = path_and_query.split_once('?').unwrap_or((path_and_query, ""));
    let id = element_id(fragment);
    let resolved = if path.is_empty() {
        Some(page_path.to_owned())
    } else if page_path == paths::NOT_FOUND
        && let Some(relative) = path.strip_prefix(url.base_path())
    {
        resolve_relative(page_path, relative)
    } else if path.starts_with('/') {
        return LinkTarget::AbsolutePath;
    } else {
        resolve_relative(page_path, path)
    };
    resolved.map_or(LinkTarget::AboveRoot, |path| LinkTarget::File { path, id })
}

/// A share link's fragment, `lab=ID&run=…`, points to the lab. Any other fragment is itself an id.
fn element_id(fragment: &str) -> &str {
    match fragment.strip_prefix("lab=") {
        Some(parameters) => parameters.split('&').next().unwrap_or(parameters),
        None => fragment,
    }
}

/// Returns the file that a relative path points to, or `None` if it leaves the site.
fn resolve_relative(page_path: &str, relative: &str) -> Option<String> {
    let mut segments: Vec<&str> = page_path.split('/').collect();
    segments.pop();
    for segment in relative.split('/') {
        match segment {
            "." => {}
            ".." => {
                segments.pop()?;
            }
            name => segments.push(name),
        }
    }
    let mut path = segments.join("/");
    if path.is_empty() || path.ends_with('/') {
        path.push_str("index.html");
    } else if relative.ends_with('.') {
        path.push_str("/index.html");
    }
    Some(path)
}
