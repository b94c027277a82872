//! The markup and helpers that several pages share.

pub(crate) mod branding;
pub(crate) mod context;
pub(crate) mod credit;
pub(crate) mod document;
pub(crate) mod format;
pub(crate) mod icons;
pub(crate) mod language;
pub(crate) mod navigation;
pub(crate) mod print_options;
pub(crate) mod progress;
pub(crate) mod render_cache;
pub(crate) mod report_link;
pub(crate) mod route_links;
pub(crate) mod text;
