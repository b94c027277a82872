//! The addresses of what Trunk built: the app's glue and WASM, and the pages' scripts.
//!
//! They are read from `index.html`, whether that is still Trunk's shell or already the home page,
//! so that pages can be written again without building again.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use html_tokenizer::Token;

use super::problem::Problem;
use super::social::Picture;
use super::{files, scripts};

/// Files of the site, by their names at its root.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Shell {
    /// The app's glue, an ES module. Empty while it is not built yet.
    pub(super) app_js: String,
    /// The app's WASM.
    pub(super) app_wasm: String,
    /// The other parts of the app, if it is parted: for each the files that it takes.
    /// `app::entry` and `registry::chunks` name them.
    pub(super) parts: BTreeMap<String, Vec<String>>,
    /// The classic script that runs before the first paint.
    pub(super) theme_js: String,
    /// The classic script that runs when the page is read.
    pub(super) page_js: String,
    /// The module that mounts labs.
    pub(super) boot_js: String,
    /// The module that has the course kept for reading offline.
    pub(super) offline_js: String,
    /// The module that follows a running build, in a draft.
    pub(super) building_js: Option<String>,
    /// The folders of scripts and styles that only some pages fetch, by their stems.
    pub(super) bundles: BTreeMap<&'static str, String>,
    /// The stylesheet.
    pub(super) style_css: String,
    /// The module of the search, in a folder with all that it needs. Empty if the site has none.
    pub(super) search_js: String,
    /// The stylesheet for paper.
    pub(super) print_css: String,
    /// The pictures of lessons for previews of links, by the lesson's id.
    pub(super) pictures: BTreeMap<String, Picture>,
    /// The stylesheet of pages that are no lesson.
    pub(super) pages_css: String,
}

impl Shell {
    /// Reads the addresses from a built site's `index.html`.
    pub(super) fn read(out: &Path) -> Result<Self, Problem> {
        let path = out.join("index.html");
        let mut shell = Self::parse(&files::read(&path)?);
        for (what, name) in [
            ("<meta name=\"app-js\">", &shell.app_js),
            ("<meta name=\"app-wasm\">", &shell.app_wasm),
            ("theme.js", &shell.theme_js),
            ("page.js", &shell.page_js),
            ("boot.js", &shell.boot_js),
        ] {
            if name.is_empty() {
                return Err(Problem::Shell(format!(
                    "{} does not name {what}; build the site with Trunk first",
                    path.display()
                )));
            }
        }
        shell.name_app_by_content(out)?;
        Ok(shell)
    }

    fn parse(html: &str) -> Self {
        let mut shell = Self::default();
        for token in html_tokenizer::tokens(html) {
            let Token::StartTag(tag) = token else { continue };
            let get = |key: &str| {
                let value = tag.attributes.get(key.as_bytes());
                value.map(|v| String::from_utf8_lossy(v).trim_start_matches("./").to_owned()).unwrap_or_default()
            };
            match &**tag.name {
                b"meta" if get("name") == "app-js" => shell.app_js = get("content"),
                b"meta" if get("name") == "app-wasm" => shell.app_wasm = get("content"),
                b"meta" if get("name").starts_with("app-") => {
                    let modules =
                        get("content").split(' ').map(|name| name.trim_start_matches("./").to_owned()).collect();
                    shell.parts.insert(get("name").trim_start_matches("app-").to_owned(), modules);
                }
                b"script" if get("src").starts_with("theme") => shell.theme_js = get("src"),
                b"script" if get("src").starts_with("page") => shell.page_js = get("src"),
                b"script" if get("src").starts_with("boot") => shell.boot_js = get("src"),
                b"meta" if get("name") == "search" => shell.search_js = get("content"),
                b"link" if get("rel") == "stylesheet" => shell.style_css = get("href"),
                _ => {}
            }
        }
        shell
    }

    /// Replaces `page.js` and the modules that Trunk copied beside it with one script, unless an earlier run did.
    pub(super) fn with_joined_page_script(mut self, out: &Path) -> Result<Self, Problem> {
        let (entry, modules) = (out.join(&self.page_js), out.join("modules"));
        if !files::read(&entry)?.lines().any(|line| line.starts_with("import ")) {
            return Ok(self);
        }
        self.page_js = files::write_named(out, "page", "js", &scripts::join(&entry).map_err(Problem::Shell)?)?;
        files::remove(&entry)?;
        fs::remove_dir_all(&modules).map_err(|source| Problem::io(&modules, source))?;
        Ok(self)
    }

