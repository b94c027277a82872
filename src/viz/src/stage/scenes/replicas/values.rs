//! A server's values in its row. A version has the colour of its write, or of its writer where that is known.

use maud::{Markup, html};
use model::view::{LostWrite, NodeView, ReplicaValues, Status, StoredVersion, ValuesView, Writer};
use model::words::epoch_ring_label;
use sim::ProcessId;

use super::marks::{
    CellRow, LARGE_CELL_HEIGHT, LOW_CELL_HEIGHT, STATUS_LINE_HEIGHT, TALL_CELL_HEIGHT, TWO_LINE_CELL_HEIGHT_MIN,
};
use super::writers::{UNITS_HEIGHT, client_colour_number};
use super::{ReplicaScene, truncate};
use crate::dom::number::Coord;
use crate::stage::layout::TWO_LINE_HEADER;
use crate::stage::name;
use crate::stage::node::epoch_class;

/// The maximum width of a key's column, per version in it.
const COLUMN_MAX: f32 = 116.0;
/// The most versions of a key that are drawn side by side.
const SIBLINGS_MAX: usize = 2;

/// What a cell says in place of its timestamp or writer.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Note {
    /// Its server has to refuse writes to this key.
    Refuses,
    /// Its server has to refuse reads as well.
    Unavailable,
    /// Its server only keeps it for a replica that is out of reach.
    Hint,
}

impl ReplicaScene {
    /// Returns the left edge and the width of a key's column.
    fn key_column_extent(&self, values: &ValuesView, nth: usize) -> (f32, f32) {
        let most = values.replicas.iter().flat_map(|replica| &replica.versions).map(Vec::len).max().unwrap_or(0);
        let room = self.quorum_columns_x(values) - self.rows.log_left;
        // Leave room for the stock icons beside their count.
        let room = if self.stock_key.is_some() && values.keys.len() == 1 { room * 0.3 } else { room };
        let width = (room / values.keys.len().max(1) as f32).min(COLUMN_MAX * most.clamp(1, SIBLINGS_MAX) as f32);
        (self.rows.log_left + width * nth as f32, width)
    }

    /// Returns where a row's cells go, leaving room for a status line above them if one is needed.
    pub(super) fn value_cell_row(&self, node: &NodeView) -> CellRow {
        let room = self.rows.height - 4.0 - STATUS_LINE_HEIGHT;
        let height = if room >= LARGE_CELL_HEIGHT + 14.0 { LARGE_CELL_HEIGHT } else { room.min(TALL_CELL_HEIGHT) };
        let centre = self.scene.position(node.id).y;
        if node.epoch > 0 && !self.has_status_line(node) {
            return CellRow { top: centre - height / 2.0, height };
        }
        // In a tall row the cells line up with the ring, as long as a line still fits under them.
        let (highest, lowest) = (
            centre - self.rows.height / 2.0 + 2.0 + STATUS_LINE_HEIGHT + ((room - height) / 2.0).min(5.0),
            centre + self.rows.height / 2.0 - LOW_CELL_HEIGHT - height,
        );
        CellRow { top: (centre - height / 2.0).min(lowest).max(highest), height }
    }

    /// Whether a row has a status line. It always does if no ring shows the server's whole name.
    fn has_status_line(&self, node: &NodeView) -> bool {
        self.scene.ring_radius == 0.0
            || name::is_too_long_for_ring(&node.name, self.scene.ring_radius)
            || self.server_status(node) != super::status::StatusLine::default()
    }

    /// Draws the border between two regions, with their names and the latency across it.
    fn draw_region_border(&self, y: f32, values: &ValuesView) -> Markup {
        let (left, right) = (self.rows.log_left, self.scene.viewport.size().0);
        html! {
            g.region-border {
                path d={ "M0 " (Coord(y)) "H" (Coord(right)) } {}
                @for (region, dy) in [(1, -4.5), (2, 12.5)].into_iter().filter(|_| !self.has_large_rings()) {
                    text x=(Coord(left)) y=(Coord(y + dy)) { (epoch_ring_label(self.snapshot.view.epoch_word, region)) }
                }
                @if let Some(latency) = values.latency_between_regions {
                    @let text = [&latency.to_string(), " each way"].concat();
                    @let width = self.badge_width(&text) + 6.0;
                    rect x=(Coord(right - width)) y=(Coord(y - 10.0)) width=(Coord(width)) height="20" {}
                    text.is-strong x=(Coord(right - width / 2.0)) y=(Coord(y + 4.2)) { (text) }
                }
            }
        }
    }

