//! Reads a file in a Web Worker (`src/page/dropped/worker.js`). Each file gets a new one, so its memory goes with it.

use js_sys::Array;
use labs::file_reader_report::FileReport;
use viz::dom::events::Listener;
use viz::dom::page::{document, find_in_page};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{File, MessageEvent, Url, Worker};

const MIB_MAX: u32 = 8;

/// The options of `cutset check`, as typed. An empty one is detected.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct CheckOptions {
    pub(super) initial_value: String,
    pub(super) model: String,
    pub(super) pairs: String,
}

/// A file that is being read. Dropping it stops the worker.
pub(super) struct WorkerJob {
    worker: Worker,
    _listeners: [Listener; 2],
}

impl Drop for WorkerJob {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Starts reading, and calls `on_report` with the progress and the result. An error is the result at once.
pub(super) fn start_reading_file(
    file: &File,
    options: &CheckOptions,
    on_report: impl Fn(FileReport) + Clone + 'static,
) -> Result<WorkerJob, FileReport> {
    if file.size() > f64::from(MIB_MAX << 20) {
        return Err(FileReport::TooLong { why: format!("This page reads files of up to {MIB_MAX} MiB.") });
    }
    let failed = |why: &str| FileReport::Failed { why: why.to_owned() };
    let not_loaded =
        move || failed("The script that reads files didn’t load. Check your connection and open the file again.");
    // The worker would resolve a relative address against its own.
    let address = |name| {
        Url::new_with_base(&find_in_page("[data-dropped]")?.get_attribute(name)?, &document().url().ok()?)
            .ok()
            .map(|url| url.href())
    };
    let reader = address("data-reader")
        .ok_or_else(|| failed("The code that reads files isn’t built yet. Open the file again in a minute."))?;
    let worker = address("data-worker").and_then(|script| Worker::new(&script).ok()).ok_or_else(not_loaded)?;
    let on_error = on_report.clone();
    let listeners = [
        Listener::new(&worker, "error", move |_| on_error(not_loaded())),
        Listener::new(&worker, "message", move |event| {
            let json = event.unchecked_into::<MessageEvent>().data().as_string().unwrap_or_default();
            on_report(serde_json::from_str(&json).unwrap_or_else(|_| not_loaded()));
        }),
    ];
    let request: Array = [&reader, &options.initial_value, &options.model, &options.pairs]
        .into_iter()
        .map(JsValue::from)
        .chain([file.into()])
        .collect();
    worker.post_message(&request).map_err(|_| not_loaded())?;
    Ok(WorkerJob { worker, _listeners: listeners })
}