    /// Trunk names files before its tools have changed them; a name must change exactly when the content does.
    fn name_app_by_content(&mut self, out: &Path) -> Result<(), Problem> {
        self.app_js = rename(out, &out.join(&self.app_js), "app", "js")?;
        let stem = if self.app_wasm.contains("-opt-") { "app-opt" } else { "app" };
        self.app_wasm = rename(out, &out.join(&self.app_wasm), stem, "wasm")?;
        Ok(())
    }
}

/// A script without the comments and the spaces that its lines begin with: no text of
/// ours that spans several lines means its spaces.
pub(super) fn without_comments(code: &str) -> String {
    let mut within = false;
    let kept = code.lines().filter_map(|line| {
        let mut line = line.trim_start();
        while within || line.starts_with("/*") {
            within = true;
            line = line.split_once("*/")?.1.trim_start();
            within = false;
        }
        (!line.is_empty() && !line.starts_with("//")).then_some(line)
    });
    kept.flat_map(|line| [line, "\n"]).collect()
}

/// Gives a file a name made from its content, and returns that name.
pub(super) fn rename(out: &Path, path: &Path, stem: &str, extension: &str) -> Result<String, Problem> {
    let content = fs::read(path).map_err(|source| Problem::io(path, source))?;
    let name = format!("{stem}-{}.{extension}", files::digest(&content));
    let target: PathBuf = out.join(&name);
    if target != path {
        fs::rename(path, &target).map_err(|source| Problem::io(path, source))?;
    }
    Ok(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TRUNK: &str = r#"<!DOCTYPE html><html><head>
        <meta name="app-js" content="./app-1.js"><meta name="app-wasm" content="./app-1_bg.wasm">
        <script src="./theme-2.js"></script><script src="./page-3.js" defer></script>
        <script type="module" src="./boot-4.js"></script></head><body></body></html>"#;

    #[test]
    fn the_shell_names_what_trunk_built() {
        let shell = Shell::parse(TRUNK);
        assert_eq!(shell.app_wasm, "app-1_bg.wasm");
        assert_eq!(shell.boot_js, "boot-4.js");
    }

    #[test]
    fn a_script_loses_its_comments_and_its_indentation_and_nothing_else() {
        let code = "/**\n * Mounts * a lab.\n */\nexport function f() {\n    // once\n    return 6 / 2; /* three */\n}\n\n/* one line */\nlet a = 2\n    * 3;\n";
        let expected = "export function f() {\nreturn 6 / 2; /* three */\n}\nlet a = 2\n* 3;\n";
        assert_eq!(without_comments(code), expected);
    }

    #[test]
    fn what_follows_a_comment_on_its_line_stays() {
        let code = "/** @type {A} */ (a).b();\nc();\n/* two\n lines */ /* more */ d();\n/* last */ // too\n";
        assert_eq!(without_comments(code), "(a).b();\nc();\nd();\n");
    }

    #[test]
    fn a_name_follows_the_content() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        for (name, content) in [("index.html", TRUNK), ("app-1.js", "glue"), ("app-1_bg.wasm", "code")] {
            files::write(&out.join(name), content.as_bytes()).unwrap();
        }
        let shell = Shell::read(out).unwrap();
        assert_eq!(shell.app_wasm, format!("app-{}.wasm", files::digest(b"code")));
        assert!(out.join(&shell.app_js).exists() && out.join(&shell.app_wasm).exists());
    }

    #[test]
    fn only_the_joined_script_is_published_and_a_second_run_keeps_it() {
        let folder = tempfile::tempdir().unwrap();
        let out = folder.path();
        files::write(&out.join("page-3.js"), b"import './modules/a.js';").unwrap();
        files::write(&out.join("modules/a.js"), b"run();").unwrap();
        let joined = scripts::join(&out.join("page-3.js")).unwrap();
        let mut shell = Shell::parse(TRUNK);
        for _ in 0..2 {
            shell = shell.with_joined_page_script(out).unwrap();
            assert_eq!(shell.page_js, format!("page-{}.js", files::digest(joined.as_bytes())));
            assert_eq!(files::walk(out).unwrap(), [out.join(&shell.page_js)]);
        }
    }

    #[test]
    fn a_page_that_trunk_did_not_build_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("index.html"), b"<!doctype html><title>x</title>").unwrap();
        assert!(Shell::read(folder.path()).unwrap_err().to_string().contains("build the site with Trunk first"));
    }
}
