//! What the playground does with a file: it turns a scenario into the code of a run, and judges a history.
//!
//! This is a WASM module of its own, which runs in a worker (`src/page/dropped/worker.js`). It knows no page: it says
//! what it finds as JSON ([`News`]). The README says why it is apart from the app.

mod board;
mod history;
mod news;
mod scenario;
mod shown;

use wasm_bindgen::prelude::wasm_bindgen;

use history::Given;
use news::News;

#[wasm_bindgen]
extern "C" {
    /// The worker's way to the page.
    fn tell(news: &str);
}

/// Reads a file, and tells the page how far it is and what it finds. `initial`, `model` and `pairs` are the options of
/// `cutset check` of these names, empty unless given; `initial` has one on each line.
#[wasm_bindgen]
pub fn open_file(name: &str, bytes: &[u8], initial: &str, model: &str, pairs: &str) {
    let tell = |news: News| tell(&serde_json::to_string(&news).expect("news is strings, numbers and lists"));
    open(name, bytes, Given { initial, model, pairs }, &tell);
}

fn open(name: &str, bytes: &[u8], given: Given<'_>, tell: &dyn Fn(News)) {
    let likeness = scenario::likeness(name, bytes);
    if likeness == scenario::Likeness::Sure {
        return tell(scenario::read(name, bytes));
    }
    tell(match history::judge(name, bytes, given, tell) {
        News::Unreadable { .. } if likeness == scenario::Likeness::Maybe => scenario::read(name, bytes),
        news => news,
    });
}

#[cfg(test)]
mod tests;
