//! Reads a history event by event, whatever it is written in. Never more of it than one event is in memory.

use std::io::Read;

use check::history::Recorder;
use check::transactions;

use crate::Problem;
use crate::clients::Clients;
use crate::event::{EXPECTED, Fields, event, is_transaction};
use crate::form::{Broken, Text, name};
use crate::log::{self, Style};
use crate::pairs::{Pairs, Taker};
use crate::transactions::event as transaction;
use crate::workload::unsupported;

/// How much is read at once.
const CHUNK: usize = 256 << 10;
/// The longest event, and the longest line of a log, in bytes.
const LENGTH_MAX: usize = 16 << 20;

/// How many more events are looked at after one that is wrong, to see whether the workload is the cause.
const LOOK_AHEAD: u32 = 1_000;

/// What people can say about the values in a history.
#[derive(Clone, Copy, Debug, Default)]
pub struct Reading {
    /// `--pairs`.
    pub pairs: Option<Pairs>,
    /// `--exact-values`: a number and the text of its digits are two values.
    pub is_exact: bool,
}

/// What a file holds. The first event of a client decides.
pub enum Recorded {
    /// Single operations, and what was assumed of them.
    Operations(Recorder, Vec<String>),
    /// Transactions.
    Transactions(transactions::Recorder),
}

/// Reads all events of a text in UTF-8.
///
/// # Errors
/// What is wrong with the first line that can't be read, or that there is no event.
pub fn read(input: impl Read, reading: Reading) -> Result<Recorded, Problem> {
    let mut reader = Reader {
        buffer: Buffer::new(input),
        events: Events::new(reading),
        is_jepsen_log: false,
        list: None,
        within: false,
        stranger: None,
    };
    let is_log = reader.is_log()?;
    let ended = if is_log { reader.log() } else { reader.forms() };
    if let Some((problem, _)) = reader.events.wrong.take() {
        return Err(problem);
    }
    ended?;
    if reader.events.count == 0 {
        // Whatever went wrong before this would pass for a verdict.
        return Err(Problem(match reader.stranger {
            Some((line, names)) => format!(
                "has no event in it: the object in line {line} has {names}, and no `process`, `type` and `f`; {EXPECTED}"
            ),
            None if reader.is_jepsen_log => {
                "has no event in it: this run of Jepsen recorded no operation; its log may say why".to_owned()
            }
            None if is_log => format!("has no event in it: it is not JSON, EDN or a log of Jepsen's; {EXPECTED}"),
            None => format!("has no event in it that a client caused; {EXPECTED}"),
        }));
    }
    Ok(reader.events.finish())
}

/// The events of clients so far.
struct Events {
    taker: Taker,
    clients: Clients,
    /// Takes the place of the other two if the first event is about a transaction.
    transactions: Option<transactions::Recorder>,
    count: u32,
    is_exact: bool,
    /// What is wrong with the first event that can't be recorded, and how many more are looked at.
    wrong: Option<(Problem, u32)>,
}

impl Events {
    fn new(Reading { pairs, is_exact }: Reading) -> Self {
        Self {
            taker: Taker::new(pairs),
            clients: Clients::default(),
            transactions: None,
            count: 0,
            is_exact,
            wrong: None,
        }
    }

    /// Records an event if it is a client's, and says whether it was.
    ///
    /// A workload that isn't supported often shows first as a read with an odd value. So the next events are looked at
    /// too, and one that names such a workload is the better complaint.
    fn take(&mut self, line: u32, fields: &Fields<'_>) -> Result<bool, Problem> {
        let (problem, left) = match self.wrong.take() {
            Some(wrong) => wrong,
            None => match self.record(line, fields) {
                Ok(is_event) => return Ok(is_event),
                Err(problem) => (problem, LOOK_AHEAD),
            },
        };
        match unsupported(fields) {
            Some(what) => Err(Problem(format!("line {line}: {what}"))),
            None if left == 0 => Err(problem),
            None => {
                self.wrong = Some((problem, left - 1));
                Ok(true)
            }
        }
    }

    fn record(&mut self, line: u32, fields: &Fields<'_>) -> Result<bool, Problem> {
        let wrong = |what| Problem(format!("line {line}: {what}"));
        if self.count == 0 {
            self.transactions = is_transaction(fields).then(|| transactions::Recorder::new(self.is_exact));
        }
        if let Some(recorder) = &mut self.transactions {
            let event = transaction::read(fields, |client| recorder.is_open(client));
            let Some(event) = event.map_err(wrong)? else { return Ok(false) };
            recorder.take(line, event).map_err(|fault| Problem(fault.to_string()))?;
        } else {
            let event = event(fields, |client| self.taker.asked(&self.clients.process(client)));
            let Some(mut event) = event.map_err(wrong)? else { return Ok(false) };
            self.clients.tell(&mut event);
            self.taker.take(line, event)?;
        }
        self.count = self.count.saturating_add(1);
        Ok(true)
    }

