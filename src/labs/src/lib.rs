//! Labs as data, their share links, and attacks on them: everything that a page needs from a course.
//!
//! Start with [`Lab`]. A lab reaches its page, and a run reaches a share link, as a *code*: a short URL-safe string
//! that [`encode_lab`] or [`encode_run`] produces.
//!
//! This crate is part of the page's WASM, so it parses neither Markdown nor TOML. The `course` crate does that.

pub mod attack;
mod encoding;
pub mod file_reader_report;
pub mod history_exercise;
mod lab;
mod lesson_text;
pub mod share_link;
pub mod toml_writer;

pub use encoding::{
    BadCode, Sealed, decode, decode_act, decode_lesson_text, decode_own, decode_run, encode, encode_act,
    encode_lesson_text, encode_run,
};
pub use history_exercise::Board;
pub use lab::{Challenge, Claim, Control, Lab, NamedGoal, Panel, Size, pace};
pub use lesson_text::{
    Attack, Drawing, Holdings, Ledger, LessonText, People, SAID_MAX, Said, Shelf, Stake, Tally, Thing,
};

// Aliases for the modules above.
pub use {file_reader_report as file_report, history_exercise as board, share_link as link, toml_writer as write};
pub mod code {
    pub use crate::encoding::{decode_act, encode_act};
}
