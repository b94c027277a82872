//! Finds the labels in a diagram's source. It doesn't ask merman, because a label can already be lost in its parser.

use std::collections::BTreeMap;

use super::Kind;
use super::escapes::decode_entity;

/// The first words of statements that show no text.
const SILENT_KEYWORDS: &str = "accDescr accTitle autonumber axisFormat callback classDef click cssClass dateFormat \
    details direction excludes includes link linkStyle links properties rect style tickInterval todayMarker weekday weekend";
/// In a sequence diagram, the rest of the line is a label.
const BLOCK_KEYWORDS: &str = "alt and break critical else loop opt option par par_over";

#[derive(Debug)]
pub(super) struct Label<'a> {
    pub(super) text: &'a str,
    /// Counts from 0.
    pub(super) line: usize,
}

pub(super) fn find(source: &str, kind: Kind) -> Vec<Label<'_>> {
    let (title, statements) = statements(source);
    let mut texts = Vec::from_iter(title);
    if kind == Kind::Flowchart {
        texts.extend(in_flowchart(source, &statements));
    } else {
        let mut is_in_block = false;
        for statement in statements {
            texts.extend(in_statement(statement, kind, &mut is_in_block));
        }
    }
    if source.contains("showCommitLabel") {
        texts.retain(|text| key_before(source, text) != "id:");
    }
    let to_label = |text| Label { text, line: source[..offset_in(source, text)].matches('\n').count() };
    let mut labels: Vec<_> = texts.into_iter().map(unquote).filter(|text| !text.is_empty()).map(to_label).collect();
    labels.sort_by_key(|label| label.line);
    labels
}

/// Returns the title from the front matter, and the lines that may have labels. The first one names the kind.
pub(super) fn statements(source: &str) -> (Option<&str>, Vec<&str>) {
    let (mut title, mut statements) = (None, Vec::new());
    let mut skipped_until = None;
    for raw_line in source.lines() {
        let line = raw_line.trim();
        if let Some(end) = skipped_until {
            title = title.or(raw_line.strip_prefix("title:").filter(|_| end == "---"));
            skipped_until = (!line.contains(end)).then_some(end);
        } else if line == "---" && statements.is_empty() {
            skipped_until = Some("---");
        } else if line.starts_with("%%{") && !line.contains("}%%") {
            skipped_until = Some("}%%");
        } else if line.starts_with("accDescr") && line.contains('{') && !line.contains('}') {
            skipped_until = Some("}");
        } else if !line.is_empty() && !line.starts_with("%%") && !is_listed(SILENT_KEYWORDS, first_word(line).0) {
            statements.push(line);
        }
    }
    (title.map(|title| title.trim().trim_matches('\'')), statements)
}

/// `is_in_block` tracks the lines of a note, or of the members of a class or an entity.
fn in_statement<'a>(line: &'a str, kind: Kind, is_in_block: &mut bool) -> Vec<&'a str> {
    let line = line.split(" %%").next().unwrap_or(line).trim_end();
    let (keyword, rest) = first_word(line);
    let after_colon = || Vec::from_iter(split_outside_quotes(line, ':').map(|(_, text)| without_semicolon(text)));
    match (kind, &*keyword.to_ascii_lowercase()) {
        (Kind::State, "end") | (Kind::Class | Kind::Entities, "}") => {
            *is_in_block = false;
            Vec::new()
        }
        (Kind::Entities, _) if *is_in_block => quoted(line),
        _ if *is_in_block => vec![line.trim_end_matches('}')],
        (Kind::Pie, "pie") => Vec::from_iter(rest.split_once("title ").map(|(_, title)| title)),
        (Kind::Sequence | Kind::Gantt | Kind::Pie | Kind::Timeline | Kind::Git, "title")
        | (Kind::Gantt | Kind::Timeline, "section") => vec![without_semicolon(rest.trim_start_matches(':'))],
        (Kind::Sequence, "participant" | "actor" | "create") => {
            Vec::from_iter(rest.split_once(" as ").map(|(_, name)| in_sequence(name)))
        }
        // The first word may be a colour.
        (Kind::Sequence, "box") => vec![in_sequence(rest.split_once(')').unwrap_or(first_word(rest)).1)],
        (Kind::Sequence, keyword) if is_listed(BLOCK_KEYWORDS, keyword) => vec![in_sequence(rest)],
        (Kind::Sequence, _) => after_colon().into_iter().map(in_sequence).collect(),
        (Kind::State, "note") if !line.contains([':', '"']) => {
            *is_in_block = true;
            Vec::new()
        }
        (Kind::State, "state") => quoted(line),
        (Kind::State, _) => after_colon(),
        (Kind::Class | Kind::Entities, _) => {
            *is_in_block = line.ends_with('{') && !matches!(keyword, "namespace" | "subgraph");
            let head = split_outside_quotes(line, ':').map_or(line, |(head, _)| head);
            // An alias in brackets replaces the name before it.
            [quoted(head.split_once("\"[").map_or(head, |(_, alias)| alias)), after_colon()].concat()
        }
        (Kind::Gantt, _) => Vec::from_iter(line.split_once(':').map(|(task, _)| task)),
        (Kind::Timeline, _) if keyword == "timeline" || line.starts_with('#') => Vec::new(),
        (Kind::Timeline, _) => line.split(": ").map(|event| event.trim_matches(':')).collect(),
        (Kind::Git, "commit" | "merge") => {
            // A commit's message isn't drawn.
            let is_drawn = |text: &&str| matches!((key_before(line, text), keyword), ("tag:", _) | ("id:", "commit"));
            quoted(line).into_iter().filter(is_drawn).collect()
        }
        (Kind::Pie, _) => quoted(line),
        (Kind::Git | Kind::Flowchart, _) => Vec::new(),
    }
}

