//! Builds the stock site for a program that doesn't embed it, such as one from `cargo install --git`.
//!
//! Cargo keeps the program's source in a checkout that we must not write to. So the source is copied to the user's
//! cache and built there. The finished site is moved into place with one rename, so a half-built site is never served.

use std::ffi::OsStr;
use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, io};

use crate::error::CliError;
use crate::output;

/// Build output, downloads and version control, which a copy of the source doesn't need.
const SKIPPED_DIRS: [&str; 5] = [".git", ".tools", "dist", "node_modules", "target"];

/// The folders in which the stock site is built and kept.
#[derive(Clone, Debug)]
pub(crate) struct InstalledSite {
    source_dir: PathBuf,
    site_dir: PathBuf,
    /// The copy of the source to build in, or `None` to build in `source_dir` itself.
    build_dir: Option<PathBuf>,
}

impl InstalledSite {
    /// Returns the folders for the running program.
    pub(crate) fn locate() -> Self {
        Self::new(&super::source_root(), user_cache_dir())
    }

    /// Uses a cache folder per revision for Cargo's checkouts. Any other source tree is built in place.
    fn new(source_dir: &Path, cache_dir: Option<PathBuf>) -> Self {
        let source_dir = source_dir.to_owned();
        match (cache_dir, cargo_checkout_id(&source_dir)) {
            (Some(cache_dir), Some(id)) => {
                let root = cache_dir.join("cutset");
                Self { source_dir, site_dir: root.join(&id), build_dir: Some(root.join("building").join(&id)) }
            }
            _ => Self { site_dir: source_dir.join("dist"), source_dir, build_dir: None },
        }
    }

    /// Returns the site's folder, if the site has been built.
    pub(crate) fn built_dir(&self) -> Option<&Path> {
        self.site_dir.join("index.html").is_file().then_some(&self.site_dir)
    }

    /// Returns an error that explains how to get the site built.
    pub(crate) fn not_built_error(&self) -> CliError {
        CliError(if self.source_dir.is_dir() {
            "There is no course to serve yet.\n\
             `cutset serve --build` builds it once, in about twenty minutes, and then serves it"
                .to_owned()
        } else {
            format!(
                "There is no course to serve, and its source is no longer in {}.\n\
                 Install this program again, then run `cutset serve --build`",
                self.source_dir.display()
            )
        })
    }

    /// Builds the site, resuming an interrupted build if there is one.
    pub(crate) fn build_if_missing(&self) -> Result<(), CliError> {
        if self.built_dir().is_some() {
            return Ok(());
        }
        if !self.source_dir.is_dir() {
            return Err(self.not_built_error());
        }
        require_build_tools(&env::var_os("PATH").unwrap_or_default())?;
        match &self.build_dir {
            Some(build_dir) => self.build_in(build_dir, |program| run_xtask_build(build_dir, Some(program))),
            None => run_xtask_build(&self.source_dir, None),
        }
    }

    /// Builds in a copy of the source. `build` gets the path of this program, and must leave the site in `dist/`.
    fn build_in(&self, build_dir: &Path, build: impl Fn(&Path) -> Result<(), CliError>) -> Result<(), CliError> {
        let to_cli_error = |error| CliError(format!("can't build the course in {}: {error}", build_dir.display()));
        let builds_root = build_dir.parent().unwrap_or(build_dir);
        fs::create_dir_all(builds_root).map_err(to_cli_error)?;
        let _lock = acquire_build_lock(&builds_root.with_extension("lock")).map_err(to_cli_error)?;
        // Another process may have built the site while this one waited.
        if self.built_dir().is_some() {
            return Ok(());
        }
        if !build_dir.is_dir() {
            // Remove the unfinished builds of other revisions.
            fs::remove_dir_all(builds_root).map_err(to_cli_error)?;
            let partial_copy = builds_root.join("part");
            copy_source(&self.source_dir, &partial_copy).map_err(to_cli_error)?;
            fs::rename(&partial_copy, build_dir).map_err(to_cli_error)?;
        }
        build(&env::current_exe().map_err(to_cli_error)?)?;
        fs::rename(build_dir.join("dist"), &self.site_dir).map_err(to_cli_error)?;
        // This frees gigabytes. If it fails, the next build tries again.
        let _ = fs::remove_dir_all(builds_root);
        Ok(())
    }
}

