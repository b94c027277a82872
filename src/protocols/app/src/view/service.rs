//! Which services can reach the database. Whether a request then succeeds depends on pools, caches and timeouts.

use model::collections::members::Members;
use model::protocol_view::{Reach, ReportsService, Supply};
use model::view::service::Operation;
use sim::World;

use crate::App;

impl ReportsService<Self> for App {
    fn can_tell_of_stops(&self, _operation: Operation) -> bool {
        true
    }

    fn supplies(&self, _operation: Operation, _world: &World<Self>, reach: &Reach) -> Vec<Supply> {
        let database = self.database_id();
        let services = Members::first_n(database.0);
        let running = services.intersection(reach.running());
        let can_answer = |id| self.config.broken_rules.ack_before_commit || reach.reached_by(id).contains(database);
        let serving: Members = running.iter().filter(|id| can_answer(*id)).collect();
        vec![match running.iter().find_map(|id| reach.obstacle_between(id, database)) {
            _ if !serving.is_empty() => Supply::open(serving, None),
            Some(obstacle) => Supply::blocked(obstacle),
            None => Supply::blocked(reach.none_running(services)),
        }]
    }
}
