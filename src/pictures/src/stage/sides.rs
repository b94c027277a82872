//! Labels that say what each side of a partition can do.

use maud::{Html, html};
use model::quorum::QuorumSizeRule;
use model::view::{NodeView, PartitionAvailability, Status};
use model::words::say;

use super::Picture;
use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text, hash_value};
use crate::canvas::{Anchor, Canvas, Label, TextStyle, Wording, point};
use crate::layout::{CutLine, Side, centre_of};
use crate::scenes::replicas::ReplicaScene;

pub(super) fn side_keys(pic: &Picture) -> Vec<(u32, u64)> {
    // On a phone the clients take the corners, and the copies under the picture distinguish the sides.
    if pic.one_key && pic.layout.viewport.fits_only_rings() {
        return Vec::new();
    }
    let all_able = pic.layout.sides.iter().fold(0, |all, side| fingerprint(&[all, hash_value(&abilities(pic, side))]));
    let of = |side: &Side| {
        let key = side.members.first().map_or(0, |id| u32::from(id.0));
        if pic.layout.rows.is_some() {
            return (key, hash_point(side.at) ^ hash_value(&words_along_cut(pic, side)));
        }
        let (count, centre) =
            (hash_text(&voter_count_text(pic, side)), hash_point(centre_of(&side.members, &pic.layout.positions)));
        let place =
            pic.layout.cuts.iter().fold(hash_point(side.at), |all, cut| fingerprint(&[all, hash_point(cut.to)]));
        (key, fingerprint(&[place, centre, count, all_able, hash_text(&member_names_text(pic, side))]))
    };
    pic.layout.sides.iter().map(of).collect()
}

/// Draws a side's label: how many servers are running, and what they can do.
pub(super) fn draw_side_label(pic: &Picture, nth: usize, canvas: &mut Canvas) -> Html {
    let side = &pic.layout.sides[nth];
    if pic.layout.rows.is_some() {
        return draw_label_along_cut(pic, side, canvas);
    }
    canvas.label(corner_label(pic, side));
    html! { g {} }
}

/// Makes a side's label for its corner of the picture, or for as near to that as there is room.
fn corner_label(pic: &Picture, side: &Side) -> Label {
    let count = Wording::new(TextStyle::STRONG.larger(1).class("halo"), &voter_count_text(pic, side));
    let (names, able) = (member_names_text(pic, side), abilities(pic, side));
    let style = TextStyle::FAINT.class("halo");
    let in_full = |head: Wording| able.iter().fold(head, |all, line| all.line(style, line));
    let in_brief = |head: Wording| head.line(style, able.last().unwrap_or(&""));
    let mut label = Label::of(Wording::default());
    if !names.is_empty() {
        let named = count.clone().then(TextStyle::NAME.class("halo"), &[" ", &names].concat());
        label = label.or(in_full(named.clone())).or(in_brief(named));
    }
    label = label.or(in_full(count.clone())).or(in_brief(count.clone())).or(count).key(0);
    let height = pic.layout.viewport.size().1;
    let is_low = side.at.y > height / 2.0;
    if !pic.layout.cuts.iter().any(CutLine::is_straight) {
        // Without a line, a corner belongs to no side, so the label goes straight above or below its servers.
        let at = |y| Anchor::middle(point(centre_of(&side.members, &pic.layout.positions).x, y));
        label = label.at(if is_low { at(height - 1.0).by_bottom() } else { at(1.0).by_top() });
    }
    for (across, along) in [(0.0, 1.0), (40.0, 1.0), (0.0, 44.0), (0.0, 64.0), (80.0, 1.0), (0.0, 90.0)] {
        let y = if is_low { height - along } else { along };
        let at = point(if side.anchor_end { side.at.x - across } else { across }, y);
        if pic.layout.cuts.iter().any(|cut| cut.separates(side.at, at)) {
            continue;
        }
        let anchor = if side.anchor_end { Anchor::end(at) } else { Anchor::start(at) };
        label = label.at(if is_low { anchor.by_bottom() } else { anchor.by_top() });
    }
    label
}

