//! Reduces the stage's styles to the subset of CSS that the SVG rasteriser supports.
//!
//! The result uses the light theme, and has no variables, at-rules, pseudo-classes or attribute selectors.

use std::collections::BTreeMap;
use std::path::Path;

use crate::assets::css;
use crate::error::Error;

struct Rule<'a> {
    selector: &'a str,
    declarations: &'a str,
}

/// The values of custom properties, by name.
type Variables<'a> = BTreeMap<&'a str, &'a str>;

pub(super) fn stage_styles(style_folder: &Path) -> Result<String, Error> {
    let read = |file| css::read_minified(&style_folder.join(file));
    let tokens_css = read("tokens.css")?;
    let lab_css = read("lab/plate.css")?;
    let stage_css = read("lab/canvas.css")? + &read("lab/stage.css")?;

    // On a page, shapes inherit their hue through `--tc`. Here they inherit it through `color`.
    let mut variables = root_variables(&tokens_css);
    variables.insert("--tc", "currentColor");
    let hues: Vec<Rule> = parse_rules(&lab_css).into_iter().filter(|rule| is_hue_class(rule.selector)).collect();

    let mut output = String::new();
    let mut add_rule = |selector: &str, declarations: &str| {
        // The rasteriser can't parse a line height in the `font` shorthand. Only `/1` is removed.
        let declarations = resolve_variables(declarations, &variables).replace("/1 ", " ");
        output.push_str(&format!("{selector}{{{declarations}}}"));
    };
    for hue in &hues {
        add_rule(hue.selector, &hue.declarations.replace("--tc:", "color:"));
    }
    for Rule { selector, declarations } in parse_rules(&stage_css) {
        let selector = &expand_is(selector);
        if selector.contains([':', '[']) {
            continue;
        }
        if !declarations.contains("var(--on)") {
            add_rule(selector, declarations);
            continue;
        }
        // `--on` is the colour of text on a filled shape. It depends on the hue, so the rule is repeated for each.
        // The hue class is on the same element as `.is-known` or `.on-solid`.
        let class_with_hue = if selector.contains(".is-known") { ".is-known" } else { ".on-solid" };
        for hue in &hues {
            let text_colour = hue
                .declarations
                .split(';')
                .find_map(|declaration| declaration.trim().strip_prefix("--on:"))
                .unwrap_or("");
            let hue_selector = selector.replacen(class_with_hue, &format!("{class_with_hue}{}", hue.selector), 1);
            add_rule(&hue_selector, &declarations.replace("var(--on)", text_colour));
        }
    }
    Ok(output)
}

/// Turns `:is(a, b) c` into `a c,b c`.
fn expand_is(selector: &str) -> String {
    let Some((before, rest)) = selector.split_once(":is(") else { return selector.to_owned() };
    let Some((choices, after)) = split_at_closing(rest, '(', ')') else { return selector.to_owned() };
    let expanded: Vec<_> =
        choices.split(',').map(|choice| expand_is(&[before, choice.trim(), after].concat())).collect();
    expanded.join(",")
}

/// Matches `.is-plain`, `.t1`, `.t2` and so on.
fn is_hue_class(selector: &str) -> bool {
    selector == ".is-plain" || selector.strip_prefix(".t").is_some_and(|number| number.parse::<u8>().is_ok())
}

/// Returns the variables that `:root` sets. As in a browser, `initial` leaves one unset.
fn root_variables(css: &str) -> Variables<'_> {
    let mut variables: Variables = parse_rules(css)
        .into_iter()
        .filter(|rule| rule.selector.split(',').any(|selector| selector == ":root"))
        .flat_map(|rule| rule.declarations.split(';'))
        .filter_map(|declaration| declaration.split_once(':'))
        .collect();
    variables.retain(|_, value| *value != "initial");
    variables
}

/// Returns the top-level rules of a minified stylesheet, without its at-rules.
fn parse_rules(mut css: &str) -> Vec<Rule<'_>> {
    let mut rules = Vec::new();
    while let Some((selector, block)) = css.split_once('{')
        && let Some((declarations, rest)) = split_at_closing(block, '{', '}')
    {
        if !selector.starts_with('@') {
            rules.push(Rule { selector, declarations });
        }
        css = rest;
    }
    rules
}

/// Replaces each `var(NAME, FALLBACK)` with its value.
fn resolve_variables(declarations: &str, variables: &Variables) -> String {
    let mut resolved = declarations.to_owned();
    while let Some((before, rest)) = resolved.split_once("var(")
        && let Some((arguments, after)) = split_at_closing(rest, '(', ')')
    {
        let (name, fallback) = arguments.split_once(',').unwrap_or((arguments, ""));
        let value = variables.get(name).copied().unwrap_or(fallback).trim();
        // A colour is a pair of a light and a dark value, one of which is empty. Drop the space between them too.
        let before = if value.is_empty() { before.trim_end() } else { before };
        resolved = [before, value, after].concat();
    }
    resolved
}

/// Splits the text that follows an opening bracket at the matching closing bracket.
fn split_at_closing(text: &str, open: char, close: char) -> Option<(&str, &str)> {
    let mut depth = 1;
    for (index, character) in text.char_indices() {
        if character == open {
            depth += 1;
        } else if character == close {
            depth -= 1;
        }
        if depth == 0 {
            return Some((&text[..index], &text[index + 1..]));
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::util::files;

    #[test]
    fn the_arcs_of_a_busy_server_are_not_filled() {
        let css = stage_styles(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../style")).unwrap();
        assert!(css.contains(".work path,.queue path{fill:none;"), "{css}");
        assert_eq!(expand_is(":is(a, b) c:is(.d,.e)"), "a c.d,a c.e,b c.d,b c.e");
    }

    #[test]
    fn variables_are_resolved_and_conditional_rules_are_dropped() {
        let folder = tempfile::tempdir().unwrap();
        for (name, css) in [
            (
                "tokens.css",
                ":root { --lit: initial; --dim: ; --ink: var(--lit, #111) var(--dim, #eee); --t2: var(--lit, #b80) var(--dim, #ec7);\
                 } :root, svg { --sans: \"Plex\", sans-serif; }",
            ),
            ("lab/plate.css", ".t2 { --tc: var(--t2); --on: var(--ink); } .is-plain { --tc: var(--ink); --on: #fff; }"),
            ("lab/canvas.css", ".font-sans { font-family: var(--sans); }"),
            (
                "lab/stage.css",
                ".ring { stroke: var(--tc); } .trail { stroke: var(--tc, var(--ink)); } .node:hover { fill: red; }\
                 @media print { .ring { fill: none; } } svg .cell.is-known text { font: 500 11px/1 var(--sans); fill: var(--on); }",
            ),
        ] {
            files::write(&folder.path().join(name), css.as_bytes()).unwrap();
        }
        assert_eq!(
            stage_styles(folder.path()).unwrap(),
            ".t2{color:#b80;--on:#111}.is-plain{color:#111;--on:#fff}.font-sans{font-family:\"Plex\",sans-serif}\
             .ring{stroke:currentColor}.trail{stroke:currentColor}\
             svg .cell.is-known.t2 text{font:500 11px \"Plex\",sans-serif;fill:#111}\
             svg .cell.is-known.is-plain text{font:500 11px \"Plex\",sans-serif;fill:#fff}"
        );
    }
}
