//! Everything that a key, a button or a gesture can ask a lab to do.
//!
//! Commands are grouped by the WASM chunk that handles them, so that each chunk matches its own exhaustively.
//! Components, keys and gestures construct them. A prerendered button names one in `data-do`, which [`Command::parse`] reads.

use model::Op;
use model::view::scene::Move;
use pictures::snapshot::Selection;
use pictures::stroke::Stroke;
use sim::{Action, EventId, ProcessId, Time};
use web_sys::Element;

use crate::dom::page::field_value;
use crate::lab::jumps::Landmark;
use crate::lab::sheet::Sheet;
use crate::lab::state::CutDirection;

/// A request to a lab. Send it with [`LabHandle::send`](super::handle::LabHandle::send).
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Handled by the first chunk.
    Core(CoreCommand),
    /// Handled by the chunk `controls`.
    Tool(ToolCommand),
    /// Handled by the chunk `details`.
    Details(DetailsCommand),
    /// Opens the menu of a target, at a point in the window or else beside the target.
    OpenMenu(Selection, Option<(f64, f64)>),
    /// Attacks the lab: with a lesson's encoded preset, or as it stands if that is empty.
    Attack(String),
}

/// A command that works as soon as the lab is mounted.
#[derive(Clone, Debug, PartialEq)]
pub enum CoreCommand {
    /// Plays or pauses.
    TogglePlay,
    /// Pauses at time zero.
    SeekToStart,
    /// Pauses at the latest time that has been simulated.
    SeekToEnd,
    /// Goes to the next event.
    StepForward,
    /// Goes to the previous event.
    StepBack,
    /// Goes back to the lesson's run, paused at the poster's moment.
    Reset,
    /// Plays this many times slower than real time.
    SetSlowdown(u32),
    /// Plays to the moment that answers a prediction.
    PlayToAnswer {
        /// That moment.
        at: Time,
        /// Whether the question stands after the lab. If not, a rewind goes back at least to the poster's moment.
        is_after_lab: bool,
    },
    /// Applies an action as it is.
    Act(Action<Op>),
    /// Partitions the network into these sides.
    Partition(Vec<Vec<ProcessId>>),
    /// Cuts what a stroke across the picture crosses.
    CutAlong {
        /// The stroke.
        stroke: Stroke,
        /// Whether a finger drew it.
        is_touch: bool,
    },
    /// Cuts or heals a link of the picture, which may stand for several. The smaller id is first.
    PressLink(ProcessId, ProcessId),
    /// Cuts or heals the link between two processes. The smaller id is first.
    ToggleLink(ProcessId, ProcessId),
    /// Cuts or heals the direction from the first process to the second.
    ToggleDirection(ProcessId, ProcessId),
    /// Crashes a server, or restarts it if it is down.
    CrashOrRestart(ProcessId),
    /// Heals every cut.
    HealAll,
    /// Heals the latest cut.
    HealLast,
    /// Cuts the leader off from all others.
    IsolateLeader,
    /// Makes the cut that the home page invites.
    AcceptInvitation,
}

/// A command that the `controls` chunk handles.
#[derive(Clone, Debug, PartialEq)]
pub enum ToolCommand {
    /// Seeks to just before the last action.
    Undo,
    /// Selects the next slower speed.
    Slower,
    /// Selects the next faster speed.
    Faster,
    /// Acts on the selected server.
    OnSelected(ServerAction),
    /// Heals the links of a server that is cut off.
    Reconnect(ProcessId),
    /// Performs the nth move that the scene offers for the selected process.
    PerformMove(usize),
    /// Drops a process on a place of its scene.
    Drop(Move),
    /// Sends a write, or opens the client's menu if clients don't target one server or the keys are words.
    Write,
    /// Sends a read.
    Read,
    /// Removes the lesson's scripted actions at a given time.
    RemoveScripted(Time),
    /// Opens or closes the picker for the sides of a cut.
    ToggleSidePicker {
        /// Whether the reader will type the machines' names, and so gets a prompt.
        picks_by_name: bool,
    },
    /// Adds a process to the side that is being picked, or takes it out.
    ToggleSide(ProcessId),
    /// Starts picking another side.
    AddSide,
    /// Chooses whether the cut blocks one direction or both.
    SetCutDirection(CutDirection),
    /// Cuts between the picked sides.
    CutSides,
    /// Shows or hides the short answer to *Why?* for an event.
    AskWhy(EventId),
    /// Hides that answer.
    CloseWhy,
    /// Selects an event, and pauses at its time.
    GoToCause(Time, EventId),
    /// Opens an event in the inspector.
    InspectEvent(EventId),
    /// Shows more of the event log.
    ShowEarlierLines,
    /// Pauses at a line of the event log, which keeps the focus.
    GoToLine(Time, EventId),
    /// Shows the challenge's next hint.
    ShowHint,
    /// Plays the challenge's solution.
    PlaySolution,
    /// Runs the encoded steps of a control in the lesson's text.
    RunSteps {
        /// The steps, as the page encodes them.
        steps: String,
        /// The lesson's sentence about their result.
        outcome: Option<String>,
        /// Whether the control is a switch rather than a button.
        is_switch: bool,
    },
    /// Plays from a moment, and optionally to another one at a slowdown.
    PlayFrom(Time, Option<(Time, u32)>),
    /// Changes a setting, or says why it can't.
    SetSetting {
        /// Its key in lab files.
        key: String,
        /// The new value, as text.
        value: String,
    },
    /// Opens the menu of the selection, or closes the open one.
    ToggleMenu,
    /// Closes the short menu.
    CloseShortMenu,
    /// Enters or leaves full screen.
    ToggleFullScreen,
    /// Closes the note about a link that couldn't be opened.
    DismissLinkError,
    /// Closes or cancels the innermost thing that is open.
    Escape,
}

