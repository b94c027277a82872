//! The steps that need Node or a browser, and the sites that they run against.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use super::tally::Tally;
use crate::draft::FunctionNames;
use crate::problem::Problem;
use crate::project::{Priority, Project};
use crate::shell::{self, hear};
use crate::snapshot::{Snapshot, Stamp};
use crate::tools::{self, npm};
use crate::{browser, draft, editor, publish, reader, site};

/// The specs that need no site and no browser.
const SCRIPTS: [&str; 3] = ["lint", "progress-store", "types"];
/// The specs of the quick tier.
const SMOKE: [&str; 10] = [
    "dropped",
    "each-protocol",
    "first-repair",
    "lesson-endings",
    "partition-by-mouse",
    "predict",
    "room",
    "search",
    "share",
    "text-widths",
];
/// The specs that visit every lesson.
const LESSONS: [&str; 2] = ["lessons-on-a-laptop", "lessons-on-a-phone"];
/// The other specs of the release tier.
const RELEASE: [&str; 13] = [
    "attack",
    "budgets",
    "drawings",
    "dropped",
    "first-repair",
    "in-sight",
    "lab-mounts",
    "looks",
    "offline",
    "playground",
    "projector",
    "request-scenes",
    "scenes",
];

/// A site to test.
#[derive(Clone, Copy)]
pub(super) enum Site {
    Draft,
    Release,
}

impl Site {
    pub(super) fn build(self, project: &Project) -> Result<String, Problem> {
        match self {
            Self::Draft => build_draft(project).map(|_| String::new()),
            Self::Release => {
                // For npm, which brings Binaryen: the limits on the page's size count on it.
                browser::ready(project, &[])?;
                hear(project.cargo().args(["xtask", "build"]))
            }
        }
    }

    /// Returns its folder. The draft is brought up to date; `dist/` is tested as it is, with whatever options it was built.
    pub(super) fn ready(self, project: &Project) -> Result<PathBuf, Problem> {
        match self {
            Self::Draft => build_draft(project),
            Self::Release if project.dist().join("index.html").is_file() => Ok(project.dist()),
            Self::Release => Err(Problem::new("there is no built site to test: `cargo xtask build`")),
        }
    }
}

/// Builds the draft from the same code as `serve`, in a folder that no server is writing to.
fn build_draft(project: &Project) -> Result<PathBuf, Problem> {
    let _lock = project.lock("tested-draft")?;
    let folder = project.target().join("tested-draft");
    let stamp = Stamp::new(project, folder.clone(), String::new());
    if stamp.is_current() {
        return Ok(folder);
    }
    publish::clear(&folder)?;
    let (cutset, reader) = thread::scope(|scope| {
        let cutset = scope.spawn(|| site::cutset(project, Priority::Normal));
        let bindgen = scope.spawn(|| tools::WASM_BINDGEN.ready(project));
        hear(&mut draft::compile_app(project, Priority::Low)?).and(shell::join(bindgen))?;
        let reader = scope.spawn(|| draft::reader(project));
        draft::publish_app(project, FunctionNames::Strip, &folder)?;
        Ok::<_, Problem>((shell::join(cutset)?, shell::join(reader)?))
    })?;
    browser::ready(project, &[])?;
    editor::bundle(project);
    let pagefind = npm::install_pagefind(project);
    hear(draft::prerender(project, &cutset, &folder, pagefind.as_deref()).arg("--reader").arg(reader))?;
    if draft::has_npm_tools(project) {
        stamp.save()?;
    }
    Ok(folder)
}

pub(super) fn compile(project: &Project) -> Result<String, Problem> {
    browser::ready(project, &[])?;
    site::compile(project, &site::Options::default(), hear).map(|_| String::new())
}

pub(super) fn wasm(project: &Project) -> Result<String, Problem> {
    let mut cargo = project.cargo();
    reader::select(cargo.args(["test", "--package", "wasm-tests", "--test", "*"]));
    hear(browser::with_wasm_runner(project, &mut cargo)?)
}

pub(super) fn scripts(project: &Project) -> Result<String, Problem> {
    let mut npm = npm_run(project, "specs")?;
    // The editor is checked against CodeMirror's types.
    editor::try_bundle(project)?;
    hear(npm.args(files(&SCRIPTS)))
}

pub(super) fn smoke(project: &Project) -> Result<String, Problem> {
    hear(&mut in_chromium(project, Site::Draft, &SMOKE)?)
}

pub(super) fn release(project: &Project) -> Result<String, Problem> {
    hear(in_chromium(project, Site::Release, &LESSONS)?.args(files(&RELEASE)))
}

