//! A sentence as a value. It has no text until a [`Voice`] renders it.

use std::sync::Arc;

use serde::{Serialize, Serializer};
use sim::{Initiator, ProcessId};

use super::duration::Duration;
use super::template::Template;
use super::vocabulary::Topic;

/// A sentence, or a part of one: a template with its arguments, or a single argument such as a process or a count.
/// [`say!`](crate::say) makes one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sentence(pub(super) Part);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Part {
    /// It has an argument for each placeholder, in their order.
    Filled {
        template: &'static Template,
        arguments: Arc<[Sentence]>,
    },
    Process(Name),
    /// A process's name where no description of it can stand, as after `Node`.
    Identifier(Arc<str>),
    Actor(Actor),
    Number(Number),
    Duration(Duration),
    /// One of our own words, which a lab may replace.
    Word(&'static str),
    /// Text from a lab or a reader, such as a stored value.
    Verbatim(Arc<str>),
    List {
        items: Arc<[Sentence]>,
        separators: &'static Separators,
    },
    Term(Arc<Term>),
}

/// A process with its name.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Name {
    pub(super) id: ProcessId,
    pub(super) name: Arc<str>,
}

/// Which processes two sentences that resemble each other may name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Names {
    Same,
    Any,
}

/// Whoever has acted on a run from outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Actor {
    Reader,
    /// The scenario's author, as a noun such as `lesson`.
    Scenario(&'static str),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Number {
    pub(super) magnitude: u64,
    pub(super) is_negative: bool,
    /// Whether its thousands are separated.
    pub(super) is_grouped: bool,
}

/// What stands between the items of a list.
#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Separators {
    pub between: &'static str,
    pub before_last: &'static str,
}

/// A thing that a lab can have its own words for, with ours.
#[derive(Debug, PartialEq, Eq, Hash)]
pub(super) struct Term {
    pub(super) topic: Topic,
    pub(super) key: Arc<str>,
    /// What a lab's template calls `value`.
    pub(super) value: Sentence,
    pub(super) wording: Sentence,
}

/// What a placeholder can stand for.
///
/// A `String` can't: wrap a user's text in [`verbatim`](super::verbatim) or [`key`](super::key). Nor can a `Span`,
/// because it is for the sentence to say [how it is rounded](super::measured).
pub trait Argument {
    fn to_sentence(&self) -> Sentence;
}

impl Sentence {
    /// For [`say!`](crate::say).
    #[doc(hidden)]
    #[inline(never)]
    pub fn new(template: &'static Template, arguments: &[&dyn Argument]) -> Self {
        let arguments = match arguments {
            [] => Arc::default(),
            _ => arguments.iter().map(|argument| argument.to_sentence()).collect::<Vec<_>>().into(),
        };
        Self(Part::Filled { template, arguments })
    }

    /// Whether it says nothing, as an event does until the code that describes it is loaded.
    pub fn is_empty(&self) -> bool {
        matches!(self.0, Part::Word(""))
    }

