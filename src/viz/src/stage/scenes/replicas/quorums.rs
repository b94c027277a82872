//! A column for each recent read and write, with the response of each server in its quorum. A read is sure to see a
//! write only if a server responded to both, in that order.

use maud::{Markup, html};
use model::view::{NodeView, QuorumOp, QuorumResponse, ValuesView};

use super::{ReplicaScene, truncate};
use crate::dom::number::Coord;
use crate::stage::layout::TWO_LINE_HEADER;
use crate::stage::node::epoch_class;

/// The number of columns that fit.
const COLUMNS_MAX: f32 = 3.0;
/// Half the height of a response, and the margin of the frame around responses that overlap.
const RESPONSE_HALF_HEIGHT: f32 = 10.5;
const OVERLAP_FRAME_MARGIN: f32 = 3.0;

impl ReplicaScene {
    fn quorum_column_width(&self) -> f32 {
        ((self.rows.log_right - self.rows.log_left) * 0.21).clamp(31.0, 70.0)
    }

    /// Returns where the columns begin.
    pub(super) fn quorum_columns_x(&self, values: &ValuesView) -> f32 {
        self.rows.log_right
            - if values.replication_factor.is_some() { COLUMNS_MAX * self.quorum_column_width() + 2.0 } else { 0.0 }
    }

    pub(super) fn draw_quorum_columns(&self, values: &ValuesView) -> Markup {
        let (ops, width) = (&values.quorum_ops, self.quorum_column_width());
        let x = |nth: usize| self.quorum_columns_x(values) + 2.0 + width * (nth as f32 + 0.5);
        let y = |node: &NodeView| {
            let band = self.value_cell_row(node);
            band.top + band.height / 2.0
        };
        let (nodes, half) = (&self.snapshot.view.nodes, width / 2.0 - OVERLAP_FRAME_MARGIN - 1.0);
        let write = ops.iter().rposition(|op| op.is_write).unwrap_or(0);
        let last_overlap = |node: &NodeView| {
            ops.iter().rposition(|op| op.response_of(node.id).is_some_and(|response| response.is_overlap))
        };
        html! {
            @for node in nodes {
                @if let Some(read) = last_overlap(node) {
                    @let (left, right) = (x(write) - half - OVERLAP_FRAME_MARGIN, x(read) + half + OVERLAP_FRAME_MARGIN);
                    rect.overlap x=(Coord(left)) y=(Coord(y(node) - RESPONSE_HALF_HEIGHT - OVERLAP_FRAME_MARGIN)) width=(Coord(right - left)) height=(Coord(2.0 * (RESPONSE_HALF_HEIGHT + OVERLAP_FRAME_MARGIN))) rx=(Coord(RESPONSE_HALF_HEIGHT + OVERLAP_FRAME_MARGIN)) {}
                }
            }
            @for (nth, op) in ops.iter().enumerate() {
                g.quorum data-quorum=(if op.is_write { "write" } else { "read" }) {
                    (self.draw_quorum_heading(op, x(nth)))
                    @for node in nodes {
                        @if let Some(response) = op.response_of(node.id) {
                            @let colour = response.versions.last().map_or(0, |version| version.write_number);
                            g.member.(epoch_class(colour)).is-write[op.is_write] data-member=(node.name) {
                                rect x=(Coord(x(nth) - half)) y=(Coord(y(node) - RESPONSE_HALF_HEIGHT)) width=(Coord(2.0 * half)) height=(Coord(2.0 * RESPONSE_HALF_HEIGHT)) rx=(Coord(RESPONSE_HALF_HEIGHT)) {}
                                text x=(Coord(x(nth))) y=(Coord(y(node) + 4.2)) { (response_label(op, response, self.chars_that_fit(2.0 * half))) }
                            }
                        } @else {
                            path.no-response d={ "M" (Coord(x(nth) - 4.0)) " " (Coord(y(node))) "h8" } {}
                        }
                    }
                }
            }
        }
    }

    /// Draws `write W=2`, or just `W=2` in a narrow column, under the client's name if there is room.
    fn draw_quorum_heading(&self, op: &QuorumOp, x: f32) -> Markup {
        let (word, letter) = if op.is_write { ("write ", "W=") } else { ("read ", "R=") };
        let (width, has_name) = (self.quorum_column_width(), self.rows.top >= TWO_LINE_HEADER);
        html! {
            @if has_name {
                text.is-strong x=(Coord(x)) y=(Coord(self.rows.top - 19.0)) { (truncate(self.client_name(op.client), self.chars_that_fit(width))) }
            }
            text x=(Coord(x)) y=(Coord(self.rows.top - 5.0)) { @if width >= 60.0 { (word) } (letter) (op.quorum_size) }
        }
    }
}

/// Returns what a server responded, in at most this many letters.
fn response_label(op: &QuorumOp, response: &QuorumResponse, letters: usize) -> String {
    let wordings = match &response.versions[..] {
        _ if op.is_write => ["acked".to_owned(), "ack".to_owned()],
        [] => ["nothing".to_owned(), "nil".to_owned()],
        [only] => [only.value.clone(), truncate(&only.value, letters)],
        siblings => [format!("{} values", siblings.len()), format!("{}×", siblings.len())],
    };
    let [long, short] = wordings;
    if long.chars().count() <= letters { long } else { short }
}
