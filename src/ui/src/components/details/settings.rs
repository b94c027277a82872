//! The run's settings, and its sources of chance. A change replays the run with the same actions, to the same moment.
//!
//! It knows no setting by its meaning: it renders what [`model::dials`] lists.

use leptos::prelude::*;
use model::dials;
use model::settings::{Dial, Setting};
use pictures::words;
use registry::Scenario;
use viz::figure::command::DetailsCommand;
use viz::forms::setting::{default_unit, describe_refused_choices, normalize_typed_value, refused_choices, value_text};
use viz::forms::slider::accepted_stops;
use viz::lab::comparison_targets::ComparisonTarget;
use viz::lab::elections::{awaits_leader, is_leader};
use viz::lab::state::LabState;

use super::compare::compare_with;
use crate::components::context::{LabContext, use_lab};
use crate::components::widgets::{Icon, aria_bool, markup_view, target_value};

#[derive(Clone, Copy)]
struct SettingsForm {
    lab: LabContext,
    /// Changes only with the run, so that playback doesn't overwrite what the reader is typing.
    scenario: Memo<Scenario>,
    /// Why the last change was refused, or empty.
    error: RwSignal<String>,
    /// Introduces a setting's original value.
    original_label: &'static str,
}

impl SettingsForm {
    /// Returns the scenario. After a refused change it notifies too, so that the fields go back to its values.
    fn scenario(self) -> Scenario {
        self.error.track();
        self.scenario.get()
    }

    fn set_setting(self, key: &str, value: &str) {
        self.error.set(self.lab.update(|state| state.set_setting(key, value)).err().unwrap_or_default());
    }

    fn replay_scenario(self, scenario: &Scenario) {
        self.lab.update(|state| state.replay_with(scenario));
        self.error.set(String::new());
    }
}

#[component]
pub(super) fn SettingsSheet() -> impl IntoView {
    let lab = use_lab();
    let (original, is_in_lesson) =
        lab.with_untracked(|state| (state.lab().scenario.clone(), !state.lab().number.is_empty()));
    let form = SettingsForm {
        lab,
        scenario: Memo::new(move |_| lab.with(|state| state.scenario.scenario())),
        error: RwSignal::default(),
        original_label: if is_in_lesson { "In the lesson" } else { "At first" },
    };
    let (originals, original_seed) = (dials::list(&original), original.seed);
    let reset = move |_| form.replay_scenario(&Scenario { script: form.scenario.get().script, ..original.clone() });
    let warning = |text| view! { <p><Icon name="warn"/><span>{text}</span></p> };
    let is_playground = lab.handle().figure.has_attribute("data-opener");
    view! {
        <div class="sheet-acts">
            <p>"A change replays the run from its start, up to the same moment."</p>
            <button class="btn" type="button" data-do="dials-own" on:click=reset>
                {if is_playground { "Reset to the first values" } else { "Reset to the lesson’s values" }}
            </button>
        </div>
        <p class="sheet-said" role="status" data-said>{form.error}</p>
        <div class="dial-list">
            <div class="dial-warnings" role="status">{move || dials::warnings(&form.scenario.get()).into_iter().map(warning).collect_view()}</div>
            {move || setting_groups_view(form, &originals)}
        </div>
        <h3>"Chance"</h3>
        {lab.reactive_view(move |state| election_controls(lab, state))}
        <SeedRow form original_seed/>
    }
}

/// Lists the settings under their headings. Those that every lab has come last.
fn setting_groups_view(form: SettingsForm, originals: &[Setting]) -> AnyView {
    let settings = dials::list(&form.scenario());
    let groups = settings.chunk_by(|one, next| one.heading == next.heading);
    let (common, own): (Vec<_>, Vec<_>) =
        groups.partition(|group| matches!(group[0].heading, "Network" | "Clients" | "Chance"));
    let row = |setting: &Setting| {
        let original = originals.iter().find(|original| original.key == setting.key && original.dial != setting.dial);
        view! { <SettingRow form setting=setting.clone() changed_from=original.map(|original| value_text(&original.dial))/> }
    };
    let group = |group: &[Setting]| {
        view! { <fieldset class="dial-group"><legend>{group[0].heading}</legend>{group.iter().map(row).collect_view()}</fieldset> }
    };
    own.into_iter().chain(common).map(group).collect_view().into_any()
}

