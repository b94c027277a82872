//! The options of `cutset check`, with which a history can be checked again.

use check::history::ModelKind;
use labs::file_reader_report::FileReport;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::worker::CheckOptions;
use super::{Viewer, listed_problems};
use crate::components::widgets::target_value;

/// It is unfolded if an option was `given`, or if the report suggests one.
#[component]
pub(super) fn OptionsForm(viewer: Viewer, report: FileReport, given: CheckOptions) -> impl IntoView {
    let (advice, suggested_initial_value, is_checked, has_transactions) = match report {
        FileReport::PartlyChecked(checked) | FileReport::Checked(checked) => {
            (checked.notes, checked.suggested_initial_value, true, checked.is_transactional)
        }
        FileReport::Unreadable { problems } => (listed_problems(&problems), None, false, false),
        _ => (Vec::new(), None, false, false),
    };
    let is_open = given != CheckOptions::default()
        || ["`--initial", "`--model", "`--pairs"].iter().any(|flag| advice.concat().contains(flag));
    let initial = [given.initial_value.clone()].into_iter().chain(suggested_initial_value);
    let options = RwSignal::new(CheckOptions {
        initial_value: initial.filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n"),
        ..given
    });
    let CheckOptions { initial_value: initial, model, pairs } = options.get_untracked();
    let check_again = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(opened) = viewer.opened.get() {
            viewer.read_file(opened.file, options.get());
        }
    };
    view! {
        <details class="judged-options" data-options prop:open=is_open hidden=!is_open && !is_checked>
            <summary>"Options"</summary>
            <form on:submit=check_again>
                <label>
                    <span>"Initial values "<code>"--initial"</code></span>
                    <textarea name="initial" rows="2" spellcheck="false" autocapitalize="off" placeholder="0, or x=0" prop:value=initial
                        on:input=move |event| options.write().initial_value = target_value(&event)></textarea>
                    <small>"What was there before the first event: a value, or key=value on each line."</small>
                </label>
                <label hidden=has_transactions>
                    <span>"Model "<code>"--model"</code></span>
                    <select name="model" prop:value=model on:change=move |event| options.write().model = target_value(&event)>
                        <option value="">"detect it"</option>
                        {ModelKind::ALL.iter().map(|kind| view! { <option>{kind.name()}</option> }).collect_view()}
                    </select>
                </label>
                <label hidden=has_transactions>
                    <span>"A value [a b] is "<code>"--pairs"</code></span>
                    <select name="pairs" prop:value=pairs on:change=move |event| options.write().pairs = target_value(&event)>
                        <option value="">"detect it"</option>
                        <option value="split">"a key and its value (split)"</option>
                        <option value="whole">"one value (whole)"</option>
                    </select>
                </label>
                <button class="btn">"Check again"</button>
            </form>
        </details>
    }
}
