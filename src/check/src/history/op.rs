//! What a client asked, what it was told, and when.
//!
//! Knows neither how a history is stored nor what makes one correct.

use core::fmt::{self, Write as _};

/// A value, as its place in the history's table of values. Equal values have equal places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub u32);

impl Value {
    /// Nothing: what a register holds before the first write, and what an empty queue answers.
    pub const NIL: Self = Self(0);
}

/// A key, a lock or a queue, as its place in the history's table of keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Key(pub u32);

/// What was asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Call {
    /// Read the register, or get the key.
    Read,
    /// Write the register, or put the key.
    Write(Value),
    /// Compare and set: if the register holds `from`, it holds `to` afterwards.
    Cas {
        /// What it must hold.
        from: Value,
        /// What it holds then.
        to: Value,
    },
    /// Put text at the end of what the key has.
    Append(Value),
    /// Take the lock.
    Acquire,
    /// Give the lock back.
    Release,
    /// Put a value at the end of the queue.
    Enqueue(Value),
    /// Take the first value off the queue.
    Dequeue,
}

/// What a client was told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Answer {
    /// It is done.
    Done,
    /// The value that was read, or taken off the queue; [`Value::NIL`] if there is none.
    Found(Value),
    /// Whether the compared value was there, so that the new one was set.
    Swapped(bool),
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum End {
    /// With an answer.
    Ok(Answer),
    /// It never happened, and never will.
    Failed,
    /// Nobody knows: it may take effect at any time after it was invoked, or never.
    Unknown,
}

/// A moment of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    /// Its place among the history's events. This, not the time, is the order that verdicts rest on.
    pub place: u32,
    /// Its time as it was told, in whatever unit the history uses: for pictures only. It may be before that of an
    /// earlier event; where none was told, it is that of the event before.
    pub time: u64,
}

/// One operation of a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Op {
    /// Whose, as a place in the history's table of processes.
    pub process: u32,
    /// On what.
    pub key: Key,
    /// What was asked.
    pub call: Call,
    /// How it ended.
    pub end: End,
    /// When it was asked.
    pub invoked: Moment,
    /// When it ended; `None` if that was never seen.
    pub ended: Option<Moment>,
    /// The line of the history that asked it, from 1.
    pub line: u32,
}

impl Op {
    /// The place of the event by which it had taken effect if it ever did; [`u32::MAX`] if that is open for ever.
    pub fn due(&self) -> u32 {
        match (self.end, self.ended) {
            (End::Ok(_), Some(ended)) => ended.place,
            _ => u32::MAX,
        }
    }

    /// What the client was told; `None` if it is not known.
    pub fn answer(&self) -> Option<Answer> {
        match self.end {
            End::Ok(answer) => Some(answer),
            End::Failed | End::Unknown => None,
        }
    }
}

/// Something that a history names: a key or a value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Datum {
    /// Nothing.
    Nil,
    /// A truth value.
    Bool(bool),
    /// A whole number.
    Int(i64),
    /// Text.
    Text(String),
    /// Several.
    List(Vec<Self>),
}

impl Datum {
    /// The number of which this is the text, digit for digit.
    pub(crate) fn number_in_text(&self) -> Option<i64> {
        let Self::Text(text) = self else { return None };
        text.parse().ok().filter(|number: &i64| number.to_string() == *text)
    }
}

impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nil => f.write_str("nothing"),
            Self::Bool(truth) => truth.fmt(f),
            Self::Int(number) => number.fmt(f),
            Self::Text(text) => quoted(text, f),
            Self::List(list) => {
                f.write_str("[")?;
                for (item, index) in list.iter().zip(0_u32..) {
                    write!(f, "{}{item}", if index == 0 { "" } else { " " })?;
                }
                f.write_str("]")
            }
        }
    }
}

/// An operation as the judge sees it: one that happened, or may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Item {
    /// Its place in the history.
    pub op: u32,
    /// Whose.
    pub process: u32,
    /// What was asked.
    pub call: Call,
    /// What was answered; `None` if nobody knows, so that it may have had any effect or none.
    pub answer: Option<Answer>,
    /// The place of the event that asked.
    pub invoked: u32,
    /// The place of the event by which it had taken effect; [`u32::MAX`] if it may still.
    pub due: u32,
}

impl Item {
    /// An operation of a history; `None` if it failed, so that it never happened.
    pub fn of(index: u32, op: &Op) -> Option<Self> {
        if op.end == End::Failed {
            return None;
        }
        let (answer, due) = (op.answer(), op.due());
        Some(Self { op: index, process: op.process, call: op.call, answer, invoked: op.invoked.place, due })
    }

    /// Whether it surely happened.
    pub fn is_known(&self) -> bool {
        self.answer.is_some()
    }

    /// Whether it may change the state.
    pub fn changes(&self) -> bool {
        !matches!(
            (self.call, self.answer),
            (Call::Read, _)
                | (Call::Cas { .. }, Some(Answer::Swapped(false)))
                | (Call::Dequeue, Some(Answer::Found(Value::NIL)))
        )
    }
}

/// A text in quotes. Not as `Debug` has it: the page's code is built without that.
fn quoted(text: &str, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    f.write_char('"')?;
    for c in text.chars() {
        match c {
            '"' | '\\' => write!(f, "\\{c}")?,
            _ if c.is_ascii_control() => write!(f, "{}", c.escape_default())?,
            _ => f.write_char(c)?,
        }
    }
    f.write_char('"')
}
