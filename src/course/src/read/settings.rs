//! Reads a protocol's own table of a lab, such as `[raft]`, by walking that protocol's table of settings.

use core::ops::Range;

use check::SpanText;
use model::choice::names_match_loosely;
use model::settings::{Choice, CustomValue, FieldRef, ListKind, Table, TableList, WhenInLabFile, entries};
use serde::de::DeserializeOwned;
use sim::ProcessId;
use toml::Spanned;
use toml::de::{DeValue, ValueDeserializer};

use super::spec::{DriftText, LatencyText, RangeText, ShareText};
use super::toml_text::{TomlText, explain};
use crate::problem::{Problems, suggest};

type Value<'i> = Spanned<DeValue<'i>>;

/// Reading goes on after a problem, so that an author sees them all at once.
pub(super) struct Reader<'a, 'f> {
    pub(super) toml: TomlText<'a>,
    /// The lab's nodes. Those that the table declares are added.
    pub(super) nodes: &'a mut Vec<String>,
    /// The line of each value and list item, by its path, such as `load.tier[1]`.
    pub(super) lines: &'a mut Vec<(String, usize)>,
    pub(super) problems: &'a mut Problems<'f>,
}

impl Reader<'_, '_> {
    /// Sets what is `given`. `more` are keys that it must have besides the table's own. `None` if anything is wrong.
    pub(super) fn table(&mut self, table: &mut dyn Table, given: &Value<'_>, path: &str, more: &[&str]) -> Option<()> {
        let Some(keys) = given.get_ref().as_table() else { return self.mistyped(given, "a table") };
        let known: Vec<&str> = more.iter().copied().chain(table.setting_infos().iter().map(|row| row.key)).collect();
        let mut read = Some(());
        for key in keys.keys().filter(|key| !known.contains(&&**key.get_ref())) {
            let what = format!("unknown key `{}`{}", key.get_ref(), self.toml.place(&key.span()));
            read = self.wrong(&key.span(), what, suggest(key.get_ref(), known.iter().copied()));
        }
        let required = table
            .setting_infos()
            .iter()
            .filter(|row| row.when_in_lab_file == WhenInLabFile::Required)
            .map(|row| row.key);
        if let Some(key) = more.iter().copied().chain(required).find(|key| !keys.contains_key(*key)) {
            // An unknown key is probably this one, misspelt.
            read?;
            let what = format!("`{key}` is missing{}", self.toml.place(&given.span()));
            return self.wrong(&given.span(), what, format!("add `{key} = …`"));
        }
        for (row, place) in entries(table) {
            let (Some(value), path) = (keys.get(row.key), format!("{path}.{}", row.key)) else { continue };
            read = read.and(self.value(place, value, &path));
            self.lines.push((path, self.toml.line(&value.span())));
        }
        read
    }

