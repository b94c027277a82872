//! The smallest history of each anomaly.

use check::history::EventType;
use check::transactions::AnomalyKind::{self, *};
use check::transactions::KeyKind::{self, List, Register};
use check::transactions::Level;

use super::store::{LoggedTransaction, Op};

const BOTH: &[KeyKind] = &[List, Register];

/// Each anomaly with the kinds of key on which it shows, and transactions in the notation of [`parse`].
pub(super) const CATALOG: [(AnomalyKind, &[KeyKind], &str); 24] = [
    (UnwrittenValue, BOTH, "wx1 | rx7"),
    (DuplicateElement, &[List], "wx1 | rx11"),
    (IncompatibleOrder, &[List], "wx1 | wx2 | rx12 | rx21"),
    (IncompatibleOrder, &[List], "wx1 wx2 | rx21"),
    (Internal, BOTH, "wx1 rx"),
    (Internal, BOTH, "rx1 wx1"),
    (DirtyWrite, &[List], "wx1 wy1 | wx2 wy2 | rx12 | ry21"),
    (AbortedRead, BOTH, "wx1 fail | rx1"),
    (IntermediateRead, BOTH, "wx1 wx2 | rx1"),
    (CircularFlow, BOTH, "wx1 ry1 | wy1 rx1"),
    (NonRepeatableRead, BOTH, "rx rx1 | wx1"),
    (LostUpdate, BOTH, "rx wx1 | rx wx2"),
    (LostUpdate, &[List], "rx wx2 | wx1 | rx12"),
    (ReadSkew, BOTH, "wx1 wy1 | rx ry1"),
    (ReadSkew, BOTH, "wx1 wy1 info | rx ry1"),
    (LongFork, BOTH, "wx1 | wy1 | rx1 ry | rx ry1"),
    (Nonadjacent, BOTH, "wx1 | wy1 | wz1 | rx1 ry | ry1 rz | rz1 rx"),
    (WriteSkew, BOTH, "rx ry wx1 | rx ry wy1"),
    (AntiDependencyCycle, BOTH, "rx wy1 | ry wz1 | rz wx1"),
    // The read-only anomaly of Fekete, O'Neil & O'Neil (2004).
    (AntiDependencyCycle, BOTH, "rx ry wx1 | ry wy1 | rx ry1"),
    (NoWriteOrder(Level::SnapshotIsolation), &[Register], "wx1 wy1 | wx2 wy2 | rx1 ry2 | rx2 ry1"),
    (NoWriteOrder(Level::SnapshotIsolation), &[Register], "wx1 wy1 | wx2 wz1 | rx1 rz1 | rx2 ry1"),
    (NoWriteOrder(Level::Serializable), &[Register], "wx1 wy1 | rx1 wy2 | ry1 wx2"),
    (NoWriteOrder(Level::Serializable), &[Register], "wx1 wy1 wz1 | rx1 wy2 | ry1 wz2 | rz1 wx2"),
];

/// Parses transactions separated by `|`. `wx1` writes 1 to x, `rx12` reads [1 2] from it, and `fail` or `info` sets the
/// outcome. The keys don't collide with those of a simulated store.
pub(super) fn parse(kind: KeyKind, text: &str) -> Vec<LoggedTransaction> {
    let parse_transaction = |(text, time): (&str, u64)| {
        let mut transaction =
            LoggedTransaction { kind, ops: Vec::new(), completion: EventType::Ok, span: (time, time) };
        for word in text.split_whitespace() {
            let key = 1_000_000 + u64::from(word.as_bytes()[1]);
            let values: Vec<u64> = word.chars().filter_map(|digit| digit.to_digit(10)).map(u64::from).collect();
            match word {
                "fail" => transaction.completion = EventType::Fail,
                "info" => transaction.completion = EventType::Info,
                _ if word.starts_with('w') => transaction.ops.push(Op::Write(key, values[0])),
                _ => transaction.ops.push(Op::Read(key, values)),
            }
        }
        transaction
    };
    text.split('|').zip(0..).map(parse_transaction).collect()
}
