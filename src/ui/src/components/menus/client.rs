//! A client's menu: the requests that it can send, and its settings that can change during a run.

use leptos::prelude::*;
use model::Op;
use model::op::ReadMode;
use model::settings::LiveSetting;
use pictures::words;
use sim::{Action, ProcessId};
use viz::lab::state::LabState;

use super::entries::{
    ActionOrInputError, Entry, Field, Reason, Row, Select, TARGET_GONE_MESSAGE, owned_select_options,
};
use crate::components::context::use_lab;
use crate::components::widgets::markup_view;

const READ_MODES: [(ReadMode, &str, &str); 4] = [
    (ReadMode::Log, "log", "by the log"),
    (ReadMode::Index, "index", "by read index"),
    (ReadMode::Lease, "lease", "by lease"),
    (ReadMode::Local, "local", "by anyone, maybe stale"),
];

#[component]
pub(super) fn ClientMenu(id: ProcessId) -> impl IntoView {
    let settings = use_lab().with_untracked(|state| state.with_run(|run| run.live_settings()));
    view! {
        <div>{settings.iter().cloned().map(|setting| view! { <SettingRow client=id setting/> }).collect_view()}</div>
        <RequestRows client=Signal::stored(Some(id))/>
    }
}

#[component]
fn SettingRow(client: ProcessId, setting: LiveSetting) -> impl IntoView {
    let LiveSetting { key, label, menu_values } = setting;
    let current =
        use_lab().with_untracked(|state| state.with_run(|run| run.live_setting(client, key))).unwrap_or_default();
    let spoken = |value: &str| match value {
        "true" => "on".to_owned(),
        "false" => "off".to_owned(),
        _ => value.replace('_', " ").replace("ms", " ms"),
    };
    let mut options: Vec<_> = menu_values.split(',').map(|value| (value.to_owned(), spoken(value))).collect();
    if options.iter().all(|(value, _)| *value != current) {
        options.insert(0, (String::new(), spoken(&current)));
    }
    let field = Field::new(&current);
    let set = move || {
        Ok(Action::Request { to: client.into(), op: Op::Put { key: key.to_owned(), value: required_text(field)? } })
    };
    view! {
        <Row attr:data-setting=key>
            <label>{label}" "<Select field name="value" options/></label>
            <Entry id="set" label="Set" submit=true action=set attr:aria-label=format!("Set: {label}")/>
        </Row>
    }
}

fn required_text(field: Field) -> Result<String, &'static str> {
    Some(field.text()).filter(|text| !text.is_empty()).ok_or("Choose another value from the list first.")
}

/// Writes and reads through a client. A server's menu has only the simplest, and names the client.
#[component]
pub(super) fn RequestRows(client: Signal<Option<ProcessId>>, #[prop(optional)] is_for_server: bool) -> impl IntoView {
    let lab = use_lab();
    let supports = move |op: Op| lab.with_untracked(|state| state.with_run(|run| run.supports(&op)));
    let (keys, values) = lab
        .with_untracked(|state| (StoredValue::new(state.suggested_keys()), StoredValue::new(state.suggested_values())));
    let word = |field, name, label, words: Vec<String>| {
        let options = words
            .into_iter()
            .map(|word| (word.clone(), if word.is_empty() { "empty".to_owned() } else { word }))
            .collect();
        view! { <Select field name label options attr:class="is-word"/> }
    };
    // The first value is one that nobody has written, so no key can have it.
    let written_values = move || values.get_value().into_iter().skip(1).chain([String::new()]).collect();
    let [key, value, cas_key, expected, cas_value, read_key, read_mode] = ["?"; 7].map(Field::new);
    let send = move |op| -> ActionOrInputError {
        Ok(Action::Request { to: client.get().ok_or(TARGET_GONE_MESSAGE)?.into(), op })
    };
    let compare_and_set = move || {
        send(Op::Cas {
            key: required_text(cas_key)?,
            expected: required_text(expected).ok(),
            value: required_text(cas_value)?,
        })
    };
    let read = move || match READ_MODES.iter().find(|(_, name, _)| *name == read_mode.text()) {
        Some(&(mode, ..)) => send(Op::Read { key: required_text(read_key)?, mode }),
        None => send(Op::Get { key: required_text(read_key)? }),
    };
    let mut modes = owned_select_options(&[("", "as the lab says")]);
    modes.extend(owned_select_options(&READ_MODES.map(|(_, name, label)| (name, label))));
    let name = move || {
        let names = lab.with(LabState::story_names);
        client
            .get()
            .map_or_else(|| "a client".into_any(), |id| markup_view(words::render_process_name(&names[id.index()])))
    };
    let through = move || is_for_server.then(|| view! { " through "{name}<Reason/> });
    let disabled = Signal::derive(move || client.get().is_none().then_some("No client has a link to it."));
    let (text, has_keys) = (String::new, keys.with_value(|keys| !keys.is_empty()));
    let is_store = has_keys && supports(Op::Get { key: text() });
    let offers = move |op| !is_for_server && has_keys && supports(op);
    view! {
        <Row when=is_store disabled>
            <label class="is-pair">{word(key, "key", "Key", keys.get_value())}" = "{word(value, "value", "Value", values.get_value())}{through()}</label>
            <span>
                <Entry id="put" label="Write" submit=true action=move || send(Op::Put { key: required_text(key)?, value: required_text(value)? })/>
                <Entry id="append" label="Append" when=offers(Op::Append { key: text(), value: text() })
                    action=move || send(Op::Append { key: required_text(key)?, value: required_text(value)? })/>
                <Entry id="delete" label="Delete" when=offers(Op::Delete { key: text() }) action=move || send(Op::Delete { key: required_text(key)? })/>
            </span>
        </Row>
        <Row when=offers(Op::Cas { key: text(), expected: None, value: text() })>
            <label>
                "If "{word(cas_key, "key", "Key", keys.get_value())}" is "{word(expected, "expected", "The value that it must have", written_values())}
                " make it "{word(cas_value, "value", "The new value", values.get_value())}
            </label>
            <Entry id="cas" label="Compare and set" submit=true action=compare_and_set/>
        </Row>
        <Row when=is_store disabled>
            <label>
                {word(read_key, "key", "Key", keys.get_value())}" "
                <Select field=read_mode name="how" label="How the read is served" options=modes attr:hidden=!supports(Op::Read { key: text(), mode: ReadMode::Log })/>
                {through()}
            </label>
            <Entry id="get" label="Read" submit=true action=read/>
        </Row>
    }
}
