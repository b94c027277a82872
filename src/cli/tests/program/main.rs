//! Tests that run the built `cutset`.

mod draft;
mod output;
#[cfg(unix)]
mod room;
#[cfg(unix)]
mod serve;
#[cfg(unix)]
mod test_server;
