//! The histories of these tests as files, for `tests/browser/specs/long/dropped-agrees.test.js`: the page has to say of
//! each what the command says.

use std::cell::Cell;
use std::path::Path;

/// How many are kept of one test. Only those that make histories up by the thousand have more.
const KEPT_MAX: u32 = 150;

thread_local! {
    static KEPT: Cell<u32> = const { Cell::new(0) };
}

/// Writes a history into the folder that `CUTSET_CORPUS` names, if it names one.
pub(super) fn keep(history: &[u8]) {
    let nth = KEPT.replace(KEPT.get() + 1);
    let Some(folder) = (nth < KEPT_MAX).then(|| std::env::var_os("CUTSET_CORPUS")).flatten() else { return };
    let thread = std::thread::current();
    let test = thread.name().and_then(|name| name.rsplit("::").next()).unwrap();
    std::fs::write(Path::new(&folder).join(format!("{test}-{nth}")), history).unwrap();
}
