//! The row layout: each server has a row, with its ring on the left and its log or values on the right.
//!
//! The rings zigzag to form the network, and each side of a partition is kept together, so one horizontal line
//! separates links, clients and logs.

use model::View;
use sim::ProcessId;

use super::detour::{SHORTENED_CUT_X, is_passed_by_client};
use super::names::radius_for_names;
use super::partition::{connected_components, one_way_origin};
use super::ring::linked_servers;
use super::topology::hub_server;
use super::{CutLine, LabelSide, Layout, Side};
use crate::canvas::symbols::PERSON_HALF_SIZE;
use crate::canvas::{Point, point};
use crate::viewport::Viewport;

/// The cut that the home page invites separates this many servers, the first ones, from the rest.
pub const SERVERS_CUT_OFF: usize = 2;
/// The height of the line of indexes above the logs.
const HEADER_HEIGHT: f32 = 18.0;
/// The header's height when each key has a policy under its name, or each quorum its client's name.
pub(crate) const TWO_LINE_HEADER: f32 = 31.0;
/// The space above the first row, where the indexes have no room.
const TOP_MARGIN: f32 = 2.0;
/// The height of a row that fits its status line and its log with ease, and of one that only just does.
const ROW_MIN: f32 = 40.0;
const TIGHT_ROW_MIN: f32 = 27.0;
const ROW_MAX: f32 = 124.0;
const RING_RADIUS_MAX: f32 = 29.0;
/// The gap between two sides, which holds a label on each side of the cut.
const SIDE_GAP: f32 = 32.0;
const TIGHT_SIDE_GAP: f32 = 28.0;
/// The gap without labels, used when the rows would get too short.
const SIDE_GAP_WITHOUT_LABELS: f32 = 6.0;
/// The space that a client's note takes above or below it.
const CLIENT_NOTE_HEIGHT: f32 = 49.0;
/// The x of each of five rings around a hub, as fractions of the width. No link passes behind the hub.
const X_SHARES_AROUND_HUB: [f32; 5] = [0.435, 0.155, 0.335, 0.155, 0.435];
/// A ring's minimum x, so that a finger can hit the link from a client. Neighbouring rings shift with it.
const COLUMN_MIN: f32 = 64.0;
/// The minimum distance between two clients.
const CLIENT_SPACING_MIN: f32 = 46.0;

/// The rows' dimensions. A row is centred on its server's ring.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RowLayout {
    /// The top of the first row.
    pub top: f32,
    /// The height of each row.
    pub height: f32,
    /// The left edge of the logs.
    pub log_left: f32,
    /// The right edge of the logs.
    pub log_right: f32,
    /// The y of the border between two regions, unless a cut has moved their rows.
    pub region_border: Option<f32>,
    /// The y of the cut that the home page invites.
    pub invited_cut: Option<f32>,
}

impl RowLayout {
    /// Returns the minimum height of a picture with this many servers and one cut.
    pub(crate) fn min_picture_height(servers: usize) -> f32 {
        HEADER_HEIGHT + ROW_MIN * servers as f32 + SIDE_GAP
    }
}

