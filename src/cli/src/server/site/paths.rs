//! Classifies request paths, which are still percent-encoded.

use crate::server::base_path::BasePath;

const CONTENT_HASH_DIGITS: usize = 16;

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

/// Returns whether the name of the file or of a parent folder has a content hash, as in `app-0123456789abcdef.js` or
/// `search-0123456789abcdef/search.js`.
pub(super) fn has_content_hash(path: &str) -> bool {
    let is_hash = |text: &str| text.len() == CONTENT_HASH_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    path.split('/').any(|segment| segment.split(['-', '_', '.']).skip(1).any(is_hash))
}
