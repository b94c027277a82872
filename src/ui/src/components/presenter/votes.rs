//! Saves the counts of the room's questions as CSV, and clears them. The presenter never learns who voted how.

use js_sys::Date;
use labs::votes::{Poll, to_csv};
use leptos::prelude::*;
use model::words::count_with_noun;

use super::button::DeskButton;
use super::client::{RecordedVotes, Request, Wording};
use super::{Confirmation, Presenter};
use crate::components::saving::download;

/// Adds the votes that the server took just before a reveal, but that this window hadn't heard of yet.
/// A restarted server that has fewer votes than were revealed is about to get the rest, and is ignored.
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

fn to_poll(RecordedVotes { round, wording, counts }: RecordedVotes) -> Poll {
    let Wording { lesson, question, again, choices, answer } = wording;
    Poll {
        time: Date::new(&((round / 1_000 * 1_000) as f64).into()).to_iso_string().into(),
        lesson,
        question,
        is_after_discussion: again,
        choices: choices.into_iter().zip(counts).collect(),
        answer,
    }
}

#[component]
pub(super) fn KeptVotes(presenter: Presenter) -> impl IntoView {
    let poll_count = Memo::new(move |_| presenter.room.read().votes.polls.len() as u64);
    let is_confirming = move || presenter.confirming.get() == Some(Confirmation::ClearVotes);
    let save = move || {
        let polls: Vec<Poll> = presenter.room.get().votes.polls.into_iter().map(to_poll).collect();
        presenter.status.set(download("votes.csv", "text/csv", &to_csv(&polls)));
    };
    let clear = move || {
        if presenter.confirm_on_second_press(Confirmation::ClearVotes) {
            drop(presenter.send_request(&Request::ClearVotes));
            presenter.status.set("The votes are cleared.".to_owned());
        }
    };
    view! {
        <div class="desk-votes" hidden=move || poll_count.get() == 0>
            <p data-kept>{move || format!("This window has the votes of {}.", count_with_noun(poll_count.get(), "poll"))}</p>
            <div class="desk-do">
                <DeskButton id="votes" on_press=save>"Save the votes as CSV"</DeskButton>
                <DeskButton id="clear-votes" on_press=clear>
                    {move || if is_confirming() { "Yes, delete all votes" } else { "Clear the votes" }}
                </DeskButton>
            </div>
        </div>
    }
}
