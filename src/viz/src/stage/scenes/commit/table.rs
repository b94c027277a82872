//! Several transfers, a row for each: its state in both databases, and between them what the coordinator's log says.

use model::view::Status;
use model::view::scene::{AccountState, CommitLane, LocalOutcome, TransferRow};

use super::{Lanes, draw_padlock};
use crate::canvas::{Point, point};
use crate::stage::scenes::scene_canvas::{Fill, SceneCanvas};

/// The number of pairs of accounts.
const ACCOUNT_PAIRS: f32 = 4.0;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, rows: &[TransferRow], lanes: Lanes) {
    let height = (canvas.height - lanes.top) / ACCOUNT_PAIRS;
    for (nth, row) in rows.iter().enumerate() {
        let (top, y) = (lanes.top + height * nth as f32, lanes.top + height * (nth as f32 + 0.5));
        canvas.line("guide", point(0.0, top + 1.0), point(canvas.width, top + 1.0));
        for ((account, outcome), lane) in row.sides.iter().zip([CommitLane::Left, CommitLane::Right]) {
            draw_account_outcome(canvas, account, *outcome, point(lanes.lane_x(lane), y));
        }
        let (name, room) =
            (canvas.process_name(row.coordinator), 2.0 * lanes.spread - canvas.desktop_or_phone(130.0, 112.0));
        let record = row.decision.map_or("no record", |commits| if commits { "commit" } else { "abort" });
        let class = if row.decision.is_some() { "mid strong" } else { "mid muted" };
        canvas.old_label(
            class,
            point(lanes.middle, y - 9.0),
            room,
            &[format!("{name}’s log: {record}"), record.to_owned()],
        );
        let at = point(lanes.middle, y + 10.0);
        if !row.harm.is_empty() {
            canvas.old_label("mid strong is-fault", at, room, &row.harm);
        } else if row.sides.iter().any(|(_, outcome)| *outcome == LocalOutcome::InDoubt) {
            let state = match canvas.server_status(row.coordinator) {
                Status::Down => "is gone",
                Status::Paused => "is only paused",
                Status::Up => "is still alive",
            };
            canvas.old_label("mid muted", at, room, &[format!("{name} {state}")]);
        }
    }
}

fn draw_account_outcome(canvas: &mut SceneCanvas<'_>, account: &AccountState, outcome: LocalOutcome, at: Point) {
    let (hue, fill, text) = match outcome {
        LocalOutcome::Unknown => ("t0", Fill::Dashed, "no record"),
        LocalOutcome::InDoubt => ("t2", Fill::Hollow, "in doubt"),
        LocalOutcome::Committed => ("t1", Fill::Solid, "committed"),
        LocalOutcome::RolledBack => ("t0", Fill::Tinted, "rolled back"),
    };
    let width = canvas.desktop_or_phone(92.0, 78.0);
    canvas.old_text("mid strong", point(at.x, at.y - 10.0), &format!("{} €{}", account.name, account.balance));
    canvas.cell(hue, fill, point(at.x, at.y + 9.0), width, text);
    if outcome == LocalOutcome::InDoubt {
        draw_padlock(canvas, point(at.x + width / 2.0 + 10.0, at.y + 7.0));
    }
}
