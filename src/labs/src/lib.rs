//! Labs as data, their share links, and attacks on them: everything that a page needs of a course.
//!
//! This crate is part of the page's WASM, so it reads neither Markdown nor TOML. The crate `course` does that.

pub mod attack;
pub mod board;
pub mod code;
pub mod file_report;
mod lab;
pub mod link;
pub mod write;

pub use board::Board;
pub use code::{
    BadCode, Sealed, decode, decode_act, decode_lesson_text, decode_own, decode_run, encode, encode_lesson_text,
    encode_run,
};
pub use lab::*;
