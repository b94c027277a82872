//! Writes Brotli and gzip copies next to the site's files, for servers to send instead.

use std::io::Write as _;
use std::path::Path;

use brotli::enc::BrotliEncoderParams;
use brotli::enc::backward_references::BrotliEncoderMode;
use compress::brotli;
use flate2::Compression;

use crate::error::Error;
use crate::paths;
use crate::util::disk_cache::{CacheKey, DiskCache};
use crate::util::{files, parallel};

/// All other files, such as fonts and images, are already compressed.
const COMPRESSIBLE_EXTENSIONS: [&str; 9] = ["html", "css", "js", "wasm", "svg", "txt", "xml", "json", "webmanifest"];

/// Compressing a smaller file would not save a packet.
const MIN_FILE_BYTES: usize = 256;

/// Below this quality, Brotli only has fixed context maps, which are made for text.
const MIN_CONTEXT_MODELLING_QUALITY: i32 = 10;

/// A block of this size holds the whole main module, which then compresses a little better.
const WASM_BLOCK_BITS: i32 = 19;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effort {
    /// Takes minutes. For the stock site.
    Best,
    /// Takes seconds, and the copies are about 10% larger.
    Fast,
    /// For `cutset serve`: over plain HTTP, browsers don't accept Brotli.
    GzipOnly,
}

/// Chooses Brotli's quality. The highest is slow, so it is reserved for files that readers wait for.
const fn brotli_quality(effort: Effort, is_frame: bool, len: usize) -> i32 {
    match (effort, is_frame, len) {
        // There are many frames, and each is small compared with the code it fetches.
        (_, true, _) => 6,
        // The whole course on one page, and the reader of scenario files.
        (Effort::Best, _, 2_000_000..) => 10,
        (Effort::Best, _, _) => 11,
        _ => 9,
    }
}

/// Writes the compressed copies that don't exist yet.
pub(crate) fn compress_site(folder: &Path, effort: Effort, cache: &DiskCache) -> Result<(), Error> {
    let frames_folder = folder.join(paths::EMBED);
    // Another thread writes a draft's search, so copies of it could be stale.
    let draft_search_folder = folder.join("search");
    let mut pending = files::walk(folder)?;
    pending.retain(|path| {
        is_compressible(path) && !has_all_copies(path, effort) && !path.starts_with(&draft_search_folder)
    });
    parallel::try_map(&pending, |path| compress_file(path, effort, path.starts_with(&frames_folder), cache))?;
    Ok(())
}

/// Removes the copies, for a host that compresses files itself.
pub fn remove_compressed_copies(folder: &Path) -> Result<(), Error> {
    files::walk(folder)?
        .iter()
        .filter(|path| is_compressible(path))
        .try_for_each(|path| files::remove_compressed_copies(path))
}

fn is_compressible(path: &Path) -> bool {
    COMPRESSIBLE_EXTENSIONS.iter().any(|extension| files::has_extension(path, extension))
}

fn has_all_copies(path: &Path, effort: Effort) -> bool {
    let [brotli_copy, gzip_copy] = files::compressed_copies(path);
    gzip_copy.exists() && (effort == Effort::GzipOnly || brotli_copy.exists())
}

fn compress_file(path: &Path, effort: Effort, is_frame: bool, cache: &DiskCache) -> Result<(), Error> {
    let content = files::read_bytes(path)?;
    if content.len() < MIN_FILE_BYTES {
        return Ok(());
    }
    let [brotli_copy, gzip_copy] = files::compressed_copies(path);
    if effort != Effort::GzipOnly {
        let params = brotli_params(path, brotli_quality(effort, is_frame, content.len()), content.len());
        let key = CacheKey::new("brotli", &[format!("{params:?}").as_bytes(), &content]);
        files::write_atomically(&brotli_copy, &cache.get_or_compute(&key, || brotli(&content, &params))?)?;
    }
    if !gzip_copy.exists() {
        // A preview can't handle the next save until this is done, so speed matters more than size.
        let level = if effort == Effort::GzipOnly { Compression::new(3) } else { Compression::best() };
        let key = CacheKey::new("gzip", &[&content]);
        files::write_atomically(&gzip_copy, &cache.get_or_compute(&key, || gzip(&content, level))?)?;
    }
    Ok(())
}

fn brotli_params(path: &Path, quality: i32, size_hint: usize) -> BrotliEncoderParams {
    // Font mode also saves a few bytes on files that aren't fonts.
    let mode = BrotliEncoderMode::BROTLI_MODE_FONT;
    let usual = BrotliEncoderParams { quality, lgwin: 24, mode, size_hint, ..Default::default() };
    if !files::has_extension(path, "wasm") || quality < MIN_CONTEXT_MODELLING_QUALITY {
        return usual;
    }
    // The high bits of an opcode predict the next byte, which saves about 1.5%.
    BrotliEncoderParams { mode: BrotliEncoderMode::BROTLI_FORCE_MSB_PRIOR, lgblock: WASM_BLOCK_BITS, ..usual }
}

fn gzip(content: &[u8], level: Compression) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), level);
    encoder.write_all(content).and_then(|()| encoder.finish()).expect("writing to memory does not fail")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_file_loses_its_stale_compressed_copies() {
        let folder = tempfile::tempdir().unwrap();
        let page = folder.path().join("index.html");
        files::write(&page, "a".repeat(1000).as_bytes()).unwrap();
        compress_site(folder.path(), Effort::Best, &DiskCache::default()).unwrap();
        let old_copy = files::read_bytes(&folder.path().join("index.html.br")).unwrap();

        files::write(&page, "b".repeat(1000).as_bytes()).unwrap();
        assert!(!folder.path().join("index.html.br").exists());
        compress_site(folder.path(), Effort::Best, &DiskCache::default()).unwrap();
        assert_ne!(files::read_bytes(&folder.path().join("index.html.br")).unwrap(), old_copy);
    }

    #[test]
    fn a_compressed_copy_decompresses_to_the_original() {
        let text = "The same line again and again.\n".repeat(40);
        for name in ["index.html", "app.wasm"] {
            let compressed = brotli(text.as_bytes(), &brotli_params(Path::new(name), 11, text.len()));
            let mut decompressed = Vec::new();
            brotli::BrotliDecompress(&mut compressed.as_slice(), &mut decompressed).unwrap();
            assert_eq!(decompressed, text.as_bytes(), "{name}");
        }
    }

    #[test]
    fn pictures_and_fonts_get_no_compressed_copies() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("serif.woff2"), &[7; 4000]).unwrap();
        compress_site(folder.path(), Effort::Best, &DiskCache::default()).unwrap();
        assert_eq!(files::walk(folder.path()).unwrap().len(), 1);
    }
}
