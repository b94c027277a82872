//! A failure as it shrinks: a row of faults for each of a few versions.

use labs::attack::{FaultGroup, Mark};
use leptos::prelude::*;

use super::{Progress, count_faults, count_with_noun};

const ROWS_MAX: usize = 6;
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

/// Returns the versions to show: the first, the last, and a few between them with fewer faults each.
fn shown_versions(progress: &Progress) -> Vec<(Vec<Mark>, String)> {
    let mut all = progress.smaller.clone();
    all.dedup_by_key(|(marks, _)| count_faults(marks));
    if let Some(found) = &progress.found {
        all.retain(|(marks, _)| count_faults(marks) > count_faults(&found.marks));
        all.push((found.marks.clone(), found.code.clone()));
    }
    if all.len() <= ROWS_MAX {
        return all;
    }
    (0..ROWS_MAX).map(|row| all[row * (all.len() - 1) / (ROWS_MAX - 1)].clone()).collect()
}

/// Returns the column of each fault of a version: that of the fault in the previous version which it most likely is.
/// Shrinking moves faults, and can turn a partition into a cut.
fn assign_fault_columns(previous: &[(usize, Mark)], version: &[Mark]) -> Vec<(usize, Mark)> {
    let mut free = previous.to_vec();
    let place = |mark: &Mark| {
        let distance = |other: &Mark| (other.group != mark.group, other.at.0.abs_diff(mark.at.0));
        let nearest = (0..free.len()).min_by_key(|nth| distance(&free[*nth].1))?;
        Some((free.remove(nearest).0, *mark))
    };
    version.iter().filter(|mark| mark.group.is_some()).filter_map(place).collect()
}

/// The rows, with the faults in the order of time. Each opens its run, and `open` gets its code and its label.
#[component]
pub(crate) fn ShrinkRows(
    progress: RwSignal<Progress>,
    open: impl Fn(String, &str) + Copy + Send + 'static,
) -> impl IntoView {
    let rows = Memo::new(move |_| progress.with(|it| (shown_versions(it), it.found.is_some())));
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
            let faults = count_with_noun(marks.len(), "fault");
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
