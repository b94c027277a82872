//! Parses a language tag, such as `de` or `pt-BR`.

use crate::snippet::Snippet;
use crate::types::Language;

const RIGHT_TO_LEFT_SCRIPTS: [&str; 7] = ["adlm", "arab", "hebr", "nkoo", "rohg", "syrc", "thaa"];
/// The languages that use one of those scripts unless their tag names another.
const RIGHT_TO_LEFT_LANGUAGES: [&str; 18] =
    ["ar", "arb", "ary", "arz", "ckb", "dv", "fa", "he", "iw", "ks", "nqo", "prs", "ps", "sd", "syr", "ug", "ur", "yi"];

/// Returns `None` for English, which pages have by default.
pub(crate) fn parse(text: Snippet<'_>) -> Option<Language> {
    let tag = text.text.replace('_', "-");
    let lower_case = tag.to_ascii_lowercase();
    let subtags: Vec<&str> = lower_case.split('-').collect();
    let is_letters = |subtag: &str| subtag.chars().all(|c| c.is_ascii_alphabetic());
    let is_subtag =
        |subtag: &&str| (1..=8).contains(&subtag.len()) && subtag.chars().all(|c| c.is_ascii_alphanumeric());

    let language = subtags[0];
    if !((2..=3).contains(&language.len()) && is_letters(language) && subtags.iter().all(is_subtag)) {
        let help = "write a code such as \"de\", \"ja\" or \"pt-BR\"";
        return text.location.fail(format!("`{}` is not a language tag", text.text), help);
    }
    let is_right_to_left = match subtags.get(1).filter(|subtag| subtag.len() == 4 && is_letters(subtag)) {
        Some(script) => RIGHT_TO_LEFT_SCRIPTS.contains(script),
        None => RIGHT_TO_LEFT_LANGUAGES.contains(&language),
    };
    (language != "en").then_some(Language { tag, is_right_to_left })
}
