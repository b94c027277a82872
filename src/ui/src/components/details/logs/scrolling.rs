//! Scrolling and arrow keys in the log table. It follows the end of the logs until the reader scrolls back.

use leptos::prelude::*;
use sim::ProcessId;
use viz::dom::events::{closest, number_attribute, process_id_attribute};
use viz::dom::page::{find, find_all, focus};
use viz::forms::log_window::{LogWindow, shown_servers_by_partition};
use web_sys::{Element, KeyboardEvent};

use super::LogTable;
use crate::components::mounting::after_render;

/// The width of a column, as in `logs.css`.
pub(super) const COLUMN_PX: u64 = 44;
const SCROLL_STEP_PX: i32 = COLUMN_PX as i32;

impl LogTable {
    /// Returns `None` once the sheet has closed.
    fn scroll_container(self) -> Option<Element> {
        self.scroller.try_get_untracked().flatten().map(Element::from)
    }

    /// Updates the window from the scroll position.
    pub(super) fn sync_window_to_scroll(self) {
        let Some(scroller) = self.scroll_container().filter(|scroller| scroller.client_width() > 0) else { return };
        let [left, width, total] = [scroller.scroll_left(), scroller.client_width(), scroller.scroll_width()]
            .map(|px| u64::try_from(px).unwrap_or(0));
        let (old, overhang) = (self.window.get_untracked(), total.saturating_sub(width) % COLUMN_PX);
        let window = LogWindow {
            first_visible: (left + width + 4 < total).then_some(left / COLUMN_PX + 1),
            visible_columns: width / COLUMN_PX + 1,
            padding: (old.padding + COLUMN_PX - overhang) % COLUMN_PX,
        };
        if window != old {
            self.window.set(window);
        }
    }

    pub(super) fn keep_scrolled_to_end(self) {
        if let Some(scroller) = self.scroll_container().filter(|_| self.window.get_untracked().first_visible.is_none())
        {
            scroller.set_scroll_left(i32::MAX);
        }
    }

    pub(super) fn resume_following_end(self) {
        self.window.write().first_visible = None;
        if let Some(scroller) = self.scroll_container() {
            focus(&scroller);
        }
    }

    /// On the table, arrows scroll and Down goes to the entries. On an entry, arrows go to its neighbours.
    pub(super) fn on_key(self, event: &KeyboardEvent) {
        let Some(scroller) =
            self.scroll_container().filter(|_| !event.ctrl_key() && !event.meta_key() && !event.alt_key())
        else {
            return;
        };
        let entry = closest(event, "[data-index]")
            .and_then(|entry| process_id_attribute(&entry, "data-process").zip(number_attribute(&entry, "data-index")));
        let handled = match entry {
            Some((server, index)) => self.focus_neighbour(scroller, server, index, &event.key()),
            None => self.scroll_by_key(&scroller, &event.key()),
        };
        if handled.is_some() {
            // The lab would step through time.
            event.prevent_default();
            event.stop_propagation();
        }
    }

    fn scroll_by_key(self, scroller: &Element, key: &str) -> Option<()> {
        let (left, page) = (scroller.scroll_left(), scroller.client_width() / 2);
        scroller.set_scroll_left(match key {
            "ArrowLeft" => left - SCROLL_STEP_PX,
            "ArrowRight" => left + SCROLL_STEP_PX,
            "PageUp" => left - page,
            "PageDown" => left + page,
            "Home" => 0,
            "End" => i32::MAX,
            "ArrowDown" | "Enter" => {
                if let Some(last) = find_all(scroller, "tbody tr:first-child [data-index]").last() {
                    focus(last);
                }
                return Some(());
            }
            _ => return None,
        });
        self.sync_window_to_scroll();
        Some(())
    }

    fn focus_neighbour(self, scroller: Element, server: ProcessId, index: u64, key: &str) -> Option<()> {
        let (snapshot, selected) = self.lab.with_untracked(|state| (state.snapshot.get(), state.selected_process()));
        let mut rows = shown_servers_by_partition(&snapshot.view, selected).concat();
        rows.retain(|row| row.log.first_index <= row.log.last_index);
        let row = rows.iter().position(|row| row.id == server)?;
        let (row, index) = match key {
            "ArrowLeft" => (row, index.saturating_sub(1)),
            "ArrowRight" => (row, index + 1),
            "ArrowUp" => (row.saturating_sub(1), index),
            "ArrowDown" => ((row + 1).min(rows.len() - 1), index),
            "Home" => (row, 1),
            "End" => (row, u64::MAX),
            _ => return None,
        };
        let (server, index) = (rows[row].id, index.clamp(rows[row].log.first_index, rows[row].log.last_index));
        // The names and the commit indexes cover a column at each end.
        let (column, room) = (
            i32::try_from(index - 1).unwrap_or(0).saturating_mul(SCROLL_STEP_PX),
            scroller.client_width() - 2 * SCROLL_STEP_PX,
        );
        scroller.set_scroll_left(scroller.scroll_left().max(column + SCROLL_STEP_PX - room).min(column));
        self.sync_window_to_scroll();
        after_render(move || {
            if let Some(entry) = find(&scroller, &format!("[data-process=\"{}\"][data-index=\"{index}\"]", server.0)) {
                focus(&entry);
            }
        });
        Some(())
    }
}
