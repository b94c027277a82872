//! Several registers in one history, as `jepsen.independent` has them: each value is `[key value]`.
//!
//! A register may hold pairs as well. Which it is, only the operations together can say; until they have, the history
//! is recorded both ways.

use std::mem;
use std::str::FromStr;

use check::history::{Call, Datum, Event, Fault, Function, Kind, Recorder};

use crate::Problem;

/// What a value `[a b]` is taken for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pairs {
    /// A key and its value.
    Split,
    /// One value.
    Whole,
}

impl FromStr for Pairs {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "split" => Ok(Self::Split),
            "whole" => Ok(Self::Whole),
            _ => Err(format!("`{text}` is neither split nor whole")),
        }
    }
}

/// Records events, with or without their pairs split.
#[derive(Debug)]
pub(crate) struct Taker {
    /// Empty once pairs are surely to be split.
    whole: Option<Recorder>,
    /// Empty once they are surely not.
    split: Option<Recorder>,
    /// Whether that was said, so that nothing is assumed.
    told: bool,
    /// Whether all that was written so far was a pair.
    only_pairs: Option<bool>,
}

impl Taker {
    pub(crate) fn new(pairs: Option<Pairs>) -> Self {
        let unless = |other| (pairs != Some(other)).then(Recorder::new);
        Self { whole: unless(Pairs::Split), split: unless(Pairs::Whole), told: pairs.is_some(), only_pairs: None }
    }

    pub(crate) fn take(&mut self, line: u32, event: Event) -> Result<(), Problem> {
        let wrong = |fault: Fault| Problem(fault.to_string());
        if event.kind == Kind::Invoke && writes(event.function) {
            let is_pair = match &event.value {
                Datum::List(pair) if event.function == Function::Cas => matches!(pair[..], [_, Datum::List(_)]),
                Datum::List(pair) => pair.len() == 2,
                _ => false,
            };
            self.only_pairs = Some(is_pair && self.only_pairs != Some(false));
        }
        match (&mut self.whole, &mut self.split) {
            (Some(whole), Some(split)) => {
                let sure = says_key(&event);
                let Ok(parted) = part(event.clone()) else {
                    self.split = None;
                    return whole.take(line, event).map_err(wrong);
                };
                match (whole.take(line, event), split.take(line, parted)) {
                    (Err(fault), Err(_)) => return Err(wrong(fault)),
                    (Ok(()), Err(_)) => self.split = None,
                    (Err(_), Ok(())) => self.whole = None,
                    (Ok(()), Ok(())) if sure => self.whole = None,
                    (Ok(()), Ok(())) => {}
                }
                Ok(())
            }
            (None, Some(split)) => match part(event) {
                Ok(parted) => split.take(line, parted).map_err(wrong),
                Err(_) => Err(Problem(format!(
                    "line {line}: the value is no [key value], as those before it are; \
                     if those are values of one register, say so with `--pairs whole`"
                ))),
            },
            (Some(whole), None) => whole.take(line, event).map_err(wrong),
            (None, None) => unreachable!("one of the two is always there"),
        }
    }

    /// What a process has asked and has not been answered.
    pub(crate) fn asked(&self, process: &str) -> Option<Function> {
        let recorder = self.whole.as_ref().or(self.split.as_ref())?;
        recorder.asked(process).map(|call| match call {
            Call::Read => Function::Read,
            Call::Write(_) => Function::Write,
            Call::Cas { .. } => Function::Cas,
            Call::Append(_) => Function::Append,
            Call::Acquire => Function::Acquire,
            Call::Release => Function::Release,
            Call::Enqueue(_) => Function::Enqueue,
            Call::Dequeue => Function::Dequeue,
        })
    }

    /// The recorder, and what was assumed, if anything was.
    pub(crate) fn finish(self) -> (Recorder, Option<&'static str>) {
        let said = |note| if self.told { None } else { Some(note) };
        match (self.split, self.whole) {
            (Some(split), None) => (split, said(SPLIT)),
            // Nothing but pairs were written, and nothing said that they are not keys with their values.
            (Some(split), Some(_)) if self.only_pairs == Some(true) => (split, said(SPLIT)),
            (_, Some(whole)) if self.only_pairs == Some(true) => (whole, said(WHOLE)),
            (_, Some(whole)) => (whole, None),
            (None, None) => (Recorder::new(), None),
        }
    }
}

const SPLIT: &str = "Each value [a b] was taken for the value b of the key a; `--pairs whole` takes it for one value.";
const WHOLE: &str = "Each value [a b] was taken for one value, as whoever reads names no key: if a is one, invoke the read \
                     with [a null].";

fn writes(function: Function) -> bool {
    matches!(function, Function::Write | Function::Cas | Function::Append | Function::Enqueue)
}

/// The event with its key by itself, if its value is a pair or it needs none; as it was, if not.
fn part(mut event: Event) -> Result<Event, Event> {
    if event.key != Datum::Nil {
        return Err(event);
    }
    let is_end = event.kind != Kind::Invoke;
    match &mut event.value {
        Datum::List(pair) => {
            let [key, value] = &mut pair[..] else { return Err(event) };
            // What a compare-and-set is asked is a pair itself.
            let is_asked = is_end || event.function != Function::Cas || matches!(value, Datum::List(_));
            if matches!(key, Datum::Nil | Datum::List(_)) || !is_asked {
                return Err(event);
            }
            event.key = mem::replace(key, Datum::Nil);
            event.value = mem::replace(value, Datum::Nil);
            Ok(event)
        }
        Datum::Nil | Datum::Bool(_) if is_end => Ok(event),
        _ => Err(event),
    }
}

/// Whether an event that has a pair can only mean a key: somebody asks for a value and names what he asks it of.
fn says_key(event: &Event) -> bool {
    let has_none = matches!(&event.value, Datum::List(pair) if pair.len() == 2 && pair[1] == Datum::Nil);
    event.kind == Kind::Invoke && !writes(event.function) && has_none
}
