//! The WASM module that reads scenarios. It contains every protocol, so it is fetched only when needed.

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
pub fn open_scenario(file_name: &str, bytes: &[u8]) {
    file_reader::open_scenario(file_name, bytes);
}

fn main() {}
