//! What runs in a Web Worker (`src/page/attack/worker.js`): the attacks. There is no window here.

use attacks::{Report, encode_message};
use js_sys::{Date, Function};
use wasm_bindgen::JsValue;

/// How long reports on runs are collected before they are posted, in ms.
const BATCH_MS: f64 = 40.0;

type Job = fn(&str, &mut dyn FnMut(Report)) -> Result<(), String>;

pub(crate) fn attack_lab(job: &str, post: &Function) {
    model::words::lazy::install_refusal_text();
    run_and_post_reports(attacks::run_job, job, post);
}

/// Has a chunk of its own, so that an attack on a lab doesn't fetch the interpreter.
pub(crate) fn attack_script(job: &str, post: &Function) {
    run_and_post_reports(attacks::repair::run_repair_job, job, post);
}

pub(crate) fn attack_raft(job: &str, post: &Function) {
    run_and_post_reports(attacks::repair::run_raft_job, job, post);
}

fn run_and_post_reports(work: Job, job: &str, post: &Function) {
    let (mut batch, mut posted_at) = (Vec::new(), Date::now());
    let mut report = |report: Report| {
        let is_urgent = matches!(report, Report::Finished | Report::Replayed { .. } | Report::Warnings(_));
        batch.push(report);
        if is_urgent || Date::now() - posted_at >= BATCH_MS {
            let _ = post.call1(&JsValue::NULL, &encode_message(&core::mem::take(&mut batch)).into());
            posted_at = Date::now();
        }
    };
    if let Err(why) = work(job, &mut report) {
        report(Report::Failed(why));
    }
    report(Report::Finished);
}
