//! Choosing machines by typing their names: for a side of a partition, or as the other end of a link.
//!
//! A name counts as soon as it is unambiguous, and further letters of it change nothing. A letter that continues no name
//! begins the next one, so `ab` chooses A and B. A machine's position in the lab, from 1, works like a name.

use core::cell::RefCell;

use model::words::join_with_and;
use pictures::words::process_names;
use reactive_graph::prelude::*;
use sim::ProcessId;

use super::state::LabState;

const SIDE_PROMPT: &str = "Type the names of the machines on one side, then Enter. Escape cancels.";
const LINK_PROMPT: &str = "Which link? Type the name of its other end, then Enter. Escape cancels.";
/// The most names that a notice lists.
const LISTED_MAX: usize = 4;

/// A key that edits the name that is being typed.
#[derive(Clone, Copy)]
pub(crate) enum Keystroke {
    Letter(char),
    Backspace,
    /// A space or a comma.
    Separator,
}

/// The name that is being typed, from the first keystroke until the reader turns to something else.
#[derive(Default)]
struct Typing(RefCell<Option<Word>>);

#[derive(Default)]
struct Word {
    /// In lower case.
    text: String,
    /// The machine that the text means so far.
    chosen: Option<ProcessId>,
    /// The picked sides as they were before this word, since its next letter may make it mean another machine.
    sides_before: Option<Vec<Vec<ProcessId>>>,
}

/// A machine that can be chosen.
struct Candidate {
    id: ProcessId,
    shown_name: String,
    /// Its own name and the story's, in lower case.
    names: [String; 2],
    number: String,
}

impl Candidate {
    fn spellings(&self) -> impl Iterator<Item = &str> {
        self.names.iter().chain([&self.number]).map(String::as_str)
    }
}

fn starting_with<'a>(candidates: &'a [Candidate], text: &str) -> Vec<&'a Candidate> {
    candidates.iter().filter(|it| !text.is_empty() && it.spellings().any(|name| name.starts_with(text))).collect()
}

/// Returns the machine with this name or number, or else the only one whose name starts so.
fn meant_by(candidates: &[Candidate], text: &str) -> Option<ProcessId> {
    let possible = starting_with(candidates, text);
    let by_name = possible.iter().find(|it| it.names.iter().any(|name| name == text));
    let by_number = || possible.iter().find(|it| it.number == text);
    by_name.or_else(by_number).or(possible.first().filter(|_| possible.len() == 1)).map(|it| it.id)
}

impl Word {
    fn edit(&mut self, key: Keystroke, candidates: &[Candidate]) {
        match key {
            Keystroke::Letter(letter) => self.text.extend(letter.to_lowercase()),
            Keystroke::Backspace => _ = self.text.pop(),
            Keystroke::Separator => {}
        }
        self.chosen = meant_by(candidates, &self.text);
    }

    /// Returns why the word means no machine, unless it does or is empty.
    fn problem(&self, candidates: &[Candidate]) -> Option<String> {
        let text = Some(&self.text).filter(|text| !text.is_empty() && self.chosen.is_none())?;
        let names: Vec<_> = starting_with(candidates, text).iter().map(|it| it.shown_name.as_str()).collect();
        Some(match names.len() {
            0 => format!("No name here starts with “{text}”. Type another, or press Escape."),
            1..=LISTED_MAX => format!("{} start with “{text}”. Keep typing.", join_with_and(&names)),
            count => format!("{count} names start with “{text}”. Keep typing."),
        })
    }
}

impl LabState {
    /// Whether the reader has typed into the open prompt. Space and Enter then belong to it, wherever the focus is.
    pub(crate) fn is_typing(&self) -> bool {
        self.extensions.get_or_default::<Typing>().0.borrow().is_some()
    }

    /// Forgets the name that is being typed. What it has chosen stays chosen.
    pub(crate) fn end_typing(&self) {
        self.extensions.get_or_default::<Typing>().0.take();
    }

    /// Whether the name that is being typed still fits several machines.
    pub(crate) fn is_name_ambiguous(&self) -> bool {
        let typing = self.extensions.get_or_default::<Typing>();
        typing.0.borrow().as_ref().is_some_and(|word| !word.text.is_empty() && word.chosen.is_none())
    }

    /// Asks for the names of a side's machines.
    pub(crate) fn prompt_for_side(&self) {
        self.feedback.notice.set(SIDE_PROMPT.to_owned());
    }

