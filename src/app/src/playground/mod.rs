//! The playground: one lab whose scenario the reader edits through a sentence and a map. See `README.md` beside this file.

mod cast;
mod lists;
mod map;
#[cfg(feature = "csr")]
pub(crate) mod part;
mod places;
#[cfg(feature = "ssr")]
pub(crate) mod poster;
mod sentence;
#[cfg(feature = "csr")]
mod session;
mod shown;
#[cfg(test)]
mod tests;
