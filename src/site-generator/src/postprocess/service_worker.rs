//! Writes the service worker (`src/page/sw.js`), with the list of files that it caches for reading offline.
//!
//! This has to follow every step that writes a cached file, because the list describes the files on disk.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use course::PublishedFile;
use serde::Serialize;
use sha2::{Digest as _, Sha256};

use crate::assets::{bundles, hashed_folder, js, prebuilt};
use crate::components::document;
use crate::error::Error;
use crate::util::files;

/// This name never changes, because browsers check it for new versions.
const WORKER: &str = "sw.js";
/// A worker that clears the cache. Hosts copy it over [`WORKER`] to turn offline reading off.
const DISABLED_WORKER: &str = "sw-off.js";

// Our pages never request these. They are for crawlers, hosts, or other sites' frames.
const UNREQUESTED_FILES: [&str; 7] =
    [WORKER, DISABLED_WORKER, "_headers", "robots.txt", "sitemap.xml", "social.png", "plate.png"];
const UNREQUESTED_FOLDERS: [&str; 3] = ["social", "hosting", "embed"];

/// The room's status always has to come from the server.
const ROOM_STATUS: &str = "room";
/// Few readers open the licence notices, and they are large.
const LICENCE_NOTICES: &str = "licences.txt";
/// The stem of the module that parses lab files dropped on the playground. It is not cached, because it would take up a
/// fifth of the cache and few people use it.
const LAB_FILE_PARSER: &str = "scenario_reader";

/// The variable in which `sw.js` expects the [`CacheManifest`].
const MANIFEST_VARIABLE: &str = "kept";

/// The files to cache for one version of the site.
#[derive(Debug, Default, Serialize)]
struct CacheManifest {
    /// Changes when any file does.
    version: String,
    bytes: DownloadSizes,
    /// Each file's fingerprint, by its URL within the site. For a page, that is the digest in its head, because proxies
    /// and development servers modify pages. For any other file, it is the SHA-256 in Base64.
    files: BTreeMap<String, String>,
}

/// The total size of the cached files in each content encoding.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
struct DownloadSizes {
    br: u64,
    gzip: u64,
    plain: u64,
}

/// Writes the script that registers the worker, and returns its name.
pub(crate) fn write_registration_script(out: &Path) -> Result<String, Error> {
    files::write_hashed(out, "offline", "js", &js::strip_comments(include_str!("../../../page/offline.js")))
}

/// Writes a worker that caches the site as it is now.
pub(crate) fn write_enabled(out: &Path) -> Result<(), Error> {
    let manifest = serde_json::to_string(&cache_manifest(out)?).expect("the manifest has only strings and numbers");
    let code = js::strip_comments(include_str!("../../../page/sw.js"));
    write_workers(out, &format!("const {MANIFEST_VARIABLE} = {manifest};\n{code}"))
}

/// Writes a worker that clears the cache, so that a draft's author never sees an old version.
pub(crate) fn write_disabled(out: &Path) -> Result<(), Error> {
    write_workers(out, &disabled_worker_code())
}

fn disabled_worker_code() -> String {
    js::strip_comments(include_str!("../../../page/sw-off.js"))
}

fn write_workers(out: &Path, active_code: &str) -> Result<(), Error> {
    for (name, code) in [(WORKER, active_code), (DISABLED_WORKER, &disabled_worker_code())] {
        let path = out.join(name);
        // A server would keep sending a compressed copy after the host has replaced the worker.
        files::remove_compressed_copies(&path)?;
        files::write(&path, code.as_bytes())?;
    }
    Ok(())
}

fn cache_manifest(out: &Path) -> Result<CacheManifest, Error> {
    let mut manifest = CacheManifest::default();
    for path in files::walk(out)? {
        if is_compressed_copy(&path) {
            continue;
        }
        let Some(url) = cached_url(path.strip_prefix(out).unwrap_or(&path)) else { continue };
        let content = files::read_bytes(&path)?;

        let plain_size = content.len() as u64;
        let copy_size = |copy| fs::metadata(copy).map_or(plain_size, |metadata| metadata.len());
        let [brotli_size, gzip_size] = files::compressed_copies(&path).map(copy_size);
        manifest.bytes.br += brotli_size;
        manifest.bytes.gzip += gzip_size;
        manifest.bytes.plain += plain_size;

        let page_digest = document::read_content_digest(&content).filter(|_| files::has_extension(&path, "html"));
        let fingerprint = page_digest.unwrap_or_else(|| STANDARD.encode(Sha256::digest(&content)));
        manifest.files.insert(url, fingerprint);
    }
    manifest.version = files::digest(format!("{:?}", manifest.files).as_bytes());
    Ok(manifest)
}

/// An attachment such as `logs.tar.gz` has no original beside it.
fn is_compressed_copy(path: &Path) -> bool {
    let is_attachment = PublishedFile::owns_path(&path.to_string_lossy()) && !path.with_extension("").exists();
    (files::has_extension(path, "br") || files::has_extension(path, "gz")) && !is_attachment
}

/// Returns the URL that pages request a file by, or `None` if the file is not cached.
fn cached_url(relative_path: &Path) -> Option<String> {
    let segments: Vec<_> = relative_path.iter().map(|segment| segment.to_str()).collect::<Option<_>>()?;
    let url = segments.join("/");
    let is_hidden = segments.iter().any(|segment| segment.starts_with('.'));
    if is_hidden || is_online_only(&url) {
        return None;
    }
    match url.strip_suffix("index.html") {
        Some(folder) if folder.is_empty() || folder.ends_with('/') => Some(folder.to_owned()),
        _ if PublishedFile::owns_path(&url) => Some(PublishedFile::url_for(&url)),
        _ => Some(url),
    }
}

