//! Compresses with Brotli, and orders data so that it compresses better.
//!
//! The encoder is generic, so it gets the optimisation level of the crate that calls it. This crate is optimised in every
//! profile, while `site-generator` is unoptimised when it builds the stock site.

mod similarity;

use brotli::enc::BrotliEncoderParams;
pub use similarity::order_by_similarity;

pub fn brotli(mut content: &[u8], params: &BrotliEncoderParams) -> Vec<u8> {
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut content, &mut compressed, params).expect("writing to memory does not fail");
    compressed
}