/// Places the servers, clients and cuts. The caller adds the links.
pub(super) fn lay_out(view: &View, frame: Viewport) -> Layout {
    let ((width, height), count) = (frame.size(), view.nodes.len());
    let parts = connected_components(view);
    let groups =
        if parts.len() > 1 { parts.clone() } else { incomplete_partition_sides(view).unwrap_or_else(|| parts.clone()) };
    // Regions and an invited cut part the rows of a network that is whole.
    let halves = if frame.invites_cut { Some(sides_of_invited_cut(view)) } else { servers_of_two_regions(view) };
    let halves = halves.filter(|_| groups.len() < 2);
    let (has_halves, mut groups) = (halves.is_some(), halves.unwrap_or(groups));
    // With five servers, the hub goes in the middle.
    let hub = (count == 5 && groups.len() == 1).then(|| hub_server(view)).flatten();
    if let Some(hub) = hub {
        groups[0].retain(|id| *id != hub);
        groups[0].insert(2, hub);
    }
    let gaps = groups.len().saturating_sub(1) as f32;
    let (header, gap, row) = divide_height(view, height, gaps, parts.len() > 1 || has_halves);
    let has_words = parts.len() > 1 && gap >= TIGHT_SIDE_GAP;
    let top = header + (height - header - row * count as f32 - gaps * gap) / 2.0;
    // A cut doesn't change the size of the rings, as long as they fit their rows.
    let share = (height - HEADER_HEIGHT - SIDE_GAP) / count.max(1) as f32;
    let ring = (share * 0.38)
        .min(width * 0.047)
        .clamp(if share < 28.0 { 12.0 } else { 14.0 }, RING_RADIUS_MAX)
        .min(row / 2.0)
        .floor();
    let ring = radius_for_names(view, frame, ring, (share.min(row) / 2.0).min(RING_RADIUS_MAX));

    let mut at = vec![Point::default(); count];
    let (mut y, mut nth) = (top, 0);
    let (mut cuts, mut sides, mut spans) = (Vec::new(), Vec::new(), Vec::new());
    // On a phone the first and last ring stand further right, so that their links are long enough for a finger.
    let spread = if frame.is_narrow() && count == 5 && hub.is_none() { 7.0 } else { 0.0 };
    // So does the whole network if there is one client, which has to follow the leader to the nearest ring too.
    let indent = if spread > 0.0 && view.has_leaders && view.clients.len() == 1 { 11.0 } else { 0.0 };
    // Without clients, the network takes their room.
    let x = |nth| match if hub.is_some() { X_SHARES_AROUND_HUB[nth] } else { ring_x_fraction(nth, view) } {
        share if view.clients.is_empty() => width * (share - 0.09),
        share if share < 0.4 => {
            indent + width * share + (COLUMN_MIN - width * 0.165).max(0.0) + if share > 0.3 { spread } else { 0.0 }
        }
        share => indent + width * share,
    };
    let log_left = (0..count).map(x).fold(0.0, f32::max) + ring + 13.0;
    for (index, group) in groups.iter().enumerate() {
        let first = y + row / 2.0;
        for id in group {
            at[id.index()] = point(x(nth), y + row / 2.0);
            (y, nth) = (y + row, nth + 1);
        }
        // A side with one server has an empty span, which rounding must not reverse.
        spans.push((first, first.max(y - row / 2.0)));
        if has_words {
            let middle = if index == 0 { y + gap / 4.0 - 0.5 } else { first - row / 2.0 - gap / 4.0 + 0.5 };
            sides.push(Side { members: group.clone(), at: point(log_left, middle), anchor_end: false });
        }
        if index + 1 < groups.len() {
            cuts.push(y + gap / 2.0);
        }
        y += gap;
    }
    let cut = view.cuts.iter().rfind(|cut| !cut.links.is_empty());
    let line = |y: f32| {
        let (cut, from, to) = (cut?, point(-8.0, y), point(width - 14.0, y));
        let barred = one_way_origin(cut, &at).filter(|_| parts.len() < 2);
        Some(CutLine {
            event: cut.event,
            from,
            to,
            since: cut.since,
            by: cut.author,
            loop_radius: None,
            one_way_origin: barred,
        })
    };
    let border = if has_halves { cuts.pop() } else { None };
    let (invited_cut, region_border) = if frame.invites_cut { (border, None) } else { (None, border) };
    let mut cuts: Vec<_> = cuts.into_iter().filter_map(line).collect();
    let clients = place_clients(view, &at, &groups, &spans);
    let (highest, lowest) = if clients.len() <= 2 || clients.len() == 3 && row >= 52.0 {
        (CLIENT_NOTE_HEIGHT, height - CLIENT_NOTE_HEIGHT)
    } else {
        (0.0, height - 30.0)
    };
    // A client makes room for its note, but stays on its side of a cut and clear of the next client.
    let shifted = |at: &Point| {
        let shift = at.y.max(highest).min(lowest) - at.y;
        let borders = clients.iter().map(|other| other.y.midpoint(at.y)).chain(cuts.iter().map(|cut| cut.from.y));
        let ahead = borders.map(|y| (y - at.y) * shift.signum()).filter(|distance| *distance > 0.0);
        let most = ahead.fold(shift.abs(), |most, distance| most.min(distance - PERSON_HALF_SIZE));
        point(at.x, at.y + most.max(0.0).copysign(shift))
    };
    at.extend(clients.iter().map(shifted));
    for cut in cuts.iter_mut().filter(|cut| is_passed_by_client(view, &at, cut.from.y)) {
        cut.from.x = SHORTENED_CUT_X;
    }
    let rows = Some(RowLayout { top, height: row, log_left, log_right: width - 5.0, region_border, invited_cut });
    Layout {
        viewport: frame,
        positions: at,
        label_sides: vec![LabelSide::Right; count],
        ring_radius: ring,
        client_half_size: 12.5,
        links: Vec::new(),
        cuts,
        sides,
        rows,
        arrangement: None,
    }
}

