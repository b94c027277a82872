//! The replica scene: the network, and beside it each server's data. That is a log for Raft and primary–backup, and
//! values for the stores that have no single log.
//!
//! [`crate::layout`] places the rows, and the stage draws links, cuts and messages as in any scene. This module
//! draws what [`ReplicationView`] and [`ValuesView`] add, and what each server and client is doing.

mod client;
mod columns;
mod election;
mod lease;
mod log;
mod marks;
mod quorums;
mod relation;
mod remark;
mod ring;
mod status;
#[cfg(test)]
mod tests;
mod values;
mod writers;

use std::sync::Arc;

use labs::{ItemIcon, People};
use maud::{Html, html};
use model::collections::members::Members;
use model::view::{Decision, NodeView, ReplicaView, ReplicationView, Role, Status, ValuesView, View};
use model::words::Sentence;
use sim::{ProcessId, Span};

pub(crate) use self::client::op_label;
use self::columns::Column;
pub(crate) use self::election::{VoteStatus, late_votes, vote_status};
pub(crate) use self::log::{is_harmful_removal, is_known_committed};
pub(crate) use self::relation::{ARROWHEAD_PATH, Relation};
pub(crate) use self::ring::vote_segments_path;
use self::status::pending_vote_candidate;
pub(crate) use self::writers::{client_colour_number, writer_colour_class};
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text, hash_value};
use crate::canvas::{Anchor, Canvas, Label, Point, Priority, TextStyle, point, side_of_line};
use crate::facts::{LabFacts, UnsyncedState};
use crate::layout::{Layout, RowLayout, linked_majority};
use crate::node::epoch_class;
use crate::number::Coord;
use crate::snapshot::Snapshot;

/// The input for drawing the rows.
pub(crate) struct ReplicaScene {
    snapshot: Arc<Snapshot>,
    /// The logs. Where servers hold values, each is empty.
    logs: Arc<ReplicationView>,
    values: Option<Arc<ValuesView>>,
    layout: Arc<Layout>,
    rows: RowLayout,
    columns: Vec<Column>,
    /// The servers' names as the rings show them.
    abbreviations: Vec<String>,
    /// Whether the rings have room for the epoch. Otherwise the status line shows it.
    has_large_rings: bool,
    /// Whether only the leader names its epoch, and the bookkeeping of replication is left out.
    is_introductory: bool,
    /// The width reserved left of the logs for votes and timers, or 0.
    election_width: f32,
    /// What is drawn on disks, because this run or the lesson's can lose it.
    on_disks: UnsyncedState,
    /// The left edge of the first entry.
    entries_left: f32,
    /// The width of the longest entry label, in large text.
    large_label_width: f32,
    /// The last index of the prefix that all logs share, excluding the newest entry.
    settled_index: u64,
    named_clients: People,
    /// The key that counts the lesson's stock, and the icon for one item.
    stock_key: Option<(String, ItemIcon)>,
    min_visible_wait: Span,
    /// Whether the timers are sprites.
    is_animated: bool,
    /// A fingerprint of the columns and the rows' dimensions.
    layout_fingerprint: u64,
}

