//! Operations as intervals, on a lane for each process, around a window that can't be ordered.
//!
//! Only what is near the window is drawn, however long the history is; gaps say how much is left out.

use std::collections::{BTreeMap, BTreeSet};

use ::check::history::{End, History, Key, Op, Witness};
use history_formats::report::{asked, deed};
use maud::{Markup, html};

/// The most operations that are drawn of a history in which nothing is wrong, and of a window.
const DRAWN_MAX: usize = 200;
/// How many are drawn before and after each operation of a window.
const NEAR: usize = 3;
/// How many are drawn around its last one.
const AROUND: usize = 12;

/// Widths and heights, in the picture's own units. The names beside it have the same heights.
const STEP: u32 = 64;
const LANE: u32 = 34;
const BAR: u32 = 24;
const TOP: u32 = 12;
/// A place where operations are left out.
const GAP: u32 = 72;
/// About how wide a letter is.
const LETTER: u32 = 7;

/// The operations around a window; the first ones of the history if there is none.
pub(super) fn picture(history: &History, witness: Option<&Witness>) -> Markup {
    let of_key = of_key(history, witness.and_then(|witness| witness.key));
    let core: BTreeSet<u32> = witness.iter().flat_map(|witness| witness.core.iter().copied()).collect();
    let drawn = drawn(&of_key, witness);
    let ops: Vec<&Op> = drawn.iter().map(|&index| &history.ops()[index as usize]).collect();
    let scale = Scale::of(history, &of_key, &drawn);
    let lanes: BTreeMap<u32, u32> =
        ops.iter().map(|op| op.process).collect::<BTreeSet<_>>().into_iter().zip(0..).collect();
    let height = TOP * 2 + LANE * u32::try_from(lanes.len()).unwrap_or(0);
    let last = last(witness);
    let shown = core.intersection(&drawn).map(|&op| &history.ops()[op as usize]);
    let ends = shown.map(|op| (scale.x(op.invoked.place), scale.end_of(op)));
    let window = ends.reduce(|(from, to), (start, end)| (from.min(start), to.max(end)));
    html! {
        div.picture tabindex="0" role="region" aria-label="The operations as intervals" {
            div.names {
                @for &process in lanes.keys() {
                    @let name = &history.processes()[process as usize];
                    div title=(name) { (name) }
                }
            }
            div.drawing {
                @if let Some(op) = last.map(|op| &history.ops()[op as usize]) {
                    @let from = scale.x(op.invoked.place);
                    @let width = scale.end_of(op).saturating_sub(from);
                    div.at style=(format!("inset-inline-start:{from}px;inline-size:{width}px")) {}
                }
                svg width=(scale.width) height=(height) viewBox=(format!("0 0 {} {height}", scale.width)) role="img"
                    aria-label=(format!("{} operations on {} lanes", ops.len(), lanes.len())) {
                    @if let Some((from, to)) = window {
                        rect.window x=(from) y="0" width=(to.saturating_sub(from)) height=(height) {}
                    }
                    @for &lane in lanes.values() {
                        @let y = TOP + lane * LANE + LANE / 2;
                        line.lane x1="0" x2=(scale.width) y1=(y) y2=(y) {}
                    }
                    @for &(x, left_out) in &scale.gaps {
                        g.gap {
                            title { (left_out) " operations are left out here" }
                            rect x=(x) y="0" width=(GAP - STEP / 2) height=(height) {}
                            text x=(x + (GAP - STEP / 2) / 2) y=(height / 2 + 4) { "+" (left_out) }
                        }
                    }
                    @for (&index, op) in drawn.iter().zip(&ops) {
                        (bar(history, op, &scale, lanes[&op.process], core.contains(&index), last == Some(index)))
                    }
                }
            }
        }
    }
}

/// How many operations on its key a picture leaves out.
pub(super) fn left_out(history: &History, witness: Option<&Witness>) -> usize {
    let of_key = of_key(history, witness.and_then(|witness| witness.key));
    of_key.len().saturating_sub(drawn(&of_key, witness).len())
}

/// The operation that a picture opens at.
fn last(witness: Option<&Witness>) -> Option<u32> {
    witness?.last.or(witness?.core.last().copied())
}

