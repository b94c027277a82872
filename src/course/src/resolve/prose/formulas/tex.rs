//! Rewrites TeX that GitHub accepts, where math-core would refuse it or silently drop a part.

use math_core::MathDisplay;

/// Environments, each with the one to use instead. GitHub numbers no equations, and here each would be number 1.
const ENVIRONMENTS: [(&str, &str); 6] = [
    ("align", "align*"),
    ("gather", "gather*"),
    ("multline", "gather*"),
    ("multline*", "gather*"),
    ("smallmatrix", "matrix"),
    ("split", "aligned"),
];
/// These environments only mark a formula as one.
const PLAIN_ENVIRONMENTS: [&str; 3] = ["equation", "equation*", "displaymath"];
const TEXT_COMMANDS: &str = "text textbf textit textrm textsc textsf texttt emph";

pub(super) struct Adapted {
    pub(super) tex: String,
    /// Text after a `%` that follows something else on its line, with that line's offset from the first.
    pub(super) comments: Vec<(usize, String)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    /// Braces, or `\left` and `\right`.
    Plain,
    Text,
    /// Dollar signs within text.
    MathInText,
    Rows,
    /// An environment in which math-core places `\tag` itself.
    TaggedRows,
    /// An argument that has become this environment.
    RowsArgument(&'static str),
}

struct Adapter<'a> {
    source: &'a str,
    rest: &'a str,
    display: MathDisplay,
    open_groups: Vec<Group>,
    /// The tags that go at the end of the current row.
    tags: String,
    has_outer_rows: bool,
    adapted: Adapted,
}

pub(super) fn adapt(source: &str, display: MathDisplay) -> Adapted {
    let mut adapter = Adapter {
        source,
        rest: source,
        display,
        open_groups: Vec::new(),
        tags: String::new(),
        has_outer_rows: false,
        adapted: Adapted { tex: String::new(), comments: Vec::new() },
    };
    while let Some(character) = adapter.take_character() {
        adapter.adapt_character(character);
    }
    let Adapter { mut adapted, tags, has_outer_rows, .. } = adapter;
    adapted.tex += &tags;
    if has_outer_rows {
        adapted.tex = format!(r"\begin{{gathered}}{}\end{{gathered}}", adapted.tex);
    }
    adapted
}

impl<'a> Adapter<'a> {
    fn adapt_character(&mut self, character: char) {
        let group = self.open_groups.last().copied();
        match (character, group) {
            ('\\', _) => self.adapt_command(),
            ('%', _) => self.adapt_percent_sign(),
            ('{', Some(Group::Text)) => self.open(Group::Text, "{"),
            ('{', _) => self.open(Group::Plain, "{"),
            ('}', Some(Group::RowsArgument(name))) => self.close(&format!(r"\end{{{name}}}")),
            ('}', _) => self.close("}"),
            ('$', Some(Group::Text)) => self.open(Group::MathInText, "}"),
            ('$', Some(Group::MathInText)) => self.close(r"\text{"),
            ('^', Some(Group::Text)) => self.write(r"{\textasciicircum}"),
            ('_' | '&', Some(Group::Text)) | ('#', _) => self.write(&format!("\\{character}")),
            _ => self.adapted.tex.push(character),
        }
    }

    fn adapt_command(&mut self) {
        let name_length = match self.rest.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(self.rest.len()) {
            0 => self.rest.chars().next().map_or(0, char::len_utf8),
            letter_count => letter_count,
        };
        let name;
        (name, self.rest) = self.rest.split_at(name_length);
        let command = format!("\\{name}");
        match name {
            "\\" | "newline" | "cr" => self.break_line(),
            "begin" | "end" => self.adapt_environment(name),
            "left" => self.open(Group::Plain, &command),
            "right" => self.close(&command),
            "substack" if self.skip("{") => self.open(Group::RowsArgument("subarray"), r"\begin{subarray}{c}"),
            "displaylines" if self.skip("{") => self.open(Group::RowsArgument("gathered"), r"\begin{gathered}"),
            "tag" => self.adapt_tag(),
            // Nothing outside the formula can refer to it.
            "label" if self.open_groups.is_empty() && self.take_argument().is_some() => {}
            ">" => self.write(r"\:"),
            "\n" => self.write(r"\ "),
            "mbox" | "hbox" | "textnormal" | "textup" if self.skip("{") => self.open(Group::Text, r"\text{"),
            _ if TEXT_COMMANDS.split(' ').any(|known| known == name) && self.skip("{") => {
                self.open(Group::Text, &(command + "{"));
            }
            _ => self.write(&command),
        }
    }

