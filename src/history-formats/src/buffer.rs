//! A sliding window over the input, which keeps track of line numbers.

use std::io::Read;

use crate::ReadError;
use crate::scanner::Scanner;

/// The minimum size of a read.
const CHUNK_BYTES: usize = 256 << 10;
/// The maximum size of an event, or of a line in a log.
const EVENT_BYTES_MAX: usize = 16 << 20;

pub(crate) struct Buffer<R> {
    input: R,
    bytes: Vec<u8>,
    /// The start of the unconsumed part of `bytes`.
    offset: usize,
    /// Whether all remaining input is in `bytes`.
    pub(crate) is_at_eof: bool,
    /// The one-based line at `offset`.
    pub(crate) line: u32,
    /// `\n`, or `\r` for files that use only carriage returns.
    pub(crate) line_terminator: u8,
}

impl<R: Read> Buffer<R> {
    pub(crate) fn new(input: R) -> Self {
        Self { input, bytes: Vec::new(), offset: 0, is_at_eof: false, line: 1, line_terminator: b'\n' }
    }

    pub(crate) fn rest(&self) -> &[u8] {
        &self.bytes[self.offset..]
    }

    pub(crate) fn scanner(&self) -> Scanner<'_> {
        if self.is_at_eof { Scanner::new(self.rest()) } else { Scanner::partial(self.rest()) }
    }

    pub(crate) fn skip(&mut self, length: usize) {
        let line_count =
            self.bytes[self.offset..self.offset + length].iter().filter(|&&byte| byte == self.line_terminator).count();
        self.line = self.line.saturating_add(u32::try_from(line_count).unwrap_or(u32::MAX));
        self.offset += length;
    }

    /// Reads more input. It doubles the unconsumed part, so that a long event is rescanned only a few times.
    pub(crate) fn fill(&mut self) -> Result<(), ReadError> {
        self.bytes.drain(..self.offset);
        self.offset = 0;
        let line = self.line;
        if self.bytes.len() > EVENT_BYTES_MAX {
            let max_mib = EVENT_BYTES_MAX >> 20;
            return Err(ReadError(format!(
                "line {line}: this entry is longer than {max_mib} MiB; is a bracket or a quote not closed?"
            )));
        }
        let length = self.bytes.len().max(CHUNK_BYTES);
        let bytes_read = self.input.by_ref().take(length as u64).read_to_end(&mut self.bytes);
        let bytes_read = bytes_read.map_err(|error| ReadError(format!("can't be read after line {line}: {error}")))?;
        self.is_at_eof = bytes_read == 0;
        if self.line == 1 && self.bytes.contains(&b'\r') && !self.bytes.contains(&b'\n') {
            self.line_terminator = b'\r';
        }
        Ok(())
    }
}
