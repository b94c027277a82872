//! The playground's state, and the edits that can be made to its run.
//!
//! An edit that keeps the processes replays the run in the same lab. Any other mounts a new lab in the same figure.

use js_sys::Function;
use labs::Lab;
use leptos::prelude::*;
use maud::{Html, html};
use model::op::Admin;
use model::words::capitalize;
use model::{Op, dials};
use pictures::canvas::{Point, point};
use pictures::layout::Layout;
use pictures::snapshot::Selection;
use pictures::words;
use registry::Scenario;
use sim::{Action, ProcessId, Span, Time};
use viz::dom::events::with_current_figure;
use viz::dom::page::{attribute, decode_base64url, find, find_in_page};
use viz::figure::command::DetailsCommand;
use viz::figure::handle::LabHandle;
use viz::lab::sheet::Sheet;
use viz::lab::state::LabState;
use viz::live::mount::{mount_lab, mounted_handle};
use viz::live::{frame, stage};
use viz::playground::hints::draw_usage_hints;
use viz::playground::map::{self, Map};
use viz::playground::places::{self, Places};
use viz::playground::presentation;
use viz::playground::resize::{self, ResizedScenario};
use viz::playground::sentence::{Sentence, spell_count_with_noun};
use viz::ssr::rows::STAGE_OVERLAY_PART;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::components::figure::{announce_new_rows, prepare_for_lab};
use crate::components::own_run;

const REPLAYED_MESSAGE: &str = "Replayed from 0 with your changes.";
const STOPPED_MESSAGE: &str = "This lab has stopped. Start again to bring it back.";
const NO_LEADER_MESSAGE: &str = "Only a leader can change the membership. Play on until there is one.";
const UNDO_MAX: usize = 100;

/// The result of an edit. An error is a sentence for the reader.
pub(super) type EditResult = Result<(), String>;

/// A run at a moment and its map, encoded as in a link.
#[derive(Clone)]
pub(super) struct SavedRun {
    pub(super) code: String,
    pub(super) places: String,
}

/// A scenario and its map.
#[derive(Clone, PartialEq)]
struct ScenarioWithMap {
    scenario: Scenario,
    places: Option<Places>,
}

#[derive(Clone, Copy)]
pub(super) struct Playground {
    /// The element around the figure, which a crashed lab replaces with a clone.
    pub(super) root: StoredValue<Element, LocalStorage>,
    pub(super) load_chunks: StoredValue<Function, LocalStorage>,
    /// Counts the runs that were asked for, so that of two that wait for their chunks the later one opens.
    pub(super) open_request_count: StoredValue<u32>,
    /// Notifies when the figure may hold another lab.
    pub(super) remounted: Trigger,
    pub(super) sentence: RwSignal<Sentence>,
    /// What the last change did.
    pub(super) status_text: RwSignal<String>,
    /// The scenario that the sentence describes.
    pub(super) scenario: RwSignal<Option<Scenario>>,
    pub(super) undo_stack: RwSignal<Vec<SavedRun>>,
    /// A link's run with its script, which waits for the reader's consent.
    pub(super) linked_script: RwSignal<Option<(SavedRun, String)>>,
    /// The version that the sentence and the map show.
    shown_scenario: StoredValue<Option<ScenarioWithMap>>,
    /// The map that the lab was mounted with, which *Details and settings* can reset to.
    first_places: StoredValue<Option<Places>>,
}

impl Playground {
    pub(super) fn new(load_chunks: Function) -> Option<Self> {
        Some(Self {
            root: StoredValue::new_local(find_in_page("[data-playground]")?),
            load_chunks: StoredValue::new_local(load_chunks),
            open_request_count: StoredValue::default(),
            remounted: Trigger::new(),
            sentence: RwSignal::default(),
            status_text: RwSignal::default(),
            scenario: RwSignal::default(),
            undo_stack: RwSignal::default(),
            linked_script: RwSignal::default(),
            shown_scenario: StoredValue::default(),
            first_places: StoredValue::default(),
        })
    }