/// Waits for an exclusive lock, which is held until the returned file is dropped.
/// On a file system without locks, the build goes ahead unlocked.
fn acquire_build_lock(path: &Path) -> io::Result<File> {
    let file = File::create(path)?;
    if let Err(TryLockError::WouldBlock) = file.try_lock() {
        output::println("Waiting for another process that is building the course");
        file.lock()?;
    }
    Ok(file)
}

/// Returns `PROJECT-HASH-REVISION` if the folder is one of Cargo's `git/checkouts/PROJECT-HASH/REVISION`.
fn cargo_checkout_id(source_dir: &Path) -> Option<String> {
    let project_dir = source_dir.parent()?;
    let is_cargo_checkout = project_dir.parent()?.ends_with("git/checkouts");
    is_cargo_checkout.then(|| format!("{}-{}", file_name(project_dir), file_name(source_dir)))
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn user_cache_dir() -> Option<PathBuf> {
    let variable = if cfg!(windows) { "LOCALAPPDATA" } else { "XDG_CACHE_HOME" };
    let configured = env::var_os(variable).map(PathBuf::from).filter(|path| path.is_absolute());
    let default_in_home = if cfg!(target_os = "macos") { "Library/Caches" } else { ".cache" };
    configured.or_else(|| Some(env::home_dir()?.join(default_in_home)))
}

/// Reports missing tools up front, rather than minutes into the build.
fn require_build_tools(search_path: &OsStr) -> Result<(), CliError> {
    let is_installed = |program: &str| {
        let file = format!("{program}{}", env::consts::EXE_SUFFIX);
        env::split_paths(search_path).any(|dir| dir.join(&file).is_file())
    };
    let mut missing = Vec::new();
    if !is_installed("cargo") || !is_installed("rustup") {
        missing.push("rustup (https://rustup.rs)");
    }
    // On Windows, Rust finds the compiler without `PATH`.
    if !cfg!(windows) && !["cc", "gcc", "clang"].into_iter().any(is_installed) {
        missing.push("a C compiler, such as gcc or clang");
    }
    if missing.is_empty() {
        return Ok(());
    }
    Err(CliError(format!("To build the course, first install {}", missing.join(" and "))))
}

/// Runs `cargo xtask build`. Given a `program`, the build writes the pages with it instead of compiling a new `cutset`.
fn run_xtask_build(project_dir: &Path, program: Option<&Path>) -> Result<(), CliError> {
    let mut cargo = Command::new("cargo");
    cargo.args(["xtask", "build"]).current_dir(project_dir);
    if let Some(program) = program {
        cargo.arg("--cutset").arg(program);
        // Override the user's directories, so that the artifacts are removed along with the copy.
        let target_dir = project_dir.join("target");
        cargo.env("CARGO_TARGET_DIR", &target_dir).env("CARGO_BUILD_BUILD_DIR", &target_dir);
    }
    output::println(format_args!("Building the course, once, in {}", project_dir.display()));
    let status = cargo.status().map_err(|error| CliError(format!("can't run `cargo`: {error}")))?;
    if !status.success() {
        return Err(CliError("The build didn't finish; run `cutset serve --build` to resume it".into()));
    }
    Ok(())
}

fn copy_source(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let name = entry.file_name();
        if SKIPPED_DIRS.iter().any(|skipped| *skipped == name) {
            continue;
        }
        if entry.file_type()?.is_dir() {
            copy_source(&entry.path(), &to.join(name))?;
        } else {
            fs::copy(entry.path(), to.join(name))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use super::*;

    /// Creates a source tree where `cargo install --git` would put it, with the cache under the same root.
    fn create_cargo_checkout(root: &Path, revision: &str) -> InstalledSite {
        let source = root.join("home/git/checkouts/course-0123/").join(revision);
        for file in
            ["Cargo.toml", "content/lesson.md", ".cargo/config.toml", ".git/HEAD", "target/old", "dist/index.html"]
        {
            let path = source.join(file);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, revision).unwrap();
        }
        InstalledSite::new(&source, Some(root.join("cache")))
    }

    fn list_names(folder: &Path) -> Vec<String> {
        let mut names: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| file_name(&entry.unwrap().path())).collect();
        names.sort();
        names
    }

    #[test]
    fn an_interrupted_build_resumes_and_is_not_served_until_it_finishes() {
        let root = tempfile::tempdir().unwrap();
        let installed = create_cargo_checkout(root.path(), "a1b2c3d");
        let build_dir = installed.build_dir.clone().unwrap();
        let copied = RefCell::new(Vec::new());
        let interrupted = installed.build_in(&build_dir, |_| {
            copied.replace(list_names(&build_dir));
            fs::create_dir(build_dir.join("dist")).unwrap();
            fs::write(build_dir.join("dist/index.html"), "half").unwrap();
            Err(CliError("interrupted".into()))
        });
        assert_eq!(interrupted, Err(CliError("interrupted".into())));
        assert_eq!(copied.take(), [".cargo", "Cargo.toml", "content"], "only the source is copied");
        assert_eq!(installed.built_dir(), None, "a half-built site isn't served");

        let resumed = installed.build_in(&build_dir, |_| {
            assert_eq!(fs::read_to_string(build_dir.join("dist/index.html")).unwrap(), "half", "earlier work is kept");
            fs::write(build_dir.join("dist/index.html"), "whole").unwrap();
            Ok(())
        });
        assert_eq!(resumed, Ok(()));
        let site = installed.built_dir().expect("the site is built");
        assert_eq!(fs::read_to_string(site.join("index.html")).unwrap(), "whole");
        assert!(!build_dir.exists(), "the build folder is removed");
        assert_eq!(installed.build_in(&build_dir, |_| panic!("a finished site must not be rebuilt")), Ok(()));
    }

    #[test]
    fn a_new_revision_gets_its_own_build_and_removes_the_old_one() {
        let root = tempfile::tempdir().unwrap();
        let [old, new] = ["a1b2c3d", "e4f5a6b"].map(|revision| create_cargo_checkout(root.path(), revision));
        let old_build_dir = old.build_dir.clone().unwrap();
        let new_build_dir = new.build_dir.clone().unwrap();
        assert!(old.build_in(&old_build_dir, |_| Err(CliError(String::new()))).is_err());
        new.build_in(&new_build_dir, |_| {
            assert!(!old_build_dir.exists());
            fs::create_dir(new_build_dir.join("dist")).unwrap();
            fs::write(new_build_dir.join("dist/index.html"), "new").map_err(|error| CliError(error.to_string()))
        })
        .unwrap();
        assert_eq!(old.built_dir(), None);
        assert!(new.built_dir().is_some());
    }

    #[test]
    fn an_ordinary_checkout_is_built_in_place() {
        let root = tempfile::tempdir().unwrap();
        let installed = InstalledSite::new(root.path(), Some(root.path().join("cache")));
        assert_eq!((installed.build_dir.as_deref(), installed.built_dir()), (None, None));
        assert!(installed.not_built_error().to_string().contains("`cutset serve --build` builds it"));
        fs::create_dir(root.path().join("dist")).unwrap();
        fs::write(root.path().join("dist/index.html"), "").unwrap();
        assert_eq!(installed.built_dir(), Some(&*root.path().join("dist")));
        let gone = InstalledSite::new(&root.path().join("gone"), None);
        assert!(gone.build_if_missing().unwrap_err().to_string().contains("Install this program again"));
    }

    #[test]
    #[cfg(unix)]
    fn missing_tools_are_reported_before_the_build() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().as_os_str();
        let missing = || require_build_tools(path).map_err(|error| error.to_string());
        let both = missing().unwrap_err();
        assert!(both.contains("rustup") && both.contains("C compiler"), "{both}");
        for program in ["cargo", "rustup"] {
            fs::write(folder.path().join(program), "").unwrap();
        }
        let compiler = missing().unwrap_err();
        assert!(!compiler.contains("rustup") && compiler.contains("C compiler"), "{compiler}");
        fs::write(folder.path().join("clang"), "").unwrap();
        assert_eq!(missing(), Ok(()));
    }
}
