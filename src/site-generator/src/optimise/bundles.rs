//! Puts the modules of the page's code into files, so that each part fetches few files and little that it doesn't need.
//!
//! The splitter makes a module for each set of parts that share something, and most of those are tiny.

use std::collections::{BTreeMap, BTreeSet};

use super::split::Parted;

/// The largest module that lies in one file with others that other parts need.
const SHARED_MAX: usize = 32 * 1024;

/// The files of the later chunks, by their stems.
#[derive(Default)]
pub(super) struct Bundles<'a> {
    /// The modules that go into each file.
    pub(super) contents: BTreeMap<String, Vec<&'a [u8]>>,
    /// The files that each chunk needs.
    pub(super) needs: BTreeMap<String, Vec<String>>,
}

impl<'a> Bundles<'a> {
    /// Assigns each of the `modules`, which are the contents of [`Parted::others`], to one file or more.
    pub(super) fn new(parted: &Parted, modules: &'a [Vec<u8>]) -> Self {
        let mut bundles = Self::default();
        for (path, code) in parted.others.iter().zip(modules) {
            let users = parted.lines.iter().filter(|(_, line)| line.contains(path));
            let users: Vec<&str> = users.map(|(chunk, _)| chunk.as_str()).collect();
            let mut holders = BTreeSet::new();
            for user in &users {
                let stem = file_of(user, &users, code.len());
                if holders.insert(stem.clone()) {
                    bundles.contents.entry(stem.clone()).or_default().push(code);
                }
                let needed = bundles.needs.entry((*user).to_owned()).or_default();
                if !needed.contains(&stem) {
                    needed.push(stem);
                }
            }
        }
        bundles
    }
}

/// The chunks of `app::components`. The first four are only ever loaded with `controls`.
const COMPONENTS: [&str; 8] = ["details", "menus", "playground", "remote", "history", "files", "presenter", "repair"];
/// The chunks that only a Web Worker loads.
const WORKERS: [&str; 2] = ["attack_worker", "repair_worker"];

/// Returns the file in which a chunk finds a module that all these `users` need.
///
/// Components never move a module that other chunks need, so a reader who only plays a lab fetches none of theirs.
fn file_of(chunk: &str, users: &[&str], size: usize) -> String {
    // Workers move nothing either. They have their own copies, except of the interpreter, which comes with its protocol.
    if users.iter().any(|user| WORKERS.contains(user)) {
        let in_page: Vec<&str> = users.iter().copied().filter(|user| !WORKERS.contains(user)).collect();
        return match in_page.iter().find(|user| user.starts_with("scripts")) {
            Some(protocol) if chunk == "repair_worker" => file_of(protocol, &in_page, size),
            _ if WORKERS.contains(&chunk) => chunk.to_owned(),
            _ => file_of(chunk, &in_page, size),
        };
    }
    // A tab of the details is loaded with them. They hold what most tabs need, unless the tab that most labs open on
    // doesn't. A tab has its own copy of the rest.
    let is_tab = |user: &str| user.starts_with("tab_");
    if users.iter().any(|user| is_tab(user)) {
        let mut merged: Vec<&str> = users.iter().copied().filter(|user| !is_tab(user)).collect();
        let is_popular = users.len() - merged.len() > 2 && users.contains(&"tab_machines");
        let is_common = merged.contains(&"details") || merged.contains(&"controls") || is_popular;
        if is_common && !merged.contains(&"details") {
            merged.insert(0, "details");
        }
        return match is_tab(chunk) {
            true if !is_common => chunk.to_owned(),
            true => file_of("details", &merged, size),
            false => file_of(chunk, &merged, size),
        };
    }
    let (components, others): (Vec<&str>, Vec<&str>) = users.iter().partition(|user| COMPONENTS.contains(user));
    let (is_large, has_controls) = (size > SHARED_MAX, others.contains(&"controls"));
    let is_standalone = |chunk: &&str| COMPONENTS[4..].contains(chunk);
    if is_large && has_controls && components.iter().any(is_standalone) {
        "common".to_owned()
    } else if !COMPONENTS.contains(&chunk) {
        file_for_labs(chunk, &others, is_large)
    } else if has_controls && !is_standalone(&chunk) {
        file_for_labs("controls", &others, is_large)
    } else if components.contains(&"details") && components.contains(&"menus") && !has_controls {
        "leptos".to_owned()
    } else if is_large && components.len() > 1 {
        components.join("-")
    } else {
        chunk.to_owned()
    }
}