    pub(super) fn find_element(self, selector: &str) -> Option<Element> {
        find(&self.root.get_value(), selector)
    }

    pub(super) fn figure(self) -> Option<HtmlElement> {
        self.find_element("[data-opener]").map(JsCast::unchecked_into)
    }

    pub(super) fn lab(self) -> Result<LabHandle, &'static str> {
        self.figure().and_then(|figure| mounted_handle(&figure)).ok_or(STOPPED_MESSAGE)
    }

    pub(super) fn set_status(self, text: &str) {
        self.status_text.set(text.to_owned());
    }

    /// Says how opening a run went.
    pub(super) fn report_open_result(self, result: EditResult, success: &str, failure: &str) {
        self.status_text.set(result.map_or_else(|why| format!("{failure}: {why}."), |()| success.to_owned()));
    }

    /// Makes an edit, updates the sentence and the map, and pushes the old run onto the undo stack if it has changed.
    pub(super) fn edit(self, change: impl FnOnce(Self) -> EditResult) -> EditResult {
        with_current_figure(&self.figure().ok_or(STOPPED_MESSAGE)?, || {
            let at = self.lab().map_or(Time::ZERO, |lab| lab.state.now());
            change(self)?;
            self.sync_with_run(at)
        })
    }

    /// Like [`edit`](Self::edit), but shows a refusal as the note. Returns whether the edit was made.
    pub(super) fn edit_or_show_error(self, change: impl FnOnce(Self) -> EditResult) -> bool {
        self.edit(change).map_err(|why| self.status_text.set(why)).is_ok()
    }

    /// Leaves the run of a row of *What stops it?*, if one is shown.
    pub(super) fn restore_own_run(self) {
        self.edit_or_show_error(|playground| {
            own_run::restore(&playground.lab()?.state);
            Ok(())
        });
    }

    pub(super) fn set_node_count(self, count: u64) -> EditResult {
        self.resize(|scenario| resize::with_node_count(scenario, count as usize))
    }

    pub(super) fn set_client_count(self, count: u64) -> EditResult {
        let scenario = self.lab()?.state.scenario.scenario();
        let (start, _) = self.default_lab_for(scenario.protocol.name())?;
        self.replay_with_processes(
            resize::with_client_count(&scenario, count as usize, start.scenario.clients.first())?,
            true,
        )
    }

    pub(super) fn set_request_rate(self, ops_per_second: u64) -> EditResult {
        let (mut scenario, interval) =
            (self.lab()?.state.scenario.scenario(), 1_000_000_u64.checked_div(ops_per_second).map(Span));
        scenario.clients.iter_mut().for_each(|client| client.op_interval = interval);
        self.replay_scenario(&scenario)
    }

    pub(super) fn set_setting(self, key: &str, value: &str) -> EditResult {
        let mut scenario = self.lab()?.state.scenario.scenario();
        dials::set(&mut scenario, key, value).map_err(|refusal| refusal.to_string())?;
        self.replay_scenario(&scenario)
    }

    /// Replays the run with a spare server, and asks the leader to make it a member.
    pub(super) fn add_server(self) -> EditResult {
        let state = self.lab()?.state;
        state.snapshot.get_untracked().leader().ok_or(NO_LEADER_MESSAGE)?;
        let (recast, spare) = resize::with_spare_server(&state.scenario.scenario())?;
        self.replay_with_processes(recast, false)?;
        send_admin_to_leader(&self.lab()?, Admin::AddVoter(spare))
    }

    pub(super) fn can_add_server(self) -> bool {
        self.lab().is_ok_and(|lab| lab.state.with_run(|run| run.supports(&Op::Admin(Admin::AddVoter(ProcessId(0))))))
    }

    /// Replays with other names, roles or groups, or with another title.
    pub(super) fn rearrange(self, change: impl FnOnce(&Scenario) -> Result<Scenario, String>) -> EditResult {
        let old = self.lab()?.state.scenario.scenario();
        let scenario = change(&old)?;
        if scenario != old {
            let places = map::current().map(|map| map.places).filter(|places| places.matches_delays(&scenario));
            self.reopen_at_current_time(&scenario, places)?;
            self.report_replay(old.script.len() - scenario.script.len());
        }
        Ok(())
    }

    /// Replays with a machine more or less.
    pub(super) fn resize(self, change: impl FnOnce(&Scenario) -> Result<ResizedScenario, String>) -> EditResult {
        self.replay_with_processes(change(&self.lab()?.state.scenario.scenario())?, true)
    }

    pub(super) fn has_movable_selection(self) -> bool {
        let Ok(LabHandle { state, .. }) = self.lab() else { return false };
        selected_process_untracked(&state).is_some_and(|id| id.index() < state.scenario.with(places::placed_count))
    }

    pub(super) fn select_process(self, process: Option<ProcessId>) -> EditResult {
        self.lab()?.state.select(process.map_or(Selection::Nothing, Selection::Process));
        Ok(())
    }

    /// Starts dragging a process. The map keeps its scale until it is dropped.
    pub(super) fn start_drag(self, process: ProcessId) -> EditResult {
        let state = self.lab()?.state;
        let mut map = map_for_dragging(&state, process)?;
        map.frozen_transform = Some(map.transform_to_fit(state.sizes.viewport.get_untracked()));
        map::set_current(Some(map));
        self.select_process(Some(process))
    }

    pub(super) fn drag_to(self, at: Point) -> EditResult {
        let state = self.lab()?.state;
        if let (Some(mut map), Some(process)) = (map::current(), selected_process_untracked(&state)) {
            map.drag_process(process, state.sizes.viewport.get_untracked(), at);
            show_map(&state, Some(map));
        }
        Ok(())
    }

    pub(super) fn finish_drag(self) -> EditResult {
        map::current().map_or(Ok(()), |map| self.apply_map_positions(map.places))
    }

    pub(super) fn cancel_drag(self) -> EditResult {
        show_map(
            &self.lab()?.state,
            self.shown_scenario.get_value().and_then(|shown| Some(Map::of(shown.places?, &shown.scenario))),
        );
        Ok(())
    }

    /// Moves the selected process by so many steps.
    pub(super) fn nudge_selected_process(self, x: f32, y: f32) -> EditResult {
        let state = self.lab()?.state;
        let process = selected_process_untracked(&state).ok_or("Select a node first.")?;
        let mut map = map_for_dragging(&state, process)?;
        map.nudge_process(process, state.sizes.viewport.get_untracked(), point(x, y))
            .then_some(())
            .ok_or("There’s no room to move it that way.")?;
        self.apply_map_positions(map.places)
    }

    pub(super) fn preset_element(self, protocol: &str) -> Option<Element> {
        self.find_element(&format!("[data-start][value=\"{protocol}\"]"))
    }

    /// Returns a protocol's default lab and its places, from the page.
    pub(super) fn default_lab_for(self, protocol: &str) -> Result<(Lab, String), String> {
        let start = self.preset_element(protocol).ok_or("the page has no such protocol")?;
        let (lab, _) =
            labs::decode_trusted_lab(&decode_base64url(&attribute(&start, "data-start")).unwrap_or_default())
                .map_err(|bad| bad.to_string())?;
        Ok((lab, attribute(&start, "data-start-places")))
    }

    /// Mounts the prerendered lab as it stands.
    pub(super) fn mount_prerendered_lab(self) -> EditResult {
        let (start, _) = self.default_lab_for(registry::ProtocolConfig::NAMES[0])?;
        self.mount_lab_with_map(&start.scenario, None)
    }

    /// Puts a new lab into the figure, of a valid scenario at a moment.
    pub(super) fn open_scenario(self, scenario: &Scenario, at: Time, places: Option<Places>) -> EditResult {
        let (start, _) = self.default_lab_for(scenario.protocol.name())?;
        let old = self
            .lab()
            .ok()
            .map(|old| old.state)
            .filter(|old| old.lab().scenario.protocol.name() == scenario.protocol.name());
        let lab = presentation::build_lab(&start, scenario.clone(), at);
        let mut run = lab.start();
        let lesson_text = presentation::drawings_for(&lab, &run);
        // The key under the stage explains the marks that there are once the system is at work.
        if scenario.protocol.has_kv_clients() {
            run.seek(at.min(start.poster));
        }
        let mut sketch = LabState::new(lab, run);
        sketch.set_lesson_text(lesson_text);

        let figure = &self.figure().ok_or(STOPPED_MESSAGE)?;
        prepare_for_lab(figure, &sketch, render_map_placeholder);
        self.mount_lab_with_map(scenario, places)?;
        announce_new_rows(figure);
        if let Some(old) = old {
            let lab = self.lab()?;
            if old.lab().slowdown == lab.state.lab().slowdown {
                lab.state.set_slowdown(old.playback.slowdown.get_untracked());
            }
            if let Some(sheet) = [Sheet::Settings, Sheet::Cuts].into_iter().find(|sheet| old.shows_sheet(*sheet)) {
                lab.send(DetailsCommand::ShowSheet(sheet));
            }
        }
        Ok(())
    }

    fn mount_lab_with_map(self, scenario: &Scenario, places: Option<Places>) -> EditResult {
        let places = places.or_else(|| Places::on_ring(scenario).filter(|ring| ring.matches_delays(scenario)));
        self.first_places.set_value(places.clone());
        map::set_current(places.map(|places| Map::of(places, scenario)));
        self.remounted.notify();
        mount_lab(&self.figure().ok_or(STOPPED_MESSAGE)?).map_err(|why| why.as_string().unwrap_or_default())
    }

    /// Runs a scenario with the same processes, up to the same moment.
    fn replay_scenario(self, scenario: &Scenario) -> EditResult {
        scenario.validate().map_err(|invalid| capitalize(&invalid.problem) + ".")?;
        let state = self.lab()?.state;
        if state.scenario.with(|kept| kept != scenario) {
            state.replay_with(scenario);
            self.set_status(REPLAYED_MESSAGE);
        }
        Ok(())
    }

    /// Replays with other processes. See [`ResizedScenario::lay_out`] for `may_move`.
    fn replay_with_processes(self, mut resized: ResizedScenario, may_move: bool) -> EditResult {
        let old = self.lab()?.state.scenario.scenario();
        if resized.scenario == old {
            return Ok(());
        }
        let (start, _) = self.default_lab_for(old.protocol.name())?;
        let shown = map::current().map(|map| map.places);
        let places = resized.lay_out(&old, shown, &start.scenario, may_move);
        self.reopen_at_current_time(&resized.scenario, places)?;
        self.report_replay(resized.dropped_actions);
        Ok(())
    }

    fn report_replay(self, dropped_actions: usize) {
        self.set_status(&match dropped_actions {
            0 => REPLAYED_MESSAGE.to_owned(),
            acts => [REPLAYED_MESSAGE, " ", &capitalize(&spell_count_with_noun(acts, "action")), " no longer applied."]
                .concat(),
        });
    }

    /// Opens a scenario at the current moment, and keeps playing if the lab was.
    fn reopen_at_current_time(self, scenario: &Scenario, places: Option<Places>) -> EditResult {
        let old = self.lab()?.state;
        self.open_scenario(scenario, old.now(), places)?;
        self.lab()?
            .state
            .playback
            .playing
            .set(old.playback.playing.get_untracked() && old.playback.play_until.get().is_none());
        Ok(())
    }

    /// Replays with the delays that follow from these places, and announces those of the selected process.
    fn apply_map_positions(self, places: Places) -> EditResult {
        let state = self.lab()?.state;
        let mut scenario = state.scenario.scenario();
        places.apply_delays(&mut scenario);
        self.replay_scenario(&scenario).or_else(|why| self.cancel_drag().and(Err(why)))?;
        show_map(&state, Some(Map::of(places, &scenario)));
        if let Some(from) = selected_process_untracked(&state) {
            let names = state.snapshot.with_untracked(|snapshot| words::process_names(&snapshot.view));
            let delays: Vec<_> = map::link_delays_from(&scenario, from)
                .into_iter()
                .map(|(to, delay)| format!("{delay} to {}", names[to.index()]))
                .collect();
            state.feedback.announcement.set(format!("{}: {}.", names[from.index()], delays.join(", ")));
        }
        Ok(())
    }

    /// Makes the sentence and the map show the run, whatever has changed it. The old run goes onto the undo stack at `at`.
    fn sync_with_run(self, at: Time) -> EditResult {
        let current = || {
            self.lab().map(|lab| ScenarioWithMap {
                scenario: lab.state.scenario.scenario(),
                places: map::current().map(|map| map.places),
            })
        };
        let (before, after) = (self.shown_scenario.get_value(), current()?);
        let is_dragging = map::current().is_some_and(|map| map.frozen_transform.is_some());
        if !is_dragging && before.as_ref() != Some(&after) {
            let state = self.lab()?.state;
            if let Some(before) = before.as_ref().filter(|_| after.scenario != state.lab().scenario) {
                self.handle_change_from_lab(&state, before, after);
            } else if !after.places.as_ref().is_some_and(|places| places.matches_delays(&after.scenario)) {
                show_map(&state, self.first_places.get_value().map(|places| Map::of(places, &after.scenario)));
            }
            self.show_scenario_and_map(current()?)?;
            if let Some(before) = before {
                if let Some(element) = self.find_element("[data-hints]") {
                    element.remove();
                }
                let code = labs::encode_run(&before.scenario, at.min(before.scenario.until));
                let mut stack = self.undo_stack.write();
                stack.push(SavedRun { code, places: before.encoded_places_for_link().unwrap_or_default() });
                if stack.len() > UNDO_MAX {
                    stack.remove(0);
                }
            }
        }
        self.update_overlay(&self.lab()?.state);
        Ok(())
    }

    /// Follows a change that was made in the lab itself: an action, or a setting in *Details and settings*.
    fn handle_change_from_lab(
        self,
        state: &LabState,
        before: &ScenarioWithMap,
        ScenarioWithMap { mut scenario, places }: ScenarioWithMap,
    ) {
        if scenario == (Scenario { script: scenario.script.clone(), ..before.scenario.clone() }) {
            return self.set_status("");
        }
        self.set_status(REPLAYED_MESSAGE);
        let is_map = places.as_ref().is_some_and(|places| places.matches_delays(&scenario));
        if scenario.clients.len() != before.scenario.clients.len() || scenario.until != before.scenario.until {
            // A run from *What stops it?* or *Attack it* has come or gone.
            return self.set_status("");
        }
        if scenario.nodes != state.lab().scenario.nodes {
            // It was valid, and its protocol's code is at hand.
            let _ = self.reopen_at_current_time(&scenario, None);
        } else if is_map && scenario.network.quality.latency != before.scenario.network.quality.latency {
            // The map's delays would hide the dial's.
            places::reset_link_latencies(&mut scenario);
            state.replay_with(&scenario);
            self.set_status("Replayed with that latency on every link. Move a node to make distance matter again.");
        } else if !is_map
            && let Some(first) = self.first_places.get_value().filter(|first| first.matches_delays(&scenario))
        {
            show_map(state, Some(Map::of(first, &scenario)));
        }
    }

    fn show_scenario_and_map(self, version: ScenarioWithMap) -> EditResult {
        let (lab, (start, _)) = (self.lab()?, self.default_lab_for(version.scenario.protocol.name())?);
        let sentence = Sentence::of(&version.scenario, &start);
        let caption = sentence.caption();
        self.set_inner_html_at("[data-caption]", words::render_caption(&caption));
        lab.find("[data-caption]").map(|place| place.set_attribute("data-caption", &caption));
        lab.state.set_caption(caption);
        let _ = match version.encoded_places_for_link() {
            Some(places) => lab.figure.set_attribute("data-places", &places),
            None => lab.figure.remove_attribute("data-places"),
        };
        // The share sheet reads both.
        lab.state.refresh();
        self.sentence.set(sentence);
        self.scenario.set(Some(version.scenario.clone()));
        self.shown_scenario.set_value(Some(version));
        Ok(())
    }

    /// Draws the selected process's delays over the map.
    fn update_overlay(self, state: &LabState) {
        let (scenario, process) = (state.scenario.scenario(), selected_process_untracked(state));
        self.set_inner_html_at(
            "[data-map]",
            map::draw_overlay(state, &scenario, state.sizes.viewport.get_untracked(), process, "is-live"),
        );
        if self.find_element("[data-hints]").is_some() {
            self.set_inner_html_at("[data-hints]", draw_usage_hints(state, state.sizes.viewport.get_untracked()));
        }
    }

    fn set_inner_html_at(self, selector: &str, markup: Html) {
        let markup = markup.into_string();
        if let Some(place) = self.find_element(selector).filter(|place| place.inner_html() != markup) {
            place.set_inner_html(&markup);
        }
    }

    pub(super) fn play_intro(self) {
        if let Ok(lab) = self.lab() {
            with_current_figure(&lab.figure, || play_intro(&lab.state));
        }
    }
}

