//! Detects a history's format and streams its events, so that the file never has to fit in memory.

use std::io::Read;

use crate::ReadError;
use crate::buffer::Buffer;
use crate::collector::{Collector, RecordedEvents};
use crate::event::EXAMPLE_HINT;
use crate::fields::Fields;
use crate::literal::bare_name;
use crate::log::{self, LogStyle};
use crate::pairs::PairMode;
use crate::scanner::{ScanError, Scanner};

/// The amount of input that is buffered before its format is detected.
const DETECTION_BYTES: usize = 64;
/// The amount of unexpected input that an error message quotes.
const QUOTED_BYTES_MAX: usize = 20;
/// The prefix of the logger names in a Jepsen log.
const JEPSEN_PREFIX: &[u8] = b"jepsen.";

/// The user's choices about how to interpret values.
#[derive(Clone, Copy, Debug, Default)]
pub struct ReadOptions {
    /// `--pairs`. If `None`, the mode is inferred.
    pub pairs: Option<PairMode>,
    /// `--exact-values`: keeps `12` and `"12"` distinct.
    pub is_exact: bool,
}

/// Reads every event from UTF-8 input.
///
/// # Errors
/// Fails at the first invalid line, or if the input has no client events.
pub fn read(input: impl Read, options: ReadOptions) -> Result<RecordedEvents, ReadError> {
    let mut reader = Reader {
        buffer: Buffer::new(input),
        collector: Collector::new(options.pairs, options.is_exact),
        is_jepsen_log: false,
        open_list_line: None,
        is_list_in_object: false,
        first_non_event: None,
    };
    let is_log = reader.is_log()?;
    let result = if is_log { reader.read_log() } else { reader.read_forms() };
    if let Some(error) = reader.collector.take_deferred_error() {
        return Err(error);
    }
    result?;
    if reader.collector.is_empty() {
        // An empty history satisfies every model, so accepting it would hide whatever went wrong.
        return Err(ReadError(match reader.first_non_event {
            Some((line, names)) => format!(
                "has no events: the object on line {line} has {names}, but no `process`, `type` or `f`; {EXAMPLE_HINT}"
            ),
            None if reader.is_jepsen_log => {
                "has no events: this run of Jepsen recorded no operation; its log may say why".to_owned()
            }
            None if is_log => format!("has no events: it is not JSON, EDN or a log from Jepsen; {EXAMPLE_HINT}"),
            None => format!("has no events that a client caused; {EXAMPLE_HINT}"),
        }));
    }
    Ok(reader.collector.finish())
}

struct Reader<R> {
    buffer: Buffer<R>,
    collector: Collector,
    /// Whether a log line mentions Jepsen.
    is_jepsen_log: bool,
    /// The line of the opening bracket, while inside a list that wraps the events.
    open_list_line: Option<u32>,
    /// Whether that list is a field of an object.
    is_list_in_object: bool,
    /// The line and field names of the first object that isn't an event, for the error message.
    first_non_event: Option<(u32, String)>,
}

impl<R: Read> Reader<R> {
    /// Whether the input is a log, which is assumed if it doesn't start like EDN or JSON.
    fn is_log(&mut self) -> Result<bool, ReadError> {
        loop {
            let mut scanner = self.buffer.scanner();
            let skipped = scanner.skip_whitespace();
            let rest = scanner.rest();
            match skipped {
                Err(_) if self.buffer.is_at_eof => return Ok(false),
                Err(ScanError::Incomplete) => self.buffer.fill()?,
                Ok(()) if rest.len() < DETECTION_BYTES && !self.buffer.is_at_eof => self.buffer.fill()?,
                Err(ScanError::Invalid(_)) => return Ok(false),
                Ok(()) => {
                    let next_nonblank = |from: usize| rest[from..].iter().find(|byte| !byte.is_ascii_whitespace());
                    return Ok(match rest.first() {
                        None | Some(b'{' | b']' | b')' | b'#') => false,
                        // Distinguish a list of events from a line such as `[main] INFO …`.
                        Some(b'[' | b'(') => !matches!(
                            next_nonblank(1),
                            None | Some(b'{' | b'[' | b'(' | b']' | b')' | b'#' | b';' | b'^')
                        ),
                        Some(_) => true,
                    });
                }
            }
        }
    }

    fn read_log(&mut self) -> Result<(), ReadError> {
        let mut style: Option<LogStyle> = None;
        loop {
            let rest = self.buffer.rest();
            let length = match rest.iter().position(|&byte| byte == self.buffer.line_terminator) {
                Some(end) => end + 1,
                None if !self.buffer.is_at_eof => {
                    self.buffer.fill()?;
                    continue;
                }
                None if rest.is_empty() => return Ok(()),
                None => rest.len(),
            };
            let line = self.buffer.line;
            if let Some((fields, line_style)) = log::parse_line(&log::normalize_spaces(&rest[..length]), style) {
                style = Some(line_style);
                self.collector.push(line, &fields)?;
            } else if self.collector.is_empty() {
                self.is_jepsen_log |= rest[..length].windows(JEPSEN_PREFIX.len()).any(|window| window == JEPSEN_PREFIX);
            }
            self.buffer.skip(length);
        }
    }

