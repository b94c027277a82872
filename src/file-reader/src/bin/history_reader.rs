//! The WASM module that reads every file first.

use wasm_bindgen::prelude::wasm_bindgen;

/// Checks a history. Returns `false` if the file should go to `scenario_reader` instead.
#[wasm_bindgen]
pub fn open_history(file_name: &str, bytes: &[u8], initial: &str, model: &str, pairs: &str) -> bool {
    file_reader::open_history(file_name, bytes, file_reader::CheckOptions { initial, model, pairs })
}

fn main() {}
