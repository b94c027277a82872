//! Writes the settings that GitHub Pages, Netlify and Cloudflare Pages read from the site itself.
//!
//! In `_headers`, no two rules set the same header for a file: Cloudflare would join their values, and its syntax for
//! removing one isn't Netlify's. So each file or folder at the top of the site gets its own rule.

use std::collections::BTreeMap;
use std::path::Path;

use crate::error::Error;
use crate::util::files;
use crate::{headers, paths};

/// Cloudflare's limit. It also allows only one `*` in a rule, and 2,000 characters in a line.
const RULES_MAX: usize = 100;

pub(crate) fn write_settings(out: &Path) -> Result<(), Error> {
    files::write(&out.join(paths::HEADERS), render_headers(&files::relative_paths(out)?).as_bytes())?;
    files::write(&out.join(paths::NO_JEKYLL), b"")
}

fn render_headers(site_files: &[String]) -> String {
    let mut is_immutable_by_pattern = BTreeMap::from([("/".to_owned(), false)]);
    for path in site_files {
        if let Some(pattern) = pattern_for(path) {
            *is_immutable_by_pattern.entry(pattern).or_insert(true) &= headers::has_content_hash(path);
        }
    }
    // With dozens of parts, some rules have to go. Scripts and styles lose theirs first, which only costs caching.
    let mut rules = Vec::from_iter(is_immutable_by_pattern);
    rules.sort_by_key(|(pattern, _)| pattern.contains('.') && !pattern.ends_with(".html"));
    rules.truncate(RULES_MAX - 1);

    let mut text = String::from("# For Netlify and Cloudflare Pages. Each build writes this file again.\n/*\n");
    for (name, value) in headers::COMMON {
        text += &format!("  {name}: {value}\n");
    }
    for (pattern, is_immutable) in rules {
        let policy = headers::content_security_policy(pattern[1..].starts_with(paths::EMBED));
        let cache_control = headers::cache_control(is_immutable);
        text += &format!("{pattern}\n  content-security-policy: {policy}\n  cache-control: {cache_control}\n");
    }
    text
}

/// Returns the URL pattern that covers a file, or `None` if browsers never request the file.
fn pattern_for(path: &str) -> Option<String> {
    match path.split_once('/') {
        _ if path.starts_with('.') || path == paths::HEADERS => None,
        Some((folder, _)) => Some(format!("/{folder}/*")),
        None if path.ends_with(".br") || path.ends_with(".gz") => None,
        // The app has dozens of chunks.
        None if path.starts_with("part-") && path.ends_with(".wasm") => Some("/part-*.wasm".to_owned()),
        None => Some(format!("/{path}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a header's value from every rule that matches the URL.
    fn values<'a>(text: &'a str, url: &str, name: &str) -> Vec<&'a str> {
        let mut is_match = false;
        let mut values = Vec::new();
        for line in text.lines() {
            if line.starts_with('/') {
                is_match = line
                    .split_once('*')
                    .map_or(line == url, |(start, end)| url.starts_with(start) && url.ends_with(end));
            } else if is_match {
                values.extend(line.strip_prefix(&format!("  {name}: ")));
            }
        }
        values
    }

    #[test]
    fn each_file_gets_each_header_once() {
        let cases = [
            // The path, whether other sites may frame it, and whether it is immutable.
            ("index.html", false, false),
            ("sw.js", false, false),
            ("part-one/a/index.html", false, false),
            ("part-zone-0123456789abcdef.wasm", false, true),
            ("embed/2/a/lab/index.html", true, false),
            ("embed-0123456789abcdef/frame.js", false, true),
            ("social/a-0123456789abcdef.png", false, true),
        ];
        let mut site_files = cases.map(|(path, ..)| path.to_owned()).to_vec();
        site_files.extend((0..200).map(|number| format!("part-{number}-0123456789abcdef.wasm")));
        let text = render_headers(&site_files);
        for (path, is_embeddable, is_immutable) in cases {
            let values = |name| values(&text, &format!("/{}", path.trim_end_matches("index.html")), name);
            assert_eq!(values("content-security-policy"), [headers::content_security_policy(is_embeddable)], "{path}");
            assert_eq!(values("cache-control"), [headers::cache_control(is_immutable)], "{path}");
            assert_eq!(values("x-content-type-options"), ["nosniff"], "{path}");
        }
    }

    #[test]
    fn a_course_with_many_parts_stays_within_cloudflares_limits() {
        let site_files = (0..80).flat_map(|number| [format!("a{number}.js"), format!("p{number}/a/index.html")]);
        let text = render_headers(&Vec::from_iter(site_files));
        assert_eq!(text.lines().filter(|line| line.starts_with('/')).count(), 100);
        assert!(text.lines().all(|line| line.len() <= 2_000 && line.matches('*').count() <= 1));
        assert_eq!(text.matches("\n/p").count(), 80);
    }
}
