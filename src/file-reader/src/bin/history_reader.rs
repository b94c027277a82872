//! The WASM module that reads every file first.

use wasm_bindgen::prelude::wasm_bindgen;

/// Judges a history, and returns false if the file is meant as a scenario.
#[wasm_bindgen]
pub fn open_history(name: &str, bytes: &[u8], initial: &str, model: &str, pairs: &str) -> bool {
    file_reader::open_history(name, bytes, file_reader::Given { initial, model, pairs })
}

fn main() {}
