//! Reads `frames/EDITION/LESSON.md`: the labs whose runs have changed since that edition, as its frames still play them.

use std::fs;

use super::catalog::SourceFile;
use super::targets::{Site, Targets};
use super::{CourseReader, page};
use crate::course::FrozenLabs;
use crate::problem::{Problem, Problems};

impl CourseReader<'_> {
    /// Returns the frozen labs, in the order of their editions.
    pub(super) fn frozen(&mut self, targets: &Targets) -> Vec<FrozenLabs> {
        let entries = |folder| fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
        let mut files: Vec<(u32, String)> = Vec::new();
        for folder in entries(self.dir.join("frames")) {
            let Some(edition) = folder.file_name().and_then(|name| name.to_str()?.parse().ok()) else { continue };
            let lessons =
                entries(folder).filter_map(|file| Some(file.file_name()?.to_str()?.strip_suffix(".md")?.to_owned()));
            files.extend(lessons.map(|lesson| (edition, lesson)));
        }
        files.retain(|(_, lesson)| !targets.is_left_out(lesson));
        files.sort();
        files.into_iter().filter_map(|(edition, lesson)| self.frozen_labs(edition, lesson, targets)).collect()
    }

    fn frozen_labs(&mut self, edition: u32, lesson: String, targets: &Targets) -> Option<FrozenLabs> {
        let (file, text) = self.open(&SourceFile::Own(format!("frames/{edition}/{lesson}.md")))?;
        let Some(Some(here)) = targets.lessons.get(&lesson) else {
            let (what, help) = ("there is no lesson of this name".to_owned(), targets.suggest(&lesson));
            self.found.push(Problem { file, line: 0, what, help });
            return None;
        };
        let mut problems = Problems::of(&file);
        let site = Site { targets, here };
        let read =
            page::read(&text, 1, targets.numbers.get(&lesson).copied(), &site, &mut self.cache.measured, &mut problems);
        self.found.extend(problems.into_vec());
        Some(FrozenLabs { edition, lesson, labs: read.page.labs().cloned().collect() })
    }
}
