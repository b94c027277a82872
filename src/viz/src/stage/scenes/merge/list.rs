//! Each replica's list, with a column for each item, and the list that it was sent last.

use model::view::scene::{ItemState, ListCell, ListView, Received};
use sim::ProcessId;

use super::{Rows, draw_replica_network, replica_colour_class};
use crate::canvas::{Point, point};
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// The height of the line with the list that everybody meant.
const EXPECTED_LIST_HEIGHT: f32 = 26.0;
/// The least height of a row that also shows the list that was sent.
const TALL_ROW_HEIGHT_MIN: f32 = 96.0;

pub(in crate::stage::scenes) fn draw(canvas: &mut SceneCanvas<'_>, view: &ListView) {
    let floor = canvas.height - if view.expected.is_some() { EXPECTED_LIST_HEIGHT } else { 0.0 };
    let mut rows = draw_replica_network(canvas, 0.0, floor, &[]);
    // The lists that were sent have their sender's name at their left.
    rows.left += if rows.row_spacing >= TALL_ROW_HEIGHT_MIN { canvas.desktop_or_phone(58.0, 32.0) } else { 0.0 };
    let columns = view.replicas.iter().map(|replica| replica.cells.len()).fold(3, usize::max);
    let pitch = (canvas.width - rows.left - 4.0) / columns as f32;
    let is_tall = rows.row_spacing >= TALL_ROW_HEIGHT_MIN;
    let half = point(
        pitch / 2.0 - 4.0,
        if is_tall { (rows.row_spacing / 10.0).min(17.0) } else { (rows.row_spacing / 2.0 - 4.0).min(12.0) },
    );
    for (nth, replica) in view.replicas.iter().enumerate() {
        // The lists that were sent stand on the side of the other replicas.
        let inward = if 2 * nth < view.replicas.len() { 1.0 } else { -1.0 };
        let y = rows.row_y(nth)
            - if is_tall { inward * (rows.row_spacing / 2.0 - half.y - 20.0).min(rows.row_spacing * 0.2) } else { 0.0 };
        let x = |column: usize| rows.left + pitch * (column as f32 + 0.5);
        if is_tall {
            let title = format!("{}’s {}", owner_name(canvas, ProcessId(nth as u8)), view.name);
            canvas.old_text("strong", point(rows.left + 4.0, y - inward * (half.y + 11.0)), &title);
        }
        for (column, item) in replica.cells.iter().enumerate() {
            draw_item(canvas, item, point(x(column), y), half, false);
        }
        if replica.cells.iter().all(|cell| cell.state == ItemState::Unknown) {
            canvas.old_text("faint", point(rows.left + 4.0, y), "empty");
        }
        if let Some(received) = replica.received.as_ref().filter(|_| is_tall) {
            let sent_y = rows.row_y(nth) + inward * (rows.row_spacing / 2.0 - 17.0);
            draw_sent_list(canvas, received, &replica.cells, rows, pitch, [y + inward * (half.y + 4.0), sent_y]);
        }
    }
    if let Some(expected) = &view.expected {
        let items = if expected.is_empty() { "nothing".to_owned() } else { expected.join(", ") };
        canvas.line("axis", point(0.0, floor + 2.0), point(canvas.width, floor + 2.0));
        canvas.old_text("muted", point(0.0, floor + 15.0), "should be");
        canvas.old_label("strong is-large", point(rows.left + 4.0, floor + 15.0), canvas.width - rows.left, &[items]);
    }
}

/// Returns the name of a replica's user, if the lesson has named one, and else its own.
fn owner_name(canvas: &SceneCanvas<'_>, id: ProcessId) -> String {
    let people = &canvas.state.lesson_text.stake.people;
    canvas
        .process_name(canvas.clients_of(id).into_iter().find(|client| people.name_of(*client).is_some()).unwrap_or(id))
}