    /// Asks for the name of a link's other end.
    pub(crate) fn prompt_for_link(&self) {
        self.end_typing();
        self.feedback.notice.set(LINK_PROMPT.to_owned());
    }

    /// Toggles the side of the machine whose name is being typed. Returns `false` for a letter that begins a word, but no
    /// name.
    pub(crate) fn type_side_member(&self, key: Keystroke) -> bool {
        let (candidates, typing) = (self.candidates(|_| true), self.extensions.get_or_default::<Typing>());
        let mut word = typing.0.take().unwrap_or_default();
        let continues = match key {
            Keystroke::Letter(letter) => {
                let longer = format!("{}{}", word.text, letter.to_lowercase());
                word.chosen.is_none() || !starting_with(&candidates, &longer).is_empty()
            }
            Keystroke::Backspace => true,
            Keystroke::Separator => word.chosen.is_none(),
        };
        let is_first_letter = word.text.is_empty() || !continues;
        if is_first_letter {
            word = Word { sides_before: self.cut_tools.picked_sides.get_untracked(), ..Word::default() };
        }
        let chosen_before = word.chosen;
        word.edit(key, &candidates);
        if word.chosen != chosen_before {
            self.cut_tools.picked_sides.set(word.sides_before.clone());
            word.chosen.inspect(|id| self.toggle_side(*id));
        }
        let clients =
            || self.describe_clients_cut_off(&self.complete_sides(&self.cut_tools.picked_sides.get_untracked()?));
        let prompt =
            || clients().map_or_else(|| SIDE_PROMPT.to_owned(), |clients| [&clients, " ", SIDE_PROMPT].concat());
        self.feedback.notice.set(word.problem(&candidates).unwrap_or_else(prompt));
        let is_unknown = !word.text.is_empty() && starting_with(&candidates, &word.text).is_empty();
        typing.0.replace(Some(if is_unknown { Word::default() } else { word }));
        !(is_unknown && is_first_letter)
    }

    /// Takes a keystroke of the name of a machine that is linked to `from`. Returns that machine once its name is complete
    /// and begins no other, so that no letter of it is left over to act as a shortcut.
    pub(crate) fn type_link_end(&self, from: ProcessId, key: Keystroke) -> Option<ProcessId> {
        let snapshot = self.snapshot.get_untracked();
        let is_linked = |id: ProcessId| snapshot.view.links.iter().any(|l| (l.a, l.b) == (from.min(id), from.max(id)));
        let (candidates, typing) = (self.candidates(is_linked), self.extensions.get_or_default::<Typing>());
        let mut word = typing.0.take().unwrap_or_default();
        word.edit(key, &candidates);
        let possible = starting_with(&candidates, &word.text);
        let mut spellings = possible.iter().flat_map(|it| it.spellings());
        let is_complete = !spellings.any(|name| name.starts_with(&word.text) && name != word.text);
        let chosen = possible.iter().find(|it| Some(it.id) == word.chosen);
        let confirmation = chosen.map(|it| format!("Press Enter for the link to {}.", it.shown_name));
        self.feedback.notice.set(word.problem(&candidates).or(confirmation).unwrap_or_else(|| LINK_PROMPT.to_owned()));
        let end = word.chosen.filter(|_| is_complete);
        typing.0.replace(Some(if possible.is_empty() { Word::default() } else { word }));
        end
    }

    /// Returns the machine that the name typed so far means.
    pub(crate) fn typed_process(&self) -> Option<ProcessId> {
        self.extensions.get_or_default::<Typing>().0.borrow().as_ref()?.chosen
    }

    fn candidates(&self, is_wanted: impl Fn(ProcessId) -> bool) -> Vec<Candidate> {
        let own_names = self.snapshot.with_untracked(|snapshot| process_names(&snapshot.view));
        let all = (0..=u8::MAX).map(ProcessId).zip(own_names.into_iter().zip(self.story_names()));
        let candidate = |(id, (own_name, shown_name)): (ProcessId, (String, String))| Candidate {
            id,
            names: [own_name.to_lowercase(), shown_name.to_lowercase()],
            number: (id.index() + 1).to_string(),
            shown_name,
        };
        all.filter(|(id, _)| is_wanted(*id)).map(candidate).collect()
    }
}
