//! Mistakes that depend on values. A handler is run again, by engines that notice them, and its result is thrown away.

use core::cell::RefCell;

use model::view::sequence::Warning;
use rhai::{Dynamic, Engine, NativeCallContext};
use sim::ProcessId;

use super::warning;
use crate::Cluster;
use crate::interpreter::{Call, engine};

/// The properties of arrays, strings and numbers. On a map they are fields like any other.
pub(super) const BUILT_IN_PROPERTIES: [&str; 7] = ["len", "is_empty", "chars", "bytes", "is_zero", "is_odd", "is_even"];

thread_local! {
    static ENGINES: [Engine; 2] = [noticing_comparisons(), noticing_properties()];
    static COMPARISONS: RefCell<Vec<Warning>> = RefCell::default();
    static PROPERTIES: RefCell<Vec<(u32, String)>> = RefCell::default();
}

/// `is_field` tells the names that the script gives to fields of its own.
pub(super) fn warnings(
    cluster: &Cluster,
    node: ProcessId,
    call: &Call,
    is_field: &dyn Fn(&str) -> bool,
) -> Vec<Warning> {
    ENGINES.with(|engines| {
        for noticing in engines {
            engine::execute_with(noticing, cluster, node, call, false);
        }
    });
    let properties = PROPERTIES.take().into_iter().filter(|(_, name)| !is_field(name)).map(|(line, name)| Warning {
        line,
        message: format!("on a map, `.{name}` is a field that isn't set. Write `.{name}()`"),
    });
    let mut warnings: Vec<Warning> = properties.chain(COMPARISONS.take()).collect();
    warnings.dedup();
    warnings
}

fn noticing_comparisons() -> Engine {
    const UNSET: &str = "with a value that isn't set is always false. Give the value a default, as in `(value ?? 0)`";
    const MIXED: &str =
        "between a string and a number is always false. Compare two numbers, or convert with `parse_int(text)`";
    fn notice(context: &NativeCallContext, problem: &str) -> bool {
        let found = warning(context.call_position(), format!("`{}` {problem}", context.fn_name()));
        COMPARISONS.with_borrow_mut(|all| all.push(found));
        false
    }
    let mut engine = engine::engine();
    // Otherwise Rhai doesn't look for overloads.
    engine.set_fast_operators(false);
    for operator in ["<", "<=", ">", ">="] {
        engine
            .register_fn(operator, |context: NativeCallContext, (): (), _: Dynamic| notice(&context, UNSET))
            .register_fn(operator, |context: NativeCallContext, _: Dynamic, (): ()| notice(&context, UNSET))
            .register_fn(operator, |context: NativeCallContext, _: &str, _: i64| notice(&context, MIXED))
            .register_fn(operator, |context: NativeCallContext, _: i64, _: &str| notice(&context, MIXED));
    }
    engine
}

/// Rhai doesn't say whether a missing field is read or assigned, so this engine adds it either way. That would mislead
/// the other one.
fn noticing_properties() -> Engine {
    let mut engine = engine::engine();
    engine.on_map_missing_property(|map, name, _| {
        if name == "len" || name == "is_empty" {
            PROPERTIES.with_borrow_mut(|all| all.push((engine::current_line(), name.to_owned())));
        }
        map.entry(name.into()).or_default().try_into()
    });
    engine
}
