//! The URL path that the site is served under (`--base`).

use std::fmt;
use std::str::FromStr;

/// A path that starts and ends with a slash, such as `/` or `/a/b/`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BasePath(String);

impl BasePath {
    pub(super) fn as_str(&self) -> &str {
        &self.0
    }

    pub(super) fn without_trailing_slash(&self) -> &str {
        self.0.trim_end_matches('/')
    }
}

impl FromStr for BasePath {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let is_url_safe = |c: char| c.is_ascii_alphanumeric() || "-._~".contains(c);
        let mut path = String::from("/");
        for segment in text.split('/').filter(|segment| !segment.is_empty()) {
            if segment.starts_with('.') || !segment.chars().all(is_url_safe) {
                return Err("expected a path of letters, digits and hyphens, such as /a/b/".into());
            }
            path.push_str(segment);
            path.push('/');
        }
        Ok(Self(path))
    }
}

impl fmt::Display for BasePath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_base_path_starts_and_ends_with_a_slash() {
        for (text, expected) in [("", "/"), ("/", "/"), ("a", "/a/"), ("/a/b", "/a/b/"), ("/a//b/", "/a/b/")] {
            assert_eq!(text.parse(), Ok(BasePath(expected.into())), "{text}");
        }
        for invalid in ["/a b/", "/../", "/a/{x}/", "/a?b"] {
            assert!(invalid.parse::<BasePath>().is_err(), "{invalid}");
        }
    }
}