    /// Draws the keys above their columns, and the quorum columns.
    pub(super) fn draw_column_headings(&self, values: &ValuesView) -> Markup {
        html! {
            g.indexes {
                @for (nth, key) in values.keys.iter().enumerate() {
                    @let (left, width) = self.key_column_extent(values, nth);
                    @let text = values.replication_factor.map_or_else(|| key.clone(), |n| [key, ", N=", &n.to_string()].concat());
                    @let policy = values.replicas.iter().find_map(|replica| replica.needs_leader[nth]).filter(|_| self.rows.top >= TWO_LINE_HEADER);
                    @if let Some(needs_home) = policy {
                        @let is_conflict = values.replicas.iter().any(|replica| replica.versions[nth].len() > 1);
                        text.is-conflict[is_conflict] x=(Coord(left + width / 2.0)) y=(Coord(self.rows.top - 5.0)) {
                            (match (needs_home, width > 84.0) { _ if is_conflict => "conflict", (true, true) => "asks the home", (true, false) => "via home", (false, true) => "writes locally", (false, false) => "local" })
                        }
                    }
                    text.is-strong x=(Coord(left + width / 2.0)) y=(Coord(self.rows.top - if policy.is_some() { 19.0 } else { 5.0 })) { (truncate(&text, self.chars_that_fit(width + 12.0))) }
                }
                (self.draw_quorum_columns(values))
                @if let Some(y) = self.rows.region_border { (self.draw_region_border(y, values)) }
            }
        }
    }

    /// Draws a server's status line and values.
    pub(super) fn draw_stored_values(&self, node: &NodeView, values: &ValuesView) -> Markup {
        let band = self.value_cell_row(node);
        html! {
            g.replica.is-down[node.status == Status::Down] data-copy=(node.name) {
                @if self.has_status_line(node) { (self.draw_status_line(node, band.top - 4.0)) }
                @for (nth, versions) in values.replicas[node.id.index()].versions.iter().enumerate() {
                    @let (left, width) = self.key_column_extent(values, nth);
                    @let is_pending = values.replicas[node.id.index()].has_unapplied_write[nth];
                    @if versions.is_empty() {
                        g.no-value { (band.rect(left, left + width)) text x=(Coord(left + width / 2.0)) y=(band.baseline()) { @if width <= 48.0 { "–" } @else if is_pending { "stored" } @else { "nothing" } } }
                    }
                    @let shown = &versions[versions.len().saturating_sub(SIBLINGS_MAX)..];
                    @for (place, version) in shown.iter().enumerate() {
                        @let each = width / shown.len() as f32;
                        @let span = (left + each * place as f32, each);
                        @let sold = self.draw_sold_items(&values.keys[nth], &version.writers, band, left + width).filter(|_| nth + 1 == values.keys.len());
                        @let note = self.cell_note(node, &values.replicas[node.id.index()], nth);
                        (self.draw_version(version, note, sold.is_none(), band, span))
                        @if let Some(sold) = sold { (sold) }
                    }
                    @if is_pending { g.is-plain { (band.draw_unheard_commit_corner(left)) } }
                }
                (self.draw_discarded_write(node, values, band))
            }
        }
    }

    /// Draws a lost write under the value of the server that its client talks to. Until it is lost, each server that has
    /// acknowledged it without keeping it shows it.
    fn draw_discarded_write(&self, node: &NodeView, values: &ValuesView, above: CellRow) -> Markup {
        let serves = |lost: &&LostWrite| {
            let client = self.snapshot.view.clients.iter().find(|one| one.id == lost.client);
            client.and_then(|client| client.target_server).unwrap_or(ProcessId(0)) == node.id
        };
        let discarded = match &values.lost_write {
            Some(lost) => Some(lost).filter(serves).map(|lost| (lost.key_index, &lost.version)),
            None => ignored_write(values, node.id).map(|version| (0, version)),
        };
        let band = CellRow { top: above.top + above.height + 1.0, height: LOW_CELL_HEIGHT };
        let has_room = band.top + LOW_CELL_HEIGHT <= self.scene.position(node.id).y + self.rows.height / 2.0 + 1.0;
        let Some((key_index, version)) = discarded.filter(|_| has_room) else { return html! {} };
        let ((left, width), is_lost) = (self.key_column_extent(values, key_index), values.lost_write.is_some());
        let comma = if version.timestamp.is_empty() { "" } else { ", " };
        // It may reach under the quorum columns.
        let room = if values.keys.len() == 1 { width.max((self.rows.log_right - left) * 0.62) } else { width };
        let letters = self.chars_that_fit(room + 8.0);
        let timestamp = timestamp_label(version, letters.saturating_sub(version.value.chars().count() + 2));
        let text = truncate(&[&version.value, comma, &timestamp].concat(), letters);
        let width = (self.text_width(&text) + 8.0).clamp(width, room);
        let notes: &[&str] =
            if is_lost { &["confirmed, but lost", "lost"] } else { &["looks older: not kept", "not kept"] };
        html! {
            g.removed.is-harm[is_lost].is-ignored[!is_lost] data-removed=(version.value) {
                (band.rect(left, left + width))
                text x=(Coord(left + width / 2.0)) y=(band.baseline()) { (text) }
            }
            (self.draw_note_beside((left, left + width), band, notes, is_lost))
        }
    }

