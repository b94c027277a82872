//! The naming rules for ephemeral and sequential keys.

pub(crate) fn is_ephemeral(key: &str) -> bool {
    key.starts_with("ephemeral/")
}

pub(crate) fn is_parent(key: &str) -> bool {
    key.ends_with('/')
}

pub(crate) fn child_key(parent: &str, sequence_number: u32) -> String {
    [parent, &sequence_number.to_string()].concat()
}

/// Returns the sequence number of `key`, if it is a child of `parent`.
pub(crate) fn sequence_number(parent: &str, key: &str) -> Option<u32> {
    key.strip_prefix(parent).filter(|_| is_parent(parent))?.parse().ok()
}
