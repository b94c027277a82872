//! Packs a built site for hosts. `cargo xtask package` runs it.

mod archive;
mod checksums;
mod files;
mod old_frames;

use std::env;
use std::path::PathBuf;
use std::process::ExitCode;

// `zip` compresses with flate2, but doesn't enable a backend for it. Our dependency does.
use flate2 as _;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

const USAGE: &str = "\
Usage:
  release-zip SITE OUT         Write OUT/cutset-site.zip, and checksums of everything in OUT
  release-zip --checksums OUT  Write only the checksums
  release-zip --keep OLD SITE  Add an older site's frames to SITE";

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn run() -> Result<()> {
    let args: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    match args.as_slice() {
        [flag, out_dir] if flag.as_os_str() == "--checksums" => checksums::write(out_dir),
        [site_dir, out_dir] => {
            archive::write(site_dir, &out_dir.join("cutset-site.zip"))?;
            checksums::write(out_dir)
        }
        [flag, old_site, site_dir] if flag.as_os_str() == "--keep" => {
            let summary = old_frames::copy_missing(old_site, site_dir)
                .map_err(|error| format!("--keep {}: {error}", old_site.display()))?;
            println!("{summary}");
            Ok(())
        }
        _ => Err(USAGE.into()),
    }
}