    fn adapt_environment(&mut self, command: &str) {
        let written = self.take_argument().unwrap_or_default();
        if PLAIN_ENVIRONMENTS.contains(&written) {
            return;
        }
        let name = ENVIRONMENTS.iter().find(|(name, _)| *name == written).map_or(written, |(_, used)| used);
        let tex = format!("\\{command}{{{name}}}");
        match (command, name) {
            ("end", _) => self.close(&tex),
            (_, "align*" | "gather*") => self.open(Group::TaggedRows, &tex),
            _ => self.open(Group::Rows, &tex),
        }
    }

    /// math-core ignores a line break outside an environment, and prints the extra space in `\\[2pt]`.
    fn break_line(&mut self) {
        if let Some((space, rest)) = self.rest.strip_prefix('[').and_then(|rest| rest.split_once(']'))
            && ["pt", "em", "ex", "mm", "cm", "in"]
                .iter()
                .any(|unit| space.trim().strip_suffix(unit).is_some_and(|number| number.trim().parse::<f32>().is_ok()))
        {
            self.rest = rest;
        }
        let is_row_end = match self.open_groups.last() {
            None => self.display == MathDisplay::Block && !self.rest.trim().is_empty(),
            Some(group) => matches!(group, Group::Rows | Group::TaggedRows | Group::RowsArgument(_)),
        };
        if is_row_end && self.open_groups.len() <= 1 {
            self.adapted.tex.extend(self.tags.drain(..));
            self.has_outer_rows |= self.open_groups.is_empty();
        }
        self.write(if is_row_end { r"\\ " } else { r"\ " });
    }

    fn adapt_tag(&mut self) {
        let is_bare = self.skip("*");
        if !is_bare && self.open_groups.last() == Some(&Group::TaggedRows) {
            return self.write(r"\tag");
        }
        let Some(tag) = self.take_argument() else { return self.write(r"\tag") };
        let text = if is_bare { format!(r"\text{{{tag}}}") } else { format!(r"\text{{({tag})}}") };
        let text = adapt(&text, MathDisplay::Inline).tex;
        match self.open_groups.last() {
            Some(Group::TaggedRows) => self.write(&format!(r"\qquad{text}")),
            _ => self.tags += &format!(r"\qquad{text}"),
        }
    }

    /// A `%` starts a comment, but nobody means that right after a number.
    fn adapt_percent_sign(&mut self) {
        let before = &self.source[..self.source.len() - self.rest.len() - 1];
        if before.ends_with(|c: char| c.is_ascii_digit()) || self.open_groups.last() == Some(&Group::Text) {
            return self.write(r"\%");
        }
        let comment;
        (comment, self.rest) = self.rest.split_once('\n').unwrap_or((self.rest, ""));
        let has_own_line =
            before.rsplit('\n').next().is_some_and(|line| line.trim().is_empty()) && self.source.trim().contains('\n');
        let joins_lines = comment.trim().is_empty() && !self.rest.trim().is_empty();
        if !has_own_line && !joins_lines {
            self.adapted.comments.push((before.matches('\n').count(), format!("%{}", comment.trim_end())));
        }
        self.write(" ");
    }

    fn open(&mut self, group: Group, tex: &str) {
        self.open_groups.push(group);
        self.write(tex);
    }

    fn close(&mut self, tex: &str) {
        self.open_groups.pop();
        self.write(tex);
    }

    fn write(&mut self, tex: &str) {
        self.adapted.tex.push_str(tex);
    }

    fn take_character(&mut self) -> Option<char> {
        let character = self.rest.chars().next()?;
        self.rest = &self.rest[character.len_utf8()..];
        Some(character)
    }

    /// Skips spaces and then `prefix`, if it comes next.
    fn skip(&mut self, prefix: &str) -> bool {
        self.rest.trim_start().strip_prefix(prefix).inspect(|rest| self.rest = rest).is_some()
    }

    /// Takes the content of the next braces, or else the next character.
    fn take_argument(&mut self) -> Option<&'a str> {
        let rest = self.rest.trim_start();
        let mut depth = 0;
        let (index, last) = rest.char_indices().find(|(_, character)| {
            depth += i32::from(*character == '{') - i32::from(*character == '}');
            depth <= 0
        })?;
        let argument;
        (argument, self.rest) = rest.split_at(index + last.len_utf8());
        Some(if index == 0 { argument } else { &argument[1..index] })
    }
}
