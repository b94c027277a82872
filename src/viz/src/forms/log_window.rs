//! The rows and columns of the log table that are in the page. Long logs are virtualized.

use model::view::{NodeView, Role, View};
use pictures::layout::connected_components;
use sim::ProcessId;

/// How many positions beyond those in sight are drawn. The first is a multiple of it, plus 1, so that scrolling seldom
/// draws anything.
const OVERSCAN_COLUMNS: u64 = 8;

/// How many logs are shown. Each costs a frame, and nobody compares more.
const ROWS_MAX: usize = 16;

/// The scroll position of the log table, in log indexes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogWindow {
    /// The first visible index, or `None` while the table follows the end of the logs.
    pub first_visible: Option<u64>,
    /// How many columns fit.
    pub visible_columns: u64,
    /// The px that the table is widened by, so that it ends at a column's edge when scrolled to the end.
    pub padding: u64,
}

impl Default for LogWindow {
    fn default() -> Self {
        Self { first_visible: None, visible_columns: 16, padding: 0 }
    }
}

/// Returns the first and last index to render, of a table that ends at `last`.
pub fn rendered_column_range(window: &LogWindow, last: u64) -> (u64, u64) {
    let first = window.first_visible.unwrap_or(u64::MAX).min((last + 1).saturating_sub(window.visible_columns).max(1));
    let from = (first - 1).saturating_sub(OVERSCAN_COLUMNS / 2) / OVERSCAN_COLUMNS * OVERSCAN_COLUMNS + 1;
    (from, (first + window.visible_columns + OVERSCAN_COLUMNS).min(last))
}

/// Returns the servers whose logs are shown, grouped by partition. Leaders and the selected server always are.
pub fn shown_servers_by_partition(view: &View, selected: Option<ProcessId>) -> Vec<Vec<&NodeView>> {
    let keeps_log = |id: &ProcessId| view.nodes.get(id.index()).filter(|node| node.keeps_log);
    let in_part = |part: &Vec<ProcessId>| part.iter().filter_map(keeps_log).collect();
    let mut parts: Vec<Vec<&NodeView>> = connected_components(view).iter().map(in_part).collect();
    let mut chosen = Vec::new();
    for part in &parts {
        for (nth, node) in part.iter().enumerate() {
            let comes_first = node.role == Role::Leader || selected == Some(node.id);
            chosen.push((!comes_first, nth, node.id));
        }
    }
    chosen.sort_unstable();
    chosen.truncate(ROWS_MAX);
    for part in &mut parts {
        part.retain(|node| chosen.iter().any(|(_, _, id)| *id == node.id));
    }
    parts.retain(|part| !part.is_empty());
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn window(first: Option<u64>, fits: u64) -> LogWindow {
        LogWindow { first_visible: first, visible_columns: fits, ..LogWindow::default() }
    }

    #[test]
    #[cfg(feature = "ssr")]
    fn of_many_logs_the_leaders_and_the_selected_one_are_shown_with_the_first_of_each_part() {
        let mut lab = crate::lab::fixture::two_leaders_lab(labs::Size::Full);
        lab.scenario.nodes = (1..=40).map(|n| format!("n{n}")).collect();
        lab.scenario.clients.clear();
        lab.scenario.script.clear();
        let mut view = lab.scenario.start().unwrap().view();
        let ids = |view: &View, selected| -> Vec<Vec<u8>> {
            shown_servers_by_partition(view, selected)
                .iter()
                .map(|part| part.iter().map(|node| node.id.0).collect())
                .collect()
        };
        view.nodes.iter_mut().for_each(|node| node.role = Role::Follower);
        view.nodes[30].role = Role::Leader;
        let mut wanted: Vec<u8> = (0..14).collect();
        wanted.extend([30, 35]);
        assert_eq!(ids(&view, Some(ProcessId(35))), [wanted]);
        for link in view.links.iter_mut().filter(|l| (l.a.0 < 38) != (l.b.0 < 38)) {
            (link.a_to_b_cut, link.b_to_a_cut) = (true, true);
        }
        let mut large: Vec<u8> = (0..13).collect();
        large.push(30);
        assert_eq!(ids(&view, None), [large, vec![38, 39]]);
    }

    #[test]
    fn a_short_log_is_drawn_whole() {
        assert_eq!(rendered_column_range(&window(None, 16), 8), (1, 8));
        assert_eq!(rendered_column_range(&window(Some(1), 16), 12), (1, 12));
    }

    #[test]
    fn of_a_long_log_only_what_is_in_sight_is_drawn_with_a_margin() {
        let (from, to) = rendered_column_range(&window(None, 10), 5_000);
        assert!(from <= 4_991 && from > 4_970 && to == 5_000, "{from} to {to}");
        let (from, to) = rendered_column_range(&window(Some(2_000), 10), 5_000);
        assert!(from <= 1_996 && from > 1_980 && (2_010..2_030).contains(&to), "{from} to {to}");
        assert_eq!(from % OVERSCAN_COLUMNS, 1, "a little scrolling draws nothing anew");
    }

    #[test]
    fn a_place_past_the_end_is_the_end() {
        assert_eq!(rendered_column_range(&window(Some(90), 10), 40), rendered_column_range(&window(None, 10), 40));
    }
}
