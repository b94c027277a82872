//! Two programs side by side, with the data that they share between them. Time runs down.

use sim::{ProcessId, Time};

use super::Label;

/// The steps of two programs, in the order in which they took effect.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LanesView {
    /// The processes that run the left and the right program.
    pub actors: [ProcessId; 2],
    /// The shared data, from left to right.
    pub tracks: Vec<Track>,
    /// The steps so far, oldest first.
    pub steps: Vec<LaneStep>,
    /// The lines that each program has yet to run.
    pub upcoming: [Vec<Label>; 2],
    /// The anomaly that the steps add up to.
    pub anomaly: Option<Anomaly>,
    /// The latest refusal that has prevented an anomaly; empty if there is none.
    pub safeguard: Label,
    /// A description of the store's guarantee or check.
    pub guarantee: Label,
    /// The interval between the steps that bound a window.
    pub window: Option<RaceWindow>,
}

/// An outcome that the programs couldn't have produced one after the other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anomaly {
    pub kind: AnomalyKind,
    /// Its description: `lost update: B never saw A's write`.
    pub text: Label,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnomalyKind {
    /// One program overwrote a write that it never saw.
    LostUpdate,
    /// Each relied on a row that the other changed.
    WriteSkew,
    /// Each missed a row that the other inserted.
    Phantom,
    /// One acted on a change that was later undone.
    DirtyRead,
    /// The cache and the database got two writes in different orders.
    StaleCache,
}

/// The interval in which things can go wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaceWindow {
    /// Its meaning: first for the key, and then for the picture.
    pub text: Label,
    /// The lane that it is about.
    pub lane: usize,
    /// The track that it is about, if it is only one.
    pub track: Option<usize>,
}

/// A row or a lock, over time.
#[derive(Clone, Debug, PartialEq)]
pub struct Track {
    pub name: Label,
    /// The store that holds it, or the servers of a replicated one.
    pub owners: Vec<ProcessId>,
    /// Its value before the first step, if it has one.
    pub initial: Option<ValueCell>,
    /// The share of its lease that is left, and that time in words, while its holder is silent.
    pub lease_left: Option<(f32, String)>,
}

/// A value. It keeps its writer's colour wherever it is copied to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ValueCell {
    pub text: String,
    /// The lane that wrote it; `None` for an initial value.
    pub writer: Option<usize>,
    /// Whether it has not been committed yet.
    pub is_uncommitted: bool,
    /// Whether it is part of the anomaly.
    pub is_harmful: bool,
    /// Whether the other program has overwritten it without having seen it.
    pub is_lost: bool,
}

/// A statement, or something that happened to a program.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LaneStep {
    /// 0 for the left program and 1 for the right; `None` for a remark between them.
    pub lane: Option<usize>,
    /// Its words. A step without any only changes the activity.
    pub text: Label,
    /// The style of its words.
    pub tone: Tone,
    /// Its access to a track, with the track's index.
    pub access: Option<(Access, usize)>,
    /// The value that the program has read or is writing.
    pub held: Option<ValueCell>,
    /// The tracks that change, each with its new value, or with none if it is released.
    pub stored: Vec<(usize, Option<ValueCell>)>,
    /// A value that a track would need to store here, but doesn't.
    pub unrecorded: Option<(usize, ValueCell)>,
    /// Whether its transaction takes a snapshot of all tracks here.
    pub takes_snapshot: bool,
    /// The program's activity from this step on, if it changes.
    pub activity: Option<Activity>,
    /// A track whose store stops or runs again here, with the store's activity from now on.
    pub store_change: Option<(usize, Activity)>,
    /// The item that it sends out, such as `parcel`.
    pub effect: Option<String>,
    /// Whether the window in which things can go wrong opens or closes here.
    pub bounds_window: bool,
    /// Whether the value that the program holds is out of date from here on.
    pub turns_stale: bool,
}

/// The style of a step's words.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// A statement for a store.
    #[default]
    Statement,
    /// The program's own work, or a remark.
    Remark,
    /// A remark that explains the outcome.
    Warning,
    /// An error or a fault.
    Fault,
}

/// The way in which a step touches a track.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// It copies the value.
    Read,
    /// It copies the value and locks the row.
    LockingRead,
    /// It locks the row for a write that others don't see yet.
    Lock,
    /// It stores a value.
    Write,
    /// It has to wait for a lock.
    Blocked,
    /// The store rejects it.
    Rejected,
    /// Its lease expires.
    Expired,
}

/// The state of a program between two of its steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Activity {
    /// It is outside a transaction, and holds no lock.
    #[default]
    Idle,
    /// It has an open transaction.
    InTransaction,
    /// It believes that it holds a lock.
    Holding,
    /// It waits for a row lock.
    Waiting,
    /// It is paused, and whether it believes that it holds a lock.
    Paused(bool),
    /// It has crashed.
    Down,
}

/// The attempts of many requests that one service runs against one database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AttemptsView {
    pub service: ProcessId,
    pub database: ProcessId,
    /// The isolation level, such as `repeatable read`.
    pub isolation: &'static str,
    /// The name and the value of the database's first row.
    pub row: (String, i64),
    /// The attempts of each request. Those that finished come first, in the order of finishing.
    pub requests: Vec<Vec<Attempt>>,
}

/// One attempt at a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// Its start.
    pub from: Time,
    /// Its end, and whether it succeeded; `None` while it runs.
    pub end: Option<(Time, bool)>,
}
