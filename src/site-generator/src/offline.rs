//! What the site's service worker keeps for reading without a network: every file that its pages can ask for.
//!
//! The worker itself is `src/page/sw.js`. Its list is made last, from what is there then.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use sha2::{Digest as _, Sha256};

use super::problem::Problem;
use super::{files, shell};

/// The worker's address within the site. It never changes: browsers look there for a new version.
const WORKER: &str = "sw.js";
/// What a host puts in its place to take back what readers' browsers keep.
const OFF: &str = "sw-off.js";

/// What no page asks for: the workers, what search engines and previews of links are told, files for hosts, and
/// the frames for other people's pages with their bundle.
const LEFT_OUT: [&str; 9] =
    [WORKER, OFF, "robots.txt", "sitemap.xml", "social", "plate.png", "hosting/", "embed/", "embed-"];
/// What is only ever asked of the server itself.
const ROOM: &str = "room";
/// What reads a dropped scenario. It would be a fifth of all that is kept, and few readers have one.
const SCENARIO_READER: &str = "/scenario_reader";

/// What the worker is told.
#[derive(Debug, Default, Serialize)]
struct Kept {
    /// Changes when any file does.
    version: String,
    bytes: Bytes,
    /// What each file is known by, by its address within the site: a page by its edition, because proxies and development
    /// servers add to pages; any other by its SHA-256, in Base64.
    files: BTreeMap<String, String>,
}

/// What all files weigh on their way, by how the server packs them. The names are those of HTTP.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
struct Bytes {
    br: u64,
    gzip: u64,
    plain: u64,
}

/// Writes the script by which pages ask for the worker, and returns its name.
pub(super) fn write_script(out: &Path) -> Result<String, Problem> {
    files::write_named(out, "offline", "js", &shell::without_comments(include_str!("../../page/offline.js")))
}

/// Writes the worker that keeps the site as it now is. A site that is still being written keeps nothing, and takes back
/// what an earlier one kept: otherwise its author would see the old one.
///
/// Neither worker has compressed copies: a server would go on sending those after a host has put the one in the place of
/// the other.
pub(super) fn write(out: &Path, draft: bool) -> Result<(), Problem> {
    for name in [WORKER, OFF] {
        files::remove_all(&out.join(name))?;
    }
    let off = shell::without_comments(include_str!("../../page/sw-off.js"));
    files::write(&out.join(OFF), off.as_bytes())?;
    let worker = if draft {
        off
    } else {
        let kept = serde_json::to_string(&list(out)?).expect("strings and numbers");
        format!("const kept = {kept};\n{}", shell::without_comments(include_str!("../../page/sw.js")))
    };
    files::write(&out.join(WORKER), worker.as_bytes())
}

fn list(out: &Path) -> Result<Kept, Problem> {
    let mut kept = Kept::default();
    let size = |path: &Path| fs::metadata(path).map(|file| file.len());
    for path in files::walk(out)? {
        let Some(address) = address(path.strip_prefix(out).unwrap_or(&path)) else { continue };
        let content = fs::read(&path).map_err(|source| Problem::io(&path, source))?;
        let plain = content.len() as u64;
        let [br, gzip] = files::sidecars(&path).map(|packed| size(&packed).unwrap_or(plain));
        kept.bytes.br += br;
        kept.bytes.gzip += gzip;
        kept.bytes.plain += plain;
        let proof = edition(&content).unwrap_or_else(|| STANDARD.encode(Sha256::digest(&content)));
        kept.files.insert(address, proof);
    }
    kept.version = files::digest(format!("{:?}", kept.files).as_bytes());
    Ok(kept)
}

/// What a page says that it is.
fn edition(content: &[u8]) -> Option<String> {
    let (_, rest) = std::str::from_utf8(content).ok()?.split_once("<meta name=\"edition\" content=\"")?;
    rest.split_once('"').map(|(edition, _)| edition.to_owned())
}

