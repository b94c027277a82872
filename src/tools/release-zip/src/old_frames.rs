//! Carries frames over from a previously published site, because other people's pages still embed them.
//!
//! Every page under `embed/` that the new site lacks is copied, along with the files it needs, directly or indirectly.
//! That covers earlier editions and removed labs. Nothing in the new site is overwritten: scripts, styles and WASM have
//! a content hash in their names, so old and new versions can coexist.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{fmt, fs};

use crate::files::{self, Files};
use crate::{Result, archive};

const FRAMES_PREFIX: &str = "embed/";
/// The kinds of file that can refer to other files.
const TEXT_EXTENSIONS: [&str; 3] = [".html", ".css", ".js"];
/// The suffixes of a file itself and of its precompressed copies.
const ENCODING_SUFFIXES: [&str; 3] = ["", ".br", ".gz"];

/// Copies the frames that `site_dir` lacks. If the old site is incomplete, this fails before copying anything.
pub(crate) fn copy_missing(old_site: &Path, site_dir: &Path) -> Result<Summary> {
    let old_files = read_site(old_site)?;
    if !old_files.contains_key("index.html") {
        return Err("it has no index.html. Pass the published site's folder or its zip".into());
    }
    let is_missing = |path: &str| !site_dir.join(path).exists();
    let frames: Vec<String> = old_files
        .keys()
        .filter(|path| path.starts_with(FRAMES_PREFIX) && path.ends_with(".html") && is_missing(path))
        .cloned()
        .collect();

    let mut to_copy = find_required_files(&frames, &old_files, site_dir)?;
    to_copy.retain(|path| is_missing(path));
    for path in &to_copy {
        for variant in ENCODING_SUFFIXES.map(|suffix| format!("{path}{suffix}")) {
            let Some(content) = old_files.get(&variant) else { continue };
            let destination = site_dir.join(variant);
            fs::create_dir_all(destination.parent().unwrap_or(site_dir))?;
            fs::write(destination, content)?;
        }
    }

    let mut frames_per_edition = BTreeMap::new();
    // A frame's path is `embed/EDITION/LESSON/LAB/index.html`.
    for edition in frames.iter().filter_map(|path| path.split('/').nth(1)) {
        *frames_per_edition.entry(edition.to_owned()).or_default() += 1;
    }
    Ok(Summary { frames_per_edition, asset_count: to_copy.len() - frames.len() })
}

/// Reads a site from its zip, from the directory that the zip was unpacked in, or from the site's directory itself.
fn read_site(path: &Path) -> Result<Files> {
    let unpacked_dir = path.join(archive::SITE_DIR);
    if !path.is_dir() {
        archive::read(path)
    } else if unpacked_dir.is_dir() && !path.join("index.html").exists() {
        files::read_all(&unpacked_dir)
    } else {
        files::read_all(path)
    }
}

/// Returns the frames, and all old files that can be reached from them.
fn find_required_files(frames: &[String], old_files: &Files, site_dir: &Path) -> Result<BTreeSet<String>> {
    let mut required: BTreeSet<String> = frames.iter().cloned().collect();
    let mut to_visit = frames.to_vec();
    while let Some(path) = to_visit.pop() {
        for reference in guess_references(&path, &old_files[&path]) {
            if old_files.contains_key(&reference) {
                if required.insert(reference.clone()) {
                    to_visit.push(reference);
                }
            } else if path.starts_with(FRAMES_PREFIX)
                && has_content_hash(&reference)
                && !site_dir.join(&reference).exists()
            {
                // Most guesses are not files at all, but one with a content hash must be.
                return Err(format!("{path} needs {reference}, which is missing. Pass the complete site").into());
            }
        }
    }
    Ok(required)
}

/// Returns the paths that a file might refer to. Instead of parsing it, this treats every word with a dot as a URL.
fn guess_references(path: &str, content: &[u8]) -> BTreeSet<String> {
    if !TEXT_EXTENSIONS.iter().any(|extension| path.ends_with(extension)) {
        return BTreeSet::new();
    }
    String::from_utf8_lossy(content)
        .split(|c: char| !(c.is_ascii_alphanumeric() || "./-_".contains(c)))
        .filter(|word| word.contains('.'))
        .filter_map(|word| resolve_url(path, word))
        .collect()
}

/// Returns `None` if the URL is absolute, points to a directory, or leads out of the site.
fn resolve_url(base_file: &str, url: &str) -> Option<String> {
    let mut segments: Vec<_> = base_file.split('/').collect();
    segments.pop();
    for segment in url.split('/') {
        match segment {
            "" => return None,
            "." => {}
            ".." => {
                segments.pop()?;
            }
            _ => segments.push(segment),
        }
    }
    Some(segments.join("/"))
}

