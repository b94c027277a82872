//! Finds Markdown files in the parts' folders that the manifest doesn't list.

use crate::load::{FilePath, Folder};
use crate::parse::id::is_valid_id;
use crate::problem::suggest;
use crate::resolve::catalog::Catalog;

const MESSAGE: &str = "course.toml does not list this lesson";

pub(crate) fn check(catalog: &Catalog, folder: &Folder<'_>) {
    for part in &catalog.parts {
        for id in folder.markdown_stems(&part.id) {
            let path = format!("{}/{id}.md", part.id);
            let name = folder.display_name(&path);
            if catalog.lists(&FilePath::Local(path.clone())) {
                continue;
            }

            let location = folder.diagnostics.at_file(&name);
            // A copy of the stock course may keep the files of the lessons that it omits.
            let is_leftover = catalog.is_remix() && catalog.is_stock_id(&id);
            if catalog.inherits_stock {
                let entry = if is_valid_id(&id) { &id } else { &path };
                location.advise(MESSAGE, format!("add \"{entry}\" to `lessons` to show it, or delete the file"));
            } else if !is_leftover {
                location.error(MESSAGE, suggest(&id, catalog.lessons_in(part).map(|lesson| lesson.id.as_str())));
            }
        }
    }
}