pub(super) fn lesson(project: &Project, site: Site, id: &str) -> Result<String, Problem> {
    hear(in_chromium(project, site, &LESSONS)?.env("CUTSET_LESSON", id))
}

pub(super) fn one(project: &Project, site: Site, name: &str) -> Result<String, Problem> {
    let output = hear(&mut in_chromium(project, site, &[name])?)?;
    if Tally::read(&output).passed > 0 { Ok(output) } else { Err(Problem::new(output + "no test was run")) }
}

pub(super) fn all(project: &Project) -> Result<String, Problem> {
    in_all_browsers(project, "test")
}

pub(super) fn long(project: &Project) -> Result<String, Problem> {
    in_all_browsers(project, "long")
}

fn in_chromium(project: &Project, site: Site, specs: &[&str]) -> Result<Command, Problem> {
    let mut npm = npm_run(project, "specs")?;
    npm.args(files(specs)).env("CUTSET_DIST", site.ready(project)?);
    npm.env("CUTSET", site::cutset(project, Priority::Normal)?);
    Ok(npm)
}

fn in_all_browsers(project: &Project, script: &str) -> Result<String, Problem> {
    Site::Release.ready(project)?;
    browser::ready(project, &[browser::FIREFOX])?;
    browser::ready_webkit(project);
    hear(npm_run(project, script)?.env("CUTSET", site::cutset(project, Priority::Normal)?))
}

/// Returns the command that runs a script of the browser tests' `package.json`.
fn npm_run(project: &Project, script: &str) -> Result<Command, Problem> {
    browser::ready(project, &[])?;
    browser::install_drivers(project)?;
    let mut npm = project.command("npm");
    npm.args(["run", "--silent", script, "--"]).current_dir(project.at("tests/browser"));
    npm.envs(browser::paths(project)).env("CHROMIUM_SHELL", browser::headless_shell(project).unwrap_or_default());
    Ok(npm)
}

fn files(specs: &[&str]) -> impl Iterator<Item = String> {
    specs.iter().map(|name| format!("specs/{name}.test.js"))
}

/// Returns the id of the lesson that an id, an address or a file's path names.
pub(super) fn find_lesson(project: &Project, given: &str) -> Result<String, Problem> {
    let names = names_in(project, "content", ".md");
    let mut ids: Vec<_> = names.iter().filter_map(|name| Some(name.split_once('/')?.1.to_owned())).collect();
    // Deeper files are the labs of earlier editions.
    ids.retain(|id| !id.contains('/'));
    ids.sort();
    find("lesson", &ids, given.trim_end_matches('/').trim_end_matches(".md"))
}

/// Returns the name of the spec that a name or a file's path means, such as `long/why`.
pub(super) fn find_spec(project: &Project, given: &str) -> Result<String, Problem> {
    find("spec", &names_in(project, "tests/browser/specs", ".test.js"), given.trim_end_matches(".test.js"))
}

fn names_in(project: &Project, folder: &str, ending: &str) -> Vec<String> {
    let all = Snapshot::take(&project.at(folder), &[""]);
    all.files().filter_map(|file| Some(file.to_str()?.strip_suffix(ending)?.replace('\\', "/"))).collect()
}

fn find(kind: &str, names: &[String], given: &str) -> Result<String, Problem> {
    let by_path = names.iter().filter(|name| Path::new(given).ends_with(name)).max_by_key(|name| name.len());
    let found = by_path.or_else(|| names.iter().find(|name| !given.is_empty() && Path::new(name).ends_with(given)));
    found.cloned().ok_or_else(|| Problem::new(format!("there is no {kind} `{given}`; there are {}", names.join(", "))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spec_of_a_tier_exists() {
        for name in [&SCRIPTS[..], &SMOKE, &LESSONS, &RELEASE].concat() {
            assert_eq!(find_spec(&Project::here(), name).unwrap(), name);
        }
    }

    #[test]
    fn lessons_and_specs_are_found_by_name_or_by_path() {
        let project = Project::here();
        for given in ["quorums", "consistency/quorums/", "content/consistency/quorums.md"] {
            assert_eq!(find_lesson(&project, given).unwrap(), "quorums");
        }
        for (given, name) in [("why", "long/why"), ("tests/browser/specs/long/share.test.js", "long/share")] {
            assert_eq!(find_spec(&project, given).unwrap(), name);
        }
        assert!(find_lesson(&project, "quorum").unwrap_err().to_string().contains("quorums"));
        assert!(find_spec(&project, "").is_err());
    }
}
