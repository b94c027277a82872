//! Resolves `[[moved]]` in the manifest. A redirect names a lesson rather than a path, so redirects can't form chains.

use std::collections::BTreeSet;

use super::index::CourseIndex;
use crate::parse::id::is_valid_id;
use crate::parse::manifest::Manifest;
use crate::problem::ProblemKind;
use crate::types::Redirect;

pub(crate) fn resolve(manifest: &Manifest<'_>, index: &CourseIndex) -> Vec<Redirect> {
    let mut seen_paths = BTreeSet::new();
    let mut redirects = Vec::new();
    for spec in &manifest.spec.moved {
        let location = manifest.toml.at(&spec.from);
        let path = spec.from.get_ref().trim_end_matches('/');
        let from = format!("{path}/");
        if let Some(segment) = path.split('/').find(|segment| !is_valid_id(segment)) {
            location.report(ProblemKind::InvalidId { id: segment.to_owned() });
        }
        if let Some((id, _)) = index.lessons.iter().find(|(_, lesson)| lesson.path.as_ref() == Some(&from)) {
            location.error(format!("lesson `{id}` is still at `{path}`"), "redirect only addresses that have no page");
        }
        if !seen_paths.insert(path) {
            location.error(format!("`{path}` is already redirected"), "keep one of the two");
        }
        if let Some(to) = index.look_up_path(manifest.toml.field(&spec.to)) {
            redirects.push(Redirect { from, to: to.to_owned() });
        }
    }
    redirects
}
