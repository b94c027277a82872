//! What the playground does with a file: it turns a scenario into the code of a run, and judges a history.
//!
//! Its two programs are WASM modules, which run in a worker (`src/page/dropped/worker.js`). It knows no page: it says
//! what it finds as JSON (`labs::file_report`). The README says why it is apart from the app.

mod board;
mod history;
mod scenario;
mod shown;

use wasm_bindgen::prelude::wasm_bindgen;

pub use history::Given;
use labs::file_report::FileReport;
use scenario::Likeness;

#[wasm_bindgen]
extern "C" {
    /// The worker's way to the page.
    fn tell(report: &str);
}

/// Judges a history, and tells the page how far it is and what it finds. False if the file is meant as a scenario.
pub fn open_history(name: &str, bytes: &[u8], given: Given<'_>) -> bool {
    as_history(name, bytes, given, &|report| tell_page(&report)).map(|report| tell_page(&report)).is_some()
}

/// Tells the page the run of a scenario, or what is wrong with it.
pub fn open_scenario(name: &str, bytes: &[u8]) {
    tell_page(&scenario::read(name, bytes));
}

fn tell_page(report: &FileReport) {
    tell(&serde_json::to_string(report).expect("report is strings, numbers and lists"));
}

fn as_history(name: &str, bytes: &[u8], given: Given<'_>, tell: &dyn Fn(FileReport)) -> Option<FileReport> {
    let likeness = scenario::likeness(name, bytes);
    let report = (likeness != Likeness::Sure).then(|| history::judge(name, bytes, given, tell));
    report.filter(|report| likeness == Likeness::No || !matches!(report, FileReport::Unreadable { .. }))
}

#[cfg(test)]
mod tests;
