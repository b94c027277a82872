//! The WASM module that reads scenarios. It holds every protocol, so it is fetched only for them.

use wasm_bindgen::prelude::wasm_bindgen;

/// Turns a scenario into the code of its run.
#[wasm_bindgen]
pub fn open_scenario(name: &str, bytes: &[u8]) {
    file_reader::open_scenario(name, bytes);
}

fn main() {}
