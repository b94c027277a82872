//! Tests that cross stages but need the crate's private items.

mod controls;
mod docs;
mod fixture;
mod prose;
mod schema;
mod vocabulary;
