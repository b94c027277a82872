//! Runs wasm-bindgen on a module that cargo has linked.

use std::fs;
use std::path::{Path, PathBuf};

use crate::problem::Problem;
use crate::project::Project;
use crate::{shell, tools};

/// wasm-bindgen makes millions of small allocations. With these, glibc takes memory in large pieces and keeps it, which
/// saves a fifth of the time. Other allocators ignore them.
const GLIBC_TUNABLES: &str = "glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:\
    glibc.malloc.trim_threshold=4000000000:glibc.malloc.tcache_count=30000";

/// Returns the folder in which cargo links a profile's WASM.
pub(crate) fn linked(project: &Project, profile: &str) -> PathBuf {
    project.target().join(tools::WASM).join(profile)
}

/// Writes a module's glue and WASM into `out`, unless they were made from the module as it is now.
pub(crate) fn bind(project: &Project, module: &Path, out: &Path, args: &[&str]) -> Result<(), Problem> {
    // Written last, so that an interrupted run is repeated.
    let stamp = module.with_extension("bound");
    let linked_at = fs::metadata(module).and_then(|about| about.modified()).map_err(Problem::at(module))?;
    let inputs = format!("{linked_at:?} {args:?}");
    if out.is_dir() && fs::read_to_string(&stamp).is_ok_and(|saved| saved == inputs) {
        return Ok(());
    }
    tools::WASM_BINDGEN.ready(project)?;
    let mut bind = project.command(tools::WASM_BINDGEN.pinned.program);
    bind.env("GLIBC_TUNABLES", GLIBC_TUNABLES);
    shell::run(bind.args(args).args(["--no-typescript", "--out-dir"]).arg(out).arg(module))?;
    fs::write(&stamp, inputs).map_err(Problem::at(&stamp))
}
