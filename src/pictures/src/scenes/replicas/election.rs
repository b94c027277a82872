//! A server's part in an election: the votes it has won, the vote it has cast, or its election timer.

use maud::{Html, html};
use model::collections::members::Members;
use model::view::{Decision, ElectionState, NodeView, Role, Status, TimerView};
use sim::{ProcessId, Time};

use super::ReplicaScene;
use super::marks::{CellRow, TWO_LINE_CELL_HEIGHT_MIN, draw_centred_text};
use crate::canvas::{Anchor, Canvas, Label, Rect, TextStyle, Wording, point};
use crate::node::epoch_class;
use crate::number::Coord;
use crate::snapshot::Snapshot;
use crate::timers::Bar;

/// The monitor's row writes longer names out, instead of putting them in discs.
const DISC_NAME_CHARS_MAX: usize = 2;
/// The lowest row that has room for words under its timer's bar.
const LABELLED_BAR_HEIGHT_MIN: f32 = 22.0;

/// The state of a voter's vote for a candidate or a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum VoteStatus {
    /// The voter has voted for the candidate.
    Cast,
    /// The voter has voted for it too, but it won without that vote.
    Late,
    /// The voter could still vote for the candidate.
    Open,
    /// The voter would refuse the candidate.
    Opposed,
    /// The voter is down, or their link is cut.
    Unreachable,
}

pub(crate) fn vote_status(snapshot: &Snapshot, candidate: &NodeView, voter: ProcessId) -> VoteStatus {
    let (Some(logs), Some(voter)) = (&snapshot.replication, snapshot.node(voter)) else { return VoteStatus::Open };
    let replica = &logs.replicas[candidate.id.index()];
    let ends = (candidate.id.min(voter.id), candidate.id.max(voter.id));
    let is_cut = snapshot.view.links.iter().any(|link| (link.a, link.b) == ends && link.is_cut());
    if replica.election.votes.contains(voter.id) {
        VoteStatus::Cast
    } else if is_cut || voter.status == Status::Down {
        VoteStatus::Unreachable
    } else if replica.opponents.contains(voter.id) {
        VoteStatus::Opposed
    } else {
        VoteStatus::Open
    }
}

/// Returns the servers that have voted for a leader, apart from those that elected it.
pub(crate) fn late_votes(snapshot: &Snapshot, leader: &NodeView) -> Members {
    let Some(logs) = snapshot.replication.as_ref().filter(|_| leader.role == Role::Leader) else {
        return Members::EMPTY;
    };
    let election = |node: &NodeView| logs.replicas[node.id.index()].election;
    let is_late = |voter: &&NodeView| {
        let is_for_it = voter.epoch == leader.epoch && election(voter).voted_for == Some(leader.id);
        is_for_it && !election(leader).votes.contains(voter.id)
    };
    snapshot.view.nodes.iter().filter(is_late).map(|voter| voter.id).collect()
}

impl ReplicaScene {
    /// Draws a server's votes or timer left of its log. Only a lab without clients has room for them.
    pub(super) fn draw_election(&self, canvas: &mut Canvas, node: &NodeView, band: CellRow) -> Html {
        let replica = self.replica(node);
        let (left, width) = (self.rows.log_left, self.election_width - 12.0);
        let is_at_risk = self.is_vote_at_risk(node);
        match self.election_timer(node) {
            _ if node.status == Status::Down => html! {},
            _ if node.role != Role::Follower => {
                html! { g.(epoch_class(node.epoch)) { (self.draw_voter_discs(canvas, &self.voter_statuses(node), (left, width), band)) } }
            }
            _ if self.shows_stored_vote(node, band) => {
                let (half, vote) =
                    ((width / 2.0).min(84.0), replica.election.voted_for.map_or("–", |id| self.short_server_name(id)));
                html! {
                    g.cell.value.t0.is-unsynced[is_at_risk] {
                        (band.rect(canvas, left, left + half))
                        (band.draw_cell_text(canvas, (left, left + half), TextStyle::STRONG, vote, &["memory", "RAM"]))
                    }
                    g.cell.value.t0 { (band.rect(canvas, left + half, left + 2.0 * half)) (band.draw_cell_text(canvas, (left + half, left + 2.0 * half), TextStyle::STRONG, if is_at_risk { "–" } else { vote }, &["disk"])) }
                }
            }
            Some(timer) => {
                let bar = self.bar_in(band);
                let y = bar.start.y;
                canvas.reserve(Rect::between(point(left, y - 4.0), point(left + width, y + 4.0)));
                if band.height >= LABELLED_BAR_HEIGHT_MIN {
                    canvas.label(
                        self.timeout_label(node, timer).at(Anchor::start(point(left, y + 12.0))).max_width(width),
                    );
                }
                html! {
                    path.gauge-track d=(bar.path(1.0)) {}
                    @if let Some(now) = self.still_time(node) { (bar.draw(node, timer, now)) }
                }
            }
            None => html! {},
        }
    }

