//! A shop shows the latest price that it knows and sells lamps at that price.

use std::sync::Arc;

use model::process::RoleHandler;
use sim::{ProcessId, Span};

use crate::command::{PRICE, price_for_shop};
use crate::store::{CallResult, ReadKind, StoreCall};
use crate::{
    CoordinationConfig, CoordinationProcess, Ctx, DiskWrite, Message, Note, PriceDelivery, ProcessIdLayout, Session,
    Timer,
};

#[derive(Clone, Debug)]
pub struct Shop {
    /// Started only if the shop watches or polls.
    pub session: Session,
    pub price: i64,
    /// The version of the price key at the last read; 0 until the key is found.
    pub price_version: u32,
    /// The number of lamps given away since the shop last started.
    pub zero_price_sales: u32,
    /// The prices waiting to be released, one at a time, oldest first.
    pub prices_awaiting_deploy: Vec<i64>,
    nth: u8,
    layout: ProcessIdLayout,
    config: Arc<CoordinationConfig>,
}

impl Shop {
    pub fn new(nth: u8, layout: ProcessIdLayout, config: Arc<CoordinationConfig>, price: Option<i64>) -> Self {
        let session = Session::new((0..layout.server_count).map(ProcessId).collect(), nth, Arc::clone(&config));
        let price = price.unwrap_or(config.initial_price.into());
        let (price_version, zero_price_sales, prices_awaiting_deploy) = Default::default();
        Self { session, price, price_version, zero_price_sales, prices_awaiting_deploy, nth, layout, config }
    }

    /// Returns the way that the shop learns the price, or `None` if the price is in a file.
    pub fn price_delivery(&self) -> Option<PriceDelivery> {
        (self.nth < self.layout.dynamic_price_shop_count).then_some(self.config.price_delivery)
    }

    fn read_price(&mut self, ctx: &mut Ctx<'_>) {
        let kind =
            if self.config.price_delivery == PriceDelivery::Watch { ReadKind::LocalWithWatch } else { ReadKind::Local };
        self.session.call(StoreCall::Read(PRICE.to_owned(), kind), ctx);
    }

    fn show(&mut self, price: i64, ctx: &mut Ctx<'_>) {
        if core::mem::replace(&mut self.price, price) != price {
            ctx.note(Note::PriceChanged(price));
            ctx.write(DiskWrite::ShopPrice(price));
            ctx.fsync();
        }
    }

    fn sell(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(every) = self.config.sale_interval {
            ctx.set_timer(Timer::NextSale, every);
        }
        if self.price <= 0 {
            self.zero_price_sales += 1;
            ctx.note(Note::ZeroPriceSale);
            if self.config.price_rollback_delay.is_some() {
                ctx.send(self.layout.operator_id(), Message::ZeroPriceSale);
            }
        }
    }
}

impl RoleHandler<CoordinationProcess> for Shop {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        // Stagger the shops' sales and polls.
        let (position, shops) = (u64::from(self.nth) + 1, u64::from(self.layout.shop_count));
        let first_delay = |every: Span| Span(every.0 * position / shops);
        if let Some(every) = self.config.sale_interval {
            ctx.set_timer(Timer::NextSale, first_delay(every));
        }
        if self.price_delivery() == Some(PriceDelivery::Poll) {
            ctx.set_timer(Timer::PollPrice, first_delay(self.config.price_poll_interval));
        }
        if matches!(self.price_delivery(), Some(PriceDelivery::Watch | PriceDelivery::Poll)) {
            self.session.start(ctx);
            self.read_price(ctx);
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::ShopPageRequest(id) => {
                ctx.note(Note::ShopPageServed(from, self.price));
                ctx.send(from, Message::ShopPageResponse(id, self.price));
            }
            Message::NewPrice(price) if self.price_delivery().is_some() => self.show(price, ctx),
            Message::NewPrice(price) if self.prices_awaiting_deploy.last() == Some(&price) => {}
            Message::NewPrice(price) => {
                if self.prices_awaiting_deploy.is_empty() {
                    ctx.set_timer(Timer::ShopRedeployDone, self.config.shop_redeploy_duration);
                }
                self.prices_awaiting_deploy.push(price);
            }
            _ => {
                let update = self.session.on_message(from, &message, ctx);
                if let Some(CallResult::Value(Some((value, version)))) = &update.answer {
                    self.price_version = *version;
                    self.show(price_for_shop(value, self.nth).unwrap_or(self.price), ctx);
                } else if update.watch_fired || update.expired {
                    // A watch fires once and carries no value, so the shop rereads the key and sets a new watch.
                    self.read_price(ctx);
                }
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::PollPrice => {
                ctx.set_timer(Timer::PollPrice, self.config.price_poll_interval);
                self.read_price(ctx);
            }
            Timer::NextSale => self.sell(ctx),
            Timer::ShopRedeployDone => {
                let price = self.prices_awaiting_deploy.remove(0);
                self.show(price, ctx);
                if !self.prices_awaiting_deploy.is_empty() {
                    ctx.set_timer(Timer::ShopRedeployDone, self.config.shop_redeploy_duration);
                }
            }
            _ => self.session.on_timer(timer, ctx),
        }
    }
}
