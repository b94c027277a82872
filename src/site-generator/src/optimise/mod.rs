//! What makes the page's code small for readers: it is parted, and goes through Binaryen and terser.

mod bundles;
mod merge;
mod names;
mod reorder;
mod split;
mod streams;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};

use self::bundles::Bundles;
use self::split::Parted;
use super::cache::{Cache, Key};
use super::shell::{Shell, rename, without_comments};
use super::{Parting, Problem, files, tool};

/// Makes the WASM smaller with npm's package `binaryen`, and the scripts with the `terser` that is installed beside it.
/// Both get names of their new content. What an earlier run made small is left alone.
pub(super) fn site(
    shell: &mut Shell,
    out: &Path,
    binaryen: &Path,
    parting: &Parting,
    cache: &Cache,
) -> Result<(), Problem> {
    if shell.app_wasm.contains("-opt-") {
        return Ok(());
    }
    let whole = out.join(&shell.app_wasm);
    if let Some(parted) = split::part(parting, out)? {
        prune(binaryen, &parted.glue, &parted.shared, &parted.first)?;
        shell.parts = write_chunks(&parted, out, binaryen, cache)?;
        files::write(&out.join(&shell.app_js), files::read(&parted.glue)?.as_bytes())?;
        shell.app_wasm = rename(out, &parted.first, "app-opt", "wasm")?;
        files::remove_all(&whole)?;
        fs::remove_dir_all(&parted.folder).map_err(|source| Problem::io(&parted.folder, source))?;
    } else {
        prune(binaryen, &out.join(&shell.app_js), &[], &whole)?;
        shrink(binaryen, [&whole], cache)?;
        shell.app_wasm = rename(out, &whole, "app-opt", "wasm")?;
    }
    let scripts = [
        (&mut shell.app_js, "app", true),
        (&mut shell.boot_js, "boot", true),
        (&mut shell.page_js, "page", false),
        (&mut shell.theme_js, "theme", false),
    ];
    for (name, stem, module) in scripts {
        let script = out.join(&*name);
        shorten(&binaryen.with_file_name(".bin").join("terser"), &script, module)?;
        *name = rename(out, &script, stem, "js")?;
    }
    Ok(())
}

/// Merges the later modules into files, and shrinks those and the first module. Returns the files that each chunk needs.
fn write_chunks(
    parted: &Parted,
    out: &Path,
    binaryen: &Path,
    cache: &Cache,
) -> Result<BTreeMap<String, Vec<String>>, Problem> {
    let unmergeable = |why| Problem::Shell(format!("the page's code can't be merged: {why}"));
    let modules = parted.others.iter().map(|module| read(module)).collect::<Result<Vec<_>, _>>()?;
    let end_of_constants = merge::end_of_constants(&parted.linked).map_err(unmergeable)?;
    let first = merge::with_variables(&read(&parted.first)?, &modules, end_of_constants).map_err(unmergeable)?;
    files::write(&parted.first, &first)?;

    let Bundles { contents, needs } = Bundles::new(parted, &modules);
    let merged = files::each(&Vec::from_iter(&contents), |(stem, modules)| {
        let path = parted.folder.join(format!("part-{stem}.wasm"));
        files::write(&path, &merge::merge(modules, end_of_constants).map_err(unmergeable)?).map(|()| path)
    })?;
    shrink(binaryen, merged.iter().chain([&parted.first]), cache)?;

    let mut names = BTreeMap::new();
    for (stem, path) in contents.keys().zip(&merged) {
        names.insert(stem, rename(out, path, &format!("part-{stem}"), "wasm")?);
    }
    let named = |stems: Vec<String>| stems.iter().map(|stem| names[stem].clone()).collect();
    Ok(needs.into_iter().map(|(chunk, stems)| (chunk, named(stems))).collect())
}

fn read(path: &Path) -> Result<Vec<u8>, Problem> {
    fs::read(path).map_err(|source| Problem::io(path, source))
}

