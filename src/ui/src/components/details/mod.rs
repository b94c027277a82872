//! *Details and settings*: the tabs and sheets that open beside a lab.
//!
//! `src/ui/README.md` has the steps for adding a sheet.

mod action_forms;
mod attack;
mod compare;
mod cuts;
mod inspector;
mod invariants;
mod keyboard;
mod logs;
mod requests;
mod settings;
mod share;
mod timeline;

use core::cell::{OnceCell, RefCell};

use leptos::attr::custom::custom_attribute;
use leptos::prelude::*;
use pictures::snapshot::compute_details;
use strum::VariantArray;
use viz::dom::page::{document, find, find_in_page, focus, focus_without_scrolling, set_boolean_attribute};
use viz::dom::sight;
use viz::figure::command::DetailsCommand;
use viz::figure::handle::LabHandle;
use viz::lab::comparison_targets::ComparisonTarget;
use viz::lab::sheet::{Sheet, Tab};
use viz::lab::{branches, jumps};
use viz::live::chunks::{self, DetailsChunk};
use viz::live::sheet_playheads;
use viz::panels;
use web_sys::Element;

use super::context::{provide_lab, use_lab};
use super::mounting::{Mounted, after_render, mount};
use super::widgets::{Icon, Picture, aria_bool};

pub(crate) static CHUNK: DetailsChunk = DetailsChunk { run: run_command, attack: request_attack, on_frame };

/// What a lab keeps about its details.
#[derive(Default)]
struct DetailsState {
    views: OnceCell<Vec<Mounted>>,
    previous_focus: RefCell<Option<Element>>,
    /// The preset of an attack that has been asked for, until its sheet takes it.
    requested_attack: ArcRwSignal<Option<String>>,
}

/// Defines `sheet_view`, which returns the view of a sheet. Each view goes into the chunk that [`Sheet::chunk_name`] names.
macro_rules! lazy_sheets {
    ($($chunk:ident { $($sheet:ident => $view:expr,)* })*) => {
        #[allow(non_snake_case, reason = "the split points are named after their sheets")]
        fn sheet_view(sheet: Sheet) -> Option<AnyView> {
            match sheet {
                $($(Sheet::$sheet => {
                    const { assert!(Sheet::$sheet.chunk_name().eq_ignore_ascii_case(stringify!($chunk)), "`Sheet::chunk_name` names another chunk") };
                    #[cfg_attr(split, wasm_split_helpers::wasm_split($chunk))]
                    fn $sheet() -> AnyView {
                        $view.into_any()
                    }
                    registry::chunks::poll_loaded($sheet())
                })*)*
            }
        }
    };
}

lazy_sheets! {
    tab_results {
        Charts => view! { <Picture part="charts" draw=panels::charts::render_charts/> },
        Requests => view! { <requests::RequestsSheet/> },
        Invariants => view! { <invariants::InvariantsSheet/> },
    }
    tab_messages {
        Messages => view! { <timeline::MessagesSheet/> },
    }
    tab_machines {
        Machines => view! { <timeline::RunOverview/> <inspector::Inspector/> },
    }
    tab_logs {
        Logs => view! { <logs::LogsSheet/> },
    }
    tab_settings {
        Settings => view! { <settings::SettingsSheet/> },
        Compare => view! { <compare::CompareSheet/> },
        Keyboard => view! { <keyboard::KeyboardSheet/> },
    }
    tab_text {
        TextView => view! { <action_forms::ActionForms/> },
    }
    tab_attack {
        Attack => view! { <attack::AttackSheet/> },
        Cuts => view! { <cuts::CutsSheet/> },
    }
    tab_export {
        Share => view! { <share::ShareSheet/> },
    }
}

