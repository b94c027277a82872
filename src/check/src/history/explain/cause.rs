//! The likely cause of a failure, for whoever looks for it in a system: what would have to be otherwise for the history
//! to be linearizable.
//!
//! Each guess is a change of the history, and is told only if there is an order for what it makes: of the whole history
//! if possible, else up to the next failure. The questions are few, whatever the history's length.

use std::collections::BTreeMap;

use super::core::{found, looked_for, unknown, until};
use super::told::{Teller, short};
use crate::history::explain::Witness;
use crate::history::ground::Ground;
use crate::history::linear::{self, Limits, Order, Outcome};
use crate::history::model::{Kind, Model, Store, items, text_of};
use crate::history::op::{Answer, Call, Datum, End, Item, Key, Value};
use crate::history::record::History;

/// What probably went wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Something took effect that was reported as failed.
    Failed,
    /// A value that nobody wrote, not even in an operation that failed.
    Unwritten,
    /// A value that was written only after it had been found.
    WrittenLater,
    /// An answer of the past.
    Stale,
    /// What was acknowledged never took effect.
    Lost,
    /// One of the last two: nothing tells them apart.
    StaleOrLost,
    /// Something took effect a second time.
    Twice,
    /// Something was lost, or something older took effect a second time: nothing tells them apart.
    LostOrTwice,
    /// An answer that came too early: the events may not be in the order in which they happened.
    Early,
    /// Two held a lock at once.
    Shared,
}

impl Cause {
    /// Its name for programs.
    pub const fn word(self) -> &'static str {
        match self {
            Self::Failed => "failed operation took effect",
            Self::Unwritten => "value that nobody wrote",
            Self::WrittenLater => "value that was written later",
            Self::Stale => "stale answer",
            Self::Lost => "lost operation",
            Self::StaleOrLost => "stale answer or lost operation",
            Self::Twice => "took effect twice",
            Self::LostOrTwice => "lost operation or one that took effect twice",
            Self::Early => "answer too early",
            Self::Shared => "lock held by two",
        }
    }
}

/// What is known of a failure beyond its window.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    /// The likely cause, if one was found.
    pub cause: Option<Cause>,
    /// The operations that it is about.
    pub ops: Vec<u32>,
    /// What could have been answered instead.
    pub possible: Vec<Datum>,
    /// Whether nothing else could have been.
    pub complete: bool,
    /// All of that in sentences; empty if nothing is known.
    pub told: String,
}

/// The most questions that are asked for one failure.
const QUESTIONS_MAX: u32 = 120;
/// How much one of them may take.
const QUESTION: Limits = Limits { steps: 100_000, bytes: 64 << 20 };
/// The most operations that one kind of guess is tried on.
const TRIED_MAX: usize = 12;
/// The most failed operations that are tried all at once: each may or may not have taken effect.
const TOGETHER_MAX: usize = 40;
/// The most values that are tried instead of an answer.
const VALUES_MAX: usize = 24;
/// The most of them that are told.
const TOLD_MAX: usize = 5;

/// After all events, and yet a moment at which something known can end.
const LATE: u32 = u32::MAX / 2;

/// What is known of a failure of linearizability.
pub fn diagnose(history: &History, kind: Kind, witness: &Witness) -> Diagnosis {
    let core = items(history, &witness.core);
    let last = core.iter().find(|item| Some(item.op) == witness.last).copied();
    let (Some(key), Some(last)) = (witness.key, last) else { return Diagnosis::default() };
    // What ended later is told as it was known then.
    let core = until(&core, last.due);
    let of_key: Vec<u32> = history.ops().iter().zip(0..).filter(|(op, _)| op.key == key).map(|(_, at)| at).collect();
    let all = items(history, &of_key);
    let mut doctor =
        Doctor { teller: Teller::new(history, &core), kind, key, core: &core, last, all, questions: QUESTIONS_MAX };
    let (possible, complete) = doctor.possible();
    let guess = doctor.guess();
    let told = doctor.told(&possible, complete, guess.as_ref());
    let (cause, ops) = guess.map(|guess| (guess.cause, guess.ops)).unzip();
    Diagnosis { cause, ops: ops.unwrap_or_default(), possible, complete, told }
}

