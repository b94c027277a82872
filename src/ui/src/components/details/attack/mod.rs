//! *Attack it*: random faults against a lab's promises, and the smallest run that breaks one.

mod options;
mod session;

use attacks::progress::{Progress, count_faults};
use attacks::{Counterexample, DeclaredPromise, FaultGroup, Outcome};
use check::history::Level;
use check::hunt::checker::history_promise;
use labs::toml_writer::{LabHeader, to_lab_toml};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::view::InvariantView;
use model::words::count_with_noun;
use sim::Time;
use viz::dom::page::{focus, matches_media};
use viz::dom::sight;
use viz::figure::command::DetailsCommand;
use viz::lab::state::LabState;
use viz::live::chunks::share_link_or_url;

use self::options::PlanOptions;
use self::session::Session;
use super::DetailsState;
use crate::components::attack::{ShrinkRows, Tiles};
use crate::components::context::use_lab;
use crate::components::saving::{copy_to_clipboard, download};
use crate::components::widgets::narration_view;

/// The most actions of a counterexample that are listed without being asked for.
const ACTIONS_SHOWN: usize = 8;

#[component]
pub(super) fn AttackSheet() -> impl IntoView {
    let lab = use_lab();
    let session = lab.with_untracked(Session::of);
    let progress = session.progress;
    let request =
        lab.with_untracked(|state| state.extensions.get_or_default::<DetailsState>().requested_attack.clone());
    Effect::new(move || {
        request.track();
        if let Some(preset) = request.try_update_untracked(Option::take).flatten() {
            untrack(|| session.start_requested_attack(lab, &preset));
        }
    });
    let found = Memo::new(move |_| progress.read().found.clone());
    Effect::new(move || {
        if let Some(found) = found.get().filter(|found| session.opened_failure.get_value() != Some(found.run_number)) {
            session.opened_failure.set_value(Some(found.run_number));
            untrack(|| session.open_encoded_run(lab, &found.code, format!("Run {}, shrunk", found.run_number)));
            // The explanation may have appeared behind the verdict, which stays in sight.
            if let Some(panel) = lab.handle().find(".closer").filter(|_| matches_media("(min-width: 61.01rem)")) {
                request_animation_frame(move || panel.set_scroll_top(panel.scroll_height()));
            }
        }
    });
    let open_version = move |code: String, faults: &str| {
        let number = progress.read_untracked().runs.len();
        session.open_encoded_run(lab, &code, format!("Run {number}, with {faults}"));
    };
    let can_check_linearizability = lab.with_untracked(|state| {
        let scenario = &state.lab().scenario;
        let promised = DeclaredPromise::decode(&state.lesson_text.attack).and_then(|it| it.promise.consistency);
        scenario.protocol.is_plain_store() && !scenario.clients.is_empty() && promised != Some(Level::Linearizable)
    });
    let is_own_run = move || {
        session
            .target
            .read()
            .as_ref()
            .zip(progress.read().runs.last())
            .is_some_and(|(target, last)| target.is_original_run(last))
    };
    let is_unshrunk = move || is_own_run() && progress.read().smaller.len() <= 1;
    let has_only_invariants = move || session.promise.read().as_ref().is_some_and(|it| !it.promise.has_checks());
    let verdict = Memo::new(move |_| match verdict_badge_and_text(&progress.read(), is_own_run()) {
        _ if session.is_outdated(lab) => (None, "You’ve changed the lab since this attack.".to_owned()),
        (None, sentence)
            if progress.read().has_survived()
                && can_check_linearizability
                && has_only_invariants()
                && !session.options.read().checks_linearizability =>
        {
            (None, sentence + " Linearizability wasn’t checked.")
        }
        verdict => verdict,
    });
    let survived = move || count_with_noun(progress.read().outcome_count(&Outcome::Survived), "run");
    let faults =
        move || count_with_noun(FaultGroup::ALL.into_iter().map(|group| session.added_faults(group)).sum(), "fault");
    view! {
        <div class="attack" class:is-outdated=move || session.is_outdated(lab) data-running=move || progress.read().is_running>
            <PlanOptions session can_check_linearizability/>
            <Tiles progress first=1 columns=25 open=move |number| session.open_run(lab, number)/>
            <p class="attack-counts"><span>{survived}" survived"</span>
                <b>{move || session.shown_run.get().map(|name| format!("In the lab: {}", name.to_lowercase()))}</b>
                <span>{faults}" injected"</span></p>
            <ShrinkRows progress open=open_version/>
            {move || found.get().map(|found| view! { <Explanation found is_unshrunk=untrack(is_unshrunk)/> })}
            <Invariants session/>
            <CommandLine session/>
            <div class="attack-foot">
                <div role="status">
                    <p class="attack-verdict">
                        {move || verdict.get().0.map(|badge| view! { <b class="verdict-badge">{badge}</b>" " })}{move || verdict.get().1}
                    </p>
                    <Checked session/>
                </div>
                <Buttons session/>
            </div>
        </div>
    }
}

