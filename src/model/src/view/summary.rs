//! A run's figures, and the state of its processes in words, for those who can't see its scene.

use serde::Serialize;
use sim::{ProcessId, Protocol, World};

/// A run at one moment; empty if the protocol has no figures.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The key figures. Claims and challenges can refer to them by name.
    pub figures: Vec<Figure>,
    /// The processes.
    pub items: Vec<SummaryItem>,
}

/// A named number that describes the run so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Figure {
    /// The name, such as `Lamps given away`.
    pub name: String,
    /// The words that readers see, if they aren't its name.
    #[serde(skip)]
    pub label: Option<&'static str>,
    pub value: i64,
    /// Whether it shows that something has gone wrong.
    #[serde(rename = "wrong")]
    pub indicates_error: bool,
    /// Whether it is a rate over a short time, which varies by chance.
    #[serde(skip)]
    pub is_noisy: bool,
}

/// The unit of a [`Figure`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// It counts what its words say.
    Count,
    Euros,
    Percent,
}

impl Unit {
    /// Splits a figure's name into its unit and its words. Lab files give a unit by starting the name with its sign.
    pub fn split(name: &str) -> (Self, &str) {
        match name.split_once(' ') {
            Some(("€", rest)) => (Self::Euros, rest),
            Some(("%", rest)) => (Self::Percent, rest),
            _ => (Self::Count, name),
        }
    }

    /// Returns what is written before and after a number.
    pub const fn affixes(self) -> (&'static str, &'static str) {
        match self {
            Self::Count => ("", ""),
            Self::Euros => ("€", ""),
            Self::Percent => ("", "%"),
        }
    }
}

/// One process, or several that are one thing to the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SummaryItem {
    /// The name of the process or group.
    pub title: String,
    /// A short summary of its state; may be empty.
    pub summary: String,
    /// A few words more; may be empty.
    pub remark: String,
    /// Its machine's fault, in a word or two; empty if it is healthy.
    pub fault_label: &'static str,
    /// Its program, or the details of its state.
    pub lines: Vec<SummaryLine>,
    pub emphasis: Emphasis,
}

/// A line of an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SummaryLine {
    pub text: String,
    pub emphasis: Emphasis,
}

/// The emphasis of an item or a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// No emphasis.
    Plain,
    /// A program's current line, or an item that is up to date.
    Highlighted,
    /// An incorrect state.
    Error,
    /// A line that is crossed out, or an item whose machine takes no steps.
    Stopped,
}

/// Progress that a healthy system must keep making. The hunt records `target_count` once every fault is repaired, and
/// expects `current_count` to reach it a while later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LivenessGoal {
    /// The expected progress, such as `a cashier pays out again`.
    pub description: &'static str,
    /// The count to reach.
    pub target_count: u64,
    pub current_count: u64,
}

impl Figure {
    /// Creates a figure that is not marked as wrong.
    pub fn new(name: &str, value: i64) -> Self {
        Self { name: name.to_owned(), label: None, value, indicates_error: false, is_noisy: false }
    }

    /// Sets whether the figure shows that something has gone wrong.
    pub fn with_error_flag(self, wrong: bool) -> Self {
        Self { indicates_error: wrong, ..self }
    }
}

impl SummaryItem {
    /// Creates a plain item without lines or a fault.
    pub fn new(title: &str, value: String, remark: String) -> Self {
        Self {
            title: title.to_owned(),
            summary: value,
            remark,
            fault_label: "",
            lines: Vec::new(),
            emphasis: Emphasis::Plain,
        }
    }

    /// Sets the item's fault from the state of a process: crashed, paused or cut off.
    pub fn with_fault_label_of<P: Protocol>(self, world: &World<P>, id: ProcessId) -> Self {
        let others = (0..=u8::MAX).map(ProcessId).take(world.processes().len());
        let links = others.filter(|other| world.is_linked(id, *other));
        let (whole, cut) = links.fold((0, 0), |(whole, cut), other| match world.is_cut(other, id) {
            true => (whole, cut + 1),
            false => (whole + 1, cut),
        });
        let fault = match world.process(id) {
            None => "crashed",
            Some(_) if world.is_paused(id) => "paused",
            Some(_) if cut > whole => "cut off",
            Some(_) => "",
        };
        Self { fault_label: fault, ..self }
    }
}

impl SummaryLine {
    pub fn new(text: &str, tone: Emphasis) -> Self {
        Self { text: text.to_owned(), emphasis: tone }
    }
}
