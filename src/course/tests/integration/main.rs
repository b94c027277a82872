//! The crate's integration tests, in one binary, because each binary takes seconds to link.

mod attack;
mod blame;
mod cache;
mod common;
mod experiments;
mod golden;
mod headlines;
mod instructions;
mod lesson_features;
mod lesson_text;
mod listed_files;
mod mutants;
mod own_course;
mod predictions;
mod problems;
mod promises;
mod recount;
mod repairs;
mod replay;
mod round_trip;
mod routes;
mod sentences;
mod stock_course;
mod why;
