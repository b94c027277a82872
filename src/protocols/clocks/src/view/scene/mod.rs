//! The trace scene: clocks, stamped writes and the messages that carry them.

mod causality;
mod evidence;
mod traffic;
mod wall_clock;
mod writes;

use model::protocol_view::FiguresAndScenes;
use model::view::scene::clocks::{ClocksView, ReplicaHistory, StampEvidence};
use model::view::scene::trace::{MessageFate, TRACE_ROWS_MAX, TraceRow, recent_events};
use model::view::scene::{SceneKind, SceneView};
use model::words::Names;
use sim::{ProcessId, Protocol as _, Timeline};

use self::writes::KeyHistory;
use crate::{Clocks, StampKind};

type Event = sim::Event<Clocks>;

/// The number of events before the cursor that the scene is made from.
const EVENTS_MAX: usize = 800;

impl FiguresAndScenes<Self> for Clocks {
    fn scene(&self, kind: SceneKind, names: &Names, timeline: &Timeline<Self>) -> Option<SceneView> {
        let fits = kind == SceneKind::Trace && usize::from(self.process_count()) <= TRACE_ROWS_MAX;
        fits.then(|| SceneView::Clocks(Box::new(self.clocks_view(names, timeline))))
    }
}

impl Clocks {
    fn clocks_view(&self, names: &Names, timeline: &Timeline<Self>) -> ClocksView {
        let events: Vec<&Event> = recent_events(timeline, EVENTS_MAX).collect();
        let history = KeyHistory::of(timeline, &events);
        let (trace, mut routine) = traffic::gather(timeline, self.rows(), &events, &history);
        let replica = |id| ReplicaHistory {
            clock: wall_clock::settings(timeline.world(), &events, id),
            held: history.held_values(id),
        };
        let replicas: Vec<_> = (0..self.replica_count).map(ProcessId).map(replica).collect();
        let last_two = &history.writes[history.writes.len().saturating_sub(2)..];
        let evidence = match self.config.timestamp_kind {
            StampKind::Wall => StampEvidence::Durations(evidence::gap_and_skew(names, &history.writes)),
            StampKind::Hybrid => {
                StampEvidence::Durations(evidence::lead_and_limit(names, last_two, &replicas, &self.config))
            }
            StampKind::Lamport => StampEvidence::Counts(evidence::counts(timeline, &events, last_two)),
            StampKind::Vector => evidence::vectors(timeline, &events, last_two),
        };
        let counts = if let StampEvidence::Counts(counts) = &evidence { &counts[..] } else { &[] };
        routine.retain(|message| {
            message.fate == MessageFate::InFlight || counts.iter().any(|it| it.is_on_chain && it.message == message.id)
        });
        ClocksView { trace, routine, key: history.key.to_owned(), replicas, writes: history.stamped(), evidence }
    }

    /// Puts each client next to the first replica it can reach: above the first replica, and below any other.
    fn rows(&self) -> Vec<TraceRow> {
        let replicas = || (0..self.replica_count).map(ProcessId);
        let home = |client| replicas().find(|replica| self.are_linked(*replica, client)).unwrap_or(ProcessId(0));
        let mut rows = Vec::new();
        for replica in replicas() {
            let start = rows.len();
            let clients = (self.replica_count..self.process_count()).map(ProcessId).filter(|it| home(*it) == replica);
            rows.extend(clients.map(|client| TraceRow::new(client, "")));
            rows.insert(if replica.0 == 0 { rows.len() } else { start }, TraceRow::new(replica, ""));
        }
        rows
    }
}
