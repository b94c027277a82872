//! Histories of clients as files: reading them, and the words for what [`check`] finds in them. `cutset check` and the
//! playground share it. It opens no file and prints nothing.
//!
//! # The format of a history
//!
//! One JSON object a line, one line an event, in the order in which the events happened. That order alone is what
//! verdicts rest on, never the times.
//!
//! ```json
//! {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1, "time": 10}
//! {"process": 1, "type": "invoke", "f": "read", "key": "x", "time": 12}
//! {"process": 0, "type": "ok", "f": "write", "key": "x", "value": 1, "time": 20}
//! {"process": 1, "type": "ok", "f": "read", "key": "x", "value": 1, "time": 25}
//! ```
//!
//! - `process`: which client, a whole number or a name; a number `n` is told as `Cn`. A process does one operation at
//!   a time.
//! - `type`: `invoke` when the client asks; then, at most once, `ok` when it was done and answered, `fail` if it was
//!   not done and never will be, `info` if nobody knows. What ends as `info`, or never ends, may take effect at any
//!   later moment, or never. Its process asks nothing any more: a client that goes on is a new process, and
//!   told as one if it keeps its name. Only who may hold a lock has to take a new name.
//! - `f`: what is asked, the same in both events of an operation, or left out in the second; see below.
//! - `key`: on which register, key, lock or queue; leave it out if there is one. The end need not repeat it.
//! - `value`: what is written, or what was read: nothing (`null`, or left out), true or false, a whole number, text,
//!   or a list of these. The end of a write need not repeat what was written. What comes with `fail` and `info` is not
//!   looked at. A number and text of its digits are one value, unless text is appended or `--exact-values` is given.
//!   The report says so where that happened.
//! - `time`: a whole number in any unit. Only pictures show it; it may be missing, and may step back.
//!
//! What can be asked, by model:
//!
//! - **register**: `read`, whose `ok` has the value that was found; `write`, with a value; `cas` (compare-and-set), with
//!   `[expected, new]`. A `cas` that was set ends as `ok` with `true`, with its pair, or with no value; one that found
//!   something else ends as `ok` with `false`. That is an answer: `fail` means that the comparison never happened.
//! - **kv**: the same, also under the names `get` and `put`, and `append`, which puts text at the end of what the key
//!   has. What an append leaves is text, even if there was a number before.
//! - **mutex**: `acquire` and `release`. Only the process that acquired the lock can release it.
//! - **queue**: `enqueue`, with a value; `dequeue`, whose `ok` has the value that came out, or none if the queue was
//!   found empty.
//!
//! Before the first event a key holds nothing, a lock is free, and a queue is empty, unless `--initial` says otherwise:
//! a value for a register or a key, the process that holds a lock, the list of what is in a queue.
//!
//! # Transactions
//!
//! A history whose first event has the `f` `txn`, or a value that lists operations, is one of transactions, as in
//! Jepsen's `rw-register` and `list-append` tests:
//!
//! ```json
//! {"process": 0, "type": "invoke", "f": "txn", "value": [["r", "x", null], ["append", "x", 2], ["w", "y", 3]]}
//! {"process": 0, "type": "ok", "f": "txn", "value": [["r", "x", [1]], ["append", "x", 2], ["w", "y", 3]]}
//! ```
//!
//! - Each operation is `r` (or `read`), `w` (or `write`) or `append`, then a key and a value. A key is either a register
//!   that is written or a list that is appended to. Every write to a key needs a value of its own, and none is `null`.
//! - `ok` repeats the operations with what the reads found. After `fail` nobody may see the writes. After `info`, or
//!   without an end, the transaction counts as committed if one of its writes was read, and its own reads are ignored.
//!   An end without an `invoke` is a whole transaction, which began after the previous one of its process.
//! - `process` may be left out. An end then belongs to the earliest open transaction that asks the same.
//! - There is always a verdict on `read-committed`, `snapshot-isolation` and `serializable`, none of which depends on the
//!   order of the events. `--consistency` picks the level that sets the exit code, `serializable` unless given.
//!   `strict-serializable` and `strongest` add a verdict on strict serializability. The other names that Elle knows get the
//!   verdict that follows from these four, or exit code 3 if none does.
//! - `--initial` applies to registers, and `--steps` and `--memory` to the search for an order of the writes. `--model`,
//!   `--pairs` and `--html` are refused, and `--jobs` has no effect.
//!
//! The anomalies and the limits are described in `src/check/src/transactions/README.md`.
//!
//! # What else is read
//!
//! - **JSON** over several lines, and with one list around all events, which may be the field `history`, `events`,
//!   `operations` or `ops` of an object.
//! - **EDN**, as Jepsen and Knossos write it: the same fields as keywords, in maps, in one vector or list or in none.
//! - **Logs**, whose lines have the events between others: as Jepsen writes them (`0 :invoke :write 5` at the end of the
//!   line), or as a map at the end of the line.
//! - **A folder** of Jepsen's store: the first of these that is in it, or in the folder `latest` in it, and not empty:
//!   `history.edn`, `history.edn.gz`, `history.jsonl`, `history.json`, `history.txt`, `jepsen.log`.
//! - Any of them packed with gzip, and in UTF-16.
//!
//! A history in which no operation succeeded is refused, because it tests nothing.
//!
//! Read over are: events of the nemesis, and of processes that are keywords and ask what no client does; objects without
//! `process` and `f`; fields with other names, unless one is nearly `key` or `value` where that is missing. An event may
//! have 16 MiB, and 100 brackets within each other. There as here a `:fail` never happened.
//!
//! Where every value is a pair `[key value]`, as `jepsen.independent` has them, the pairs are split, and the report says
//! so; `--pairs whole` takes them for values of one register.

mod clients;
mod event;
pub mod first;
mod form;
mod log;
mod pairs;
mod reader;
pub mod report;
mod text;
pub mod transactions;
mod workload;

use std::fmt;

pub use first::First;
pub use pairs::Pairs;
pub use reader::{Reading, Recorded, read};
pub use text::text;

/// Why a history can't be read, in words that say what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem(pub String);

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Problem {}
