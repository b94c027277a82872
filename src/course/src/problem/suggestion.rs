//! Suggests replacements for an unknown name.

use core::fmt;

/// The most options that a message lists.
const LISTED_MAX: usize = 100;
/// The longest name whose spelling is compared. A comparison takes quadratic time and memory.
const COMPARED_CHARS_MAX: usize = 100;

/// Words that people try, each with the word that Cutset uses.
const SYNONYMS: [(&str, &str); 12] = [
    ("get", "read"),
    ("put", "write"),
    ("set", "write"),
    ("read", "get"),
    ("write", "put"),
    ("kill", "crash"),
    ("stop", "crash"),
    ("start", "restart"),
    ("reboot", "restart"),
    ("split", "partition"),
    ("disconnect", "isolate"),
    ("reconnect", "heal_all"),
];

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Suggestion {
    DidYouMean(String),
    ChooseFrom(Vec<String>),
    /// Free text, for when a list of names wouldn't help.
    Hint(String),
}

impl Suggestion {
    /// Suggests the closest option, or all of them if none is close.
    pub(crate) fn new(unknown: &str, options: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let options: Vec<String> = options.into_iter().map(|option| option.as_ref().to_owned()).collect();
        match closest_match(unknown, options.iter().map(String::as_str)) {
            Some(closest) => Self::DidYouMean(closest.to_owned()),
            None => Self::ChooseFrom(options),
        }
    }

    /// Falls back to `hint` unless there is a close match.
    pub(crate) fn or_hint(self, hint: impl Into<String>) -> Self {
        match self {
            Self::DidYouMean(_) => self,
            Self::ChooseFrom(_) | Self::Hint(_) => Self::Hint(hint.into()),
        }
    }
}

impl fmt::Display for Suggestion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::DidYouMean(name) => write!(f, "did you mean `{name}`?"),
            Self::ChooseFrom(options) if options.is_empty() => Ok(()),
            Self::ChooseFrom(options) if options.len() > LISTED_MAX => {
                write!(f, "choose from {} and {} more", options[..LISTED_MAX].join(", "), options.len() - LISTED_MAX)
            }
            Self::ChooseFrom(options) => write!(f, "choose from {}", options.join(", ")),
            Self::Hint(hint) => f.write_str(hint),
        }
    }
}

/// Returns "did you mean …?" if an option is close to `unknown`, or else "choose from …". Empty if there are no options.
pub fn suggest<'a>(unknown: &str, options: impl IntoIterator<Item = &'a str>) -> String {
    Suggestion::new(unknown, options).to_string()
}

/// Finds the option that was probably meant: a synonym, the same key in another table, or a similar spelling.
pub(crate) fn closest_match<'a>(unknown: &str, options: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let unknown = unknown.to_lowercase();
    let options: Vec<&str> = options.into_iter().collect();

    let key = unknown.rsplit('.').next().unwrap_or_default();
    for &option in &options {
        let has_same_key = option.rsplit_once('.').is_some_and(|(_, last)| last == key);
        if has_same_key || SYNONYMS.contains(&(&unknown, option)) {
            return Some(option);
        }
    }

    let length = unknown.chars().count();
    let max_distance = match length {
        0 | 1 => 0,
        2..=COMPARED_CHARS_MAX => length.div_ceil(3).max(2),
        _ => return None,
    };
    let distance = |option: &&str| strsim::damerau_levenshtein(&unknown, &option.to_lowercase());
    let has_similar_length = |option: &&str| option.chars().count().abs_diff(length) <= max_distance;
    options
        .into_iter()
        .filter(has_similar_length)
        .min_by_key(distance)
        .filter(|closest| distance(closest) <= max_distance)
}
