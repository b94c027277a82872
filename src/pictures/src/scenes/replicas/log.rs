//! A server's log in its row, with its removed entries underneath.

use maud::{Html, html};
use model::view::{LogCell, NodeView, RemovedEntry, ReplicaView, Status};

use super::columns::{Column, entries_x_range};
use super::marks::{
    CellRow, LARGE_CELL_HEIGHT, LARGE_VALUE, LOW_CELL_HEIGHT, STATUS_LINE_HEIGHT, Severity, TALL_CELL_HEIGHT,
    TEXT_CELL_HEIGHT_MIN, TWO_LINE_CELL_HEIGHT_MIN, draw_centred_text, short_label, text_room,
};
use super::{ReplicaScene, VoteStatus};
use crate::canvas::symbols::cylinder_path;
use crate::canvas::{Canvas, Label, Priority, Rect, TextStyle, point};
use crate::node::epoch_class;
use crate::number::Coord;

/// The width of the disk label, left of the logs.
pub(super) const DISK_LABEL_WIDTH: f32 = 32.0;
/// The space between the outline of an empty slot and its words.
const SLOT_PADDING: f32 = 2.0;

/// Whether an entry was confirmed, or was lost and not just overwritten.
pub(crate) const fn is_harmful_removal(removed: &RemovedEntry) -> bool {
    removed.was_acked || !removed.is_overwritten
}

/// Whether an entry is drawn solid. A crashed server has forgotten its commit index, but committed entries stay committed.
pub(crate) fn is_known_committed(node: &NodeView, replica: &ReplicaView, entry: &LogCell) -> bool {
    entry.committed || node.status == Status::Down && entry.index <= replica.committed_anywhere
}

/// The lines of a server's row, from the top.
pub(super) struct LogLines {
    status_y: f32,
    pub(super) cells: CellRow,
    /// The room for removed entries, or for a remark.
    under: CellRow,
    spacing: f32,
}

impl ReplicaScene {
    /// Divides a server's row.
    pub(super) fn log_lines(&self, node: &NodeView) -> LogLines {
        let replica = self.replica(node);
        let room = self.height_under_status();
        // A short row gets a second line only for removed entries, and its cells shrink to make room.
        let is_tall = room >= TWO_LINE_CELL_HEIGHT_MIN + LOW_CELL_HEIGHT;
        let below = if is_tall {
            LOW_CELL_HEIGHT
        } else if replica.removed.is_empty() {
            0.0
        } else if room < 2.0 * TEXT_CELL_HEIGHT_MIN {
            (room - TEXT_CELL_HEIGHT_MIN).clamp(0.0, 7.0)
        } else {
            (room / 2.0).min(LOW_CELL_HEIGHT)
        };
        let height = if room - below >= LARGE_CELL_HEIGHT + 18.0 {
            LARGE_CELL_HEIGHT
        } else {
            (room - below).min(TALL_CELL_HEIGHT + if room - below >= TALL_CELL_HEIGHT + 14.0 { 4.0 } else { 0.0 })
        };
        let spacing = ((room - below - height) / 5.0).min(6.0);
        // Where there is room, the cells stay in place when a line appears under them.
        let top =
            self.layout.position(node.id).y - (STATUS_LINE_HEIGHT + height + below) / 2.0 - spacing + spacing.min(1.0);
        let cells = CellRow { top: top + STATUS_LINE_HEIGHT + spacing, height };
        let under = CellRow { top: cells.top + height + spacing, height: below };
        LogLines { status_y: top + STATUS_LINE_HEIGHT / 2.0, cells, under, spacing }
    }

    /// Draws a server's status line and log.
    pub(super) fn draw_log(&self, canvas: &mut Canvas, node: &NodeView) -> Html {
        let (replica, LogLines { status_y, cells, under, spacing }) = (self.replica(node), self.log_lines(node));
        let markup = html! {
            g.replica.is-down[node.status == Status::Down] data-log=(node.name) {
                @if self.election_width > 0.0 { (self.draw_election(canvas, node, cells)) }
                @if self.on_disks.entries { (self.draw_persisted_tray(canvas, node, cells, spacing.min(4.0))) }
                (self.draw_snapshot(canvas, node, cells))
                @for column in &self.columns { (self.draw_column(canvas, node, column, cells)) }
                (self.draw_log_end(canvas, node, cells))
                @if replica.removed.is_empty() { (self.draw_log_annotation(canvas, node, cells, under, status_y)) } @else { (self.draw_removed_entries(canvas, node, under, status_y)) }
                @if let Some(next) = self.probed_index(node) { path.probe d=(self.next_index_marker_path(next, cells)) {} }
            }
        };
        // Last, so that a note about harm gets its room first.
        self.add_status_line(canvas, node, status_y);
        markup
    }

