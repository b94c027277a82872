//! A minimal `wasm-bindgen` command, with only the flags that this project and Trunk use.
//!
//! `cargo xtask` compiles it when it can't download the official command, which takes longer to compile because it
//! comes with a test runner and a web server.

use std::error::Error;
use std::process::ExitCode;

use lexopt::{Arg, Parser, ValueExt as _};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> ExitCode {
    let Err(error) = run(Parser::from_env()) else { return ExitCode::SUCCESS };
    eprintln!("wasm-bindgen (src/tools/bindgen): {error}");
    ExitCode::FAILURE
}

fn run(mut args: Parser) -> Result<(), Box<dyn Error>> {
    let mut out_dir = None;
    let mut bindgen = Bindgen::new();
    // Match the official command's defaults.
    bindgen.typescript(true).omit_default_module_path(false);
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("version") => {
                println!("wasm-bindgen {}", wasm_bindgen_shared::version());
                return Ok(());
            }
            Arg::Long("out-dir") => {
                out_dir = Some(args.value()?);
                continue;
            }
            Arg::Long("target") => match args.value()?.string()?.as_str() {
                "web" => bindgen.web(true)?,
                "no-modules" => bindgen.no_modules(true)?,
                other => return Err(format!("the target `{other}` isn't supported; use web or no-modules").into()),
            },
            Arg::Long("no-modules-global") => bindgen.no_modules_global(&args.value()?.string()?)?,
            Arg::Long("out-name") => bindgen.out_name(&args.value()?.string()?),
            Arg::Long("keep-lld-exports") => bindgen.keep_lld_exports(true),
            Arg::Long("no-demangle") => bindgen.demangle(false),
            Arg::Long("no-typescript") => bindgen.typescript(false),
            Arg::Long("remove-name-section") => bindgen.remove_name_section(true),
            Arg::Long("remove-producers-section") => bindgen.remove_producers_section(true),
            Arg::Value(module) => bindgen.input_path(module),
            other => return Err(other.unexpected().into()),
        };
    }
    let out_dir = out_dir.ok_or("--out-dir is missing")?;
    // `{:#}` includes the error's causes.
    bindgen.generate(out_dir).map_err(|error| format!("{error:#}").into())
}
