//! The cash book and its till: one balance on a machine that knows nothing about the service.
//!
//! It sees only the fencing token in each request (Kleppmann, "Making the lock safe with fencing"; a sequencer in
//! Chubby §2.4).

use std::sync::Arc;

use model::process::RoleHandler;
use sim::ProcessId;

use crate::disk::LedgerState;
use crate::{CoordinationConfig, CoordinationProcess, Ctx, DiskWrite, Message, Note};

/// The amount that a cashier pays out per round.
pub(crate) const PAYOUT: i64 = 10;

#[derive(Clone, Debug)]
pub struct Ledger {
    pub state: LedgerState,
    config: Arc<CoordinationConfig>,
}

impl Ledger {
    pub fn new(state: LedgerState, config: Arc<CoordinationConfig>) -> Self {
        Self { state, config }
    }
}

impl RoleHandler<CoordinationProcess> for Ledger {
    fn on_message(&mut self, cashier: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        let Message::LedgerRequest { fencing_token: token, balance } = message else { return };
        let (state, is_write) = (&mut self.state, balance.is_some());
        let is_duplicate =
            is_write && state.last_write_token_by_cashier.iter().any(|(by, latest)| *by == cashier && *latest >= token);
        let checks_token = self.config.fencing_enabled && (is_write || !self.config.broken_rules.fence_writes_only);
        if checks_token && !is_duplicate && token < state.highest_fencing_token {
            ctx.note(Note::StaleTokenRejected { cashier, token, highest_token: state.highest_fencing_token });
            return ctx.send(cashier, Message::LedgerResponse { fencing_token: token, is_write, balance: None });
        }
        if checks_token {
            state.highest_fencing_token = state.highest_fencing_token.max(token);
        }
        if let Some(to) = balance.filter(|_| !is_duplicate) {
            ctx.note(Note::LedgerWriteAccepted { cashier, old_balance: state.balance, new_balance: to });
            (state.balance, state.total_paid_out) = (to, state.total_paid_out + PAYOUT);
            state.last_write_token_by_cashier.retain(|(by, _)| *by != cashier);
            state.last_write_token_by_cashier.push((cashier, token));
        }
        ctx.write(DiskWrite::Ledger(state.clone()));
        ctx.fsync();
        ctx.send(cashier, Message::LedgerResponse { fencing_token: token, is_write, balance: Some(state.balance) });
    }
}