    fn is_vote_at_risk(&self, node: &NodeView) -> bool {
        let replica = self.replica(node);
        replica.is_vote_unsynced || matches!(replica.decision, Some(Decision::ForgotVote(_)))
    }

    /// Whether a follower shows its vote in memory and on disk, in place of its timer.
    fn shows_stored_vote(&self, node: &NodeView, band: CellRow) -> bool {
        let has_stored_vote = self.on_disks.votes && self.replica(node).election.voted_for.is_some();
        (self.is_vote_at_risk(node) || has_stored_vote) && band.height >= TWO_LINE_CELL_HEIGHT_MIN
    }

    fn bar_in(&self, band: CellRow) -> Bar {
        let y = band.middle_y() - if band.height >= LABELLED_BAR_HEIGHT_MIN { 6.0 } else { 0.0 };
        Bar { start: point(self.rows.log_left, y), width: self.election_width - 12.0 }
    }

    /// Returns a running server's timer and its bar, if [`Self::draw_election`] has a track for it.
    pub(super) fn timer_bar(&self, node: &NodeView) -> Option<(TimerView, Bar)> {
        let has_room = self.election_width > 0.0 && node.keeps_log && !self.has_values();
        let timer = self.election_timer(node).filter(|_| has_room && node.role == Role::Follower)?;
        let band = self.log_lines(node).cells;
        (!self.shows_stored_vote(node, band)).then(|| (timer, self.bar_in(band)))
    }

    fn timeout_label(&self, node: &NodeView, timer: TimerView) -> Label {
        let ms = (timer.fires_at.since(timer.set_at).0 / 1_000).to_string();
        let verb = if timer.set_at > Time::ZERO { "timeout reset to " } else { "timeout: " };
        let first = if self.first_to_time_out() == Some(node.id) { ", fires first" } else { "" };
        let wording = |before: &str, after: &str| {
            Wording::new(TextStyle::MUTED, &[before, &ms, " ms"].concat()).then(TextStyle::STRONG, after)
        };
        Label::of(wording(verb, first)).or(wording("timeout: ", first)).or(wording("", first)).or(wording("", ""))
    }

    /// Returns a server's election timer, unless it is longer than the whole run.
    pub(super) fn election_timer(&self, node: &NodeView) -> Option<TimerView> {
        node.election_timer.filter(|timer| timer.max_duration.0 <= self.snapshot.end.0 && !self.is_monitor(node))
    }

    /// Returns the server whose timer fires before all others, as long as all are followers.
    pub(super) fn first_to_time_out(&self) -> Option<ProcessId> {
        let running = || self.snapshot.view.nodes.iter().filter(|node| node.status == Status::Up);
        let fires_at = |node: &NodeView| Some(self.election_timer(node)?.fires_at);
        let first = running().filter_map(fires_at).min().filter(|_| running().all(|one| one.role == Role::Follower))?;
        let mut earliest = running().filter(|node| fires_at(node) == Some(first));
        earliest.next().filter(|_| earliest.next().is_none()).map(|node| node.id)
    }

    /// Returns each voter's status, if the rows show them. For a leader, only the votes for it matter.
    pub(super) fn voter_statuses(&self, node: &NodeView) -> Vec<(ProcessId, VoteStatus)> {
        if node.role == Role::Follower || self.election_width == 0.0 {
            return Vec::new();
        }
        let ElectionState { voters, votes, .. } = self.replica(node).election;
        let late = late_votes(&self.snapshot, node);
        let status = |id| match node.role {
            Role::Candidate => vote_status(&self.snapshot, node, id),
            _ if votes.contains(id) => VoteStatus::Cast,
            _ if late.contains(id) => VoteStatus::Late,
            _ => VoteStatus::Open,
        };
        voters.iter().map(|id| (id, status(id))).collect()
    }

