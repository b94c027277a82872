//! A lesson's challenge in the notes: who has passed with how few faults, and the runs that may be shown to the room.

use leptos::prelude::*;
use leptos::task::spawn_local;
use model::words::pluralize;
use viz::dom::events::number_attribute;
use viz::dom::page::{attribute, find};
use web_sys::Element;

use super::client::{Desk, Pass, ProjectorCommand, Request};
use super::{Confirmation, Presenter};
use crate::components::mounting;
use crate::components::widgets::aria_bool;

/// A challenge, as its element in the notes describes it.
#[derive(Clone)]
struct Challenge {
    /// `LESSON/LAB`.
    id: String,
    page: String,
    counts_faults: bool,
    solution_faults: usize,
    /// The run's names of clients, each with the lesson's.
    client_names: Vec<(String, String)>,
}

impl Challenge {
    /// Returns what a pass did, with the lesson's names for its clients.
    fn describe_pass(&self, pass: &Pass) -> String {
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '-';
        let rename = |piece: &str| {
            let word = piece.trim_end_matches(is_separator);
            let person = self.client_names.iter().find(|(client, _)| client == word).map_or(word, |(_, person)| person);
            [person, &piece[word.len()..]].concat()
        };
        pass.says.split_inclusive(is_separator).map(rename).collect()
    }
}

fn fault_count_text(count: usize) -> String {
    pluralize(count as u64, "fault", "faults")
}

fn passed_attempts(presenter: Presenter, challenge: &str) -> Vec<Pass> {
    presenter.room.read().server.done.iter().filter(|pass| pass.plate == challenge).cloned().collect()
}

pub(super) fn mount(presenter: Presenter, element: &Element, page: String) {
    let challenge = Challenge {
        id: attribute(element, "data-done"),
        page,
        counts_faults: number_attribute(element, "data-budget").is_some_and(|budget| budget > 0),
        solution_faults: number_attribute(element, "data-solved").unwrap_or(0) as usize,
        client_names: serde_json::from_str(&attribute(element, "data-people")).unwrap_or_default(),
    };
    let id = challenge.id.clone();
    let progress = move || {
        let passed = passed_attempts(presenter, &id).len();
        format!("{passed} of {} have passed", presenter.room.read().participant_count().max(passed))
    };
    if let Some(head) = find(element, ".poll-head") {
        mounting::mount(&head, None, || view! { <span role="status">{progress}</span> }).forget();
    }
    mounting::mount(element, None, || view! { <Leaderboard presenter challenge/> }).forget();
}

#[component]
fn Leaderboard(presenter: Presenter, challenge: Challenge) -> impl IntoView {
    let (room, counts_faults, challenge) = (presenter.room, challenge.counts_faults, StoredValue::new(challenge));
    let passes = Memo::new(move |_| passed_attempts(presenter, &challenge.read_value().id));
    // A run's number, and the room in which it has that number.
    let (chosen, error) = (RwSignal::new(None::<(u32, String)>), RwSignal::new(""));
    let chosen_pass = move || {
        let (run, _) = chosen.get().filter(|(_, chosen_in)| *chosen_in == room.read().server.room)?;
        passes.get().into_iter().find(|pass| pass.run == Some(run))
    };
    let cell = move |pass: &Pass| {
        let Some(run) = pass.run else { return view! { <i></i> }.into_any() };
        let choose = move |_| {
            chosen.set(Some((run, room.get().server.room)));
            error.set("");
        };
        let label = format!("{}, {}", pass.name.as_deref().unwrap_or("A run"), fault_count_text(pass.faults));
        let is_chosen = move || aria_bool(chosen_pass().is_some_and(|pass| pass.run == Some(run)));
        view! { <button type="button" value=run aria-label=label aria-pressed=is_chosen on:click=choose></button> }
            .into_any()
    };
    let row = |label: String, cells: Vec<AnyView>| {
        let count = cells.len();
        view! { <li><b>{label}</b><span class="votes-cells">{cells}</span><span class="votes-count">{count}</span></li> }
    };
    let passed = move || {
        let mut passes = passes.get();
        if !counts_faults {
            return vec![row("Passed".to_owned(), passes.iter().map(cell).collect())];
        }
        passes.sort_by_key(|pass| pass.faults);
        passes
            .chunk_by(|one, next| one.faults == next.faults)
            .map(|same| row(fault_count_text(same[0].faults), same.iter().map(cell).collect()))
            .collect()
    };
    let not_yet = move || {
        row(
            "Not yet".to_owned(),
            (passes.read().len()..room.read().participant_count())
                .map(|_| view! { <i class="is-not"></i> }.into_any())
                .collect(),
        )
    };
    let about = move || {
        let (pass, challenge) = (chosen_pass()?, challenge.get_value());
        let author = pass.name.as_ref().map_or_else(|| "No name was given.".to_owned(), |name| format!("By {name}."));
        let solution = counts_faults
            .then(|| format!(" The lesson’s own solution takes {}.", fault_count_text(challenge.solution_faults)));
        Some(view! { {challenge.describe_pass(&pass)}<small>{author}{solution}</small> })
    };
    let show = move |_| {
        let (Some(pass @ Pass { run: Some(run), .. }), challenge) = (chosen_pass(), challenge.get_value()) else {
            return;
        };
        if !presenter.may_end_question(Confirmation::LeaveByOtherControl) {
            return;
        }
        spawn_local(async move {
            let code = presenter.send_request(&Request::FetchRun { run }).await.as_string();
            error.set(match code {
                _ if !room.get().has_screen => "Open the projector’s window first.",
                None => "That run could not be fetched. Its author may have taken it back.",
                Some(code) => {
                    let whose = pass
                        .name
                        .as_ref()
                        .map_or_else(|| "A run from the room".to_owned(), |name| format!("{name}’s run"));
                    let by =
                        if counts_faults { format!("{whose}, with {}", fault_count_text(pass.faults)) } else { whose };
                    let (plate, says) =
                        (challenge.id.split('/').nth(1).unwrap_or_default().to_owned(), challenge.describe_pass(&pass));
                    presenter.command_projector(
                        ProjectorCommand::Show { page: challenge.page, plate, code, by, says },
                        Desk::clear_shown_content,
                    );
                    ""
                }
            });
        });
    };
    view! {
        <ol class="votes is-board">{passed}{not_yet}</ol>
        <p class="poll-key" hidden=move || passes.read().is_empty()>"Solid: a run that its author lets you show; press it. Hollow: passed, not shared. Dotted: not yet."</p>
        <div class="poll-solved" hidden=move || chosen_pass().is_none()>
            <p>{about}</p>
            <button class="btn is-main" type="button" on:click=show>"Show it to the room"</button>
            <p role="status">{error}</p>
        </div>
    }
}
