//! The timestamps that processes give their events, drawn beside the lanes where they fit.

use maud::{Markup, html};
use model::view::ArrowEnd;
use sim::{ProcessId, Time};

use super::arrows::LabelPlacer;
use super::layout::DiagramLayout;
use crate::canvas::point;
use crate::dom::number::Coord;
use crate::lab::snapshot::Snapshot;

/// The width of a timestamp's character.
const CHAR_WIDTH: f32 = 6.4;

/// Draws the zoomed span's timestamps.
#[must_use]
pub(super) fn draw_timestamps(snapshot: &Snapshot, field: &DiagramLayout, words: &mut LabelPlacer) -> Markup {
    let mut all: Vec<(ProcessId, Time, &str)> = Vec::new();
    for arrow in &snapshot.zoomed_span.diagram.arrows {
        all.push((arrow.from, arrow.sent_at, &arrow.send_stamp));
        if let ArrowEnd::Arrived(_, at) = arrow.delivery {
            all.push((arrow.to, at, &arrow.arrival_stamp));
        }
    }
    all.extend(
        snapshot
            .zoomed_span
            .diagram
            .local_events
            .iter()
            .map(|point| (point.process, point.at, point.timestamp.as_str())),
    );
    all.retain(|(_, at, stamp)| !stamp.is_empty() && field.from <= *at && *at <= field.to);
    all.sort_by_key(|(who, at, _)| (*who, *at));
    let wide = |stamp: &str| CHAR_WIDTH * stamp.chars().count() as f32 + 5.0;
    let mut shown: Vec<(f32, f32, &str)> = Vec::new();
    for (who, at, stamp) in all {
        let Some(place) = field.position_of_lane(who) else { continue };
        let (x, y) = field.to_xy(field.position_of_time(at), place);
        let (x, y) = if field.is_vertical { (x + 7.0, y + 4.0) } else { (x, y - 8.0) };
        // If timestamps would overlap, keep the first.
        if words.try_place(point(x, y), wide(stamp)) {
            shown.push((x, y, stamp));
        }
    }
    html! { @for (x, y, stamp) in shown { text.stamp x=(Coord(x)) y=(Coord(y)) { (stamp) } } }
}