    /// Returns what is special about a server's copy of a key. Cut off from the home, it refuses what needs the home.
    fn cell_note(&self, node: &NodeView, replica: &ReplicaValues, key: usize) -> Option<Note> {
        let is_cut_off = |home: &NodeView| {
            self.scene.sides.iter().any(|side| side.members.contains(&node.id) && !side.members.contains(&home.id))
        };
        if replica.needs_leader[key] == Some(true) && self.snapshot.leader().is_some_and(is_cut_off) {
            return Some(if replica.reads_need_leader { Note::Unavailable } else { Note::Refuses });
        }
        (!replica.is_replica).then_some(Note::Hint)
    }

    fn draw_version(
        &self,
        version: &StoredVersion,
        note: Option<Note>,
        shows_units: bool,
        band: CellRow,
        (left, width): (f32, f32),
    ) -> Markup {
        let letters = self.chars_that_fit(width - 3.0);
        let (colour, detail) = match (note, &version.writers[..]) {
            (Some(Note::Hint), _) => (version.write_number, "a hint".to_owned()),
            (Some(Note::Refuses), _) => (0, if letters >= 10 { "can’t write" } else { "no write" }.to_owned()),
            (Some(Note::Unavailable), _) => (0, if letters >= 10 { "unavailable" } else { "refuses" }.to_owned()),
            (None, &[Writer { client, amount: None }]) => {
                let by = if self.client_name(client).len() + 3 <= letters { "by " } else { "" };
                (client_colour_number(&self.snapshot.view, client), [by, self.client_name(client)].concat())
            }
            (None, _) => (version.write_number, timestamp_label(version, letters)),
        };
        // A negative count means that the system has gone wrong.
        let negative = version.value.strip_prefix('-').map(|digits| ["−", digits].concat());
        let value = truncate(negative.as_ref().unwrap_or(&version.value), letters);
        let is_large = band.height >= TALL_CELL_HEIGHT
            && (detail.is_empty() || band.height >= LARGE_CELL_HEIGHT)
            && value.chars().count() * 5 <= letters * 4;
        let has_units =
            shows_units && detail.is_empty() && !version.writers.is_empty() && band.height >= TWO_LINE_CELL_HEIGHT_MIN;
        let words = if has_units { CellRow { height: band.height - UNITS_HEIGHT - 2.0, ..band } } else { band };
        html! {
            g.cell.value.(epoch_class(colour)).is-known[colour > 0 && note.is_none()].is-hint[note == Some(Note::Hint)].is-negative[negative.is_some()].is-refusing[matches!(note, Some(Note::Refuses | Note::Unavailable))] {
                (band.rect(left, left + width))
                (words.draw_cell_text(left + width / 2.0 - 1.0, &value, &truncate(&detail, letters + 2), is_large))
                @if has_units { (self.draw_counter_units(&version.writers, band, (left, width))) }
            }
        }
    }
}

/// Returns a version's timestamp. If there is room, one that could be taken for a latency is marked `ts`.
fn timestamp_label(version: &StoredVersion, letters: usize) -> String {
    let is_marked = version.timestamp.ends_with(" ms") && version.timestamp.chars().count() + 3 <= letters;
    [if is_marked { "ts " } else { "" }, &version.timestamp].concat()
}

/// Returns the latest write, if a server has acknowledged it but still holds only earlier ones.
fn ignored_write(values: &ValuesView, server: ProcessId) -> Option<&StoredVersion> {
    let acked = values.quorum_ops.iter().rfind(|op| op.is_write)?.response_of(server)?.versions.first()?;
    let held = values.replicas[server.index()].versions.first()?;
    let is_earlier = |version: &StoredVersion| (1..acked.write_number).contains(&version.write_number);
    (!held.is_empty() && held.iter().all(is_earlier)).then_some(acked)
}
