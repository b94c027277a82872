//! The inputs of a page.

use course::Course;

use super::address::{Links, SiteUrl};
use super::memo::Memo;
use super::shell::Shell;

/// The site that a page belongs to, and the page's own address.
pub(super) struct Context<'a> {
    pub(super) course: &'a Course,
    pub(super) shell: &'a Shell,
    pub(super) url: &'a SiteUrl,
    pub(super) memo: &'a Memo,
    /// How the page writes addresses.
    pub(super) links: Links,
    /// Its path within the site, such as `agreement/electing-a-leader/`.
    pub(super) path: String,
}

impl Context<'_> {
    /// Whether the course goes by our name, and so shows our wordmark and our licence.
    pub(super) fn is_cutset(&self) -> bool {
        self.course.title == "Cutset"
    }
}
