//! `cargo xtask doctor`: lists the installed tools, and says how to get the missing ones.

use crate::error::{Error, Result};
use crate::project::Project;
use crate::system::programs::{self, Program};
use crate::tools::{self, WASM_TARGET, npm, rustup};
use crate::{shell, system};

/// Fails only if Rust or a C compiler is missing, because no task works without them.
pub(crate) fn run(project: &Project) -> Result<()> {
    let rust_version = shell::read_version(&mut project.command("rustc"));
    print_status("Rust", rust_version.as_deref(), "https://rustup.rs");
    print_program_status(project, programs::C_COMPILER);

    println!("\nInstalled automatically on first use:");
    let target_status = rustup::has_target(project, WASM_TARGET).then_some("installed");
    print_status(WASM_TARGET, target_status, &format!("rustup target add {WASM_TARGET}"));
    for tool in [tools::TRUNK.pinned, tools::WASM_BINDGEN.pinned, npm::BINARYEN, npm::TERSER, npm::PAGEFIND] {
        let version = tool.is_installed(project).then_some(tool.version);
        print_status(tool.package, version, "`cargo xtask serve --release` installs it (npm packages need npm)");
    }

    for (heading, group) in [
        ("Needed for `cargo xtask test`, which installs them when run as root", programs::QUICK_TIER),
        ("Also needed for `test --only static`", &[programs::SHELLCHECK]),
        ("Also needed for `test --only wasm`", &[programs::CHROMEDRIVER]),
        ("Also needed for `test --only release`", programs::WEB_SERVERS),
        ("Also needed for `test --full`", &[programs::FIREFOX]),
        ("Optional, for the WebKit tests in `test --full`", programs::WEBKIT),
    ] {
        println!("\n{heading}:");
        for &program in group {
            print_program_status(project, program);
        }
    }

    if rust_version.is_none() || programs::C_COMPILER.find(project).is_none() {
        return Err(Error::new("\nEvery task needs both Rust and a C compiler"));
    }
    Ok(())
}

fn print_program_status(project: &Project, program: Program) {
    let details = program.find(project).map(|path| match shell::read_version(&mut project.command(&path)) {
        Some(version) => format!("{version} ({})", path.display()),
        None => path.display().to_string(),
    });
    print_status(program.name, details.as_deref(), &system::install_hint(&[program]));
}

/// `details` is `None` for a missing tool.
fn print_status(name: &str, details: Option<&str>, install_hint: &str) {
    match details {
        Some(details) => println!("  ok       {name}: {details}"),
        None => println!("  missing  {name}: {install_hint}"),
    }
}