    /// Draws a tray around the entries that are on disk.
    fn draw_persisted_tray(&self, canvas: &mut Canvas, node: &NodeView, band: CellRow, margin: f32) -> Html {
        let (left, right) =
            (self.entries_left - DISK_LABEL_WIDTH, self.entry_left_edge(self.replica(node).synced_index + 1));
        let (x, has_icon) = (left + DISK_LABEL_WIDTH / 2.0, band.height >= TALL_CELL_HEIGHT);
        html! {
            g.disk {
                rect x=(Coord(left)) y=(Coord(band.top - margin)) width=(Coord(right - left - 0.5)) height=(Coord(band.height + 2.0 * margin)) rx="2" {}
                @if has_icon {
                    path d=(cylinder_path(Rect::around(point(x, band.middle_y() - 6.5), 6.0, 7.0), 2.5)) {}
                }
                (draw_centred_text(canvas, point(x, band.middle_y() + if has_icon { 9.0 } else { 0.0 }), TextStyle::PLAIN, "disk"))
            }
        }
    }

    fn draw_snapshot(&self, canvas: &mut Canvas, node: &NodeView, band: CellRow) -> Html {
        let Some((left, right)) = entries_x_range(&self.columns, 1, node.log.first_index - 1) else { return html! {} };
        canvas.reserve(band.bounds(left, right));
        html! {
            g.snapshot {
                rect x=(Coord(left + 0.75)) y=(Coord(band.top + 0.75)) width=(Coord(right - left - 2.0)) height=(Coord(band.height - 1.5)) rx="7" {}
                (band.draw_text(canvas, (left, right), TextStyle::PLAIN, &["snapshot", "snap.", ""]))
            }
        }
    }

    fn draw_column(&self, canvas: &mut Canvas, node: &NodeView, column: &Column, band: CellRow) -> Html {
        let replica = self.replica(node);
        if column.is_full {
            let entry = replica.key_entries.iter().find(|entry| entry.index == column.first);
            return html! { @if let Some(entry) = entry { (self.draw_entry(canvas, node, entry, column, band)) } };
        }
        let (first, last) = (column.first.max(node.log.first_index), column.last.min(node.log.last_index));
        let mut runs = Vec::new();
        for (nth, &(start, epoch)) in replica.epoch_starts.iter().enumerate() {
            let end = replica.epoch_starts.get(nth + 1).map_or(last, |(next, _)| last.min(next - 1));
            let (start, committed) = (start.max(first), replica.committed_anywhere);
            runs.extend([(start, end.min(committed), epoch, true), (start.max(committed + 1), end, epoch, false)]);
        }
        runs.retain(|(start, end, ..)| start <= end);
        // Merge committed runs, because a stripe for each epoch wouldn't help the reader.
        if let [(start, _, _, true), .., (_, end, _, true)] = runs[..] {
            runs = vec![(start, end, 0, true)];
        }
        let (left, right) = (column.entry_x(first.min(column.last)), column.entry_x(last.max(column.first) + 1) - 2.5);
        if first <= last {
            canvas.reserve(band.bounds(left, right));
        }
        html! {
            @for (start, end, epoch, is_committed) in runs {
                @let (left, right) = (column.entry_x(start), column.entry_x(end + 1));
                rect.folded.(epoch_class(epoch)).is-known[is_committed] x=(Coord(left)) y=(Coord(band.top)) width=(Coord((right.min(column.left + column.width - 2.0) - left - 0.5).max(0.5))) height=(Coord(band.height)) {}
            }
            @if first <= last && right - left >= 14.0 { path.ellipsis d={ "M" (Coord(left.midpoint(right) - 4.0)) " " (Coord(band.middle_y())) "h0m4 0h0m4 0h0" } {} }
        }
    }