/// A fault or a repair of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerAction {
    /// Stops it; it loses its memory.
    Crash,
    /// Starts it again from its disk.
    Restart,
    /// Freezes it; it keeps its memory.
    Pause,
    /// Ends a pause.
    Resume,
    /// Cuts all its links.
    Isolate,
}

/// A command that the `details` chunk handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetailsCommand {
    /// Opens the last or default sheet, or closes the details. From an attack, it goes back to that sheet.
    Toggle,
    /// Closes the details.
    Close,
    /// Opens a sheet.
    ShowSheet(Sheet),
    /// Opens a sheet, or closes the details if that sheet is open.
    ToggleSheet(Sheet),
    /// Shows the run without the reader's latest change beside the lab.
    CompareWithBaseline,
    /// Seeks to the next event of a kind.
    JumpToNext(Landmark),
    /// Seeks to the previous event of a kind.
    JumpToPrevious(Landmark),
    /// Halves the span that the space-time diagram shows.
    ZoomIn,
    /// Doubles it.
    ZoomOut,
    /// Switches to a branch of the run.
    ShowBranch(usize),
    /// Switches to the next branch, or from the last to the first.
    ShowNextBranch,
    /// Seeks to where the next action will start another branch.
    PrepareBranch,
    /// Fires the selected server's election timer.
    ForceElection,
    /// Fires the election timers of all servers that wait for a leader.
    SplitVote,
}

impl From<CoreCommand> for Command {
    fn from(command: CoreCommand) -> Self {
        Self::Core(command)
    }
}

impl From<ToolCommand> for Command {
    fn from(command: ToolCommand) -> Self {
        Self::Tool(command)
    }
}

impl From<DetailsCommand> for Command {
    fn from(command: DetailsCommand) -> Self {
        Self::Details(command)
    }
}

impl Command {
    /// Whether a participant in a joint run may send it: it leaves time and the settings alone.
    pub(crate) const fn is_for_participants(&self) -> bool {
        use CoreCommand as Core;
        use ToolCommand as Tool;

        matches!(
            self,
            Self::Core(
                Core::Act(_)
                    | Core::Partition(_)
                    | Core::CutAlong { .. }
                    | Core::PressLink(..)
                    | Core::ToggleLink(..)
                    | Core::ToggleDirection(..)
                    | Core::CrashOrRestart(_)
                    | Core::HealAll
                    | Core::HealLast
                    | Core::IsolateLeader
            ) | Self::Tool(
                Tool::OnSelected(_)
                    | Tool::Reconnect(_)
                    | Tool::ToggleSidePicker { .. }
                    | Tool::ToggleSide(_)
                    | Tool::AddSide
                    | Tool::SetCutDirection(_)
                    | Tool::CutSides
                    | Tool::CloseShortMenu
                    | Tool::Escape
            )
        )
    }

