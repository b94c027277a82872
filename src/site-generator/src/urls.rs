//! The site's absolute URL, and relative links between its pages.

use std::str::FromStr;

/// The URL at which a site is published. It always ends in a slash: `https://example.org/cutset/`.
///
/// The default is an unknown URL. Such a site leaves out everything that needs an absolute one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SiteUrl(Option<String>);

impl SiteUrl {
    pub(crate) fn is_known(&self) -> bool {
        self.0.is_some()
    }

    /// Returns the URL's path, with a slash at each end: `/cutset/`. An unknown URL is assumed to be a server's root.
    pub(crate) fn base_path(&self) -> &str {
        let Some(url) = &self.0 else { return "/" };
        let (_scheme, rest) = url.split_once("://").expect("parsing checked the scheme");
        let path_start = rest.find('/').expect("parsing added a trailing slash");
        &rest[path_start..]
    }

    /// Returns the absolute URL of a path within the site, if the site's URL is known.
    pub(crate) fn join(&self, path: &str) -> Option<String> {
        self.0.as_ref().map(|url| format!("{url}{path}"))
    }
}

impl FromStr for SiteUrl {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
        match rest {
            Some(rest) if !rest.is_empty() && !rest.starts_with('/') && !rest.contains(['?', '#', ' ', '"', '<']) => {
                Ok(Self(Some(format!("{}/", text.trim_end_matches('/')))))
            }
            _ => Err("expected the full URL of the published site, such as https://example.org/cutset/".into()),
        }
    }
}

/// Builds the links of one page. It holds the prefix that leads from that page to the site's root.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Links(String);

impl Links {
    /// Creates links relative to a page, such as `agreement/electing-a-leader/`.
    pub(crate) fn from_page(path: &str) -> Self {
        Self("../".repeat(path.matches('/').count()))
    }

    /// Creates links that start with a slash, for a page that can be served at any URL, such as the 404 page.
    pub(crate) fn root_relative(url: &SiteUrl) -> Self {
        Self(url.base_path().to_owned())
    }

    /// Returns the `href` for a path within the site.
    pub(crate) fn to(&self, path: &str) -> String {
        match (self.0.as_str(), path) {
            ("", "") => "./".into(),
            (root, path) if root.is_empty() && path.starts_with('#') => format!("./{path}"),
            (root, path) => format!("{root}{path}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_relative_to_their_page() {
        let cases = [
            ("", "a/", "a/"),
            ("", "", "./"),
            ("a/", "", "../"),
            ("a/", "b/", "../b/"),
            ("a/b/", "style.css", "../../style.css"),
            ("a/", "#contents", "../#contents"),
        ];
        for (page, target, href) in cases {
            assert_eq!(Links::from_page(page).to(target), href, "from {page:?} to {target:?}");
        }
    }

    #[test]
    fn a_site_url_is_absolute_and_its_base_path_ends_in_a_slash() {
        for (url, base) in [("http://127.0.0.1:8080", "/"), ("https://x.org/a/b", "/a/b/"), ("https://x.org/a/", "/a/")]
        {
            assert_eq!(url.parse::<SiteUrl>().unwrap().base_path(), base);
        }
        for invalid in ["", "/a/", "x.org", "https://", "https:///a", "ftp://x.org/"] {
            assert!(invalid.parse::<SiteUrl>().is_err(), "{invalid:?}");
        }
    }
}