    /// Draws what follows a log's last entry: an empty slot for what it lacks, or else where it ends within a fold.
    fn draw_log_end(&self, canvas: &mut Canvas, node: &NodeView, cells: CellRow) -> Html {
        let last = node.log.last_index;
        let left = self.entry_left_edge(last + 1);
        let mut slot = |right: f32, is_needed: bool, wordings: &[&str]| {
            let style = if is_needed { TextStyle::FAULT } else { TextStyle::FAINT };
            html! {
                g.no-value.is-needed[is_needed] {
                    (cells.rect(canvas, left, right))
                    (cells.draw_text(canvas, (left + SLOT_PADDING, right - SLOT_PADDING), style, wordings))
                }
            }
        };
        if self.is_refused_for_short_log(node) && self.columns.iter().any(|it| it.is_full && it.first == last + 1) {
            return slot(self.entry_left_edge(last + 2), true, &["missing", "behind", "gap", "–"]);
        }
        if let Some(newest) = self
            .leader_last_index_if_behind(node)
            .filter(|_| self.rows.height > STATUS_LINE_HEIGHT + TALL_CELL_HEIGHT + LOW_CELL_HEIGHT + 4.0)
        {
            let count = (newest - last).to_string();
            let (long, short) = ([&count, " entries missing"].concat(), [&count, " missing"].concat());
            let wordings = [&*long, &*short, "missing", "–"];
            return slot(self.entry_left_edge(newest + 1), false, &wordings[if newest == last + 1 { 2 } else { 0 }..]);
        }
        let is_folded = self.columns.iter().any(|it| (it.first.max(node.log.first_index)..it.last).contains(&last));
        if is_folded {
            let label = Label::new(TextStyle::MUTED, &[&*["ends at ", &last.to_string()].concat()]);
            canvas.label(label.at(cells.start(left + 3.5)).priority(Priority::Low));
        }
        Html::default()
    }

    /// Whether a candidate lacks an entry that costs it a vote.
    fn is_refused_for_short_log(&self, node: &NodeView) -> bool {
        let is_longer = |id| self.snapshot.node(id).is_some_and(|voter| voter.log.last_index > node.log.last_index);
        self.voter_statuses(node).iter().any(|&(id, status)| status == VoteStatus::Opposed && is_longer(id))
    }

    /// Returns the last index of a server's leader, if clients are writing and the server's log is shorter.
    fn leader_last_index_if_behind(&self, node: &NodeView) -> Option<u64> {
        let leader = self.snapshot.leader().filter(|leader| leader.epoch == node.epoch)?;
        let progress = self.replica(leader).commit_progress.filter(|last| last.servers.contains(node.id))?;
        (progress.index > node.log.last_index).then_some(progress.index)
    }

    fn draw_entry(
        &self,
        canvas: &mut Canvas,
        node: &NodeView,
        entry: &LogCell,
        column: &Column,
        band: CellRow,
    ) -> Html {
        let replica = self.replica(node);
        let is_unsynced = entry.index > replica.synced_index;
        let is_settled = entry.index <= self.settled_index;
        let is_committed = entry.index <= replica.committed_anywhere;
        let is_doomed = replica.acked_indexes_that_leader_lacks.contains(&entry.index);
        let is_known = is_settled || self.is_introductory && is_committed || is_known_committed(node, replica, entry);
        let [long, short] = self.epoch_labels(entry);
        // The epoch of its last entry decides whom a server votes for.
        let epoch: &[&str] =
            if self.is_introductory || entry.label.is_empty() || is_settled && entry.index < node.log.last_index {
                &[]
            } else {
                &[&long, &short]
            };
        let is_large = band.height >= LARGE_CELL_HEIGHT && self.large_label_width + 2.0 <= text_room(column.width);
        let style = match (is_settled, is_large) {
            (true, true) => TextStyle::PLAIN.larger(3),
            (true, false) => TextStyle::PLAIN,
            (false, true) => LARGE_VALUE,
            (false, false) => TextStyle::STRONG,
        };
        html! {
            g.cell.(if is_known { "is-known" } else { "is-held" }).is-settled[is_settled].(epoch_class(entry.epoch)).is-unsynced[is_unsynced].is-doomed[is_doomed] data-entry=(entry.index) {
                (band.rect(canvas, column.left, column.left + column.width))
                @if !is_known && !is_committed && !self.is_introductory && band.height >= TWO_LINE_CELL_HEIGHT_MIN { (band.draw_uncommitted_tint(column.left, column.left + column.width)) }
                @if is_committed && !is_known { (band.draw_unheard_commit_corner(column.left)) }
                (band.draw_cell_text(canvas, (column.left, column.left + column.width), style, &self.entry_label(entry), epoch))
            }
        }
    }

