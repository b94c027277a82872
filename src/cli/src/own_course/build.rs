//! `cutset build`: writes a course's static site, and touches no file that it didn't write.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Component, Path, PathBuf};

use super::workspace::{Workspace, write};
use crate::out;
use crate::problem::Problem;
use site_generator::SiteUrl;

/// Lists the files that the last build wrote, one a line.
const MANIFEST: &str = ".cutset-files";

/// Which course is built, and where.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Options {
    /// The folder of the course
    #[arg(default_value = ".")]
    dir: PathBuf,
    /// The folder of the site: new, empty, or written by an earlier build
    #[arg(long, value_name = "SITE", default_value = "site")]
    out: PathBuf,
    /// The address that the site will be published at: for search engines, previews and the page for what is not found
    #[arg(long, default_value = "http://127.0.0.1:8080/")]
    url: SiteUrl,
}

/// Builds the site in a temporary folder, and copies it to its place only once it is whole.
pub(crate) fn run(Options { dir, out: site, url }: &Options) -> Result<(), Problem> {
    let earlier = written_earlier(site)?;
    let (workspace, writer) = Workspace::open(dir, url.clone())?;
    let course = writer.build(|step| out::line(step))?;
    course.warnings.iter().for_each(|warning| out::complain(format_args!("warning: {warning}")));
    publish(&workspace.site(), site, &earlier)?;
    let (count, site) = (course.lessons().count(), site.display());
    let lessons = if count == 1 { "lesson" } else { "lessons" };
    out::line(format_args!(
        "Built {count} {lessons} in {site}. Copy it to any web server, or try `cutset serve {site}`"
    ));
    Ok(())
}

/// Returns the files that an earlier build wrote to a folder. Refuses a folder that has only other files.
fn written_earlier(site: &Path) -> Result<BTreeSet<String>, Problem> {
    if let Ok(manifest) = fs::read_to_string(site.join(MANIFEST)) {
        let is_inside = |path: &&str| Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
        return Ok(manifest.lines().filter(|path| !path.is_empty()).filter(is_inside).map(str::to_owned).collect());
    }
    if site.is_file() || fs::read_dir(site).is_ok_and(|mut entries| entries.next().is_some()) {
        let site = site.display();
        return Err(Problem(format!("{site} has files that cutset did not write; give --out a new or empty folder")));
    }
    Ok(BTreeSet::new())
}

/// Replaces the `earlier` files of `site` with those of `built`.
fn publish(built: &Path, site: &Path, earlier: &BTreeSet<String>) -> Result<(), Problem> {
    let files: BTreeSet<String> = site_generator::site_files(built)?.into_iter().collect();
    let is_link = |path: &Path| !path.as_os_str().is_empty() && site.join(path).is_symlink();
    let is_taken = |path: &&String| !earlier.contains(*path) && site.join(path).exists();
    let linked = files.union(earlier).find(|path| Path::new(path).ancestors().any(is_link));
    if let Some(path) = linked.or_else(|| files.iter().find(is_taken)) {
        let path = site.join(path);
        return Err(Problem(format!("cutset did not write {}, and won't replace it; move it away", path.display())));
    }
    let list = |paths: Vec<&String>| {
        write(&site.join(MANIFEST), paths.iter().map(|path| format!("{path}\n")).collect::<String>().as_bytes())
    };
    // If the copying is interrupted, the next build still knows all of these files.
    list(files.union(earlier).collect())?;
    for path in earlier.difference(&files) {
        // A file that is gone already is fine, and so is a folder that holds other files.
        let _ = fs::remove_file(site.join(path));
        let folders = Path::new(path).ancestors().skip(1).filter(|folder| !folder.as_os_str().is_empty());
        folders.for_each(|folder| drop(fs::remove_dir(site.join(folder))));
    }
    for path in &files {
        let bytes = fs::read(built.join(path)).map_err(|error| Problem::at(&built.join(path), &error))?;
        if !fs::read(site.join(path)).is_ok_and(|old| old == bytes) {
            write(&site.join(path), &bytes)?;
        }
    }
    list(files.iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Publishes a site of these files, each with its own name as its content.
    fn build(site: &Path, files: &[&str]) -> Result<(), Problem> {
        let built = tempfile::tempdir().unwrap();
        files.iter().for_each(|name| write(&built.path().join(name), name.as_bytes()).unwrap());
        publish(built.path(), site, &written_earlier(site)?)
    }

    #[test]
    fn a_build_replaces_its_own_files_and_keeps_all_others() {
        let folder = tempfile::tempdir().unwrap();
        let site = &folder.path().join("site");
        build(site, &["index.html", "old/a/index.html"]).unwrap();
        write(&site.join("CNAME"), b"mine").unwrap();
        build(site, &["index.html", "new/index.html"]).unwrap();
        assert_eq!(site_generator::site_files(site).unwrap(), [MANIFEST, "CNAME", "index.html", "new/index.html"]);
        assert!(!site.join("old").exists());

        assert!(build(site, &["CNAME"]).unwrap_err().0.contains("CNAME, and won't replace it"));
        assert_eq!(fs::read(site.join("CNAME")).unwrap(), b"mine");
        assert!(site.join("index.html").exists(), "a refused build removes nothing");
    }

    #[test]
    fn a_folder_that_no_build_wrote_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        write(&folder.path().join("index.html"), b"mine").unwrap();
        for site in [folder.path(), &folder.path().join("index.html")] {
            assert!(build(site, &["index.html"]).unwrap_err().0.contains("files that cutset did not write"));
        }
        assert_eq!(fs::read(folder.path().join("index.html")).unwrap(), b"mine");
    }

    #[test]
    #[cfg(unix)]
    fn nothing_outside_the_site_is_removed_or_written() {
        let folder = tempfile::tempdir().unwrap();
        let (site, outside) = (&folder.path().join("site"), folder.path().join("outside/file"));
        write(&outside, b"mine").unwrap();
        write(&site.join(MANIFEST), format!("../outside/file\n{}\n", outside.display()).as_bytes()).unwrap();
        build(site, &["part/file"]).unwrap();
        fs::remove_dir_all(site.join("part")).unwrap();
        std::os::unix::fs::symlink(folder.path().join("outside"), site.join("part")).unwrap();
        for files in [["part/file"], ["index.html"]] {
            assert!(build(site, &files).is_err());
        }
        assert_eq!(fs::read(outside).unwrap(), b"mine");
    }
}
