//! The timestamps that processes give their events, drawn beside the lanes where they fit.

use model::view::ArrowEnd;
use pictures::canvas::{Anchor, Label, Priority, TextStyle, point};
use pictures::snapshot::Snapshot;
use sim::{ProcessId, Time};

use super::layout::DiagramLayout;

/// Returns a label for each timestamp in the zoomed span, earlier ones first.
pub(super) fn timestamp_labels(snapshot: &Snapshot, field: &DiagramLayout) -> Vec<Label> {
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
    let label = |(who, at, stamp): (ProcessId, Time, &str)| {
        let (x, y) = field.to_xy(field.position_of_time(at), field.position_of_lane(who)?);
        let start = if field.is_vertical { point(x + 7.0, y) } else { point(x, y - 13.0) };
        let label = Label::new(TextStyle::STRONG_CODE.class("muted halo"), &[stamp]);
        Some(label.at(Anchor::start(start)).sliding().priority(Priority::Low))
    };
    all.into_iter().filter_map(label).collect()
}
