//! The data of a get or a put, which both its coordinator and the trace keep.

use std::sync::Arc;

use sim::ProcessId;

use crate::version::{Version, Versions};

type ResponsesSoFar = Vec<(ProcessId, Arc<Versions>)>;

/// The two operations of the interface (§4.1).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum RequestKind {
    Put(Arc<Version>),
    /// Holds each server's response, in order of arrival.
    Get(ResponsesSoFar),
}