/// Returns the verdict's red badge, if it has one, and its sentence.
fn verdict_badge_and_text(progress: &Progress, is_own_run: bool) -> (Option<String>, String) {
    let (checked_count, broken) = (progress.runs.len(), progress.outcome_count(&Outcome::Broken));
    let badge = Some(format!("Broken in run {checked_count}"));
    if let Some(why) = &progress.failure {
        return (None, format!("The attack can’t go on: {why}."));
    }
    if let Some(last) = progress.runs.last().filter(|_| !progress.smaller.is_empty()) {
        let had = count_faults(&last.marks);
        let sentence = match progress.found.as_ref().map(|found| count_faults(&found.marks)) {
            None if progress.is_running => "Shrinking it…".to_owned(),
            None => "Stopped before it was shrunk.".to_owned(),
            Some(_) if is_own_run => "The run breaks it as it stands, with no faults added.".to_owned(),
            Some(0) if had == 0 => "It takes no fault: the lab’s settings and requests are enough.".to_owned(),
            Some(0) => "It needs none of them: the lab’s settings and requests are enough.".to_owned(),
            Some(needed) if needed >= had => format!("It takes {}.", count_with_noun(needed, "fault")),
            Some(1) => format!("It had {had} faults, but one is enough."),
            Some(needed) => format!("It had {had} faults, but {needed} are enough."),
        };
        return (badge, sentence);
    }
    let sentence = match (progress.is_running, broken) {
        (true, 0) => "Nothing has broken so far. Each tile is one run, with its own faults.".to_owned(),
        (true, _) => "Looking for another failure.".to_owned(),
        (false, 0) if progress.has_survived() => {
            format!("Survived {}. That’s evidence, not proof.", count_with_noun(checked_count, "run"))
        }
        (false, 0) if checked_count < progress.total as usize => {
            format!("Stopped after {}. None broke.", count_with_noun(checked_count, "run"))
        }
        (false, 0) => "No run broke.".to_owned(),
        (false, _) => format!("Broken in {broken} of {}.", count_with_noun(checked_count, "run")),
    };
    let undecided = progress.undecided_note().filter(|_| !progress.is_running);
    (None, [sentence].into_iter().chain(undecided).collect::<Vec<_>>().join(" "))
}

/// The promise that broke, and what it took. The lab's own run needs no list, and its settings can cause faults too.
#[component]
fn Explanation(found: Counterexample, is_unshrunk: bool) -> impl IntoView {
    use_lab().with_untracked(|state| {
        let actions =
            found.actions.iter().map(|action| view! { <li>{narration_view(state, action)}"."</li> }).collect_view();
        let name = promise_name(state, &found.promise);
        let invariant = found.invariant.as_deref().map(|it| state.in_lesson_terms(it, &[])).filter(|it| *it != name);
        let in_lab = invariant.map(|it| format!(" The lab shows this as a violation of “{it}”."));
        view! {
            <div class="attack-found">
                <p><b>{format!("Broken promise, “{name}”: ")}</b>{narration_view(state, &found.description)}"."{in_lab}</p>
                <details open={found.actions.len() <= ACTIONS_SHOWN} hidden={is_unshrunk || found.actions.is_empty()}>
                    <summary>{format!("What it takes: {}", count_with_noun(found.actions.len(), "action"))}</summary>
                    <ol>{actions}</ol>
                </details>
            </div>
        }
    })
}

