//! What the tests need of the system: browsers, Node, and the web servers that hosts use.
//!
//! They are the system's own packages. They are installed for root, and anyone else is told the command.

use std::path::PathBuf;
use std::process::Command;
use std::sync::Mutex;

use crate::problem::Problem;
use crate::project::Project;
use crate::system::{self, Package, System};
use crate::{shell, tools};

/// The oldest Node that the browser tests' libraries accept.
const NODE_MIN: u32 = 20;
/// The Node that npm can bring where the system's is too old.
const NODE_PACKAGE: &str = "node@22";

/// Chromium and Firefox as Debian's packages, for Ubuntu.
const CHROMIUM_ARCHIVE: &str = "ppa:xtradeb/apps";
const FIREFOX_ARCHIVE: &str = "ppa:mozillateam/ppa";

/// A program of the system's.
#[derive(Clone, Copy)]
pub(crate) struct Needed {
    /// What it is, as a person calls it.
    pub(crate) what: &'static str,
    /// The names that it goes by.
    programs: &'static [&'static str],
    /// What brings it.
    package: Package,
    /// The environment variable in which a user can give its path, and in which the tests get it.
    variable: Option<&'static str>,
}

const fn needed(what: &'static str, programs: &'static [&'static str], package: Package) -> Needed {
    Needed { what, programs, package, variable: None }
}

const CHROMIUM: Needed = needed(
    "Chromium",
    &[
        "chromium",
        "chromium-browser",
        "google-chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    ],
    Package::new("chromium", "chromium", "chromium").on_ubuntu_from(CHROMIUM_ARCHIVE),
)
.named_by("CHROMIUM");

/// All that the quick tier needs.
pub(crate) const QUICK: [Needed; 3] = [
    CHROMIUM,
    needed("Node", &["node"], Package::new("nodejs", "nodejs", "nodejs")),
    needed("npm", &["npm"], Package::new("npm", "nodejs-npm", "npm")),
];

/// The web servers that hosts use.
pub(crate) const SERVERS: [Needed; 2] = [
    needed("Python", &["python3"], Package::new("python3", "python3", "python")),
    needed("nginx", &["nginx", "/usr/sbin/nginx"], Package::new("nginx", "nginx", "nginx")).named_by("NGINX"),
];

pub(crate) const CHROMEDRIVER: Needed = needed(
    "ChromeDriver",
    &["chromedriver"],
    Package::new("chromium-driver", "chromedriver", "chromium").on_ubuntu_from(CHROMIUM_ARCHIVE),
)
.named_by("CHROMEDRIVER");

pub(crate) const FIREFOX: Needed = needed(
    "Firefox",
    &["firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox"],
    Package::new("firefox-esr", "firefox", "firefox").on_ubuntu_from(FIREFOX_ARCHIVE),
)
.named_by("FIREFOX");

/// What only the tests in WebKit need. Where it is missing, they are left out.
pub(crate) const WEBKIT: [Needed; 2] = [
    needed("WebKitWebDriver", &["WebKitWebDriver"], Package::new("webkit2gtk-driver", "webkitgtk6.0", "webkitgtk-6.0"))
        .named_by("WEBKIT"),
    needed("Xvfb", &["Xvfb"], Package::new("xvfb", "xorg-x11-server-Xvfb", "xorg-server-xvfb")).named_by("XVFB"),
];

/// Chromium's engine without the browser around it, in which the browser tests take half as long. Only Debian has it so.
const SHELL: Needed =
    needed("Chromium's headless shell", &["chromium-headless-shell"], Package::new("chromium-headless-shell", "", ""))
        .named_by("CHROMIUM_SHELL");

/// What the coordination service and the database are compared with. The test looks for ZooKeeper where Debian puts it.
pub(crate) const REAL: [Needed; 8] = [
    needed("etcd", &["etcd"], Package::new("etcd-server", "etcd", "etcd")),
    needed("etcdctl", &["etcdctl"], Package::new("etcd-client", "etcd", "etcd")),
    needed("HAProxy", &["haproxy"], Package::new("haproxy", "haproxy", "haproxy")),
    needed("nginx", &["nginx"], Package::new("nginx", "nginx", "nginx")),
    needed("Redis", &["redis-server"], Package::new("redis-server", "redis", "valkey")),
    needed("ZooKeeper", &["/usr/share/zookeeper/bin/zkServer.sh"], Package::new("zookeeper", "zookeeper", "zookeeper")),
    needed("a Java compiler", &["javac"], Package::new("default-jdk-headless", "java-devel", "jdk-openjdk")),
    // Debian keeps `initdb` off the path, in a folder that is named after its version.
    needed("PostgreSQL", &["initdb", "pg_ctlcluster"], Package::new("postgresql", "postgresql-server", "postgresql")),
];

/// What compiles and links Rust's programs.
pub(crate) const COMPILER: Needed =
    needed("C compiler", &["cc", "gcc", "clang", "cl"], Package::new("gcc libc6-dev", "gcc", "gcc"));

impl Needed {
    const fn named_by(self, variable: &'static str) -> Self {
        Self { variable: Some(variable), ..self }
    }

    /// Where it is, if it is there.
    pub(crate) fn find(&self, project: &Project) -> Option<PathBuf> {
        let given = self.variable.and_then(|variable| project.find(&std::env::var(variable).ok()?));
        let mut usual = self.programs.iter().filter_map(|program| project.find(program));
        given.or_else(|| usual.find(|program| !system::is_snap(program)))
    }
}

/// Installs what the quick tier needs, and `more`.
pub(crate) fn ready(project: &Project, more: &[Needed]) -> Result<(), Problem> {
    install(project, &[&QUICK, more].concat())?;
    node_is_new_enough(project)
}

/// Returns the environment variables that give tests the paths of the browsers and servers.
pub(crate) fn paths(project: &Project) -> Vec<(&'static str, PathBuf)> {
    let all = [CHROMIUM, CHROMEDRIVER, FIREFOX].into_iter().chain(SERVERS).chain(WEBKIT);
    all.filter_map(|needed| Some((needed.variable?, needed.find(project)?))).collect()
}

/// Sets up a cargo command to run its WASM in Chromium.
pub(crate) fn with_wasm_runner<'a>(project: &Project, cargo: &'a mut Command) -> Result<&'a mut Command, Problem> {
    tools::rustup::ready_target(project, tools::WASM)?;
    tools::WASM_TEST_RUNNER.ready(project)?;
    ready(project, &[CHROMEDRIVER])?;
    cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", tools::WASM_TEST_RUNNER.pinned.program);
    cargo.env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", project.at("tests/wasm/webdriver.json"));
    // In seconds. All labs of the course are run in one go, which takes longer than the usual 20.
    Ok(cargo.env("WASM_BINDGEN_TEST_TIMEOUT", "600").envs(paths(project)))
}

