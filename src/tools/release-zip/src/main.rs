//! `pack SITE OUT`: puts a built site into `OUT/cutset-site.zip`, and the digest of everything in `OUT` into `SHA256SUMS`.
//! `pack --keep OLD SITE`: adds to a built site the frames of an older one ([`keep`]).
//!
//! `cargo xtask package` runs it. Of what it packs it knows only where the guide for hosts and the frames are.

mod keep;

use std::error::Error;
use std::fmt::Write as _;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

// It provides the backend of the compressor that `zip` uses.
use flate2 as _;
use sha2::{Digest as _, Sha256};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// The folder that the zip unpacks to.
const FOLDER: &str = "cutset";
/// Within the site: what a host reads first. It lies beside the folder too.
const GUIDE: &str = "hosting/README.txt";
const SUMS: &str = "SHA256SUMS";

fn main() -> ExitCode {
    let args: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let done = match &args[..] {
        [site, out] => zip(site, &out.join("cutset-site.zip")).and_then(|()| sums(out)),
        [flag, old, site] if flag.as_os_str() == "--keep" => keep::frames(old, site).map(|kept| println!("{kept}")),
        _ => Err("pack SITE OUT, or pack --keep OLD SITE".into()),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

/// Writes every file of the site but hidden ones.
fn zip(site: &Path, to: &Path) -> Result<(), Box<dyn Error>> {
    let mut zip = ZipWriter::new(File::create(to)?);
    let mut add = |name: String, path: &Path| -> Result<(), Box<dyn Error>> {
        // All get the time of packing: who asks whether a page is newer than the last site's is told so.
        zip.start_file(name, SimpleFileOptions::default().compression_method(method(path)).unix_permissions(0o644))?;
        io::copy(&mut File::open(path)?, &mut zip)?;
        Ok(())
    };
    add("README.txt".into(), &site.join(GUIDE))?;
    for name in files(site)? {
        add(format!("{FOLDER}/{name}"), &site.join(&name))?;
    }
    zip.finish()?;
    Ok(())
}

/// What is compressed already gains nothing.
fn method(path: &Path) -> CompressionMethod {
    let packed = ["br", "gz", "png", "woff2"].map(Some);
    let extension = path.extension().and_then(|extension| extension.to_str());
    if packed.contains(&extension) { CompressionMethod::Stored } else { CompressionMethod::Deflated }
}

/// Digests in the form that `sha256sum --check` reads.
fn sums(folder: &Path) -> Result<(), Box<dyn Error>> {
    let mut text = String::new();
    for name in files(folder)?.iter().filter(|name| *name != SUMS) {
        let mut digest = Sha256::new();
        io::copy(&mut File::open(folder.join(name))?, &mut digest)?;
        writeln!(text, "{:x}  {name}", digest.finalize())?;
    }
    fs::write(folder.join(SUMS), text)?;
    Ok(())
}

/// The files below a folder as paths with slashes, in order, without hidden ones.
fn files(folder: &Path) -> Result<Vec<String>, Box<dyn Error>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().into_string().map_err(|name| format!("{} is not text", name.display()))?;
        if name.starts_with('.') {
            continue;
        }
        if entry.path().is_dir() {
            found.extend(files(&entry.path())?.iter().map(|inner| format!("{name}/{inner}")));
        } else {
            found.push(name);
        }
    }
    found.sort();
    Ok(found)
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use super::*;

    #[test]
    fn the_zip_holds_the_site_in_one_folder_and_the_guide_beside_it() {
        let site = tempfile::tempdir().unwrap();
        let out = tempfile::tempdir().unwrap();
        for (name, text) in [("index.html", "home"), ("a/b/index.html", "deep"), (GUIDE, "guide"), (".stage", "no")] {
            let path = site.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        let to = out.path().join("site.zip");
        zip(site.path(), &to).unwrap();
        let mut zip = zip::ZipArchive::new(File::open(&to).unwrap()).unwrap();
        let mut names: Vec<String> = zip.file_names().map(|name| name.unwrap().into_owned()).collect();
        names.sort();
        assert_eq!(names, ["README.txt", "cutset/a/b/index.html", "cutset/hosting/README.txt", "cutset/index.html"]);
        let mut text = String::new();
        zip.by_name("cutset/a/b/index.html").unwrap().read_to_string(&mut text).unwrap();
        assert_eq!(text, "deep");
        assert!(zip.by_name("README.txt").unwrap().last_modified().unwrap().year() > 2020, "files have a real date");
    }

    #[test]
    fn digests_are_written_as_sha256sum_reads_them() {
        let out = tempfile::tempdir().unwrap();
        fs::write(out.path().join("x"), "abc").unwrap();
        sums(out.path()).unwrap();
        sums(out.path()).unwrap();
        let digest = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        assert_eq!(fs::read_to_string(out.path().join(SUMS)).unwrap(), format!("{digest}  x\n"));
    }
}
