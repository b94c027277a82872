//! The controls around the pictures of a run over time: the space-time diagram, and the lanes of the servers.

use leptos::prelude::*;
use model::view::BranchView;
use pictures::number::whole_ms;
use pictures::timeline::runs::branch_letter;
use viz::figure::command::DetailsCommand;
use viz::lab::branches::edit_branches;
use viz::lab::jumps::Landmark;
use viz::lab::state::LabState;
use viz::panels::diagram::draw_diagram;
use viz::panels::lanes::{draw_lanes_overlay, draw_static_lanes};

use crate::components::context::use_lab;
use crate::components::widgets::{Icon, Picture, aria_bool, target_value};

#[component]
pub(super) fn MessagesSheet() -> impl IntoView {
    let lab = use_lab();
    let follows = move || lab.with(|state| state.focus.zoomed_span.get().is_none());
    view! {
        <div class="time-head">
            <p class="time-says">
                "The marked span of the timeline, message by message. Heavy lines are everything that led to the selected event."
            </p>
            <div class="time-zoom">
                <button class="btn" class:is-on=follows type="button" data-do="follow" aria-pressed=move || aria_bool(follows())
                    on:click=move |_| lab.update(LabState::toggle_zoom_follows_playhead)>"Follow"</button>
                <div class="group" role="group" aria-label="Zoom">
                    <IconButton icon="zoom-out" label="Wider span" command=DetailsCommand::ZoomOut attr:data-do="zoom-out"/>
                    <IconButton icon="zoom-in" label="Narrower span" command=DetailsCommand::ZoomIn attr:data-do="zoom-in"/>
                </div>
            </div>
        </div>
        <Picture part="diagram" draw=draw_diagram/>
    }
}

#[component]
fn IconButton(
    icon: &'static str,
    #[prop(into)] label: String,
    command: DetailsCommand,
    #[prop(optional)] quiet: bool,
) -> impl IntoView {
    let lab = use_lab();
    view! {
        <button class="btn is-icon" class:is-quiet=quiet type="button" aria-label=label.clone() title=label.clone() on:click=move |_| lab.send(command)>
            <Icon name=icon/>
        </button>
    }
}

/// The whole run as a lane for each server, with its branches and buttons that jump to notable events.
#[component]
pub(super) fn RunOverview() -> impl IntoView {
    let lab = use_lab();
    let snapshot = lab.with_untracked(|state| state.snapshot.get());
    let landmarks = [
        (Landmark::Election, "Election", snapshot.view.has_leaders),
        (Landmark::Commit, "Commit", snapshot.view.nodes.iter().any(|node| node.keeps_log)),
        (Landmark::Fault, "Fault", true),
        (Landmark::Violation, "Violation", true),
    ];
    let jumps = landmarks.into_iter().filter(|(.., applies)| *applies).map(|(landmark, title, _)| {
        let noun = landmark.landmark_noun();
        view! {
            <span class="jump">
                <IconButton icon="left" label=format!("Previous {noun}") command=DetailsCommand::JumpToPrevious(landmark) quiet=true
                    attr:data-do=format!("previous-{noun}")/>
                <span class="jump-word">{title}</span>
                <IconButton icon="right" label=format!("Next {noun}") command=DetailsCommand::JumpToNext(landmark) quiet=true
                    attr:data-do=format!("next-{noun}")/>
            </span>
        }
    });
    let branches = lab.reactive_view(|state| {
        let snapshot = state.snapshot.get();
        let row = |(index, branch)| view! { <BranchRow index branch is_shown=index == snapshot.branch/> };
        let rows = snapshot.branches.iter().cloned().enumerate().map(row).collect_view();
        (snapshot.branches.len() > 1).then(|| view! { <ul class="runs" aria-label="Runs">{rows}</ul> })
    });
    view! {
        <div class="jumps" role="group" aria-label="Go to what happened">{jumps.collect_view()}</div>
        {branches}
        <div class="time-stack" data-timeline="lanes">
            <Picture part="lanes" draw=draw_static_lanes/>
            <Picture part="over-lanes" draw=draw_lanes_overlay class="time-over"/>
        </div>
    }
}

#[component]
fn BranchRow(index: usize, branch: BranchView, is_shown: bool) -> impl IntoView {
    let (lab, name, is_original) = (use_lab(), branch_letter(index), branch.parent == index);
    let rename = move |event| {
        let typed = Some(target_value(&event).trim().to_owned()).filter(|typed| !typed.is_empty());
        lab.update(|state| edit_branches(state, |run| run.name_branch(index, typed)));
    };
    let delete = move |_| lab.update(|state| edit_branches(state, |run| run.delete_branch(index)));
    let origin = format!("leaves run {} at {} ms", branch_letter(branch.parent), whole_ms(branch.forked_at));
    view! {
        <li>
            <button class="btn" class:is-on=is_shown type="button" data-do="look" data-run=index aria-pressed=aria_bool(is_shown)
                on:click=move |_| lab.send(DetailsCommand::ShowBranch(index))>{format!("Run {name}")}</button>
            <span class="run-from">{if is_original { "as it began".to_owned() } else { origin }}</span>
            <input type="text" maxlength="40" placeholder="Name it" aria-label=format!("Name of run {name}") value=branch.name on:change=rename/>
            <button class="btn is-quiet" type="button" data-do="delete-run" data-run=index disabled=is_shown || is_original
                aria-label=format!("Delete run {name}") on:click=delete>"Delete"</button>
        </li>
    }
}