#[component]
fn DetailsPanel() -> impl IntoView {
    let lab = use_lab();
    let mut sheets = Sheet::VARIANTS.to_vec();
    sheets.retain(|sheet| lab.with_untracked(|state| state.offers_sheet(*sheet)));
    let is_listed = |tab: &&Tab| {
        **tab != Tab::Share && !tab.main_sheet().stands_alone() && sheets.iter().any(|sheet| sheet.tab() == **tab)
    };
    let tabs = Tab::VARIANTS
        .iter()
        .filter(is_listed)
        .map(|&tab| view! { <TabButton tab class="tab">{tab.label()}</TabButton> });
    let tabs = tabs.collect_view();
    sheets.retain(|sheet| *sheet != Sheet::TextView);
    let is_in_lesson = find_in_page("body:not(.frame) main.lesson").is_some();
    // The playground has no heading between its title and this one.
    let heading_level = lab.handle().figure.class_list().contains("playground").then_some("2");
    let lone_sheet = move || lab.with(|state| state.details.open_sheet.get().filter(|sheet| sheet.stands_alone()));
    let stands_alone = move || lone_sheet().is_some();
    view! {
        <div class="closer-all" data-component>
            <div class="closer-head">
                <nav class="tabs" aria-label="Details and settings" hidden=stands_alone>{tabs}</nav>
                <p class="closer-title only-narrow" aria-hidden="true" hidden=stands_alone>"Details and settings"</p>
                <h3 class="closer-title" hidden=move || !stands_alone() {..custom_attribute("aria-level", heading_level)}>{move || lone_sheet().map(Sheet::title)}</h3>
                <TabButton tab=Tab::Share class="btn is-quiet is-icon" attr:aria-label="Share" attr:title="Share"><Icon name="share"/></TabButton>
                <button class="btn is-quiet" type="button" data-do="closer" on:click=move |_| lab.send(DetailsCommand::Close)>
                    <Icon name="crash"/> {move || if stands_alone() && is_in_lesson { "Back to the text" } else { "Close" }}
                </button>
            </div>
            {sheets.into_iter().map(|sheet| view! { <SheetSection sheet/> }).collect_view()}
        </div>
    }
}

#[component]
fn TabButton(tab: Tab, class: &'static str, children: Children) -> impl IntoView {
    let (lab, sheet) = (use_lab(), tab.main_sheet());
    let is_open = move || lab.with(|state| state.shows_sheet(sheet));
    view! {
        <button class=class class:is-on=is_open type="button" data-do="open" data-tab=sheet.id() aria-pressed=move || aria_bool(is_open())
            on:click=move |_| lab.send(DetailsCommand::ShowSheet(sheet))>{children()}</button>
    }
}

/// A sheet's content, which exists only while its tab is open. A tab may open before all its sheets have loaded.
#[component]
fn SheetContent(sheet: Sheet) -> impl IntoView {
    let lab = use_lab();
    let is_open = move || lab.with(|state| state.shows_sheet(sheet));
    let is_loaded = move || lab.with(|_| chunks::is_loaded(sheet.chunk_name()));
    let loading = move || view! { <Loading chunk=sheet.chunk_name()/> };
    view! { <Show when=is_open><Show when=is_loaded fallback=loading>{sheet_view(sheet)}</Show></Show> }
}

/// Stands in for the views of a chunk, and fetches it.
#[component]
fn Loading(chunk: &'static str) -> impl IntoView {
    chunks::fetch(&[chunk]);
    view! { <p class="quiet">"Loading…"</p> }
}

#[component]
fn SheetSection(sheet: Sheet) -> impl IntoView {
    let lab = use_lab();
    let is_open = move || lab.with(|state| state.shows_sheet(sheet));
    view! {
        <div class=format!("sheet {}-sheet", sheet.id()) data-sheet=sheet.id() role="group" aria-label=sheet.title() tabindex="-1"
            hidden=move || !is_open()>
            {(sheet.title() != sheet.tab().label()).then(|| view! { <h3 class="sheet-title">{sheet.title()}</h3> })}
            <SheetContent sheet/>
        </div>
    }
}

fn run_command(handle: &LabHandle, command: DetailsCommand) {
    let state = &handle.state;
    let details = state.extensions.get_or_default::<DetailsState>();
    details.views.get_or_init(|| mount_panel(handle));
    let open = state.details.open_sheet.get_untracked();
    match command {
        DetailsCommand::Toggle if open.is_none_or(Sheet::stands_alone) => {
            show_sheet(handle, state.details.default_sheet.get());
        }
        DetailsCommand::ToggleSheet(sheet) if open != Some(sheet) => show_sheet(handle, sheet),
        DetailsCommand::ShowSheet(sheet) => show_sheet(handle, sheet),
        DetailsCommand::Toggle | DetailsCommand::ToggleSheet(_) | DetailsCommand::Close => close_panel(handle),
        DetailsCommand::CompareWithBaseline => {
            state.compare_with(&ComparisonTarget::Baseline);
            show_sheet(handle, Sheet::Compare);
        }
        DetailsCommand::JumpToNext(landmark) => jumps::jump_to_landmark(state, landmark, true),
        DetailsCommand::JumpToPrevious(landmark) => jumps::jump_to_landmark(state, landmark, false),
        DetailsCommand::ZoomIn => state.scale_zoomed_span(None, 50),
        DetailsCommand::ZoomOut => state.scale_zoomed_span(None, 200),
        DetailsCommand::ShowBranch(branch) => branches::switch_to_branch(state, branch),
        DetailsCommand::ShowNextBranch => {
            branches::switch_to_branch(
                state,
                state.with_run(|run| (run.current_branch() + 1) % run.branches().len().max(1)),
            );
        }
        DetailsCommand::PrepareBranch => branches::seek_to_branch_point(state),
        DetailsCommand::ForceElection => state.force_election(),
        DetailsCommand::SplitVote => state.force_split_vote(),
    }
}

