//! Works out whether a system still does its job, from what its protocol [reports](crate::protocol_view::ReportsService).
//!
//! - `access` turns the servers' supplies into an answer for each client, at one moment.
//! - `history` replays the run, to find when those answers changed.
//! - `forecast` lets a copy of the run go on by itself, to tell an interruption from a stop.
//! - `seen` counts the outcomes of requests, which is all there is if the protocol can't tell.
//! - `culprits` picks the faults that an obstacle comes from.
//! - `losses` finds the writes that are gone.
//! - `disruption` estimates the downtime of a hunt's run.

pub(crate) mod access;
pub(crate) mod culprits;
pub(crate) mod disruption;
pub(crate) mod forecast;
pub(crate) mod history;
pub(crate) mod losses;
pub(crate) mod seen;
