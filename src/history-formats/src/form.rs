//! The text of EDN and of JSON, form by form. What nobody asks for is only looked through for its end.
//!
//! One reader for both: JSON is EDN with a colon behind each name and other words for nothing. So what is common besides
//! is read as well: single quotes, names without quotes, `None`, `NaN`, a comma too many, remarks.

use check::history::Datum;

/// How deep brackets may lie within each other.
pub(crate) const DEPTH_MAX: u32 = 100;
/// How deep lists may lie in a value that is judged.
const LISTS_MAX: u32 = 16;

/// Why a form can't be told from the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Broken {
    /// The text ends before it does.
    Short,
    /// It can't be one, whatever follows.
    Wrong(String),
}

/// What is left of a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Text<'t> {
    rest: &'t [u8],
    /// Whether more may follow.
    open: bool,
}

impl<'t> Text<'t> {
    /// All there is.
    pub(crate) fn new(text: &'t [u8]) -> Self {
        Self { rest: text, open: false }
    }

    /// The beginning of a text, of which there may be more.
    pub(crate) fn part(text: &'t [u8]) -> Self {
        Self { rest: text, open: true }
    }

    pub(crate) fn rest(&self) -> &'t [u8] {
        self.rest
    }

    pub(crate) fn peek(&self) -> Option<u8> {
        self.rest.first().copied()
    }

    pub(crate) fn skip(&mut self, bytes: usize) {
        self.rest = self.rest.get(bytes..).unwrap_or_default();
    }

    /// Skips blanks, commas and remarks, and all that `#_` and `^` take out.
    pub(crate) fn blanks(&mut self) -> Result<(), Broken> {
        let mut out: u32 = 0;
        loop {
            match self.rest {
                [byte, ..] if is_blank(*byte) => self.skip(1),
                // A mark of the byte order, and a blank that holds words together.
                [0xEF, 0xBB, 0xBF, ..] => self.skip(3),
                [0xC2, 0xA0, ..] => self.skip(2),
                [b';', ..] | [b'/', b'/', ..] | [b'#', b' ' | b'!', ..] | [b'`', b'`', b'`', ..] => self.remark()?,
                [b'#', b'_', ..] => {
                    self.skip(2);
                    out = out.saturating_add(1);
                }
                [b'^', ..] => {
                    self.skip(1);
                    out = out.saturating_add(1);
                }
                [b'#' | b'/' | 0xEF | 0xC2] if self.open => return Err(Broken::Short),
                [] if out > 0 => return Err(Broken::Short),
                [] => return Ok(()),
                _ if out > 0 => {
                    self.bare()?;
                    out -= 1;
                }
                _ => return Ok(()),
            }
        }
    }

    /// Skips to the end of the line.
    pub(crate) fn remark(&mut self) -> Result<(), Broken> {
        match self.rest.iter().position(|&byte| matches!(byte, b'\n' | b'\r')) {
            Some(end) => self.skip(end + 1),
            None if self.open => return Err(Broken::Short),
            None => self.rest = &[],
        }
        Ok(())
    }

    /// The next form, as it stands there.
    pub(crate) fn form(&mut self) -> Result<&'t [u8], Broken> {
        self.blanks()?;
        self.bare()
    }

    /// The form that starts here.
    fn bare(&mut self) -> Result<&'t [u8], Broken> {
        let start = self.rest;
        let mut depth = 0;
        loop {
            match self.peek().ok_or(Broken::Short)? {
                b'{' | b'[' | b'(' => {
                    depth += 1;
                    if depth > DEPTH_MAX {
                        return Err(Broken::Wrong(format!("has more than {DEPTH_MAX} brackets within each other")));
                    }
                    self.skip(1);
                }
                close @ (b'}' | b']' | b')') => {
                    if depth == 0 {
                        return Err(Broken::Wrong(format!("has a `{}` that closes nothing", char::from(close))));
                    }
                    depth -= 1;
                    self.skip(1);
                }
                b'"' => self.quoted()?,
                b'\'' => self.apostrophe()?,
                b';' => {
                    self.remark()?;
                    continue;
                }
                b'#' => {
                    if self.tag()? {
                        continue;
                    }
                }
                // A character may be a bracket, a quote or a blank.
                b'\\' => {
                    self.skip(2);
                    self.word()?;
                }
                byte if is_blank(byte) => {
                    self.skip(1);
                    continue;
                }
                _ => {
                    self.skip(1);
                    self.word()?;
                }
            }
            if depth == 0 {
                return Ok(&start[..start.len() - self.rest.len()]);
            }
        }
    }

    /// Skips what a `#` begins, up to the form that it is about. Says whether there is one.
    fn tag(&mut self) -> Result<bool, Broken> {
        match self.rest.get(1) {
            Some(b'{' | b'(' | b'"') => self.skip(1),
            Some(b'_') => self.skip(2),
            // An object that Clojure could not write, such as `#<Error timed out>`.
            Some(b'<') => {
                let end = self.rest.iter().position(|&byte| byte == b'>').ok_or(Broken::Short)?;
                self.skip(end + 1);
                return Ok(false);
            }
            // `##Inf`, and `#'user/name`.
            Some(b'#' | b'\'') => {
                self.skip(2);
                self.word()?;
                return Ok(false);
            }
            _ => {
                self.skip(1);
                self.word()?;
            }
        }
        Ok(true)
    }

    /// Skips up to the next blank, comma, bracket or quote.
    pub(crate) fn word(&mut self) -> Result<&'t [u8], Broken> {
        let end = self.rest.iter().position(|&byte| ends_word(byte));
        if end.is_none() && self.open {
            return Err(Broken::Short);
        }
        let (word, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        self.rest = rest;
        Ok(word)
    }

    /// Skips text in single quotes, as Python has it: it ends on its line, before a blank or a bracket. If there is no such
    /// end, this is a word that starts with one.
    fn apostrophe(&mut self) -> Result<(), Broken> {
        let mut at = 1;
        loop {
            match self.rest.get(at..) {
                Some([b'\n' | b'\r', ..]) => break,
                Some([b'\\', ..]) => at += 2,
                Some([b'\'', next, ..]) if ends_word(*next) || *next == b':' => {
                    self.skip(at + 1);
                    return Ok(());
                }
                None | Some([] | [b'\'']) if self.open => return Err(Broken::Short),
                Some([b'\'']) => {
                    self.skip(at + 1);
                    return Ok(());
                }
                None | Some([]) => break,
                Some(_) => at += 1,
            }
        }
        self.skip(1);
        self.word().map(drop)
    }

    fn quoted(&mut self) -> Result<(), Broken> {
        let mut rest = &self.rest[1..];
        loop {
            let at = rest.iter().position(|&byte| byte == b'"' || byte == b'\\').ok_or(Broken::Short)?;
            if rest[at] == b'"' {
                self.rest = &rest[at + 1..];
                return Ok(());
            }
            rest = rest.get(at + 2..).ok_or(Broken::Short)?;
        }
    }

    /// Reads a map: each name with its value, as they stand there.
    pub(crate) fn map(&mut self, mut take: impl FnMut(&'t [u8], &'t [u8])) -> Result<(), Broken> {
        self.skip(1);
        while let Some(name) = self.field()? {
            take(name, self.bare()?);
        }
        self.skip(1);
        Ok(())
    }

    /// The next name in a map, up to its value; `None` at the end of the map.
    pub(crate) fn field(&mut self) -> Result<Option<&'t [u8]>, Broken> {
        self.blanks()?;
        match self.peek() {
            None => return Err(Broken::Short),
            Some(b'}') => return Ok(None),
            Some(b'{' | b'[' | b'(') => {
                let what = "has a bracket where the name of a field should be; is the event before that cut off?";
                return Err(Broken::Wrong(what.to_owned()));
            }
            Some(_) => {}
        }
        let name = self.bare()?;
        self.blanks()?;
        if matches!(name, [b'"' | b'\'', ..]) {
            self.colon(name);
            self.blanks()?;
        }
        match self.peek() {
            None => Err(Broken::Short),
            Some(b'}') => {
                let name = String::from_utf8_lossy(name);
                Err(Broken::Wrong(format!("has no value for `{name}`; expected a value for each key of the map")))
            }
            Some(_) => Ok(Some(name)),
        }
    }

    /// Skips the colon between a name and its value in JSON. In EDN a colon may begin the value.
    fn colon(&mut self, name: &[u8]) {
        if self.peek() != Some(b':') {
            return;
        }
        // What stands directly behind the name is behind it in memory too.
        let touches = std::ptr::eq(name.as_ptr_range().end, self.rest.as_ptr());
        if touches || self.rest.get(1).is_none_or(|&byte| ends_word(byte) || byte == b'\'') {
            self.skip(1);
        }
    }
}

fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t'..=b'\r' | b',')
}

fn ends_word(byte: u8) -> bool {
    is_blank(byte) || matches!(byte, b'{' | b'}' | b'[' | b']' | b'(' | b')' | b'"' | b';')
}

/// What a form is, if it can be a value or a key.
pub(crate) fn datum(form: &[u8]) -> Result<Datum, String> {
    // Most are short numbers.
    if (1..=18).contains(&form.len()) && form.iter().all(u8::is_ascii_digit) {
        return Ok(Datum::Int(form.iter().fold(0, |number, digit| number * 10 + i64::from(digit - b'0'))));
    }
    within(Text::new(form), LISTS_MAX)
}

fn within(mut text: Text<'_>, depth: u32) -> Result<Datum, String> {
    text.blanks().map_err(told)?;
    Ok(match text.peek() {
        None => Datum::Nil,
        Some(b'"') => Datum::Text(unquoted(text.rest)?),
        Some(b'\'') if text.rest.len() > 1 && text.rest.ends_with(b"'") => Datum::Text(unquoted(text.rest)?),
        Some(b'[' | b'(') => {
            let Some(depth) = depth.checked_sub(1) else {
                return Err(format!("has a value with more than {LISTS_MAX} lists within each other"));
            };
            let mut all = Vec::new();
            text.skip(1);
            loop {
                text.blanks().map_err(told)?;
                if matches!(text.peek(), None | Some(b']' | b')')) {
                    break Datum::List(all);
                }
                all.push(within(Text::new(text.form().map_err(told)?), depth)?);
            }
        }
        Some(b'{') => return Err("has an object, also called a map, as a value".to_owned() + EXPECTED),
        Some(b'#') if text.rest.starts_with(b"#{") => return Err("has a set as a value".to_owned() + EXPECTED),
        Some(b'#') if !text.rest.starts_with(b"##") => {
            text.skip(1);
            text.word().map_err(told)?;
            return within(text, depth);
        }
        Some(b'\\') => Datum::Text(character(&text.rest[1..])?),
        Some(b':') => Datum::Text(utf8(&text.rest[1..])?),
        Some(_) => atom(&utf8(text.word().map_err(told)?)?)?,
    })
}

