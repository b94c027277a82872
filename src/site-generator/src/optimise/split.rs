//! Parts the page's code: what mounts a lab, the chunks of the app (`app::entry`), and those of the protocols
//! (`registry::chunks`).
//!
//! Trunk's own run of wasm-bindgen has made one piece of what the linker wrote. Here it is made again, in this order:
//! the linked WASM is parted along its relocations, the first module goes through wasm-bindgen, and the others take
//! what they share with it from that one's exports.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::streams;
use crate::{Parting, Problem, files, tool};

/// The modules as files in a folder of their own, before they are made small.
pub(super) struct Parted {
    pub(super) folder: PathBuf,
    /// What they were split from.
    pub(super) linked: Vec<u8>,
    /// The first module's glue.
    pub(super) glue: PathBuf,
    /// The first module.
    pub(super) first: PathBuf,
    /// All other modules.
    pub(super) others: Vec<PathBuf>,
    /// The modules that each part takes, in the order of their coming: what it shares with others, then its own.
    pub(super) lines: BTreeMap<String, Vec<PathBuf>>,
    /// What the others take from the first, by the names of the first's exports.
    pub(super) shared: Vec<String>,
}

/// The module that the first one would load the others by. The page does that itself: it only has the first one told
/// that another is there.
const LOADER: &str = "./__wasm_split.js";

/// Parts what the linker wrote, in a folder within `out`. `None` where there is no such thing.
pub(super) fn part(tools: &Parting, out: &Path) -> Result<Option<Parted>, Problem> {
    let (Some(linked), Some(wasm_bindgen)) = (&tools.linked, &tools.wasm_bindgen) else { return Ok(None) };
    let wasm = fs::read(linked).map_err(|source| Problem::io(linked, source))?;
    let wasm = streams::without(&wasm)?;
    let folder = out.join(".parts");
    let first = folder.join("first.wasm");
    let mut options = wasm_split_cli_support::Options::new(&wasm);
    (options.output_dir, options.main_out_path, options.link_name) = (&folder, &first, LOADER);
    let parted = wasm_split_cli_support::transform(options);
    let parted = parted.map_err(|why| Problem::Shell(format!("{} can't be parted: {why}", linked.display())))?;
    let module = |stem: &String| folder.join(format!("{stem}.wasm"));
    let lines: BTreeMap<String, Vec<PathBuf>> =
        parted.prefetch_map.iter().map(|(part, line)| (part.clone(), line.iter().map(module).collect())).collect();
    let mut bind = Command::new(wasm_bindgen);
    // The others take the table of functions from the linker's exports.
    bind.args(["--target", "web", "--no-typescript", "--keep-lld-exports", "--out-name", "app", "--out-dir"])
        .arg(&folder)
        .arg(&first);
    tool::run(&mut bind)?;
    let glue = folder.join("app.js");
    let made = with_quick_words(&caught_in_place(&files::read(&glue)?));
    files::write(&glue, own_loader(&own_start(&made)?)?.as_bytes())?;
    let shared = shared(&files::read(&folder.join(LOADER))?);
    let first = folder.join("app_bg.wasm");
    Ok(Some(Parted { linked: wasm, glue, first, others: parted.split_modules, lines, shared, folder }))
}

/// The glue with calls into the page that are made where they stand. wasm-bindgen has each that may throw made by a helper
/// that catches it, from a closure and its arguments, which a lab that plays would leave behind by the ten thousand.
fn caught_in_place(glue: &str) -> String {
    let mut lines = String::new();
    for line in glue.lines() {
        if let Some((name, rest)) = line.split_once("function() { return handleError(function (") {
            lines.extend([name, "function (", rest, " try {"]);
        } else if line.trim() == "}, arguments); }," {
            lines.push_str("} catch (e) { return handleError(() => { throw e; }, []); } },");
        } else {
            lines.push_str(line);
        }
        lines.push('\n');
    }
    lines
}

/// The glue with a quicker way for the short ASCII texts that a frame writes by the dozen: names of attributes, and numbers.
/// A `TextDecoder` takes longer to begin than these take to copy.
fn with_quick_words(glue: &str) -> String {
    let begins = "function decodeText(bytes) {";
    let quick =
        "if (bytes.length < 32 && bytes.every(byte => byte < 128)) return String.fromCharCode.apply(null, bytes);";
    glue.replacen(begins, &format!("{begins}\n{quick}"), 1)
}