/// Draws a side's label on one line, along the cut between two rows.
fn draw_label_along_cut(pic: &Picture, side: &Side, canvas: &mut Canvas) -> Html {
    let (wordings, is_stuck) = words_along_cut(pic, side);
    let (strong, plain) = if is_stuck {
        (TextStyle::FAULT, TextStyle::PLAIN.class("is-stuck"))
    } else {
        (TextStyle::STRONG, TextStyle::MUTED)
    };
    let mut label = Label::of(Wording::default());
    for (count, words) in &wordings {
        label = label.or(Wording::new(strong, count).then(plain, words));
    }
    // The scissors are at the end of the cut.
    canvas.label(label.at(Anchor::start(side.at)).max_width(canvas.width - 24.0 - side.at.x).required());
    html! { g {} }
}

/// Returns the wordings of a side's label in the rows, each a count and what follows it, and whether it is in trouble.
fn words_along_cut(pic: &Picture, side: &Side) -> (Vec<(String, String)>, bool) {
    let uncounted = |all: &[&str]| all.iter().map(|words| (String::new(), (*words).to_owned())).collect::<Vec<_>>();
    let able = *abilities(pic, side).last().unwrap_or(&"");
    let nodes = &pic.snapshot.view.nodes;
    let is_replica = |node: &NodeView| pic.replicas.as_ref().is_none_or(|rows| rows.is_replica(node.id));
    // A monitor, a learner and a spare server don't count.
    let counts = |node: &&NodeView| {
        let has_data = node.keeps_log || nodes.iter().all(|other| !other.keeps_log);
        has_data && is_replica(node) && pic.snapshot.is_voter(node.id)
    };
    let unit = if nodes.iter().all(is_replica) { "" } else { &pic.voice().label(&say!(" [replicas]")) };
    let logs = nodes.iter().filter(counts);
    let (up, is_running) = (running_count(side, logs.clone()), running_count(side, nodes.iter()) > 0);
    // Where servers hold values, what a side can do depends on the operation, and on reaching the server that decides.
    let decider = pic.snapshot.leader().filter(|_| pic.replicas.as_ref().is_some_and(ReplicaScene::has_values));
    if let Some(decider) = decider {
        let is_needed = pic.replicas.as_ref().is_some_and(ReplicaScene::needs_leader);
        let is_cut_off = is_needed && !side.members.contains(&decider.id);
        let role = pic.voice().word(&decider.role_name.to_ascii_lowercase());
        let wordings = match (is_needed, is_cut_off) {
            (_, true) => uncounted(&[&["cannot reach the ", &role].concat(), "cut off"]),
            (false, _) if is_running => {
                uncounted(&[&pic.voice().label(&say!("this side accepts [writes] on its own")), "writes on its own"])
            }
            _ => Vec::new(),
        };
        return (wordings, is_cut_off);
    }
    let view = &pic.snapshot.view;
    // Two sides that both commit are a split brain.
    let commits = |side: &Side| {
        view.has_leaders
            && !view.elects_by_vote
            && availability(pic, side).is_some_and(|it| it.server_able_to_commit.is_some())
    };
    if commits(side) && pic.layout.sides.iter().filter(|side| commits(side)).count() > 1 {
        let is_first = pic.layout.sides.iter().find(|side| commits(side)) == Some(side);
        return (uncounted(&[if is_first { "this side commits" } else { "and so does this one" }]), true);
    }
    // Without votes, the size of a side doesn't decide what it can do.
    let wordings = if up > 0 && view.has_leaders && !view.elects_by_vote {
        if able.is_empty() { Vec::new() } else { uncounted(&[&["this side ", able].concat(), able]) }
    } else if is_running && (up > 0 || !unit.is_empty()) {
        let count = format!("{up} of {}", logs.count());
        [[&count, unit, " "].concat(), count + " ", String::new()].map(|count| (count, able.to_owned())).to_vec()
    } else {
        Vec::new()
    };
    (wordings, has_writes_blocked(pic, side))
}

/// Whether a side can't accept writes.
fn has_writes_blocked(pic: &Picture, side: &Side) -> bool {
    side_status(pic, side).1
}

fn availability<'a>(pic: &'a Picture, side: &Side) -> Option<&'a PartitionAvailability> {
    let now = pic.snapshot.view.at;
    let span = pic.snapshot.overview.availability.iter().rfind(|span| span.from <= now && now <= span.to)?;
    span.sides.iter().find(|known| known.members == side.members)
}

