//! Stage 4: rules about resolved pages and the course they form. A check reports problems, and changes nothing.

pub(crate) mod lesson;
pub(crate) mod links;
pub(crate) mod teaching;
pub(crate) mod unlisted_files;
pub(crate) mod unsupported_blocks;
