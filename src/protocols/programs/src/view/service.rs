//! What can hold a request up.

use model::Op;
use model::protocol_view::{Reach, ReportsService};
use model::view::service::Obstacle;
use sim::{ProcessId, World};

use crate::message::Message;
use crate::{Programs, Role};

impl ReportsService<Self> for Programs {
    fn is_awaited(&self, message: &Message) -> bool {
        message.is_awaited()
    }

    /// Finds a row lock that a transaction can't give back.
    fn bottleneck(&self, _client: ProcessId, _op: Option<&Op>, world: &World<Self>, reach: &Reach) -> Option<Obstacle> {
        let database = self.code.config.database_node?;
        let Role::Store(store) = &world.process(database)?.role else { return None };
        store
            .database
            .awaited_holders()
            .find_map(|holder| Some(Obstacle::LockHeld { holder, absence: Some(reach.absence(database, holder)?) }))
    }
}