    fn finish(self) -> Recorded {
        if let Some(recorder) = self.transactions {
            return Recorded::Transactions(recorder);
        }
        let (recorder, split) = self.taker.finish();
        Recorded::Operations(recorder, split.map(str::to_owned).into_iter().chain(self.clients.note()).collect())
    }
}

struct Reader<R> {
    buffer: Buffer<R>,
    events: Events,
    /// Whether a line of a log names Jepsen.
    is_jepsen_log: bool,
    /// The line in which the list around all events began, if one is open.
    list: Option<u32>,
    /// Whether that list is a field of an object.
    within: bool,
    /// The first object that is no event, by its line, and the names in it.
    stranger: Option<(u32, String)>,
}

impl<R: Read> Reader<R> {
    /// Whether this is a log, in whose lines anything may stand: it does not start as EDN and JSON do.
    fn is_log(&mut self) -> Result<bool, Problem> {
        loop {
            let mut text = self.buffer.text();
            let skipped = text.blanks();
            let rest = text.rest();
            match skipped {
                Err(_) if self.buffer.whole => return Ok(false),
                Err(Broken::Short) => self.buffer.more()?,
                Ok(()) if rest.len() < 64 && !self.buffer.whole => self.buffer.more()?,
                Err(Broken::Wrong(_)) => return Ok(false),
                Ok(()) => {
                    let behind = |from: usize| rest[from..].iter().find(|byte| !byte.is_ascii_whitespace());
                    return Ok(match rest.first() {
                        None | Some(b'{' | b']' | b')' | b'#') => false,
                        // A list of events, and not `[main] INFO …`.
                        Some(b'[' | b'(') => {
                            !matches!(behind(1), None | Some(b'{' | b'[' | b'(' | b']' | b')' | b'#' | b';' | b'^'))
                        }
                        Some(_) => true,
                    });
                }
            }
        }
    }

    fn log(&mut self) -> Result<(), Problem> {
        let mut style: Option<Style> = None;
        loop {
            let rest = self.buffer.rest();
            let length = match rest.iter().position(|&byte| byte == self.buffer.end) {
                Some(end) => end + 1,
                None if !self.buffer.whole => {
                    self.buffer.more()?;
                    continue;
                }
                None if rest.is_empty() => return Ok(()),
                None => rest.len(),
            };
            let line = self.buffer.line;
            if let Some((fields, found)) = log::event(&log::plain(&rest[..length]), style) {
                style = Some(found);
                self.events.take(line, &fields)?;
            } else if self.events.count == 0 {
                self.is_jepsen_log |= rest[..length].windows(7).any(|word| word == b"jepsen.");
            }
            self.buffer.skip(length);
        }
    }

    fn forms(&mut self) -> Result<(), Problem> {
        loop {
            match self.form() {
                Ok(true) => {}
                Ok(false) => return Ok(()),
                Err(Stop::Short) if self.buffer.whole => {
                    let line = self.buffer.line;
                    return Err(Problem(format!(
                        "line {line}: what begins here is cut off: a bracket or a quote is never closed; \
                         complete it, or take it out"
                    )));
                }
                Err(Stop::Short) => self.buffer.more()?,
                Err(Stop::Problem(problem)) => return Err(problem),
            }
        }
    }

    /// Reads what stands next: blanks, an event, or a bracket around all of them. Says whether there was anything.
    fn form(&mut self) -> Result<bool, Stop> {
        let mut text = self.buffer.text();
        text.blanks().map_err(|broken| self.stop(broken))?;
        let blanks = self.buffer.rest().len() - text.rest().len();
        let used = match text.peek() {
            // So that the line is that of the event.
            _ if blanks > 0 => blanks,
            None => return self.end(),
            Some(b'{') => self.object()?,
            Some(b'[' | b'(') if self.list.is_none() => {
                self.list = Some(self.buffer.line);
                1
            }
            // What an object has behind its events is not needed.
            Some(b']' | b')') if self.within => return Ok(false),
            Some(b']' | b')') if self.list.take().is_some() => 1,
            Some(b'#') if !text.rest().starts_with(b"#{") => {
                text.skip(1);
                text.word().map_err(|broken| self.stop(broken))?.len() + 1
            }
            Some(_) => {
                let start = String::from_utf8_lossy(&text.rest()[..text.rest().len().min(20)]);
                let found = start.lines().next().unwrap_or_default();
                return Err(self.wrong(&format!("is no event: there is `{found}`; {EXPECTED}")));
            }
        };
        self.buffer.skip(used);
        Ok(true)
    }