impl ReplicaScene {
    /// Returns `None` unless the layout has rows.
    pub(crate) fn of(
        facts: &LabFacts<'_>,
        snapshot: &Arc<Snapshot>,
        layout: &Arc<Layout>,
        min_visible_wait: Span,
    ) -> Option<Self> {
        let rows = layout.rows?;
        let values = facts.replicated_values();
        let no_logs = || ReplicationView {
            replicas: vec![ReplicaView::default(); snapshot.view.nodes.len()],
            ..ReplicationView::default()
        };
        let logs = snapshot.replication.clone().unwrap_or_else(|| Arc::new(no_logs()));
        let removed = || logs.replicas.iter().flat_map(|replica| &replica.removed).map(|removed| &removed.entry);
        let ends = snapshot.view.nodes.iter().map(|node| node.log.last_index).chain(removed().map(|entry| entry.index));
        let entries = logs.replicas.iter().flat_map(|replica| &replica.key_entries).chain(removed());
        let metrics = layout.viewport.metrics();
        let widths = entries.map(|entry| metrics.width(TextStyle::STRONG, &marks::short_label(&entry.label)));
        let label_width = widths.fold(0.0, f32::max);
        let is_election = snapshot.view.elects_by_vote && snapshot.view.clients.is_empty() && layout.ring_radius > 0.0;
        let is_hidden = is_election && is_only_election(&snapshot.view);
        let last = ends.max().filter(|_| values.is_none() && !is_hidden).unwrap_or(0);
        let election_width = (rows.log_right - rows.log_left) * if is_hidden { 0.98 } else { 0.52 };
        let election_width = if is_election { election_width } else { 0.0 };
        let lessons = facts.lesson_unsynced_state();
        let on_disks = UnsyncedState {
            entries: lessons.entries || logs.acks_unsynced_entries,
            votes: lessons.votes || logs.grants_unsynced_votes,
        };
        let entries_left = rows.log_left + election_width + if on_disks.entries { log::DISK_LABEL_WIDTH } else { 0.0 };
        let room = rows.log_right - entries_left;
        // A short log has room for larger cells.
        let least = if last <= 3 {
            (room / 3.2).min(92.0)
        } else if layout.viewport.is_narrow() {
            41.0
        } else {
            ((room - 28.0) / 4.0).clamp(52.0, 72.0)
        };
        let cell = (label_width + 11.0).min(room / 2.0 - 5.0).max(least).floor();
        let columns = columns::lay_out(&logs.key_indexes, last, cell, entries_left, rows.log_right);
        let measures = [rows.top, rows.height, entries_left, cell, label_width, election_width]
            .map(|measure| u64::from(measure.to_bits()));
        let of_column =
            |all, one: &Column| fingerprint(&[all, one.last, one.is_full.into(), one.width.to_bits().into()]);
        let layout_fingerprint = columns.iter().fold(fingerprint(&measures), of_column);
        let settled_index = settled_index(facts, snapshot);
        Some(Self {
            snapshot: Arc::clone(snapshot),
            logs,
            values,
            layout: Arc::clone(layout),
            rows,
            columns,
            abbreviations: ring::abbreviations(&snapshot.view, layout),
            has_large_rings: ring::has_room_for_epoch(&snapshot.view, layout),
            is_introductory: facts.is_introductory(),
            election_width,
            on_disks,
            entries_left,
            large_label_width: label_width * metrics.font_size(marks::LARGE_VALUE)
                / metrics.font_size(TextStyle::STRONG),
            settled_index,
            named_clients: facts.lesson_text.stake.people.clone(),
            stock_key: facts.lesson_text.stake.inventory.as_ref().map(|shelf| (shelf.key.clone(), shelf.icon)),
            min_visible_wait,
            is_animated: facts.is_animated,
            layout_fingerprint,
        })
    }

    /// Renders a label in the lab's words.
    fn say(&self, label: &Sentence) -> String {
        self.named_clients.voice().label(label)
    }

    fn replica(&self, node: &NodeView) -> &ReplicaView {
        &self.logs.replicas[node.id.index()]
    }

