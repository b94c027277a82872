//! The messages between the servers, their users and the book.
//!
//! ZooKeeper and etcd rely on TCP to keep a client's messages in order. Links here drop, duplicate and reorder, so
//! every [`ClientRequest`] and [`ServerResponse`] is self-contained.

use std::sync::Arc;

use protocol_raft as raft;
use sim::OpId;

use crate::store::{CallResult, KeyChange, Proposal, StoreCall};

pub(crate) type Price = i64;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Log replication and elections, between servers.
    Raft(raft::Message),
    /// From a client to its server.
    Request(Arc<ClientRequest>),
    /// From a server to a client.
    Response(Arc<ServerResponse>),
    /// A client's call, forwarded by a follower to the leader.
    ForwardToLeader(Arc<Proposal>),
    /// A follower's report to the leader that it has heard from a session.
    SessionKeepAlive {
        session: u64,
        wall_clock_us: i64,
    },
    /// A cashier's request to read the balance, or to write it if `balance` is set.
    LedgerRequest {
        fencing_token: u32,
        balance: Option<i64>,
    },
    /// The book's response, which echoes the request's token. `balance` is `None` if the token is stale.
    LedgerResponse {
        fencing_token: u32,
        is_write: bool,
        balance: Option<i64>,
    },
    /// A new price for a shop, from a script or a release.
    NewPrice(Price),
    /// A customer's request for a shop's page.
    ShopPageRequest(OpId),
    ShopPageResponse(OpId, Price),
    /// A shop's report that it sold a lamp for nothing.
    ZeroPriceSale,
}

/// A ping, optionally carrying a call.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClientRequest {
    /// Increases with each request from this client.
    pub request_number: u64,
    pub session_id: Option<u64>,
    /// The highest log index that the client has seen (the last zxid; ZooKeeper paper §4.4).
    pub last_seen_index: u64,
    /// The watched keys. The client knows of no change to them up to `last_seen_index`.
    pub watched_keys: Vec<String>,
    /// The pending call and its number, which increases with each call.
    pub pending_call: Option<(u64, StoreCall)>,
    /// The client's wall clock, in µs. Used only under `expire_by_client_clock`.
    pub wall_clock_micros: i64,
}

/// Everything that a server has pending for a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ServerResponse {
    /// The number of the latest [`ClientRequest`] received from this client.
    pub request_number: u64,
    pub applied_index: u64,
    /// The first change to each watched key after the client's `last_seen_index`, oldest first.
    pub watch_events: Vec<KeyChange>,
    /// A call's number and its result.
    pub call_result: Option<(u64, CallResult)>,
    pub expired_session_id: Option<u64>,
}
