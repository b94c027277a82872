//! Takes frames over from the site that was published before: other people's pages show them.
//!
//! Every page below `embed/` that the new site lacks is copied, with every file that it names, and that those name. That is
//! the earlier editions, and the labs that have gone. Nothing of the new site is replaced: scripts, styles and code have names
//! of their content, so old and new ones stand side by side.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt;
use std::fs::{self, File};
use std::io::Read as _;
use std::path::Path;

use crate::{FOLDER, files};

const FRAMES: &str = "embed/";
/// Files that name others.
const TEXTS: [&str; 3] = [".html", ".css", ".js"];
/// A file and its compressed copies.
const COPIES: [&str; 3] = ["", ".br", ".gz"];

/// What was taken over.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Kept {
    /// How many pages, by their edition.
    frames: BTreeMap<String, usize>,
    /// How many files that they name.
    files: usize,
}

/// Copies into `site` what it lacks of the frames in `old`: a site's folder, the folder that its zip was unpacked in, or that
/// zip. Nothing is copied unless all is there.
pub(crate) fn frames(old: &Path, site: &Path) -> Result<Kept, Box<dyn Error>> {
    let failed = |why: &dyn fmt::Display| format!("--keep {}: {why}", old.display());
    let old = read(old).map_err(|error| failed(&error))?;
    if !old.contains_key("index.html") {
        return Err(failed(&"there is no index.html in it. Name the published site's folder, or its zip").into());
    }
    let lacks = |name: &&String| !site.join(name).exists();
    let pages: Vec<_> =
        old.keys().filter(|name| name.starts_with(FRAMES) && name.ends_with(".html")).filter(lacks).collect();
    let mut needed: BTreeSet<&String> = pages.iter().copied().collect();
    let mut due = pages.clone();
    while let Some(name) = due.pop() {
        for named in names(name, &old[name]) {
            match old.get_key_value(&named) {
                Some((named, _)) if needed.insert(named) => due.push(named),
                None if name.starts_with(FRAMES) && has_digest(&named) && !site.join(&named).exists() => {
                    return Err(
                        failed(&format!("{name} needs {named}, which is not there. Name the whole site")).into()
                    );
                }
                _ => {}
            }
        }
    }
    let missing: Vec<_> = needed.into_iter().filter(lacks).collect();
    for name in missing.iter().flat_map(|name| COPIES.map(|ending| format!("{name}{ending}"))) {
        let Some(content) = old.get(&name) else { continue };
        let to = site.join(name);
        fs::create_dir_all(to.parent().unwrap_or(site))?;
        fs::write(to, content)?;
    }
    let mut frames = BTreeMap::new();
    for edition in pages.iter().filter_map(|page| page.split('/').nth(1)) {
        *frames.entry(edition.to_owned()).or_default() += 1;
    }
    Ok(Kept { frames, files: missing.len() - pages.len() })
}

/// The files of a site, by their paths within it.
fn read(site: &Path) -> Result<BTreeMap<String, Vec<u8>>, Box<dyn Error>> {
    let mut all = BTreeMap::new();
    if site.is_dir() {
        let inner = site.join(FOLDER);
        let site = if inner.is_dir() && !site.join("index.html").exists() { &inner } else { site };
        for name in files(site)? {
            let content = fs::read(site.join(&name))?;
            all.insert(name, content);
        }
        return Ok(all);
    }
    let mut zip = zip::ZipArchive::new(File::open(site)?)?;
    for nth in 0..zip.len() {
        let mut file = zip.by_index(nth)?;
        // A name that leads out of its folder is no file of a site.
        let name = file.name()?.strip_prefix(&format!("{FOLDER}/")).map(str::to_owned);
        let is_plain =
            |name: &String| name.split('/').all(|step| !step.is_empty() && step != ".." && !step.contains(['\\', ':']));
        if let Some(name) = name.filter(is_plain) {
            file.read_to_end(all.entry(name).or_default())?;
        }
    }
    Ok(all)
}

/// What a file may name, as paths within the site: each of its words, read as an address.
fn names(file: &str, content: &[u8]) -> BTreeSet<String> {
    if !TEXTS.iter().any(|ending| file.ends_with(ending)) {
        return BTreeSet::new();
    }
    let text = String::from_utf8_lossy(content);
    let words = text.split(|c: char| !(c.is_ascii_alphanumeric() || "./-_".contains(c)));
    words.filter(|word| word.contains('.')).filter_map(|word| resolve(file, word)).collect()
}

