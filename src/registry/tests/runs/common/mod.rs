//! What the tests of whole runs share: five servers, A to E, and a client that writes.

use model::scenario::ClientConfig;
use model::testing;
pub(crate) use model::testing::{action_at, ms};
use model::view::{NodeView, Role, Status};
use protocol_raft::RaftConfig;
use registry::{ProtocolConfig, Run, Scenario};
use sim::{ProcessId, Span, Target, Time};

/// The processes with these letters.
pub(crate) fn targets(letters: &str) -> Vec<Target> {
    letters.bytes().map(|letter| Target::Process(ProcessId(letter - b'A'))).collect()
}

/// The process with this letter.
pub(crate) fn target(letter: &str) -> Target {
    targets(letter).remove(0)
}

/// Five servers and one client that writes each 100 ms, for 30 s.
pub(crate) fn five(seed: u64) -> Scenario {
    let protocol = ProtocolConfig::Raft(RaftConfig::default());
    let clients = vec![writer("c1", Some(100))];
    Scenario { seed, ..testing::scenario(protocol, "ABCDE".chars(), clients, ms(30_000)) }
}

/// A client with a link to every server.
pub(crate) fn writer(name: &str, every_ms: Option<u64>) -> ClientConfig {
    ClientConfig { op_interval: every_ms.map(Span::from_millis), ..testing::client(name, 2_000) }
}

/// The running leaders at the cursor, as (letter, term).
pub(crate) fn leaders(run: &Run) -> Vec<(String, u64)> {
    let leads = |node: &NodeView| node.role == Role::Leader && node.status == Status::Up;
    run.view().nodes.into_iter().filter(leads).map(|node| (node.name, node.epoch)).collect()
}

/// Which promises are broken at the cursor.
pub(crate) fn broken(run: &Run) -> Vec<String> {
    let broken = |promise: model::view::InvariantView| {
        promise.violation.map(|b| format!("{}, {}: {}", promise.name, b.at, b.description))
    };
    run.view().invariants.into_iter().filter_map(broken).collect()
}

/// The first moment up to `until` at which something holds, looking each millisecond.
pub(crate) fn first(run: &mut Run, until: Time, holds: impl Fn(&Run) -> bool) -> Option<Time> {
    while run.cursor_time() < until {
        if holds(run) {
            return Some(run.cursor_time());
        }
        run.seek(run.cursor_time() + Span::from_millis(1));
    }
    None
}
