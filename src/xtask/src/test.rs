//! Everything that has to hold before a change is good.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::code::Code;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::shell::hear;
use crate::steps::{self, Early, Step};
use crate::tally::Tally;
use crate::{browser, package, reader, site, tools};

/// Begins the line on which a lab of `tests/hunt` gives the flags that it is hunted with.
const HUNT_FLAGS: &str = "# hunt: ";

const STEPS: [Step; 10] = [
    Step { name: "format", what: "is the code formatted", run: format },
    Step { name: "native", what: "the tests that need no browser", run: native },
    Step { name: "claims", what: "what the lessons claim of their labs", run: claims },
    Step { name: "hunt", what: "thousands of seeds of random faults, a simulated minute each", run: hunt },
    Step { name: "lint", what: "lints, warnings as errors, native and for the page", run: lint },
    Step { name: "compile", what: "the page's code, and the tools that the site is built with", run: compile },
    Step { name: "wasm", what: "the tests in WASM, in headless Chromium", run: wasm },
    Step { name: "build", what: "the site as readers get it", run: build },
    Step { name: "hosting", what: "the zip and the program that hosts get, on the servers they use", run: hosting },
    Step { name: "browser", what: "the built site in Chromium and in Firefox", run: in_browser },
];

/// Compiling the page's code keeps only one processor busy for minutes. It has target folders of its own.
const EARLY: Early = Early { step: "compile", with: "format" };

/// What takes long or needs servers of its own, so that it is run only when it is named.
const NAMED: [Step; 4] = [
    Step {
        name: "long",
        what: "each part of a page by itself, by mouse, by keyboard and on a phone",
        run: in_browser_long,
    },
    Step { name: "luck", what: "what the lessons claim of their labs, with thirty other seeds", run: luck },
    Step { name: "real", what: "the simulation beside etcd, ZooKeeper and PostgreSQL", run: real },
    Step { name: "install", what: "the program as `cargo install` brings it, and as hosts get it", run: install },
];

/// Runs all steps but those that take long, or the one that is named. Says whether all held.
pub(crate) fn run(project: &Project, only: Option<&str>) -> Result<bool, Problem> {
    let Some(name) = only else { return Ok(steps::run(project, &STEPS.each_ref(), EARLY)) };
    let all = STEPS.iter().chain(&NAMED);
    let Some(step) = all.clone().find(|step| step.name == name) else {
        let names: Vec<_> = all.map(|step| step.name).collect();
        return Err(Problem::new(format!("there is no step `{name}`; there are {}", names.join(", "))));
    };
    Ok(steps::run(project, &[step], EARLY))
}

fn format(project: &Project) -> Result<String, Problem> {
    hear(project.cargo().args(["fmt", "--all", "--check", "--", "--color", "never"]))
}

fn compile(project: &Project) -> Result<String, Problem> {
    // For npm, which brings Binaryen: the limits on the page's size count on it.
    browser::ready(project)?;
    site::compile(project, &site::Options::default(), hear).map(|_| String::new())
}

/// All packages, in two groups. Together, `pack` would change the features of the others' dependencies, and the tests could
/// no longer share their build with `cutset`'s.
const PACKAGES: [&[&str]; 2] = [&["--workspace", "--exclude", "pack"], &["--package", "pack"]];

fn lint(project: &Project) -> Result<String, Problem> {
    tools::rustup::ready_target(project, tools::WASM)?;
    let clippy =
        |args: &[&str]| hear(project.cargo().args(["clippy", "--locked"]).args(args).args(["--", "-D", "warnings"]));
    for packages in PACKAGES {
        clippy(&[packages, &["--all-targets"]].concat())?;
    }
    // The draft's `cutset`. With these dependencies, all others have the features that they were just checked with.
    clippy(&["--package", "cutset", "--no-default-features", "--features", "pagefind,resvg/text,tempfile/default"])?;
    let code = Code::prepare(project, tools::npm::binaryen(project).is_some())?;
    hear(code.cargo_clippy(project).args(["--", "-D", "warnings"]))
}

fn native(project: &Project) -> Result<String, Problem> {
    let test = |packages| hear(project.cargo().args(["test", "--locked", "--no-fail-fast"]).args(packages));
    match PACKAGES.map(test) {
        [Ok(most), Ok(rest)] => Ok(most + &rest),
        both => Err(Problem::new(both.map(|said| said.unwrap_or_else(|problem| problem.to_string())).join("\n"))),
    }
}

/// Returns a command that runs the newly built `cutset`.
fn cutset(project: &Project) -> Result<Command, Problem> {
    site::cutset(project, Priority::Normal).map(|program| project.command(program))
}

fn claims(project: &Project) -> Result<String, Problem> {
    let said = hear(cutset(project)?.args(["claims", "--strict"]))?;
    if Tally::read(&said).passed > 10 {
        Ok(said)
    } else {
        Err(Problem::new(format!("{said}too few claims were found")))
    }
}

fn luck(project: &Project) -> Result<String, Problem> {
    hear(cutset(project)?.args(["claims", "--seeds", "0..30"]))
}

fn real(project: &Project) -> Result<String, Problem> {
    browser::ready_real(project)?;
    let cutset = site::cutset(project, Priority::Normal)?;
    hear(project.command("npm").args(["ci", "--no-audit", "--no-fund"]).current_dir(project.at("tests/real")))?;
    // Its files run one after the other: the coordination service's histories are played in real time.
    hear(project.command("npm").arg("test").current_dir(project.at("tests/real")).env("CUTSET", cutset))
}