/// Sees to it that WebKit can be tested. Where it can't be, the rest still is, and this says so.
pub(crate) fn ready_webkit(project: &Project) {
    if let Err(problem) = install(project, &WEBKIT) {
        println!("{problem}\nUntil then, the tests in WebKit are left out");
    }
}

/// Chromium's headless shell, if it is there or can be installed.
pub(crate) fn headless_shell(project: &Project) -> Option<PathBuf> {
    if System::here() == Some(System::Debian) {
        // Without it the tests take Chromium itself.
        let _ = install(project, &[SHELL]);
    }
    SHELL.find(project)
}

/// The libraries that drive browsers.
pub(crate) fn install_drivers(project: &Project) -> Result<(), Problem> {
    let _lock = project.lock("drivers")?;
    let tests = project.at("tests/browser");
    let modified = |file| std::fs::metadata(tests.join(file)).and_then(|about| about.modified()).ok();
    // npm writes this file last.
    if modified("node_modules/.package-lock.json") > modified("package-lock.json").max(modified("package.json")) {
        return Ok(());
    }
    shell::hear(project.command("npm").args(["ci", "--no-audit", "--no-fund"]).current_dir(&tests)).map(drop)
}

fn install(project: &Project, all: &[Needed]) -> Result<(), Problem> {
    // Steps can run side by side, and a package manager can't.
    static INSTALLS: Mutex<()> = Mutex::new(());
    let _alone = INSTALLS.lock();
    let missing = || all.iter().filter(|needed| needed.find(project).is_none()).collect::<Vec<_>>();
    let (system, wanted) = (System::here(), missing());
    let packages: Vec<_> = wanted.iter().map(|needed| needed.package).collect();
    let installed = match system {
        Some(system) if !wanted.is_empty() && system.can_install(project, &packages) => {
            system.install(project, &packages)
        }
        _ => Ok(()),
    };
    let wanted = missing();
    if wanted.is_empty() {
        return Ok(());
    }
    let names = wanted.iter().map(|needed| needed.what).collect::<Vec<_>>().join(", ");
    let why = installed.err().map(|problem| format!("{problem}\n")).unwrap_or_default();
    let are_snaps = system == Some(System::Ubuntu) && wanted.iter().any(|needed| !needed.package.archive.is_empty());
    let snaps = if are_snaps { " (a snap can't read the tests' files)" } else { "" };
    Err(Problem::new(format!("{why}missing: {names}{snaps}\n{}", how(system, &wanted))))
}

