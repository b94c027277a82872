//! The stock site and its sources, compiled into the program by the feature `embed`, which `cargo xtask package` uses.
//!
//! Over plain HTTP, browsers accept nothing better than gzip, so code is stored gzipped and sent as it is. Pages
//! resemble each other, so they share one Brotli stream with the sources, at a fifth of the size. Each page is gzipped
//! when it is first requested.

mod backend;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{Read as _, Write as _};
use std::sync::{LazyLock, Mutex, OnceLock, PoisonError};

use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;

/// A tree of files inside the program.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EmbeddedFiles {
    /// Sorted by path.
    entries: &'static [Entry],
    /// The modification time of the newest file, in seconds since the Unix epoch.
    modified_s: u64,
}

// `build.rs` generates the statics `SITE` and `SOURCES`. Both are empty without the feature `embed`.
include!(concat!(env!("OUT_DIR"), "/site.rs"));

impl EmbeddedFiles {
    /// Returns the built stock site, if it is embedded.
    pub(crate) fn site() -> Option<Self> {
        (!SITE.entries.is_empty()).then_some(SITE)
    }

    /// Returns the folders `content` and `style`, if they are embedded.
    pub(crate) fn sources() -> Option<Self> {
        (!SOURCES.entries.is_empty()).then_some(SOURCES)
    }

    /// Returns the path and contents of each wanted file. A file that is stored gzipped also yields its `.gz` copy.
    pub(crate) fn files(self, is_wanted: impl Fn(&str) -> bool) -> Vec<(String, Cow<'static, [u8]>)> {
        let mut files = Vec::new();
        for entry in self.entries.iter().filter(|entry| is_wanted(entry.path)) {
            files.push((entry.path.to_owned(), entry.contents()));
            if let Storage::Gzip(bytes) = entry.storage {
                files.push((format!("{}.gz", entry.path), bytes.into()));
            }
        }
        files
    }

    pub(crate) fn has_file(&self, path: &str) -> bool {
        self.entry(path).is_some()
    }

    fn has_dir(&self, path: &str) -> bool {
        let prefix = if path.is_empty() { String::new() } else { format!("{path}/") };
        let index = self.entries.partition_point(|entry| entry.path < prefix.as_str());
        self.entries.get(index).is_some_and(|entry| entry.path.starts_with(&prefix))
    }

    fn entry(&self, path: &str) -> Option<&'static Entry> {
        let index = self.entries.binary_search_by(|entry| entry.path.cmp(path)).ok()?;
        self.entries.get(index)
    }
}

#[derive(Clone, Copy, Debug)]
struct Entry {
    /// Relative, with forward slashes.
    path: &'static str,
    storage: Storage,
    /// The uncompressed length in bytes.
    len: usize,
}

#[derive(Clone, Copy, Debug)]
#[cfg_attr(not(feature = "embed"), allow(dead_code, reason = "without `embed`, only tests create entries"))]
enum Storage {
    Plain(&'static [u8]),
    Gzip(&'static [u8]),
    /// A slice of [`TEXTS`]. `has_gzip` is true if the built site had a `.gz` copy of the file.
    Text {
        start: usize,
        has_gzip: bool,
    },
}

/// All pages and sources, concatenated. They are decompressed on first use.
static TEXTS: LazyLock<Vec<u8>> = LazyLock::new(|| {
    #[cfg(feature = "embed")]
    {
        let mut compressed = include_bytes!(concat!(env!("OUT_DIR"), "/texts.br")).as_slice();
        let mut texts = Vec::new();
        brotli::BrotliDecompress(&mut compressed, &mut texts).expect("build.rs wrote valid Brotli");
        texts
    }
    #[cfg(not(feature = "embed"))]
    Vec::new()
});

impl Entry {
    fn contents(&self) -> Cow<'static, [u8]> {
        match self.storage {
            Storage::Plain(bytes) => bytes.into(),
            Storage::Text { start, .. } => TEXTS[start..start + self.len].into(),
            Storage::Gzip(compressed) => {
                let mut bytes = Vec::new();
                GzDecoder::new(compressed).read_to_end(&mut bytes).expect("the site's build wrote valid gzip");
                bytes.into()
            }
        }
    }

    fn gzip_copy(&self) -> Option<&'static [u8]> {
        match self.storage {
            Storage::Gzip(bytes) => Some(bytes),
            Storage::Text { has_gzip: true, .. } => {
                Some(gzip_cache_slot(self.path).get_or_init(|| gzip(&self.contents())))
            }
            Storage::Text { has_gzip: false, .. } | Storage::Plain(_) => None,
        }
    }
}

/// Returns the slot for a page's gzipped copy, which lives as long as the program.
///
/// Each page has its own `OnceLock`, so compressing one page doesn't block requests for the others.
fn gzip_cache_slot(path: &'static str) -> &'static OnceLock<Vec<u8>> {
    static SLOTS: Mutex<BTreeMap<&str, &OnceLock<Vec<u8>>>> = Mutex::new(BTreeMap::new());
    let mut slots = SLOTS.lock().unwrap_or_else(PoisonError::into_inner);
    slots.entry(path).or_insert_with(|| Box::leak(Box::default()))
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("writing to a Vec can't fail")
}