/// Matches `site-HASH.css` and `embed-HASH/frame.js`, where the hash has 16 hex digits.
fn has_content_hash(path: &str) -> bool {
    let first_segment = path.split('/').next().unwrap_or_default();
    first_segment.split(['-', '.']).any(|word| word.len() == 16 && word.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// The numbers of copied files.
#[derive(Debug)]
pub(crate) struct Summary {
    frames_per_edition: BTreeMap<String, usize>,
    asset_count: usize,
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.frames_per_edition.is_empty() {
            return f.write_str("The new site already has all of the old site's frames");
        }
        let counts: Vec<_> =
            self.frames_per_edition.iter().map(|(edition, count)| format!("{count} from edition {edition}")).collect();
        write!(f, "Kept frames: {}. Kept assets: {}", counts.join(", "), self.asset_count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::files::temp_dir_with;

    const FRAME: &str = r#"<link href="../../../../site-000000000000000a.css"><a href="../../../../part/a/#lab">
        <script src="../../../../embed-000000000000000b/frame.js"></script>
        <meta name="app-controls" content="../../../../part-000000000000000c.wasm ../../../../part-000000000000000d.wasm">"#;

    const OLD_SITE: [(&str, &str); 16] = [
        ("index.html", r#"<script src="page-000000000000000e.js"></script>"#),
        (archive::HOSTING_GUIDE, "guide"),
        ("page-000000000000000e.js", "used only by lessons"),
        ("part/a/index.html", "a lesson"),
        ("embed/1/a/lab/index.html", FRAME),
        ("embed/1/a/lab/index.html.br", "compressed"),
        ("embed/2/a/gone/index.html", "a removed lab"),
        ("embed/2/a/lab/index.html", "old"),
        ("embed/2/a/lab/index.html.br", "old, compressed"),
        ("site-000000000000000a.css", r#"a{src:url("fonts/gone.woff2")}b{src:url(fonts/sans.woff2)}"#),
        ("fonts/gone.woff2", "a font"),
        ("fonts/sans.woff2", "old"),
        ("embed-000000000000000b/frame.js", "import './fit.js';"),
        ("embed-000000000000000b/fit.js", "import './frame.js';"),
        ("part-000000000000000c.wasm", "code"),
        ("part-000000000000000d.wasm", "code"),
    ];
    const NEW_SITE: [(&str, &str); 3] =
        [("embed/2/a/lab/index.html", "new"), ("fonts/sans.woff2", "new"), ("index.html", "new")];

    #[test]
    fn old_frames_are_copied_with_their_assets_and_overwrite_nothing() {
        let old_dir = temp_dir_with(&OLD_SITE);
        let zip_dir = tempfile::tempdir().unwrap();
        let old_zip = zip_dir.path().join("old.zip");
        archive::write(old_dir.path(), &old_zip).unwrap();

        let not_copied =
            [archive::HOSTING_GUIDE, "page-000000000000000e.js", "part/a/index.html", "embed/2/a/lab/index.html.br"];
        let mut expected = BTreeMap::from(OLD_SITE);
        expected.retain(|path, _| !not_copied.contains(path));
        expected.extend(NEW_SITE);

        for old_site in [old_dir.path(), &old_zip] {
            let new_dir = temp_dir_with(&NEW_SITE);
            let summary = copy_missing(old_site, new_dir.path()).unwrap();
            assert_eq!(summary.to_string(), "Kept frames: 1 from edition 1, 1 from edition 2. Kept assets: 6");
            let files = files::read_all(new_dir.path()).unwrap();
            let actual: BTreeMap<_, _> =
                files.iter().map(|(path, content)| (path.as_str(), str::from_utf8(content).unwrap())).collect();
            assert_eq!(actual, expected);
        }
    }

    #[test]
    fn an_incomplete_old_site_is_rejected_before_anything_is_copied() {
        for (removed, expected) in
            [("part-000000000000000d.wasm", "needs part-000000000000000d.wasm"), ("index.html", "no index.html")]
        {
            let old_dir = temp_dir_with(&OLD_SITE);
            fs::remove_file(old_dir.path().join(removed)).unwrap();
            let new_dir = temp_dir_with(&NEW_SITE);
            let error = copy_missing(old_dir.path(), new_dir.path()).unwrap_err().to_string();
            assert!(error.contains(expected), "{error}");
            assert_eq!(files::list(new_dir.path()).unwrap().len(), NEW_SITE.len());
        }
    }
}
