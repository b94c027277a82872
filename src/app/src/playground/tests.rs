//! The playground without a page.
