//! Each replica's list, with a column for each item, and the list that it was sent last.

use model::view::scene::{IncomingState, ItemState, ListCell, ListView};
use sim::ProcessId;

use super::{Rows, draw_replica_network, replica_colour_class};
use crate::canvas::{Anchor, Label, Point, Priority, Rect, TextStyle, point};
use crate::scenes::scene::Scene;
use crate::scenes::scene_canvas::SceneCanvas;

/// The height of the line with the list that everybody meant.
const EXPECTED_LIST_HEIGHT: f32 = 26.0;
/// The least height of a row that also shows the list that was sent.
const TALL_ROW_HEIGHT_MIN: f32 = 96.0;
/// Half the height of an item that has room for a remark.
const TWO_LINE_HALF_HEIGHT: f32 = 13.5;

impl Scene for ListView {
    fn draw(&self, canvas: &mut SceneCanvas<'_>) {
        let floor = canvas.height - if self.expected.is_some() { EXPECTED_LIST_HEIGHT } else { 0.0 };
        let mut rows = draw_replica_network(canvas, 0.0, floor, &[]);
        // The lists that were sent have their sender's name at their left.
        rows.left += if rows.row_spacing >= TALL_ROW_HEIGHT_MIN { canvas.desktop_or_phone(58.0, 32.0) } else { 0.0 };
        let columns = self.replicas.iter().map(|replica| replica.cells.len()).fold(3, usize::max);
        let pitch = (canvas.width - rows.left - 4.0) / columns as f32;
        let is_tall = rows.row_spacing >= TALL_ROW_HEIGHT_MIN;
        let half = point(
            pitch / 2.0 - 4.0,
            if is_tall {
                (rows.row_spacing / 10.0).clamp(TWO_LINE_HALF_HEIGHT, 17.0)
            } else {
                (rows.row_spacing / 2.0 - 4.0).min(TWO_LINE_HALF_HEIGHT)
            },
        );
        for (nth, replica) in self.replicas.iter().enumerate() {
            // The lists that were sent stand on the side of the other replicas.
            let inward = if 2 * nth < self.replicas.len() { 1.0 } else { -1.0 };
            let y = rows.row_y(nth)
                - if is_tall {
                    inward * (rows.row_spacing / 2.0 - half.y - 20.0).min(rows.row_spacing * 0.2)
                } else {
                    0.0
                };
            let x = |column: usize| rows.left + pitch * (column as f32 + 0.5);
            if is_tall {
                let title = format!("{}’s {}", owner_name(canvas, ProcessId(nth as u8)), self.name);
                let anchor = Anchor::start(point(rows.left + 4.0, y - inward * (half.y + 11.0)));
                canvas.label(Label::new(TextStyle::STRONG, &[title]).at(anchor).sliding());
            }
            for (column, item) in replica.cells.iter().enumerate() {
                draw_item(canvas, item, point(x(column), y), half, false);
            }
            if replica.cells.iter().all(|cell| cell.state == ItemState::Unknown) {
                canvas.label(Label::new(TextStyle::FAINT, &["empty"]).at(Anchor::start(point(rows.left + 4.0, y))));
            }
            if let Some(received) = replica.received.as_ref().filter(|_| is_tall) {
                let sent_y = rows.row_y(nth) + inward * (rows.row_spacing / 2.0 - 17.0);
                draw_sent_list(canvas, received, &replica.cells, rows, pitch, [y + inward * (half.y + 4.0), sent_y]);
            }
        }
        if let Some(expected) = &self.expected {
            let items = if expected.is_empty() { "nothing".to_owned() } else { expected.join(", ") };
            canvas.line("axis", point(0.0, floor + 2.0), point(canvas.width, floor + 2.0));
            canvas.label(
                Label::new(TextStyle::MUTED, &["should be"]).at(Anchor::start(point(0.0, floor + 15.0))).required(),
            );
            let at = point(rows.left + 4.0, floor + 15.0);
            let label = Label::new(TextStyle::STRONG.larger(1), &[items]).max_width(canvas.width - at.x).or_truncated();
            canvas.label(label.at(Anchor::start(at)).required());
        }
    }
}

/// Returns the name of a replica's user, if the lesson has named one, and else its own.
fn owner_name(canvas: &SceneCanvas<'_>, id: ProcessId) -> String {
    let people = &canvas.facts.lesson_text.stake.people;
    canvas
        .process_name(canvas.clients_of(id).into_iter().find(|client| people.name_of(*client).is_some()).unwrap_or(id))
}

