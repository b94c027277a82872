//! What is installed, what is missing, and how to get it.

use crate::problem::Problem;
use crate::project::Project;
use crate::system::System;
use crate::tools::{self, npm, rustup};
use crate::{browser, shell};

/// Looks at everything that any task needs. Fails if something is missing that no task installs by itself.
pub(crate) fn run(project: &Project) -> Result<(), Problem> {
    let mut missing = 0;
    let rust = shell::version(&mut project.command("rustc"));
    missing += line("Rust", rust, "https://rustup.rs");
    missing += program(project, &browser::COMPILER);

    println!("\nInstalled when it is first needed:");
    let target = rustup::has_target(project, tools::WASM).then(|| "installed".to_owned());
    line(tools::WASM, target, &format!("rustup target add {}", tools::WASM));
    for tool in [tools::TRUNK.pinned, tools::WASM_BINDGEN.pinned, npm::BINARYEN, npm::TERSER, npm::PAGEFIND] {
        let found = tool.is_ready(project).then(|| tool.version.to_owned());
        line(tool.package, found, "cargo xtask build (for those of npm, where npm is there)");
    }

    for (heading, programs) in [
        ("For `cargo xtask test`, which installs them for root where the system has them", &browser::QUICK[..]),
        ("For `test --only release` as well", &browser::SERVERS),
        ("For `test --full` as well", &[browser::CHROMEDRIVER, browser::FIREFOX]),
        ("For its tests in WebKit, which are left out without", &browser::WEBKIT),
    ] {
        println!("\n{heading}:");
        for needed in programs {
            program(project, needed);
        }
    }
    if missing == 0 { Ok(()) } else { Err(Problem::new("\nSomething is missing that nothing works without")) }
}

/// Prints one of the system's programs and returns how many are missing.
fn program(project: &Project, needed: &browser::Needed) -> u32 {
    let found = needed.find(project).map(|path| match shell::version(&mut project.command(&path)) {
        Some(version) => format!("{version} ({})", path.display()),
        None => path.display().to_string(),
    });
    line(needed.what, found, &browser::how(System::here(), &[needed]))
}

/// Prints one thing and returns how many are missing.
fn line(what: &str, found: Option<String>, how: &str) -> u32 {
    if let Some(found) = found {
        println!("  ok       {what}: {found}");
        0
    } else {
        println!("  missing  {what}: {how}");
        1
    }
}
