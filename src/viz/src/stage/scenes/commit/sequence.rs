//! One transfer as a sequence diagram. A database's words are on its outer side, and the coordinator's on its line.

use model::view::scene::{CommitArrow, CommitLane, CommitSequence, CommitSpan, CommitStep, Tone};

use super::{LANES_TOP, Lanes, MACHINES_Y, draw_padlock};
use crate::canvas::point;
use crate::stage::scenes::scene_canvas::SceneCanvas;

/// The least and the most height of a row.
const ROW_HEIGHT_RANGE: (f32, f32) = (15.0, 46.0);
const VERDICT_HEIGHT: f32 = 24.0;
/// Half of the width of a lock's bar.
const LOCK_BAR_HALF_WIDTH: f32 = 8.0;

/// The rows that fit. Those before `first` have scrolled away.
#[derive(Clone, Copy)]
struct Rows {
    first: usize,
    height: f32,
    /// The height of the present, where open spans end.
    now: f32,
}

impl Rows {
    fn row_y(self, row: usize) -> f32 {
        if row < self.first { LANES_TOP } else { LANES_TOP + 12.0 + self.height * (row - self.first) as f32 }
    }

    fn span_y_range(self, span: CommitSpan) -> (f32, f32) {
        (self.row_y(span.from), span.to.map_or(self.now, |row| self.row_y(row)))
    }
}

pub(super) fn draw(canvas: &mut SceneCanvas<'_>, sequence: &CommitSequence, lanes: Lanes) {
    let bottom = canvas.height - VERDICT_HEIGHT;
    let room = bottom - LANES_TOP - 20.0;
    let height = (room / (sequence.row_count.max(6) - 1) as f32).clamp(ROW_HEIGHT_RANGE.0, ROW_HEIGHT_RANGE.1);
    let rows = Rows { first: sequence.row_count.saturating_sub((room / height + 1.01) as usize), height, now: bottom };
    let rows = Rows { now: (rows.row_y(sequence.row_count.saturating_sub(1)) + height * 0.6).min(bottom), ..rows };
    draw_balances(canvas, sequence, lanes);
    for lane in [CommitLane::Left, CommitLane::Middle, CommitLane::Right] {
        canvas.line("lifeline", point(lanes.lane_x(lane), LANES_TOP - 3.0), point(lanes.lane_x(lane), bottom));
    }
    for &lock in &sequence.locks {
        let (x, (top, end)) = (lanes.lane_x(lock.lane), rows.span_y_range(lock));
        canvas.rect("tinted t1", point(x - LOCK_BAR_HALF_WIDTH, top), point(x + LOCK_BAR_HALF_WIDTH, end));
        canvas.rect("strand t1", point(x - LOCK_BAR_HALF_WIDTH, top), point(x + LOCK_BAR_HALF_WIDTH, end));
        draw_padlocks(canvas, sequence, lock, x, rows);
    }
    for &outage in &sequence.outages {
        let (x, (top, end)) = (lanes.lane_x(outage.lane), rows.span_y_range(outage));
        if outage.lane == CommitLane::Middle {
            canvas.rect("backdrop", point(x - 2.0, top), point(x + 2.0, end));
            canvas.line("lifeline is-down", point(x, top), point(x, end));
        } else if outage.from >= rows.first {
            canvas.cross(point(x, top));
        }
    }
    for arrow in sequence.arrows.iter().filter(|arrow| arrow.from.1 >= rows.first) {
        draw_arrow(canvas, sequence, arrow, lanes, rows);
    }
    for step in sequence.steps.iter().filter(|step| step.row >= rows.first) {
        draw_step(canvas, step, lanes, rows);
    }
    if let (words @ [_, ..], is_harm) = (&sequence.verdict.0[..], sequence.verdict.1) {
        let class = if is_harm { "mid strong is-large is-fault" } else { "mid strong is-large" };
        canvas.old_label(class, point(lanes.middle, bottom + 13.0), canvas.width, words);
    }
}

/// Draws a padlock on each stretch of a lock's bar that has room for one, clear of the crosses of its database's crashes.
fn draw_padlocks(canvas: &mut SceneCanvas<'_>, sequence: &CommitSequence, lock: CommitSpan, x: f32, rows: Rows) {
    const CROSSING_CLEARANCE: f32 = 5.0;
    let (start, end) = rows.span_y_range(lock);
    let crashes = sequence.outages.iter().filter(|outage| outage.lane == lock.lane && outage.from >= rows.first);
    let crosses = crashes.map(|outage| rows.row_y(outage.from)).filter(|y| (start..=end).contains(y));
    let mut top = start;
    for cross in crosses.chain([end + CROSSING_CLEARANCE]) {
        let bottom = cross - CROSSING_CLEARANCE;
        if bottom - top >= 19.0 {
            draw_padlock(canvas, point(x, top.midpoint(bottom) - 1.0));
        }
        top = cross + CROSSING_CLEARANCE;
    }
}

