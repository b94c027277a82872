//! A row for each step: what happened, the voters that it left with a frame around a majority, and whether writes went on.

use maud::html;
use model::view::Status;
use reactive_graph::prelude::*;
use sim::{ProcessId, Span};

use super::NEVER_STARTED_LABEL;
use super::steps::{Change, Step};
use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::name::abbreviate;
use crate::stage::scenes::scene_canvas::SceneCanvas;

const HEADER_HEIGHT: f32 = 20.0;
const ROW_MIN: f32 = 21.0;
const ROW_MAX: f32 = 56.0;
/// The height from which a row has two lines of text.
const TWO_LINE_ROW_HEIGHT_MIN: f32 = 25.5;
/// The rows that there is room for before any has to shrink.
const ROWS_MIN: usize = 6;
/// A shorter stall, such as that of a leadership transfer, isn't worth a warning.
const NOTICEABLE_STALL_MIN: Span = Span::from_millis(150);

/// The left edges of the columns, and the sizes within a row.
struct Columns {
    step: f32,
    voters: f32,
    writes: f32,
    right: f32,
    row_height: f32,
    /// The distance between two voters.
    pitch: f32,
}

/// Draws the latest steps that fit between a corner and the opposite corner of the canvas.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, steps: &[Step], corner: Point) {
    let (width, height) = (canvas.width - corner.x, canvas.height - corner.y - HEADER_HEIGHT - 2.0);
    let steps = &steps[steps.len().saturating_sub(((height / ROW_MIN) as usize).max(1))..];
    let row_height = (height / steps.len().max(ROWS_MIN) as f32).clamp(ROW_MIN, ROW_MAX);
    let (voters, writes) = (corner.x + width * 0.31, canvas.width - (width * 0.31).max(104.0));
    let pitch = ((writes - voters - 14.0) / canvas.view.nodes.len() as f32).min(row_height - 5.0).min(30.0);
    let columns = Columns { step: corner.x + 5.0, voters, writes, right: canvas.width, row_height, pitch };
    for (x, title) in [(columns.step, "Step"), (voters, "Voters"), (writes, "Writes")] {
        canvas.old_text("faint", point(x, corner.y + 9.0), title);
    }
    let top = |row: usize| corner.y + HEADER_HEIGHT + row_height * row as f32;
    for row in 0..=(height / row_height + 0.01) as usize {
        canvas.line("guide", point(corner.x, top(row)), point(canvas.width, top(row)));
    }
    let current = steps.iter().rposition(|step| !step.is_refused);
    for (row, step) in steps.iter().enumerate() {
        let (verdict, is_stalled) = write_availability_verdict(step);
        if !step.is_refused && (is_stalled || current == Some(row)) {
            let class = if is_stalled { "band" } else { "track" };
            canvas.rect(class, point(corner.x, top(row)), point(canvas.width, top(row + 1)));
        }
        draw_row(canvas, &columns, step, top(row) + row_height / 2.0, verdict, is_stalled);
    }
}

fn draw_row(canvas: &mut SceneCanvas<'_>, columns: &Columns, step: &Step, y: f32, verdict: String, is_stalled: bool) {
    let has_two_lines = columns.row_height >= TWO_LINE_ROW_HEIGHT_MIN;
    let (names, remark) = step_names_and_remark(canvas, step);
    let step_width = columns.voters - columns.step;
    if let Some(remark) = remark.filter(|_| has_two_lines) {
        canvas.old_label("strong", point(columns.step, y - 6.5), step_width, &names[names.len() - 1..]);
        canvas.old_label("muted", point(columns.step, y + 6.0), step_width, &[remark]);
    } else {
        canvas.old_label(
            if step.is_refused { "muted struck" } else { "strong" },
            point(columns.step, y),
            step_width,
            &names,
        );
    }
    if step.is_refused {
        let wordings: &[&str] =
            if step.lacks_majority() { &["refused: that needs a majority too", "refused"] } else { &["refused"] };
        return canvas.old_label("strong is-fault", point(columns.voters, y), columns.right - columns.voters, wordings);
    }
    draw_voters_and_learners(canvas, columns, step, y);
    let is_split = !step.cut_off.intersection(step.voters).is_empty();
    let ready = match step.behind {
        Some(_) => "ready",
        None if is_split => "connected",
        None => "up",
    };
    let (voters, list) = step.deciding_list();
    let ready = [list, " ", ready].concat();
    let ready = ready.trim_start();
    let awaits_election = is_stalled && !step.lacks_majority() && !step.has_leader;
    let reasons = if awaits_election {
        ["needs a new leader".to_owned(), "no leader".to_owned()]
    } else {
        let (count, majority) = (step.ready_voter_count(), step.majority_size());
        [format!("{count} {ready}, needs {majority}"), format!("has {count}, needs {majority}")]
    };
    let (class, width) = (if is_stalled { "strong is-fault" } else { "strong" }, columns.right - columns.writes);
    if has_two_lines {
        canvas.old_label(class, point(columns.writes, y - 6.5), width, &[verdict]);
        canvas.old_label("muted", point(columns.writes, y + 6.0), width, &reasons);
    } else {
        let share = if awaits_election {
            format!("{verdict}: no leader")
        } else {
            format!("{verdict}: {} of {} {ready}", step.ready_voter_count(), voters.len())
        };
        canvas.old_label(class, point(columns.writes, y), width, &[share, verdict]);
    }
}