const EXPECTED: &str = "; expected nothing, true, false, a whole number, text, or a list of these";

/// What is wrong with a form that is whole.
fn told(broken: Broken) -> String {
    match broken {
        Broken::Short => "has a value that is cut off".to_owned(),
        Broken::Wrong(what) => what,
    }
}

fn utf8(bytes: &[u8]) -> Result<String, String> {
    String::from_utf8(bytes.to_vec()).map_err(|_| "has text that is no UTF-8; save the file as such".to_owned())
}

fn character(name: &[u8]) -> Result<String, String> {
    Ok(match name {
        b"newline" => "\n".to_owned(),
        b"space" => " ".to_owned(),
        b"tab" => "\t".to_owned(),
        b"return" => "\r".to_owned(),
        _ => utf8(name)?,
    })
}

fn atom(word: &str) -> Result<Datum, String> {
    if ["nil", "null", "none", "undefined"].iter().any(|nothing| word.eq_ignore_ascii_case(nothing)) {
        return Ok(Datum::Nil);
    }
    if let Some(truth) = ["false", "true"].iter().position(|truth| word.eq_ignore_ascii_case(truth)) {
        return Ok(Datum::Bool(truth == 1));
    }
    let digits = word.trim_start_matches(['+', '-']);
    if !digits.starts_with(|first: char| first.is_ascii_digit() || first == '.' || first == '#')
        && digits != "Infinity"
        && digits != "NaN"
    {
        return Ok(Datum::Text(word.to_owned()));
    }
    // A number may say that it is of any size, or exact.
    let plain = word.strip_suffix(['N', 'M']).unwrap_or(word);
    if let Ok(number) = plain.parse() {
        return Ok(Datum::Int(number));
    }
    if plain.trim_start_matches('-').bytes().all(|byte| byte.is_ascii_digit()) {
        // Too great to count with. All that is ever done with a value is to compare it.
        return Ok(Datum::Text(plain.to_owned()));
    }
    match whole(plain) {
        Some(number) => Ok(Datum::Int(number)),
        None => Err(format!("has {word}; expected a whole number. Write others as text")),
    }
}