/// Returns the heights of the header, of a gap between two sides, and of a row. A low picture gives up the indexes
/// first, and then the labels in the gaps.
fn divide_height(view: &View, height: f32, gaps: f32, has_labels: bool) -> (f32, f32, f32) {
    let count = view.nodes.len();
    let has_spare_line = height - RowLayout::min_picture_height(count) > TWO_LINE_HEADER - HEADER_HEIGHT;
    // Between regions, a key's policy matters more than the height of the rows.
    let has_two_lines = !view.has_leaders && (has_spare_line || servers_of_two_regions(view).is_some());
    let usual = if has_two_lines { TWO_LINE_HEADER + 1.0 } else { HEADER_HEIGHT };
    // Values mean nothing without their keys.
    let least = if view.has_leaders { TOP_MARGIN } else { HEADER_HEIGHT };
    let row = |header: f32, gap: f32| ((height - header - gaps * gap) / count.max(1) as f32).min(ROW_MAX);
    let choices = [
        (usual, SIDE_GAP, ROW_MIN),
        (usual, TIGHT_SIDE_GAP, TIGHT_ROW_MIN + 4.0),
        (least, TIGHT_SIDE_GAP, TIGHT_ROW_MIN),
        (usual, SIDE_GAP_WITHOUT_LABELS, TIGHT_ROW_MIN),
    ];
    let fits = |&(header, gap, min): &_| (has_labels || gap < TIGHT_SIDE_GAP) && row(header, gap) >= min;
    let (header, gap, _) = choices.into_iter().find(fits).unwrap_or((least, 2.0, 0.0));
    (header, gap, row(header, gap))
}

/// Lays out the rows without rings, links and clients.
pub(super) fn lay_out_rows_only(view: &View, frame: Viewport) -> Layout {
    const SIDE_LABEL_X: f32 = 8.0;
    let mut layout = lay_out(view, frame);
    layout.positions.iter_mut().for_each(|at| at.x = 0.0);
    layout.sides.iter_mut().for_each(|side| side.at.x = SIDE_LABEL_X);
    Layout { ring_radius: 0.0, rows: layout.rows.map(|rows| RowLayout { log_left: SIDE_LABEL_X, ..rows }), ..layout }
}

/// Returns the sides of the latest partition if it doesn't split the network: it is one-way, or partly healed.
fn incomplete_partition_sides(view: &View) -> Option<Vec<Vec<ProcessId>>> {
    let cut = view.cuts.iter().rfind(|cut| !cut.links.is_empty())?;
    let mut groups: Vec<Vec<ProcessId>> = Vec::new();
    for node in &view.nodes {
        let side = cut.sides.iter().find(|side| side.contains(&node.id))?;
        match groups.iter_mut().find(|group| side.contains(&group[0])) {
            Some(group) => group.push(node.id),
            None => groups.push(vec![node.id]),
        }
    }
    Some(groups)
}

fn sides_of_invited_cut(view: &View) -> Vec<Vec<ProcessId>> {
    let (cut_off, rest) = view.nodes.split_at(SERVERS_CUT_OFF);
    [cut_off, rest].map(|side| side.iter().map(|node| node.id).collect()).to_vec()
}

/// Returns the servers of each region, if there are two. Without leaders, a server's epoch is its region.
fn servers_of_two_regions(view: &View) -> Option<Vec<Vec<ProcessId>>> {
    let of = |region| view.nodes.iter().filter(|node| node.epoch == region).map(|node| node.id).collect::<Vec<_>>();
    let (one, other) = (of(1), of(2));
    let is_split = !one.is_empty() && !other.is_empty() && one.len() + other.len() == view.nodes.len();
    (is_split && !view.has_leaders && !view.epoch_word.is_empty()).then(|| vec![one, other])
}

