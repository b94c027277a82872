//! Cutset's own lessons, which other courses can take by id.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::problem::Problem;
use crate::repair::Repair;
use crate::saved;

/// The files of the stock course, by their path within it. The default has none.
#[derive(Clone, Debug, Default)]
pub struct Stock(BTreeMap<String, String>);

impl Stock {
    /// Reads a course's folder and the folders of its parts. Files that can't be read are left out.
    pub fn read(dir: &Path) -> Self {
        let entries = |dir: &Path| fs::read_dir(dir).into_iter().flatten().flatten().map(|entry| entry.path());
        let paths = entries(dir).flat_map(|path| if path.is_dir() { entries(&path).collect() } else { vec![path] });
        let file = |path: std::path::PathBuf| {
            Some((path.strip_prefix(dir).ok()?.to_str()?.replace('\\', "/"), saved::text(&path).ok()?))
        };
        paths.filter_map(file).collect()
    }

    /// Returns the id and the title of each lesson, in the order of the stock course.
    pub fn lessons(&self) -> Vec<(String, String)> {
        crate::read::stock_lessons(self).into_iter().map(|lesson| (lesson.id, lesson.title)).collect()
    }

    /// Returns the ids of the stock repairs, in order.
    pub fn repair_ids(&self) -> Vec<String> {
        crate::read::stock_repairs(self)
    }

    /// Reads a stock repair, if there is one with this id.
    pub fn repair(&self, id: &str) -> Option<Result<Repair, Vec<Problem>>> {
        let file = format!("repairs/{id}.toml");
        Some(Repair::parse(id, &file, self.file(&file)?))
    }

    pub(crate) fn file(&self, path: &str) -> Option<&str> {
        self.0.get(path).map(String::as_str)
    }
}

/// Collects files as (path with slashes, text).
impl FromIterator<(String, String)> for Stock {
    fn from_iter<I: IntoIterator<Item = (String, String)>>(files: I) -> Self {
        Self(files.into_iter().collect())
    }
}
