//! A lab that the reader hasn't touched follows the text: it goes to the answer of each question that they scroll past.

use pictures::snapshot::Selection;
use reactive_graph::prelude::*;
use sim::{Span, Time};

use super::state::{Glide, LabState};

/// The real time that a lab takes to get there, in ms. Going there gradually also spreads the work over frames.
const GLIDE_MS: f64 = 700.0;

impl LabState {
    /// Whether the lab shows the lesson's run, paused where the text has left it, with nothing selected or open.
    pub(crate) fn is_untouched(&self) -> bool {
        let now = self.now();
        let is_where_left = now == self.lab().poster
            || self.is_answer_time(now)
            || self.playback.glide.get().is_some_and(|glide| glide.reached == now);
        is_where_left
            && self.is_lesson_run.get()
            && !self.playback.playing.get_untracked()
            && self.focus.selection.get_untracked() == Selection::Nothing
            && self.details.open_sheet.get_untracked().is_none()
            && self.focus.why_event.get_untracked().is_none()
            && self.cut_tools.picked_sides.with_untracked(Option::is_none)
    }

    /// Whether the lab is on its way to a moment of the text.
    pub(crate) fn is_following_text(&self) -> bool {
        self.playback.glide.get().is_some()
    }

    /// Returns the moment that a link or a reload keeps: the one last drawn, or where the text is taking the lab.
    pub(crate) fn linked_time(&self) -> Time {
        let drawn = self.snapshot.with_untracked(|snapshot| snapshot.view.at);
        self.playback.glide.get().filter(|glide| glide.reached == drawn).map_or(drawn, |glide| glide.to)
    }

    /// Takes an untouched lab to a moment: forwards by [`Self::glide`], or back at once, with no trace of the answer.
    pub(crate) fn follow_text(&self, to: Time, now_ms: f64) {
        let (from, is_untouched) = (self.now(), self.is_untouched());
        let glide = (from < to && is_untouched).then_some(Glide { from, to, began_ms: now_ms, reached: from });
        self.playback.glide.set(glide);
        if to < from && is_untouched {
            self.reset_and_seek(to);
        }
    }

    /// Moves the lab one frame further, unless the reader has taken over. Returns whether it has further to go.
    pub(crate) fn glide(&self, now_ms: f64, is_visible: bool) -> bool {
        let Some(glide) = self.playback.glide.get() else { return false };
        if !self.is_untouched() {
            self.playback.glide.set(None);
            return false;
        }
        let share = (now_ms - glide.began_ms) / GLIDE_MS;
        let is_last = share >= 1.0 || !is_visible || self.playback.reduced_motion.get();
        let reached =
            if is_last { glide.to } else { glide.from + Span((glide.to.since(glide.from).0 as f64 * share) as u64) };
        self.playback.glide.set(Some(Glide { reached, ..glide }));
        self.seek(reached);
        if is_last {
            self.playback.glide.set(None);
        }
        !is_last
    }
}
