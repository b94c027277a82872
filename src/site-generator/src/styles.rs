//! Joins `style/main.css` and what it imports into one stylesheet without its comments and line breaks.
//!
//! It understands one form of import, `@import "file.css" layer(name);`, which is all that the list needs.

use std::collections::BTreeMap;
use std::path::Path;

use super::files;
use super::problem::Problem;

/// The joined stylesheet of the folder whose list is `main.css`.
pub(super) fn join(folder: &Path) -> Result<String, Problem> {
    let list = folder.join("main.css");
    let mut joined = String::new();
    for line in squeeze(&files::read(&list)?).split_inclusive(';') {
        match import(line) {
            Some((file, layer)) => {
                let css = squeeze(&files::read(&folder.join(file))?);
                joined.push_str(&format!("@layer {layer}{{{css}}}"));
            }
            None if line.starts_with("@import") => {
                return Err(Problem::Style(format!(
                    "{}: `{line}` is not of the form @import \"file.css\" layer(name);",
                    list.display()
                )));
            }
            None => joined.push_str(line),
        }
    }
    Ok(joined)
}

/// The styles of a lab's stage as a drawing alone has them, outside every page: on light stock, at rest, and in no
/// more of CSS than drawings understand.
pub(super) fn still(folder: &Path) -> Result<String, Problem> {
    let tokens = squeeze(&files::read(&folder.join("tokens.css"))?);
    let plate = squeeze(&files::read(&folder.join("lab/plate.css"))?);
    let mut values: BTreeMap<&str, &str> = rules(&tokens)
        .find(|(selector, _)| *selector == ":root")
        .map(|(_, body)| body.split(';').filter_map(|one| one.split_once(':')).collect())
        .unwrap_or_default();
    values.retain(|_, value| *value != "initial");
    // A hue is inherited as `--tc` in the page. In a drawing it is the colour that shapes may call theirs.
    values.insert("--tc", "currentColor");
    let hues =
        rules(&plate).filter(|(selector, _)| selector.strip_prefix(".t").is_some_and(|n| n.parse::<u8>().is_ok()));
    let hues: Vec<(&str, String)> = hues.map(|(hue, body)| (hue, body.replace("--tc:", "color:"))).collect();
    let stage = ["lab/canvas.css", "lab/stage.css"].map(|file| files::read(&folder.join(file)));
    let stage = squeeze(&stage.into_iter().collect::<Result<String, _>>()?);
    let mut css = String::new();
    let mut put = |selector: &str, body: &str| css.push_str(&format!("{selector}{{{}}}", plain(body, &values)));
    hues.iter().for_each(|(hue, body)| put(hue, body));
    for (selector, body) in rules(&stage).filter(|(selector, _)| !selector.contains([':', '['])) {
        if body.contains("var(--on)") {
            for (hue, own) in &hues {
                let on = own.split_once("--on:").map_or("", |(_, on)| on);
                let solid = if selector.contains(".is-known") { ".is-known" } else { ".on-solid" };
                put(&selector.replacen(solid, &[solid, *hue].concat(), 1), &body.replace("var(--on)", on));
            }
        } else {
            put(selector, body);
        }
    }
    Ok(css)
}

/// The rules of a squeezed stylesheet that hold always, as selector and declarations.
fn rules(css: &str) -> impl Iterator<Item = (&str, &str)> {
    let mut rest = css;
    std::iter::from_fn(move || {
        loop {
            let (selector, after) = rest.split_once('{')?;
            let mut depth = 1;
            let end = after.find(|c| {
                depth += i32::from(c == '{') - i32::from(c == '}');
                depth == 0
            })?;
            rest = &after[end + 1..];
            if !selector.starts_with('@') {
                return Some((selector, &after[..end]));
            }
        }
    })
}

/// Declarations with the values of their variables, in the light.
fn plain(body: &str, values: &BTreeMap<&str, &str>) -> String {
    let mut out = body.to_owned();
    while let Some((before, name, after)) = call(&out, "var(") {
        let (name, fallback) = name.split_once(',').unwrap_or((name, ""));
        let value = values.get(name).copied().unwrap_or(fallback).trim();
        // Where one of a pair is empty, so is the space beside it.
        out = [if value.is_empty() { before.trim_end() } else { before }, value, after].concat();
    }
    // Lines have no height in a drawing, and its parser knows none.
    out.replace("/1 ", " ")
}

/// The text before the first call of a function, what it is called with, and the text after it.
fn call<'a>(text: &'a str, function: &str) -> Option<(&'a str, &'a str, &'a str)> {
    let (before, rest) = text.split_once(function)?;
    let mut depth = 1;
    let end = rest.find(|c| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth == 0
    })?;
    Some((before, &rest[..end], &rest[end + 1..]))
}

