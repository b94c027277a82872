//! Builds the site for readers: Trunk assembles the app and the static files, and `cutset prerender` writes the pages.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::Instant;

use crate::code::{self, Code};
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::snapshot::Stamp;
use crate::ticker::Ticker;
use crate::tools::{self, npm, rustup};
use crate::{bindgen, editor, publish, reader, shell};

/// The settings of a build.
#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    /// Leaves Binaryen out unless it is installed already. The page's code is larger then, and there sooner.
    pub(crate) fast: bool,
    /// Where the site will be found, for the sitemap, for previews of links, and for the page for what is not found.
    pub(crate) url: Option<String>,
    /// The program that writes the pages, unless a new one is built.
    pub(crate) cutset: Option<PathBuf>,
}

/// Whether `dist/` was built from today's sources with these options.
pub(crate) fn is_current(project: &Project, options: &Options) -> bool {
    stamp(project, options).is_current()
}

fn stamp(project: &Project, options: &Options) -> Stamp {
    let url = options.url.clone().or_else(|| std::env::var("CUTSET_URL").ok());
    Stamp::new(project, project.dist(), format!("{options:?} {url:?} {}", project.find("npm").is_some()))
}

/// Builds the whole site in `dist/`, and what it needs for that. A build that fails leaves `dist/` as it was.
pub(crate) fn build(project: &Project, options: &Options) -> Result<(), Problem> {
    let _lock = project.lock("dist")?;
    let (started, stamp) = (Instant::now(), stamp(project, options));
    if stamp.is_current() {
        println!("dist/ is up to date");
        return Ok(());
    }
    println!("Step 1 of 2: compiling the page's code, with cutset and the playground's file reader in the background");
    let _ticker = Ticker::start(|minutes| println!("Still building dist/, {minutes} min so far"));
    let (Compiled { code, reader, binaryen }, cutset) = thread::scope(|scope| {
        let cutset = scope.spawn(|| match &options.cutset {
            Some(program) => program.canonicalize().map_err(Problem::at(program)),
            None => cutset(project, Priority::Low),
        });
        Ok::<_, Problem>((compile(project, options, shell::run)?, shell::join(cutset)?))
    })?;

    println!("Step 2 of 2: writing the pages, and splitting, shrinking and compressing the code");
    let staging = project.target().join("staging");
    trunk(project, &code, &staging)?;
    let mut prerender = prerender(project, &cutset, &staging, None);
    prerender.arg("--reader").arg(reader).arg("--last").arg(project.dist());
    prerender.args(options.url.iter().flat_map(|url| ["--url", url]));
    if let Some(binaryen) = &binaryen {
        prerender.arg("--binaryen").arg(binaryen).args(["--wasm-bindgen", tools::WASM_BINDGEN.pinned.program]);
        prerender.arg("--linked").arg(bindgen::linked(project, code::PROFILE).join("ui.wasm"));
    }
    shell::hear(&mut prerender)?;
    publish::mirror(&staging, &project.dist())?;
    // If npm is there and Binaryen is not, the network may be back next time.
    if binaryen.is_some() || options.fast || project.find("npm").is_none() {
        stamp.save()?;
    }
    println!("Built dist/ in {}", shell::spoken(started.elapsed()));
    Ok(())
}

/// The WASM of a release, and the optional tools that were found for it.
pub(crate) struct Compiled {
    code: Code,
    /// The folder of the playground's file reader.
    reader: PathBuf,
    binaryen: Option<PathBuf>,
}

/// Compiles all WASM of a release, and installs the tools that the site needs. `run` runs the app's compiler.
pub(crate) fn compile<T>(
    project: &Project,
    options: &Options,
    run: fn(&mut Command) -> Result<T, Problem>,
) -> Result<Compiled, Problem> {
    rustup::ready_target(project, tools::WASM)?;
    let binaryen = if options.fast { npm::binaryen(project) } else { npm::install_binaryen(project) };
    let code = Code::prepare(project, binaryen.is_some())?;
    // The app takes longest and ends on one core, so everything else fills the time that it leaves.
    thread::scope(|scope| {
        let trunk = scope.spawn(|| tools::TRUNK.ready(project));
        let bindgen = scope.spawn(|| tools::WASM_BINDGEN.ready(project));
        let reader = scope.spawn(|| reader::release(project));
        scope.spawn(|| editor::bundle(project));
        run(&mut code.cargo_build(project))?;
        shell::join(trunk).and(shell::join(bindgen))?;
        Ok(Compiled { code, reader: shell::join(reader)?, binaryen })
    })
}

/// Builds the native `cutset` with all that a release needs, and returns its path.
pub(crate) fn cutset(project: &Project, priority: Priority) -> Result<PathBuf, Problem> {
    shell::hear(project.cargo_at(priority).args(["build", "--locked", "--package", "cutset"]))?;
    Ok(cutset_in(&project.target().join("debug")))
}

/// Returns the path of `cutset` in a profile's folder.
pub(crate) fn cutset_in(folder: &Path) -> PathBuf {
    folder.join(format!("cutset{}", std::env::consts::EXE_SUFFIX))
}

/// Returns the command that writes the pages into `out`.
pub(crate) fn prerender(project: &Project, cutset: &Path, out: &Path, pagefind: Option<&Path>) -> Command {
    let mut prerender = project.command(cutset);
    prerender.args(["prerender", "--out"]).arg(out).arg("--cache").arg(project.target().join("site-cache"));
    prerender.args(pagefind.iter().flat_map(|program| [Path::new("--pagefind"), program]));
    if let Some(editor) = editor::bundled(project) {
        prerender.arg("--editor").arg(editor);
    }
    prerender
}

/// Has Trunk put the compiled app and the static files into `out`.
fn trunk(project: &Project, code: &Code, out: &Path) -> Result<(), Problem> {
    let mut trunk = project.command(tools::TRUNK.pinned.program);
    // Trunk refuses the usual value of NO_COLOR. It is held offline, so that it can't download other tools than ours.
    trunk.env_remove("NO_COLOR").env("TRUNK_OFFLINE", "true").env("TRUNK_SKIP_VERSION_CHECK", "true");
    // This turns the hooks in `Trunk.toml` into no-ops. They would inherit the app's compiler flags, and we do their work.
    trunk.env("CARGO_ALIAS_XTASK", "--version");
    shell::hear(code.give(&mut trunk).args(["build", "--release", "--dist"]).arg(out)).map(drop)
}
