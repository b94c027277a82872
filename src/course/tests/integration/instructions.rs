//! What a lesson tells the reader to do to a lab, its sentence does: it holds the control (`docs/lessons.md`).

use std::fs;
use std::path::Path;

/// Each lesson's file, and its text.
fn lessons() -> Vec<(String, String)> {
    let content = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../content");
    let parts =
        fs::read_dir(content).expect("the course is there").flatten().filter_map(|part| fs::read_dir(part.path()).ok());
    let read = |file: fs::DirEntry| {
        (file.file_name().to_string_lossy().into_owned(), fs::read_to_string(file.path()).expect("it is text"))
    };
    let all: Vec<_> = parts
        .flatten()
        .flatten()
        .filter(|file| file.path().extension().is_some_and(|it| it == "md"))
        .map(read)
        .collect();
    assert!(all.len() >= 13, "{} lessons", all.len());
    all
}

/// What is done to a run, as long as it is done to something of the run.
const ACTS: [&str; 20] = [
    "choose",
    "crash",
    "restart",
    "pause",
    "resume",
    "cut",
    "heal",
    "isolate",
    "drop",
    "lose",
    "delay",
    "duplicate",
    "split",
    "stop",
    "partition",
    "wipe",
    "slow",
    "mend",
    "kill",
    "unplug",
];
/// What such a thing begins with.
const THINGS: [&str; 8] = ["the", "a", "an", "all", "it", "another", "both", "them"];
/// What is done to a setting, if one of [`VALUES`] follows soon.
const SETS: [&str; 11] = ["set", "turn", "switch", "raise", "lower", "slide", "drag", "bring", "put", "give", "change"];
const VALUES: [&str; 7] = ["on", "off", "up", "down", "to", "higher", "lower"];
/// What is done with time.
const TIMES: [&str; 8] = ["play", "replay", "rewind", "step", "run", "go", "return", "start"];
const WHERE: [&str; 7] = ["it", "on", "again", "from", "back", "to", "the"];
/// What is done to the page, whatever follows.
const PAGE: [&str; 8] = ["open", "press", "click", "tap", "select", "type", "enter", "predict"];
/// Words of a page that no lesson has to explain.
const NEVER: [&str; 7] = ["plate", "dial", "dials", "panel", "all controls", "lab below", "histories below"];

/// The sentences of a lesson's text, without headings, tables, notes and whatever stands in a fence.
fn sentences(text: &str) -> Vec<(usize, &str)> {
    let mut inside = None;
    let mut kept = Vec::new();
    for (nth, line) in text.lines().enumerate() {
        let fence = ["+++", "```"].into_iter().find(|fence| line.starts_with(fence));
        match (inside, fence) {
            (None, Some(fence)) => inside = Some(fence),
            (Some(open), Some(fence)) if open == fence => inside = None,
            (None, None) if !line.starts_with(['#', '|', '[']) => kept.push((nth + 1, line)),
            _ => {}
        }
    }
    kept
}

/// Whether a sentence does what it says: a control, or a way to a moment of a lab.
fn acts(sentence: &str) -> bool {
    let links = sentence.split("](").skip(1).map(|link| link.trim_start_matches('<'));
    links.into_iter().any(|link| {
        ["set:", "do:", "play:", "open:"].iter().any(|way| link.starts_with(way))
            || link.split(')').next().unwrap_or("").contains('@')
    })
}

/// What a sentence tells the reader to do, if it does: a verb that begins it or one of its clauses.
fn told(sentence: &str) -> Option<String> {
    let lower = sentence.to_lowercase();
    if let Some(word) = NEVER.iter().find(|word| has(&lower, word)) {
        return Some((*word).to_owned());
    }
    let mut begins = true;
    let words: Vec<&str> = lower.split_whitespace().collect();
    for (nth, word) in words.iter().enumerate() {
        let bare = word.trim_matches(|c: char| !c.is_alphanumeric());
        if begins && !bare.is_empty() {
            let rest: Vec<&str> = words[nth + 1..].iter().take(4).copied().collect();
            let next = rest.first().map_or("", |next| next.trim_matches(['.', ',', ';', ':', '?', '!']));
            let names = |next: &str| next.starts_with('*') && next.ends_with('*') && next.len() == 3;
            let is = |all: &[&str], word: &str| all.contains(&word);
            if is(&ACTS, bare) && (is(&THINGS, next) || names(next))
                || is(&SETS, bare) && rest.iter().any(|word| is(&VALUES, word.trim_matches(['.', ','])))
                || is(&TIMES, bare) && is(&WHERE, next)
                || is(&PAGE, bare)
            {
                return Some([bare, " ", next].concat());
            }
        }
        begins = word.ends_with([',', ';', ':', '.', '?', '!'])
            || begins && bare.is_empty()
            || ["and", "then", "now", "so", "but", "or", "please"].contains(&bare);
    }
    None
}

fn has(text: &str, words: &str) -> bool {
    let edge = |c: Option<char>| c.is_none_or(|c| !c.is_alphanumeric());
    text.match_indices(words)
        .any(|(at, _)| edge(text[..at].chars().next_back()) && edge(text[at + words.len()..].chars().next()))
}

#[test]
fn whatever_a_lesson_tells_the_reader_to_do_its_sentence_does() {
    let mut found = Vec::new();
    for (lesson, text) in lessons() {
        let sentences = sentences(&text);
        assert!(sentences.len() > 50, "{lesson} has {} sentences", sentences.len());
        for (line, sentence) in sentences.into_iter().filter(|(_, sentence)| !acts(sentence)) {
            if let Some(verb) = told(sentence) {
                found.push(format!("{lesson}:{line}: \"{verb}\" without a control: {sentence}"));
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn instructions_are_told_from_what_only_sounds_like_them() {
    for told_ in [
        "Crash the leader.",
        "Now cut *A* off.",
        "When it stands still, set the timeout to 30 ms.",
        "Press Play.",
        "The leader waits; play it again.",
        "Open the lab below.",
    ] {
        assert!(told(told_).is_some(), "{told_}");
    }
    for said in [
        "The machines crash the same way.",
        "A cut is a partition.",
        "It has set its clock to noon.",
        "People play to win.",
        "Stock went below zero.",
    ] {
        assert_eq!(told(said), None, "{said}");
    }
    assert!(acts("[Crash *C*](do:two-leaders crash = \"C\") and wait."));
    assert!(acts("Go [back](lab:two-leaders@2s)."));
    assert!(!acts("Crash [the leader](term:leader)."));
}

#[test]
fn no_lesson_types_the_number_of_another() {
    for (lesson, text) in lessons() {
        let words: Vec<&str> = text.split_whitespace().collect();
        let is_typed = |pair: &&[&str]| {
            pair[0].trim_end_matches('s').ends_with("esson") && pair[1].starts_with(|c: char| c.is_ascii_digit())
        };
        assert_eq!(words.windows(2).find(is_typed), None, "{lesson}: write [lesson #](lesson:ID)");
    }
}