    fn read_forms(&mut self) -> Result<(), ReadError> {
        loop {
            match self.read_next() {
                Ok(true) => {}
                Ok(false) => return Ok(()),
                Err(Interruption::Incomplete) if self.buffer.is_at_eof => {
                    let line = self.buffer.line;
                    return Err(ReadError(format!(
                        "line {line}: this entry is cut off: a bracket or a quote is never closed; \
                         complete it, or remove it"
                    )));
                }
                Err(Interruption::Incomplete) => self.buffer.fill()?,
                Err(Interruption::Failed(error)) => return Err(error),
            }
        }
    }

    /// Consumes whitespace, an event, or a bracket of the wrapping list. Returns `false` when no events remain.
    fn read_next(&mut self) -> Result<bool, Interruption> {
        let mut scanner = self.buffer.scanner();
        scanner.skip_whitespace().map_err(|error| self.to_interruption(error))?;
        let whitespace_len = self.buffer.rest().len() - scanner.rest().len();
        let consumed = match scanner.peek() {
            // Consume whitespace separately, so that the line number is that of the event.
            _ if whitespace_len > 0 => whitespace_len,
            None => return self.handle_end_of_buffer(),
            Some(b'{') => self.read_object()?,
            Some(b'[' | b'(') if self.open_list_line.is_none() => {
                self.open_list_line = Some(self.buffer.line);
                1
            }
            // Ignore the wrapping object's remaining fields.
            Some(b']' | b')') if self.is_list_in_object => return Ok(false),
            Some(b']' | b')') if self.open_list_line.take().is_some() => 1,
            // Skip a tag, such as `#jepsen.history.Op`.
            Some(b'#') if !scanner.rest().starts_with(b"#{") => {
                scanner.skip(1);
                scanner.next_word().map_err(|error| self.to_interruption(error))?.len() + 1
            }
            Some(_) => {
                let start = String::from_utf8_lossy(&scanner.rest()[..scanner.rest().len().min(QUOTED_BYTES_MAX)]);
                let found = start.lines().next().unwrap_or_default();
                return Err(self.error_here(&format!("is not an event: found `{found}`; {EXAMPLE_HINT}")));
            }
        };
        self.buffer.skip(consumed);
        Ok(true)
    }

    /// Reads an event, or the start of an object that wraps the events. Returns the number of bytes to consume.
    fn read_object(&mut self) -> Result<usize, Interruption> {
        let mut scanner = self.buffer.scanner();
        if self.collector.is_empty() && self.open_list_line.is_none() {
            let list_start = find_event_list(scanner).map_err(|error| self.to_interruption(error))?;
            if let Some(list_start) = list_start {
                self.open_list_line = Some(self.buffer.line);
                self.is_list_in_object = true;
                return Ok(list_start);
            }
        }
        let fields = Fields::parse(&mut scanner).map_err(|error| self.to_interruption(error))?;
        let line = self.buffer.line;
        let consumed = self.buffer.rest().len() - scanner.rest().len();
        let is_event = self.collector.push(line, &fields).map_err(Interruption::Failed)?;
        if !is_event && fields.process.is_none() && self.first_non_event.is_none() {
            self.first_non_event = Some((line, fields.list_unknown_names()));
        }
        Ok(consumed)
    }

    fn handle_end_of_buffer(&self) -> Result<bool, Interruption> {
        match self.open_list_line {
            _ if !self.buffer.is_at_eof => Err(Interruption::Incomplete),
            None => Ok(false),
            Some(line) => {
                let message = "the list that begins here is never closed; close it, or remove its bracket";
                Err(Interruption::Failed(ReadError(format!("line {line}: {message}"))))
            }
        }
    }

    fn to_interruption(&self, error: ScanError) -> Interruption {
        match error {
            ScanError::Incomplete => Interruption::Incomplete,
            ScanError::Invalid(message) => self.error_here(&format!("is not an event: it {message}")),
        }
    }

    fn error_here(&self, message: &str) -> Interruption {
        Interruption::Failed(ReadError(format!("line {}: {message}", self.buffer.line)))
    }
}

/// Returns the offset just past the bracket if the object wraps a list of events, as in `{"history": [`.
fn find_event_list(mut scanner: Scanner<'_>) -> Result<Option<usize>, ScanError> {
    let start = scanner.rest().len();
    scanner.skip(1);
    loop {
        let Some(field) = scanner.next_field()? else { return Ok(None) };
        match bare_name(field) {
            b"history" | b"events" | b"operations" | b"ops" if scanner.peek() == Some(b'[') => {
                return Ok(Some(start - scanner.rest().len() + 1));
            }
            b"process" | b"type" | b"f" => return Ok(None),
            _ => drop(scanner.next_form()?),
        }
    }
}

/// The reason that the reader could not consume the next form.
enum Interruption {
    /// The buffer needs more input.
    Incomplete,
    Failed(ReadError),
}
