//! Lays out the notices as plain text.

use std::collections::BTreeSet;

use crate::Result;
use crate::component::Component;

/// The byte order mark tells browsers the encoding, because many web servers don't.
const INTRODUCTION: &str = "\u{feff}LICENCE NOTICES

These notices cover the program Cutset, and the code, fonts and stock lessons
that it puts into a site. They don't cover a course author's own material.

Each entry gives the licence under which Cutset uses a component, and the address
of its source code. Components under the Mozilla Public License (MPL) are
unmodified, and you can get their source there under that licence.
The full text of each licence is at the end.

`cargo xtask licences` generates this file.
";

pub(crate) fn document(own_licences: &str, sections: &[(&str, Vec<Component>)]) -> Result<String> {
    let mut text = INTRODUCTION.to_owned() + &heading('=', "Cutset") + &paragraphs(own_licences);
    for (title, components) in sections {
        text += &heading('=', title);
        text += &entries(components);
    }

    text += &heading('=', "Licence texts");
    let licences = sections.iter().flat_map(|(_, components)| components).flat_map(|component| &component.licences);
    let ids: BTreeSet<_> = licences.flat_map(|licence| licence.split(" WITH ")).collect();
    for id in ids {
        text += &heading('-', id);
        text += &paragraphs(standard_text(id).ok_or_else(|| format!("there is no text for {id}"))?);
    }
    Ok(text)
}

/// Components with the same notices share an entry.
fn entries(components: &[Component]) -> String {
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for Component { name, source_url, licences, notices } in components {
        let label = format!("{name} ({})\n  {source_url}", licences.join(" AND "));
        let text: String = notices.iter().map(|notice| paragraphs(notice)).collect();
        match groups.iter_mut().find(|(other, _)| other.split_whitespace().eq(text.split_whitespace())) {
            Some((_, labels)) => labels.push(label),
            None => groups.push((text, vec![label])),
        }
    }
    groups.iter().map(|(text, labels)| heading('-', &labels.join("\n")) + text).collect()
}

fn standard_text(id: &str) -> Option<&'static str> {
    spdx::license_id(id).map(spdx::LicenseId::text).or_else(|| spdx::exception_id(id).map(spdx::ExceptionId::text))
}

fn heading(rule_char: char, title: &str) -> String {
    let rule = rule_char.to_string().repeat(80);
    format!("\n{rule}\n{title}\n{rule}\n")
}

/// Normalises line endings and trailing spaces, and adds an empty line in front.
fn paragraphs(text: &str) -> String {
    let lines: Vec<_> = text.trim().lines().map(str::trim_end).collect();
    format!("\n{}\n", lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_holder_source_and_licence_text_appears_once() {
        let components = [("a", "(c) Ann"), ("b", "(c) Bob"), ("c", "(c)  Ann\r\n")].map(|(name, notice)| {
            Component::new(name, &format!("https://example.org/{name}"), "MPL-2.0").unwrap().with_notice(notice)
        });
        let text = document("Ours", &[("Crates", components.into())]).unwrap();
        for expected in ["Ours", "Ann", "Bob", "example.org/a", "example.org/c", "Mozilla Public License Version 2.0"] {
            assert_eq!(text.matches(expected).count(), 1, "{expected}");
        }
    }
}