#[component]
fn SettingRow(form: SettingsForm, setting: Setting, changed_from: Option<String>) -> impl IntoView {
    let scenario = form.scenario.get_untracked();
    let (stops, refused) = (accepted_stops(&scenario, &setting), refused_choices(&scenario, &setting));
    let why_not = describe_refused_choices(&setting.dial, &refused).map(|why| view! { " "{why} });
    let Setting { key, label, help, dial, .. } = setting;
    let stored_key = StoredValue::new(key.clone());
    let set = move |value: &str| form.set_setting(&stored_key.get_value(), value);
    let field = match dial {
        Dial::Toggle(is_on) => view! {
            <button class="btn dial-switch" class:is-on=is_on type="button" role="switch" aria-label=label.clone() aria-checked=aria_bool(is_on) disabled=!refused.is_empty()
                on:click=move |_| set(aria_bool(!is_on))>{if is_on { "On" } else { "Off" }}</button>
        }
        .into_any(),
        Dial::Choice { selected_index, options } => {
            let buttons = options.into_iter().enumerate().map(|(nth, option)| {
                let (is_on, is_refused) = (nth == selected_index, refused.iter().any(|(value, _)| *value == option));
                view! { <button class="btn" class:is-on=is_on type="button" aria-pressed=aria_bool(is_on) disabled=is_refused on:click=move |_| set(option)>{option.replace('_', " ")}</button> }
            });
            view! { <span class="group" role="group" aria-label=label.clone()>{buttons.collect_view()}</span> }.into_any()
        }
        dial => {
            let (stops, position) = stops.unwrap_or_default();
            let (last, unit) = (stops.len().saturating_sub(1), default_unit(&dial));
            let slide = move |event| {
                let nth = target_value(&event).parse::<usize>().ok();
                if let Some(stop) = nth.and_then(|nth| stops.get(nth)) {
                    set(stop);
                }
            };
            view! {
                <input type="range" max=last prop:value=position.to_string() aria-label=label.clone() aria-valuetext=value_text(&dial) on:change=slide/>
                <input class="dial-field" type="text" autocomplete="off" aria-label=format!("{label}, typed") prop:value=value_text(&dial)
                    on:change=move |event| set(&normalize_typed_value(&target_value(&event), unit))/>
            }
            .into_any()
        }
    };
    let is_changed = changed_from.is_some();
    let original =
        changed_from.map(|value| view! { <b class="dial-own">{format!("{}: {value}.", form.original_label)}</b> });
    view! {
        <div class="dial" class:is-changed=is_changed data-key=key>
            <span class="dial-name">{label}</span>
            <span class="dial-set">{field}</span>
            <span class="dial-help">{help}{why_not}{original}</span>
        </div>
    }
}

#[component]
fn SeedRow(form: SettingsForm, original_seed: u64) -> impl IntoView {
    let seed = move || form.scenario().seed;
    let reseed = move |seed| form.replay_scenario(&Scenario { seed, ..form.scenario.get() });
    let on_change = move |event| match target_value(&event).trim().parse() {
        Ok(seed) => reseed(seed),
        Err(_) => form.error.set("A seed is a whole number.".to_owned()),
    };
    view! {
        <div class="luck-row">
            <button class="btn" type="button" data-do="new-seed" on:click=move |_| reseed(seed().wrapping_add(1))>"New seed"</button>
            <span class="luck-seed">
                <label>
                    "Seed "
                    <input class="dial-field" type="text" inputmode="numeric" autocomplete="off" data-on="seed"
                        prop:value=move || seed().to_string() on:change=on_change/>
                </label>
                <Show when=move || seed() != original_seed>
                    {format!("{}: {original_seed}. ", form.original_label)}
                    <button class="btn" type="button" data-do="own-seed" on:click=move |_| reseed(original_seed)>"Back to it"</button>
                    <button class="btn" type="button" data-do="beside" on:click=move |_| compare_with(form.lab, &ComparisonTarget::Before)>"Compare with the run before"</button>
                </Show>
            </span>
        </div>
    }
}

/// Buttons that decide whose election timer fires first.
fn election_controls(lab: LabContext, state: &LabState) -> Option<AnyView> {
    let snapshot = state.snapshot.get();
    let (server, servers) = (state.selected_process().and_then(|id| snapshot.node(id)), &snapshot.view.nodes);
    let hint = match server {
        Some(server) if is_leader(server) => "It leads already.",
        Some(_) => "Its timer runs out now, so that it asks at once. The others answer by the rules.",
        None => "Select a server first: press its number, or click it.",
    };
    let name = server.map_or_else(
        || "the selected server".into_any(),
        |server| markup_view(words::render_process_name(&server.name)),
    );
    let waiting = servers.iter().filter(|server| awaits_leader(server)).count();
    let allows_faults = state.refusal_of_faults().is_none();
    let can_elect = allows_faults && server.is_some_and(|server| !is_leader(server) && server.election_timer.is_some());
    let can_split = allows_faults && waiting >= 2;
    let view = view! {
        <div class="luck-row">
            <button class="btn" type="button" data-do="elect" disabled=!can_elect on:click=move |_| lab.send(DetailsCommand::ForceElection)><span>"Elect "{name}</span></button>
            <span>{hint}</span>
        </div>
        <div class="luck-row">
            <button class="btn" type="button" data-do="split-vote" disabled=!can_split on:click=move |_| lab.send(DetailsCommand::SplitVote)>"Split the vote"</button>
            <span>{format!("The timers of all who wait for a leader run out at once: {waiting} of {} servers.", servers.len())}</span>
        </div>
    };
    snapshot.view.elects_by_vote.then(|| view.into_any())
}
