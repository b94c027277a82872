//! Puts copies in Brotli and gzip beside the site's files, for servers to send in their place.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use brotli::enc::BrotliEncoderParams;
use brotli::enc::backward_references::BrotliEncoderMode;
use compress::brotli;
use flate2::Compression;

use super::cache::{Cache, Key};
use super::problem::Problem;
use super::{files, paths};

/// What is sent as text, or nearly so: everything else here is compressed already.
const COMPRESSED: [&str; 9] = ["html", "css", "js", "wasm", "svg", "txt", "xml", "json", "webmanifest"];

/// Below this many bytes a compressed copy saves no packet.
const WORTH_COMPRESSING: usize = 256;

/// How much time compression may take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effort {
    /// Minutes, for a release.
    Best,
    /// Seconds, for copies that are a tenth larger.
    Fast,
    /// For `cutset serve`: over plain HTTP, browsers take nothing else.
    GzipOnly,
}

/// Returns Brotli's quality for a file. The best is slow, and is kept for what a reader waits for.
const fn quality(effort: Effort, is_frame: bool, len: usize) -> i32 {
    match (effort, is_frame, len) {
        // Frames are many, and small beside the code that they fetch.
        (_, true, _) => 6,
        // The whole course on one page, and the reader of scenario files.
        (Effort::Best, _, 2_000_000..) => 10,
        (Effort::Best, _, _) => 11,
        _ => 9,
    }
}

/// Writes the compressed copies that are missing, of every file that gains by it.
pub(super) fn site(folder: &Path, effort: Effort, cache: &Cache) -> Result<(), Problem> {
    // A draft's search is written meanwhile, so its copies could be stale.
    let (frames, draft_search) = (folder.join(paths::EMBED), folder.join("search"));
    let is_due = |path: &PathBuf| {
        let [has_brotli, has_gzip] = files::sidecars(path).map(|copy| copy.exists());
        !(has_gzip && (has_brotli || effort == Effort::GzipOnly) || path.starts_with(&draft_search))
    };
    let due: Vec<PathBuf> = files::walk(folder)?
        .into_iter()
        .filter(|path| path.extension().is_some_and(|e| COMPRESSED.iter().any(|known| e == *known)))
        .filter(is_due)
        .collect();
    files::each(&due, |path| file(path, effort, path.starts_with(&frames), cache)).map(drop)
}

fn file(path: &Path, effort: Effort, is_frame: bool, cache: &Cache) -> Result<(), Problem> {
    let content = fs::read(path).map_err(|source| Problem::io(path, source))?;
    if content.len() < WORTH_COMPRESSING {
        return Ok(());
    }
    let [brotli_copy, gzip_copy] = files::sidecars(path);
    if effort != Effort::GzipOnly {
        let params = params(quality(effort, is_frame, content.len()), content.len());
        let key = Key::new("brotli", &[format!("{params:?}").as_bytes(), &content]);
        files::replace(&brotli_copy, &cache.get_or(&key, || brotli(&content, &params))?)?;
    }
    if !gzip_copy.exists() {
        // The next save waits for a preview's copies.
        let level = if effort == Effort::GzipOnly { Compression::new(3) } else { Compression::best() };
        files::replace(&gzip_copy, &cache.get_or(&Key::new("gzip", &[&content]), || gzip(&content, level))?)?;
    }
    Ok(())
}

fn params(quality: i32, size_hint: usize) -> BrotliEncoderParams {
    // The mode for fonts takes a few bytes off all else, too.
    BrotliEncoderParams {
        quality,
        lgwin: 24,
        mode: BrotliEncoderMode::BROTLI_MODE_FONT,
        size_hint,
        ..Default::default()
    }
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
        site(folder.path(), Effort::Best, &Cache::default()).unwrap();
        let packed = fs::read(folder.path().join("index.html.br")).unwrap();

        files::write(&page, "b".repeat(1000).as_bytes()).unwrap();
        assert!(!folder.path().join("index.html.br").exists());
        site(folder.path(), Effort::Best, &Cache::default()).unwrap();
        assert_ne!(fs::read(folder.path().join("index.html.br")).unwrap(), packed);
    }

    #[test]
    fn a_compressed_copy_unpacks_to_the_file() {
        let text = "The same line again and again.\n".repeat(40);
        let mut unpacked = Vec::new();
        brotli::BrotliDecompress(&mut &brotli(text.as_bytes(), &params(11, text.len()))[..], &mut unpacked).unwrap();
        assert_eq!(unpacked, text.as_bytes());
    }

    #[test]
    fn pictures_and_fonts_get_no_compressed_copies() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("serif.woff2"), &[7; 4000]).unwrap();
        site(folder.path(), Effort::Best, &Cache::default()).unwrap();
        assert_eq!(files::walk(folder.path()).unwrap().len(), 1);
    }
}
