//! The crate's integration tests, in one binary, because each binary takes seconds to link.
#![cfg(feature = "read")]

mod attack;
mod blame;
mod cache;
mod common;
mod course;
mod golden;
mod headlines;
mod instructions;
mod mutants;
mod own_course;
mod parts;
mod predictions;
mod problems;
mod promises;
mod recount;
mod repairs;
mod replay;
mod routes;
mod sentences;
mod telling;
mod tried;
mod why;
