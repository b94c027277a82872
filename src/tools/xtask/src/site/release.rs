//! `cargo xtask build`: the optimised site. Trunk assembles the app and the static files, and `cutset prerender` writes
//! the pages.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;
use std::{env, thread};

use super::app::AppBuild;
use super::stamp::Stamp;
use super::{cutset, editor, file_reader, wasm};
use crate::error::{Error, Result};
use crate::project::{Priority, Project};
use crate::timing::{Ticker, format_duration};
use crate::tools::{self, npm, rustup};
use crate::{files, shell};

#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    /// Skips Binaryen unless it is already installed. The build is faster, but the WASM is larger.
    pub(crate) fast: bool,
    /// The site's public address, for the sitemap, link previews and the 404 page.
    pub(crate) url: Option<String>,
    /// An existing program to write the pages with, instead of building one.
    pub(crate) cutset: Option<PathBuf>,
}

/// Builds the site in `dist/`, installing tools as needed. A failed build leaves `dist/` unchanged.
pub(crate) fn build(project: &Project, options: &Options) -> Result<()> {
    let _lock = project.lock("dist")?;
    let started = Instant::now();
    let stamp = stamp(project, options);
    if stamp.is_up_to_date() {
        println!("dist/ is up to date");
        return Ok(());
    }

    println!("Step 1 of 2: compiling the app, with cutset and the playground's file reader in the background");
    let _ticker = Ticker::start(|minutes| println!("Still building dist/, {minutes} min so far"));
    let (compiled, cutset) = thread::scope(|scope| -> Result<_> {
        let cutset_job = scope.spawn(|| match &options.cutset {
            Some(program) => program.canonicalize().map_err(Error::io(program)),
            None => cutset::build(project, Priority::Low),
        });
        let compiled = compile_wasm(project, options, shell::run)?;
        Ok((compiled, shell::join(cutset_job)?))
    })?;

    println!("Step 2 of 2: writing the pages, and splitting, shrinking and compressing the code");
    let staging_dir = project.target_dir().join("staging");
    run_trunk(project, &compiled.app, &staging_dir)?;
    let mut prerender = cutset::prerender_command(project, &cutset, &staging_dir, None);
    prerender.arg("--reader").arg(&compiled.file_reader_dir).arg("--last").arg(project.dist_dir());
    if let Some(url) = &options.url {
        prerender.args(["--url", url]);
    }
    if let Some(binaryen_dir) = &compiled.binaryen_dir {
        prerender.arg("--binaryen").arg(binaryen_dir).args(["--wasm-bindgen", tools::WASM_BINDGEN.pinned.program]);
        prerender.arg("--linked").arg(wasm::artifact_dir(project, wasm::RELEASE_PROFILE).join(wasm::APP_MODULE));
    }
    shell::run_quietly(&mut prerender)?;
    files::mirror(&staging_dir, &project.dist_dir())?;

    // If npm failed to install Binaryen, leave the build stale, because the network may be back next time.
    if compiled.binaryen_dir.is_some() || options.fast || project.find_program("npm").is_none() {
        stamp.save()?;
    }
    println!("Built dist/ in {}", format_duration(started.elapsed()));
    if options.url.is_none() && env::var_os("CUTSET_URL").is_none() {
        println!("Without --url, it has no sitemap, canonical links, pictures in link previews or oEmbed");
    }
    Ok(())
}

/// Returns whether `dist/` was built from the current sources with these options.
pub(crate) fn is_up_to_date(project: &Project, options: &Options) -> bool {
    stamp(project, options).is_up_to_date()
}

fn stamp(project: &Project, options: &Options) -> Stamp {
    let url = options.url.clone().or_else(|| env::var("CUTSET_URL").ok());
    let has_npm = project.find_program("npm").is_some();
    Stamp::new(project, &project.dist_dir(), format!("{options:?} {url:?} {has_npm}"))
}

pub(crate) struct CompiledWasm {
    app: AppBuild,
    file_reader_dir: PathBuf,
    /// `None` if Binaryen is unavailable, in which case the WASM is neither split nor shrunk.
    binaryen_dir: Option<PathBuf>,
}

/// Compiles the app and the file reader, and installs the tools for the rest of the build. `run_cargo` runs the app's
/// build, so the caller decides whether its output is shown.
pub(crate) fn compile_wasm(
    project: &Project,
    options: &Options,
    run_cargo: fn(&mut Command) -> Result<()>,
) -> Result<CompiledWasm> {
    rustup::ensure_target(project, tools::WASM_TARGET)?;
    let binaryen_dir = if options.fast { npm::find_binaryen(project) } else { npm::ensure_binaryen_or_warn(project) };
    let app = AppBuild::prepare(project, binaryen_dir.is_some())?;
    // The app takes longest and finishes on a single core, so everything else runs in the background.
    thread::scope(|scope| {
        let trunk_job = scope.spawn(|| tools::TRUNK.ensure_installed(project));
        let bindgen_job = scope.spawn(|| tools::WASM_BINDGEN.ensure_installed(project));
        let file_reader_job = scope.spawn(|| file_reader::build_release(project));
        scope.spawn(|| editor::bundle_or_warn(project));
        run_cargo(&mut app.cargo_command(project))?;
        shell::join(trunk_job)?;
        shell::join(bindgen_job)?;
        Ok(CompiledWasm { app, file_reader_dir: shell::join(file_reader_job)?, binaryen_dir })
    })
}

/// Puts the compiled app and the static files into `out_dir`.
fn run_trunk(project: &Project, app: &AppBuild, out_dir: &Path) -> Result<()> {
    let mut trunk = tools::trunk_command(project);
    app.set_env(&mut trunk);
    // Offline, it has to use our pinned tools instead of downloading others.
    trunk.env("TRUNK_OFFLINE", "true").env("TRUNK_SKIP_VERSION_CHECK", "true");
    // Turn the hooks in `Trunk.toml` into no-ops. We do their work here, and they would inherit the app's compiler flags.
    trunk.env("CARGO_ALIAS_XTASK", "--version");
    shell::run_quietly(trunk.args(["build", "--release", "--dist"]).arg(out_dir))
}