fn draw_item(canvas: &mut SceneCanvas<'_>, cell: &ListCell, at: Point, half: Point, is_sent: bool) {
    let hue = replica_colour_class(cell.author.index());
    let (shape, style, remarks): (&str, TextStyle, &[&str]) = match cell.state {
        ItemState::Unknown => return,
        ItemState::Listed | ItemState::Resurrected if is_sent => ("hollow ", TextStyle::PLAIN, &[]),
        ItemState::Listed | ItemState::Resurrected => ("solid ", TextStyle::STRONG.class("on-solid"), &[]),
        ItemState::Tombstone => ("hollow ", TextStyle::PLAIN.class("struck"), &["tombstone", "deleted"]),
        ItemState::Erased => ("hollow absent t0 ", TextStyle::FAINT.class("struck"), &["deleted, no trace", "deleted"]),
        ItemState::Lost => ("hollow absent is-fault ", TextStyle::PLAIN.class("is-fault"), &["lost"]),
    };
    let (from, to) = (point(at.x - half.x, at.y - half.y), point(at.x + half.x, at.y + half.y));
    let is_own_hue = matches!(cell.state, ItemState::Listed | ItemState::Resurrected | ItemState::Tombstone);
    let hue = if is_own_hue { hue } else { "" };
    canvas.rect(&[shape, hue].concat(), from, to);
    if cell.state == ItemState::Resurrected && !is_sent {
        canvas.rect("harm", point(from.x - 3.0, from.y - 3.0), point(to.x + 3.0, to.y + 3.0));
    }
    canvas.reserve(Rect::between(from, to));
    let has_remark = half.y >= TWO_LINE_HALF_HEIGHT && !remarks.is_empty();
    let (shift, width) = (if has_remark { half.y * 0.43 } else { 0.0 }, 2.0 * half.x - 2.0);
    canvas.fitted_text(style.class(hue), Anchor::middle(point(at.x, at.y - shift)), width, &[&cell.item]);
    if has_remark {
        let style = if cell.state == ItemState::Lost { TextStyle::FAULT } else { TextStyle::MUTED };
        canvas.fitted_text(style, Anchor::middle(point(at.x, at.y + shift)), width, remarks);
    }
}

/// Draws a list that was sent, at the second of two heights, with arrows to the replica's own list at the first.
fn draw_sent_list(
    canvas: &mut SceneCanvas<'_>,
    received: &IncomingState<Vec<ListCell>>,
    own: &[ListCell],
    rows: Rows,
    pitch: f32,
    [own_y, y]: [f32; 2],
) {
    let (name, edge) = (owner_name(canvas, received.from), y + 13.0_f32.copysign(own_y - y));
    let frame = if received.is_in_flight { "queue absent" } else { "queue" };
    canvas.rect(frame, point(rows.left + 1.0, y - 13.0), point(canvas.width - 3.0, y + 13.0));
    canvas.draw_envelope(replica_colour_class(received.from.index()), point(rows.left - 10.0, y));
    let sender = Label::new(TextStyle::MUTED, &[format!("from {name}"), name.clone()]);
    let room = rows.left - 25.0 - canvas.process_area(ProcessId(0)).at.x;
    canvas.label(sender.at(Anchor::end(point(rows.left - 21.0, y))).max_width(room));
    canvas.explain_envelope(if received.is_in_flight {
        "a list on its way"
    } else {
        "the list that was last received"
    });
    let mut arrows = Vec::new();
    for (column, (theirs, mine)) in received.content.iter().zip(own).enumerate() {
        let x = rows.left + pitch * (column as f32 + 0.5);
        if theirs.state != ItemState::Erased {
            draw_item(canvas, theirs, point(x, y), point((pitch / 2.0 - 5.0).min(38.0), 9.0), true);
        }
        let (is_harm, wordings): (bool, Vec<String>) = match (theirs.state, mine.state) {
            (ItemState::Listed | ItemState::Resurrected, ItemState::Lost) => {
                (true, vec![format!("{name}’s list is older: ignored"), "older: ignored".into(), "ignored".into()])
            }
            (_, ItemState::Lost) => (true, vec![format!("{name}’s list won"), "lost".into()]),
            (ItemState::Listed | ItemState::Resurrected, ItemState::Resurrected) => {
                (true, vec!["deleted, but back".into(), "is back".into()])
            }
            (ItemState::Listed, ItemState::Tombstone) => (false, vec!["stays deleted".into(), "stays out".into()]),
            (ItemState::Tombstone, _) => (false, vec![format!("deleted by {name}"), "deleted".into()]),
            (ItemState::Listed, ItemState::Unknown) => (false, vec!["is added".into(), "added".into()]),
            (ItemState::Erased, ItemState::Resurrected) => {
                (true, vec!["never hears of the delete".into(), "delete is missing".into(), "no delete".into()])
            }
            _ => continue,
        };
        arrows.push((x - (pitch / 2.0 - 5.0).min(38.0) + 6.0, is_harm, wordings));
    }
    for (nth, (x, is_harm, wordings)) in arrows.iter().enumerate() {
        let (hue, style, priority) = if *is_harm {
            ("is-fault", TextStyle::FAULT, Priority::Required)
        } else {
            ("t0", TextStyle::MUTED, Priority::Normal)
        };
        canvas.arrow(hue, point(*x, edge), point(*x, own_y));
        let right = arrows.get(nth + 1).map_or(canvas.width, |next| next.0 - 4.0);
        let label = Label::new(style, wordings).max_width(right - x - 7.0).or_truncated();
        canvas.label(label.at(Anchor::start(point(x + 7.0, edge.midpoint(own_y)))).priority(priority));
    }
}