/// A stylesheet that pages have beside the joined one, in its layer.
pub(super) fn layer(folder: &Path, file: &str, layer: &str) -> Result<String, Problem> {
    Ok(format!("@layer {layer}{{{}}}", squeeze(&files::read(&folder.join(file))?)))
}

/// The file and the layer of `@import "file.css" layer(name);`.
fn import(statement: &str) -> Option<(&str, &str)> {
    let (file, rest) = statement.strip_prefix("@import \"")?.split_once('"')?;
    let layer = rest.trim_start().strip_prefix("layer(")?.strip_suffix(");")?;
    Some((file, layer))
}

/// Drops comments and every space that means nothing. Strings stay as they are.
pub(super) fn squeeze(css: &str) -> String {
    let mut out = String::with_capacity(css.len());
    let mut rest = css;
    while let Some(c) = rest.chars().next() {
        if rest.starts_with("/*") {
            rest = rest.split_once("*/").map_or("", |(_, after)| after);
            // A comment parts two words as a space does.
            space(&mut out);
        } else if c == '"' || c == '\'' {
            let end = rest[1..].find(c).map_or(rest.len(), |at| at + 2);
            out.push_str(&rest[..end]);
            rest = &rest[end..];
        } else if c.is_whitespace() {
            space(&mut out);
            rest = rest.trim_start();
        } else {
            if matches!(c, '{' | '}' | ';' | ',') {
                trim_space(&mut out);
                // Only behind a space may a variable be empty, in browsers of some years ago.
                if out.ends_with(':') {
                    out.push(' ');
                }
            }
            if c == '}' && out.ends_with(';') {
                out.pop();
            }
            out.push(c);
            rest = &rest[c.len_utf8()..];
        }
    }
    trim_space(&mut out);
    out
}

/// A space, unless what stands before makes it needless. Around `:`, `>` and `+` spaces may mean something, so they stay.
fn space(out: &mut String) {
    if !out.is_empty() && !out.ends_with([' ', '{', '}', ';', ',']) {
        // After the colon of a declaration a space never means anything; a selector has none there.
        if !out.ends_with(':') {
            out.push(' ');
        }
    }
}

fn trim_space(out: &mut String) {
    if out.ends_with(' ') {
        out.pop();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drawing_alone_has_the_stage_s_styles_without_variables() {
        let folder = tempfile::tempdir().unwrap();
        for (name, css) in [
            (
                "tokens.css",
                ":root { --lit: initial; --dim: ; --ink: var(--lit, #111) var(--dim, #eee); --t2: var(--lit, #b80) var(--dim, #ec7);\
                 --sans: \"Plex\", sans-serif; }",
            ),
            ("lab/plate.css", ".t2 { --tc: var(--t2); --on: var(--ink); }"),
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
            still(folder.path()).unwrap(),
            ".t2{color:#b80;--on:#111}.font-sans{font-family:\"Plex\",sans-serif}\
             .ring{stroke:currentColor}.trail{stroke:currentColor}\
             svg .cell.is-known.t2 text{font:500 11px \"Plex\",sans-serif;fill:#111}"
        );
    }

    #[test]
    fn squeezing_keeps_what_spaces_mean() {
        let cases = [
            ("a { color: red; }", "a{color:red}"),
            ("a  b,\n c > d { x: calc(1px + 2px) }", "a b,c > d{x:calc(1px + 2px)}"),
            ("a { --b: ; --c: }", "a{--b: ;--c: }"),
            ("a::before { content: \"a  /* b */ ; c\"; }", "a::before{content:\"a  /* b */ ; c\"}"),
            ("/* one */ a /* two */ { /* three */ }", "a{}"),
            ("a :is(b, c) d {}", "a :is(b,c) d{}"),
            (
                "@media (max-width: 40rem) and (pointer: coarse) { a {} }",
                "@media (max-width:40rem) and (pointer:coarse){a{}}",
            ),
        ];
        for (css, squeezed) in cases {
            assert_eq!(squeeze(css), squeezed);
        }
    }

    #[test]
    fn an_import_becomes_its_layer() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("main.css"), b"@layer a, b;\n@import \"one.css\" layer(a);\n").unwrap();
        files::write(&folder.path().join("one.css"), b"p { margin: 0; }\n").unwrap();
        assert_eq!(join(folder.path()).unwrap(), "@layer a,b;@layer a{p{margin:0}}");
    }

    #[test]
    fn an_import_of_another_form_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("main.css"), b"@import url(one.css);\n").unwrap();
        assert!(join(folder.path()).unwrap_err().to_string().contains("is not of the form"));
    }
}
