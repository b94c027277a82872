//! Reads a file dropped on the playground: it converts a scenario to a run code, or checks a history.
//!
//! The two binaries are WASM modules that run in a Web Worker. They have no access to the page, and send it
//! [`FileReport`]s as JSON. The README explains why they are built separately from the page's WASM.

mod history;
mod scenario;
mod summary;
#[cfg(test)]
mod tests;

use labs::file_reader_report::FileReport;
use wasm_bindgen::prelude::wasm_bindgen;

use scenario::LooksLikeScenario;

pub use history::CheckOptions;

#[wasm_bindgen]
extern "C" {
    /// Defined by the worker's script.
    #[wasm_bindgen(js_name = tell)]
    fn post_to_page(json: &str);
}

/// Checks a history, and sends the progress and the result to the page.
///
/// Returns `false` if the file should go to [`open_scenario`] instead.
pub fn open_history(file_name: &str, bytes: &[u8], options: CheckOptions<'_>) -> bool {
    let Some(result) = try_as_history(file_name, bytes, options, &|progress| send(&progress)) else { return false };
    send(&result);
    true
}

/// Sends a scenario's run code, or its errors, to the page.
pub fn open_scenario(file_name: &str, bytes: &[u8]) {
    send(&scenario::read(file_name, bytes));
}

fn send(report: &FileReport) {
    post_to_page(&serde_json::to_string(report).expect("plain data always serializes"));
}

fn try_as_history(
    file_name: &str,
    bytes: &[u8],
    options: CheckOptions<'_>,
    on_progress: &dyn Fn(FileReport),
) -> Option<FileReport> {
    let looks_like_scenario = scenario::detect(file_name, bytes);
    if looks_like_scenario == LooksLikeScenario::Yes {
        return None;
    }
    match history::read_and_check(file_name, bytes, options, on_progress) {
        FileReport::Unreadable { .. } if looks_like_scenario == LooksLikeScenario::Maybe => None,
        result => Some(result),
    }
}