/// Drops the option to wrap, and any statements after a semicolon.
fn in_sequence(text: &str) -> &str {
    let text = ["wrap:", "nowrap:"].iter().find_map(|option| text.trim_start().strip_prefix(option)).unwrap_or(text);
    text.match_indices(';').find(|(end, _)| !ends_in_entity(&text[..=*end])).map_or(text, |(end, _)| &text[..end])
}

fn without_semicolon(text: &str) -> &str {
    text.strip_suffix(';').filter(|_| !ends_in_entity(text)).unwrap_or(text)
}

fn ends_in_entity(text: &str) -> bool {
    let last_code = text.rfind('#').map_or("", |start| &text[start..]);
    decode_entity(last_code, '#').is_some_and(|(_, length)| length == last_code.len())
}

fn in_flowchart<'a>(source: &'a str, statements: &[&'a str]) -> Vec<&'a str> {
    // A node shows only the last label that it is given.
    let (mut texts, mut by_node) = (Vec::new(), BTreeMap::new());
    let mut position = 0;
    for line in statements {
        let (start, end) = (offset_in(source, line), offset_in(source, line) + line.len());
        if let ("subgraph", title) = first_word(line)
            && position <= start
            && !title.contains(['[', '"', ';'])
        {
            texts.push(title);
            continue;
        }
        position = position.max(start);
        while position < end && !source[position..].starts_with("%%") {
            let rest = &source[position..];
            let node = source[..position].trim_end().rsplit(|c: char| !c.is_alphanumeric() && c != '_').next();
            let Some((text, length)) = read_flowchart_label(rest, &source[..position]) else {
                position += rest.chars().next().map_or(1, char::len_utf8);
                continue;
            };
            match node.filter(|id| !id.is_empty() && rest.starts_with(['[', '(', '{', '>', '@'])) {
                Some(id) if !text.is_empty() => drop(by_node.insert(id, text)),
                _ => texts.push(text),
            }
            position += length;
        }
    }
    texts.extend(by_node.into_values());
    texts
}

/// Returns the label that starts here, and the length of the source up to its end.
fn read_flowchart_label<'a>(rest: &'a str, before: &str) -> Option<(&'a str, usize)> {
    let follows_id = before.ends_with(|c: char| c.is_alphanumeric() || c == '_');
    let (opening, ends): (usize, &[&str]) = match rest.as_bytes() {
        [b'@', b'{', ..] => {
            let (settings, _) = split_outside_quotes(rest, '}')?;
            let label = settings
                .split_once("label:")
                .and_then(|(_, value)| quoted(value.trim_start().strip_prefix('"').map(|_| value)?).first().copied());
            return Some((label.unwrap_or(&rest[..0]), settings.len()));
        }
        [b'[', b'/' | b'\\', ..] => (2, &["/]", "\\]", "]"]),
        [b'(', b'-', ..] => (2, &["-)"]),
        [b'[' | b'(' | b'{', ..] => (rest.find(|c| !"[({".contains(c))?, &["]", ")", "}"]),
        [b'>', ..] if follows_id => (1, &["]"]),
        [b'|', ..] => (1, &["|"]),
        [b'"', ..] => (0, &[]),
        [b'-', b'-' | b'.', next, ..] | [b'=', b'=', next, ..]
            if !before.ends_with(['-', '=', '.']) && !b"-=.>xo".contains(next) =>
        {
            (2, &["--", "==", ".-"])
        }
        _ => return None,
    };
    let inner = rest[opening..].trim_start();
    let text = match inner.strip_prefix('"') {
        Some(string) => &inner[..string.find('"')? + 2],
        None => &inner[..ends.iter().filter_map(|end| inner.find(end)).min()?],
    };
    let after = &inner[text.len()..];
    let closing = ends.iter().find(|end| after.trim_start().starts_with(*end));
    let remaining = closing.map_or(after.len(), |end| after.trim_start().len() - end.len());
    Some((text, rest.len() - remaining))
}

/// Returns the word before a string's opening quote.
fn key_before<'a>(whole: &'a str, string: &str) -> &'a str {
    whole[..offset_in(whole, string)].trim_end_matches([' ', '"']).rsplit([' ', '"']).next().unwrap_or_default()
}

fn first_word(line: &str) -> (&str, &str) {
    let (word, rest) = line.split_at(line.find([' ', '\t', ':']).unwrap_or(line.len()));
    (word, rest.trim_start())
}

/// Splits at the first separator that isn't in quotes. The `:::` before a style's name doesn't count.
fn split_outside_quotes(text: &str, separator: char) -> Option<(&str, &str)> {
    let (index, _) = text.match_indices(separator).find(|(index, _)| {
        let (before, rest) = text.split_at(*index);
        before.matches('"').count() % 2 == 0 && !rest.starts_with("::") && !(separator == ':' && before.ends_with(':'))
    })?;
    Some((&text[..index], &text[index + 1..]))
}

/// Returns the strings in a line, unless one of them continues on another.
fn quoted(text: &str) -> Vec<&str> {
    let string_count = if text.matches('"').count().is_multiple_of(2) { usize::MAX } else { 0 };
    text.split('"').skip(1).step_by(2).take(string_count).collect()
}

fn unquote(text: &str) -> &str {
    let text = text.trim();
    text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(text).trim()
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Returns where a slice of `whole` starts.
fn offset_in(whole: &str, part: &str) -> usize {
    part.as_ptr().addr() - whole.as_ptr().addr()
}