    /// Returns the protocol's name for an epoch, unless marks go without their epochs.
    pub(crate) fn epoch_word_on_marks(&self) -> Option<&'static str> {
        (!self.is_introductory).then_some(self.snapshot.view.epoch_word)
    }

    /// Whether a server only watches the others, which keep logs.
    fn is_monitor(&self, node: &NodeView) -> bool {
        !node.keeps_log && !self.has_values()
    }

    /// Whether a write of any of the values has to go through the leader.
    pub(crate) fn needs_leader(&self) -> bool {
        self.values.iter().flat_map(|values| &values.replicas).any(|one| one.needs_leader.contains(&Some(true)))
    }

    /// Whether a server keeps the data that is shown, and doesn't just stand in for one that does.
    pub(crate) fn is_replica(&self, id: ProcessId) -> bool {
        self.values.as_ref().is_none_or(|values| values.replicas[id.index()].is_replica)
    }

    /// Whether the servers hold values, and not logs.
    pub(crate) const fn has_values(&self) -> bool {
        self.values.is_some()
    }

    /// Returns the key and fingerprint of each item behind the network: a band per row, then the header.
    pub(crate) fn background_keys(&self) -> Vec<(u32, u64)> {
        let band = |node: &NodeView| {
            let (place, state) = (hash_point(self.layout.position(node.id)), (self.tint_epoch(node), node.role));
            (node.id.0.into(), fingerprint(&[place, self.rows.height.to_bits().into(), hash_value(&state)]))
        };
        let places =
            self.layout.positions.iter().fold(self.layout_fingerprint, |all, at| fingerprint(&[all, hash_point(*at)]));
        self.snapshot
            .view
            .nodes
            .iter()
            .map(band)
            .chain([(
                u32::MAX,
                places ^ hash_value(&(&self.values, self.rows.region_border.is_some(), self.connected_majority())),
            )])
            .collect()
    }

    /// Draws the nth item of [`Self::background_keys`].
    pub(crate) fn draw_background_item(&self, canvas: &mut Canvas, nth: usize) -> Html {
        let Some(node) = self.snapshot.view.nodes.get(nth) else {
            return match &self.values {
                Some(values) => self.draw_column_headings(canvas, values),
                None => self.draw_index_header(canvas),
            };
        };
        let (at, half) = (self.layout.position(node.id), self.rows.height / 2.0 - 1.0);
        let epoch = self.tint_epoch(node);
        let (half, reach) = (
            half - if half > 30.0 { 1.0 } else { 0.0 },
            if self.layout.ring_radius > 0.0 { self.layout.ring_radius + 9.0 } else { 0.0 },
        );
        let (round, right) = (reach.min(half), Coord(self.layout.viewport.size().0));
        let r = Coord(round);
        html! {
            path.row-band.(epoch_class(epoch)).is-leading[epoch > 0 && node.role == Role::Leader] d={
                "M" (right) " " (Coord(at.y - half)) "H" (Coord(at.x - reach + round)) "a" (r) " " (r) " 0 0 0-" (r) " " (r)
                "V" (Coord(at.y + half - round)) "a" (r) " " (r) " 0 0 0 " (r) " " (r) "H" (right) "Z"
            } {}
        }
    }

    /// Returns the epoch that tints a server's row, or 0. Without a running leader, it has no tint.
    fn tint_epoch(&self, node: &NodeView) -> u64 {
        let is_its_own = |one: &NodeView| one.epoch == node.epoch || self.replica(node).election.leader == Some(one.id);
        let leads = |one: &NodeView| is_its_own(one) && one.role == Role::Leader && one.status != Status::Down;
        let is_led = self.has_values() || self.snapshot.view.nodes.iter().any(leads);
        if is_led && node.status != Status::Down && !self.is_monitor(node) { node.epoch } else { 0 }
    }

    /// Returns the only fully connected majority, unless a cut line already shows it.
    fn connected_majority(&self) -> Option<Members> {
        (self.layout.cuts.is_empty() && self.layout.ring_radius > 0.0)
            .then(|| linked_majority(&self.snapshot.view))
            .flatten()
    }

    /// Shades the polygon between a majority's servers, traced down the left side and up the right.
    fn draw_majority_area(&self, majority: Members) -> Html {
        let mut corners: Vec<Point> = Vec::new();
        for at in majority.iter().map(|id| self.layout.position(id)) {
            corners.insert(corners.partition_point(|other| other.y < at.y), at);
        }
        let [top, .., bottom] = corners[..] else { return html! {} };
        let is_left = |at: &&Point| side_of_line(top, bottom, **at) > 0.0;
        let around = corners.iter().filter(is_left).chain(corners.iter().rev().filter(|at| !is_left(at)));
        html! { polygon.majority points={ @for at in around { (Coord(at.x)) "," (Coord(at.y)) " " } } {} }
    }

    /// Draws the indexes above the logs. Of the folded runs only the first shows its range: the others lie between
    /// numbered cells.
    fn draw_index_header(&self, canvas: &mut Canvas) -> Html {
        let mut add = |text: &str, anchor: fn(Point) -> Anchor, x: f32, priority| {
            canvas.label(
                Label::new(TextStyle::FAINT, &[text]).at(anchor(point(x, self.rows.top - 9.0))).priority(priority),
            );
        };
        let numbered = if self.is_introductory { &[] } else { &self.columns[..] };
        for column in numbered.iter().filter(|column| column.is_full || column.first == 1) {
            let mut text = column.first.to_string();
            if column.last > column.first {
                text = [&text, "–", &column.last.to_string()].concat();
            }
            let priority = if column.is_full { Priority::Normal } else { Priority::Low };
            add(&text, Anchor::middle, column.left + column.width / 2.0, priority);
        }
        if !numbered.is_empty() {
            add("entry", Anchor::end, self.entries_left - 14.0, Priority::Low);
        }
        html! { g { @if let Some(majority) = self.connected_majority() { (self.draw_majority_area(majority)) } } }
    }

    /// Returns the key and fingerprint of each item on the right: a server's status line, and its log or values.
    pub(crate) fn data_keys(&self) -> Vec<(u32, u64)> {
        // Rows also show the leader's last entry, and who has voted twice.
        let leader = self
            .snapshot
            .leader()
            .map(|leader| (leader.epoch, self.replica(leader).commit_progress.map(|last| last.index)));
        let twice = self.logs.replicas.iter().filter(|one| matches!(one.decision, Some(Decision::VotedTwice(..))));
        let shared = hash_value(&(leader, twice.count(), self.settled_index, &self.values));
        let shared = (shared, (self.election_width > 0.0).then(|| (self.first_to_time_out(), self.on_disks.votes)));
        let of = |node: &NodeView| {
            let (log, place) = (&node.log, hash_point(self.layout.position(node.id)));
            let timer = node.election_timer.filter(|_| self.election_width > 0.0);
            let timer = timer.map(|timer| (timer.fires_at, self.still_time(node)));
            let ends = (
                log.first_index,
                log.last_index,
                log.commit_index,
                node.status,
                node.epoch,
                timer,
                shared,
                self.voter_statuses(node),
                self.has_values() && self.is_cut_off_from_home(node),
                self.values.as_deref().is_some_and(|values| self.discarded_write(node, values).is_some()),
                hash_text(&node.name),
            );
            (
                node.id.0.into(),
                fingerprint(&[
                    self.layout_fingerprint,
                    place,
                    hash_value(&(self.replica(node), ends, self.server_status(node, false), self.log_annotation(node))),
                ]),
            )
        };
        self.snapshot.view.nodes.iter().map(of).collect()
    }

    /// Draws the nth item of [`Self::data_keys`].
    pub(crate) fn draw_data_item(&self, canvas: &mut Canvas, nth: usize) -> Html {
        let node = &self.snapshot.view.nodes[nth];
        match &self.values {
            Some(values) => self.draw_stored_values(canvas, node, values),
            None if node.keeps_log => self.draw_log(canvas, node),
            None => self.draw_monitor_row(canvas, node),
        }
    }
}

