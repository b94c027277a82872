//! Builds the site: the native `cutset` first, which writes the pages, then the page's WASM, through Trunk.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::Instant;

use crate::code::Code;
use crate::problem::Problem;
use crate::project::Project;
use crate::{reader, shell, tools};

/// What kind of site is built.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    /// Small and compressed, for readers; otherwise quick to build, for authors.
    pub(crate) release: bool,
    /// Whether Binaryen is installed if it is missing. Without, the page's code is larger, and there sooner.
    pub(crate) smallest: bool,
    /// Whether `cutset` may be built without what only a release needs, unless Binaryen is there to be used.
    pub(crate) lean: bool,
    /// Where the site will be found, for the sitemap, for previews of links, and for the page for what is not found.
    pub(crate) url: Option<String>,
    /// The program that writes the pages, unless a new one is built.
    pub(crate) cutset: Option<PathBuf>,
}

impl Options {
    /// The site as readers get it.
    pub(crate) fn release() -> Self {
        Self { release: true, smallest: true, lean: false, url: None, cutset: None }
    }

    /// The site as `serve` builds it: live labs soon matter more there than their last bytes.
    pub(crate) fn served() -> Self {
        Self { smallest: false, lean: true, ..Self::release() }
    }

    /// The site as its authors see it while they change it.
    pub(crate) fn draft() -> Self {
        Self { release: false, smallest: false, lean: true, url: None, cutset: None }
    }
}

/// What a build waits for once `cutset` is there, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stage {
    /// The page's code is compiled.
    Code,
    /// Trunk and wasm-bindgen are still being installed.
    Tools,
    /// Trunk makes the site of it.
    Pages,
}

/// Builds the whole site in `dist/`, and what it needs for that.
pub(crate) fn build(project: &Project, options: &Options) -> Result<(), Problem> {
    build_and_tell(project, options, &mut |_| Ok(()))
}

/// The same, and tells each stage as it begins.
pub(crate) fn build_and_tell(
    project: &Project,
    options: &Options,
    tell: &mut dyn FnMut(Stage) -> Result<(), Problem>,
) -> Result<(), Problem> {
    let started = Instant::now();
    tools::ready_target(project, tools::WASM)?;
    let binaryen = match options {
        Options { release: false, .. } => None,
        Options { smallest: true, .. } => tools::install_binaryen(project),
        _ => tools::binaryen(project),
    };
    if options.smallest && binaryen.is_none() {
        println!("There is no Binaryen (npm would bring it): the page's code stays twice as large");
    }
    if !tools::install_pagefind(project) {
        println!("There is no pagefind (npm would bring it): the site has no search");
    }
    let code = thread::scope(|scope| {
        // They are needed last, and take the processor that the rest leaves idle.
        let installed = scope.spawn(|| tools::ready(project));
        match &options.cutset {
            Some(program) => place(project, program)?,
            None => cutset(project, options.lean && binaryen.is_none())?,
        }
        tell(Stage::Code)?;
        let code = Code::compile(project, options, binaryen.is_some())?;
        tell(Stage::Tools)?;
        installed.join().expect("installing returns its problems").map(|()| code)
    })?;
    tell(Stage::Pages)?;
    trunk(project, options, &code, binaryen.as_deref())?;
    println!("Built dist/ in {}", shell::spoken(started.elapsed()));
    Ok(())
}

/// Builds a draft again after a change of its code: `cutset` and the page's WASM at once.
pub(crate) fn again(project: &Project) -> Result<(), Problem> {
    let options = Options::draft();
    let code = thread::scope(|scope| {
        let native = scope.spawn(|| cutset(project, options.lean));
        let code = Code::compile(project, &options, false);
        native.join().expect("building returns its problems").and(code)
    })?;
    trunk(project, &options, &code, None)
}

/// Builds the native `cutset`, which writes the pages and serves them; if `lean`, without what only a release needs.
pub(crate) fn cutset(project: &Project, lean: bool) -> Result<(), Problem> {
    println!("Building cutset");
    let features = lean.then_some("--no-default-features");
    shell::run(project.cargo().args(["build", "--locked", "--package", "cutset"]).args(features))
}

/// Puts a program in the place of the built `cutset`, where Trunk finds it.
fn place(project: &Project, program: &Path) -> Result<(), Problem> {
    let to = cutset_program(project);
    let copied = fs::create_dir_all(to.parent().unwrap_or(&to)).and_then(|()| fs::copy(program, &to));
    copied.map(drop).map_err(|error| Problem::new(format!("{} can't be copied: {error}", program.display())))
}

/// The built `cutset`.
pub(crate) fn cutset_program(project: &Project) -> PathBuf {
    project.target().join("debug").join(format!("cutset{}", std::env::consts::EXE_SUFFIX))
}

/// Writes the pages of an already built site again: all that a change of the lessons needs.
pub(crate) fn pages(project: &Project) -> Result<(), Problem> {
    let mut prerender = project.command(cutset_program(project));
    shell::run(give_pagefind(project, &mut prerender).arg("prerender").arg("--out").arg(project.dist()).arg("--quick"))
}

/// Has Trunk make the site of the page's code and, in its hook, the pages.
fn trunk(project: &Project, options: &Options, code: &Code, binaryen: Option<&Path>) -> Result<(), Problem> {
    println!("Writing the site");
    let mut trunk = project.command("trunk");
    // Trunk refuses the usual value of NO_COLOR. It is held offline, so that it can't download other tools than ours.
    trunk.arg("build").env_remove("NO_COLOR").env("TRUNK_OFFLINE", "true").env("TRUNK_SKIP_VERSION_CHECK", "true");
    code.give(trunk.args(["--log", "warn"]));
    if options.release {
        trunk.arg("--release");
    } else {
        trunk.env("CUTSET_QUICK", "true");
    }
    if let Some(url) = &options.url {
        trunk.env("CUTSET_URL", url);
    }
    trunk.env("CUTSET_READER", reader::bind(project)?);
    give_pagefind(project, &mut trunk);
    if let Some(binaryen) = binaryen {
        give_tools(project, binaryen, &mut trunk);
    }
    shell::run(&mut trunk)
}

/// What `cutset prerender` indexes the pages with, if it is there.
fn give_pagefind<'a>(project: &Project, command: &'a mut Command) -> &'a mut Command {
    if let Some(program) = project.find(tools::PAGEFIND.program) {
        command.env("CUTSET_PAGEFIND", program);
    }
    command
}

/// What Trunk's hook parts the page's code with and makes it small.
fn give_tools(project: &Project, binaryen: &Path, trunk: &mut Command) {
    trunk.env("CUTSET_BINARYEN", binaryen);
    if let Some(program) = project.find(tools::WASM_BINDGEN.program) {
        trunk.env("CUTSET_WASM_BINDGEN", program);
    }
    trunk.env("CUTSET_LINKED", project.target().join(tools::WASM).join("wasm-release").join("app.wasm"));
}
