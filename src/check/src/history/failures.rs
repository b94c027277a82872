//! Every failure of linearizability, one after the other, where one verdict is not enough: for a page that shows them.

use super::explain::{self, Witness};
use super::linear::{self, Outcome};
use super::model::{Kind, items};
use super::op::{Item, Key};
use super::record::History;
use super::verdict::Options;

/// The failures of a history, by the moments at which they show, `most` of them at most, and whether those are all. After
/// a failure the judge goes on as if nobody knew what that operation was told.
///
/// The first of a key is the one that a verdict tells of it.
pub fn failures(history: &History, kind: Kind, options: Options, most: usize) -> (Vec<Witness>, bool) {
    let keys = history.by_key();
    let mut open: Vec<(Key, Vec<Item>)> =
        keys.iter().zip(0..).map(|(ops, key)| (Key(key), items(history, ops))).collect();
    let breaks = |(key, items): &(Key, Vec<Item>)| {
        linear::decide(history.ground(*key), kind, items, options.limits) == Outcome::Breaks
    };
    let mut found: Vec<(u32, Witness)> = Vec::new();
    // One of each key first: they tell more than many of one key.
    while found.len() < most && !open.is_empty() {
        let mut left = Vec::new();
        for mut of_key in open {
            if found.len() == most {
                left.push(of_key);
                continue;
            }
            if !breaks(&of_key) {
                continue;
            }
            let items = &mut of_key.1;
            let witness = explain::linearly(history, kind, items, options.limits);
            let Some(last) = items.iter_mut().find(|item| Some(item.op) == witness.last) else { continue };
            found.push((last.due, witness));
            (last.answer, last.due) = (None, u32::MAX);
            left.push(of_key);
        }
        open = left;
    }
    found.sort_by_key(|(due, _)| *due);
    let complete = !open.iter().any(breaks);
    (found.into_iter().map(|(_, witness)| witness).collect(), complete)
}
