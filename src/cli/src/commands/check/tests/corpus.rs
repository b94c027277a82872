//! Saves these tests' histories for `tests/browser/specs/long/dropped-agrees.test.js`, which checks that the playground
//! and the command report the same for each.

use std::cell::Cell;
use std::path::Path;

/// Only the tests that generate random histories have more.
const HISTORIES_PER_TEST_MAX: u32 = 150;

thread_local! {
    // Each test runs on its own thread, which is named after it.
    static HISTORY_COUNT: Cell<u32> = const { Cell::new(0) };
}

/// Writes a history into the folder `CUTSET_CORPUS`, if that variable is set.
pub(super) fn save(history: &[u8]) {
    let index = HISTORY_COUNT.get();
    if index >= HISTORIES_PER_TEST_MAX {
        return;
    }
    HISTORY_COUNT.set(index + 1);
    let Some(folder) = std::env::var_os("CUTSET_CORPUS") else { return };
    let thread = std::thread::current();
    let test_name = thread.name().and_then(|path| path.rsplit("::").next()).unwrap();
    std::fs::write(Path::new(&folder).join(format!("{test_name}-{index}")), history).unwrap();
}
