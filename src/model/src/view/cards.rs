//! A run as figures, cards and bars, for systems where the state of processes matters more than their messages. The
//! protocol supplies all the text; renderers know only these types.

use serde::Serialize;
use sim::{ProcessId, Protocol, World};

use super::{Bar, Fill};

/// The figures, cards and bars at one moment; empty if the protocol has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cards {
    /// The key figures. Claims and challenges can refer to them by name.
    pub figures: Vec<Figure>,
    /// The cards, row by row.
    pub card_rows: Vec<Vec<Card>>,
    /// The bars, from top to bottom.
    pub bars: Vec<Bar>,
    /// The number of further bars to leave room for, in case all machines come into use.
    pub reserved_bar_rows: usize,
    /// The meaning of each fill.
    pub legend: Vec<(Fill, &'static str)>,
}

/// A named number that describes the run so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Figure {
    /// The name, such as `Lamps given away`.
    pub name: String,
    /// The number.
    pub value: i64,
    /// Whether it shows that something has gone wrong.
    #[serde(rename = "wrong")]
    pub indicates_error: bool,
}

/// One process, or several that are one thing to the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The name of the process or group.
    pub title: String,
    /// A short summary of its state; may be empty.
    pub summary: String,
    /// A few words more; may be empty.
    pub remark: String,
    /// Its machine's fault, in a word or two; empty if it is healthy.
    pub fault_label: &'static str,
    /// Its program, or the details of its state.
    pub lines: Vec<CardLine>,
    /// Its emphasis.
    pub emphasis: Emphasis,
}

/// A line on a card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardLine {
    /// The text.
    pub text: String,
    /// Its emphasis.
    pub emphasis: Emphasis,
}

/// The emphasis of a card or a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// No emphasis.
    Plain,
    /// A program's current line, or a card that is up to date.
    Highlighted,
    /// An incorrect state.
    Error,
    /// A line that is crossed out, or a card whose machine takes no steps.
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
    /// The current count.
    pub current_count: u64,
}

impl Figure {
    /// Creates a figure that is not marked as wrong.
    pub fn new(name: &str, value: i64) -> Self {
        Self { name: name.to_owned(), value, indicates_error: false }
    }

    /// Sets whether the figure shows that something has gone wrong.
    pub fn with_error_flag(self, wrong: bool) -> Self {
        Self { indicates_error: wrong, ..self }
    }
}

impl Card {
    /// Creates a plain card without lines or a fault.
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

    /// Sets the card's fault from the state of a process: crashed, paused or cut off.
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

impl CardLine {
    /// Creates a line.
    pub fn new(text: &str, tone: Emphasis) -> Self {
        Self { text: text.to_owned(), emphasis: tone }
    }
}