    /// Reads the command of a prerendered control from its name and its other `data-` attributes.
    pub(crate) fn parse(name: &str, control: &Element) -> Option<Self> {
        use CoreCommand as Core;
        use DetailsCommand as Details;
        use ToolCommand as Tool;

        let text = |name: &str| control.get_attribute(name);
        let number = |name: &str| text(name)?.parse::<u64>().ok();
        let time = |name: &str| number(name).map(Time);
        let event = |name: &str| number(name).map(|id| EventId(id as u32));
        let process = || number("data-process").map(|id| ProcessId(id as u8));
        let chosen = || field_value(control).parse::<u64>().ok();
        let ancestor = |selector: &str| control.closest(selector).ok().flatten();
        let set = |value| Some(Tool::SetSetting { key: ancestor("[data-key]")?.get_attribute("data-key")?, value });
        Some(match name {
            "play" => Core::TogglePlay.into(),
            "step-on" => Core::StepForward.into(),
            "step-back" => Core::StepBack.into(),
            "reset" => Core::Reset.into(),
            "speed" => Core::SetSlowdown(chosen()? as u32).into(),
            "play-on" => {
                Core::PlayToAnswer { at: time("data-us")?, is_after_lab: ancestor(".is-after").is_some() }.into()
            }
            "heal" => Core::HealAll.into(),
            "isolate-leader" => Core::IsolateLeader.into(),
            "first-cut" => Core::AcceptInvitation.into(),
            "crash" => Tool::OnSelected(ServerAction::Crash).into(),
            "restart" => Tool::OnSelected(ServerAction::Restart).into(),
            "pause" => Tool::OnSelected(ServerAction::Pause).into(),
            "resume" => Tool::OnSelected(ServerAction::Resume).into(),
            "isolate" => Tool::OnSelected(ServerAction::Isolate).into(),
            "reconnect" => Tool::Reconnect(process()?).into(),
            "power" => Core::CrashOrRestart(ProcessId(chosen()? as u8)).into(),
            "move" => Tool::PerformMove(number("data-nth")? as usize).into(),
            "write" => Tool::Write.into(),
            "read" => Tool::Read.into(),
            "take-out" => Tool::RemoveScripted(time("data-us")?).into(),
            "cut" => Tool::ToggleSidePicker { picks_by_name: false }.into(),
            "side" => Tool::ToggleSide(process()?).into(),
            "another-side" => Tool::AddSide.into(),
            "way" => Tool::SetCutDirection(text("data-way")?.parse().ok()?).into(),
            "cut-sides" => Tool::CutSides.into(),
            "ask-why" => Tool::AskWhy(event("data-event")?).into(),
            "why-enough" => Tool::CloseWhy.into(),
            "cause" => Tool::GoToCause(time("data-us")?, event("data-cause")?).into(),
            "whole-story" => Tool::InspectEvent(event("data-event")?).into(),
            "earlier" => Tool::ShowEarlierLines.into(),
            "to-line" => Tool::GoToLine(time("data-at-us")?, event("data-line")?).into(),
            "hint" => Tool::ShowHint.into(),
            "solution" => Tool::PlaySolution.into(),
            "act" => {
                let is_switch = ancestor("[data-switch]").is_some();
                Tool::RunSteps { steps: text("data-value")?, outcome: text("data-outcome"), is_switch }.into()
            }
            "play-from" => {
                let stop = time("data-until").zip(number("data-slowed").map(|slowdown| slowdown as u32));
                Tool::PlayFrom(time("data-value")?, stop).into()
            }
            // A second press goes back to the lesson's value.
            "dial" => {
                let is_pressed = text("aria-pressed").as_deref() == Some("true");
                set(text("data-own").filter(|_| is_pressed).or(text("data-value"))?)?.into()
            }
            "slide" => set(text("data-values")?.split(',').nth(chosen()? as usize)?.to_owned())?.into(),
            "menu" => Tool::ToggleMenu.into(),
            "dismiss" => Tool::CloseShortMenu.into(),
            "menu-machine" => Self::OpenMenu(Selection::Process(ProcessId(chosen()? as u8)), None),
            "full-screen" => Tool::ToggleFullScreen.into(),
            "put-away" => Tool::DismissLinkError.into(),
            "escape" => Tool::Escape.into(),
            "closer" => Details::Toggle.into(),
            "open" => Details::ShowSheet(text("data-tab")?.parse().ok()?).into(),
            "compare-baseline" => Details::CompareWithBaseline.into(),
            "inspect" => Details::ShowSheet(Sheet::Machines).into(),
            "dials" => Details::ToggleSheet(Sheet::Settings).into(),
            "share" => Details::ToggleSheet(Sheet::Share).into(),
            "attack" => Self::Attack(text("data-value").unwrap_or_default()),
            "look" => Details::ShowBranch(number("data-run")? as usize).into(),
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    /// The sources that write prerendered controls.
    const SOURCES: [&str; 13] = [
        include_str!("../panels/menu.rs"),
        include_str!("../panels/sides.rs"),
        include_str!("../panels/text_view.rs"),
        include_str!("../panels/why.rs"),
        include_str!("../playground/poster.rs"),
        include_str!("../ssr/rows.rs"),
        include_str!("../ssr/skeleton.rs"),
        include_str!("status.rs"),
        include_str!("transport.rs"),
        include_str!("../../../pictures/src/timeline/runs.rs"),
        include_str!("../../../pictures/src/timeline/scripted.rs"),
        include_str!("../../../site-generator/src/blocks/challenge.rs"),
        include_str!("../../../site-generator/src/blocks/prediction.rs"),
    ];

    #[test]
    fn every_prerendered_control_names_a_command() {
        let uses = SOURCES.iter().flat_map(|code| code.split(" data-do=\"").skip(1));
        // `live::guard` handles "revive", because a lab that has crashed runs no commands.
        let names: Vec<_> = uses.filter_map(|rest| rest.split('"').next()).filter(|name| *name != "revive").collect();
        assert!(names.len() > 25, "only {names:?} were seen");
        for name in names {
            assert!(include_str!("command.rs").contains(&format!("\"{name}\" =>")), "`parse` doesn't know `{name}`");
        }
    }
}
