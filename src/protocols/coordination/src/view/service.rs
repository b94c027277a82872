//! Whether the store takes writes, and whether the cashiers get their turns.

use model::collections::members::Members;
use model::protocol_view::{ProbePlan, Reach, ReportsService, Supply};
use model::view::service::{Obstacle, Operation, Support};
use sim::{ProcessId, Span, World};

use crate::cashier::CashierProgramStep;
use crate::command::LOCK;
use crate::{Coordination, CoordinationProcess, Note, PriceDelivery, Role, Server};

impl ReportsService<Self> for Coordination {
    /// A script tells the shops without the store, and customers ask only shops, so those are just requests.
    fn operations(&self) -> Vec<Operation> {
        let has_customers = (0..).zip(&self.clients).any(|(nth, _)| self.is_customer(nth));
        let payouts = (self.layout.cashier_count > 0).then_some(Operation::Payouts);
        let store = [Operation::Writes, Operation::Reads].into_iter().filter(|_| !self.has_script());
        payouts
            .into_iter()
            .chain(store)
            .chain((has_customers || self.has_script()).then_some(Operation::Requests))
            .collect()
    }

    fn is_asked_by(&self, operation: Operation, client: ProcessId) -> bool {
        let Role::Client(nth) = self.layout.role_of(client) else { return false };
        match operation {
            Operation::Writes | Operation::Reads => !self.is_customer(nth),
            Operation::Requests => self.is_customer(nth),
            _ => false,
        }
    }

    fn can_tell(&self, operation: Operation) -> bool {
        operation != Operation::Requests
    }

    fn supplies(&self, operation: Operation, world: &World<Self>, reach: &Reach) -> Vec<Supply> {
        vec![match operation {
            Operation::Requests => Supply::of_any(reach.servers(), reach),
            Operation::Payouts => self.payout_supply(world, reach),
            _ => self.store_supply(world, reach),
        }]
    }

    fn changes_supplies(&self, note: &Note) -> bool {
        self.layout.cashier_count > 0 && matches!(note, Note::Committed(..) | Note::SessionExpired)
    }

    fn left_behind(&self, world: &World<Self>, reach: &Reach) -> Members {
        let serving = self.store_supply(world, reach).serving;
        // While the store serves nobody, that is the news.
        let count = if self.has_script() || serving.is_empty() { 0 } else { self.layout.dynamic_price_shop_count };
        let shops = (0..count).map(|nth| self.layout.shop_id(nth));
        shops.filter(|shop| reach.reached_by(*shop).intersection(serving).is_empty()).collect()
    }

    /// A new leader gives every session a whole timeout.
    fn recovery_time(&self) -> Span {
        self.raft.recovery_time() + Span(self.config.session_timeout.0 * 2)
    }

    /// The first client of a lab with shops sets their price.
    fn probe_plan(&self) -> Option<ProbePlan> {
        let plan = self.raft.probe_plan()?;
        Some(ProbePlan {
            timeout: plan.timeout.max(self.config.request_timeout),
            has_one_writer: false,
            is_first_client_reserved: self.layout.shop_count > 0,
            ..plan
        })
    }
}

impl Coordination {
    fn has_script(&self) -> bool {
        self.layout.shop_count > 0 && self.config.price_delivery == PriceDelivery::PushByScript
    }

    fn is_customer(&self, nth: u8) -> bool {
        let nearest = self.clients[usize::from(nth)].linked_servers.first();
        nearest.is_some_and(|id| self.layout.role_of(*id) != Role::Server)
    }

    /// A follower forwards a write to the leader, and answers once it has applied it.
    fn store_supply(&self, world: &World<Self>, reach: &Reach) -> Supply {
        let servers: Vec<_> = servers(world).map(Server::raft).collect();
        let commits = self.raft.commit_supply(&servers, reach);
        let with_followers = |leaders: Members| {
            let all = leaders.iter().fold(Members::EMPTY, |all, leader| all.union(reach.reached_by(leader)));
            all.intersection(Members::first_n(self.layout.server_count))
        };
        Supply { serving: with_followers(commits.serving), candidates: with_followers(commits.candidates), ..commits }
    }

    /// Whether the first cashier in the queue still waits, because the session before it has ended outside the log.
    fn is_never_told(&self, first: ProcessId, world: &World<Self>) -> bool {
        let Some(CoordinationProcess::Cashier(cashier)) = world.process(first) else { return false };
        self.config.broken_rules.expire_by_client_clock
            && cashier.program_step == CashierProgramStep::AwaitLock
            && !cashier.session.has_open_call()
    }

    fn payout_supply(&self, world: &World<Self>, reach: &Reach) -> Supply {
        let (store, book) = (self.store_supply(world, reach), self.layout.ledger_id());
        if let Some(absence) = reach.halt_of(book) {
            return Supply::blocked(Obstacle::Dependency(absence));
        }
        let leader = match store.reason {
            Ok(support) => support.and_then(Support::leader),
            Err(_) => return store,
        };
        let cashiers = reach.servers().iter().filter(|id| matches!(self.layout.role_of(*id), Role::Cashier(_)));
        let cashiers: Members = cashiers.collect();
        let absence_of = |cashier: ProcessId| {
            let is_served = !reach.reached_by(cashier).intersection(store.serving).is_empty();
            let from_store = || store.serving.iter().find_map(|server| reach.absence(cashier, server));
            reach
                .halt_of(cashier)
                .or_else(|| reach.absence(cashier, book))
                .or_else(|| from_store().filter(|_| !is_served))
        };
        let able: Members = cashiers.iter().filter(|id| absence_of(*id).is_none()).collect();
        if able.is_empty() {
            let absences: Vec<_> = cashiers.iter().filter_map(absence_of).collect();
            let is_any_running = !cashiers.intersection(reach.running()).is_empty();
            let obstacle = Obstacle::of_absences(&absences).filter(|_| is_any_running);
            return Supply::blocked(obstacle.unwrap_or(Obstacle::NoCashier { cashiers }));
        }
        let serving = store.serving;
        let store = leader.and_then(|id| world.process(id)?.server()).map(|leader| &leader.store);
        let session = store.and_then(|store| store.children(LOCK).next()?.1.ephemeral_owner_session);
        let Some(holder) = store.and_then(|store| store.client_of_session(session)).filter(|id| cashiers.contains(*id))
        else {
            // A cashier that gets the lock and can't reach the book keeps the lock for good.
            let is_served = |id: &ProcessId| !reach.reached_by(*id).intersection(serving).is_empty();
            return match cashiers.iter().filter(is_served).find_map(|id| reach.absence(id, book)) {
                Some(absence) => Supply::blocked(Obstacle::Dependency(absence)).with_candidates(able),
                None => Supply::open(able, None),
            };
        };
        let current_session = world.process(holder).and_then(CoordinationProcess::session).and_then(|it| it.id);
        if let Some(absent) =
            cashiers.iter().find(|id| !able.contains(*id)).filter(|_| self.is_never_told(holder, world))
        {
            let obstacle = Obstacle::LockHeld { holder: absent, absence: absence_of(absent) };
            return Supply::blocked(obstacle).with_candidates(able);
        }
        if able.contains(holder) && current_session == session {
            return Supply::open(able, None);
        }
        Supply::blocked(Obstacle::LockHeld { holder, absence: absence_of(holder) }).with_candidates(able)
    }
}

fn servers(world: &World<Coordination>) -> impl Iterator<Item = &Server> {
    world.processes().iter().flatten().filter_map(CoordinationProcess::server)
}
