//! What the playground does with a file: it turns a scenario into the code of a run, and judges a history.
//!
//! Its two programs are WASM modules, which run in a worker (`src/page/dropped/worker.js`). It knows no page: it says
//! what it finds as JSON (`news`). The README says why it is apart from the app.

mod board;
mod history;
mod news;
mod scenario;
mod shown;

use wasm_bindgen::prelude::wasm_bindgen;

pub use history::Given;
use news::News;
use scenario::Likeness;

#[wasm_bindgen]
extern "C" {
    /// The worker's way to the page.
    fn tell(news: &str);
}

/// Judges a history, and tells the page how far it is and what it finds. False if the file is meant as a scenario.
#[must_use]
pub fn open_history(name: &str, bytes: &[u8], given: Given<'_>) -> bool {
    as_history(name, bytes, given, &|news| tell_page(&news)).map(|news| tell_page(&news)).is_some()
}

/// Tells the page the run of a scenario, or what is wrong with it.
pub fn open_scenario(name: &str, bytes: &[u8]) {
    tell_page(&scenario::read(name, bytes));
}

fn tell_page(news: &News) {
    tell(&serde_json::to_string(news).expect("news is strings, numbers and lists"));
}

fn as_history(name: &str, bytes: &[u8], given: Given<'_>, tell: &dyn Fn(News)) -> Option<News> {
    let likeness = scenario::likeness(name, bytes);
    let news = (likeness != Likeness::Sure).then(|| history::judge(name, bytes, given, tell));
    news.filter(|news| likeness == Likeness::No || !matches!(news, News::Unreadable { .. }))
}

#[cfg(test)]
mod tests;