    /// Reads an event, or the beginning of an object that has them all. Says how long that is.
    fn object(&mut self) -> Result<usize, Stop> {
        let mut text = self.buffer.text();
        if self.events.count == 0 && self.list.is_none() {
            let begin = lists_events(text).map_err(|broken| self.stop(broken))?;
            if let Some(begin) = begin {
                (self.list, self.within) = (Some(self.buffer.line), true);
                return Ok(begin);
            }
        }
        let fields = Fields::of(&mut text).map_err(|broken| self.stop(broken))?;
        let line = self.buffer.line;
        let used = self.buffer.rest().len() - text.rest().len();
        let is_event = self.events.take(line, &fields).map_err(Stop::Problem)?;
        if !is_event && fields.process.is_none() && self.stranger.is_none() {
            self.stranger = Some((line, fields.names()));
        }
        Ok(used)
    }

    /// Nothing follows, as far as is known.
    fn end(&self) -> Result<bool, Stop> {
        match self.list {
            _ if !self.buffer.whole => Err(Stop::Short),
            None => Ok(false),
            Some(line) => {
                let what = "the list that begins here is never closed; close it, or take its bracket out";
                Err(Stop::Problem(Problem(format!("line {line}: {what}"))))
            }
        }
    }

    fn stop(&self, broken: Broken) -> Stop {
        match broken {
            Broken::Short => Stop::Short,
            Broken::Wrong(what) => self.wrong(&format!("is no event: it {what}")),
        }
    }

    fn wrong(&self, what: &str) -> Stop {
        Stop::Problem(Problem(format!("line {}: {what}", self.buffer.line)))
    }
}

/// Where the events begin in an object that has them all in a list: `{"history": [`.
fn lists_events(mut text: Text<'_>) -> Result<Option<usize>, Broken> {
    let start = text.rest().len();
    text.skip(1);
    loop {
        let Some(field) = text.field()? else { return Ok(None) };
        match name(field) {
            b"history" | b"events" | b"operations" | b"ops" if text.peek() == Some(b'[') => {
                return Ok(Some(start - text.rest().len() + 1));
            }
            b"process" | b"type" | b"f" => return Ok(None),
            _ => drop(text.form()?),
        }
    }
}

/// Why a form was not read.
enum Stop {
    /// There is more of it to come.
    Short,
    Problem(Problem),
}

/// The part of a text that is in memory.
struct Buffer<R> {
    input: R,
    bytes: Vec<u8>,
    /// Up to here it has been read.
    at: usize,
    /// Whether nothing follows.
    whole: bool,
    /// The line there, from 1.
    line: u32,
    /// What lines end with: some old programs know no `\n`.
    end: u8,
}

impl<R: Read> Buffer<R> {
    fn new(input: R) -> Self {
        Self { input, bytes: Vec::new(), at: 0, whole: false, line: 1, end: b'\n' }
    }

    fn rest(&self) -> &[u8] {
        &self.bytes[self.at..]
    }

    fn text(&self) -> Text<'_> {
        if self.whole { Text::new(self.rest()) } else { Text::part(self.rest()) }
    }

    fn skip(&mut self, length: usize) {
        let lines = self.bytes[self.at..self.at + length].iter().filter(|&&byte| byte == self.end).count();
        self.line = self.line.saturating_add(u32::try_from(lines).unwrap_or(u32::MAX));
        self.at += length;
    }

    /// Gets at least as much again as there is, so that a long event is not gone through too often.
    fn more(&mut self) -> Result<(), Problem> {
        self.bytes.drain(..self.at);
        self.at = 0;
        let line = self.line;
        if self.bytes.len() > LENGTH_MAX {
            let most = LENGTH_MAX >> 20;
            return Err(Problem(format!(
                "line {line}: what begins here is longer than {most} MiB; is a bracket or a quote not closed?"
            )));
        }
        let length = self.bytes.len().max(CHUNK);
        let read = self.input.by_ref().take(length as u64).read_to_end(&mut self.bytes);
        let read = read.map_err(|error| Problem(format!("can't be read after line {line}: {error}")))?;
        self.whole = read == 0;
        if self.line == 1 && self.bytes.contains(&b'\r') && !self.bytes.contains(&b'\n') {
            self.end = b'\r';
        }
        Ok(())
    }
}
