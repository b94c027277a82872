//! Rolls a new price out to the shops: in stages through the store, by a script, or with a release.

use std::sync::Arc;

use model::op::{Op, Outcome};
use sim::{ProcessId, Span, Time};

use crate::command::{Command, decode, set_price, stage_price};
use crate::{CoordinationConfig, Ctx, Message, Note, PriceDelivery, ProcessIdLayout, Role, Timer};

/// The factor by which each stage reaches more shops than the previous one.
const STAGE_GROWTH: u8 = 3;

/// The operator's rollout policy and progress.
#[derive(Clone, Debug)]
pub struct Rollout {
    pub target_price: i64,
    pub updated_shop_count: u8,
    /// The number of shops in the first stage of a rollout through the store.
    pub canary_shop_count: u8,
    /// The wait between two stages.
    pub bake_time: Span,
    /// The latest positive price that reached every shop. Shops outside a stage keep it, and a rollback restores it.
    stable_price: i64,
    /// The unacknowledged write of a stage or rollback, which is retried until it succeeds.
    pending_write: Option<Op>,
    /// Whether the next stage is waiting for `pending_write`.
    stage_blocked: bool,
    /// The time of the rollback, unless a new price was set since.
    rolled_back_at: Option<Time>,
    /// Whether a shop has reported a giveaway that the operator hasn't noticed yet.
    alarm_pending: bool,
    layout: ProcessIdLayout,
    config: Arc<CoordinationConfig>,
}

impl Rollout {
    pub fn new(layout: ProcessIdLayout, config: Arc<CoordinationConfig>) -> Self {
        let price = config.initial_price.into();
        Self {
            target_price: price,
            updated_shop_count: layout.dynamic_price_shop_count,
            canary_shop_count: u8::try_from(config.canary_shop_count).unwrap_or(u8::MAX),
            bake_time: config.rollout_bake_time,
            stable_price: price,
            pending_write: None,
            stage_blocked: false,
            rolled_back_at: None,
            alarm_pending: false,
            layout,
            config,
        }
    }

    /// Starts a rollout. Returns the write to send to the store, if any.
    pub(super) fn begin(&mut self, price: i64, ctx: &mut Ctx<'_>) -> Option<Op> {
        (self.target_price, self.updated_shop_count, self.rolled_back_at) = (price, 0, None);
        self.send_price(self.layout.dynamic_price_shop_count, self.layout.shop_count, ctx);
        let write = self.next_stage(ctx);
        // If one write is the whole rollout, retrying it is up to the caller.
        self.pending_write.take_if(|_| self.updated_shop_count == self.layout.dynamic_price_shop_count);
        write
    }

    pub(super) fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) -> Option<Op> {
        if timer == Timer::NextRolloutStage {
            self.stage_blocked = self.pending_write.is_some();
            return if self.stage_blocked { None } else { self.next_stage(ctx) };
        }
        self.alarm_pending = false;
        if self.target_price > 0 {
            return None;
        }
        // A rollback reaches every shop at once.
        ctx.note(Note::PriceRolledBack(self.stable_price));
        (self.target_price, self.updated_shop_count, self.rolled_back_at) = (self.stable_price, 0, Some(ctx.clock()));
        self.send_price(self.layout.dynamic_price_shop_count, self.layout.shop_count, ctx);
        self.extend_to(self.layout.dynamic_price_shop_count, ctx)
    }

    /// Handles the outcome of an operator's operation. Returns the operation if it must be retried.
    pub(super) fn on_outcome(&mut self, op: Op, outcome: &Outcome, ctx: &mut Ctx<'_>) -> Option<Op> {
        let is_pending = self.pending_write.as_ref() == Some(&op);
        if *outcome != Outcome::Written {
            return is_pending.then_some(op);
        }
        if let Command::SetPrice(Some(price @ 1..)) = decode(&op).command
            && self.config.price_delivery != PriceDelivery::PushByScript
        {
            self.stable_price = price;
        }
        if is_pending {
            self.pending_write = None;
            if core::mem::take(&mut self.stage_blocked) {
                ctx.set_timer(Timer::NextRolloutStage, self.bake_time);
            }
        }
        None
    }

    /// Handles a giveaway. Long after a rollback, a shop that gets its price by message must have missed it.
    pub(super) fn on_giveaway(&mut self, shop: ProcessId, ctx: &mut Ctx<'_>) {
        let (Some(delay), Role::Shop(nth)) = (self.config.price_rollback_delay, self.layout.role_of(shop)) else {
            return;
        };
        let gets_price_by_message =
            self.config.price_delivery == PriceDelivery::PushByScript || nth >= self.layout.dynamic_price_shop_count;
        if self.target_price <= 0 && !self.alarm_pending {
            self.alarm_pending = true;
            ctx.set_timer(Timer::PriceRollbackDue, delay);
        } else if gets_price_by_message && self.rolled_back_at.is_some_and(|at| ctx.clock().since(at) >= delay) {
            self.send_price(nth, nth + 1, ctx);
        }
    }

    fn next_stage(&mut self, ctx: &mut Ctx<'_>) -> Option<Op> {
        let all = self.layout.dynamic_price_shop_count;
        let shops = match self.config.price_delivery {
            _ if self.bake_time == Span::ZERO => all,
            PriceDelivery::PushByScript => self.updated_shop_count + 1,
            PriceDelivery::Watch | PriceDelivery::Poll => {
                self.updated_shop_count.saturating_mul(STAGE_GROWTH).max(self.canary_shop_count)
            }
        };
        ctx.note(Note::RolloutStageStarted(self.target_price, shops.min(all)));
        self.extend_to(shops.min(all), ctx)
    }

    /// Extends the rollout to the first `shops` shops.
    fn extend_to(&mut self, shops: u8, ctx: &mut Ctx<'_>) -> Option<Op> {
        let already_reached = core::mem::replace(&mut self.updated_shop_count, shops);
        let done = shops == self.layout.dynamic_price_shop_count;
        if done {
            ctx.cancel_timer(Timer::NextRolloutStage);
        } else {
            ctx.set_timer(Timer::NextRolloutStage, self.bake_time);
        }
        if self.config.price_delivery == PriceDelivery::PushByScript {
            self.send_price(already_reached, shops, ctx);
            if done && self.target_price > 0 {
                self.stable_price = self.target_price;
            }
            return None;
        }
        let write =
            if done { set_price(self.target_price) } else { stage_price(self.target_price, shops, self.stable_price) };
        (self.pending_write, self.stage_blocked) = (Some(write), false);
        self.pending_write.clone()
    }

    fn send_price(&self, from: u8, to: u8, ctx: &mut Ctx<'_>) {
        (from..to).for_each(|nth| ctx.send(self.layout.shop_id(nth), Message::NewPrice(self.target_price)));
    }
}
