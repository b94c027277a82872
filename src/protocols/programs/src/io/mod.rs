//! The effects available to a process during a step. Every write is synced before any message reveals it.

pub(crate) mod deadlines;

use sim::{Context, Disk as _, ProcessId};

use self::deadlines::Deadlines;
use crate::code::Code;
use crate::journal::ExecutedLine;
use crate::message::{Request, Response};
use crate::{DiskWrite, DurableState, Message, Note, ProgramsProcess};

pub(super) struct Io<'a, 'c> {
    pub(super) ctx: &'a mut Context<'c, ProgramsProcess>,
    pub(super) code: &'a Code,
    pub(super) disk: &'a mut DurableState,
    pub(super) notes: &'a mut Vec<Note>,
    pub(super) executed: &'a mut Vec<ExecutedLine>,
    pub(super) deadlines: &'a mut Deadlines,
}

impl Io<'_, '_> {
    pub(super) fn note(&mut self, note: Note) {
        self.notes.push(note.clone());
        self.ctx.note(note);
    }

    pub(super) fn write(&mut self, write: DiskWrite) {
        self.disk.apply(&write);
        self.ctx.write(write);
        self.ctx.fsync();
    }

    /// Returns a sequence number that this process has never used, even before a crash.
    pub(super) fn next_seq(&mut self) -> u32 {
        self.write(DiskWrite::IncrementRequestSeq);
        self.disk.sent
    }

    /// Sends a request and returns its sequence number.
    pub(super) fn send_request(&mut self, to: ProcessId, request: Request) -> u32 {
        let seq = self.next_seq();
        self.ctx.send(to, Message::Request { seq, request });
        seq
    }

    pub(super) fn respond(&mut self, to: ProcessId, seq: u32, response: Response) {
        self.ctx.send(to, Message::Response { seq, response });
    }

    /// Records a request's arrival and returns whether it is the first.
    pub(super) fn is_new(&mut self, from: ProcessId, seq: u32) -> bool {
        let known = self.disk.received.get(from.index()).is_some_and(|received| received.contains(seq));
        if !known {
            self.write(DiskWrite::RecordReceivedSeq(from, seq));
        }
        !known
    }

    /// Returns a random number in `0..=most`.
    pub(super) fn draw(&mut self, most: u64) -> u64 {
        self.ctx.random_span(sim::Span::ZERO, sim::Span(most)).0
    }
}