/// Returns the last index of the prefix that all logs share, excluding the newest entry.
pub(crate) fn settled_index(facts: &LabFacts<'_>, snapshot: &Snapshot) -> u64 {
    // The home page keeps its full colours.
    let Some(logs) = snapshot.replication.as_ref().filter(|_| facts.lab.size != labs::Size::Hero) else { return 0 };
    // A deposed leader answers from its own last entry, so that stands out too.
    let leaders = snapshot.view.nodes.iter().filter(|node| node.role == Role::Leader && node.status != Status::Down);
    let longest = snapshot.view.nodes.iter().map(|node| node.log.last_index).max().unwrap_or(0);
    let last = leaders.map(|node| node.log.last_index).fold(longest, u64::min);
    let removed = logs.replicas.iter().flat_map(|replica| &replica.removed).map(|removed| &removed.entry);
    let held = || logs.replicas.iter().flat_map(|replica| &replica.key_entries);
    let conflicts = held().filter(|entry| held().any(|other| other.index == entry.index && other.epoch != entry.epoch));
    let unsettled = removed.chain(conflicts).map(|entry| entry.index).fold(last, u64::min);
    let with_logs = logs.replicas.iter().zip(&snapshot.view.nodes).filter(|(_, node)| node.keeps_log);
    with_logs.map(|(one, _)| one.committed_anywhere).fold(unsettled.saturating_sub(1), u64::min)
}

/// Whether the run is only an election: no clients, and at most the first leader's no-op in the logs.
pub(crate) fn is_only_election(view: &View) -> bool {
    view.elects_by_vote && view.clients.is_empty() && view.nodes.iter().all(|node| node.log.last_index <= 1)
}
