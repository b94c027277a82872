//! The text that a file's bytes stand for: packed or not, in UTF-8 or UTF-16.

use std::io::{self, Cursor, Read};

use flate2::read::MultiGzDecoder;

use crate::Problem;

/// How packed files start, and other files that are no text.
const PACKED: [(&[u8], &str); 6] = [
    (b"PK\x03\x04", "is a zip file; unpack it first"),
    (b"\x28\xB5\x2F\xFD", "is packed with zstd; unpack it first"),
    (b"\xFD7zX", "is packed with xz; unpack it first"),
    (b"BZh", "is packed with bzip2; unpack it first"),
    (b"JEPS", "is Jepsen's own binary file; the history.edn beside it has the same history"),
    (b"%PDF", "is a PDF file; a history is text"),
];

type Input<'i> = Box<dyn Read + 'i>;

/// The text of a history, as UTF-8 unless it is something else than text.
///
/// # Errors
/// If its first bytes can't be read, or are those of a file that is known to be no text.
pub fn text<'i>(input: impl Read + 'i) -> Result<Input<'i>, Problem> {
    let (head, input) = peek(Box::new(input))?;
    if !head.starts_with(b"\x1F\x8B") {
        return decoded(&head, input);
    }
    let (head, input) = peek(Box::new(MultiGzDecoder::new(input)))?;
    decoded(&head, input)
}

/// The first few bytes, and all of them again.
fn peek(mut input: Input<'_>) -> Result<(Vec<u8>, Input<'_>), Problem> {
    let mut head = Vec::new();
    input.by_ref().take(4).read_to_end(&mut head).map_err(|error| Problem(format!("can't be read: {error}")))?;
    Ok((head.clone(), Box::new(Cursor::new(head).chain(input))))
}

fn decoded<'i>(head: &[u8], input: Input<'i>) -> Result<Input<'i>, Problem> {
    if let Some((_, what)) = PACKED.iter().find(|(start, _)| head.starts_with(start)) {
        return Err(Problem((*what).to_owned()));
    }
    let (unit, marked): (fn([u8; 2]) -> u16, _) = match head {
        [0xFF, 0xFE, ..] => (u16::from_le_bytes, true),
        [0xFE, 0xFF, ..] => (u16::from_be_bytes, true),
        [_, 0, _, 0] => (u16::from_le_bytes, false),
        [0, _, 0, _] => (u16::from_be_bytes, false),
        _ => return Ok(input),
    };
    Ok(Box::new(Utf16 { input, unit, marked, held: Vec::new(), text: Cursor::default() }))
}

/// How many bytes of UTF-16 are decoded at once.
const CHUNK: u64 = 64 << 10;

/// UTF-16, read as UTF-8. `encoding_rs` would bring the tables of all the web's encodings into the page.
struct Utf16<'i> {
    input: Input<'i>,
    unit: fn([u8; 2]) -> u16,
    /// Whether the mark of the byte order is still to be skipped.
    marked: bool,
    /// What was read and is not decoded yet: the first half of a surrogate pair.
    held: Vec<u8>,
    text: Cursor<String>,
}

impl Read for Utf16<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.text.read(buffer)?;
        if read > 0 || buffer.is_empty() {
            return Ok(read);
        }
        let goes_on = self.input.by_ref().take(CHUNK).read_to_end(&mut self.held)? as u64 == CHUNK;
        let (pairs, odd) = self.held.as_chunks();
        let mut units: Vec<u16> = pairs.iter().copied().map(self.unit).collect();
        units.extend(odd.first().map(|_| 0xFFFD));
        let waits = units.pop_if(|last| goes_on && (0xD800..0xDC00).contains(last)).is_some();
        self.held.drain(..self.held.len() - if waits { 2 } else { 0 });
        let mark = usize::from(std::mem::take(&mut self.marked));
        self.text = Cursor::new(String::from_utf16_lossy(&units[mark..]));
        self.text.read(buffer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all(bytes: &[u8]) -> String {
        io::read_to_string(text(bytes).unwrap()).unwrap()
    }

    #[test]
    fn a_character_in_two_units_is_whole_wherever_a_chunk_ends() {
        for start in ["ab", "abc", "\u{feff}ab", "\u{feff}abc"] {
            let written = format!("{start}{}", "😀".repeat(50_000));
            for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
                let saved: Vec<u8> = written.encode_utf16().flat_map(bytes).collect();
                assert!(all(&saved) == written.trim_start_matches('\u{feff}'), "after {start:?}");
            }
        }
    }

    #[test]
    fn what_is_no_character_is_replaced() {
        assert_eq!(all(b"a\0b\0\x00\xD8c\0d"), "ab\u{fffd}c\u{fffd}");
        assert_eq!(all(b"\xFF\xFE"), "");
    }
}
