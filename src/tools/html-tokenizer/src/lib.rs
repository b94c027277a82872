//! A non-generic wrapper around html5gum's HTML tokenizer.
//!
//! Generic code gets the optimisation level of the crate that instantiates it, and this crate is optimised in every
//! profile. Inside the unoptimised `site-generator`, tokenizing would take seconds after each edit of a lesson.

pub use html5gum::{StartTag, Token};

/// Tokenizes HTML. Syntax errors appear in the stream as [`Token::Error`].
pub fn tokens(html: &str) -> Box<dyn Iterator<Item = Token> + '_> {
    Box::new(html5gum::Tokenizer::new(html).map(|Ok(token)| token))
}

/// Like [`tokens`], with each token's byte offsets.
pub fn spanned_tokens(html: &str) -> Box<dyn Iterator<Item = Token<usize>> + '_> {
    let emitter = html5gum::DefaultEmitter::<usize>::new_with_span();
    Box::new(html5gum::Tokenizer::new_with_emitter(html, emitter).map(|Ok(token)| token))
}
