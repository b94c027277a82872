//! The progress messages that `serve` prints. They are constants because the benchmarks wait for them.

use std::time::Instant;

use crate::timing::format_duration;

pub(crate) const TEXT_READY: &str = "The text is ready";
pub(crate) const LABS_READY: &str = "The labs are live";
pub(crate) const DRAFT_READY: &str = "The draft is complete";
pub(crate) const SITE_READY: &str = "The site is finished";
pub(crate) const FAILED: &str = "The build failed";

pub(crate) const WATCHING: &str = "Watching for changes";
pub(crate) const PAGE_UPDATED: &str = "The page is up to date";
pub(crate) const ALL_UPDATED: &str = "Everything else is up to date";

pub(super) fn report(milestone: &str, started: Instant) {
    println!("{milestone} after {}", format_duration(started.elapsed()));
}