fn hunt(project: &Project) -> Result<String, Problem> {
    // The simulator is optimised in every profile: building all of it once more would take longer than the hunts.
    let cutset = site::cutset(project, Priority::Normal)?;
    let mut said = String::new();
    let files = fs::read_dir(project.at("tests/hunt")).map_err(|why| Problem::new(format!("tests/hunt: {why}")))?;
    let mut labs: Vec<PathBuf> = files.flatten().map(|file| file.path()).collect();
    labs.retain(|lab| lab.extension().is_some_and(|ending| ending == "toml"));
    labs.sort();
    for lab in labs {
        let text = fs::read_to_string(&lab).unwrap_or_default();
        let Some(flags) = text.lines().find_map(|line| line.strip_prefix(HUNT_FLAGS)) else {
            return Err(Problem::new(format!("{} needs a line such as `{HUNT_FLAGS}--seeds 0..200`", lab.display())));
        };
        let heard = hear(project.command(&cutset).arg("hunt").arg(&lab).args(flags.split_whitespace()))?;
        // Nothing is known of the rest of such a run, and these have no reason to flood.
        if heard.contains("A limit of the simulator stopped") {
            return Err(Problem::new(heard));
        }
        said += &heard;
    }
    Ok(said)
}

fn wasm(project: &Project) -> Result<String, Problem> {
    tools::rustup::ready_target(project, tools::WASM)?;
    tools::WASM_BINDGEN.ready(project)?;
    browser::ready(project)?;
    let driver = project.find("chromedriver").unwrap_or_default();
    hear(
        reader::select(project.cargo().args(["test", "--package", "wasm-tests", "--test", "*"]))
            .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner")
            // In seconds. All labs of the course are run in one go, which takes longer than the usual 20.
            .env("WASM_BINDGEN_TEST_TIMEOUT", "600")
            .env("CHROMEDRIVER", driver),
    )
}

fn build(project: &Project) -> Result<String, Problem> {
    browser::ready(project)?;
    hear(project.cargo().args(["xtask", "build"]))
}

fn hosting(project: &Project) -> Result<String, Problem> {
    with_packaged(project, &["hosts", "servers", "load", "own-course"])
}

fn install(project: &Project) -> Result<String, Problem> {
    tools::TRUNK.ready(project).and_then(|()| tools::WASM_BINDGEN.ready(project))?;
    // What it installs from git, cargo takes for the same as any revision that it compiled there before. So all but the
    // dependencies is compiled anew.
    hear(project.cargo().args(["clean", "--workspace", "--target-dir"]).arg(installed(project)))?;
    with_packaged(project, &["install"])
}

/// Where cargo compiles what the tests install.
fn installed(project: &Project) -> PathBuf {
    project.target().join("installed")
}

/// Runs tests of what hosts get.
fn with_packaged(project: &Project, tests: &[&str]) -> Result<String, Problem> {
    browser::ready(project)?;
    browser::install_drivers(project)?;
    let packaged = project.target().join("packaged-for-tests");
    // As it is released but for its speed: a second release build would take minutes.
    hear(&mut package::program(project, &[]))?;
    package::pack(project, &project.target().join("debug"), &packaged)?;
    // The other steps use the one without a site inside, which lies at the same place and is not compiled again.
    site::cutset(project, Priority::Normal)?;
    hear(
        project
            .command("node")
            .args(["--test", "--test-concurrency=1", "--test-reporter=spec"])
            .args(tests.iter().map(|name| format!("tests/hosting/{name}.test.js")))
            .env("CHROMIUM", browser::place_of(project, "Chromium"))
            .env("NGINX", browser::place_of(project, "nginx"))
            .env("CUTSET_PACKAGED", packaged)
            .env("CUTSET_INSTALL_TARGET", installed(project)),
    )
}

fn in_browser(project: &Project) -> Result<String, Problem> {
    browser_specs(project, "test")
}

fn in_browser_long(project: &Project) -> Result<String, Problem> {
    browser_specs(project, "long")
}

/// Runs a script of the browser tests' `package.json`.
fn browser_specs(project: &Project, script: &str) -> Result<String, Problem> {
    browser::ready(project)?;
    if !fs::exists(project.dist().join("index.html")).unwrap_or(false) {
        return Err(Problem::new("there is no built site to test: `cargo xtask build`"));
    }
    browser::install_drivers(project)?;
    browser::ready_webkit(project);
    let shell =
        std::env::var_os("CHROMIUM_SHELL").or_else(|| browser::headless_shell(project).map(PathBuf::into_os_string));
    hear(
        project
            .command("npm")
            .args(["run", "--silent", script])
            .current_dir(project.at("tests/browser"))
            .env("CHROMIUM", browser::place_of(project, "Chromium"))
            .env("CHROMIUM_SHELL", shell.unwrap_or_default())
            .env("FIREFOX", browser::place_of(project, "Firefox"))
            .env("WEBKIT", browser::place_of(project, "WebKitWebDriver"))
            .env("XVFB", browser::place_of(project, "Xvfb"))
            .env("CUTSET", site::cutset(project, Priority::Normal)?),
    )
}