/// Counts those of some servers that are on a side and running.
fn running_count<'a>(side: &Side, servers: impl Iterator<Item = &'a NodeView>) -> usize {
    servers.filter(|node| node.status == Status::Up && side.members.contains(&node.id)).count()
}

/// Counts a side's running servers. Learners and spare servers are left out.
fn voter_count_text(pic: &Picture, side: &Side) -> String {
    let nodes = &pic.snapshot.view.nodes;
    let voters = || nodes.iter().filter(|node| pic.snapshot.is_voter(node.id));
    let (up, all) = (running_count(side, voters()), voters().count());
    format!("{up} of {all}{}", if all < nodes.len() { " voters" } else { "" })
}

/// Lists up to five members where they aren't obvious: with three or more sides, or with no cut line.
fn member_names_text(pic: &Picture, side: &Side) -> String {
    if (pic.layout.sides.len() < 3 && pic.layout.cuts.iter().any(CutLine::is_straight)) || side.members.len() > 5 {
        return String::new();
    }
    let mut out = String::new();
    let has_voters = side.members.iter().any(|id| pic.snapshot.is_voter(*id));
    let listed = side.members.iter().filter(|id| !has_voters || pic.snapshot.is_voter(**id));
    for name in listed.filter_map(|id| pic.names.get(id.index())) {
        if !out.is_empty() {
            out.push(' ');
        }
        out.push_str(name);
    }
    out
}

/// Lists what a side's servers can do.
fn abilities(pic: &Picture, side: &Side) -> &'static [&'static str] {
    side_status(pic, side).0
}

/// Returns what a side can do (or, if unknown, whether it is a majority), and whether writes are blocked.
fn side_status(pic: &Picture, side: &Side) -> (&'static [&'static str], bool) {
    let view = &pic.snapshot.view;
    let servers = || side.members.iter().filter_map(|id| pic.snapshot.node(*id));
    let is_quorum_of = |counts: fn(Status) -> bool| {
        pic.snapshot.is_quorum(servers().filter(|node| counts(node.status)).map(|node| node.id).collect())
    };
    let is_quorum = is_quorum_of(|status| status == Status::Up);
    let known = availability(pic, side);
    let can_commit = known.map(|side| side.server_able_to_commit.is_some());
    if view.epoch_word.is_empty() {
        // A side that can't serve every key may well serve this one.
        return known
            .filter(|_| !pic.one_key)
            .map_or((&[], false), |side| (client_abilities(side), can_commit == Some(false)));
    }
    if pic.replicas.as_ref().is_some_and(ReplicaScene::has_values) {
        // What a region can do depends on the operation.
        return (if is_quorum { &["are a majority"] } else { &["are a minority"] }, false);
    }
    match (view.elects_by_vote, can_commit, is_quorum) {
        (false, Some(true), _) => (&["can commit"], false),
        (false, Some(false), _) => (&["cannot commit"], true),
        (false, None, _) => (&[], false),
        (true, Some(true), _) => (&["can elect", "can commit"], false),
        (true, Some(false), true) if view.quorum_size_rule != QuorumSizeRule::Majority => {
            (&["can elect", "cannot commit yet"], true)
        }
        (true, Some(false), true) => (&["a majority", "cannot commit yet"], true),
        // An ack that a paused or crashed member had already sent can still commit an entry.
        (true, Some(false), false) if is_quorum_of(Status::is_up_or_paused) => (&["running: no majority"], true),
        (true, Some(false), false) if is_quorum_of(|_| true) => (&["up: no majority"], true),
        (true, Some(false), false) => (&["cannot elect", "cannot commit"], true),
        (true, None, true) => (&["a majority"], false),
        (true, None, false) => (&["no majority"], true),
    }
}

/// Describes what clients can do on a side, in a leaderless protocol.
pub fn describe_availability(side: &PartitionAvailability) -> String {
    client_abilities(side).join(", ")
}

fn client_abilities(side: &PartitionAvailability) -> &'static [&'static str] {
    match (side.server_able_to_commit.is_some(), side.serves_reads == Some(true)) {
        (true, true) => &["can write", "can read"],
        (true, false) => &["can write", "cannot read"],
        (false, true) => &["can read", "cannot write"],
        (false, false) => &["cannot write", "cannot read"],
    }
}