/// Returns the x of a row's ring, as a fraction of the width. The rings form a convex polygon, so no link passes behind
/// one.
fn ring_x_fraction(row: usize, view: &View) -> f32 {
    let rows = view.nodes.len();
    match row {
        1 if rows == 3 && view.clients.len() < 2 => 0.165,
        _ if rows == 3 && view.clients.len() < 2 => 0.4,
        // With three rows, each leaves room on its left for a client's note.
        _ if rows == 3 => {
            if row == 1 {
                0.43
            } else {
                0.325
            }
        }
        _ if row == 0 || row + 1 == rows => 0.335,
        _ if row.is_multiple_of(2) => 0.435,
        1 | 5 if rows > 6 => 0.235,
        _ => 0.165,
    }
}

/// Places the clients at the left edge, each on a side that it can reach and near the servers it is limited to.
fn place_clients(view: &View, servers: &[Point], groups: &[Vec<ProcessId>], spans: &[(f32, f32)]) -> Vec<Point> {
    let (Some(&(top, _)), Some(&(_, bottom))) = (spans.first(), spans.last()) else { return Vec::new() };
    let asked = crate::layout::count_client_facing_servers(view);
    let homes: Vec<(usize, f32)> = view
        .clients
        .iter()
        .enumerate()
        .map(|(nth, client)| {
            let near: Vec<f32> =
                linked_servers(view, client.id).filter_map(|id| Some(servers.get(id.index())?.y)).collect();
            let wish = match near.len() {
                count if count > 0 && count < asked => near.iter().sum::<f32>() / count as f32,
                _ if nth % 2 == 0 => top,
                _ => bottom,
            };
            let reaches = |group: &[ProcessId]| {
                view.links.iter().any(|l| l.b == client.id && group.contains(&l.a) && !l.a_to_b_cut && !l.b_to_a_cut)
            };
            let distance = |side: &usize| {
                let (from, to) = spans[*side];
                // Between two cuts there is little room for its note.
                let is_inner = (1..groups.len() - 1).contains(side);
                let penalty = if !reaches(&groups[*side]) {
                    1e4
                } else if is_inner {
                    1e3
                } else {
                    0.0
                };
                (wish - wish.clamp(from, to)).abs() + penalty
            };
            ((0..groups.len()).min_by(|a, b| distance(a).total_cmp(&distance(b))).unwrap_or(0), wish)
        })
        .collect();
    let place = |(nth, &(side, wish)): (usize, &(usize, f32))| {
        let (from, to) = spans[side];
        let mates = || homes.iter().enumerate().filter(|(_, home)| home.0 == side);
        // If two want the same spot, the first goes farther from the cut, where its note fits.
        let is_above = |other: usize| if side > 0 { other > nth } else { other < nth };
        let above = mates().filter(|(other, home)| home.1 < wish || home.1 <= wish && is_above(*other));
        let (count, rank) = (mates().count(), above.count());
        let is_level = |wish: f32| {
            servers.len() == 3
                && homes.len() > 1
                && servers.iter().any(|at| at.y == wish)
                && (from..=to).contains(&wish)
        };
        let is_alone = |wish: f32| mates().filter(|(_, home)| home.1 == wish).count() == 1;
        if mates().all(|(_, home)| is_level(home.1) && is_alone(home.1)) {
            return point(15.0, wish);
        }
        if count == 1 {
            // The first and the last row have room for its note.
            let fits_one_line =
                if groups.len() > 1 { side + 1 == groups.len() } else { wish > top.midpoint(bottom) + 1.0 };
            return point(15.0, if fits_one_line { to } else { from });
        }
        let pitch = (to - from) / (count - 1) as f32;
        if pitch >= CLIENT_SPACING_MIN {
            return point(15.0, from + pitch * rank as f32);
        }
        // There are too many for their side, so use two columns.
        let lines = count.div_ceil(2);
        let pitch = if lines > 1 { (to - from).max(28.0) } else { 0.0 };
        point(15.0 + 25.0 * (rank % 2) as f32, from + pitch * (rank / 2) as f32)
    };
    homes.iter().enumerate().map(place).collect()
}