#[component]
fn Buttons(session: Session) -> impl IntoView {
    let (lab, progress, note) = (use_lab(), session.progress, RwSignal::new(""));
    let is_running = move || progress.read().is_running;
    let has_runs_left = move || progress.with(|it| it.runs.len() < it.total as usize) && !session.is_outdated(lab);
    let is_showing = move || session.shown_run.read().is_some();
    // One button for all three, so that it keeps the focus.
    let label = move || match (is_running(), has_runs_left()) {
        (true, _) => "Stop",
        (false, true) => "Keep hunting",
        (false, false) => "Attack again",
    };
    let press = move |_| match (untrack(is_running), untrack(has_runs_left)) {
        (true, _) => session.stop(),
        (false, true) => session.resume(),
        (false, false) => session.start(lab),
    };
    let restore = move |_| {
        session.restore_own_run(lab);
        lab.handle().find("[data-attack-go]").inspect(focus);
    };
    let see_in_lab = move |_| {
        let handle = lab.handle();
        // Otherwise the focus would go back to *Attack it*, and take the page with it.
        handle.restore_focus(None);
        lab.send(DetailsCommand::Close);
        sight::show_result(&handle.figure);
    };
    let copy_link = move |_| {
        let copied = copy_to_clipboard(lab.with_untracked(share_link_or_url), None);
        spawn_local(
            async move { _ = note.try_set(if copied.await { "Copied." } else { "Copy it from Share instead." }) },
        );
    };
    view! {
        <div class="attack-buttons">
            <button class="btn is-main attack-see" type="button" hidden=move || !is_showing() on:click=see_in_lab>"See it in the lab"</button>
            <button class="btn" type="button" data-attack-go on:click=press>{label}</button>
            <button class="btn attack-link" type="button" hidden=move || !is_showing() on:click=copy_link>"Copy link to this run"</button>
            <button class="btn" type="button" hidden=move || !is_showing() on:click=restore>"Back to your run"</button>
            <span role="status">{note}</span>
        </div>
    }
}

/// Returns a promise's name in the story's words. A lab's own promise is already in them.
fn promise_name(state: &LabState, name: &str) -> String {
    let is_own = DeclaredPromise::decode(&state.lesson_text.attack).is_some_and(|it| it.promise.text == name);
    if is_own { name.replace('\'', "’") } else { state.in_lesson_terms(name, &[]) }
}

/// The promises that the verdict is about: the broken one, or else all that are checked.
#[component]
fn Checked(session: Session) -> impl IntoView {
    let lab = use_lab();
    let list = move |names: Vec<String>| {
        lab.with_untracked(|state| names.iter().map(|name| promise_name(state, name)).collect::<Vec<_>>().join("; "))
    };
    let broken = Memo::new(move |_| session.progress.read().found.as_ref().map(|found| found.promise.clone()));
    move || {
        let mut promise = session.promise.get()?;
        promise
            .checked
            .extend(session.options.read().checks_linearizability.then(|| history_promise(Level::Linearizable)));
        let (checked, waived) = broken.get().map_or((promise.checked, promise.waived), |name| (vec![name], Vec::new()));
        let checked = (!checked.is_empty()).then(|| view! { "Checked: "<b>{list(checked)}"."</b> });
        let waived = (!waived.is_empty()).then(|| format!(" Not promised with these settings: {}.", list(waived)));
        Some(view! { <p class="attack-checked">{checked}{waived}</p> })
    }
}

/// The meaning of each invariant that counts.
#[component]
fn Invariants(session: Session) -> impl IntoView {
    let lab = use_lab();
    move || {
        let counted = session.promise.get().map(|it| it.invariants).filter(|all| !all.is_empty())?;
        Some(lab.with_untracked(|state| {
            let item = |it: &InvariantView| view! { <li><b>{state.in_lesson_terms(it.name, &[])}": "</b>{it.description}"."</li> };
            let items = state.snapshot.get().view.invariants.iter().filter(|it| counted.contains(&it.name)).map(item).collect_view();
            view! { <details class="attack-promises"><summary>"The invariants in detail"</summary><ul>{items}</ul></details> }
        }))
    }
}

/// The same attack for `cutset hunt`.
#[component]
fn CommandLine(session: Session) -> impl IntoView {
    let (lab, note) = (use_lab(), RwSignal::new(String::new()));
    let file = move || lab.with_untracked(|state| format!("{}.toml", state.lab().id));
    let command = move || format!("cutset hunt {} {}", file(), session.options.read().hunt_flags());
    let save = move |_| {
        let Some(target) = session.target.get_untracked() else { return };
        let text = lab.with_untracked(|state| {
            let (lab, remark) = (state.lab(), untrack(command));
            let heading = LabHeader {
                id: &lab.id,
                title: &lab.title,
                caption: &state.caption(),
                poster: Time::ZERO,
                comment: &remark,
            };
            to_lab_toml(&target.scenario, &heading) + target.declared_promise.as_ref().map_or("", |it| &it.toml)
        });
        note.set(download(&file(), "application/toml", &text));
    };
    view! {
        <details class="attack-command">
            <summary>"The same runs on the command line"</summary>
            <pre tabindex="0" translate="no">{command}</pre>
            <button class="btn" type="button" on:click=save>"Save " {file}</button>" "<span role="status">{note}</span>
        </details>
    }
}
