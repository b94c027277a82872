//! Generates the file tables that `stock::embedded` includes. They are empty without the feature `embed`.

use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{env, fs};

struct InputFile {
    /// The path inside the program: relative, with forward slashes.
    embedded_path: String,
    disk_path: PathBuf,
    gzip_path: Option<PathBuf>,
    len: u64,
    modified: SystemTime,
}

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=build.rs");
    let mut site = Vec::new();
    let mut sources = Vec::new();
    if env::var_os("CARGO_FEATURE_EMBED").is_some() {
        let root = Path::new(&env::var("CARGO_MANIFEST_DIR")?).join("../..");
        for dir in ["dist", "content", "style"] {
            println!("cargo::rerun-if-changed={}", root.join(dir).display());
        }
        if !root.join("dist/index.html").is_file() {
            return Err("there is no site in dist/ to embed; run `cargo xtask build` first".into());
        }
        collect_files(&root.join("dist"), "", &mut site)?;
        collect_files(&root.join("content"), "content/", &mut sources)?;
        collect_files(&root.join("style"), "style/", &mut sources)?;
    }

    let mut texts = Vec::new();
    let site_table = generate_table("SITE", site, &mut texts)?;
    let sources_table = generate_table("SOURCES", sources, &mut texts)?;
    let out_dir = PathBuf::from(env::var("OUT_DIR")?);
    fs::write(out_dir.join("site.rs"), site_table + &sources_table)?;
    #[cfg(feature = "embed")]
    {
        // Quality 5 takes seconds even in an unoptimised build script. The highest would save only another fifth.
        let params = brotli::enc::BrotliEncoderParams { quality: 5, lgwin: 24, ..Default::default() };
        brotli::BrotliCompress(&mut texts.as_slice(), &mut fs::File::create(out_dir.join("texts.br"))?, &params)?;
    }
    Ok(())
}

/// Collects the files under `dir`, except hidden files and compressed copies.
///
/// A gzip copy is recorded with its original. Brotli copies are of no use, because browsers accept them only over
/// HTTPS.
fn collect_files(dir: &Path, prefix: &str, files: &mut Vec<InputFile>) -> Result<(), Box<dyn Error>> {
    for entry in fs::read_dir(dir)? {
        let disk_path = entry?.path().canonicalize()?;
        let name = disk_path.file_name().and_then(|name| name.to_str()).ok_or("a file name is not valid UTF-8")?;
        if name.starts_with('.') || name.ends_with(".br") || name.ends_with(".gz") {
            continue;
        }
        let embedded_path = format!("{prefix}{name}");
        if disk_path.is_dir() {
            collect_files(&disk_path, &format!("{embedded_path}/"), files)?;
            continue;
        }
        let gzip_path = disk_path.with_file_name(format!("{name}.gz"));
        let metadata = disk_path.metadata()?;
        files.push(InputFile {
            embedded_path,
            disk_path,
            gzip_path: gzip_path.is_file().then_some(gzip_path),
            len: metadata.len(),
            modified: metadata.modified()?,
        });
    }
    Ok(())
}

/// Returns the Rust code of a static `EmbeddedFiles`, and appends the pages and sources to `texts`.
fn generate_table(name: &str, mut files: Vec<InputFile>, texts: &mut Vec<u8>) -> Result<String, Box<dyn Error>> {
    files.sort_by(|a, b| a.embedded_path.cmp(&b.embedded_path));
    let mut code = format!("static {name}: EmbeddedFiles = EmbeddedFiles {{ entries: &[\n");
    for InputFile { embedded_path, disk_path, gzip_path, len, .. } in &files {
        let storage = if is_page_or_source(embedded_path) {
            let start = texts.len();
            texts.extend(fs::read(disk_path)?);
            format!("Text {{ start: {start}, has_gzip: {} }}", gzip_path.is_some())
        } else if let Some(gzip_path) = gzip_path {
            format!("Gzip(include_bytes!({gzip_path:?}))")
        } else {
            format!("Plain(include_bytes!({disk_path:?}))")
        };
        writeln!(code, "Entry {{ path: {embedded_path:?}, storage: Storage::{storage}, len: {len} }},")?;
    }
    let newest = files.iter().map(|file| file.modified).max().unwrap_or(SystemTime::UNIX_EPOCH);
    writeln!(code, "], modified_s: {} }};", newest.duration_since(SystemTime::UNIX_EPOCH)?.as_secs())?;
    Ok(code)
}

fn is_page_or_source(path: &str) -> bool {
    path.starts_with("style/") || [".html", ".md", ".toml"].iter().any(|extension| path.ends_with(extension))
}
