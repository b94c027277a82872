//! The HTTP headers that a site should be served with. `cutset serve` sends them, and `_headers` asks other hosts to.

use crate::util::files;

/// Forbids inline scripts, inline styles and other origins. Compiling WASM needs `wasm-unsafe-eval`.
///
/// Pages repeat it in a `<meta>` tag, so that it applies on any host. `frame-ancestors` only works in a header.
pub(crate) const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
    style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; worker-src 'self'; \
    manifest-src 'self'; base-uri 'none'; form-action 'none'";

/// The names and values that every response has.
pub const COMMON: [(&str, &str); 3] = [
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "no-referrer"),
    ("permissions-policy", "camera=(), microphone=(), geolocation=()"),
];

pub fn content_security_policy(is_embeddable: bool) -> String {
    // Embeddable pages omit the directive, because even `frame-ancestors *` would block slides opened from disk.
    let framing = if is_embeddable { "" } else { "; frame-ancestors 'self'" };
    format!("{CONTENT_SECURITY_POLICY}{framing}")
}

/// A file with a content hash never changes. Browsers revalidate all others by their ETag.
pub fn cache_control(is_immutable: bool) -> &'static str {
    if is_immutable { "public, max-age=31536000, immutable" } else { "no-cache" }
}

/// Returns whether the name of the file or of a parent folder has a content hash, as in `app-0123456789abcdef.js` or
/// `search-0123456789abcdef/search.js`.
pub fn has_content_hash(path: &str) -> bool {
    path.split('/').any(|segment| segment.split(['-', '_', '.']).skip(1).any(files::is_digest))
}