    /// Returns an entry's epoch as `term 2` and as `t2`.
    fn epoch_labels(&self, entry: &LogCell) -> [String; 2] {
        let (word, number) = (self.snapshot.view.epoch_word, entry.epoch.to_string());
        [[word, " ", &number].concat(), [word.get(..1).unwrap_or_default(), &number].concat()]
    }

    /// An entry without a value is labelled with its epoch, which only its colour would show otherwise.
    fn entry_label(&self, entry: &LogCell) -> String {
        if !entry.label.is_empty() {
            return short_label(&entry.label);
        }
        let [_, short] = self.epoch_labels(entry);
        short
    }

    /// Draws a server's removed entries at their old indexes, with the reason beside them.
    fn draw_removed_entries(&self, canvas: &mut Canvas, node: &NodeView, band: CellRow, status_y: f32) -> Html {
        let removed = &self.replica(node).removed;
        let (Some(first), Some(last)) = (removed.first(), removed.last()) else { return html! {} };
        let place = |one: &RemovedEntry| entries_x_range(&self.columns, one.entry.index, one.entry.index);
        let is_full = |index| self.columns.iter().any(|column| column.is_full && column.first == index);
        let span = entries_x_range(&self.columns, first.entry.index, last.entry.index).unwrap_or_default();
        let is_lost = removed.iter().any(|one| one.lost_acked_write.is_some());
        let is_harm = is_lost || removed.iter().any(|one| one.was_acked && one.is_overwritten);
        let has_other_copy = self.logs.replicas.iter().any(|one| !one.acked_indexes_that_leader_lacks.is_empty());
        let reason: &[&str] = match (is_harm, last.is_overwritten) {
            (true, true) if !is_lost || has_other_copy => &["confirmed, then overwritten", "overwritten", "gone"],
            (true, true) => &["confirmed, then overwritten", "confirmed, but lost", "overwritten", "lost"],
            (true, false) if self.was_wiped(node) => &["confirmed, but lost", "wiped"],
            (true, false) => &["confirmed, then lost in a crash", "confirmed, but lost", "lost in a crash", "lost"],
            (false, true) if removed.iter().any(|one| one.entry.committed) => &["overwritten"],
            (false, true) => {
                &["overwritten, never confirmed", "overwritten, unconfirmed", "never confirmed", "overwritten"]
            }
            (false, false) if self.was_wiped(node) => &["lost with its disk", "lost"],
            (false, false) => &["lost in a crash", "lost"],
        };
        let severity = if is_harm { Severity::Harm } else { Severity::Plain };
        let note = self.removal_note(band.bounds(span.0, span.1), reason, severity, status_y);
        self.add_note(canvas, node, note, severity);
        html! {
            @for (one, (left, right)) in removed.iter().filter_map(|one| Some((one, place(one)?))) {
                g.removed.is-tinted.(epoch_class(one.entry.epoch)).is-harm[is_harmful_removal(one)] data-removed=(one.entry.index) {
                    (band.rect(canvas, left, right))
                    @if is_full(one.entry.index) {
                        (band.draw_text(canvas, (left, right), TextStyle::PLAIN, &[&self.entry_label(&one.entry)]))
                    }
                }
            }
        }
    }

    /// Returns the x at which an entry begins, or would begin.
    pub(super) fn entry_left_edge(&self, index: u64) -> f32 {
        entries_x_range(&self.columns, 1, index - 1).map_or(self.entries_left, |(_, right)| right)
    }

    /// Returns the `nextIndex` that the leader is probing, once this server has heard from it.
    pub(super) fn probed_index(&self, node: &NodeView) -> Option<u64> {
        self.replica(node)
            .probed_index
            .filter(|_| !self.is_introductory && self.replica(node).election.leader.is_some())
    }

    /// Returns the path of a bar with an arrowhead, just before entry `next`.
    fn next_index_marker_path(&self, next: u64, band: CellRow) -> String {
        format!(
            "M{} {}h2v{}l4 5h-10l4-5Z",
            Coord(self.entry_left_edge(next) - 1.25),
            Coord(band.top),
            Coord(band.height - 4.0)
        )
    }
}