/// A guess that would explain the history.
struct Guess {
    cause: Cause,
    /// What it is about.
    ops: Vec<u32>,
    /// The line of the next failure, if it explains the history only up to there.
    until: Option<u32>,
}

struct Doctor<'h> {
    teller: Teller<'h>,
    kind: Kind,
    key: Key,
    core: &'h [Item],
    /// The operation with whose end the order is lost.
    last: Item,
    /// All operations on the key.
    all: Vec<Item>,
    questions: u32,
}

impl Doctor<'_> {
    fn fits(&mut self, items: &[Item]) -> bool {
        if self.questions == 0 {
            return false;
        }
        self.questions -= 1;
        let ground = self.teller.history.ground(self.key);
        linear::decide(ground, self.kind, items, QUESTION) == Outcome::Fits
    }

    /// The operations with another in the place of the one that fails.
    fn with_last(&self, items: &[Item], last: Item) -> Vec<Item> {
        items.iter().map(|item| if item.op == last.op { last } else { *item }).collect()
    }

    /// What explains the whole history, or else all up to the next failure.
    fn guess(&mut self) -> Option<Guess> {
        if self.kind == Kind::Mutex && self.last.call == Call::Acquire {
            let all = self.all.clone();
            let cause = self.failed(&all).unwrap_or((Cause::Shared, Vec::new()));
            return Some(Guess { cause: cause.0, ops: cause.1, until: None });
        }
        let all = self.all.clone();
        if let Some((cause, ops)) = self.explains(&all) {
            return Some(Guess { cause, ops, until: None });
        }
        let (next, window) = self.up_to_next()?;
        let (cause, ops) = self.explains(&window)?;
        Some(Guess { cause, ops, until: Some(self.teller.op(next).line) })
    }

    /// What had happened when the next failure was about to end, and with which operation it ends; `None` if there is no
    /// other.
    fn up_to_next(&mut self) -> Option<(u32, Vec<Item>)> {
        let rest = self.with_last(&self.all, unknown(&self.last));
        let mut ends: Vec<(u32, u32)> =
            rest.iter().filter(|item| item.is_known()).map(|item| (item.due, item.op)).collect();
        ends.sort_unstable();
        let (mut low, mut high) = (ends.partition_point(|(due, _)| *due < self.last.due), ends.len());
        while low < high {
            let middle = low + (high - low) / 2;
            if self.fits(&until(&rest, ends[middle].0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        let &(due, next) = ends.get(low)?;
        Some((next, until(&self.all, due - 1)))
    }

    /// The first guess that explains these operations.
    fn explains(&mut self, items: &[Item]) -> Option<(Cause, Vec<u32>)> {
        if let Some(found) = self.failed(items) {
            return Some(found);
        }
        let first = self.teller.history.first(self.key);
        let wanted = looked_for(&self.last).filter(|&value| value != Value::NIL && value != first);
        // The newest first.
        let makes = |item: &&Item| wanted.is_some_and(|value| self.leaves(item, value)) && item.op != self.last.op;
        let makers: Vec<Item> = items.iter().rev().filter(makes).take(TRIED_MAX).copied().collect();
        let appends = self.all.iter().any(|item| matches!(item.call, Call::Append(_)));
        let was_there = |item: Item| wanted.is_some_and(|value| self.leaves(&item, value));
        if wanted.is_some()
            && makers.is_empty()
            && !appends
            && !self.teller.history.ground(self.key).items().any(was_there)
        {
            return self.without_writer(items);
        }
        let twice = |doctor: &mut Self| {
            let again = |item: &Item| [items, &[Item { op: u32::MAX, ..unknown(item) }]].concat();
            let found = makers.iter().find(|item| doctor.fits(&again(item)))?;
            Some((Cause::Twice, vec![found.op]))
        };
        if self.kind == Kind::Queue
            && let Some(found) = twice(self)
        {
            return Some(found);
        }
        let stale = self.fits(&self.with_last(items, Item { invoked: 0, ..self.last }));
        let lost = self.lost(items);
        match (stale, lost) {
            (true, Some(op)) => return Some((Cause::StaleOrLost, vec![op])),
            (true, None) => return Some((Cause::Stale, Vec::new())),
            (false, Some(op)) => {
                return Some(match twice(self) {
                    Some((_, again)) => (Cause::LostOrTwice, [vec![op], again].concat()),
                    None => (Cause::Lost, vec![op]),
                });
            }
            (false, None) => {}
        }
        if let Some(found) = twice(self) {
            return Some(found);
        }
        let late = self.with_last(items, Item { due: LATE, ..self.last });
        self.fits(&late).then_some((Cause::Early, Vec::new()))
    }

    /// The cause where none of these operations wrote the value that was found. A later or a failed one may have.
    fn without_writer(&self, items: &[Item]) -> Option<(Cause, Vec<u32>)> {
        let value = looked_for(&self.last)?;
        let names_value = |call| matches!(call, Call::Write(made) | Call::Cas { to: made, .. } | Call::Enqueue(made) if made == value);
        let is_later = |item: &&Item| self.leaves(item, value) && !items.iter().any(|known| known.op == item.op);
        match self.all.iter().find(is_later) {
            Some(later) => Some((Cause::WrittenLater, vec![later.op])),
            None if self.teller.history.ops().iter().any(|op| op.key == self.key && names_value(op.call)) => None,
            None => Some((Cause::Unwritten, Vec::new())),
        }
    }

    /// What was acknowledged and explains these operations if it never took effect.
    fn lost(&mut self, items: &[Item]) -> Option<u32> {
        let over = |item: &&Item| item.changes() && item.is_known() && item.due < self.last.invoked;
        let over: Vec<u32> = self.core.iter().filter(over).take(TRIED_MAX).map(|item| item.op).collect();
        over.into_iter().find(|&op| {
            let without: Vec<Item> = items.iter().filter(|item| item.op != op).copied().collect();
            self.fits(&without)
        })
    }

    /// What was reported as failed and explains these operations if it took effect: one alone if possible.
    fn failed(&mut self, items: &[Item]) -> Option<(Cause, Vec<u32>)> {
        let history = self.teller.history;
        let before = history.ops().iter().zip(0..).take_while(|(op, _)| op.invoked.place < self.last.due);
        let failed = before.filter(|(op, _)| op.key == self.key && op.end == End::Failed);
        let as_unknown = |(op, index): (&_, u32)| Item::of(index, &crate::history::Op { end: End::Unknown, ..*op });
        let failed: Vec<Item> = failed.filter_map(as_unknown).filter(Item::changes).collect();
        let wanted = looked_for(&self.last);
        // The newest of those that leave what was found come first.
        let fitting = |item: &&Item| wanted.is_none_or(|value| self.leaves(item, value));
        let tried: Vec<Item> = failed.iter().rev().filter(fitting).take(TRIED_MAX).copied().collect();
        let with = |some: &[Item]| [items, some].concat();
        if let Some(one) = tried.iter().find(|item| self.fits(&with(&[**item]))) {
            return Some((Cause::Failed, vec![one.op]));
        }
        if !(2..=TOGETHER_MAX).contains(&failed.len()) || !self.fits(&with(&failed)) {
            return None;
        }
        let mut needed = failed;
        let mut size = needed.len().div_ceil(2);
        while size > 0 {
            let mut from = 0;
            while from < needed.len() {
                let to = needed.len().min(from + size);
                let fewer = [&needed[..from], &needed[to..]].concat();
                if self.fits(&with(&fewer)) { needed = fewer } else { from = to }
            }
            size = if size == 1 { 0 } else { size.div_ceil(2) };
        }
        Some((Cause::Failed, needed.iter().map(|item| item.op).collect()))
    }

    /// Whether an operation can have left a value, or a part of it.
    fn leaves(&self, item: &Item, value: Value) -> bool {
        let history = self.teller.history;
        match item.call {
            Call::Write(made) | Call::Cas { to: made, .. } | Call::Enqueue(made) => made == value && item.changes(),
            Call::Append(part) => {
                let text = |value| text_of(history.value(value));
                text(value).zip(text(part)).is_some_and(|(whole, part)| whole.contains(&*part))
            }
            _ => false,
        }
    }
}

/// What could have been answered instead.
impl Doctor<'_> {
    /// What the last operation could have found, and whether nothing else.
    fn possible(&mut self) -> (Vec<Datum>, bool) {
        let (Call::Read | Call::Dequeue, Some(Answer::Found(_))) = (self.last.call, self.last.answer) else {
            return (Vec::new(), false);
        };
        let window = until(&self.all, self.last.due);
        if window.iter().any(|item| matches!(item.call, Call::Append(_))) {
            return self.possible_texts(&window);
        }
        let candidates = self.candidates(&window);
        let complete = candidates.len() <= VALUES_MAX;
        let fits = |value: &Value| {
            let answer = Some(Answer::Found(*value));
            self.fits(&self.with_last(&window, Item { answer, ..self.last }))
        };
        let found: Vec<Value> = candidates.into_iter().take(VALUES_MAX).filter(fits).collect();
        let history = self.teller.history;
        (found.into_iter().map(|value| history.value(value).clone()).collect(), complete)
    }

    /// All that may have been there: without what was surely written over, or taken out.
    fn candidates(&self, window: &[Item]) -> Vec<Value> {
        let gone = |item: &&Item| item.is_known() && item.changes() && item.due < self.last.invoked;
        let gone: Vec<&Item> = window.iter().filter(gone).collect();
        let mut candidates = Vec::new();
        let mut add = |value| {
            if !candidates.contains(&value) && candidates.len() <= VALUES_MAX {
                candidates.push(value);
            }
        };
        if self.kind == Kind::Queue {
            let first: Vec<Item> = self.teller.history.ground(self.key).items().collect();
            // How often each was put in and not taken out.
            let mut left: BTreeMap<Value, i32> = BTreeMap::new();
            for item in first.iter().chain(window).filter(|item| item.op != self.last.op) {
                match (item.call, found(item)) {
                    (Call::Enqueue(value), _) => *left.entry(value).or_default() += 1,
                    (_, Some(value)) if item.due < self.last.invoked => *left.entry(value).or_default() -= 1,
                    _ => {}
                }
            }
            let put = |item: &Item| if let Call::Enqueue(value) = item.call { Some(value) } else { None };
            first.iter().chain(window).filter_map(put).filter(|value| left.get(value) > Some(&0)).for_each(&mut add);
            add(Value::NIL);
            return candidates;
        }
        let over = gone.iter().map(|item| item.invoked).max();
        for item in window.iter().rev().filter(|item| item.changes() && over.is_none_or(|over| item.due >= over)) {
            if let Call::Write(value) | Call::Cas { to: value, .. } = item.call {
                add(value);
            }
        }
        if over.is_none() {
            add(self.teller.history.first(self.key));
        }
        candidates
    }

    /// The same where something is appended: what one order leaves, and whether every other leaves the same.
    fn possible_texts(&self, window: &[Item]) -> (Vec<Datum>, bool) {
        let ground = self.teller.history.ground(self.key);
        let others: Vec<Item> = window.iter().filter(|item| item.op != self.last.op).copied().collect();
        let Order::Whole(order) = linear::order(ground, self.kind, &others, QUESTION) else {
            return (Vec::new(), false);
        };
        let by_op: BTreeMap<u32, &Item> = others.iter().map(|item| (item.op, item)).collect();
        let first: Vec<Item> = ground.items().collect();
        let mut store = Store::new(ground.values, &[&first[..], &others].concat());
        let mut state = store.initial();
        for item in &first {
            state = store.apply(state, item).unwrap_or(state);
        }
        let mut states = vec![state];
        for item in order.iter().filter_map(|op| by_op.get(op)) {
            state = store.apply(state, item).unwrap_or(state);
            if item.due < self.last.invoked {
                states.clear();
            }
            states.push(state);
        }
        states.dedup();
        let found: Vec<Datum> = states.into_iter().filter_map(|state| store.datum(state)).collect();
        let [one] = &found[..] else { return (found, false) };
        // Whether the last operation can have been there while that was not.
        let mut values = ground.values.to_vec();
        let place = values.iter().position(|value| value == one).unwrap_or(values.len());
        values.push(one.clone());
        let value = Value(u32::try_from(place).unwrap_or(u32::MAX));
        let (call, answer) = (Call::Cas { from: value, to: value }, Some(Answer::Swapped(false)));
        let other = self.with_last(window, Item { call, answer, ..self.last });
        let complete =
            linear::decide(Ground { values: &values, ..ground }, self.kind, &other, QUESTION) == Outcome::Breaks;
        (found, complete)
    }
}

/// The words.
impl Doctor<'_> {
    fn told(&self, possible: &[Datum], complete: bool, guess: Option<&Guess>) -> String {
        let mut told = self.tell_possible(possible, complete);
        if let Some(guess) = guess {
            if !told.is_empty() {
                told.push(' ');
            }
            told.push_str(&self.tell_cause(guess));
        }
        told
    }

    fn tell_possible(&self, possible: &[Datum], complete: bool) -> String {
        if possible.is_empty() {
            return String::new();
        }
        let shown: Vec<String> = possible.iter().take(TOLD_MAX).map(short).collect();
        let all = complete && shown.len() == possible.len();
        let only = if all && shown.len() == 1 { "only " } else { "" };
        let more = if all { "" } else { ", for example" };
        let who = self.teller.who(self.last.op);
        if self.kind == Kind::Queue {
            return match (possible, only) {
                ([Datum::Nil], "only ") => format!("{who} could only have found the queue empty."),
                _ => format!("{who} could {only}have taken out {}{more}.", list(&shown, "or")),
            };
        }
        // Long texts are shown by their ends, which may be the same.
        let read = found(&self.last).map(|value| self.teller.history.value(value));
        let same = read.filter(|read| shown == [short(read)]).and_then(text_of).zip(text_of(&possible[0]));
        let part = same.map(|(read, other)| read.chars().zip(other.chars()).take_while(|(a, b)| a == b).count());
        let part = part.map_or_else(String::new, |part| format!(": the two differ after {part} characters"));
        format!("{who} could {only}have read {}{more}{part}.", list(&shown, "or"))
    }

    fn tell_cause(&self, guess: &Guess) -> String {
        let acts: Vec<String> = guess.ops.iter().take(TOLD_MAX).map(|&op| self.teller.act(op)).collect();
        let acts = list(&acts, "and");
        let fits = match guess.until {
            None => "It would be linearizable".to_owned(),
            Some(line) => format!("Up to the next failure, in line {line}, it would be linearizable"),
        };
        let else_right = match guess.until {
            None => "nothing else is wrong".to_owned(),
            Some(line) => format!("nothing else is wrong before line {line}"),
        };
        match guess.cause {
            Cause::Failed if guess.ops.len() == 1 => format!(
                "{fits} if {acts}, which was reported as failed, had taken effect. \
                 What may have taken effect has to end as unknown, not as failed."
            ),
            Cause::Failed => format!(
                "{fits} if some of what was reported as failed had taken effect: {acts}. \
                 What may have taken effect has to end as unknown, not as failed."
            ),
            Cause::Unwritten => "No operation wrote that value, not even one that failed.".to_owned(),
            Cause::WrittenLater => format!(
                "That value first appears in {acts}, which began later: \
                 see whether the events are in the order in which they happened."
            ),
            Cause::Stale => format!("It looks like a stale answer: {else_right}."),
            Cause::Lost => format!("{fits} if {acts}, which was acknowledged, had been lost."),
            Cause::LostOrTwice => {
                let [lost, again] =
                    [0, 1].map(|nth| guess.ops.get(nth).map_or_else(String::new, |&op| self.teller.act(op)));
                format!("{fits} if {lost} had been lost, and also if {again} had taken effect twice.")
            }
            Cause::StaleOrLost => format!("Either that answer is stale, or {acts} was lost: {else_right}."),
            Cause::Twice => format!("{fits} if {acts} had taken effect twice, as when a request is sent again."),
            Cause::Early => format!(
                "{fits} if that answer had come later: see whether the events are in the order in which they happened."
            ),
            Cause::Shared => {
                "Two held the lock at once, as when a lock expires while its holder still works.".to_owned()
            }
        }
    }
}

/// `a, b or c`.
fn list(items: &[String], word: &str) -> String {
    match items {
        [] => String::new(),
        [one] => one.clone(),
        [first @ .., last] => format!("{} {word} {last}", first.join(", ")),
    }
}
