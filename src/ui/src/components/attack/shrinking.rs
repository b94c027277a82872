//! A failure as it shrinks: a row of faults for each of a few versions.

use attacks::progress::{Progress, assign_fault_columns, count_faults};
use attacks::{FaultGroup, Mark};
use leptos::prelude::*;
use model::words::count_with_noun;

/// A few faults stay close together.
const COLUMNS_MIN: usize = 14;

const fn fault_icon_name(group: FaultGroup) -> &'static str {
    match group {
        FaultGroup::Crashes => "crash",
        FaultGroup::Cuts => "cut",
        FaultGroup::Pauses => "pause",
        FaultGroup::Messages => "message",
        FaultGroup::Clocks => "dials",
        FaultGroup::Commands => "keys",
        FaultGroup::Disks => "warn",
    }
}

/// The mark of a kind of fault.
#[component]
pub(crate) fn MarkIcon(group: FaultGroup) -> impl IntoView {
    view! { <crate::components::widgets::Icon name=fault_icon_name(group)/> }
}

/// The rows, with the faults in the order of time. Each opens its run, and `open` gets its code and its label.
#[component]
pub(crate) fn ShrinkRows(
    progress: RwSignal<Progress>,
    open: impl Fn(String, &str) + Copy + Send + 'static,
) -> impl IntoView {
    let rows = Memo::new(move |_| progress.with(|it| (it.shown_versions(), it.found.is_some())));
    move || {
        let (versions, is_done) = rows.get();
        let first = &versions.first().filter(|_| versions.len() > 1)?.0;
        let (count, mut needed) = (count_faults(first).max(COLUMNS_MIN), Vec::new());
        needed.extend(first.iter().copied().filter(|mark| mark.group.is_some()).enumerate());
        let mut placed = Vec::new();
        for (marks, code) in versions {
            needed = assign_fault_columns(&needed, &marks);
            placed.push((needed.clone(), code));
        }
        let row = |(marks, code): (Vec<(usize, Mark)>, String)| {
            let faults = count_with_noun(marks.len() as u64, "fault");
            let label = faults.clone();
            let drawn = marks.iter().filter_map(|(column, mark)| Some((*column, mark.group?))).map(|(column, group)| {
                let is_needed = is_done && needed.iter().any(|(other, _)| *other == column);
                let (x, width) = (format!("{}%", column as f32 * 100.0 / count as f32), format!("{}%", 92.0 / count as f32));
                view! { <use class:is-needed=is_needed href=format!("#i-{}", fault_icon_name(group)) x=x y="5" width=width height="14"/> }
            });
            view! {
                <li><button type="button" title="Open this run" on:click=move |_| open(code.clone(), &faults)>
                    <span>{label}</span><svg aria-hidden="true">{drawn.collect_view()}</svg>
                </button></li>
            }
        };
        Some(view! {
            <ol class="shrink-rows" class:is-done=is_done aria-label="The failure, replayed with fewer and fewer faults">
                {placed.into_iter().map(row).collect_view()}
            </ol>
        })
    }
}
