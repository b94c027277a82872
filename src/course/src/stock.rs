//! Looks up lessons and repairs in the stock course without reading all of it.

use crate::load::Stock;
use crate::problem::Problem;
use crate::resolve;
use crate::types::Repair;

impl Stock {
    /// Returns the id and the title of each written lesson, in order.
    pub fn lessons(&self) -> Vec<(String, String)> {
        resolve::stock::list_lessons(self).into_iter().map(|lesson| (lesson.id, lesson.title)).collect()
    }

    /// Returns a lesson's Markdown, or `None` if there is no lesson with this id.
    pub fn lesson_source(&self, id: &str) -> Option<&str> {
        self.file(&resolve::stock::list_lessons(self).into_iter().find(|lesson| lesson.id == id)?.file)
    }

    pub fn repair_ids(&self) -> Vec<String> {
        resolve::stock::list_repair_ids(self)
    }

    /// Reads a stock repair. Returns `None` if there is none with this id.
    pub fn repair(&self, id: &str) -> Option<Result<Repair, Vec<Problem>>> {
        let file = format!("repairs/{id}.toml");
        Some(Repair::parse(id, &file, self.file(&file)?))
    }
}