/// How a person gets programs on a system.
pub(crate) fn how(system: Option<System>, needed: &[&Needed]) -> String {
    match system {
        Some(system) => system.by_hand(&needed.iter().map(|needed| needed.package).collect::<Vec<_>>()),
        None if cfg!(windows) => {
            "On Windows, run this in WSL: https://learn.microsoft.com/windows/wsl/install".to_owned()
        }
        None if let Some(command) = homebrew(needed).filter(|_| cfg!(target_os = "macos")) => command,
        None => {
            let programs = needed.iter().map(|needed| needed.programs.join(" or ")).collect::<Vec<_>>();
            format!("put on the path: {}", programs.join(", "))
        }
    }
}

/// The command that gets programs on macOS, if Homebrew has them all.
fn homebrew(needed: &[&Needed]) -> Option<String> {
    let package = |needed: &&Needed| match needed.programs[0] {
        "firefox-esr" => Some("firefox"),
        "node" | "npm" => Some("node"),
        "python3" => Some("python"),
        program @ ("chromium" | "chromedriver" | "nginx") => Some(program),
        _ => None,
    };
    let mut packages = needed.iter().map(package).collect::<Option<Vec<_>>>()?;
    packages.dedup();
    Some(format!("brew install {}", packages.join(" ")))
}

/// The version of Node, its first number.
pub(crate) fn node_version(project: &Project) -> Option<u32> {
    let said = shell::version(&mut project.command(project.find("node")?))?;
    said.trim_start_matches('v').split('.').next()?.parse().ok()
}

fn node_is_new_enough(project: &Project) -> Result<(), Problem> {
    if node_version(project).is_some_and(|version| version >= NODE_MIN) {
        return Ok(());
    }
    tools::npm::install(project, NODE_PACKAGE)?;
    match node_version(project) {
        Some(version) if version >= NODE_MIN => Ok(()),
        _ => Err(Problem::new(format!("the browser tests need Node {NODE_MIN} or newer"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn homebrew_has_all_that_the_tests_need() {
        let command = homebrew(&QUICK.iter().chain(&SERVERS).chain(&[CHROMEDRIVER, FIREFOX]).collect::<Vec<_>>());
        assert_eq!(command.as_deref(), Some("brew install chromium node python nginx chromedriver firefox"));
    }
}
