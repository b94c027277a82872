//! Reads YAML into the same specs as TOML. Values keep their lines, and their spelling: `1.10` doesn't become `1.1`.

use serde::de::DeserializeOwned;
use toml::Spanned;
use toml::de::{DeTable, DeValue, Deserializer};
use yaml_rust2::parser::{Event, Parser};
use yaml_rust2::scanner::{ScanError, TScalarStyle};

use crate::parse::markdown::replace_unprintable;
use crate::snippet::Snippet;

/// Bounds the recursion. Cutset's own keys are nested four deep.
const DEPTH_MAX: usize = 16;

pub(super) struct Field {
    pub(super) key: String,
    pub(super) value: Value,
}

pub(super) struct Value {
    /// The offset of the line on which it starts.
    offset: usize,
    content: Content,
}

enum Content {
    Scalar { text: String, is_quoted: bool },
    List(Vec<Value>),
    Map(Vec<Field>),
}

/// Returns the top-level fields, or `None` if this is Markdown between two horizontal rules.
pub(super) fn parse(source: Snippet<'_>) -> Option<Vec<Field>> {
    let line_starts = source.text.match_indices('\n').map(|(offset, _)| offset + 1);
    let mut reader =
        Reader { parser: Parser::new_from_str(source.text), line_starts: [0].into_iter().chain(line_starts).collect() };
    match reader.next_value(0) {
        Ok(Some(Value { content: Content::Map(fields), .. })) => Some(fields),
        Ok(_) => source.text.trim().is_empty().then(Vec::new),
        Err(error) => {
            let starts_with_key = source.text.split_whitespace().next()?.ends_with(':');
            starts_with_key.then(|| {
                let location =
                    source.location.with_line(source.location.line + error.marker().line().saturating_sub(1));
                let message = format!("the front matter is left out, because it can't be read: {}", error.info());
                location.advise(message, "check the indentation, and put values that contain a colon in quotes");
                Vec::new()
            })
        }
    }
}

/// Returns `None` if a field is unknown to `T`, or has the wrong type.
pub(super) fn deserialize<'f, T: DeserializeOwned>(fields: impl IntoIterator<Item = &'f Field>) -> Option<T> {
    T::deserialize(Deserializer::from(Spanned::new(0..0, to_table(fields)))).ok()
}

fn to_table<'f>(fields: impl IntoIterator<Item = &'f Field>) -> DeTable<'f> {
    fields.into_iter().map(|field| (Spanned::new(0..0, field.key.as_str().into()), field.value.to_toml())).collect()
}

impl Value {
    /// Formats the value as one line.
    pub(super) fn to_text(&self) -> String {
        match &self.content {
            Content::Scalar { text, .. } => text.split_whitespace().collect::<Vec<_>>().join(" "),
            Content::List(items) => items.iter().map(Self::to_text).collect::<Vec<_>>().join(", "),
            Content::Map(fields) => {
                let pairs = fields.iter().map(|field| format!("{}: {}", field.key, field.value.to_text()));
                pairs.collect::<Vec<_>>().join(", ")
            }
        }
    }

    fn to_toml(&self) -> Spanned<DeValue<'_>> {
        let value = match &self.content {
            Content::Scalar { text, is_quoted } => match DeValue::parse(text).map(Spanned::into_inner) {
                Ok(integer @ DeValue::Integer(_)) if !is_quoted => integer,
                _ => DeValue::String(text.into()),
            },
            Content::List(items) => DeValue::Array(items.iter().map(Self::to_toml).collect()),
            Content::Map(fields) => DeValue::Table(to_table(fields)),
        };
        Spanned::new(self.offset..self.offset, value)
    }
}

struct Reader<'a> {
    parser: Parser<core::str::Chars<'a>>,
    line_starts: Vec<usize>,
}

impl Reader<'_> {
    /// Returns `None` at the end of a list, a map or the text.
    fn next_value(&mut self, depth: usize) -> Result<Option<Value>, ScanError> {
        let (event, marker) = self.parser.next_token()?;
        let content = match event {
            _ if depth > DEPTH_MAX => return Err(ScanError::new(marker, "it is nested too deeply")),
            // A few lines of aliases can expand to gigabytes.
            Event::Alias(_) => return Err(ScanError::new(marker, "aliases are not supported")),
            Event::StreamStart | Event::DocumentStart => return self.next_value(depth),
            Event::Scalar(text, style, ..) => {
                let is_quoted = style != TScalarStyle::Plain;
                let is_null = !is_quoted && matches!(text.as_str(), "~" | "null");
                Content::Scalar { text: if is_null { String::new() } else { replace_unprintable(&text) }, is_quoted }
            }
            Event::SequenceStart(..) => {
                let mut items = Vec::new();
                while let Some(item) = self.next_value(depth + 1)? {
                    items.push(item);
                }
                Content::List(items)
            }
            Event::MappingStart(..) => {
                let mut fields = Vec::new();
                while let Some(key) = self.next_value(depth + 1)? {
                    fields.extend(self.next_value(depth + 1)?.map(|value| Field { key: key.to_text(), value }));
                }
                Content::Map(fields)
            }
            _ => return Ok(None),
        };
        let offset = self.line_starts.get(marker.line().saturating_sub(1)).copied().unwrap_or_default();
        Ok(Some(Value { offset, content }))
    }
}
