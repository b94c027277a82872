//! Classifies request paths, which are still percent-encoded.

use crate::server::base_path::BasePath;

/// Returns whether a segment starts with a dot, in any encoding, or contains a NUL byte.
///
/// No page links to such a file. `ServeDir` would answer a HEAD request for a path with NUL with a server error.
pub(super) fn is_hidden(path: &str) -> bool {
    let path = path.to_ascii_lowercase().replace("%2f", "/");
    path.split('/').any(|segment| segment.starts_with('.') || segment.starts_with("%2e") || segment.contains("%00"))
}

/// Returns whether the path is under `embed/`, whose pages any site may show in a frame.
///
/// Those pages have plain names. A path with an escape or a dot segment might lead out of the folder, so it doesn't
/// count.
pub(super) fn is_embeddable(path: &str, base: &BasePath) -> bool {
    let inside_embed = path.strip_prefix(base.as_str()).and_then(|rest| rest.strip_prefix("embed/"));
    inside_embed.is_some_and(|rest| !rest.contains(['%', '\\'])) && !is_hidden(path)
}
