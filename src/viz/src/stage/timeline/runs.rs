//! The branch tree: a line for each run, forking from its parent. Runs can be viewed, renamed and deleted.

use maud::{Markup, html};
use model::view::{EventKind, RunOverview};
use reactive_graph::prelude::*;
use sim::{Span, Time};

use super::{Axis, LanesLayout};
use crate::canvas::{Anchor, AnchorMemory, Canvas, Label, PlacedLabel, Rect, TextStyle, point};
use crate::dom::number::Coord;
use crate::lab::snapshot::Snapshot;
use crate::lab::state::{LabState, Selection, branch_letter};

/// The spacing of the lines.
const LINE_SPACING: f32 = 14.0;

/// Draws the tree, if the reader has made more than one run.
pub(super) fn draw_branch_tree(mut canvas: Canvas, snapshot: &Snapshot, axis: Axis, plan: &LanesLayout) -> Markup {
    if snapshot.branches.len() < 2 {
        return html! {};
    }
    for (i, branch) in snapshot.branches.iter().enumerate() {
        let (line, short) = (branch_line(snapshot, i, axis, plan), format!("run {}", branch_letter(i)));
        let text = branch.name.as_ref().map_or_else(|| short.clone(), |name| format!("{short}: {name}"));
        let style = if i == snapshot.branch { TextStyle::PLAIN } else { TextStyle::FAINT }.class("halo");
        let end = Rect::around(point(line.right, line.top), 3.0, 3.0);
        let label = Label::new(style, &[text]).at(Anchor::right_of(end)).at(Anchor::left_of(end));
        canvas.label(label.max_width(end.left.max(canvas.width - end.right) - 6.0).or_truncated().required());
    }
    let labels = canvas.place_labels(&mut AnchorMemory::default());
    html! {
        g.runs-tree aria-hidden="true" { @for (i, label) in labels.iter().enumerate() { (draw_branch_line(snapshot, i, axis, plan, label.as_ref())) } }
    }
}

/// Returns the level part of a branch's line.
fn branch_line(snapshot: &Snapshot, i: usize, axis: Axis, plan: &LanesLayout) -> Rect {
    let (branch, y) = (&snapshot.branches[i], plan.branch_tree_y + LINE_SPACING * i as f32);
    let last = if i == snapshot.branch { snapshot.overview.simulated_until } else { branch.last_event_at };
    let start = if branch.parent == i { axis.left } else { (axis.x(branch.forked_at) + 10.0).min(axis.right) };
    Rect::between(point(start, y), point(axis.x(last).min(axis.right).max(start + 4.0), y))
}

fn draw_branch_line(
    snapshot: &Snapshot,
    i: usize,
    axis: Axis,
    plan: &LanesLayout,
    label: Option<&PlacedLabel>,
) -> Markup {
    let branch = &snapshot.branches[i];
    let Rect { left: start, right: end, top: y, .. } = branch_line(snapshot, i, axis, plan);
    let parent_y = plan.branch_tree_y + LINE_SPACING * branch.parent as f32;
    let (fork, original, other) = (start - 10.0, branch.parent == i, i != snapshot.branch);
    html! {
        g.run-line.is-other[other] data-do="look" data-run=(i) {
            @if !original { path.run d={ "M" (Coord(fork)) " " (Coord(parent_y)) "L" (Coord(start)) " " (Coord(y)) } {} }
            path.run d={ "M" (Coord(start)) " " (Coord(y)) "H" (Coord(end)) } {}
            circle.run-end cx=(Coord(end)) cy=(Coord(y)) r="3" {}
            rect.mark-hit x=(Coord(start)) y=(Coord(y - 7.0)) width=(Coord(end - start + 60.0)) height="14" {}
            @if let Some(label) = label { (label.markup) }
        }
    }
}

/// Renames or deletes a branch, and says why if the run refuses.
pub fn edit_branches(state: &LabState, work: impl FnOnce(&mut registry::Run) -> Result<(), model::Refusal>) {
    if let Err(refusal) = state.with_run(work) {
        state.notice.set(refusal.0);
    }
    state.refresh();
}

/// Switches to another branch at the same time. It deselects any event or message, which belongs to the old one.
pub fn switch_to_branch(state: &LabState, branch: usize) {
    let there = state.with_run(|run| {
        let there = branch < run.branches().len();
        if there {
            run.switch_branch(branch);
        }
        there
    });
    if !there {
        return;
    }
    state.playing.set(false);
    if matches!(state.selection.get_untracked(), Selection::Event(_) | Selection::Message(_)) {
        state.selection.set(Selection::Nothing);
    }
    state.refresh();
    let count = state.snapshot.with_untracked(|s| s.branches.len());
    let name = String::from(branch_letter(branch));
    let description =
        if count > 1 { ["You look at run ", &name, "."].concat() } else { "There is one run so far.".to_owned() };
    state.announcement.set(String::new());
    state.notice.set(description);
}

/// Seeks to where a new branch can start. Only acting in the past starts one, so from the latest time this rewinds to
/// just before the selected event, or else the last outside action.
pub fn seek_to_branch_point(state: &LabState) {
    state.playing.set(false);
    let (now, frontier) = state.with_run(|run| (run.cursor_time(), run.simulated_until()));
    let mut before = String::new();
    if now >= frontier {
        let snapshot = state.snapshot.get_untracked();
        let chosen = match (state.selection.get_untracked(), snapshot.explanation.steps.first()) {
            (Selection::Event(_), Some(step)) if step.event.at > Time::ZERO => Some((step.event.at, &step.event.text)),
            _ => last_action(&snapshot.overview),
        };
        let Some((at, text)) = chosen else {
            state.notice.set("Nothing lies ahead of this moment yet. Go back in time, then act: that begins another run, and this one is kept.".to_owned());
            return;
        };
        before = ["This is just before: ", text, ". "].concat();
        state.seek(at - Span(1));
        state.pan_zoom_to(at);
    }
    let name = String::from(branch_letter(state.with_run(|run| run.current_branch())));
    state.notice.set([&before, "What you do now begins another run. Run ", &name, " is kept."].concat());
}

fn last_action(story: &RunOverview) -> Option<(Time, &String)> {
    let actions = story.marks.iter().rev().filter(|m| m.event.kind != EventKind::Violation && m.event.at > Time::ZERO);
    actions.map(|m| (m.event.at, &m.event.text)).next()
}
