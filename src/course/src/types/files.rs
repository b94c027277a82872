//! The author's files that are published with the pages.

use std::sync::Arc;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use sha2::{Digest as _, Sha256};

const ESCAPED_IN_URLS: &AsciiSet = &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'_').remove(b'.');
const FOLDER_PREFIX: &str = "files/v-";
const DIGEST_DIGITS: usize = 16;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CourseFiles {
    /// The pages' pictures and attachments, each listed once.
    pub linked: Vec<Arc<PublishedFile>>,
    pub logo: Option<Arc<PublishedFile>>,
    pub stylesheet: Option<Arc<PublishedFile>>,
    /// The fonts, pictures and other stylesheets that the stylesheet loads.
    pub stylesheet_assets: Vec<Arc<PublishedFile>>,
}

impl CourseFiles {
    pub fn has_pictures(&self) -> bool {
        self.logo.is_some() || self.linked.iter().any(|file| file.dimensions.is_some())
    }
}

#[derive(Debug, PartialEq, Eq)]
pub struct PublishedFile {
    /// `files/v-DIGEST/NAME`. The digest is in the folder's name, so that a download keeps its own.
    pub path: String,
    pub content: Vec<u8>,
    /// `None` unless the file is a picture.
    pub dimensions: Option<Dimensions>,
}

/// A picture's size in CSS pixels. Neither side is zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dimensions {
    pub width: u32,
    pub height: u32,
}

impl Dimensions {
    pub(crate) fn rounded(width: f64, height: f64) -> Self {
        let round = |length: f64| (length.round() as u32).max(1);
        Self { width: round(width), height: round(height) }
    }
}

impl PublishedFile {
    pub fn new(name: &str, content: Vec<u8>, dimensions: Option<Dimensions>) -> Self {
        let digest = Sha256::new().chain_update(name).chain_update("/").chain_update(&content).finalize();
        let digits: String = digest[..DIGEST_DIGITS / 2].iter().map(|byte| format!("{byte:02x}")).collect();
        Self { path: format!("{FOLDER_PREFIX}{digits}/{name}"), content, dimensions }
    }

    pub fn is_svg(&self) -> bool {
        self.path.rsplit_once('.').is_some_and(|(_, extension)| extension.eq_ignore_ascii_case("svg"))
    }

    /// Returns the URL, relative to the site's root.
    pub fn url(&self) -> String {
        Self::url_for(&self.path)
    }

    pub fn url_for(path: &str) -> String {
        utf8_percent_encode(path, ESCAPED_IN_URLS).to_string()
    }

    /// Returns the digests of the published files that a page or a path mentions.
    pub fn digests_in(text: &str) -> impl Iterator<Item = &str> {
        let candidates = text.split(FOLDER_PREFIX).skip(1).filter_map(|rest| rest.get(..DIGEST_DIGITS));
        candidates.filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))
    }

    /// Returns whether a path within the site belongs to an author's file.
    pub fn owns_path(path: &str) -> bool {
        Self::digests_in(path).next().is_some()
    }
}
