//! Lists the contents of the stock course from its manifest.

use toml::Spanned;

use crate::load::Stock;
use crate::parse::manifest;
use crate::parse::spec::course::CourseSpec;

pub(crate) struct StockLesson {
    pub(crate) id: String,
    pub(crate) title: String,
    pub(super) blurb: String,
    pub(crate) file: String,
}

/// Lists the written lessons, in order.
pub(crate) fn list_lessons(stock: &Stock) -> Vec<StockLesson> {
    let Some(manifest) = read_manifest(stock) else { return Vec::new() };
    let mut lessons = Vec::new();
    for part in manifest.part {
        for entry in part.lesson {
            let id = entry.id.into_inner();
            let file = format!("{}/{id}.md", part.id.get_ref());
            if stock.file(&file).is_some() {
                lessons.push(StockLesson { id, title: entry.title, blurb: entry.blurb, file });
            }
        }
    }
    lessons
}

pub(crate) fn list_repair_ids(stock: &Stock) -> Vec<String> {
    let ids = read_manifest(stock).and_then(|manifest| manifest.repairs).unwrap_or_default();
    ids.into_iter().map(Spanned::into_inner).collect()
}

fn read_manifest(stock: &Stock) -> Option<CourseSpec> {
    toml::from_str(stock.file(manifest::FILE)?).ok()
}
