//! The sheets of *Details and settings*, and the tabs that group them.

use lesson::Panel;
use strum::{EnumString, IntoStaticStr, VariantArray};

/// A section of *Details and settings*, in display order. Its string is its `data-sheet`, which lessons link to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Sheet {
    Charts,
    #[strum(serialize = "clients")]
    Requests,
    #[strum(serialize = "safety")]
    Invariants,
    #[strum(serialize = "diagram")]
    Messages,
    Machines,
    Logs,
    #[strum(serialize = "dials")]
    Settings,
    #[strum(serialize = "compare-with")]
    Compare,
    #[strum(serialize = "keys")]
    Keyboard,
    Share,
    Attack,
    /// Prerendered, because it has to work without WASM and on paper.
    #[strum(serialize = "words")]
    TextView,
}

/// A tab of *Details and settings*. It shows all its sheets, one below the other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub(crate) enum Tab {
    Results,
    Messages,
    Machines,
    Settings,
    TextView,
    Share,
    Attack,
}

impl Sheet {
    pub(crate) const fn tab(self) -> Tab {
        match self {
            Self::Charts | Self::Requests | Self::Invariants => Tab::Results,
            Self::Messages => Tab::Messages,
            Self::Machines | Self::Logs => Tab::Machines,
            Self::Settings | Self::Compare | Self::Keyboard => Tab::Settings,
            Self::Share => Tab::Share,
            Self::Attack => Tab::Attack,
            Self::TextView => Tab::TextView,
        }
    }

    pub(crate) const fn title(self) -> &'static str {
        match self {
            Self::Charts => "Charts",
            Self::Requests => "Requests",
            Self::Invariants => "Promises",
            Self::Messages => "Messages",
            Self::Machines => "Machines",
            Self::Logs => "Logs",
            Self::Settings => "Settings",
            Self::Compare => "Compare",
            Self::Keyboard => "Keyboard",
            Self::Share => "Share",
            Self::Attack => "Attack it",
            Self::TextView => "In words",
        }
    }

    /// Returns its WASM chunk, as `components::details` names it. A tab's sheets share one, except that the logs have
    /// their own, because most labs open on their tab.
    pub(crate) const fn chunk_name(self) -> &'static str {
        match self.tab() {
            _ if matches!(self, Self::Logs) => "tab_logs",
            Tab::Results => "tab_results",
            Tab::Messages => "tab_messages",
            Tab::Machines => "tab_machines",
            Tab::Settings => "tab_settings",
            Tab::TextView => "tab_text",
            Tab::Share => "tab_export",
            Tab::Attack => "tab_attack",
        }
    }

    /// Returns its value of `data-sheet`.
    pub(crate) fn id(self) -> &'static str {
        self.into()
    }
}

impl From<Panel> for Sheet {
    fn from(panel: Panel) -> Self {
        match panel {
            Panel::Inspector | Panel::Timeline => Self::Machines,
            Panel::Logs => Self::Logs,
            Panel::Safety => Self::Invariants,
            Panel::Diagram => Self::Messages,
            Panel::Clients => Self::Requests,
            Panel::Charts => Self::Charts,
        }
    }
}

impl Tab {
    /// Returns the sheet that a click on the tab opens, and that gives it its `data-tab`.
    pub(crate) const fn main_sheet(self) -> Sheet {
        match self {
            Self::Results => Sheet::Requests,
            Self::Messages => Sheet::Messages,
            Self::Machines => Sheet::Machines,
            Self::Settings => Sheet::Settings,
            Self::TextView => Sheet::TextView,
            Self::Share => Sheet::Share,
            Self::Attack => Sheet::Attack,
        }
    }

    pub(crate) const fn label(self) -> &'static str {
        match self {
            Self::Results => "Results",
            other => other.main_sheet().title(),
        }
    }
}
