//! Writes a protocol's settings as TOML tables, from the descriptions in [`model::settings`].

use core::fmt::{self, Write as _};

use model::chunks::AnyConfig as _;
use model::settings::{FieldRef, ListKind, Table, WhenInLabFile, entries};
use registry::Scenario;

use super::values::{
    ProcessNames, array, format_latency, format_range, format_share, format_span, inline_table, quote,
};

/// Returns the protocol's tables, and the nodes that still have to be listed under the top-level `nodes` key.
pub(super) fn format_settings(scenario: &Scenario) -> Result<(String, &[String]), fmt::Error> {
    let mut writer = SettingsWriter { names: ProcessNames(scenario), undeclared_nodes: &scenario.nodes };
    let mut toml = String::new();
    if let Some(table) = scenario.protocol.clone().settings() {
        writer.write_table(&mut toml, table, scenario.protocol.name(), false)?;
    }
    Ok((toml, writer.undeclared_nodes))
}

struct SettingsWriter<'a> {
    names: ProcessNames<'a>,
    /// Some lists of settings declare one node per item. Those nodes come last, and are removed from here.
    undeclared_nodes: &'a [String],
}

impl SettingsWriter<'_> {
    /// Writes a table's values, followed by its nested tables.
    ///
    /// Unless the table already `has_header`, `[path]` is written before its first value, so an empty table is omitted.
    fn write_table(
        &mut self,
        out: &mut String,
        table: &mut dyn Table,
        path: &str,
        mut has_header: bool,
    ) -> fmt::Result {
        let mut defaults = table.defaults();
        let mut nested = String::new();
        for ((setting, field), default) in entries(table).zip(defaults.fields()) {
            let nested_path = [path, ".", setting.key].concat();
            match field {
                FieldRef::Table(table) => self.write_table(&mut nested, table, &nested_path, false)?,
                FieldRef::List(list, kind) => self.write_list(&mut nested, list.items(), kind, &nested_path)?,
                field => {
                    let value = format_field(self.names, field);
                    if setting.when_in_lab_file == WhenInLabFile::IfChanged
                        && value == format_field(self.names, default)
                    {
                        continue;
                    }
                    if !has_header {
                        writeln!(out, "\n[{path}]")?;
                        has_header = true;
                    }
                    writeln!(out, "{} = {value}", setting.key)?;
                }
            }
        }
        out.write_str(&nested)
    }

    fn write_list(&mut self, out: &mut String, items: Vec<&mut dyn Table>, kind: ListKind, path: &str) -> fmt::Result {
        let mut declared_nodes: &[String] = &[];
        if let ListKind::OnePerDeclaredNode(_) = kind {
            let first_declared = self.undeclared_nodes.len() - items.len();
            (self.undeclared_nodes, declared_nodes) = self.undeclared_nodes.split_at(first_declared);
        }
        for (index, item) in items.into_iter().enumerate() {
            match kind {
                ListKind::Optional => writeln!(out, "\n[{path}]")?,
                ListKind::UpTo(_) => writeln!(out, "\n[[{path}]]")?,
                ListKind::OnePerDeclaredNode(_) => {
                    writeln!(out, "\n[[{path}]]\nname = {}", quote(&declared_nodes[index]))?;
                }
            }
            self.write_table(out, item, path, true)?;
        }
        Ok(())
    }
}

fn format_field(names: ProcessNames<'_>, field: FieldRef<'_>) -> String {
    match field {
        FieldRef::Switch(is_on) => is_on.to_string(),
        FieldRef::Choice(choice) => quote(choice.option_names[choice.selected_index]),
        FieldRef::OptionalPeriod(None) | FieldRef::OptionalNumber(None, ..) => quote("never"),
        FieldRef::OptionalNode(None) => quote(""),
        FieldRef::Period(span) | FieldRef::OptionalPeriod(Some(span)) | FieldRef::Duration(span, _) => {
            format_span(*span)
        }
        FieldRef::Range((low, high)) => format_range(*low, *high),
        FieldRef::Latency(latency) => format_latency(*latency),
        FieldRef::Share(share) => format_share(*share),
        FieldRef::Drift(ppm) => format!("\"{ppm}ppm\""),
        FieldRef::Number(number, ..) | FieldRef::OptionalNumber(Some(number), ..) | FieldRef::NodeCount(number) => {
            number.to_string()
        }
        FieldRef::Number64(number, _) => number.to_string(),
        FieldRef::Numbers(numbers, _) => array(&*numbers),
        FieldRef::Lines(lines, _) => array(lines.iter().map(|line| quote(line))),
        FieldRef::Name(name) => quote(name),
        FieldRef::Node(id) | FieldRef::OptionalNode(Some(id)) => names.process(*id),
        FieldRef::Nodes(ids) => names.processes(ids),
        FieldRef::Custom(custom) => match &custom.to_key_values()[..] {
            [("", value)] => quote(value),
            pairs => inline_table(pairs.iter().map(|(key, value)| (*key, quote(value))).collect::<Vec<_>>()),
        },
        FieldRef::Table(_) | FieldRef::List(..) => unreachable!("`write_table` handles nested tables"),
    }
}