/// Writes each account's balance on the outer side of its database.
fn draw_balances(canvas: &mut SceneCanvas<'_>, sequence: &CommitSequence, lanes: Lanes) {
    let gap = canvas.desktop_or_phone(44.0, 34.0);
    let places = [(lanes.lane_x(CommitLane::Left) - gap, "end "), (lanes.lane_x(CommitLane::Right) + gap, "")];
    for (account, (x, anchor)) in sequence.accounts.iter().zip(places) {
        canvas.old_text(&[anchor, "muted"].concat(), point(x, MACHINES_Y - 11.0), account.name);
        canvas.old_text(
            &[anchor, "name is-large"].concat(),
            point(x, MACHINES_Y + 8.0),
            &format!("€{}", account.balance),
        );
    }
}

fn draw_arrow(canvas: &mut SceneCanvas<'_>, sequence: &CommitSequence, arrow: &CommitArrow, lanes: Lanes, rows: Rows) {
    let side = (lanes.lane_x(arrow.to.0) - lanes.lane_x(arrow.from.0)).signum();
    let clearance = |lane| if lane == CommitLane::Middle { 4.0 } else { LOCK_BAR_HALF_WIDTH + 2.0 };
    // It passes below the coordinator's words when it leaves, and above them when it arrives.
    let has_words =
        |(lane, row)| lane == CommitLane::Middle && sequence.steps.iter().any(|it| (it.lane, it.row) == (lane, row));
    let shift = |end| if has_words(end) { (rows.height / 3.0).min(9.0) } else { 0.0 };
    let from = point(
        lanes.lane_x(arrow.from.0) + side * clearance(arrow.from.0),
        rows.row_y(arrow.from.1) + shift(arrow.from),
    );
    let to = point(lanes.lane_x(arrow.to.0) - side * clearance(arrow.to.0), rows.row_y(arrow.to.1) - shift(arrow.to));
    if arrow.is_lost {
        let end = from.lerp(to, 0.7);
        canvas.line("strand absent t0", from, end);
        canvas.cross(end);
    } else {
        canvas.arrow("t1", from, to);
    }
    let is_alone = !sequence.arrows.iter().take_while(|other| !core::ptr::eq(*other, arrow)).any(|other| {
        let is_beside = |lane| lane != CommitLane::Middle && [other.from.0, other.to.0].contains(&lane);
        (is_beside(arrow.from.0) || is_beside(arrow.to.0)) && other.from.1 + other.to.1 == arrow.from.1 + arrow.to.1
    });
    let least_height = if has_words(arrow.to) { 32.0 } else { 24.0 };
    if rows.height >= least_height && arrow.to.1 == arrow.from.1 + 1 && is_alone {
        let x = from.x.midpoint(to.x);
        canvas.old_text(
            "mid halo muted",
            point(x, rows.row_y(arrow.from.1).midpoint(rows.row_y(arrow.to.1))),
            arrow.text,
        );
    } else if rows.height >= 24.0 && is_alone && arrow.is_decision {
        // A decision that is long on its way is named near its end, clear of the coordinator's words.
        canvas.old_text("mid halo muted", from.lerp(to, 0.68), arrow.text);
    }
}

fn draw_step(canvas: &mut SceneCanvas<'_>, step: &CommitStep, lanes: Lanes, rows: Rows) {
    let tone = match step.tone {
        Tone::Statement => "sql",
        Tone::Remark => "muted",
        Tone::Warning => "strong",
        Tone::Fault => "strong is-fault",
    };
    let (x, y, outside) =
        (lanes.lane_x(step.lane), rows.row_y(step.row), lanes.middle - lanes.spread - LOCK_BAR_HALF_WIDTH - 6.0);
    let (anchor, x, room) = match step.lane {
        CommitLane::Left => ("end ", x - LOCK_BAR_HALF_WIDTH - 6.0, outside),
        CommitLane::Middle => ("mid halo ", x, 2.0 * (lanes.spread - LOCK_BAR_HALF_WIDTH) - 6.0),
        CommitLane::Right => ("", x + LOCK_BAR_HALF_WIDTH + 6.0, outside),
    };
    if step.lane == CommitLane::Middle {
        canvas.rect("backdrop", point(x - 3.0, y - 8.0), point(x + 3.0, y + 8.0));
    }
    canvas.old_label(&[anchor, tone].concat(), point(x, y), room, &step.text);
}
