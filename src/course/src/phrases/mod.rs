//! Resolves a lab's `phrases` into its [`Vocabulary`].
//!
//! A mistake in them is a warning: the entry is left out, and the lab keeps our words for that thing.

mod forms;
mod nameable;
mod nouns;
mod templates;

use core::cell::LazyCell;
use std::collections::BTreeMap;

use labs::{Lab, Stake};
use model::words::{COMMON_WORDS, Vocabulary, join_with_and};
use registry::Scenario;
use toml::{Spanned, Value};

pub use self::nameable::{Nameable, Thing, of_lab, of_protocol, of_run};
use crate::problem::closest_match;
use crate::snippet::Snippet;

/// What is wrong with an entry, and what to do about it.
struct Mistake {
    message: String,
    help: String,
}

pub(crate) fn resolve(
    entries: &BTreeMap<String, Spanned<Value>>,
    toml: Snippet<'_>,
    lab: &Lab,
    stake: &Stake,
) -> Vocabulary {
    let scenario = &lab.scenario;
    let of_lab = LazyCell::new(|| of_lab(scenario, stake));
    let of_run = LazyCell::new(|| of_run(lab));
    let mut vocabulary = Vocabulary::default();
    for (key, words) in entries {
        let in_run = || find(&of_run, key, words.get_ref());
        let named = match find(&of_lab, key, words.get_ref()) {
            // `mail` is the row of that name, if there is one, and not the machine `Mail`.
            Some(named) if named.thing == Thing::Process && named.key != *key => {
                in_run().filter(|other| other.key == *key).or(Some(named))
            }
            named => named.or_else(in_run),
        };
        let phrases = match named {
            Some(named) => forms::spell_out(named, words.get_ref(), nameable::lexicon(&scenario.protocol)),
            None => {
                let known: Vec<&Nameable> = of_lab.iter().chain(of_run.iter()).collect();
                Err(match known.iter().find(|named| named.is_called(key)) {
                    Some(named) => forms::wrong_shape(named),
                    None => unknown_key(key, &known, scenario),
                })
            }
        };
        match phrases {
            Ok(phrases) => vocabulary.0.extend(phrases),
            Err(Mistake { message, help }) => toml.at(words).advise(message, help),
        }
    }
    vocabulary
}

/// Returns what a key names. Of things with the same name, it is the first that takes words of this shape.
fn find<'a>(known: &'a [Nameable], key: &str, words: &Value) -> Option<&'a Nameable> {
    let fitting = || known.iter().filter(|named| forms::takes(&named.thing, words));
    fitting().find(|named| named.key == key).or_else(|| fitting().find(|named| named.is_called(key)))
}

fn unknown_key(key: &str, known: &[&Nameable], scenario: &Scenario) -> Mistake {
    let likeness = |named: &Nameable| {
        let wording = if let Thing::Sentence(template) = named.thing { template.text } else { "" };
        strsim::sorensen_dice(key, &named.key).max(strsim::sorensen_dice(key, wording))
    };
    let most_alike = || known.iter().max_by(|one, other| likeness(one).total_cmp(&likeness(other))).copied();
    let misspelt = closest_match(key, known.iter().map(|named| named.key.as_str()));
    let lexicon = nameable::lexicon(&scenario.protocol);
    let meant = known.iter().copied().find(|named| named.is_meant_by(key, lexicon));
    let nearest =
        meant.or_else(|| known.iter().copied().find(|named| Some(named.key.as_str()) == misspelt)).or_else(most_alike);
    let words: Vec<&str> = lexicon.words.iter().chain(&COMMON_WORDS).map(|word| word.key()).collect();
    let suggestion = nearest.map_or_default(|named| format!("did you mean `{}`? ", named.entry()));
    Mistake {
        message: format!("the phrase `{key}` names nothing in this lab"),
        help: format!(
            "{suggestion}The words that it can replace are {}; `cutset words {}` lists the rest",
            join_with_and(&words),
            scenario.protocol.keyword()
        ),
    }
}