fn draw_item(canvas: &mut SceneCanvas<'_>, cell: &ListCell, at: Point, half: Point, is_sent: bool) {
    let hue = replica_colour_class(cell.author.index());
    let (shape, class, remarks): (&str, &str, &[&str]) = match cell.state {
        ItemState::Unknown => return,
        ItemState::Listed | ItemState::Resurrected if is_sent => ("hollow ", "mid ", &[]),
        ItemState::Listed | ItemState::Resurrected => ("solid ", "mid on-solid ", &[]),
        ItemState::Tombstone => ("hollow ", "mid struck ", &["tombstone"]),
        ItemState::Erased => ("hollow absent t0 ", "mid faint struck ", &["deleted, no trace", "deleted"]),
        ItemState::Lost => ("hollow absent is-fault ", "mid is-fault ", &["lost"]),
    };
    let (from, to) = (point(at.x - half.x, at.y - half.y), point(at.x + half.x, at.y + half.y));
    let is_own_hue = matches!(cell.state, ItemState::Listed | ItemState::Resurrected | ItemState::Tombstone);
    let hue = if is_own_hue { hue } else { "" };
    canvas.rect(&[shape, hue].concat(), from, to);
    if cell.state == ItemState::Resurrected && !is_sent {
        canvas.rect("harm", point(from.x - 3.0, from.y - 3.0), point(to.x + 3.0, to.y + 3.0));
    }
    let has_remark = half.y >= 14.0 && !remarks.is_empty();
    canvas.old_label(
        &[class, hue].concat(),
        point(at.x, at.y - if has_remark { 7.0 } else { 0.0 }),
        2.0 * half.x,
        &[&cell.item],
    );
    if has_remark {
        let class = if cell.state == ItemState::Lost { "mid strong is-fault" } else { "mid muted" };
        canvas.old_label(class, point(at.x, at.y + 7.0), 2.0 * half.x, remarks);
    }
}

/// Draws a list that was sent, at the second of two heights, with arrows to the replica's own list at the first.
fn draw_sent_list(
    canvas: &mut SceneCanvas<'_>,
    received: &Received<Vec<ListCell>>,
    own: &[ListCell],
    rows: Rows,
    pitch: f32,
    [own_y, y]: [f32; 2],
) {
    let (name, edge) = (owner_name(canvas, received.from), y + 13.0_f32.copysign(own_y - y));
    let frame = if received.is_in_flight { "queue absent" } else { "queue" };
    canvas.rect(frame, point(rows.left + 1.0, y - 13.0), point(canvas.width - 3.0, y + 13.0));
    canvas.draw_envelope(replica_colour_class(received.from.index()), point(rows.left - 10.0, y));
    canvas.old_label(
        "end muted",
        point(rows.left - 21.0, y),
        canvas.desktop_or_phone(60.0, 26.0),
        &[format!("from {name}"), name.clone()],
    );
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
        let (hue, wordings): (&str, Vec<String>) = match (theirs.state, mine.state) {
            (ItemState::Listed | ItemState::Resurrected, ItemState::Lost) => (
                "is-fault",
                vec![format!("{name}’s list is older: ignored"), "older: ignored".into(), "ignored".into()],
            ),
            (_, ItemState::Lost) => ("is-fault", vec![format!("{name}’s list won"), "lost".into()]),
            (ItemState::Listed | ItemState::Resurrected, ItemState::Resurrected) => {
                ("is-fault", vec!["deleted, but back".into(), "is back".into()])
            }
            (ItemState::Listed, ItemState::Tombstone) => ("t0", vec!["stays deleted".into(), "stays out".into()]),
            (ItemState::Tombstone, _) => ("t0", vec![format!("deleted by {name}"), "deleted".into()]),
            (ItemState::Listed, ItemState::Unknown) => ("t0", vec!["is added".into()]),
            (ItemState::Erased, ItemState::Resurrected) => {
                ("is-fault", vec!["never hears of the delete".into(), "delete is missing".into(), "no delete".into()])
            }
            _ => continue,
        };
        arrows.push((x - (pitch / 2.0 - 5.0).min(38.0) + 6.0, hue, wordings));
    }
    for (nth, (x, hue, wordings)) in arrows.iter().enumerate() {
        canvas.arrow(hue, point(*x, edge), point(*x, own_y));
        let right = arrows.get(nth + 1).map_or(canvas.width, |next| next.0 - 4.0);
        let class = if *hue == "is-fault" { "strong is-fault" } else { "muted" };
        canvas.old_label(class, point(x + 7.0, edge.midpoint(own_y)), right - x - 7.0, wordings);
    }
}
