//! Shrinks WASM files in place, using Binaryen's npm package.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::{glue, reorder, stream_exports};
use crate::error::Error;
use crate::util::disk_cache::{CacheKey, DiskCache};
use crate::util::{files, parallel, process};

const SHRINK_SCRIPT: &str = include_str!("smaller.mjs");

pub(super) struct Binaryen<'a> {
    /// The folder `node_modules/binaryen`.
    pub(super) package: &'a Path,
    pub(super) cache: &'a DiskCache,
}

impl Binaryen<'_> {
    /// Removes the exports that are neither used by the glue nor in `extra_exports`, and the code that only they reach.
    pub(super) fn remove_unused_exports(
        &self,
        module: &Path,
        glue: &Path,
        extra_exports: &[String],
    ) -> Result<(), Error> {
        let graph = module.with_extension("graph.json");
        files::write(&graph, export_graph(&files::read_text(glue)?, extra_exports).as_bytes())?;
        let mut metadce = Command::new(self.package.join("bin").join("wasm-metadce"));
        metadce.arg(module).arg("-f").arg(&graph).arg("-g").arg("-o").arg(module);
        // If this fails, the module is larger but still correct.
        let _ = process::run(&mut metadce);
        files::remove(&graph)
    }

    /// Optimises the modules for size, and reorders their functions. Binaryen only runs if the cache has no result.
    pub(super) fn shrink(&self, modules: &[&Path]) -> Result<(), Error> {
        let version = files::read_bytes(&self.package.join("package.json"))?;
        let mut uncached = Vec::new();
        for &module in modules {
            let key = CacheKey::new("binaryen", &[&version, SHRINK_SCRIPT.as_bytes(), &files::read_bytes(module)?]);
            match self.cache.get(&key) {
                Some(shrunk) => files::write(module, &shrunk)?,
                None => uncached.push((module, key)),
            }
        }

        let batches = balanced_batches(uncached.iter().map(|(module, _)| *module).collect());
        parallel::try_map(&batches, |batch| {
            let mut node = Command::new("node");
            node.args(["--input-type=module", "--eval", SHRINK_SCRIPT]);
            process::run(node.arg(self.package.join("index.js")).args(&batch.modules))
        })?;
        for (module, key) in &uncached {
            self.cache.put(key, &files::read_bytes(module)?)?;
        }

        parallel::try_map(modules, |module| {
            let reordered = reorder::group_similar_functions(&files::read_bytes(module)?)
                .map_err(|error| Error::Asset(format!("can't parse Binaryen's output: {error}")))?;
            files::write(module, &reordered)
        })?;
        Ok(())
    }
}

/// The modules that one Node process shrinks.
#[derive(Clone, Default)]
struct Batch<'a> {
    modules: Vec<&'a Path>,
    total_bytes: u64,
}

/// Divides the modules into at most one batch per core, with similar total sizes.
fn balanced_batches(mut modules: Vec<&Path>) -> Vec<Batch<'_>> {
    let file_size = |module: &Path| fs::metadata(module).map_or(0, |metadata| metadata.len());
    modules.sort_by_cached_key(|module| Reverse(file_size(module)));
    let mut batches = vec![Batch::default(); parallel::core_count()];
    for module in modules {
        let smallest = batches.iter_mut().min_by_key(|batch| batch.total_bytes).expect("there is at least one core");
        smallest.total_bytes += file_size(module);
        smallest.modules.push(module);
    }
    batches.retain(|batch| !batch.modules.is_empty());
    batches
}

/// Lists the exports to keep, in wasm-metadce's JSON format. The glue refers to an export as `wasm.NAME`.
fn export_graph(glue: &str, extra_exports: &[String]) -> String {
    let used_by_glue = glue.split("wasm.").skip(1).filter_map(|rest| rest.split(glue::is_name_boundary).next());
    let names: BTreeSet<&str> = used_by_glue
        .chain(extra_exports.iter().map(String::as_str))
        .filter(|name| !name.is_empty() && !name.contains(stream_exports::NAME_MARKER))
        .collect();
    let mut nodes = vec![serde_json::json!({ "name": "the page", "root": true, "reaches": names })];
    nodes.extend(names.iter().map(|name| serde_json::json!({ "name": name, "export": name })));
    serde_json::Value::Array(nodes).to_string()
}
