//! Pictures and predicates take facts from a view's typed fields, never from its wording.
//!
//! This finds a field of display text that is compared with a literal or taken apart. It doesn't follow variables.

use crate::metadata::package;
use crate::source::{Module, read_modules};

const DISPLAY_TEXTS: [&str; 7] = [".label", ".label()", "_label", ".role_name", ".caption", ".text", ".result"];
/// The code that follows an inspected text, without spaces and with empty literals.
const INSPECTIONS: [&str; 9] =
    ["==\"", "!=\"", "{\"\"=>", ",\"\"|", ".contains(\"", ".starts_with(\"", ".ends_with(\"", ".strip_", ".split"];

fn inspections(module: &Module) -> Vec<String> {
    let code: String = module.code.split_whitespace().collect();
    let patterns = DISPLAY_TEXTS.iter().flat_map(|text| INSPECTIONS.map(|inspection| [text, inspection].concat()));
    patterns.filter(|pattern| code.contains(pattern)).collect()
}

#[test]
fn no_fact_is_read_from_a_label() {
    for name in ["pictures", "viz", "check", "ui"] {
        for module in read_modules(&package(name).src) {
            let found = inspections(&module);
            assert!(found.is_empty(), "{name}::{} has {found:?}: give the view a typed field", module.name());
        }
    }
}

#[test]
fn inspecting_a_label_is_found_and_showing_it_is_not() {
    for code in [r#"a.label == "cut""#, r#"matches!(a.text, "x" | "y")"#, r#"match a.role_name { "x" => 1 }"#] {
        assert_eq!(inspections(&Module::new("a.rs", code)).len(), 1, "{code}");
    }
    assert!(inspections(&Module::new("a.rs", r#"[a.label, ": ", name].concat()"#)).is_empty());
}