/// The address of a file that pages can ask for: a page is known by its folder.
fn address(path: &Path) -> Option<String> {
    let parts: Vec<_> = path.iter().map(|part| part.to_str()).collect::<Option<_>>()?;
    let address = parts.join("/");
    let packed = [".br", ".gz"].iter().any(|ending| address.ends_with(ending));
    let hidden = parts.iter().any(|part| part.starts_with('.'));
    let fetched_only = address == ROOM || address.contains(SCENARIO_READER);
    if packed || hidden || fetched_only || LEFT_OUT.iter().any(|start| address.starts_with(start)) {
        return None;
    }
    Some(match address.strip_suffix("index.html") {
        Some(folder) if folder.is_empty() || folder.ends_with('/') => folder.to_owned(),
        _ => address,
    })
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
    fn what_pages_can_ask_for_is_kept_by_its_address() {
        let site = site(&[
            "index.html",
            "index.html.br",
            "a/b/index.html",
            "404.html",
            "app-0123456789abcdef.wasm",
            "fonts/serif.woff2",
            "robots.txt",
            "sitemap.xml",
            "social.png",
            "social/a.png",
            "hosting/nginx.conf",
            "embed/1/b/lab/index.html",
            "embed-0123456789abcdef/frame.js",
            ".well-known/x",
            "sw.js",
        ]);
        let kept = list(site.path()).unwrap();
        let addresses: Vec<_> = kept.files.keys().collect();
        assert_eq!(addresses, ["", "404.html", "a/b/", "app-0123456789abcdef.wasm", "fonts/serif.woff2"]);
        assert_eq!(kept.files["404.html"], "EozDW6r0C6yK5NKTLKbgCTEegnnwPyWOnMg5ZvHVsy4=");
    }

    #[test]
    fn a_page_is_known_by_its_edition() {
        let site = site(&["a/index.html"]);
        let page = "<head><meta name=\"edition\" content=\"0123456789abcdef\"></head>";
        files::write(&site.path().join("index.html"), page.as_bytes()).unwrap();
        let proofs: Vec<_> = list(site.path()).unwrap().files.into_values().map(|proof| proof.len()).collect();
        assert_eq!(proofs, [16, 44], "a page without one by its digest");
    }

    #[test]
    fn the_version_follows_the_content_and_nothing_else() {
        let site = site(&["index.html", "a/index.html"]);
        let version = || list(site.path()).unwrap().version;
        let first = version();
        write(site.path(), false).unwrap();
        assert_eq!(version(), first, "the worker is not part of what it keeps");
        files::write(&site.path().join("a/index.html"), b"changed").unwrap();
        assert_ne!(version(), first);
    }

    #[test]
    fn what_it_costs_is_what_is_sent() {
        let site = site(&["icon.png"]);
        files::write(&site.path().join("index.html"), "one line, ".repeat(100).as_bytes()).unwrap();
        super::super::compress::site(site.path(), crate::compress::Effort::Best, &Default::default()).unwrap();
        let Bytes { br, gzip, plain } = list(site.path()).unwrap().bytes;
        assert_eq!(plain, 1008);
        assert!(8 < br && br < gzip && gzip < 108, "{br} {gzip}");
    }

    #[test]
    fn a_host_takes_it_back_by_copying_one_file() {
        let site = site(&["index.html", "sw.js.gz", "sw-off.js.br"]);
        write(site.path(), false).unwrap();
        for name in [WORKER, OFF] {
            let path = site.path().join(name);
            assert!(path.exists() && !files::sidecars(&path).iter().any(|packed| packed.exists()), "{name}");
        }
    }

    #[test]
    fn a_draft_is_not_kept() {
        let site = site(&["index.html"]);
        let read = |name: &str| files::read(&site.path().join(name)).unwrap();
        write(site.path(), true).unwrap();
        assert_eq!(read(WORKER), read(OFF));
        write(site.path(), false).unwrap();
        assert!(read(WORKER).starts_with("const kept = {\"version\":\""));
    }
}
