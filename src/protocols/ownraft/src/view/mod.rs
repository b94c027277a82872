//! Fills Raft's picture from the agreed fields.

use model::headline::ExplainCauses;
use model::protocol_view::{ClientDisplay, ProtocolView, ServerDisplay, ServerState};
use model::view::EventKind;
use sim::ProcessId;

use crate::invariants::Invariant;
use crate::{Note, OwnRaft, OwnRaftProcess};

impl ProtocolView for OwnRaft {
    fn server_count(&self) -> u8 {
        self.cluster.server_count()
    }

    fn server_display(&self, _id: ProcessId, state: ServerState<'_, Self>) -> ServerDisplay {
        let plain = ServerDisplay { keeps_log: true, ..ServerDisplay::follower_named("Follower") };
        let ServerState::Up(OwnRaftProcess::Server(server)) = state else { return plain };
        ServerDisplay { role: server.fields.role, epoch: server.fields.term, ..plain }
    }

    fn client_display(&self, process: &OwnRaftProcess) -> ClientDisplay {
        let client = &process.client().expect("asked of clients alone").inner;
        ClientDisplay {
            target_server: Some(client.target()),
            acked_ops: client.answered.0,
            timed_out_ops: 0,
            failed_ops: 0,
        }
    }

    fn note_kind(_note: &Note) -> EventKind {
        EventKind::OtherProtocolStep
    }

    fn invariant_applies(&self, nth: usize) -> bool {
        Invariant::ALL[nth].first_stage() <= self.cluster.config.stage
    }
}

impl ExplainCauses for OwnRaft {}