/// The whole number that is written with a point and zeros: `1.0`.
fn whole(number: &str) -> Option<i64> {
    let (whole, zeros) = number.split_once('.')?;
    zeros.bytes().all(|byte| byte == b'0').then(|| whole.parse().ok())?
}

/// The text between quotes.
fn unquoted(quoted: &[u8]) -> Result<String, String> {
    let inner = quoted.get(1..quoted.len().saturating_sub(1)).unwrap_or_default();
    let text = utf8(inner)?;
    if !text.contains('\\') {
        return Ok(text);
    }
    let mut plain = String::with_capacity(text.len());
    let mut rest = text.as_str();
    while let Some((before, after)) = rest.split_once('\\') {
        plain.push_str(before);
        let mut chars = after.chars();
        let escaped = chars.next();
        rest = chars.as_str();
        plain.push(match escaped {
            Some('n') => '\n',
            Some('t') => '\t',
            Some('r') => '\r',
            Some('b') => '\u{8}',
            Some('f') => '\u{c}',
            Some(same @ ('"' | '\'' | '\\' | '/')) => same,
            Some('u') => unicode(&mut rest)
                .ok_or_else(|| "has a `\\u` that four hexadecimal digits of a character do not follow".to_owned())?,
            _ => return Err("has a `\\` that is not followed by one of n, t, r, b, f, u, /, \\ and a quote".to_owned()),
        });
    }
    Ok(plain + rest)
}

/// The character whose number follows `\u`, in two parts if it is a great one.
fn unicode(rest: &mut &str) -> Option<char> {
    let first = unit(rest)?;
    let second = match first {
        0xD800..0xDC00 => {
            *rest = rest.strip_prefix("\\u")?;
            Some(unit(rest)?)
        }
        _ => None,
    };
    char::decode_utf16([first].into_iter().chain(second)).next()?.ok()
}

fn unit(rest: &mut &str) -> Option<u16> {
    let unit = u16::from_str_radix(rest.get(..4)?, 16).ok()?;
    *rest = &rest[4..];
    Some(unit)
}

/// The word that a form is: text, a keyword or a symbol, without its namespace.
pub(crate) fn name(form: &[u8]) -> &[u8] {
    let bare = match form {
        [quote @ (b'"' | b'\''), inner @ .., last] if quote == last => inner.trim_ascii(),
        // As JavaScript has them.
        [inner @ .., b':'] if !inner.is_empty() => inner,
        _ => form,
    };
    let bare = bare.strip_prefix(b":").unwrap_or(bare);
    match bare.iter().rposition(|&byte| byte == b'/') {
        Some(slash) if slash + 1 < bare.len() => &bare[slash + 1..],
        _ => bare,
    }
}
