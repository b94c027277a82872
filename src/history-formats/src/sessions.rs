//! Renames a client that continues after an operation of unknown outcome.
//!
//! That operation stays pending forever, and a process runs one operation at a time, so the client has to become a new
//! process. Jepsen does this itself, but handwritten histories often don't.

use std::borrow::Cow;
use std::collections::BTreeMap;

use check::history::{Event, EventType, Function};

/// The current session of each client that has had an `info` completion, by its name in the file.
#[derive(Debug, Default)]
pub(crate) struct Sessions(BTreeMap<String, Session>);

#[derive(Clone, Copy, Debug)]
struct Session {
    /// One-based.
    number: u32,
    has_pending_op: bool,
}

impl Sessions {
    /// Returns the name of the client's current process: `C0` at first, then `C0 (2)`.
    pub(crate) fn process_name<'n>(&self, client: &'n str) -> Cow<'n, str> {
        match self.0.get(client) {
            Some(session) if session.number > 1 => format!("{client} ({})", session.number).into(),
            _ => client.into(),
        }
    }

    /// Updates the client's session, and renames the event's process to match.
    pub(crate) fn assign(&mut self, event: &mut Event) {
        // Only the holder can release a lock, so renaming a client that may hold one would change the verdict.
        if matches!(event.function, Function::Acquire | Function::Release) {
            return;
        }
        match (event.kind, self.0.get_mut(&event.process)) {
            (EventType::Info, Some(session)) => session.has_pending_op = true,
            (EventType::Info, None) => {
                self.0.insert(event.process.clone(), Session { number: 1, has_pending_op: true });
            }
            (EventType::Invoke, Some(session)) if session.has_pending_op => {
                *session = Session { number: session.number.saturating_add(1), has_pending_op: false };
            }
            _ => {}
        }
        if let Cow::Owned(process) = self.process_name(&event.process) {
            event.process = process;
        }
    }

    /// Returns a note for the report if any client was renamed.
    pub(crate) fn note(&self) -> Option<String> {
        let (name, _) = self.0.iter().find(|(_, session)| session.number > 1)?;
        Some(format!(
            "Clients that continued after an operation of unknown outcome, such as {name}, \
             count as new processes from then on: {name} (2)."
        ))
    }
}
