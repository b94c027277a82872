//! Decides which optional steps run, and when. `README.md` shows the result as a table.

use super::config::{AssetSource, Config, Mode};
use crate::assets::css;
#[cfg(feature = "finish")]
use crate::postprocess::compression::Effort;

#[derive(Debug)]
pub(super) struct Steps {
    pub(super) css_naming: css::Naming,
    pub(super) indexing: Indexing,
    pub(super) has_link_previews: bool,
    pub(super) verification: Verification,
    #[cfg(feature = "finish")]
    pub(super) compression: Option<Effort>,
}

/// The time at which the search index is built.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Indexing {
    /// The site keeps the index that it has, if any.
    Never,
    /// The pages link to the index by its digest.
    BeforePages,
    /// The pages link to a fixed path, so they don't wait for the index.
    AfterPages,
    /// Like `AfterPages`, but the caller builds it, usually on another thread.
    ByCaller,
}

/// The time at which the pages' links and HTML are checked.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Verification {
    /// A mistake leaves the last good version in place, which matters if a room is using it.
    BeforeWriting,
    /// An edit shows up sooner.
    AfterWriting,
}

impl Steps {
    pub(super) fn new(config: &Config) -> Self {
        let is_release = config.mode == Mode::Release;
        let should_index = config.build_inputs.pagefind.is_some() || (is_release && cfg!(feature = "finish"));
        match config.asset_source {
            AssetSource::Trunk => Self {
                css_naming: css::Naming::Hashed,
                indexing: if should_index { Indexing::BeforePages } else { Indexing::Never },
                has_link_previews: true,
                verification: Verification::AfterWriting,
                #[cfg(feature = "finish")]
                compression: is_release.then_some(Effort::Best),
            },
            AssetSource::Project(_) => Self {
                css_naming: css::Naming::Fixed,
                indexing: if should_index { Indexing::AfterPages } else { Indexing::Never },
                has_link_previews: false,
                verification: Verification::AfterWriting,
                #[cfg(feature = "finish")]
                compression: None,
            },
            AssetSource::StockSite => Self {
                css_naming: css::Naming::Hashed,
                indexing: if is_release { Indexing::BeforePages } else { Indexing::ByCaller },
                has_link_previews: is_release && config.url.is_known(),
                verification: Verification::BeforeWriting,
                // Even a draft is compressed, because a host may serve it to a room over a slow network.
                #[cfg(feature = "finish")]
                compression: Some(if is_release { Effort::Fast } else { Effort::GzipOnly }),
            },
        }
    }
}