    /// Draws a disc for each of these servers.
    fn draw_voter_discs(
        &self,
        canvas: &mut Canvas,
        all: &[(ProcessId, VoteStatus)],
        (left, width): (f32, f32),
        band: CellRow,
    ) -> Html {
        let pitch = (width / all.len().max(1) as f32).min(band.height + 4.0).min(36.0);
        canvas.reserve(band.bounds(left, left + pitch * all.len() as f32 - 1.0));
        let servers = &self.snapshot.view.nodes;
        let has_voted_twice = |id: ProcessId| {
            self.logs.replicas.get(id.index()).is_some_and(|one| matches!(one.decision, Some(Decision::VotedTwice(..))))
        };
        html! {
            @for (nth, &(id, ballot)) in all.iter().enumerate() {
                @let x = Coord(left + pitch * (nth as f32 + 0.5) - 1.0);
                g.voter.is-cast[ballot == VoteStatus::Cast].is-twice[ballot == VoteStatus::Cast && has_voted_twice(id)]
                    .is-late[ballot == VoteStatus::Late].is-opposed[ballot == VoteStatus::Opposed].is-unreachable[ballot == VoteStatus::Unreachable] {
                    circle cx=(x) cy=(Coord(band.middle_y())) r=(Coord(pitch * 0.43)) {}
                    @if ballot == VoteStatus::Opposed {
                        @let (inner, outer) = (pitch * 0.16, pitch * 0.22);
                        path d={ "M" (x) " " (Coord(band.middle_y())) "m" (Coord(inner)) "-" (Coord(inner)) "l" (Coord(outer)) "-" (Coord(outer))
                            "M" (x) " " (Coord(band.middle_y())) "m-" (Coord(inner)) " " (Coord(inner)) "l-" (Coord(outer)) " " (Coord(outer)) } {}
                    }
                    @let style = if matches!(ballot, VoteStatus::Cast | VoteStatus::Opposed) { TextStyle::STRONG } else { TextStyle::PLAIN };
                    @let name = self.snapshot.node(id).map_or("", |voter| &voter.name);
                    @let name = canvas.metrics.abbreviate(TextStyle::STRONG, pitch * 0.78, name, servers);
                    (draw_centred_text(canvas, point(x.0, band.middle_y()), style, &name))
                }
            }
        }
    }

    /// Draws the row of the monitor, which chooses the primary and the in-sync set.
    pub(super) fn draw_monitor_row(&self, canvas: &mut Canvas, node: &NodeView) -> Html {
        let (y, left) = (self.layout.position(node.id).y, self.rows.log_left);
        let servers = self.snapshot.view.nodes.iter().filter(|other| other.keeps_log);
        let choice = match self.replica(node).decision {
            Some(Decision::Promoted { server, reason }) => Some(("promoted", vec![(server, VoteStatus::Cast)], reason)),
            Some(Decision::ChoseInSyncSet(in_sync)) => {
                let status = |id| if in_sync.contains(id) { VoteStatus::Cast } else { VoteStatus::Opposed };
                Some(("in sync", servers.map(|other| (other.id, status(other.id))).collect(), ""))
            }
            _ => None,
        };
        let band = CellRow { top: y, height: (self.rows.height / 2.0).min(20.0) };
        self.add_status_line(canvas, node, if choice.is_some() { y - band.height / 2.0 } else { y });
        let discs = choice.map(|(words, all, reason)| {
            let start = left + canvas.text_width(TextStyle::STRONG, words) + 6.0;
            canvas.label(Label::new(TextStyle::STRONG, &[words]).at(band.start(left)).required());
            let name = |&(id, _): &(ProcessId, VoteStatus)| self.snapshot.node(id).map_or("", |server| &*server.name);
            if all.iter().any(|it| name(it).chars().count() > DISC_NAME_CHARS_MAX) {
                let chosen: Vec<&str> = all.iter().filter(|it| it.1 == VoteStatus::Cast).map(name).collect();
                let width = (self.rows.log_right - start) / chosen.len().max(1) as f32 - 8.0;
                let shorten =
                    |name: &&str| canvas.metrics.abbreviate(TextStyle::PLAIN, width, name, &self.snapshot.view.nodes);
                let names = chosen.iter().map(shorten).collect::<Vec<_>>().join(", ");
                let with_reason = [names.as_str(), if reason.is_empty() { "" } else { ", " }, reason].concat();
                canvas.label(Label::new(TextStyle::PLAIN, &[with_reason, names]).at(band.start(start)).required());
                return Html::default();
            }
            canvas.label(Label::new(TextStyle::MUTED, &[reason]).at(band.start(start + 30.0)));
            self.draw_voter_discs(canvas, &all, (start, self.rows.log_right - start), band)
        });
        html! { g.replica.(epoch_class(node.epoch)) data-log=(node.name) { (discs.unwrap_or_default()) } }
    }
}
