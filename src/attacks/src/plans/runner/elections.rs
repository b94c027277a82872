//! Starts and wins elections, through nothing but the election timers.

use model::collections::members::Members;
use protocol_ownraft::{ELECTION_TIMER, Server, Stage};
use sim::{Action, ProcessId};

use super::{ROUND_TRIP, Runner, TICK};

/// A script may count the firings of its election timer before it acts.
const FIRINGS_MAX: u32 = 40;
/// A candidate may need several elections to catch up with the others' terms.
const ELECTIONS_MAX: u32 = 5;

impl Runner {
    /// Starts an election, and waits out any pre-vote. Returns `None` unless the server reacts to its timer.
    pub(super) fn time_out(&mut self, id: ProcessId) -> Option<()> {
        let term = self.server(id).filter(|server| !server.fields.is_leader())?.fields.term;
        self.fire_until_reaction(id)?;
        self.wait_until(ROUND_TRIP, |it| {
            it.is_idle() || it.server(id).is_some_and(|server| server.fields.term != term)
        });
        Some(())
    }

    pub(super) fn fire_once(&mut self, id: ProcessId) -> Option<()> {
        self.server(id)?.election_timer.filter(|_| !self.network.is_over())?;
        self.network.act(Action::Expire { target: id.into(), timer: ELECTION_TIMER.to_owned() });
        Some(())
    }

    fn fire_until_reaction(&mut self, id: ProcessId) -> Option<()> {
        let reaction = |server: &Server| (server.fields.term, server.sent_count);
        let server = self.server(id).filter(|server| !server.fields.is_leader())?;
        let is_behind =
            self.servers().any(|other| other.fields.log.last_position() > server.fields.log.last_position());
        // In that stage, voters don't have to compare logs yet.
        if is_behind && self.network.scenario.protocol.stage == Stage::Replicate {
            return None;
        }
        let before = reaction(server);
        for _ in 0..FIRINGS_MAX {
            let state = self.server(id)?.node.this.clone();
            self.fire_once(id)?;
            match self.server(id)? {
                server if reaction(server) != before => return Some(()),
                server if server.node.this == state => break,
                _ => {}
            }
        }
        None
    }

    /// Returns `None` unless the server ends up as the leader.
    pub(super) fn elect(&mut self, id: ProcessId) -> Option<()> {
        let is_leader = |it: &Self| it.is_leader(id);
        for attempt in 0..ELECTIONS_MAX {
            let term = self.server(id)?.fields.term;
            let ahead = self.reachable(id).find(|other| other.fields.term > term).map(|other| other.id);
            if is_leader(self) {
                let Some(ahead) = ahead else { return Some(()) };
                if !self.wait_until(self.behaviour.round, |it| !is_leader(it)) {
                    // Its heartbeats are being ignored, so a request for its vote has to tell it of the new term.
                    self.time_out(ahead);
                    self.wait_until(self.behaviour.round, |it| !is_leader(it)).then_some(())?;
                }
                continue;
            }
            if attempt % 2 == 0 {
                self.time_out_voters(id);
            }
            self.time_out(id)?;
            self.wait_until(ROUND_TRIP + TICK, |it| is_leader(it) || it.is_idle());
            if is_leader(self) {
                return Some(());
            }
            // Voters that timed out may have used their vote in this term.
            if ahead.is_none() && !self.behaviour.has_sticky_leader {
                break;
            }
        }
        None
    }

    /// Makes the voters give up on their leader, if they need to. Their own requests for votes are lost.
    pub(super) fn time_out_voters(&mut self, candidate: ProcessId) {
        if !self.behaviour.has_sticky_leader || !self.has_had_leader {
            return;
        }
        let reachable: Members = self.reachable(candidate).map(|server| server.id).collect();
        for voter in reachable.without(candidate).iter() {
            if self.fire_until_reaction(voter).is_some() {
                let requests: Vec<_> = reachable.iter().flat_map(|to| self.network.new_messages(voter, to)).collect();
                for id in requests {
                    self.network.act(Action::DropMessage(self.network.select(id)));
                }
            }
        }
    }
}
