//! Catches panics inside a run, so that a hunt can report and shrink them like any other failure.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::panic::{AssertUnwindSafe, PanicHookInfo, catch_unwind, set_hook, take_hook};
use std::sync::Once;

static INSTALL_HOOK: Once = Once::new();

thread_local! {
    /// Whether this thread is inside [`catch_panic`], where panics aren't printed.
    static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
    /// The `file:line` of this thread's latest panic.
    static PANIC_LOCATION: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Calls `function`, and turns a panic into an error of the form `message at file:line`.
///
/// A run that panicked may be in the middle of a step. It can be inspected, but must not be continued.
pub(super) fn catch_panic<T>(function: impl FnOnce() -> T) -> Result<T, String> {
    INSTALL_HOOK.call_once(|| {
        let previous_hook = take_hook();
        set_hook(Box::new(move |info| if IS_CATCHING.get() { record_location(info) } else { previous_hook(info) }));
    });
    let was_catching = IS_CATCHING.replace(true);
    let result = catch_unwind(AssertUnwindSafe(function));
    IS_CATCHING.set(was_catching);
    result.map_err(|payload| {
        let location = PANIC_LOCATION.take().unwrap_or_else(|| "an unknown location".to_owned());
        format!("{} at {location}", panic_message(&*payload))
    })
}

fn record_location(info: &PanicHookInfo<'_>) {
    PANIC_LOCATION.set(info.location().map(|location| format!("{}:{}", location.file(), location.line())));
}

fn panic_message(payload: &(dyn Any + Send)) -> String {
    let text = payload.downcast_ref::<&str>().map(|text| (*text).to_owned());
    text.or_else(|| payload.downcast_ref::<String>().cloned()).unwrap_or_else(|| "a panic without a message".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_is_reported_with_its_message_and_location() {
        assert_eq!(catch_panic(|| 7), Ok(7));
        let error = catch_panic(|| panic!("a constant")).expect_err("the closure panics");
        assert!(error.starts_with("a constant at ") && error.contains("panics.rs:"), "{error}");
        let error = catch_panic(|| panic!("the number {}", 7)).expect_err("the closure panics");
        assert!(error.starts_with("the number 7 at "), "{error}");
    }

    #[test]
    fn state_can_be_inspected_after_a_panic() {
        let mut steps = 0;
        let result = catch_panic(|| {
            for _ in 0..5 {
                steps += 1;
                assert!(steps < 3, "three steps");
            }
        });
        assert!(result.is_err());
        assert_eq!(steps, 3);
    }
}
