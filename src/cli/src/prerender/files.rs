//! Files of the site: written only when they change, named by what is in them, and compressed beside themselves.
//!
//! It knows nothing of lessons or pages.

use std::fs;
use std::hash::Hasher as _;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use brotli::enc::BrotliEncoderParams;
use brotli::enc::backward_references::BrotliEncoderMode;

use super::Problem;

/// What is sent as text, or nearly so: everything else here is compressed already.
const COMPRESSED: [&str; 9] = ["html", "css", "js", "wasm", "svg", "txt", "xml", "json", "webmanifest"];

/// Below this many bytes a compressed copy saves no packet.
const WORTH_COMPRESSING: usize = 256;

/// Reads a text file.
pub(super) fn read(path: &Path) -> Result<String, Problem> {
    lesson::saved::text(path).map_err(|problem| Problem::Course(vec![problem]))
}

/// Writes a file if it is new or differs, and drops the compressed copies of what it replaces.
pub(super) fn write(path: &Path, content: &[u8]) -> Result<(), Problem> {
    if fs::read(path).is_ok_and(|old| old == content) {
        return Ok(());
    }
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|source| Problem::io(folder, source))?;
    }
    fs::write(path, content).map_err(|source| Problem::io(path, source))?;
    for sidecar in sidecars(path) {
        remove(&sidecar)?;
    }
    Ok(())
}

/// Writes a file of the site under a name made from its content, and returns that name.
pub(super) fn write_named(out: &Path, stem: &str, ending: &str, content: &str) -> Result<String, Problem> {
    let name = format!("{stem}-{}.{ending}", digest(content.as_bytes()));
    write(&out.join(&name), content.as_bytes())?;
    Ok(name)
}

/// Removes a file, if it is there.
pub(super) fn remove(path: &Path) -> Result<(), Problem> {
    match fs::remove_file(path) {
        Err(source) if source.kind() != std::io::ErrorKind::NotFound => Err(Problem::io(path, source)),
        _ => Ok(()),
    }
}

/// Removes a file and its compressed copies.
pub(super) fn remove_all(path: &Path) -> Result<(), Problem> {
    sidecars(path).iter().try_for_each(|sidecar| remove(sidecar))?;
    remove(path)
}

/// Sixteen hexadecimal digits that change when the content does. They guard caches, not secrets.
pub(super) fn digest(content: &[u8]) -> String {
    let mut digest = sim::Digest::default();
    digest.write(content);
    format!("{:016x}", digest.finish())
}

/// Every file under a folder, in order of path.
pub(super) fn walk(folder: &Path) -> Result<Vec<PathBuf>, Problem> {
    let mut found = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).map_err(|source| Problem::io(&folder, source))? {
            let path = entry.map_err(|source| Problem::io(&folder, source))?.path();
            if path.is_dir() { folders.push(path) } else { found.push(path) }
        }
    }
    found.sort();
    Ok(found)
}

/// Puts a `.br` and a `.gz` beside every file that gains by it and does not have them yet. `hardest` makes them smaller,
/// and takes much longer: too long for the frames, which are many, and small beside the code that they fetch.
pub(super) fn compress(folder: &Path, hardest: bool) -> Result<(), Problem> {
    let due: Vec<PathBuf> = walk(folder)?
        .into_iter()
        .filter(|path| path.extension().is_some_and(|e| COMPRESSED.iter().any(|known| e == *known)))
        .filter(|path| sidecars(path).iter().any(|sidecar| !sidecar.exists()))
        .collect();
    let frames = folder.join(super::embed_page::FOLDER);
    each(&due, |path| compress_one(path, hardest && !path.starts_with(&frames))).map(drop)
}

