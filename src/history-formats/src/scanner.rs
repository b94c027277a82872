//! Splits EDN and JSON into *forms*, which is EDN's term for an atom, a string, or a bracketed collection.
//!
//! One lenient scanner handles both, because JSON is close to EDN with a colon after each field name. It also accepts
//! single quotes, unquoted names, trailing commas and comments. It only finds where each form ends, and leaves its
//! meaning to [`crate::literal`].

/// The maximum nesting of brackets.
const DEPTH_MAX: u32 = 100;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ScanError {
    /// The input ends in the middle of a form.
    Incomplete,
    /// A syntax error that more input can't fix.
    Invalid(String),
}

/// A cursor over the input.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scanner<'t> {
    rest: &'t [u8],
    /// Whether more input may follow `rest`.
    is_partial: bool,
}

impl<'t> Scanner<'t> {
    /// Scans a complete input.
    pub(crate) fn new(text: &'t [u8]) -> Self {
        Self { rest: text, is_partial: false }
    }

    /// Scans the beginning of a stream, where a token that reaches the end may be incomplete.
    pub(crate) fn partial(text: &'t [u8]) -> Self {
        Self { rest: text, is_partial: true }
    }

    pub(crate) fn rest(&self) -> &'t [u8] {
        self.rest
    }

    pub(crate) fn peek(&self) -> Option<u8> {
        self.rest.first().copied()
    }

    pub(crate) fn skip(&mut self, byte_count: usize) {
        self.rest = self.rest.get(byte_count..).unwrap_or_default();
    }

    /// Skips whitespace, commas, comments, discarded forms (`#_`) and metadata (`^`).
    pub(crate) fn skip_whitespace(&mut self) -> Result<(), ScanError> {
        let mut discard_count: u32 = 0;
        loop {
            match self.rest {
                [byte, ..] if is_whitespace(*byte) => self.skip(1),
                // A byte order mark, and a no-break space.
                [0xEF, 0xBB, 0xBF, ..] => self.skip(3),
                [0xC2, 0xA0, ..] => self.skip(2),
                [b';', ..] | [b'/', b'/', ..] | [b'#', b' ' | b'!', ..] | [b'`', b'`', b'`', ..] => {
                    self.skip_comment()?;
                }
                [b'#', b'_', ..] => {
                    self.skip(2);
                    discard_count = discard_count.saturating_add(1);
                }
                [b'^', ..] => {
                    self.skip(1);
                    discard_count = discard_count.saturating_add(1);
                }
                // The buffer may end partway through one of the sequences above.
                [b'#' | b'/' | b'`' | 0xEF | 0xC2] | [b'`', b'`'] | [0xEF, 0xBB] if self.is_partial => {
                    return Err(ScanError::Incomplete);
                }
                [] if discard_count > 0 => return Err(ScanError::Incomplete),
                [] => return Ok(()),
                _ if discard_count > 0 => {
                    self.scan_form()?;
                    discard_count -= 1;
                }
                _ => return Ok(()),
            }
        }
    }

    /// Skips to the end of the line.
    fn skip_comment(&mut self) -> Result<(), ScanError> {
        match self.rest.iter().position(|&byte| matches!(byte, b'\n' | b'\r')) {
            Some(end) => self.skip(end + 1),
            None if self.is_partial => return Err(ScanError::Incomplete),
            None => self.rest = &[],
        }
        Ok(())
    }

    /// Skips whitespace, and returns the source text of the next form.
    pub(crate) fn next_form(&mut self) -> Result<&'t [u8], ScanError> {
        self.skip_whitespace()?;
        self.scan_form()
    }

    /// Consumes the form that starts exactly at the cursor.
    fn scan_form(&mut self) -> Result<&'t [u8], ScanError> {
        let start = self.rest;
        let mut depth = 0;
        loop {
            match self.peek().ok_or(ScanError::Incomplete)? {
                b'{' | b'[' | b'(' => {
                    depth += 1;
                    if depth > DEPTH_MAX {
                        return Err(ScanError::Invalid(format!("has more than {DEPTH_MAX} nested brackets")));
                    }
                    self.skip(1);
                }
                close @ (b'}' | b']' | b')') => {
                    if depth == 0 {
                        return Err(ScanError::Invalid(format!("has an unmatched `{}`", char::from(close))));
                    }
                    depth -= 1;
                    self.skip(1);
                }
                b'"' => self.skip_string()?,
                b'\'' => self.skip_single_quoted()?,
                b';' => {
                    self.skip_comment()?;
                    continue;
                }
                b'#' => {
                    if self.skip_dispatch()? {
                        continue;
                    }
                }
                // A character literal can be a bracket, a quote or a space.
                b'\\' => {
                    self.skip(2);
                    self.next_word()?;
                }
                byte if is_whitespace(byte) => {
                    self.skip(1);
                    continue;
                }
                _ => {
                    self.skip(1);
                    self.next_word()?;
                }
            }
            if depth == 0 {
                return Ok(&start[..start.len() - self.rest.len()]);
            }
        }
    }

    /// Skips the syntax that starts with `#`. Returns whether a form still follows, as after a tag.
    fn skip_dispatch(&mut self) -> Result<bool, ScanError> {
        match self.rest.get(1) {
            Some(b'{' | b'(' | b'"') => self.skip(1),
            Some(b'_') => self.skip(2),
            // An unreadable Clojure object, such as `#<Error timed out>`.
            Some(b'<') => {
                let end = self.rest.iter().position(|&byte| byte == b'>').ok_or(ScanError::Incomplete)?;
                self.skip(end + 1);
                return Ok(false);
            }
            // `##Inf`, and `#'user/name`.
            Some(b'#' | b'\'') => {
                self.skip(2);
                self.next_word()?;
                return Ok(false);
            }
            _ => {
                self.skip(1);
                self.next_word()?;
            }
        }
        Ok(true)
    }

    /// Consumes everything up to the next delimiter.
    pub(crate) fn next_word(&mut self) -> Result<&'t [u8], ScanError> {
        let end = self.rest.iter().position(|&byte| ends_word(byte));
        if end.is_none() && self.is_partial {
            return Err(ScanError::Incomplete);
        }
        let (word, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        self.rest = rest;
        Ok(word)
    }

    /// Skips a Python-style string, which must close on the same line and before a delimiter. Otherwise the apostrophe
    /// just starts a word.
    fn skip_single_quoted(&mut self) -> Result<(), ScanError> {
        let mut index = 1;
        loop {
            match self.rest.get(index..) {
                Some([b'\n' | b'\r', ..]) => break,
                Some([b'\\', ..]) => index += 2,
                Some([b'\'', next, ..]) if ends_word(*next) || *next == b':' => {
                    self.skip(index + 1);
                    return Ok(());
                }
                None | Some([] | [b'\'']) if self.is_partial => return Err(ScanError::Incomplete),
                Some([b'\'']) => {
                    self.skip(index + 1);
                    return Ok(());
                }
                None | Some([]) => break,
                Some(_) => index += 1,
            }
        }
        self.skip(1);
        self.next_word().map(drop)
    }

    fn skip_string(&mut self) -> Result<(), ScanError> {
        let mut rest = &self.rest[1..];
        loop {
            let index = rest.iter().position(|&byte| byte == b'"' || byte == b'\\').ok_or(ScanError::Incomplete)?;
            if rest[index] == b'"' {
                self.rest = &rest[index + 1..];
                return Ok(());
            }
            rest = rest.get(index + 2..).ok_or(ScanError::Incomplete)?;
        }
    }

    /// Consumes a map, passing the source text of each name and value to `visit`.
    pub(crate) fn read_map(&mut self, mut visit: impl FnMut(&'t [u8], &'t [u8])) -> Result<(), ScanError> {
        self.skip(1);
        while let Some(name) = self.next_field()? {
            visit(name, self.scan_form()?);
        }
        self.skip(1);
        Ok(())
    }

    /// Returns the next field name and stops at its value, or returns `None` at the closing brace.
    pub(crate) fn next_field(&mut self) -> Result<Option<&'t [u8]>, ScanError> {
        self.skip_whitespace()?;
        match self.peek() {
            None => return Err(ScanError::Incomplete),
            Some(b'}') => return Ok(None),
            Some(b'{' | b'[' | b'(') => {
                let message = "has a bracket where the name of a field should be; is the event before that cut off?";
                return Err(ScanError::Invalid(message.to_owned()));
            }
            Some(_) => {}
        }
        let name = self.scan_form()?;
        self.skip_whitespace()?;
        if matches!(name, [b'"' | b'\'', ..]) {
            self.skip_colon(name);
            self.skip_whitespace()?;
        }
        match self.peek() {
            None => Err(ScanError::Incomplete),
            Some(b'}') => {
                let name = String::from_utf8_lossy(name);
                Err(ScanError::Invalid(format!("has no value for `{name}`; expected a value for each key of the map")))
            }
            Some(_) => Ok(Some(name)),
        }
    }

    /// Skips JSON's colon after a field name, but not a colon that starts an EDN keyword.
    fn skip_colon(&mut self, name: &[u8]) {
        if self.peek() != Some(b':') {
            return;
        }
        // Both slices point into the same input, so their addresses show whether whitespace separates them.
        let is_adjacent = std::ptr::eq(name.as_ptr_range().end, self.rest.as_ptr());
        if is_adjacent || self.rest.get(1).is_none_or(|&byte| ends_word(byte) || byte == b'\'') {
            self.skip(1);
        }
    }
}

fn is_whitespace(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t'..=b'\r' | b',')
}

fn ends_word(byte: u8) -> bool {
    is_whitespace(byte) || matches!(byte, b'{' | b'}' | b'[' | b']' | b'(' | b')' | b'"' | b';')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_skipped_sequence_that_is_cut_off_needs_more_input() {
        for sequence in ["\u{feff}", "\u{a0}", "```", "//", "#_"] {
            for length in 1..sequence.len() {
                let mut scanner = Scanner::partial(&sequence.as_bytes()[..length]);
                assert_eq!(scanner.skip_whitespace(), Err(ScanError::Incomplete), "{length} bytes of {sequence:?}");
            }
        }
    }
}
