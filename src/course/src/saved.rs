//! Text files as people save them: with a mark before the text or without, in UTF-8 or UTF-16, with the line ends of any
//! system.

use std::fs;
use std::path::Path;

use crate::problem::Problem;

/// The text of a file: without a mark before it, and with plain line ends.
///
/// # Errors
/// Why the file can't be read, or the line from which on it is no text.
pub fn text(path: &Path) -> Result<String, Problem> {
    let file = path.display().to_string();
    match fs::read(path) {
        Ok(bytes) => text_of(&file, bytes),
        Err(error) => Err(Problem { file, line: 0, what: format!("can't be read: {error}"), help: String::new() }),
    }
}

/// The same for a file's bytes. `file` is named in what is wrong.
///
/// # Errors
/// The line from which on they are no text.
pub fn text_of(file: &str, bytes: Vec<u8>) -> Result<String, Problem> {
    let (what, help) = ("this is no text in UTF-8".to_owned(), "save the file again as UTF-8".to_owned());
    decoded(bytes).map(|text| plain(&text)).map_err(|line| Problem { file: file.to_owned(), line, what, help })
}

/// A text without the mark before it, and with plain line ends.
pub(crate) fn plain(text: &str) -> String {
    text.strip_prefix('\u{feff}').unwrap_or(text).replace("\r\n", "\n").replace('\r', "\n")
}

/// What the bytes say, or the line on which they say nothing.
fn decoded(bytes: Vec<u8>) -> Result<String, usize> {
    let unit: fn([u8; 2]) -> u16 = match bytes[..] {
        [0xFF, 0xFE, ..] => u16::from_le_bytes,
        [0xFE, 0xFF, ..] => u16::from_be_bytes,
        _ => {
            return String::from_utf8(bytes).map_err(|error| {
                let good = error.utf8_error().valid_up_to();
                1 + error.as_bytes()[..good].iter().filter(|&&byte| byte == b'\n').count()
            });
        }
    };
    let units: Vec<u16> = bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]])).collect();
    String::from_utf16(&units).map_err(|_| 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_the_same_however_it_was_saved() {
        let text = "+++\ntitle = \"Größe\"\n+++\n";
        let windows = text.replace('\n', "\r\n");
        let marked = format!("\u{feff}{windows}");
        let wide = |bytes: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        for saved in
            [text.into(), windows.into(), marked.clone().into(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)]
        {
            assert_eq!(decoded(saved).map(|text| plain(&text)).as_deref(), Ok(text));
        }
    }

    #[test]
    fn what_is_no_text_is_placed_on_its_line() {
        assert_eq!(decoded(b"one\ntwo\nGr\xF6\xDFe\n".to_vec()), Err(3));
    }
}
