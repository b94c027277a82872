//! The part of their names that a tier's servers share.

use model::view::scene::queue::TierView;

use crate::scenes::scene_canvas::SceneCanvas;

const SEPARATORS: [char; 3] = ['-', '_', '.'];

pub(super) fn server_names(canvas: &SceneCanvas<'_>, tier: &TierView) -> Vec<String> {
    tier.servers.iter().map(|server| canvas.process_name(server.id)).collect()
}

/// Returns the words that several names begin with: `orders-db-`, of `orders-db-primary` and `orders-db-replica`.
pub(super) fn shared_prefix(names: &[String]) -> &str {
    let [first, _, ..] = names else { return "" };
    let starts_word = |(before, after): &(&str, &str)| {
        before.ends_with(SEPARATORS)
            || (before.ends_with(|letter: char| letter.is_ascii_lowercase())
                && after.starts_with(|letter: char| letter.is_ascii_digit() || letter.is_ascii_uppercase()))
    };
    let splits = first.char_indices().rev().map(|(at, _)| first.split_at(at));
    let is_shared = |prefix: &&str| names.iter().all(|name| name.len() > prefix.len() && name.starts_with(prefix));
    splits.filter(starts_word).map(|(prefix, _)| prefix).find(is_shared).unwrap_or("")
}

/// Returns a name for a whole tier, if its servers' names suggest one.
pub(super) fn tier_name(names: &[String]) -> Option<&str> {
    match names {
        [only] => Some(only),
        _ => Some(shared_prefix(names).trim_end_matches(SEPARATORS)).filter(|name| name.len() > 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shared_prefix_ends_between_words_and_leaves_something_of_each_name() {
        for (names, prefix) in [
            (["api-11", "api-12"], "api-"),
            (["db-reader", "db-replica"], "db-"),
            (["web01", "web02"], "web"),
            (["ordersEast", "ordersWest"], "orders"),
            (["zürich.süd", "zürich.see"], "zürich."),
            (["cache2", "cache"], ""),
            (["cart", "catalog"], ""),
        ] {
            assert_eq!(shared_prefix(&names.map(str::to_owned)), prefix);
        }
    }
}
