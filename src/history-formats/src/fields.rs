//! Collects the fields of one event without parsing their values.

use crate::literal::bare_name;
use crate::scanner::{ScanError, Scanner};

/// The source text of an event's fields. A value is parsed only if it is needed, so the others can hold anything.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Fields<'t> {
    pub(crate) process: Option<&'t [u8]>,
    pub(crate) kind: Option<&'t [u8]>,
    pub(crate) function: Option<&'t [u8]>,
    pub(crate) key: Option<&'t [u8]>,
    pub(crate) value: Option<&'t [u8]>,
    pub(crate) time: Option<&'t [u8]>,
    /// The first few unrecognized field names, for error messages.
    unknown_names: [&'t [u8]; 4],
    /// A field name that is one typo away from `value` or `key`.
    likely_typo: Option<&'t [u8]>,
}

impl<'t> Fields<'t> {
    /// Reads the map at the scanner's position.
    pub(crate) fn parse(scanner: &mut Scanner<'t>) -> Result<Self, ScanError> {
        let mut fields = Self::default();
        scanner.read_map(|name, value| fields.insert(name, value))?;
        Ok(fields)
    }

    fn insert(&mut self, qualified_name: &'t [u8], value: &'t [u8]) {
        let name = bare_name(qualified_name);
        let is_known = self.slot(name).is_some();
        let lowercase = if is_known { Vec::new() } else { name.to_ascii_lowercase() };
        let Some(slot) = self.slot(if is_known { name } else { &lowercase }) else { return self.record_unknown(name) };
        // A namespaced field such as `:error/type` never overrides the event's own.
        if slot.is_none() || !qualified_name.contains(&b'/') {
            *slot = Some(value);
        }
    }

    fn slot(&mut self, name: &[u8]) -> Option<&mut Option<&'t [u8]>> {
        Some(match name {
            b"process" => &mut self.process,
            b"type" => &mut self.kind,
            b"f" => &mut self.function,
            b"key" => &mut self.key,
            b"value" => &mut self.value,
            b"time" => &mut self.time,
            _ => return None,
        })
    }

    fn record_unknown(&mut self, name: &'t [u8]) {
        if let Some(free) = self.unknown_names.iter_mut().find(|other| other.is_empty()) {
            *free = name;
        }
        if is_typo_of(name, "value") || is_typo_of(name, "key") {
            self.likely_typo = Some(name);
        }
    }

    pub(crate) fn list_unknown_names(&self) -> String {
        let shown = self.unknown_names.iter().filter(|name| !name.is_empty());
        shown.map(|name| format!("`{}`", String::from_utf8_lossy(name))).collect::<Vec<_>>().join(", ")
    }

    /// Rejects a misspelled `value` or `key`, which would otherwise silently count as nil.
    pub(crate) fn check_spelling(&self) -> Result<(), String> {
        let Some(typo) = self.likely_typo else { return Ok(()) };
        for (intended, field) in [("value", self.value), ("key", self.key)] {
            if field.is_none() && is_typo_of(typo, intended) {
                let typo = String::from_utf8_lossy(typo);
                return Err(format!("has the unknown field `{typo}`; did you mean `{intended}`?"));
            }
        }
        Ok(())
    }
}

/// Whether the names differ by one insertion, deletion, substitution or transposition.
fn is_typo_of(name: &[u8], intended: &str) -> bool {
    let intended = intended.as_bytes();
    let is_same_char = |(a, b): &(&u8, &u8)| a.eq_ignore_ascii_case(b);
    // Strip the common prefix and suffix, and compare the remainders.
    let prefix_len = name.iter().zip(intended).take_while(is_same_char).count();
    let (name, intended) = (&name[prefix_len..], &intended[prefix_len..]);
    let suffix_len = name.iter().rev().zip(intended.iter().rev()).take_while(is_same_char).count();
    match (&name[..name.len() - suffix_len], &intended[..intended.len() - suffix_len]) {
        ([_], [] | [_]) | ([], [_]) => true,
        ([a, b], [c, d]) => is_same_char(&(a, d)) && is_same_char(&(b, c)),
        _ => false,
    }
}
