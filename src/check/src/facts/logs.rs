//! Predicates about the nodes' logs and inspector rows.

use model::view::{LogCell, NodeView, RowValue};
use sim::ProcessId;

use super::Facts;
use crate::finding::{Finding, Unit};
use crate::predicate::{describe_row, format_numbers};

impl Facts {
    pub(super) fn check_committed_at_least(&self, names: &[String], min: u64) -> Finding {
        self.check_entry_counts(names, min, "known to be committed", |node| node.log.commit_index)
    }

    pub(super) fn check_uncommitted_at_least(&self, names: &[String], min: u64) -> Finding {
        self.check_entry_counts(names, min, "not known to be committed", |node| {
            node.log.len() - node.log.committed_len()
        })
    }

    pub(super) fn check_commit_index(&self, names: &[String], expected: u64) -> Finding {
        let finding = self.check_committed_at_least(names, expected);
        let matches = |name: &String| self.node(name).is_some_and(|node| node.log.commit_index == expected);
        Finding { holds: names.iter().all(matches), ..finding }
    }

    pub(super) fn check_log_terms(&self, name: &str, expected: &[u64]) -> Finding {
        let Some(node) = self.node(name) else { return Finding::unknown(format!("there is no node {name}")) };
        let terms: Vec<u64> = node.log.cells.iter().map(|cell| cell.epoch).collect();
        // The view shows only the log's tail, so a longer log never matches. Compacted entries don't count.
        let entry_count = (node.log.last_index + 1).saturating_sub(node.log.first_index);
        let holds = terms == expected && entry_count == terms.len() as u64;
        Finding::new(holds, format!("{name}'s log has {}s {}", self.view.epoch_word, format_numbers(&terms)))
    }

    pub(super) fn check_same_log(&self, names: &[String]) -> Finding {
        let mut nodes = names.iter().map(|name| (name, self.node(name)));
        let Some((first_name, Some(first_node))) = nodes.next() else {
            return Finding::unknown("there is no such node".to_owned());
        };
        for (name, node) in nodes {
            let Some(node) = node else { return Finding::unknown(format!("there is no node {name}")) };
            if let Some(index) = first_difference(first_node, node) {
                return Finding::new(false, format!("the logs of {first_name} and {name} differ at entry {index}"));
            }
        }
        Finding::new(true, format!("{} have the same log up to entry {}", names.join(", "), first_node.log.last_index))
    }

    pub(super) fn check_inspector_row(&self, name: &str, key: &str, expected: &str) -> Finding {
        let Some(node) = self.node(name) else { return Finding::unknown(format!("there is no node {name}")) };
        let mut rows = node.inspector_groups.iter().flat_map(|group| &group.rows);
        let Some(row) = rows.find(|row| row.key == key) else {
            return Finding::new(false, format!("{name} shows no {key}"));
        };
        let actual = self.format_row_value(&row.value);
        Finding::new(actual == expected, describe_row(name, key, &actual))
    }

    fn format_row_value(&self, value: &RowValue) -> String {
        let name = |id: &ProcessId| self.view.nodes.get(id.index()).map_or("?", |node| node.name.as_str());
        match value {
            RowValue::Text(text) => text.clone(),
            RowValue::Epoch(epoch) => epoch.to_string(),
            RowValue::Node(None) => "nobody".to_owned(),
            RowValue::Node(Some(id)) => name(id).to_owned(),
            RowValue::Nodes(ids) => ids.iter().map(name).collect::<Vec<_>>().join(", "),
            RowValue::PerNode(values) => {
                values.iter().map(|(id, number)| format!("{} {number}", name(id))).collect::<Vec<_>>().join(", ")
            }
        }
    }

    fn check_entry_counts(&self, names: &[String], min: u64, state: &str, count: impl Fn(&NodeView) -> u64) -> Finding {
        let counts: Vec<(&str, Option<u64>)> =
            names.iter().map(|name| (&**name, self.node(name).map(&count))).collect();
        let clauses: Vec<String> = counts
            .iter()
            .map(|(name, count)| match count {
                Some(count) => format!("{count} on {name}"),
                None => format!("there is no node {name}"),
            })
            .collect();
        let lowest = counts.iter().map(|(_, count)| count.unwrap_or(0)).min().unwrap_or(0);
        Finding::at_least(Unit::Count.meter(lowest, min), format!("entries {state}: {}", clauses.join(", ")))
    }
}

/// Returns the first index at which two logs differ, as far back as both views go.
fn first_difference(a: &NodeView, b: &NodeView) -> Option<u64> {
    if a.log.last_index != b.log.last_index {
        return Some(a.log.last_index.min(b.log.last_index) + 1);
    }
    let content = |cell: &LogCell| (cell.index, cell.epoch, cell.label.clone());
    let pairs = a.log.cells.iter().rev().zip(b.log.cells.iter().rev());
    let mut differing = pairs.filter(|(left, right)| content(left) != content(right));
    differing.next_back().map(|(cell, _)| cell.index)
}