fn request_attack(handle: &LabHandle, preset: String) {
    run_command(handle, DetailsCommand::ShowSheet(Sheet::Attack));
    handle.state.extensions.get_or_default::<DetailsState>().requested_attack.set(Some(preset));
}

/// Mounts the panel before the prerendered text view, and that sheet's forms inside it.
fn mount_panel(handle: &LabHandle) -> Vec<Mounted> {
    handle.state.compute_details.set(Some(compute_details));
    let mount_before = |selector: &str, view: fn() -> AnyView| {
        let next = handle.find(selector)?;
        Some(mount(&next.parent_element()?, Some(&next), || {
            provide_lab(handle);
            view()
        }))
    };
    let panel = mount_before(".words-sheet", || view! { <DetailsPanel/> }.into_any());
    panel
        .into_iter()
        .chain(mount_before(".alt-run", || view! { <SheetContent sheet=Sheet::TextView/> }.into_any()))
        .collect()
}

fn on_frame(handle: &LabHandle) -> bool {
    let Some(sheet) = handle.state.details.open_sheet.get_untracked() else { return false };
    sheet_playheads::move_to_current_time(handle);
    let is_comparing = panels::compare::animate_messages(&handle.state, &handle.figure);
    is_comparing || matches!(sheet.tab(), Tab::Messages | Tab::Machines)
}

fn show_sheet(handle: &LabHandle, sheet: Sheet) {
    let (state, details) = (&handle.state, handle.state.extensions.get_or_default::<DetailsState>());
    if !sheet.stands_alone() {
        state.details.default_sheet.set(sheet);
    }
    if state.details.open_sheet.get_untracked().is_none() {
        details.previous_focus.replace(document().active_element());
        sight::show_picture_above_sheet(&handle.figure);
    }
    if sheet == Sheet::Share {
        state.playback.playing.set(false);
    }
    set_open_sheet(handle, Some(sheet));
    if let Some(panel) = handle.find(".closer") {
        after_render(move || _ = scroll_to_sheet(&panel, sheet));
    }
}

fn close_panel(handle: &LabHandle) {
    let had_focus = handle.find(".closer:focus-within").is_some();
    set_open_sheet(handle, None);
    match handle.state.extensions.get_or_default::<DetailsState>().previous_focus.take() {
        _ if !had_focus => {}
        // A control in the lesson's text, outside the figure.
        Some(opener) if opener.has_attribute("data-tab") => focus(&opener),
        previous => handle.restore_focus(previous),
    }
}

/// Sets the open sheet, and updates the prerendered elements around the panel.
fn set_open_sheet(handle: &LabHandle, sheet: Option<Sheet>) {
    let shows_text = sheet == Some(Sheet::TextView);
    handle.state.details.open_sheet.set(sheet);
    set_boolean_attribute(&handle.figure, "data-closer", sheet.is_some());
    if let Some(panel) = handle.find(".closer") {
        set_boolean_attribute(&panel, "hidden", sheet.is_none());
    }
    if let Some(text) = handle.find(".words-sheet") {
        set_boolean_attribute(&text, "hidden", !shows_text);
    }
    if let Some(text) = handle.find("details.alt").filter(|_| shows_text) {
        set_boolean_attribute(&text, "open", true);
    }
    handle.find(".to-closer").map(|button| button.set_attribute("aria-expanded", aria_bool(sheet.is_some())));
    handle.state.refresh();
}

/// Scrolls a sheet into view, and focuses it.
fn scroll_to_sheet(panel: &Element, sheet: Sheet) -> Option<()> {
    let section =
        find(panel, &format!("[data-sheet={}]", sheet.id())).or_else(|| find(panel, "[data-sheet]:not([hidden])"))?;
    // An edit in one of the playground's lists opens the sheet anew, and the list stays in use.
    if find_in_page("[data-list]:not([hidden])").is_none() {
        focus_without_scrolling(&section);
    }
    panel.set_scroll_top(0);
    if sheet != sheet.tab().main_sheet() {
        let head = find(panel, ".closer-head")?.get_bounding_client_rect();
        panel.set_scroll_top((section.get_bounding_client_rect().top() - head.bottom()) as i32);
    }
    Some(())
}
