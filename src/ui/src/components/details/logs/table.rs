//! The log table: a row for each server, a column for each index. Two spacers stand for the columns out of sight.

use core::ops::RangeInclusive;

use leptos::prelude::*;
use model::view::{LogCell, NodeView, Role};
use pictures::node::epoch_class;
use sim::ProcessId;
use viz::forms::log_window::{rendered_column_range, shown_servers_by_partition};
use viz::lab::state::LabState;

use super::LogTable;
use super::scrolling::COLUMN_PX;
use crate::components::mounting::after_render;

/// The fewest columns, if they fit.
const COLUMNS_MIN: u64 = 8;
/// How many columns' room the names, the commit indexes and a partly visible column take.
const MARGIN_COLUMNS: u64 = 3;

pub(super) fn log_table(logs: LogTable, state: &LabState) -> AnyView {
    let (view, window) = (&state.full_snapshot().view, logs.window.get());
    let fewest = COLUMNS_MIN.min(window.visible_columns.saturating_sub(MARGIN_COLUMNS));
    // One more, for the entry that a leader will send next.
    let last = (view.nodes.iter().map(|server| server.log.last_index).max().unwrap_or(0) + 1).max(fewest);
    let (from, to) = rendered_column_range(&window, last);
    let padding = if last > fewest { window.padding } else { 0 };
    let spacer = |px: u64| view! { <td class="gap">{(px > 0).then(|| view! { <svg width=px height="1" aria-hidden="true"></svg> })}</td> };
    let mut rows = Vec::new();
    for partition in shown_servers_by_partition(view, state.selected_process()) {
        if !rows.is_empty() {
            let cut = view! { <span class="vh">"A cut parts the rows above from those below"</span> };
            rows.push(view! { <tr class="cutrow"><td colspan=to - from + 5>{cut}</td></tr> }.into_any());
        }
        rows.extend(partition.into_iter().map(|server| server_log_row(logs, state, server, from..=to)));
    }
    after_render(move || logs.keep_scrolled_to_end());
    let is_long = last > COLUMNS_MIN;
    view! {
        <table class="logs" class:is-long=is_long data-columns=last>
            <caption class="vh">"Log of each node, by index"</caption>
            <thead>
                <tr>
                    <td class="who"></td>
                    {spacer((from - 1) * COLUMN_PX)}
                    {(from..=to).map(|index| view! { <th scope="col">{index}</th> }).collect_view()}
                    {spacer((last - to) * COLUMN_PX + padding)}
                    <th class="com" scope="col"><span class="vh">"Commit index"</span></th>
                </tr>
            </thead>
            <tbody>{rows}</tbody>
        </table>
    }
    .into_any()
}

pub(super) fn compacted_range_text(server: &NodeView) -> String {
    format!("1 to {} in a snapshot", server.log.first_index - 1)
}

fn server_log_row(logs: LogTable, state: &LabState, server: &NodeView, columns: RangeInclusive<u64>) -> AnyView {
    let (snapshot, log, (from, to)) = (state.full_snapshot(), &server.log, columns.into_inner());
    // The snapshot has only the end of a log.
    let is_older = log.cells.first().is_some_and(|cell| cell.index > from.max(log.first_index));
    let entries = if is_older { state.with_run(|run| run.log_cells(server.id, from, to)) } else { log.cells.clone() };
    let leaders =
        snapshot.view.nodes.iter().filter(|leader| leader.status.is_up_or_paused() && leader.role == Role::Leader);
    let progress: Vec<_> = leaders
        .filter_map(|leader| Some((&leader.name, leader.peer_progress.iter().find(|peer| peer.id == server.id)?)))
        .collect();
    let compacted = log.first_index.saturating_sub(from).min(to + 1 - from);
    let cells = (from + compacted..=to).map(|index| {
        let entry = entries.iter().find(|entry| entry.index == index);
        let pointers = progress.iter().flat_map(|(leader, peer)| {
            [("ptr is-match", peer.match_index, *leader), ("ptr is-next", peer.next_index, *leader)]
        });
        let pointers = pointers.filter(|(_, at, _)| *at == index).map(|(class, _, leader)| {
            view! { <span class=class aria-hidden="true"><IndexMarker/><span class="nd">{leader.clone()}</span></span> }
        });
        let (is_commit_end, is_selected) =
            (log.commit_index == index && entry.is_some(), logs.selected_entry(state) == Some((server.id, index)));
        let entry = entry.cloned().map(|entry| view! { <Entry logs server=server.id entry is_selected/> });
        view! { <td class:is-commit-end=is_commit_end>{entry}{pointers.collect_view()}</td> }
    });
    let spoken = progress.iter().map(|(leader, peer)| {
        format!(". Leader {leader} knows it to match up to {} and sends {} next", peer.match_index, peer.next_index)
    });
    view! {
        <tr>
            <th class="who" scope="row">{server.name.clone()}</th>
            <td class="gap"></td>
            {(compacted > 0).then(|| view! { <td class="kept" colspan=compacted><span>{compacted_range_text(server)}</span></td> })}
            {cells.collect_view()}
            <td class="gap"></td>
            <td class="com"><i>"commit "</i>{log.commit_index}{spoken.map(|text| view! { <span class="vh">{text}</span> }).collect_view()}</td>
        </tr>
    }
    .into_any()
}

#[component]
fn Entry(logs: LogTable, server: ProcessId, entry: LogCell, is_selected: bool) -> impl IntoView {
    let LogCell { index, epoch, label, committed, .. } = entry;
    let (class, status) = if committed { ("is-known", "committed") } else { ("is-held", "held") };
    view! {
        <button class=format!("entry {class} {}", epoch_class(epoch)) type="button" tabindex="-1" data-process=server.0 data-index=index
            aria-pressed=is_selected.then_some("true") aria-label=format!("{epoch} {label}, {status}") on:click=move |_| logs.select_entry(server, index)>
            <b>{epoch}</b>" "<span class="op">{label.to_string()}</span>
        </button>
    }
}

/// The triangle that marks a leader's `matchIndex` or `nextIndex`.
#[component]
pub(super) fn IndexMarker() -> impl IntoView {
    view! { <svg width="9" height="7" viewBox="0 0 9 7"><path d="M.9 6.2 4.5 1 8.1 6.2Z"/></svg> }
}