fn of_key(history: &History, key: Option<Key>) -> Vec<u32> {
    let all = history.ops().iter().zip(0_u32..);
    all.filter(|(op, _)| key.is_none_or(|key| op.key == key)).map(|(_, index)| index).collect()
}

/// Which operations are drawn: those of the window, the newest ones if it has very many, and those near them.
fn drawn(of_key: &[u32], witness: Option<&Witness>) -> BTreeSet<u32> {
    let (Some(witness), Some(last)) = (witness, last(witness)) else {
        return of_key.iter().copied().take(DRAWN_MAX).collect();
    };
    let mut drawn = BTreeSet::new();
    for &op in witness.core.iter().rev().take(DRAWN_MAX / (2 * NEAR)) {
        let near = if op == last { AROUND } else { NEAR };
        let place = of_key.partition_point(|&other| other < op);
        let to = of_key.len().min(place + near + 1);
        drawn.extend(&of_key[place.saturating_sub(near)..to]);
        // What shows that a weaker model fails may be on several keys.
        drawn.insert(op);
    }
    drawn.insert(last);
    drawn
}

/// Where a moment is drawn: as many steps from the left as there are drawn events before it, and gaps.
struct Scale {
    at: BTreeMap<u32, u32>,
    /// Where operations are left out, and how many.
    gaps: Vec<(u32, usize)>,
    width: u32,
}

impl Scale {
    fn of(history: &History, of_key: &[u32], drawn: &BTreeSet<u32>) -> Self {
        let op = |index: &u32| &history.ops()[*index as usize];
        let places: BTreeSet<u32> =
            drawn.iter().map(op).flat_map(|op| [Some(op.invoked), op.ended]).flatten().map(|at| at.place).collect();
        let missing: Vec<u32> =
            of_key.iter().filter(|index| !drawn.contains(index)).map(|index| op(index).invoked.place).collect();
        let (mut at, mut gaps, mut x, mut passed) = (BTreeMap::new(), Vec::new(), STEP / 4, 0);
        for place in places {
            let before = missing.partition_point(|&other| other < place);
            if before > passed {
                gaps.push((x, before - passed));
                x += GAP;
                passed = before;
            }
            at.insert(place, x);
            x += STEP;
        }
        if missing.len() > passed {
            gaps.push((x, missing.len() - passed));
            x += GAP;
        }
        Self { at, gaps, width: x + STEP / 4 }
    }

    fn x(&self, place: u32) -> u32 {
        self.at.get(&place).copied().unwrap_or(0)
    }

    /// Where an operation ends: one of unknown end does not.
    fn end_of(&self, op: &Op) -> u32 {
        match (op.end, op.ended) {
            (End::Unknown, _) | (_, None) => self.width,
            (_, Some(ended)) => self.x(ended.place),
        }
    }
}

fn bar(history: &History, op: &Op, scale: &Scale, lane: u32, core: bool, last: bool) -> Markup {
    let from = scale.x(op.invoked.place);
    let y = TOP + lane * LANE + (LANE - BAR) / 2;
    let width = scale.end_of(op).saturating_sub(from).max(4) - 2;
    let times = match op.ended {
        Some(ended) => format!("time {} to {}", op.invoked.time, ended.time),
        None => format!("from time {}", op.invoked.time),
    };
    html! {
        g.op.core[core].last[last].open[op.end == End::Unknown].failed[op.end == End::Failed] {
            title { (deed(history, op)) " (line " (op.line) ", " (times) ")" }
            rect x=(from) y=(y) width=(width) height=(BAR) rx="4" {}
            text x=(from + 5) y=(y + 16) { (cut(&asked(history, op), width.saturating_sub(6))) }
        }
    }
}

/// As much of a text as fits.
fn cut(text: &str, width: u32) -> String {
    let letters = (width / LETTER) as usize;
    if text.chars().count() <= letters {
        return text.to_owned();
    }
    let kept: String = text.chars().take(letters.saturating_sub(1)).collect();
    if kept.is_empty() { kept } else { format!("{kept}…") }
}
