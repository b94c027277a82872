//! Several transfers, a row for each: its state in both databases, and between them what the coordinator's log says.

use model::view::Status;
use model::view::scene::{AccountState, CommitLane, LocalOutcome, TransferRow};

use super::{Lanes, draw_padlock};
use crate::canvas::{Anchor, Label, Point, TextStyle, point};
use crate::scenes::scene_canvas::{Fill, SceneCanvas};

/// The number of pairs of accounts.
const ACCOUNT_PAIRS: f32 = 4.0;

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, rows: &[TransferRow], lanes: Lanes) {
    let height = (canvas.height - lanes.top) / ACCOUNT_PAIRS;
    let half_spacing = (height * 0.22).min(9.5);
    for (nth, row) in rows.iter().enumerate() {
        let (top, y) = (lanes.top + height * nth as f32, lanes.top + height * (nth as f32 + 0.5) - 0.5);
        canvas.line("guide", point(0.0, top + 1.0), point(canvas.width, top + 1.0));
        for ((account, outcome), lane) in row.sides.iter().zip([CommitLane::Left, CommitLane::Right]) {
            draw_account_outcome(canvas, account, *outcome, point(lanes.lane_x(lane), y), half_spacing);
        }
        let name = canvas.process_name(row.coordinator);
        let record = row.decision.map_or("no record", |commits| if commits { "commit" } else { "abort" });
        let style = if row.decision.is_some() { TextStyle::STRONG } else { TextStyle::MUTED };
        let [above, below] = [y - half_spacing, y + half_spacing].map(|y| Anchor::middle(point(lanes.middle, y)));
        let wordings = [format!("{name}’s log: {record}"), format!("{name}: {record}"), format!("log: {record}")];
        canvas.label(Label::new(style, &wordings).at(above).max_width(2.0 * lanes.spread - 80.0).required());
        if !row.harm.is_empty() {
            canvas.label(Label::new(TextStyle::FAULT, &row.harm).at(below).required());
        } else if row.sides.iter().any(|(_, outcome)| *outcome == LocalOutcome::InDoubt) {
            let state = match canvas.server_status(row.coordinator) {
                Status::Down => "is gone",
                Status::Paused => "is only paused",
                Status::Up => "is still alive",
            };
            let wordings = [format!("{name} {state}"), format!("it {state}")];
            canvas.label(Label::new(TextStyle::MUTED, &wordings).at(below).required());
        }
    }
}

fn draw_account_outcome(
    canvas: &mut SceneCanvas<'_>,
    account: &AccountState,
    outcome: LocalOutcome,
    at: Point,
    half_spacing: f32,
) {
    let (hue, fill, text) = match outcome {
        LocalOutcome::Unknown => ("t0", Fill::Dashed, "no record"),
        LocalOutcome::InDoubt => ("t2", Fill::Hollow, "in doubt"),
        LocalOutcome::Committed => ("t1", Fill::Solid, "committed"),
        LocalOutcome::RolledBack => ("t0", Fill::Tinted, "rolled back"),
    };
    let width = canvas.desktop_or_phone(92.0, 74.0);
    canvas.text(
        TextStyle::STRONG,
        Anchor::middle(point(at.x, at.y - half_spacing)),
        &format!("{} €{}", account.name, account.balance),
    );
    canvas.cell(hue, fill, point(at.x, at.y + half_spacing), width, text);
    if outcome == LocalOutcome::InDoubt {
        draw_padlock(canvas, point(at.x + width / 2.0 + 9.0, at.y + half_spacing - 1.0));
    }
}
