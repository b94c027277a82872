//! Resolves the arguments of `--lesson` and `--spec`.

use std::path::Path;

use crate::error::{Error, Result};
use crate::project::Project;
use crate::snapshot::Snapshot;

/// Returns a lesson's id, given the id, its address or its file's path.
pub(super) fn find_lesson(project: &Project, query: &str) -> Result<String> {
    let mut ids = Vec::new();
    for name in list_names(project, "content", ".md") {
        // Lessons are at `PART/ID.md`. Deeper files hold the labs of earlier editions.
        if let Some((_part, id)) = name.split_once('/')
            && !id.contains('/')
        {
            ids.push(id.to_owned());
        }
    }
    ids.sort();
    find_best_match("lesson", &ids, query.trim_end_matches('/').trim_end_matches(".md"))
}

/// Returns a spec's full name, such as `long/why`, given its short name or its file's path.
pub(super) fn find_spec(project: &Project, query: &str) -> Result<String> {
    let names = list_names(project, "tests/browser/specs", ".test.js");
    find_best_match("spec", &names, query.trim_end_matches(".test.js"))
}

/// Lists the files under `dir` that end in `suffix`, as relative paths without the suffix.
fn list_names(project: &Project, dir: &str, suffix: &str) -> Vec<String> {
    Snapshot::of_dir(&project.path(dir))
        .files()
        .filter_map(|file| file.to_str()?.strip_suffix(suffix))
        .map(|name| name.replace('\\', "/"))
        .collect()
}

fn find_best_match(kind: &str, names: &[String], query: &str) -> Result<String> {
    // `specs/long/share` ends with both `share` and `long/share`, so the longest name wins.
    let by_path = names.iter().filter(|name| Path::new(query).ends_with(name)).max_by_key(|name| name.len());
    let by_short_name = names.iter().find(|name| !query.is_empty() && Path::new(name).ends_with(query));
    match by_path.or(by_short_name) {
        Some(name) => Ok(name.clone()),
        None => Err(Error::new(format!("unknown {kind} `{query}`; choose from {}", names.join(", ")))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lessons_and_specs_are_found_by_name_or_by_path() {
        let project = Project::current();
        for query in ["quorums", "consistency/quorums/", "content/consistency/quorums.md"] {
            assert_eq!(find_lesson(&project, query).unwrap(), "quorums");
        }
        for (query, expected) in [("why", "long/why"), ("tests/browser/specs/long/share.test.js", "long/share")] {
            assert_eq!(find_spec(&project, query).unwrap(), expected);
        }
        assert!(find_lesson(&project, "quorum").unwrap_err().to_string().contains("quorums"));
        assert!(find_spec(&project, "").is_err());
    }
}