/// The glue with the one way to start that `boot.js` takes, in the place of wasm-bindgen's many.
fn own_start(glue: &str) -> Result<String, Problem> {
    let Some((kept, _)) = glue.split_once("async function __wbg_load(") else {
        return Err(Problem::Shell("wasm-bindgen's glue does not end as it did".to_owned()));
    };
    Ok([kept, include_str!("start.js")].concat())
}

/// The glue with a loader of its own, in the place of the module that it imports, once for each part: a part is there by
/// the time that it is asked for, which is all that there is to say.
fn own_loader(glue: &str) -> Result<String, Problem> {
    let from = format!(" from \"{LOADER}\"");
    let is_import = |line: &&str| line.starts_with("import * as import") && line.trim_end_matches(';').ends_with(&from);
    let first = glue.lines().find(is_import);
    let Some(name) = first.and_then(|line| line.split_whitespace().nth(3)) else {
        return Err(Problem::Shell("wasm-bindgen's glue imports no loader for the other modules".to_owned()));
    };

    let mut lines = vec![
        "const there = (then, what) => wasm.__indirect_function_table.get(then)(what, 1);".to_owned(),
        format!("const {name} = new Proxy({{}}, {{ get: () => there }});"),
    ];
    // The loader stands in the table of imports once for each part: one line of these is enough.
    let named = format!("\"{LOADER}\": ");
    let mut told = false;
    for line in glue.lines().filter(|line| !is_import(line)) {
        if !line.contains(&named) || !core::mem::replace(&mut told, true) {
            lines.push(line.to_owned());
        }
    }
    Ok(lines.join("\n") + "\n")
}

/// The names in the line of the loader that takes what is shared from the first module: `const { a, b, } = initSync(…)`.
fn shared(loader: &str) -> Vec<String> {
    let names = loader.split_once(" = initSync(").and_then(|(before, _)| before.rsplit_once('{'));
    let names = names.map_or("", |(_, names)| names).trim_end_matches(['}', ' ']);
    names.split(',').map(|name| name.trim().to_owned()).filter(|name| !name.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_shared_is_read_from_the_loader() {
        let loader = "let a = { b: { } };\n  const { memory, __indirect_function_table, shared0,  } = initSync(undefined, undefined);\n";
        assert_eq!(shared(loader), ["memory", "__indirect_function_table", "shared0"]);
        assert!(shared("").is_empty());
    }

    #[test]
    fn what_a_call_throws_is_caught_where_it_is_made() {
        let glue = "  __wbg_a: function() { return handleError(function (arg0) {\n    return arg0.a();\n  }, arguments); },\n  b: 1\n";
        let caught = "  __wbg_a: function (arg0) { try {\n    return arg0.a();\n} catch (e) { return handleError(() => { throw e; }, []); } },\n  b: 1\n";
        assert_eq!(caught_in_place(glue), caught);
    }

    #[test]
    fn the_glue_starts_in_one_way_or_the_build_says_that_it_has_changed() {
        let glue = own_start("let wasm;\nasync function __wbg_load(module) {}\nexport { initSync };\n").unwrap();
        assert!(
            glue.starts_with("let wasm;\n") && glue.contains("export default") && !glue.contains("initSync"),
            "{glue}"
        );
        assert!(own_start("let wasm;\n").is_err());
    }

    #[test]
    fn the_glue_gets_a_loader_of_its_own() {
        let glue = "import * as import1 from \"./__wasm_split.js\"\nimport * as import2 from \"./__wasm_split.js\"\nlet wasm;\n\"./__wasm_split.js\": import1,\n\"./__wasm_split.js\": import2,\n";
        let glue = own_loader(glue).unwrap();
        assert!(glue.contains("const import1 = new Proxy({}, { get: () => there });"), "{glue}");
        assert!(!glue.contains("import *") && !glue.contains("import2"), "{glue}");
        assert!(glue.contains("\"./__wasm_split.js\": import1,"), "{glue}");
        assert!(own_loader("let wasm;\n").is_err());
    }
}
