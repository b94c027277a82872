//! Parses TOML into specs, and reports every mistake in terms that an author understands.

mod errors;
mod recovery;

use serde::de::DeserializeOwned;

use crate::snippet::Snippet;

pub(super) use errors::{classify_message, enclosing_table};
pub(super) use recovery::{ERRORS_MAX, recover};

/// A spec, with the TOML that its spans refer to.
pub(crate) struct Parsed<'a, T> {
    pub(crate) toml: Snippet<'a>,
    pub(crate) spec: T,
}

pub(crate) fn parse<T: DeserializeOwned>(toml: Snippet<'_>) -> Option<Parsed<'_, T>> {
    parse_requiring(toml, &[])
}

/// Like [`parse`], but reports all missing `required_keys` at once. Serde would stop at the first.
pub(super) fn parse_requiring<'a, T: DeserializeOwned>(
    toml: Snippet<'a>,
    required_keys: &[&str],
) -> Option<Parsed<'a, T>> {
    if let Ok(spec) = toml::from_str(toml.text) {
        return Some(Parsed { toml, spec });
    }
    // Recovery runs only to report the mistakes.
    recover(toml, required_keys, &|text| toml::from_str::<T>(text).err());
    None
}
