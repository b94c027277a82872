//! Messages: calls go down the tiers, and answers come back up.

use core::hash::{Hash, Hasher};

use sim::ProcessId;

/// Identifies a client request. Every call made for it, in any tier, carries this id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId {
    pub client: ProcessId,
    /// Counted per client, from 1.
    pub sequence: u32,
}

/// Identifies one of a caller's calls. Each attempt is a separate call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CallId {
    /// The caller's boot count, because call numbers restart after a crash.
    pub boot_count: u32,
    /// Counted from 1.
    pub sequence: u32,
}

impl CallId {
    /// Returns the id for a round of health checks. No other call has a boot count of 0.
    pub const fn for_health_check(round: u32) -> Self {
        Self { boot_count: 0, sequence: round }
    }

    pub const fn is_health_check(self) -> bool {
        self.boot_count == 0
    }
}

model::named_enum! {
    /// A server's way of handling a health check.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
    pub enum CheckKind {
        /// It waits in the queue, and is as much work as any request.
        #[default]
        Full = "full",
        /// It waits in the queue, but is no work.
        Cheap = "cheap",
        /// It is answered at once, ahead of the queue.
        Priority = "priority",
    }
}

/// A call's optional key, write flag and deadline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CallOptions {
    pub key: Option<u16>,
    pub is_write: bool,
    /// The time from sending until the deadline, in µs, if the caller propagates it.
    pub time_left_us: Option<u32>,
    /// Only health checks have another than the default.
    pub check_kind: CheckKind,
}

/// Default options add nothing to the trace hash, because version 2 links are verified against it.
impl Hash for CallOptions {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.check_kind != CheckKind::Full {
            self.check_kind.hash(state);
        } else if *self != Self::default() {
            (self.key, self.is_write, self.time_left_us).hash(state);
        }
    }
}

/// Messages that bring a spare into service. They are resent with every round of health checks, so any may be lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ScalingMessage {
    /// Client to control plane: `count` of its `pool_size` nodes are unhealthy. The spares follow them in the tier.
    NeedSpares { count: u8, pool_size: u8 },
    /// Control plane to spare.
    StartSpare,
    /// Spare to control plane.
    SpareStatus { ready: bool },
    /// Control plane to client.
    SpareReady(ProcessId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CallResult {
    Succeeded,
    /// The queue was full or the call waited too long. Nothing was done.
    Refused,
    /// The node has lost its data, or a call to the next tier failed.
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Call {
        id: CallId,
        request: RequestId,
        /// Counted from 1.
        attempt: u32,
        /// The caller's tier, counted from 1; 0 for a client.
        caller_tier: u32,
        options: CallOptions,
    },
    Answer {
        id: CallId,
        request: RequestId,
        result: CallResult,
        /// The responder's tier, counted from 1.
        responder_tier: u32,
    },
    Scaling(ScalingMessage),
}

impl Message {
    /// Returns the client request that this message belongs to, if any.
    pub fn request_id(&self) -> Option<RequestId> {
        match self {
            Self::Call { id, request, .. } | Self::Answer { id, request, .. } => {
                (!id.is_health_check()).then_some(*request)
            }
            Self::Scaling(_) => None,
        }
    }

    /// Returns the sender's tier, counted from 1; 0 for a client.
    pub fn sender_tier(&self) -> u32 {
        match self {
            Self::Call { caller_tier, .. } | Self::Answer { responder_tier: caller_tier, .. } => *caller_tier,
            Self::Scaling(_) => 0,
        }
    }
}
