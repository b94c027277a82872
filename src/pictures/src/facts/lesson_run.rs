//! Facts about the lesson's own run. Pictures keep to them when the reader changes a setting, so that the two runs can
//! be compared.

use core::cell::OnceCell;

use model::view::Verdict;
use sim::Span;

use super::LabFacts;

/// What servers can lose in a crash although they have acted on it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct UnsyncedState {
    pub entries: bool,
    pub votes: bool,
}

/// Each fact, once it has been asked for.
#[derive(Default)]
struct LessonRun {
    unsynced_state: OnceCell<UnsyncedState>,
    slowest_response: OnceCell<Span>,
}

impl LabFacts<'_> {
    /// Returns what the lesson's settings leave off the disks.
    pub(crate) fn lesson_unsynced_state(&self) -> UnsyncedState {
        *self.memory.get_or_default::<LessonRun>().unsynced_state.get_or_init(|| {
            let run = self.lab.start();
            run.replication(&run.brief_view()).map_or_else(UnsyncedState::default, |logs| UnsyncedState {
                entries: logs.acks_unsynced_entries,
                votes: logs.grants_unsynced_votes,
            })
        })
    }

    /// Returns the longest time that a successful request takes in the lesson's run, up to its last sentence.
    pub(crate) fn lesson_slowest_response(&self) -> Span {
        *self.memory.get_or_default::<LessonRun>().slowest_response.get_or_init(|| {
            let mut run = self.lab.start();
            run.seek(self.lesson_text.sentences.last().map_or_else(|| self.lab.poster, |sentence| sentence.at));
            let overview = run.overview();
            let ops = overview.client_lanes.iter().flat_map(|lane| lane.ops.iter_from(0));
            ops.filter_map(|op| {
                Some(op.completion.as_ref().filter(|end| end.verdict == Verdict::Ok)?.at.since(op.from))
            })
            .fold(Span::ZERO, Span::max)
        })
    }
}
