//! Every action as a form, for readers who use neither a pointer nor the picture.

use leptos::ev::SubmitEvent;
use leptos::prelude::*;
use pictures::sides::assign_clients_to_sides;
use pictures::snapshot::Selection;
use pictures::words;
use sim::{ProcessId, Time};
use viz::figure::command::{CoreCommand, ServerAction, ToolCommand};
use viz::lab::state::LabState;

use crate::components::context::use_lab;
use crate::components::widgets::{markup_view, target_value};

#[component]
pub(super) fn ActionForms() -> impl IntoView {
    let lab = use_lab();
    let scenario = lab.with_untracked(|state| state.lab().scenario.clone());
    let servers = scenario.nodes;
    let clients: Vec<String> = scenario.clients.into_iter().map(|client| client.name).collect();
    let (server, client) = (RwSignal::new(ProcessId(0)), RwSignal::new(ProcessId(servers.len() as u8)));
    let server_actions = [
        (ServerAction::Crash, "crash", "Crash"),
        (ServerAction::Restart, "restart", "Restart"),
        (ServerAction::Pause, "pause", "Pause"),
        (ServerAction::Resume, "resume", "Resume"),
        (ServerAction::Isolate, "isolate", "Isolate"),
    ];
    let server_buttons = server_actions.into_iter().map(move |(action, id, label)| {
        let act = move |_| _ = lab.act(action.to_sim_action(server.get()));
        view! { <button class="btn" type="button" data-act=id on:click=act>{label}</button> }
    });
    let request = move |command: ToolCommand| {
        lab.update(|state| state.select(Selection::Process(client.get())));
        lab.send(command);
    };
    view! {
        <div class="acts needs-script" role="group" aria-label="Acts" data-component>
            {(servers.len() > 1).then(|| view! { <PartitionForm servers=servers.clone()/> })}
            <form><b>"Machine"</b><ProcessSelect label="Which machine " names=servers.clone() chosen=server/>{server_buttons.collect_view()}</form>
            {(!clients.is_empty()).then(|| view! {
                <form>
                    <b>"Client"</b><ProcessSelect label="Which client " names=clients chosen=client/>
                    <button class="btn" type="button" data-act="write" on:click=move |_| request(ToolCommand::Write)>"Write"</button>
                    <button class="btn" type="button" data-act="read" on:click=move |_| request(ToolCommand::Read)>"Read"</button>
                </form>
            })}
            <SeekForm until=scenario.until/>
        </div>
    }
}

/// A list of processes, whose ids count up from the one that is `chosen` at first.
#[component]
fn ProcessSelect(label: &'static str, names: Vec<String>, chosen: RwSignal<ProcessId>) -> impl IntoView {
    let options = (usize::from(chosen.get_untracked().0)..)
        .zip(names)
        .map(|(id, name)| view! { <option value=id>{name}</option> });
    let choose = move |event| chosen.set(ProcessId(target_value(&event).parse().unwrap_or_default()));
    view! { <label><span class="vh">{label}</span><select name="node" on:change=choose>{options.collect_view()}</select></label> }
}

#[component]
fn PartitionForm(servers: Vec<String>) -> impl IntoView {
    let (lab, is_cut_off) = (use_lab(), RwSignal::new(vec![false; servers.len()]));
    let cut = move |event: SubmitEvent| {
        event.prevent_default();
        let mut sides = [Vec::new(), Vec::new()];
        for (id, is_cut_off) in (0..=u8::MAX).zip(is_cut_off.get()) {
            sides[usize::from(is_cut_off)].push(ProcessId(id));
        }
        if sides.iter().any(Vec::is_empty) {
            return lab.update(|state| {
                state.feedback.notice.set("Choose some of the nodes, not none and not all.".to_owned());
            });
        }
        let with_clients =
            |state: &LabState| assign_clients_to_sides(&state.snapshot.get().view, state.sizes.viewport.get(), &sides);
        lab.send(CoreCommand::Partition(lab.with_untracked(with_clients)));
    };
    let boxes = servers.into_iter().enumerate().map(|(id, name)| {
        let toggle = move |event| is_cut_off.write()[id] = event_target_checked(&event);
        view! { <label class="check"><input type="checkbox" name="off" value=id on:change=toggle/>{markup_view(words::render_process_name(&name))}</label> }
    });
    view! {
        <form on:submit=cut>
            <fieldset><legend><b>"Network"</b>" Cut these machines off from the others:"</legend>{boxes.collect_view()}</fieldset>
            <button class="btn" type="submit" data-do="send">"Cut"</button>
            <button class="btn" type="button" data-act="heal" on:click=move |_| lab.send(CoreCommand::HealAll)>"Heal everything"</button>
        </form>
    }
}

#[component]
fn SeekForm(until: Time) -> impl IntoView {
    let (lab, typed) = (use_lab(), RwSignal::new(String::new()));
    let seek = move |event: SubmitEvent| {
        event.prevent_default();
        if let Ok(ms) = typed.get().parse::<u32>() {
            lab.update(|state| state.pause_at(Time(u64::from(ms) * 1_000)));
        }
    };
    view! {
        <form data-send="go-to" on:submit=seek>
            <b>"Time"</b>
            <label>
                "Moment, in ms "
                <input type="number" name="ms" min="0" max=until.0 / 1_000 step="1" required inputmode="numeric"
                    on:input=move |event| typed.set(target_value(&event))/>
            </label>
            <button class="btn" type="submit" data-do="send">"Go there"</button>
        </form>
    }
}
