//! A row for each step: what happened, the voters that it left with a frame around a majority, and whether writes went on.

use maud::html;
use model::view::Status;
use model::words::say;
use sim::{ProcessId, Span};

use super::NEVER_STARTED_LABEL;
use super::steps::{Change, Step};
use crate::canvas::{Anchor, Point, Rect, TextStyle, point};
use crate::number::Coord;
use crate::scenes::scene_canvas::SceneCanvas;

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
struct Columns<'a> {
    step: f32,
    voters: f32,
    writes: f32,
    right: f32,
    row_height: f32,
    /// The distance between two voters.
    pitch: f32,
    /// The text in each server's disc.
    short_names: &'a [String],
}

/// Draws the latest steps that fit between a corner and the opposite corner of the canvas.
pub(super) fn draw(canvas: &mut SceneCanvas<'_>, steps: &[Step], short_names: &[String], corner: Point) {
    let (width, height) = (canvas.width - corner.x, canvas.height - corner.y - HEADER_HEIGHT - 2.0);
    let row_min =
        short_names.iter().map(|name| canvas.text_width(TextStyle::STRONG, name) + 9.0).fold(ROW_MIN, f32::max);
    let steps = &steps[steps.len().saturating_sub(((height / row_min) as usize).max(1))..];
    let row_height = (height / steps.len().max(ROWS_MIN) as f32).clamp(row_min, ROW_MAX);
    let (voters, writes) = (corner.x + (width * 0.31).max(89.0), canvas.width - (width * 0.31).max(94.0));
    let pitch = ((writes - voters - 14.0) / canvas.view.nodes.len() as f32).min(row_height - 5.0).min(30.0);
    let columns = Columns { step: corner.x + 5.0, voters, writes, right: canvas.width, row_height, pitch, short_names };
    for (x, title) in [(columns.step, "Step"), (voters, "Voters"), (writes, &canvas.say(&say!("[Writes]")))] {
        canvas.fitted_text(TextStyle::FAINT, Anchor::start(point(x, corner.y + 9.0)), canvas.width - x, &[title]);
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

fn draw_row(
    canvas: &mut SceneCanvas<'_>,
    columns: &Columns<'_>,
    step: &Step,
    y: f32,
    verdict: String,
    is_stalled: bool,
) {
    let has_two_lines = columns.row_height >= TWO_LINE_ROW_HEIGHT_MIN;
    draw_step_name(canvas, columns, step, y);
    if step.is_refused {
        let wordings: &[&str] =
            if step.lacks_majority() { &["refused: that needs a majority too", "refused"] } else { &["refused"] };
        return canvas.fitted_text(
            TextStyle::FAULT,
            Anchor::start(point(columns.voters, y)),
            columns.right - columns.voters,
            wordings,
        );
    }
    draw_voters_and_learners(canvas, step, columns.short_names, point(columns.voters, y), columns.pitch);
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
        [say!("needs a new [leader]"), say!("no [leader]")].map(|words| canvas.say(&words))
    } else {
        let (count, majority) = (step.ready_voter_count(), step.majority_size());
        [format!("{count} {ready}, needs {majority}"), format!("has {count}, needs {majority}")]
    };
    let (style, width) =
        (if is_stalled { TextStyle::FAULT } else { TextStyle::STRONG }, columns.right - columns.writes);
    if has_two_lines {
        canvas.fitted_text(style, Anchor::start(point(columns.writes, y - 6.5)), width, &[verdict]);
        canvas.fitted_text(TextStyle::MUTED, Anchor::start(point(columns.writes, y + 6.0)), width, &reasons);
    } else {
        let share = if awaits_election {
            format!("{verdict}: {}", reasons[1])
        } else {
            format!("{verdict}: {} of {} {ready}", step.ready_voter_count(), voters.len())
        };
        canvas.fitted_text(style, Anchor::start(point(columns.writes, y)), width, &[share, verdict]);
    }
}

/// Writes what happened. It uses a server's short name only if the whole one doesn't fit, even in two lines.
fn draw_step_name(canvas: &mut SceneCanvas<'_>, columns: &Columns<'_>, step: &Step, y: f32) {
    let style = if step.is_refused { TextStyle::MUTED.class("struck") } else { TextStyle::STRONG };
    let (mut names, remark) = step_names_and_remark(canvas, step, columns.short_names);
    let (width, has_two_lines) = (columns.voters - columns.step - 3.0, columns.row_height >= TWO_LINE_ROW_HEIGHT_MIN);
    let [upper, middle, lower] = [-6.5, 0.0, 6.0].map(|shift| Anchor::start(point(columns.step, y + shift)));
    let fits = |text: &str| canvas.text_width(style, text) <= width;
    let mut halves = names[0].match_indices(' ').map(|(at, _)| [&names[0][..at], &names[0][at + 1..]]);
    let needs_break = has_two_lines && !fits(&names[0]);
    match (remark, halves.find(|lines| needs_break && lines.iter().all(|line| fits(line)))) {
        (Some(remark), _) if has_two_lines => {
            canvas.fitted_text(style, upper, width, &names);
            canvas.fitted_text(TextStyle::MUTED, lower, width, &[remark]);
        }
        (_, Some([first, second])) => {
            canvas.text(style, upper, first);
            canvas.text(style, lower, second);
        }
        (remark, None) => {
            if let Some(remark) = remark {
                names.insert(0, [&names[0], ", ", &remark].concat());
            }
            canvas.fitted_text(style, middle, width, &names);
        }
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

/// Returns a step's names, longest first, and a remark on it.
fn step_names_and_remark(
    canvas: &SceneCanvas<'_>,
    step: &Step,
    short_names: &[String],
) -> (Vec<String>, Option<String>) {
    let (before, id, after) = match step.change {
        Change::Start => return (vec!["at first".to_owned()], None),
        Change::Reconfigure => return (vec!["change voters".to_owned(), "change".to_owned()], None),
        Change::Cut => match step.cut_off.intersection(step.voters.union(step.learners)).iter().collect::<Vec<_>>()[..]
        {
            [id] => ("", id, " is cut off"),
            _ => return (vec!["network cut".to_owned()], None),
        },
        Change::Learners => return (vec!["learners change".to_owned(), "learners".to_owned()], None),
        Change::Heal if !step.cut_off.intersection(step.voters).is_empty() => {
            return (vec!["one cut healed".to_owned(), "cut healed".to_owned()], None);
        }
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
    let names = [&canvas.process_name(id), &short_names[id.index()]].map(|name| [before, name, after].concat());
    let is_absent = !step.running.contains(id) && canvas.facts.snapshot.was_never_up(id, step.at);
    let remark = match step.change {
        _ if step.is_refused => None,
        _ if step.behind.is_some() => Some("must catch up".to_owned()),
        Change::AddLearner(_) => Some("as learner".to_owned()),
        Change::AddVoter(_) if is_absent => Some(canvas.facts.voice().word(NEVER_STARTED_LABEL)),
        _ => None,
    };
    (names.into(), remark)
}

/// Draws the deciding voters, ready ones first, then any other voters, and then the learners.
pub(super) fn draw_voters_and_learners(
    canvas: &mut SceneCanvas<'_>,
    step: &Step,
    short_names: &[String],
    Point { x: left, y }: Point,
    pitch: f32,
) {
    let (deciding, _) = step.deciding_list();
    let (mut seats, mut down): (Vec<_>, Vec<_>) = deciding.iter().partition(|id| step.is_server_ready(*id));
    down.sort_by_key(|id| step.behind != Some(*id));
    seats.extend(
        down.into_iter().chain(step.voters.iter().filter(|id| !deciding.contains(*id))).chain(step.learners.iter()),
    );
    let majority = usize::from(step.majority_size());
    let frame = if step.lacks_majority() { "harm" } else { "hollow t0" };
    if !step.voters.is_empty() {
        canvas.add_markup(html! {
            rect class=(frame) x=(Coord(left)) y=(Coord(y - pitch / 2.0 - 1.0))
                width=(Coord(pitch * majority as f32 + 2.0)) height=(Coord(pitch + 2.0)) rx=(Coord(pitch / 2.0 + 1.0)) {}
        });
        canvas.add_to_key(html! { rect.hollow.t0 x="-10" y="-6" width="20" height="12" rx="6" {} }, "a majority");
    }
    for (nth, id) in seats.into_iter().enumerate() {
        let x = left
            + 1.0
            + pitch * (nth as f32 + 0.5)
            + if !step.voters.contains(id) {
                9.0
            } else if nth < majority {
                0.0
            } else {
                3.0
            };
        draw_member(canvas, step, id, &short_names[id.index()], point(x, y), pitch / 2.0 - 1.5);
    }
}

fn draw_member(canvas: &mut SceneCanvas<'_>, step: &Step, id: ProcessId, name: &str, at: Point, radius: f32) {
    let (shape, style, meaning) = match (step.voters.contains(id), step.running.contains(id)) {
        (false, _) => ("tinted t3", TextStyle::STRONG, "learner: no vote"),
        (true, true) if step.cut_off.contains(id) => ("hollow is-fault", TextStyle::FAULT, "cut off"),
        (true, true) if step.behind == Some(id) => ("hollow t3", TextStyle::STRONG, "catching up"),
        (true, true) => ("solid t3", TextStyle::STRONG.class("on-solid t3"), "voter, up"),
        (true, false) => ("hollow absent is-fault", TextStyle::FAULT, "voter, down"),
    };
    canvas.dot(shape, at, radius);
    canvas.add_to_key(html! { circle class=(shape) r="7" {} }, meaning);
    canvas.reserve(Rect::around(at, radius, radius));
    if radius >= 4.5 {
        let name = if canvas.text_width(style, name) <= 2.0 * radius {
            name.to_owned()
        } else {
            canvas.metrics.abbreviate(style, 2.0 * radius, &canvas.process_name(id), &canvas.view.nodes)
        };
        canvas.text(style, Anchor::middle(at), &name);
    }
}
