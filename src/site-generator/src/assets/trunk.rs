//! Finds the assets that Trunk built: the app's glue and WASM, and the pages' scripts.
//!
//! Their names come from `index.html`, whether that is still Trunk's output or already our home page. So a finished
//! site can be written again without running Trunk.

use std::path::Path;

use html_tokenizer::Token;

use super::js_modules;
use super::names::Assets;
use crate::error::Error;
use crate::util::{files, html_tokens};

/// Reads the assets' names from the site in `out`, and gives the app's files the names they are published under.
pub(crate) fn load(out: &Path) -> Result<Assets, Error> {
    let index = out.join("index.html");
    let mut assets = parse_index(&files::read_text(&index)?);
    let required = [
        ("<meta name=\"app-js\">", &assets.app_js),
        ("<meta name=\"app-wasm\">", &assets.app_wasm),
        ("theme.js", &assets.theme_js),
        ("page.js", &assets.page_js),
        ("boot.js", &assets.boot_js),
    ];
    if let Some((missing, _)) = required.iter().find(|(_, name)| name.is_empty()) {
        return Err(Error::Asset(format!("{} has no {missing}; build the site with Trunk first", index.display())));
    }

    // Trunk hashes these files before its tools modify them, but a name has to change whenever the content does.
    assets.app_js = files::rename_hashed(out, &out.join(&assets.app_js), "app", "js")?;
    let wasm_stem = if assets.is_wasm_optimised() { "app-opt" } else { "app" };
    assets.app_wasm = files::rename_hashed(out, &out.join(&assets.app_wasm), wasm_stem, "wasm")?;
    Ok(assets)
}

fn parse_index(html: &str) -> Assets {
    let to_path = |url: &str| url.trim_start_matches("./").to_owned();
    let mut assets = Assets::default();
    for token in html_tokenizer::tokens(html) {
        let Token::StartTag(tag) = token else { continue };
        let attribute = |name| html_tokens::attribute(&tag, name).unwrap_or_default();
        match &tag.name[..] {
            b"meta" => {
                let content = attribute("content");
                match attribute("name").as_str() {
                    "app-js" => assets.app_js = to_path(&content),
                    "app-wasm" => assets.app_wasm = to_path(&content),
                    "search" => assets.search_js = to_path(&content),
                    name => {
                        if let Some(chunk) = name.strip_prefix("app-") {
                            assets.chunks.insert(chunk.to_owned(), content.split(' ').map(to_path).collect());
                        }
                    }
                }
            }
            b"script" => match to_path(&attribute("src")) {
                path if path.starts_with("theme") => assets.theme_js = path,
                path if path.starts_with("page") => assets.page_js = path,
                path if path.starts_with("boot") => assets.boot_js = path,
                _ => {}
            },
            _ => {}
        }
    }
    assets
}

/// Replaces `page.js` and the modules that Trunk copied beside it with one script, unless an earlier run already did.
pub(crate) fn join_page_script(out: &Path, assets: &mut Assets) -> Result<(), Error> {
    let entry = out.join(&assets.page_js);
    let has_imports = files::read_text(&entry)?.lines().any(|line| line.starts_with("import "));
    if !has_imports {
        return Ok(());
    }
    let script = js_modules::join(&entry).map_err(Error::Asset)?;
    assets.page_js = files::write_hashed(out, "page", "js", &script)?;
    files::remove(&entry)?;
    files::remove_folder(&out.join("modules"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TRUNK_INDEX: &str = r#"<!DOCTYPE html><html><head>
        <meta name="app-js" content="./ui-1.js"><meta name="app-wasm" content="./ui-1_bg.wasm">
        <script src="./theme-2.js"></script><script src="./page-3.js" defer></script>
        <script type="module" src="./boot-4.js"></script></head><body></body></html>"#;

    #[test]
    fn names_are_read_from_the_index_page() {
        let assets = parse_index(TRUNK_INDEX);
        assert_eq!(assets.app_wasm, "ui-1_bg.wasm");
        assert_eq!(assets.boot_js, "boot-4.js");
    }

    #[test]
    fn the_app_is_renamed_after_its_content() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        for (name, content) in [("index.html", TRUNK_INDEX), ("ui-1.js", "glue"), ("ui-1_bg.wasm", "code")] {
            files::write(&out.join(name), content.as_bytes()).unwrap();
        }
        let assets = load(out).unwrap();
        assert_eq!(assets.app_wasm, format!("app-{}.wasm", files::digest(b"code")));
        assert!(out.join(&assets.app_js).exists() && out.join(&assets.app_wasm).exists());
    }

    #[test]
    fn only_the_joined_script_is_published_and_a_second_run_keeps_it() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        files::write(&out.join("page-3.js"), b"import './modules/a.js';").unwrap();
        files::write(&out.join("modules/a.js"), b"run();").unwrap();
        let joined = js_modules::join(&out.join("page-3.js")).unwrap();
        let mut assets = parse_index(TRUNK_INDEX);
        for _ in 0..2 {
            join_page_script(out, &mut assets).unwrap();
            assert_eq!(assets.page_js, format!("page-{}.js", files::digest(joined.as_bytes())));
            assert_eq!(files::walk(out).unwrap(), [out.join(&assets.page_js)]);
        }
    }

    #[test]
    fn an_index_page_that_trunk_did_not_build_is_rejected() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("index.html"), b"<!doctype html><title>x</title>").unwrap();
        assert!(load(folder.path()).unwrap_err().to_string().contains("build the site with Trunk first"));
    }
}