/// Returns what writes do after a step, and whether that is harm.
fn write_availability_verdict(step: &Step) -> (String, bool) {
    let tenths = (step.stall.0 + 50_000) / 100_000;
    let timed = |verb: &str, preposition: &str| match tenths {
        0 => verb.to_owned(),
        _ => format!("{verb} {preposition} {}.{} s", tenths / 10, tenths % 10),
    };
    match step {
        _ if step.lacks_majority() => (timed("stop", "for"), true),
        Step { is_waiting: true, .. } => (timed("wait", "for"), true),
        _ if step.stall < NOTICEABLE_STALL_MIN => ("go on".to_owned(), false),
        Step { begins_stalled: true, .. } => (timed("back", "after"), false),
        _ => (timed("stop", "for"), true),
    }
}

/// Returns a step's names, longest first, and a remark that can stand under the shortest.
fn step_names_and_remark(canvas: &SceneCanvas<'_>, step: &Step) -> (Vec<String>, Option<String>) {
    let (before, id, after) = match step.change {
        Change::Start => return (vec!["at first".to_owned()], None),
        Change::Reconfigure => return (vec!["change voters".to_owned(), "change".to_owned()], None),
        Change::Cut => match step.cut_off.intersection(step.voters.union(step.learners)).iter().collect::<Vec<_>>()[..]
        {
            [id] => ("", id, " is cut off"),
            _ => return (vec!["network cut".to_owned()], None),
        },
        Change::Learners => return (vec!["learners change".to_owned(), "learners".to_owned()], None),
        Change::Heal => return (vec!["cut healed".to_owned()], None),
        Change::HealLinks => return (vec!["link healed".to_owned()], None),
        Change::AddVoter(id) | Change::AddLearner(id) => ("add ", id, ""),
        Change::Promote(id) => ("promote ", id, ""),
        Change::Remove(id) => ("remove ", id, ""),
        Change::HandOver(id) => ("hand over to ", id, ""),
        Change::Elected(id) => ("", id, " is elected"),
        Change::CatchesUp(id) => ("", id, " caught up"),
        Change::Becomes(id, Status::Down) => ("", id, " crashes"),
        Change::Becomes(id, Status::Paused) => ("", id, " pauses"),
        Change::Becomes(id, Status::Up) => ("", id, " is up"),
    };
    let name = [before, &canvas.process_name(id), after].concat();
    let is_absent = !step.running.contains(id) && canvas.state.snapshot.get_untracked().was_never_up(id, step.at);
    let remark = match step.change {
        _ if step.is_refused => None,
        _ if step.behind.is_some() => Some("must catch up".to_owned()),
        Change::AddLearner(_) => Some("as learner".to_owned()),
        Change::AddVoter(_) if is_absent => Some(canvas.in_lesson_terms(NEVER_STARTED_LABEL)),
        _ => None,
    };
    (remark.iter().map(|remark| [&name, ", ", remark].concat()).chain([name.clone()]).collect(), remark)
}

/// Draws the deciding voters, ready ones first, then any other voters, and then the learners.
fn draw_voters_and_learners(canvas: &mut SceneCanvas<'_>, columns: &Columns, step: &Step, y: f32) {
    let (deciding, _) = step.deciding_list();
    let (mut seats, mut down): (Vec<_>, Vec<_>) = deciding.iter().partition(|id| step.is_server_ready(*id));
    down.sort_by_key(|id| step.behind != Some(*id));
    seats.extend(
        down.into_iter().chain(step.voters.iter().filter(|id| !deciding.contains(*id))).chain(step.learners.iter()),
    );
    let (pitch, majority) = (columns.pitch, usize::from(step.majority_size()));
    let frame = if step.lacks_majority() { "harm" } else { "hollow t0" };
    if !step.voters.is_empty() {
        canvas.add_markup(&html! {
            rect class=(frame) x=(Coord(columns.voters)) y=(Coord(y - pitch / 2.0 - 1.0))
                width=(Coord(pitch * majority as f32 + 2.0)) height=(Coord(pitch + 2.0)) rx=(Coord(pitch / 2.0 + 1.0)) {}
        });
        canvas.add_to_key(html! { rect.hollow.t0 x="-10" y="-6" width="20" height="12" rx="6" {} }, "a majority");
    }
    for (nth, id) in seats.into_iter().enumerate() {
        let x = columns.voters
            + 1.0
            + pitch * (nth as f32 + 0.5)
            + if !step.voters.contains(id) {
                9.0
            } else if nth < majority {
                0.0
            } else {
                3.0
            };
        draw_member(canvas, step, id, point(x, y), pitch / 2.0 - 1.5);
    }
}

fn draw_member(canvas: &mut SceneCanvas<'_>, step: &Step, id: ProcessId, at: Point, radius: f32) {
    let (shape, text, meaning) = match (step.voters.contains(id), step.running.contains(id)) {
        (false, _) => ("tinted t3", "strong", "learner: no vote"),
        (true, true) if step.cut_off.contains(id) => ("hollow is-fault", "strong is-fault", "cut off"),
        (true, true) if step.behind == Some(id) => ("hollow t3", "strong", "catching up"),
        (true, true) => ("solid t3", "on-solid t3", "voter, up"),
        (true, false) => ("hollow absent is-fault", "strong is-fault", "voter, down"),
    };
    canvas.dot(shape, at, radius);
    canvas.add_to_key(html! { circle class=(shape) r="7" {} }, meaning);
    let letters = (2.0 * radius / canvas.old_text_width("", "n")).max(2.0) as usize - 1;
    canvas.old_text(&["mid ", text].concat(), at, &abbreviate(&canvas.process_name(id), letters, &canvas.view.nodes));
}
