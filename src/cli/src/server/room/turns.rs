//! The participants who wait to act on a joint run.
//!
//! The server only keeps the queue. The projector's window applies each turn, and reports that in the field `turns`.

use serde::Serialize;
use serde_json::Value;

use super::error::RoomError;
use super::limits;
use super::messages::{RaisedHand, Turn};
use super::seat_id::SeatId;

/// The fields `joint` and `turns`.
#[derive(Clone, Copy)]
pub(super) struct JointFields<'a> {
    pub(super) run: &'a Value,
    pub(super) turns: &'a Value,
}

impl<'a> JointFields<'a> {
    fn is_holder(self, seat: SeatId) -> bool {
        self.run["open"] == "one" && self.turns["holder"] == String::from(seat)
    }

    fn accepts(self, seat: SeatId, turn: &Turn) -> bool {
        let is_open = self.run["open"] == "room" || self.is_holder(seat);
        is_open && self.run["plays"] == true && self.run["round"] == turn.round
    }

    /// Returns what the projector made of a seat's last turn.
    fn last_outcome(self, seat: SeatId) -> &'a Value {
        &self.turns["last"][String::from(seat)]
    }

    /// Returns the raised hands that the projector has seen, which a restarted server hasn't.
    fn known_hands(self) -> Vec<SeatId> {
        let hands = self.turns["hands"].as_array().filter(|_| !self.run.is_null()).into_iter().flatten();
        hands.filter_map(|seat| SeatId::parse(seat.as_str()?).ok()).collect()
    }

    fn has_handled(self, seat: SeatId, turn: &Turn) -> bool {
        self.last_outcome(seat)["n"].as_u64().is_some_and(|last| turn.number <= last)
    }
}

#[derive(Debug, Serialize)]
struct WaitingTurn {
    seat: SeatId,
    #[serde(flatten)]
    turn: Turn,
}

/// Its members are part of the presenter's view.
#[derive(Debug, Default, Serialize)]
pub(super) struct TurnQueue {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    waiting: Vec<WaitingTurn>,
    /// The seats that have raised a hand, in that order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    hands: Vec<SeatId>,
    #[serde(skip)]
    joint_id: Option<u64>,
}

/// What one participant learns of the queue.
#[derive(Debug, Serialize)]
pub(super) struct SeatStatus<'a> {
    holds: bool,
    /// Its place among the raised hands, from 1.
    hand: Option<usize>,
    /// The number of turns before its waiting one.
    ahead: Option<usize>,
    last: &'a Value,
}

impl TurnQueue {
    /// Queues a turn, unless it is a repeat. Returns whether it was new.
    pub(super) fn add_turn(&mut self, seat: SeatId, turn: Turn, joint: JointFields) -> Result<bool, RoomError> {
        let own = self.waiting.iter().find(|waiting| waiting.seat == seat);
        if joint.has_handled(seat, &turn) || own.is_some_and(|own| own.turn.number == turn.number) {
            return Ok(false);
        }
        if !joint.accepts(seat, &turn) {
            return Err(RoomError::NotOpenToSeat);
        }
        if own.is_some() || self.waiting.len() >= limits::WAITING_TURNS {
            return Err(RoomError::TooManyTurns);
        }
        self.waiting.push(WaitingTurn { seat, turn });
        Ok(true)
    }

    /// Returns whether the hand was down before.
    pub(super) fn add_hand(&mut self, seat: SeatId, hand: &RaisedHand, joint: JointFields) -> Result<bool, RoomError> {
        if joint.run["id"] != hand.joint_id || joint.run["open"] != "one" {
            return Err(RoomError::NotOpenToSeat);
        }
        let is_new = !self.hands.contains(&seat);
        self.hands.extend(is_new.then_some(seat));
        Ok(is_new)
    }

    /// Drops what the presenter's latest fields have settled.
    pub(super) fn prune(&mut self, joint: JointFields) {
        self.waiting.retain(|WaitingTurn { seat, turn }| joint.accepts(*seat, turn) && !joint.has_handled(*seat, turn));
        let joint_id = joint.run["id"].as_u64();
        if joint_id != self.joint_id {
            *self = Self { joint_id, hands: joint.known_hands(), waiting: Vec::new() };
        }
    }

    pub(super) fn remove_seat(&mut self, seat: SeatId) {
        self.waiting.retain(|waiting| waiting.seat != seat);
        self.hands.retain(|other| *other != seat);
    }

    pub(super) fn status_of<'a>(&self, seat: SeatId, joint: JointFields<'a>) -> Option<SeatStatus<'a>> {
        (!joint.run.is_null()).then(|| SeatStatus {
            holds: joint.is_holder(seat),
            hand: self.hands.iter().position(|other| *other == seat).map(|index| index + 1),
            ahead: self.waiting.iter().position(|waiting| waiting.seat == seat),
            last: joint.last_outcome(seat),
        })
    }
}