    fn value(&mut self, place: FieldRef<'_>, given: &Value<'_>, path: &str) -> Option<()> {
        let word = given.get_ref().as_str();
        match place {
            FieldRef::Switch(on) => *on = self.parse(given)?,
            FieldRef::Choice(Choice { option_names: names, select: set, .. }) => {
                let word: String = self.parse(given)?;
                let chosen = names.iter().position(|name| names_match_loosely(&word, name));
                set(chosen
                    .or_else(|| self.wrong(&given.span(), format!("unknown value `{word}`"), suggest(&word, names)))?);
            }
            FieldRef::OptionalPeriod(span) if word == Some("never") => *span = None,
            FieldRef::OptionalNumber(number, ..) if word == Some("never") => *number = None,
            FieldRef::OptionalNode(id) if word == Some("") => *id = None,
            FieldRef::Period(span) | FieldRef::Duration(span, _) => *span = self.parse::<SpanText>(given)?.0,
            FieldRef::OptionalPeriod(span) => *span = Some(self.parse::<SpanText>(given)?.0),
            FieldRef::Range(range) => RangeText(range.0, range.1) = self.parse(given)?,
            FieldRef::Latency(latency) => *latency = self.parse::<LatencyText>(given)?.0,
            FieldRef::Share(share) => *share = self.parse::<ShareText>(given)?.0,
            FieldRef::Drift(ppm) => {
                let bound = u32::try_from(self.parse::<DriftText>(given)?.0).ok();
                let what = "a bound on drift can't be negative";
                *ppm = bound.or_else(|| self.wrong(&given.span(), what, "write it without the minus"))?;
            }
            FieldRef::Number(number, ..) | FieldRef::NodeCount(number) => *number = self.parse(given)?,
            FieldRef::OptionalNumber(number, ..) => *number = Some(self.parse(given)?),
            FieldRef::Number64(number, _) => *number = self.parse(given)?,
            FieldRef::Numbers(numbers, _) => *numbers = self.parse(given)?,
            FieldRef::Lines(lines, _) => *lines = self.parse(given)?,
            FieldRef::Name(name) => *name = self.parse(given)?,
            FieldRef::Node(id) => *id = self.node(given)?,
            FieldRef::OptionalNode(id) => *id = Some(self.node(given)?),
            FieldRef::Nodes(ids) => {
                let Some(names) = given.get_ref().as_array() else { return self.mistyped(given, "a list of nodes") };
                let found: Vec<_> = names.iter().map(|name| self.node(name)).collect();
                *ids = found.into_iter().collect::<Option<_>>()?;
            }
            FieldRef::Custom(custom) => self.custom(custom, given)?,
            FieldRef::Table(table) => self.table(table, given, path, &[])?,
            FieldRef::List(list, ListKind::Optional) => self.table(list.add(), given, path, &[])?,
            FieldRef::List(list, ListKind::UpTo(_)) => self.list(list, given, path, &[])?,
            FieldRef::List(list, ListKind::OnePerDeclaredNode(_)) => {
                let items = given.get_ref().as_array().into_iter().flatten();
                for name in items.filter_map(|item| item.get_ref().get("name")) {
                    let name = self.parse(name)?;
                    self.nodes.push(name);
                }
                self.list(list, given, path, &["name"])?;
            }
        }
        Some(())
    }

    fn list(&mut self, list: &mut dyn TableList, given: &Value<'_>, path: &str, more: &[&str]) -> Option<()> {
        let Some(items) = given.get_ref().as_array() else {
            return self.mistyped(given, "a list of tables, each under [[…]]");
        };
        let mut read = Some(());
        for (nth, item) in items.iter().enumerate() {
            let path = format!("{path}[{nth}]");
            self.lines.push((path.clone(), self.toml.line(&item.span())));
            read = read.and(self.table(list.add(), item, &path, more));
        }
        read
    }

    fn custom(&mut self, custom: &mut dyn CustomValue, given: &Value<'_>) -> Option<()> {
        let mut written: Vec<(&str, &str)> = match given.get_ref() {
            DeValue::String(text) => vec![("", text)],
            DeValue::Table(keys) => {
                keys.iter().map(|(key, text)| (&**key.get_ref(), text.get_ref().as_str().unwrap_or_default())).collect()
            }
            _ => Vec::new(),
        };
        written.sort_unstable();
        custom.parse_key_values(&written).or_else(|| self.mistyped(given, custom.expected_format()))
    }

    fn node(&mut self, given: &Value<'_>) -> Option<ProcessId> {
        let name: String = self.parse(given)?;
        let found = (0..=u8::MAX).zip(&*self.nodes).find(|(_, node)| **node == name).map(|(id, _)| ProcessId(id));
        found.or_else(|| {
            let help = suggest(&name, self.nodes.iter().map(String::as_str));
            self.wrong(&given.span(), format!("there is no node `{name}` in this lab"), help)
        })
    }

    fn parse<T: DeserializeOwned>(&mut self, given: &Value<'_>) -> Option<T> {
        T::deserialize(ValueDeserializer::from(given.clone())).map_or_else(
            |error| {
                let (what, help) = explain(error.message(), &self.toml.place(&given.span()));
                self.wrong(&given.span(), what, help)
            },
            Some,
        )
    }

    fn mistyped<T>(&mut self, given: &Value<'_>, expected: &str) -> Option<T> {
        let found = self.toml.text[given.span()].lines().next().unwrap_or_default();
        self.wrong(&given.span(), format!("found `{found}`"), format!("write {expected}"))
    }

    fn wrong<T>(&mut self, span: &Range<usize>, what: impl Into<String>, help: impl Into<String>) -> Option<T> {
        self.problems.add(self.toml.line(span), what, help);
        None
    }
}