fn resolve(file: &str, address: &str) -> Option<String> {
    let mut steps: Vec<_> = file.split('/').collect();
    steps.pop();
    for step in address.split('/') {
        match step {
            "" => return None,
            "." => {}
            ".." => drop(steps.pop()?),
            step => steps.push(step),
        }
    }
    Some(steps.join("/"))
}

/// Whether a path is that of a built file: its first step carries a digest.
fn has_digest(path: &str) -> bool {
    let first = path.split('/').next().unwrap_or_default();
    first.split(['-', '.']).any(|part| part.len() == 16 && part.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

impl fmt::Display for Kept {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.frames.is_empty() {
            return f.write_str("The old site has no frame that the new one lacks");
        }
        let editions: Vec<_> =
            self.frames.iter().map(|(edition, count)| format!("{count} of edition {edition}")).collect();
        write!(f, "Kept frames: {}; and the files that they need: {}", editions.join(", "), self.files)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FRAME: &str = r#"<link href="../../../../site-000000000000000a.css"><a href="../../../../part/a/#lab">
        <script src="../../../../embed-000000000000000b/frame.js"></script>
        <meta name="app-controls" content="../../../../part-000000000000000c.wasm ../../../../part-000000000000000d.wasm">"#;

    const OLD: [(&str, &str); 16] = [
        ("index.html", r#"<script src="page-000000000000000e.js"></script>"#),
        (crate::GUIDE, "guide"),
        ("page-000000000000000e.js", "only lessons name it"),
        ("part/a/index.html", "a lesson"),
        ("embed/1/a/lab/index.html", FRAME),
        ("embed/1/a/lab/index.html.br", "packed"),
        ("embed/2/a/gone/index.html", "a lab that has gone"),
        ("embed/2/a/lab/index.html", "old"),
        ("embed/2/a/lab/index.html.br", "old, packed"),
        ("site-000000000000000a.css", r#"a{src:url("fonts/gone.woff2")}b{src:url(fonts/sans.woff2)}"#),
        ("fonts/gone.woff2", "a font"),
        ("fonts/sans.woff2", "old"),
        ("embed-000000000000000b/frame.js", "import './fit.js';"),
        ("embed-000000000000000b/fit.js", "import './frame.js';"),
        ("part-000000000000000c.wasm", "code"),
        ("part-000000000000000d.wasm", "code"),
    ];
    const NEW: [(&str, &str); 3] =
        [("embed/2/a/lab/index.html", "new"), ("fonts/sans.woff2", "new"), ("index.html", "new")];

    fn site(all: &[(&str, &str)]) -> tempfile::TempDir {
        let folder = tempfile::tempdir().unwrap();
        for (name, text) in all {
            let path = folder.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        folder
    }

    #[test]
    fn earlier_frames_come_with_all_that_they_name_and_replace_nothing() {
        let (old, packed) = (site(&OLD), site(&[]));
        let zip = packed.path().join("old.zip");
        crate::zip(old.path(), &zip).unwrap();
        for old in [old.path(), &zip] {
            let new = site(&NEW);
            let kept = frames(old, new.path()).unwrap().to_string();
            assert_eq!(kept, "Kept frames: 1 of edition 1, 1 of edition 2; and the files that they need: 6");
            let left_out =
                [crate::GUIDE, "page-000000000000000e.js", "part/a/index.html", "embed/2/a/lab/index.html.br"];
            let wanted: BTreeMap<_, _> =
                OLD.into_iter().filter(|(name, _)| !left_out.contains(name)).chain(NEW).collect();
            let found = read(new.path()).unwrap();
            let found = found.iter().map(|(name, text)| (&**name, str::from_utf8(text).unwrap()));
            assert_eq!(found.collect::<BTreeMap<_, _>>(), wanted);
        }
    }

    #[test]
    fn an_old_site_that_is_none_or_not_whole_is_refused_before_anything_is_copied() {
        for (old, why) in [(&OLD[..15], "needs part-000000000000000d.wasm"), (&OLD[1..], "no index.html")] {
            let new = site(&NEW);
            let refused = frames(site(old).path(), new.path()).unwrap_err().to_string();
            assert!(refused.contains(why), "{refused}");
            assert_eq!(files(new.path()).unwrap().len(), NEW.len());
        }
    }
}
