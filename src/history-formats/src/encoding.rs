//! Detects a file's compression and encoding, and converts it to a stream of UTF-8.

use std::io::{self, Cursor, Read};
use std::ops::Range;

use flate2::read::MultiGzDecoder;

use crate::ReadError;

const GZIP_MAGIC: &[u8] = b"\x1F\x8B";

/// The UTF-16 code units that start a surrogate pair.
pub(crate) const HIGH_SURROGATES: Range<u16> = 0xD800..0xDC00;

/// The magic numbers of unsupported file types, each with its error message.
const UNSUPPORTED_FILES: [(&[u8], &str); 6] = [
    (b"PK\x03\x04", "is a zip file; unpack it first"),
    (b"\x28\xB5\x2F\xFD", "is compressed with zstd; decompress it first"),
    (b"\xFD7zX", "is compressed with xz; decompress it first"),
    (b"BZh", "is compressed with bzip2; decompress it first"),
    (b"JEPS", "is Jepsen's own binary file; the history.edn beside it has the same history"),
    (b"%PDF", "is a PDF file; a history is text"),
];

type Input<'i> = Box<dyn Read + 'i>;

/// Decompresses gzip and converts UTF-16. Any other input passes through unchanged.
///
/// # Errors
/// Fails if the first bytes can't be read, or identify an unsupported file type.
pub fn decode<'i>(input: impl Read + 'i) -> Result<Input<'i>, ReadError> {
    let (head, input) = peek(Box::new(input))?;
    if !head.starts_with(GZIP_MAGIC) {
        return transcode(&head, input);
    }
    let (head, input) = peek(Box::new(MultiGzDecoder::new(input)))?;
    transcode(&head, input)
}

/// Returns the first four bytes, and a reader that still starts with them.
fn peek(mut input: Input<'_>) -> Result<(Vec<u8>, Input<'_>), ReadError> {
    let mut head = Vec::new();
    input.by_ref().take(4).read_to_end(&mut head).map_err(|error| ReadError(format!("can't be read: {error}")))?;
    Ok((head.clone(), Box::new(Cursor::new(head).chain(input))))
}

fn transcode<'i>(head: &[u8], input: Input<'i>) -> Result<Input<'i>, ReadError> {
    if let Some((_, message)) = UNSUPPORTED_FILES.iter().find(|(magic, _)| head.starts_with(magic)) {
        return Err(ReadError((*message).to_owned()));
    }
    let (decode_unit, has_bom): (fn([u8; 2]) -> u16, _) = match head {
        [0xFF, 0xFE, ..] => (u16::from_le_bytes, true),
        [0xFE, 0xFF, ..] => (u16::from_be_bytes, true),
        // Without a byte order mark, ASCII text in UTF-16 has a zero in every other byte.
        [_, 0, _, 0] => (u16::from_le_bytes, false),
        [0, _, 0, _] => (u16::from_be_bytes, false),
        _ => return Ok(input),
    };
    Ok(Box::new(Utf16Reader { input, decode_unit, has_bom, undecoded: Vec::new(), decoded: Cursor::default() }))
}

/// The amount of UTF-16 that is decoded at once.
const CHUNK_BYTES: u64 = 64 << 10;

/// Converts UTF-16 to UTF-8. Using `encoding_rs` would add the tables of every web encoding to the page.
struct Utf16Reader<'i> {
    input: Input<'i>,
    decode_unit: fn([u8; 2]) -> u16,
    /// Whether a byte order mark remains to be skipped.
    has_bom: bool,
    /// Between reads, this holds at most the first half of a surrogate pair.
    undecoded: Vec<u8>,
    decoded: Cursor<String>,
}

impl Read for Utf16Reader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let bytes_read = self.decoded.read(buffer)?;
        if bytes_read > 0 || buffer.is_empty() {
            return Ok(bytes_read);
        }
        let chunk_len = self.input.by_ref().take(CHUNK_BYTES).read_to_end(&mut self.undecoded)?;
        let has_more = chunk_len as u64 == CHUNK_BYTES;
        let (pairs, odd_byte) = self.undecoded.as_chunks();
        let mut units: Vec<u16> = pairs.iter().copied().map(self.decode_unit).collect();
        if !odd_byte.is_empty() {
            units.push(char::REPLACEMENT_CHARACTER as u16);
        }
        // If the chunk splits a surrogate pair, keep the first half for the next read.
        let ends_in_high_surrogate = units.pop_if(|last| has_more && HIGH_SURROGATES.contains(last)).is_some();
        let kept_bytes = if ends_in_high_surrogate { size_of::<u16>() } else { 0 };
        self.undecoded.drain(..self.undecoded.len() - kept_bytes);
        let bom_len = usize::from(std::mem::take(&mut self.has_bom));
        self.decoded = Cursor::new(String::from_utf16_lossy(&units[bom_len..]));
        self.decoded.read(buffer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode_all(bytes: &[u8]) -> String {
        io::read_to_string(decode(bytes).unwrap()).unwrap()
    }

    #[test]
    fn a_surrogate_pair_survives_a_chunk_boundary() {
        for start in ["ab", "abc", "\u{feff}ab", "\u{feff}abc"] {
            let original = format!("{start}{}", "😀".repeat(50_000));
            for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
                let encoded: Vec<u8> = original.encode_utf16().flat_map(to_bytes).collect();
                assert!(decode_all(&encoded) == original.trim_start_matches('\u{feff}'), "after {start:?}");
            }
        }
    }

    #[test]
    fn invalid_utf16_becomes_replacement_characters() {
        assert_eq!(decode_all(b"a\0b\0\x00\xD8c\0d"), "ab\u{fffd}c\u{fffd}");
        assert_eq!(decode_all(b"\xFF\xFE"), "");
    }
}
