//! Pictures and predicates take facts from a view's typed fields, never from its wording.
//!
//! This finds a field of display text that is compared with a literal or taken apart. It doesn't follow variables.

use std::path::Path;

use crate::source::{bare, sources, without_tests};

const DISPLAY_TEXTS: [&str; 7] = [".label", ".label()", "_label", ".role_name", ".caption", ".text", ".result"];
/// What follows a text that is inspected, in code without spaces and with empty literals.
const INSPECTIONS: [&str; 9] =
    ["==\"", "!=\"", "{\"\"=>", ",\"\"|", ".contains(\"", ".starts_with(\"", ".ends_with(\"", ".strip_", ".split"];

fn inspections(code: &str) -> Vec<String> {
    let code: String = bare(without_tests(code)).split_whitespace().collect();
    let patterns = DISPLAY_TEXTS.iter().flat_map(|text| INSPECTIONS.map(|inspection| [text, inspection].concat()));
    patterns.filter(|pattern| code.contains(pattern)).collect()
}

#[test]
fn no_fact_is_read_from_a_label() {
    for folder in ["src", "../check/src", "../ui/src"] {
        for path in sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)) {
            let found = inspections(&std::fs::read_to_string(&path).unwrap());
            assert!(found.is_empty(), "{} has {found:?}: give the view a typed field", path.display());
        }
    }
}

#[test]
fn inspecting_a_label_is_found_and_showing_it_is_not() {
    for code in [r#"a.label == "cut""#, r#"matches!(a.text, "x" | "y")"#, r#"match a.role_name { "x" => 1 }"#] {
        assert_eq!(inspections(code).len(), 1, "{code}");
    }
    assert!(inspections(r#"[a.label, ": ", name].concat()"#).is_empty());
}
