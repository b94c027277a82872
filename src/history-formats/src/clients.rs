//! Clients that go on under their names after an operation whose end nobody knows.
//!
//! That operation stays open for ever, and a process does one thing at a time. So whoever goes on is another process, as
//! Jepsen has it; files by hand often do not say so.

use std::borrow::Cow;
use std::collections::BTreeMap;

use check::history::{Event, Function, Kind};

/// By the name in the file: as which process a client acts that lost an operation.
#[derive(Debug, Default)]
pub(crate) struct Clients(BTreeMap<String, Life>);

#[derive(Clone, Copy, Debug)]
struct Life {
    /// From 1.
    number: u32,
    /// Whether an operation of this life has ended as unknown.
    lost: bool,
}

impl Clients {
    /// The process that a client is now.
    pub(crate) fn process<'n>(&self, name: &'n str) -> Cow<'n, str> {
        match self.0.get(name) {
            Some(Life { number: number @ 2.., .. }) => format!("{name} ({number})").into(),
            _ => name.into(),
        }
    }

    /// Gives an event to the process that its client is now.
    pub(crate) fn tell(&mut self, event: &mut Event) {
        // Who may hold a lock can't be another: only they can release it.
        if matches!(event.function, Function::Acquire | Function::Release) {
            return;
        }
        match (event.kind, self.0.get_mut(&event.process)) {
            (Kind::Info, Some(life)) => life.lost = true,
            (Kind::Info, None) => drop(self.0.insert(event.process.clone(), Life { number: 1, lost: true })),
            (Kind::Invoke, Some(life)) if life.lost => {
                *life = Life { number: life.number.saturating_add(1), lost: false }
            }
            _ => {}
        }
        if let Cow::Owned(process) = self.process(&event.process) {
            event.process = process;
        }
    }

    /// What was assumed, if anybody went on.
    pub(crate) fn note(&self) -> Option<String> {
        let (name, _) = self.0.iter().find(|(_, life)| life.number > 1)?;
        Some(format!(
            "Clients that went on after an operation of unknown end, such as {name}, are told as new processes from there: {name} (2)."
        ))
    }
}
