//! Reads HTML as a browser does, token by token.
//!
//! The tokenizer is generic, so it is compiled with whoever names it. It is named here, in a crate that every profile
//! optimises: within `cutset`, it would take seconds after each edit of a lesson.

pub use html5gum::{StartTag, Token};

/// The tokens of a text, and what is wrong with it as tokens among them.
pub fn tokens(html: &str) -> Box<dyn Iterator<Item = Token> + '_> {
    Box::new(html5gum::Tokenizer::new(html).map(|Ok(token)| token))
}
