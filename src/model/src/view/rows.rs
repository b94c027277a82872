//! Constructors for the inspector's rows.

use super::node::{Row, RowValue};

/// Returns a row that shows text.
pub fn text(key: &'static str, value: String) -> Row {
    Row { key, value: RowValue::Text(value) }
}

/// Returns a row that shows a number.
pub fn number(key: &'static str, value: u64) -> Row {
    text(key, value.to_string())
}
