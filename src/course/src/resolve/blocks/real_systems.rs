//! A `real` block: well-known systems that behave like the lesson's labs, each with its setting and its manual.

use super::context::PageContext;
use crate::parse::markdown::{count_words, tokenize};
use crate::parse::spec::blocks::{RealSystemsSpec, SystemSpec};
use crate::snippet::Snippet;

pub(crate) fn render(spec: &RealSystemsSpec, toml: Snippet<'_>, context: &mut PageContext<'_, '_>) -> String {
    let items: String = spec.system.iter().filter_map(|system| render_system(system, toml, context)).collect();
    format!("<ul class=\"real\">\n{items}</ul>\n")
}

pub(crate) fn word_count(spec: &RealSystemsSpec, toml: Snippet<'_>) -> usize {
    spec.system
        .iter()
        .flat_map(|system| [&system.name, &system.version, &system.setting, &system.default, &system.text])
        .map(|text| count_words(&tokenize(toml.field(text))))
        .sum()
}

fn render_system(spec: &SystemSpec, toml: Snippet<'_>, context: &mut PageContext<'_, '_>) -> Option<String> {
    let url = spec.manual.get_ref();
    if !url.starts_with("https://") || url.contains(['<', '>', '\n']) {
        return toml.at(&spec.manual).fail(format!("`{url}` is not the address of a manual"), "write https://…");
    }
    let link = format!("[{}](<{url}>)", spec.name.get_ref());
    Some(format!(
        "<li><p class=\"real-name\">{name} <small>{version}</small></p>\n<p>{text}</p>\n\
         <dl><dt>Setting</dt> <dd>{setting}</dd> <dt>Default</dt> <dd>{default}</dd></dl></li>\n",
        name = context.render(Snippet::new(&link, toml.at(&spec.name))),
        version = context.render(toml.field(&spec.version)),
        text = context.render(toml.field(&spec.text)),
        setting = context.render(toml.field(&spec.setting)),
        default = context.render(toml.field(&spec.default)),
    ))
}
