//! An instance's program, with a pointer at its current line and a cross where it crashed or failed.

use maud::html;
use model::view::scene::{Instance, LineState};

use super::scene_canvas::{CROSS_PATH, SceneCanvas};
use crate::canvas::{Anchor, Point, Rect, TextStyle, point};
use crate::node::epoch_class;

/// The distance between two lines.
pub(super) const LINE_HEIGHT: f32 = 17.0;

/// Returns the colour of a version.
pub(super) fn version_hue(version: u8) -> &'static str {
    epoch_class(u64::from(version) + 1)
}

/// Returns the colour and the name of the version that an instance runs, if the run deploys any.
pub(super) fn version_hue_and_name(instance: &Instance) -> (&'static str, &str) {
    instance.versions.last().map_or(("is-plain", ""), |(version, name)| (version_hue(*version), name))
}

/// Returns wordings that place a crash after `done` lines without the help of the lines around it.
fn describe_crash(instance: &Instance, done: usize) -> Vec<String> {
    let (side, index) = done.checked_sub(1).map_or(("before", 0), |last| ("after", last));
    let texts = instance.lines.get(index).into_iter().flat_map(|line| &line.text);
    let wordings =
        ["crashed ", ""].into_iter().flat_map(|verb| texts.clone().map(move |text| format!("{verb}{side} {text}")));
    wordings.chain(["crashed".to_owned()]).collect()
}

/// Returns whether the latest request failed, at the first line that isn't done.
fn has_failed(instance: &Instance) -> bool {
    instance.results.last().is_some_and(|result| result.succeeded == Some(false))
        && (instance.crashed_after.is_none() || instance.has_run_since_crash)
        && instance.lines.iter().all(|line| line.state != LineState::Current)
}

impl SceneCanvas<'_> {
    /// Lists at most `rows` lines from `at` down: those around the current one.
    pub(super) fn draw_program_listing(&mut self, instance: &Instance, at: Point, width: f32, rows: usize) {
        // After a crash, the lines of the interrupted attempt come before those of the next one.
        let lines = &instance.lines;
        let cut_short = instance.crashed_after.map(|count| count.min(lines.len()));
        let before = lines[..cut_short.unwrap_or(0)].iter().map(|line| Some((line, LineState::Done)));
        let after = &lines[cut_short.filter(|_| !instance.has_run_since_crash).unwrap_or(0)..];
        let after = after.iter().map(|line| Some((line, line.state)));
        let all: Vec<_> = before.chain(cut_short.map(|_| None)).chain(after).collect();
        let is_pending = |line: &Option<(_, LineState)>| line.is_some_and(|(_, state)| state != LineState::Done);
        let first = all.iter().position(is_pending).map_or(all.len(), |next| next + 1).saturating_sub(rows.max(1));
        // Once all lines are done, the crash matters more than the last of them.
        let first = cut_short.filter(|_| !all.iter().any(is_pending)).map_or(first, |crash| first.min(crash));
        let failed = all.iter().position(is_pending).filter(|_| has_failed(instance));
        for (nth, line) in (0_u8..).zip(all.into_iter().skip(first).take(rows.max(1))) {
            let y = at.y + LINE_HEIGHT * f32::from(nth);
            let start = Anchor::start(point(at.x + 16.0, y));
            self.reserve(Rect::around(point(at.x + 5.0, y), 5.0, 5.0));
            let Some((line, state)) = line else {
                self.cross(point(at.x + 5.0, y));
                if nth == 0 && (first > 0 || rows < 2) {
                    self.fitted_text(TextStyle::FAULT, start, width - 16.0, &describe_crash(instance, first));
                } else {
                    self.fitted_text(TextStyle::FAULT, start, width - 16.0, &["crashed here", "crashed"]);
                }
                continue;
            };
            if line.is_in_transaction {
                self.rect(
                    "wash",
                    point(at.x - 3.0, y - LINE_HEIGHT / 2.0),
                    point(at.x + width, y + LINE_HEIGHT / 2.0 + 0.5),
                );
                self.explain_cell("wash", "part of the transaction");
            }
            // The code font is wide, and a whole line matters more.
            let fits = line.text.iter().any(|text| self.text_width(TextStyle::CODE, text) <= width - 18.0);
            let (usual, strong) =
                if fits { (TextStyle::CODE, TextStyle::STRONG_CODE) } else { (TextStyle::PLAIN, TextStyle::STRONG) };
            let is_failed = failed == Some(first + usize::from(nth));
            let style = match state {
                LineState::Done => usual.class("muted"),
                LineState::Current => strong,
                LineState::Upcoming if is_failed => usual.class("is-fault"),
                LineState::Upcoming => usual.class("faint"),
            };
            match state {
                LineState::Done => self.symbol("tick", point(at.x + 5.0, y), "M-4 0-1.5 3 4-4"),
                LineState::Current => self.symbol("solid is-plain", point(at.x + 5.0, y), "M-3.5-4.5 4.5 0-3.5 4.5Z"),
                LineState::Upcoming if is_failed => {
                    self.cross(point(at.x + 5.0, y));
                    self.add_to_key(html! { path.cross d=(CROSS_PATH) {} }, "failed or timed out");
                }
                LineState::Upcoming => {}
            }
            self.fitted_text(style, start, width - 18.0, &line.text);
        }
    }
}
