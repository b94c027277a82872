//! Keeps the counts of the room's questions on the desk, and saves them as CSV. The presenter never learns who voted how.

use js_sys::Date;
use labs::votes::{Poll, to_csv};
use leptos::prelude::*;
use viz::dom::events::number_attribute;
use viz::dom::page::{attribute, find_all, find_in_page};

use super::Presenter;
use super::button::DeskButton;
use super::client::{Question, RecordedVotes, RoomState};
use super::notes::text_of;
use super::timer::unix_time_ms;
use crate::components::saving::download;

/// The most askings that are kept, so that the desk stays well below what the server takes.
const RECORDS_MAX: usize = 300;

/// Returns the desk's votes, with the counts of the current question as they stand.
pub(super) fn including_current_question(room: &RoomState) -> Vec<RecordedVotes> {
    let mut votes = room.desk.votes.clone();
    let counts =
        room.desk.said.as_ref().map(|result| &result.counts[..]).or(room.live_counts().map(|(counts, _)| counts));
    let is_recorded = |asked: &Question, counts: &[usize]| {
        room.desk.votes.iter().any(|it| (&it.id, it.round, &it.counts[..]) == (&asked.id, asked.round, counts))
    };
    if let Some((asked, counts)) = room.current_question().zip(counts)
        && counts.iter().any(|&count| count > 0)
        && !is_recorded(asked, counts)
    {
        votes.retain(|earlier| (&earlier.id, earlier.round) != (&asked.id, asked.round));
        let (id, round, again) = (asked.id.clone(), asked.round, asked.again);
        votes.push(RecordedVotes { id, round, again, counts: counts.to_vec(), time: unix_time_ms() });
    }
    votes.split_off(votes.len().saturating_sub(RECORDS_MAX))
}

/// Adds the votes that the server took just before a reveal, but that this window hadn't heard of yet.
/// A restarted server has fewer votes than were revealed, and is ignored.
pub(super) fn count_last_votes(presenter: Presenter) {
    let total = |counts: &[usize]| counts.iter().sum::<usize>();
    let newer = presenter.room.with(|room| {
        let (shown, (counts, _)) = (&room.desk.said.as_ref()?.counts, room.live_counts()?);
        (counts != shown && total(counts) >= total(shown)).then(|| counts.to_vec())
    });
    if let Some(counts) = newer {
        presenter.update_desk(|desk| desk.said.iter_mut().for_each(|result| result.counts.clone_from(&counts)));
    }
}

/// Adds the words, which the notes have.
fn with_words(votes: RecordedVotes) -> Option<Poll> {
    let poll = find_in_page(&format!(".poll[data-ask=\"{}\"]", votes.id))?;
    let choices = find_all(&poll, "[data-choices] li").into_iter().filter_map(|choice| choice.text_content());
    Some(Poll {
        time: Date::new(&((votes.time / 1_000 * 1_000) as f64).into()).to_iso_string().into(),
        lesson: attribute(&poll.closest(".talk").ok()??, "data-title"),
        question: text_of(&poll, "[data-question]")?,
        is_after_discussion: votes.again,
        choices: choices.zip(votes.counts).collect(),
        answer: number_attribute(&poll, "data-answer")? as usize,
    })
}

#[component]
pub(super) fn SaveVotes(presenter: Presenter) -> impl IntoView {
    let has_votes = move || presenter.room.with(|room| !room.desk.votes.is_empty() || room.server.answered > 0);
    let save = move || {
        let polls: Vec<Poll> =
            presenter.room.with(including_current_question).into_iter().filter_map(with_words).collect();
        presenter.status.set(download("votes.csv", "text/csv", &to_csv(&polls)));
    };
    view! { <div class="desk-do"><DeskButton id="votes" when=has_votes on_press=save>"Save the votes as CSV"</DeskButton></div> }
}
