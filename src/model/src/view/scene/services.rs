//! Services, with the queues between them and their database.

use sim::{ProcessId, Time};

use super::Label;

/// The services and stores at one moment, with what has happened at each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServicesView {
    /// The layout that suits the programs.
    pub layout: MapLayout,
    /// The instances that serve orders. Those that clients call come first.
    pub instances: Vec<Instance>,
    /// The script that deploys them.
    pub deployer: Option<Instance>,
    /// The steps that the script has taken, and those that it has yet to take.
    pub deploy_steps: Vec<DeployStep>,
    pub database: Option<DatabaseView>,
    /// The outbox and the queue's topics, in the order in which an order passes them.
    pub queues: Vec<QueueView>,
    /// The orders as their clients saw them end.
    pub orders: Vec<RequestResult>,
}

/// The shape of a system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MapLayout {
    /// An order is passed on through one or two queues.
    Chain,
    /// One service calls the others.
    Fan,
    /// The instances of one service share a table.
    Fleet,
}

/// One process of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Instance {
    pub id: ProcessId,
    /// The index and name of each version that it has run, oldest first; empty if the run deploys none.
    pub versions: Vec<(u8, String)>,
    /// Its program, as far as the latest request has run it.
    pub lines: Vec<ProgramLine>,
    /// The number of lines that the latest request had run when a crash ended it.
    pub crashed_after: Option<usize>,
    /// Whether it has run a line since that crash.
    pub has_run_since_crash: bool,
    /// The way in which the first service calls it.
    pub call: Option<CallKind>,
    /// Whether its program can decline a request.
    pub can_decline: bool,
    pub uses_database: bool,
    /// The columns that its program uses, each with whether it reads it.
    pub columns: Vec<(String, bool)>,
    /// The same for each of `versions`.
    pub columns_by_version: Vec<Vec<(String, bool)>>,
    /// The fields of a message that its program knows, if it declares them.
    pub known_fields: Option<Vec<String>>,
    /// The times in which it was crashed or paused.
    pub outages: Vec<Outage>,
    /// The requests that it has finished.
    pub results: Vec<RequestResult>,
    /// The items that it has sent out.
    pub effects: Vec<Effect>,
}

/// A migration or a deployment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeployStep {
    /// Its statement.
    pub text: Label,
    /// Its start, if it has begun.
    pub started_at: Option<Time>,
}

/// The way in which a service is called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallKind {
    /// The caller waits, and fails without a response.
    Synchronous,
    /// The caller writes an outbox row.
    Asynchronous,
    /// The caller waits, and carries on without a response.
    Soft,
    /// It isn't called, because it has not been split off.
    Unused,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramLine {
    /// Its statement.
    pub text: Label,
    /// Its progress.
    pub state: LineState,
    /// Whether a transaction covers it. None covers a message, a call or an item that is sent out.
    pub is_in_transaction: bool,
}

/// The progress of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineState {
    /// It has run.
    Done,
    /// It is running, or about to.
    Current,
    /// It has not run.
    Upcoming,
}

/// A time in which a process took no steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// Its start.
    pub from: Time,
    /// Its end, if it is over.
    pub to: Option<Time>,
    /// Its effect on the orders.
    pub impact: OutageImpact,
}

/// The orders that needed a process during its outage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OutageImpact {
    /// Orders that failed because it didn't answer.
    pub failed: u32,
    /// Orders that went on without its answer.
    pub skipped: u32,
    /// Orders that were stored for it to do later.
    pub delayed: u32,
}

/// The end of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestResult {
    /// The order's number.
    pub order: u32,
    pub at: Time,
    /// The index of the version that ran it.
    pub version: u8,
    /// Whether it succeeded; `None` if the program declined it.
    pub succeeded: Option<bool>,
}

/// An item that was sent out, or that deduplication held back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    /// Its name, such as `parcel`.
    pub item: String,
    /// The order's number.
    pub order: u32,
    /// Whether the order has had this item before.
    pub is_repeat: bool,
    /// Whether it was held back.
    pub is_skipped: bool,
}

/// The database's contents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DatabaseView {
    pub id: ProcessId,
    /// The rows that programs use by name.
    pub rows: Vec<RowView>,
    /// The columns of the orders table, including those that programs name in vain.
    pub columns: Vec<ColumnView>,
    /// The order number of an outbox row that has not been committed yet.
    pub uncommitted_message: Option<u32>,
    /// Whether the latest commit wrote both a row and an outbox row.
    pub wrote_both: bool,
    /// The times in which it was crashed or paused.
    pub outages: Vec<Outage>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowView {
    pub name: String,
    /// Its committed value.
    pub value: i64,
    /// The value that an open transaction has written.
    pub uncommitted: Option<i64>,
    /// The value of the latest write, if that was rolled back.
    pub rolled_back: Option<i64>,
}

/// A column of the orders table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ColumnView {
    pub name: String,
    /// Its states, each from its time on. It is absent before the first.
    pub states: Vec<(Time, ColumnState)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnState {
    /// It doesn't exist.
    Absent,
    /// Some rows have no value in it.
    HasNulls,
    /// Every row has a value.
    Filled,
}

/// An outbox, or a queue's messages for one service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueueView {
    /// The database or the queue.
    pub store: ProcessId,
    /// Every message so far, oldest first.
    pub messages: Vec<QueuedMessage>,
}

/// A message in an outbox or a queue.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QueuedMessage {
    /// The order's number.
    pub order: u32,
    /// The index of the version that wrote it.
    pub version: u8,
    pub fields: Vec<String>,
    /// The time at which it was stored.
    pub stored_at: Time,
    /// The time at which it was acknowledged or lost.
    pub removed_at: Option<Time>,
    /// Whether its store lost it before it was acknowledged.
    pub is_lost: bool,
    /// The number of times that it was delivered.
    pub deliveries: u32,
    /// The number of times that its consumer failed on it.
    pub failures: u32,
}
