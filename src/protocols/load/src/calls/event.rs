//! A caller's report of its last step, from which the monitor traces requests.

use model::view::scene::queue::Flow;

use crate::message::{CallId, RequestId};
use crate::note::CallFailure;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CallEvent {
    /// An attempt was sent for the request or job `owner`.
    Sent { call: CallId, request: RequestId, owner: u32, attempt: Flow },
    /// The attempt with this sequence number was answered or timed out.
    Closed { call: u32, failure: Option<CallFailure> },
    /// The `nth` of an owner's logical calls needs no more attempts.
    Settled { request: RequestId, nth: usize, how: Settlement },
}

/// The end of a logical call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Settlement {
    Answered,
    AnsweredAfterHedge,
    AnsweredAfterRetry,
    /// It failed, or was given up because another of the owner's calls did.
    Failed,
}
