//! Files of the site: written only when they change, and named by what is in them.
//!
//! It knows nothing of lessons or pages.

use std::hash::Hasher as _;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{fs, thread};

use super::problem::Problem;

/// Reads a text file.
pub(super) fn read(path: &Path) -> Result<String, Problem> {
    course::saved::text(path).map_err(|problem| Problem::Course(vec![problem]))
}

/// Writes a file if it is new or differs, and drops the compressed copies of what it replaces.
pub(super) fn write(path: &Path, content: &[u8]) -> Result<(), Problem> {
    update(path, content).map(drop)
}

/// Like [`write`], and returns whether the file changed.
pub(super) fn update(path: &Path, content: &[u8]) -> Result<bool, Problem> {
    if fs::read(path).is_ok_and(|old| old == content) {
        return Ok(false);
    }
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).map_err(|source| Problem::io(folder, source))?;
    }
    for sidecar in sidecars(path) {
        remove(&sidecar)?;
    }
    replace(path, content).map(|()| true)
}

/// Writes a file in one step, so that a server never sends half of it.
pub(super) fn replace(path: &Path, content: &[u8]) -> Result<(), Problem> {
    let partial = path.with_file_name(format!(".{}.new", path.file_name().unwrap_or_default().to_string_lossy()));
    fs::write(&partial, content).and_then(|()| fs::rename(&partial, path)).map_err(|source| Problem::io(path, source))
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

/// Like [`walk`], as paths with slashes that are relative to the folder.
pub fn site_files(site: &Path) -> Result<Vec<String>, Problem> {
    let name = |path: &PathBuf| path.strip_prefix(site).unwrap_or(path).to_string_lossy().replace('\\', "/");
    Ok(walk(site)?.iter().map(name).collect())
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
    fn work_that_is_shared_out_comes_back_in_order_or_as_its_first_problem() {
        let numbers: Vec<u32> = (0..1_000).collect();
        assert_eq!(each(&numbers, |&number| Ok(number)).unwrap(), numbers);
        let failed =
            each(&numbers, |&number| if number < 500 { Ok(()) } else { Err(Problem::Shell(number.to_string())) });
        assert_eq!(failed.unwrap_err().to_string(), "500");
    }
}
