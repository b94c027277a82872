//! Reads a `real` block: the well-known systems that behave as a lesson's labs do, each with its setting and its manual.

use std::fmt::Write as _;

use toml::Spanned;

use super::markdown::{parse, words};
use super::prose::{Prose, inline};
use super::spec::RealSystemsSpec;
use super::toml_text::TomlText;

/// Returns the block as HTML, and counts its systems and its words in the page.
pub(super) fn read(toml: TomlText<'_>, prose: &mut Prose<'_, '_, '_>) -> Option<String> {
    let spec = toml.parse::<RealSystemsSpec>(prose.problems)?;
    let mut items = String::new();
    for system in &spec.system {
        let manual = system.manual.get_ref();
        if !manual.starts_with("https://") || manual.contains(['<', '>', '\n']) {
            let what = format!("`{manual}` is not the address of a manual");
            prose.problems.add(toml.line(&system.manual.span()), what, "write https://…");
            continue;
        }
        let title = Spanned::new(system.name.span(), format!("[{}](<{manual}>)", system.name.get_ref()));
        let [title, version, setting, default, text] =
            [&title, &system.version, &system.setting, &system.default, &system.text].map(|text| {
                prose.page.words += parse(text.get_ref()).map(|(event, _)| words(&event)).sum::<usize>();
                inline(text.get_ref(), toml.line(&text.span()), prose.site, &mut prose.wanted, prose.problems)
            });
        let _ = writeln!(
            items,
            "<li><p class=\"real-name\">{title} <small>{version}</small></p>\n<p>{text}</p>\n\
             <dl><dt>Setting</dt> <dd>{setting}</dd> <dt>Default</dt> <dd>{default}</dd></dl></li>"
        );
    }
    prose.page.real_systems += spec.system.len();
    Some(format!("<ul class=\"real\">\n{items}</ul>\n"))
}