impl ScenarioWithMap {
    /// A ring needs no places in a link: it is recognised by its delays.
    fn encoded_places_for_link(&self) -> Option<String> {
        let is_ring = |places: &&Places| {
            Places::on_ring(&self.scenario).as_ref() == Some(places) && places.matches_delays(&self.scenario)
        };
        self.places.as_ref().filter(|places| !is_ring(places)).map(Places::to_string)
    }
}

/// Gives the leader an operator's command, and plays on.
fn send_admin_to_leader(lab: &LabHandle, admin: Admin) -> EditResult {
    let to = lab.state.snapshot.get_untracked().leader().ok_or(NO_LEADER_MESSAGE)?.id.into();
    lab.act(Action::Request { to, op: Op::Admin(admin) })?;
    lab.state.playback.playing.set(true);
    Ok(())
}

fn selected_process_untracked(state: &LabState) -> Option<ProcessId> {
    match state.focus.selection.get_untracked() {
        Selection::Process(id) if state.cut_tools.picked_sides.with_untracked(Option::is_none) => Some(id),
        _ => None,
    }
}

/// The map on which a process can be moved: the one that is shown, or one that is traced from the stage.
fn map_for_dragging(state: &LabState, id: ProcessId) -> Result<Map, String> {
    let layout = || Layout::of(&state.snapshot.get_untracked().view, state.sizes.viewport.get_untracked());
    match map::current().or_else(|| Map::from_layout(&layout(), &state.scenario.scenario())) {
        Some(map) if id.index() < map.places.points.len() => Ok(map),
        Some(_) => Err("Clients can be moved when there are six or fewer.".to_owned()),
        None if state.scenario.with(|scenario| !scenario.network.groups.is_empty()) => {
            Err("To move a machine to another zone or host, press the first words of the sentence.".to_owned())
        }
        None => Err("Nodes can be moved when there are nine or fewer.".to_owned()),
    }
}

/// Draws the stage as this map.
fn show_map(state: &LabState, map: Option<Map>) {
    map::set_current(map);
    stage::redraw_with_new_positions(state);
    // The requests at the servers are drawn by a part of their own.
    state.refresh();
    frame::request_frame();
}

/// Leaves every part to the live lab.
fn render_map_placeholder(_: &LabState, part: &str) -> Html {
    html! { @if part == STAGE_OVERLAY_PART { div.map-over data-map {} } }
}

/// Plays for a few seconds, unless the reader wants no motion.
fn play_intro(state: &LabState) {
    if state.playback.reduced_motion.get() {
        return;
    }
    let (now, slowed) = (state.now(), state.playback.slowdown.get_untracked());
    let scenario = state.scenario.scenario();
    if now < scenario.until {
        state.play_to(Some((presentation::intro_end(&scenario, now, slowed), slowed)));
    }
}