    /// Returns its stable name, if it has one.
    pub fn name(&self) -> Option<&'static str> {
        if let Part::Filled { template, .. } = &self.0 { template.name } else { None }
    }

    /// Returns the argument of a placeholder.
    pub fn argument(&self, placeholder: &str) -> Option<&Self> {
        let Part::Filled { template, arguments } = &self.0 else { return None };
        arguments.get(template.placeholders().position(|name| name == placeholder)?)
    }

    /// Returns the argument that it begins with.
    fn opening(&self) -> Option<&Self> {
        match &self.0 {
            Part::Filled { template, arguments } if template.begins_with_placeholder() => arguments.first(),
            _ => None,
        }
    }

    /// Returns the process that it begins with.
    pub fn subject(&self) -> Option<ProcessId> {
        if let Part::Process(name) = &self.0 { Some(name.id) } else { self.opening()?.subject() }
    }

    /// Returns the clause that says why: its argument `cause`, or that of the sentence that it begins with.
    pub fn cause(&self) -> Option<&Self> {
        self.argument("cause").or_else(|| self.opening()?.cause())
    }

    /// Returns the size of its first number or duration, by which to sort.
    pub fn first_number(&self) -> Option<u64> {
        match &self.0 {
            Part::Number(number) => Some(number.magnitude),
            Part::Duration(duration) => Some(duration.micros()),
            _ => self.children().iter().find_map(Self::first_number),
        }
    }

    fn children(&self) -> &[Self] {
        match &self.0 {
            Part::Filled { arguments: children, .. } | Part::List { items: children, .. } => children,
            Part::Term(term) => core::slice::from_ref(&term.wording),
            _ => &[],
        }
    }

    /// Whether both say the same apart from durations and moments, which differ with every change of timing.
    pub fn is_like(&self, other: &Self) -> bool {
        self.resembles(other, Names::Same)
    }

    /// The same, although they may be about other processes.
    pub fn is_like_but_for_names(&self, other: &Self) -> bool {
        self.resembles(other, Names::Any)
    }

    fn resembles(&self, other: &Self, names: Names) -> bool {
        let has_same_form = match (&self.0, &other.0) {
            (Part::Process(_), Part::Process(_)) if names == Names::Any => true,
            (Part::Filled { template: one, .. }, Part::Filled { template: other, .. }) => one == other,
            (Part::List { items: one, .. }, Part::List { items: other, .. }) => one.len() == other.len(),
            (Part::Term(one), Part::Term(other)) => one.topic == other.topic,
            (Part::Duration(_), Part::Duration(_)) => true,
            _ => self == other,
        };
        has_same_form && self.children().iter().zip(other.children()).all(|(one, other)| one.resembles(other, names))
    }

    /// Whether it, or a clause in it, says what `other` says of its subject, whether or not of the same one.
    pub fn repeats(&self, other: &Self) -> bool {
        let is_same = match (&self.0, &other.0) {
            (Part::Filled { template: one, arguments: own }, Part::Filled { template, arguments }) => {
                let subject = other.subject();
                let is_subject = |it: &Self| matches!(&it.0, Part::Process(name) if Some(name.id) == subject);
                one == template && own.iter().zip(arguments.iter()).all(|(own, it)| own == it || is_subject(it))
            }
            _ => false,
        };
        is_same || self.children().iter().any(|child| child.repeats(other))
    }

    fn names(&self, process: ProcessId) -> bool {
        matches!(&self.0, Part::Process(name) if name.id == process)
            || self.children().iter().any(|child| child.names(process))
    }

    /// Whether any process is named in both.
    pub fn shares_name_with(&self, other: &Self) -> bool {
        matches!(&self.0, Part::Process(name) if other.names(name.id))
            || self.children().iter().any(|child| child.shares_name_with(other))
    }

    /// Whether it names the scenario's author, whose word depends on whether the run belongs to a lesson.
    pub fn names_scenario_author(&self) -> bool {
        matches!(self.0, Part::Actor(Actor::Scenario(_))) || self.children().iter().any(Self::names_scenario_author)
    }

    /// Calls `found` with the topic and the key of each thing in it that a lab can name.
    pub fn visit_terms(&self, found: &mut dyn FnMut(Topic, &str)) {
        if let Part::Term(term) = &self.0 {
            found(term.topic, &term.key);
        }
        self.children().iter().for_each(|child| child.visit_terms(found));
    }

    /// Whether a verb or a noun that agrees with it is in the singular.
    pub(super) fn is_singular(&self) -> bool {
        match &self.0 {
            Part::Number(number) => number.magnitude == 1 && !number.is_negative,
            Part::List { items, .. } => matches!(&items[..], [only] if only.is_singular()),
            Part::Actor(actor) => *actor != Actor::Reader,
            Part::Term(term) => term.wording.is_singular(),
            Part::Filled { .. } => self.opening().is_none_or(Self::is_singular),
            Part::Process(_) | Part::Identifier(_) | Part::Duration(_) | Part::Word(_) | Part::Verbatim(_) => true,
        }
    }
}

impl Default for Sentence {
    fn default() -> Self {
        Self(Part::Word(""))
    }
}

/// Files and reports have the default wording.
impl Serialize for Sentence {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.default_wording())
    }
}

impl Sentence {
    pub(crate) fn serialize_as_clause<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.default_clause())
    }
}

impl Name {
    pub fn new(id: ProcessId, name: &str) -> Self {
        Self { id, name: name.into() }
    }

    /// Returns it as an argument that a lab's words never replace: `Node db-1`.
    pub fn identifier(&self) -> Sentence {
        Sentence(Part::Identifier(Arc::clone(&self.name)))
    }

    pub const fn id(&self) -> ProcessId {
        self.id
    }

    /// Returns the name that the scenario gives it.
    pub fn as_str(&self) -> &str {
        &self.name
    }
}

impl core::fmt::Display for Name {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(&self.name)
    }
}

impl Actor {
    pub const fn new(by: Initiator, scenario_author: &'static str) -> Self {
        match by {
            Initiator::Reader => Self::Reader,
            Initiator::Lesson => Self::Scenario(scenario_author),
        }
    }
}

impl<T: Argument> Argument for &T {
    fn to_sentence(&self) -> Sentence {
        T::to_sentence(self)
    }
}

impl Argument for Sentence {
    fn to_sentence(&self) -> Sentence {
        self.clone()
    }
}

impl Argument for Name {
    fn to_sentence(&self) -> Sentence {
        Sentence(Part::Process(self.clone()))
    }
}

impl Argument for Actor {
    fn to_sentence(&self) -> Sentence {
        Sentence(Part::Actor(*self))
    }
}

impl Argument for &'static str {
    fn to_sentence(&self) -> Sentence {
        Sentence(Part::Word(self))
    }
}

impl Argument for u64 {
    fn to_sentence(&self) -> Sentence {
        Sentence(Part::Number(Number { magnitude: *self, is_negative: false, is_grouped: false }))
    }
}

impl Argument for i64 {
    fn to_sentence(&self) -> Sentence {
        Sentence(Part::Number(Number { magnitude: self.unsigned_abs(), is_negative: *self < 0, is_grouped: false }))
    }
}

macro_rules! narrower_numbers {
    ($($Narrow:ty => $Wide:ty),*) => {$(
        impl Argument for $Narrow {
            fn to_sentence(&self) -> Sentence {
                (*self as $Wide).to_sentence()
            }
        }
    )*};
}

narrower_numbers!(u8 => u64, u16 => u64, u32 => u64, usize => u64, i32 => i64);
