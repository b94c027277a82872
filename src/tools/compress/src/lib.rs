//! Compresses with Brotli, and orders data for that.
//!
//! The encoder is generic, so it gets the optimisation level of the crate that calls it. This crate is optimised in every
//! profile, while `cutset` is unoptimised when it builds the site.

mod similarity;

use brotli::enc::BrotliEncoderParams;
pub use similarity::order_by_similarity;

/// Returns the content, compressed.
pub fn brotli(mut content: &[u8], params: &BrotliEncoderParams) -> Vec<u8> {
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut content, &mut packed, params).expect("writing to memory does not fail");
    packed
}