/// Does the work for each item, for as many at once as there are processors. What it gives is in the order of the items.
pub(super) fn each<T: Sync, R: Send>(
    items: &[T],
    work: impl Fn(&T) -> Result<R, Problem> + Sync,
) -> Result<Vec<R>, Problem> {
    let next = AtomicUsize::new(0);
    let workers = thread::available_parallelism().map_or(1, usize::from).min(items.len());
    let take = || {
        let places = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        places.map_while(|nth| Some((nth, work(items.get(nth)?)))).collect::<Vec<_>>()
    };
    let mut done: Vec<_> = thread::scope(|scope| {
        let workers: Vec<_> = (0..workers).map(|_| scope.spawn(take)).collect();
        workers.into_iter().flat_map(|worker| worker.join().expect("the work does not panic")).collect()
    });
    done.sort_by_key(|(nth, _)| *nth);
    done.into_iter().map(|(_, result)| result).collect()
}

fn compress_one(path: &Path, hardest: bool) -> Result<(), Problem> {
    let content = fs::read(path).map_err(|source| Problem::io(path, source))?;
    if content.len() < WORTH_COMPRESSING {
        return Ok(());
    }
    let [br, gz] = sidecars(path);
    fs::write(&br, brotli(&content, hardest)).map_err(|source| Problem::io(&br, source))?;
    fs::write(&gz, gzip(&content)).map_err(|source| Problem::io(&gz, source))
}

fn brotli(content: &[u8], hardest: bool) -> Vec<u8> {
    let params = BrotliEncoderParams {
        quality: if hardest { 11 } else { 6 },
        lgwin: 24,
        // The mode for fonts takes a few bytes off all else, too.
        mode: BrotliEncoderMode::BROTLI_MODE_FONT,
        size_hint: content.len(),
        ..Default::default()
    };
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut &content[..], &mut packed, &params).expect("writing to memory does not fail");
    packed
}

fn gzip(content: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
    encoder.write_all(content).and_then(|()| encoder.finish()).expect("writing to memory does not fail")
}

/// The compressed copies of a file, whether they are there or not: Brotli's and gzip's.
pub(super) fn sidecars(path: &Path) -> [PathBuf; 2] {
    [".br", ".gz"].map(|suffix| {
        let mut name = path.as_os_str().to_owned();
        name.push(suffix);
        PathBuf::from(name)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_changed_file_loses_its_stale_compressed_copies() {
        let folder = tempfile::tempdir().unwrap();
        let page = folder.path().join("index.html");
        write(&page, "a".repeat(1000).as_bytes()).unwrap();
        compress(folder.path(), true).unwrap();
        let packed = fs::read(folder.path().join("index.html.br")).unwrap();

        write(&page, "b".repeat(1000).as_bytes()).unwrap();
        assert!(!folder.path().join("index.html.br").exists());
        compress(folder.path(), true).unwrap();
        assert_ne!(fs::read(folder.path().join("index.html.br")).unwrap(), packed);
    }

    #[test]
    fn work_that_is_shared_out_comes_back_in_order_or_as_its_first_problem() {
        let numbers: Vec<u32> = (0..1_000).collect();
        assert_eq!(each(&numbers, |&number| Ok(number)).unwrap(), numbers);
        let failed =
            each(&numbers, |&number| if number < 500 { Ok(()) } else { Err(Problem::Shell(number.to_string())) });
        assert_eq!(failed.unwrap_err().to_string(), "500");
    }

    #[test]
    fn a_compressed_copy_unpacks_to_the_file() {
        let text = "The same line again and again.\n".repeat(40);
        let mut unpacked = Vec::new();
        brotli::BrotliDecompress(&mut &brotli(text.as_bytes(), true)[..], &mut unpacked).unwrap();
        assert_eq!(unpacked, text.as_bytes());
    }

    #[test]
    fn pictures_and_fonts_get_no_compressed_copies() {
        let folder = tempfile::tempdir().unwrap();
        write(&folder.path().join("serif.woff2"), &[7; 4000]).unwrap();
        compress(folder.path(), true).unwrap();
        assert_eq!(walk(folder.path()).unwrap().len(), 1);
    }
}
