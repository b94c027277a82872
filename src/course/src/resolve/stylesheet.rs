//! Rewrites the addresses in a course's stylesheet to the published files.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::load::{FileResult, Folder, Refusal, text_file};
use crate::parse::{address, css};
use crate::snippet::Snippet;
use crate::types::PublishedFile;

/// This also bounds the depth of imports.
const STYLESHEETS_MAX: usize = 50;

pub(super) struct StylesheetResolver<'a> {
    folder: &'a Folder<'a>,
    /// By path within the course's folder.
    resolved: BTreeMap<String, FileResult>,
    /// The files that the stylesheets load.
    pub(super) assets: Vec<Arc<PublishedFile>>,
}

impl<'a> StylesheetResolver<'a> {
    pub(super) fn new(folder: &'a Folder<'a>) -> Self {
        Self { folder, resolved: BTreeMap::new(), assets: Vec::new() }
    }

    pub(super) fn resolve(&mut self, path: &str) -> FileResult {
        if let Some(result) = self.resolved.get(path) {
            return result.clone();
        }
        if self.resolved.len() == STYLESHEETS_MAX {
            return Err(Refusal::Unreadable { reason: format!("the limit is {STYLESHEETS_MAX} stylesheets") });
        }
        // Only a circular import sees this entry.
        self.resolved.insert(path.to_owned(), Err(Refusal::Unreadable { reason: "it imports itself".to_owned() }));
        let result = self.rewrite(path);
        self.resolved.insert(path.to_owned(), result.clone());
        result
    }

    fn rewrite(&mut self, path: &str) -> FileResult {
        if !path.to_lowercase().ends_with(".css") {
            return Err(Refusal::Unreadable { reason: "a stylesheet has to be a .css file".to_owned() });
        }
        let name = self.folder.display_name(path);
        let text = text_file::decode(&name, self.folder.files.get(path)?.content.clone())
            .map_err(|problem| Refusal::Unreadable { reason: problem.kind.to_string() })?;

        let mut output = String::new();
        let mut copied_bytes = 0;
        for reference in css::find_references(&text) {
            let address = Snippet::new(&reference.address, self.folder.diagnostics.at(&name, reference.line));
            let (range, replacement) = match self.load(address, path, reference.import_rule.is_some()) {
                Some(file) => {
                    let url = format!("url(\"../../{}\")", file.url());
                    self.assets.push(file);
                    (reference.range, url)
                }
                None => match reference.import_rule {
                    Some(rule) => (rule, String::new()),
                    // An empty URL loads nothing, and keeps the rest of the declaration valid.
                    None => (reference.range, "url()".to_owned()),
                },
            };
            output += &text[copied_bytes..range.start];
            output += &replacement;
            copied_bytes = range.end;
        }
        output += &text[copied_bytes..];
        Ok(Arc::new(PublishedFile::new("style.css", output.into_bytes(), None)))
    }

    fn load(&mut self, address: Snippet<'_>, stylesheet: &str, is_import: bool) -> Option<Arc<PublishedFile>> {
        if address.text.starts_with("data:") {
            address.location.advise("the site allows `data:` URLs only for pictures", "save this one as a file");
            return None;
        }
        let result = match address::to_path(address.text, stylesheet) {
            _ if address::is_external(address.text) => Err(Refusal::Remote),
            Some(path) if is_import => self.resolve(&path),
            Some(path) => self.folder.files.get(&path),
            None => Err(Refusal::Outside),
        };
        result.inspect_err(|refusal| refusal.warn(address)).ok()
    }
}