fn is_online_only(url: &str) -> bool {
    let Some((folder, file)) = url.split_once('/') else {
        return url == ROOM_STATUS || url == LICENCE_NOTICES || UNREQUESTED_FILES.contains(&url);
    };
    let is_for_frames = hashed_folder::has_stem(folder, bundles::EMBED.name);
    let is_lab_file_parser =
        hashed_folder::has_stem(folder, prebuilt::FILE_READER_STEM) && file.starts_with(LAB_FILE_PARSER);
    UNREQUESTED_FOLDERS.contains(&folder) || is_for_frames || is_lab_file_parser
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A site of these files, each with its name as its content.
    fn site(names: &[&str]) -> tempfile::TempDir {
        let folder = tempfile::tempdir().unwrap();
        for name in names {
            files::write(&folder.path().join(name), name.as_bytes()).unwrap();
        }
        folder
    }

    #[test]
    fn only_files_that_pages_request_are_cached() {
        let site = site(&[
            "index.html",
            "index.html.br",
            "a/b/index.html",
            "404.html",
            "app-0123456789abcdef.wasm",
            "fonts/serif.woff2",
            "licences.txt",
            "_headers",
            "robots.txt",
            "sitemap.xml",
            "social.png",
            "social/a.png",
            "hosting/nginx.conf",
            "embed/1/b/lab/index.html",
            "embed-0123456789abcdef/frame.js",
            "reader-0123456789abcdef/scenario_reader_bg.wasm",
            "room",
            ".well-known/x",
            "sw.js",
        ]);
        let manifest = cache_manifest(site.path()).unwrap();
        let urls: Vec<_> = manifest.files.keys().collect();
        assert_eq!(urls, ["", "404.html", "a/b/", "app-0123456789abcdef.wasm", "fonts/serif.woff2"]);
        assert_eq!(manifest.files["404.html"], "EozDW6r0C6yK5NKTLKbgCTEegnnwPyWOnMg5ZvHVsy4=");
    }

    #[test]
    fn attachments_are_cached_under_the_urls_that_pages_use() {
        let in_folder = |name| format!("files/v-0123456789abcdef/{name}");
        let site = site(&[&in_folder("a #1.txt"), &in_folder("a #1.txt.gz"), &in_folder("logs.tar.gz")]);
        let urls: Vec<_> = cache_manifest(site.path()).unwrap().files.into_keys().collect();
        assert_eq!(urls, ["a%20%231.txt", "logs.tar.gz"].map(in_folder));
    }

    #[test]
    fn a_part_whose_id_starts_like_an_asset_is_cached() {
        for part in ["embed-systems", "hosting-costs", "reader-locks", "room-booking", "search-engines", "social-feeds"]
        {
            let page = format!("{part}/a/index.html");
            assert_eq!(cached_url(Path::new(&page)), Some(format!("{part}/a/")));
        }
    }

    #[test]
    fn a_page_is_identified_by_the_digest_in_its_head() {
        let site = site(&["a/index.html"]);
        let page = "<head><meta name=\"edition\" content=\"0123456789abcdef\"></head>";
        files::write(&site.path().join("index.html"), page.as_bytes()).unwrap();
        let fingerprint_lengths: Vec<_> =
            cache_manifest(site.path()).unwrap().files.into_values().map(|fingerprint| fingerprint.len()).collect();
        assert_eq!(fingerprint_lengths, [16, 44], "a page without a digest falls back to SHA-256");
    }

    #[test]
    fn the_version_depends_only_on_the_cached_content() {
        let site = site(&["index.html", "a/index.html"]);
        let version = || cache_manifest(site.path()).unwrap().version;
        let first = version();
        write_enabled(site.path()).unwrap();
        assert_eq!(version(), first, "the worker does not cache itself");
        files::write(&site.path().join("a/index.html"), b"changed").unwrap();
        assert_ne!(version(), first);
    }

    #[test]
    #[cfg(feature = "finish")]
    fn download_sizes_are_those_of_the_compressed_copies() {
        use crate::postprocess::compression::{self, Effort};

        let site = site(&["icon.png"]);
        files::write(&site.path().join("index.html"), "one line, ".repeat(100).as_bytes()).unwrap();
        compression::compress_site(site.path(), Effort::Best, &Default::default()).unwrap();
        let DownloadSizes { br, gzip, plain } = cache_manifest(site.path()).unwrap().bytes;
        assert_eq!(plain, 1008);
        assert!(8 < br && br < gzip && gzip < 108, "{br} {gzip}");
    }

    #[test]
    fn workers_have_no_compressed_copies_so_that_hosts_can_swap_them() {
        let site = site(&["index.html", "sw.js.gz", "sw-off.js.br"]);
        write_enabled(site.path()).unwrap();
        for name in [WORKER, DISABLED_WORKER] {
            let path = site.path().join(name);
            assert!(path.exists() && !files::compressed_copies(&path).iter().any(|copy| copy.exists()), "{name}");
        }
    }

    #[test]
    fn a_disabled_worker_caches_nothing() {
        let site = site(&["index.html"]);
        let read = |name: &str| files::read_text(&site.path().join(name)).unwrap();
        write_disabled(site.path()).unwrap();
        assert_eq!(read(WORKER), read(DISABLED_WORKER));
        write_enabled(site.path()).unwrap();
        assert!(read(WORKER).starts_with("const kept = {\"version\":\""));
    }
}