/// What every live lab fetches soon lies in one file, `later`, with what the drawings share with later chunks: most pages
/// need both. Any other small module is copied into the file of each user, so that a lab waits for nothing that only
/// others need.
fn file_for_labs(chunk: &str, users: &[&str], is_large: bool) -> String {
    let soon = users.contains(&"controls");
    // Drawings and scenes are fetched with `controls`.
    let users: Vec<&str> = users
        .iter()
        .copied()
        .filter(|user| !soon || !matches!(*user, "drawings" | "scenes" | "request_scenes"))
        .collect();
    let protocol = chunk.trim_end_matches("_queries");
    match users[..] {
        [alone] => alone.to_owned(),
        _ if users.iter().all(|user| user.trim_end_matches("_queries") == protocol) => protocol.to_owned(),
        _ if is_large && !soon => users.join("-"),
        _ if users.contains(&"drawings") && users.iter().all(|user| comes_later(user)) => "later".to_owned(),
        _ if soon && comes_later(chunk) => "later".to_owned(),
        _ => (if users.contains(&protocol) { protocol } else { chunk }).to_owned(),
    }
}

/// Returns whether a chunk is fetched only once a lab is mounted.
fn comes_later(chunk: &str) -> bool {
    matches!(chunk, "controls" | "drawings" | "scenes" | "request_scenes") || chunk.ends_with("_queries")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn files(users: &[&str], size: usize) -> Vec<String> {
        users.iter().map(|part| file_of(part, users, size)).collect()
    }

    #[test]
    fn what_protocols_share_is_in_the_first_file_of_each() {
        assert_eq!(files(&["load", "load_queries", "quorum_queries"], 100), ["load", "load", "quorum_queries"]);
        assert_eq!(files(&["load", "load_queries"], 2 * SHARED_MAX), ["load", "load"]);
        assert_eq!(files(&["load", "quorum"], 2 * SHARED_MAX), ["load-quorum", "load-quorum"]);
    }

    #[test]
    fn what_every_lab_fetches_soon_is_in_one_place() {
        assert_eq!(files(&["details", "controls"], 100), ["controls", "controls"]);
        assert_eq!(files(&["load_queries", "controls"], 100), ["later", "later"]);
        assert_eq!(files(&["drawings", "load_queries"], 100), ["later", "later"]);
    }

    #[test]
    fn components_share_leptos_and_change_nothing_for_other_chunks() {
        assert_eq!(files(&["details", "controls", "playground"], 2 * SHARED_MAX), ["controls", "controls", "controls"]);
        assert_eq!(files(&["details", "playground"], 100), ["details", "playground"]);
        assert_eq!(files(&["details", "history", "menus"], 100), ["leptos"; 3]);
        assert_eq!(files(&["controls", "history"], 100), ["controls", "history"]);
        assert_eq!(files(&["controls", "history"], 2 * SHARED_MAX), ["common"; 2]);
    }

    #[test]
    fn a_tab_finds_in_the_details_only_what_most_tabs_need() {
        assert_eq!(files(&["tab_machines", "tab_results"], 100), ["tab_machines", "tab_results"]);
        assert_eq!(files(&["tab_machines", "tab_results", "tab_export"], 100), ["details"; 3]);
        assert_eq!(files(&["tab_logs", "tab_results", "tab_export"], 100), ["tab_logs", "tab_results", "tab_export"]);
        assert_eq!(files(&["controls", "tab_export"], 100), ["controls"; 2]);
    }

    #[test]
    fn workers_change_nothing_for_the_page_and_share_only_the_interpreter() {
        assert_eq!(files(&["attack_worker", "controls"], 100), ["attack_worker", "controls"]);
        assert_eq!(files(&["repair_worker", "scripts", "scripts_queries"], 2 * SHARED_MAX), ["scripts"; 3]);
    }

    #[test]
    fn what_brings_a_lab_to_life_has_its_own_copy() {
        assert_eq!(files(&["load", "controls", "quorum_queries"], 100), ["load", "later", "later"]);
    }
}
