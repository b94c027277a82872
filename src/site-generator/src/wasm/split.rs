//! Splits the app into a main module, which mounts a lab, and side modules, which hold the later chunks.
//!
//! Splitting needs relocations, which wasm-bindgen discards. So this starts from the linker's output rather than
//! Trunk's, and then runs wasm-bindgen on the main module.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{glue, stream_exports};
use crate::error::Error;
use crate::util::{files, process};

#[derive(Clone, Copy)]
pub(crate) struct SplitInputs<'a> {
    pub(crate) linked_wasm: &'a Path,
    pub(crate) wasm_bindgen: &'a Path,
}

/// The splitter's output, before it is merged and shrunk.
pub(super) struct SplitModules {
    /// The temporary folder with all these files, which the caller has to remove.
    pub(super) folder: PathBuf,
    /// The code that was split.
    pub(super) linked_wasm: Vec<u8>,
    pub(super) main: PathBuf,
    /// wasm-bindgen's JavaScript for the main module.
    pub(super) glue: PathBuf,
    pub(super) side_modules: Vec<PathBuf>,
    /// The side modules that each chunk needs: first the shared ones, then its own.
    pub(super) modules_by_chunk: BTreeMap<String, Vec<PathBuf>>,
    /// The main module's exports that side modules import.
    pub(super) shared_exports: Vec<String>,
}

pub(super) fn run(inputs: SplitInputs, out: &Path) -> Result<SplitModules, Error> {
    let linked_wasm = stream_exports::remove(&files::read_bytes(inputs.linked_wasm)?)?;
    let folder = out.join(".parts");
    let unbound_main = folder.join("first.wasm");

    let mut options = wasm_split_cli_support::Options::new(&linked_wasm);
    options.output_dir = &folder;
    options.main_out_path = &unbound_main;
    options.link_name = glue::LOADER;
    let output = wasm_split_cli_support::transform(options)
        .map_err(|error| Error::Asset(format!("can't split {}: {error}", inputs.linked_wasm.display())))?;
    let mut modules_by_chunk = BTreeMap::new();
    for (chunk, stems) in output.prefetch_map {
        modules_by_chunk.insert(chunk, stems.iter().map(|stem| folder.join(format!("{stem}.wasm"))).collect());
    }

    let mut bindgen = Command::new(inputs.wasm_bindgen);
    // Side modules import the function table, which is one of the linker's exports.
    bindgen.args(["--target", "web", "--no-typescript", "--keep-lld-exports", "--out-name", "app"]);
    bindgen.arg("--out-dir").arg(&folder).arg(&unbound_main);
    process::run(&mut bindgen)?;
    let glue = folder.join("app.js");
    files::write(&glue, glue::patch(&files::read_text(&glue)?)?.as_bytes())?;

    Ok(SplitModules {
        linked_wasm,
        main: folder.join("app_bg.wasm"),
        glue,
        side_modules: output.split_modules,
        modules_by_chunk,
        shared_exports: parse_shared_exports(&files::read_text(&folder.join(glue::LOADER))?),
        folder,
    })
}

/// Returns the names in the loader's line `const { a, b, } = initSync(…)`.
fn parse_shared_exports(loader: &str) -> Vec<String> {
    let Some((before_call, _)) = loader.split_once(" = initSync(") else { return Vec::new() };
    let Some((_, after_brace)) = before_call.rsplit_once('{') else { return Vec::new() };
    let names = after_brace.trim_end_matches(['}', ' ']);
    names.split(',').map(|name| name.trim().to_owned()).filter(|name| !name.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_exports_are_read_from_the_loader() {
        let loader = "let a = { b: { } };\n  const { memory, __indirect_function_table, shared0,  } = initSync(undefined, undefined);\n";
        assert_eq!(parse_shared_exports(loader), ["memory", "__indirect_function_table", "shared0"]);
        assert!(parse_shared_exports("").is_empty());
    }
}