/// Takes out of a WASM what neither the glue nor `others` reach through its exports, and shortens the names that it shares
/// with the glue.
fn prune(binaryen: &Path, glue: &Path, others: &[String], module: &Path) -> Result<(), Problem> {
    let graph = module.with_extension("graph.json");
    let script = files::read(glue)?;
    files::write(&graph, export_graph(&script, others).as_bytes())?;
    let mut metadce = Command::new(binaryen.join("bin").join("wasm-metadce"));
    // Without it, the WASM is larger, and that is all.
    let _ = tool::run(metadce.arg(module).arg("-f").arg(&graph).arg("-g").arg("-o").arg(module));
    files::remove_all(&graph)?;
    let (script, code) = names::shortened(&script, &read(module)?)?;
    files::write(glue, script.as_bytes())?;
    files::write(module, &code)
}

/// Makes WASM smaller, each file in its place. Binaryen runs only on those whose result the cache doesn't have.
fn shrink<'a>(binaryen: &Path, modules: impl IntoIterator<Item = &'a PathBuf>, cache: &Cache) -> Result<(), Problem> {
    let version = read(&binaryen.join("package.json"))?;
    let (modules, mut due) = (Vec::from_iter(modules), Vec::new());
    for &module in &modules {
        let key = Key::new("binaryen", &[&version, SMALLER.as_bytes(), &read(module)?]);
        match cache.get(&key) {
            Some(smaller) => files::write(module, &smaller)?,
            None => due.push((module, key)),
        }
    }
    run_binaryen(binaryen, due.iter().map(|(module, _)| *module))?;
    due.iter().try_for_each(|(module, key)| cache.put(key, &read(module)?))?;
    let unreadable = |why| Problem::Shell(format!("Binaryen's output can't be read: {why}"));
    let reorder = |module: &&PathBuf| {
        files::write(module, &reorder::similar_functions_together(&read(module)?).map_err(unreadable)?)
    };
    files::each(&modules, reorder).map(drop)
}

const SMALLER: &str = include_str!("smaller.mjs");

/// Runs `smaller.mjs` on the modules, in as many shares at once as there are processors.
fn run_binaryen<'a>(binaryen: &Path, modules: impl Iterator<Item = &'a PathBuf>) -> Result<(), Problem> {
    let size = |module: &PathBuf| fs::metadata(module).map_or(0, |about| about.len());
    let mut modules: Vec<(u64, &PathBuf)> = modules.map(|module| (size(module), module)).collect();
    modules.sort_unstable_by_key(|(size, _)| Reverse(*size));
    let mut shares = vec![(0, Vec::new()); thread::available_parallelism().map_or(1, usize::from)];
    for (size, module) in modules {
        if let Some((all, share)) = shares.iter_mut().min_by_key(|(all, _)| *all) {
            *all += size;
            share.push(module);
        }
    }
    shares.retain(|(_, share)| !share.is_empty());
    files::each(&shares, |(_, share)| {
        let mut node = Command::new("node");
        node.args(["--input-type=module", "--eval", SMALLER]);
        tool::run(node.arg(binaryen.join("index.js")).args(share))
    })
    .map(drop)
}

/// The exports that the glue and others use, but for the streams of Leptos' server functions, as wasm-metadce takes
/// them.
fn export_graph(glue: &str, others: &[String]) -> String {
    let mut names: Vec<&str> = glue
        .split("wasm.")
        .skip(1)
        .map(|rest| rest.split(|c: char| !(c.is_ascii_alphanumeric() || c == '_')).next().unwrap_or_default())
        .chain(others.iter().map(String::as_str))
        .filter(|name| !name.is_empty() && !name.contains("intounderlying"))
        .collect();
    names.sort_unstable();
    names.dedup();
    let root = serde_json::json!({ "name": "the page", "root": true, "reaches": names });
    let exports = names.iter().map(|name| serde_json::json!({ "name": name, "export": name }));
    serde_json::Value::Array(std::iter::once(root).chain(exports).collect()).to_string()
}

/// Says the same in a script with shorter names, or at least without comments if there is no `terser`.
fn shorten(terser: &Path, script: &Path, module: bool) -> Result<(), Problem> {
    let module = module.then_some("--module");
    let mut whole = Command::new(terser);
    whole.arg(script).args(module).args(["--compress", "--mangle", "--output"]).arg(script);
    tool::run(&mut whole).or_else(|_| files::write(script, without_comments(&files::read(script)?).as_bytes()))
}
