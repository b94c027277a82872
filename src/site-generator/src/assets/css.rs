//! Joins and minifies the stylesheets in `style/`.

use std::path::Path;

use super::names::Assets;
use crate::error::Error;
use crate::util::files;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Naming {
    /// `site-DIGEST.css`, which browsers can cache forever.
    Hashed,
    /// `site.css`, so that editing a style changes no page.
    Fixed,
}

/// Writes the stylesheets that are not in a bundle, and records their names in `assets`.
pub(crate) fn write_all(folder: &Path, out: &Path, naming: Naming, assets: &mut Assets) -> Result<(), Error> {
    let write = |stem: &str, css: String| match naming {
        Naming::Hashed => files::write_hashed(out, stem, "css", &css),
        Naming::Fixed => {
            let name = format!("{stem}.css");
            files::write(&out.join(&name), css.as_bytes())?;
            Ok(name)
        }
    };
    assets.style_css = write("site", inline_imports(folder)?)?;
    assets.pages_css = write("pages", read_into_layer(folder, "pages.css", "page")?)?;
    assets.print_css = write("print", read_into_layer(folder, "print.css", "print")?)?;
    Ok(())
}

/// Returns the folder's `main.css`, with each import replaced by the imported file.
fn inline_imports(folder: &Path) -> Result<String, Error> {
    let main = folder.join("main.css");
    let mut css = String::new();
    for statement in read_minified(&main)?.split_inclusive(';') {
        match parse_import(statement) {
            Some((file, layer)) => css.push_str(&read_into_layer(folder, file, layer)?),
            None if statement.starts_with("@import") => {
                return Err(Error::Asset(format!(
                    "{}: `{statement}` is not of the form @import \"file.css\" layer(name);",
                    main.display()
                )));
            }
            None => css.push_str(statement),
        }
    }
    Ok(css)
}

/// Returns the file and the layer of `@import "file.css" layer(name);`, the only supported form.
fn parse_import(statement: &str) -> Option<(&str, &str)> {
    let (file, rest) = statement.strip_prefix("@import \"")?.split_once('"')?;
    let layer = rest.trim_start().strip_prefix("layer(")?.strip_suffix(");")?;
    Some((file, layer))
}

/// Returns a minified stylesheet, wrapped in a cascade layer.
pub(crate) fn read_into_layer(folder: &Path, file: &str, layer: &str) -> Result<String, Error> {
    let css = read_minified(&folder.join(file))?;
    Ok(format!("@layer {layer}{{{css}}}"))
}

pub(crate) fn read_minified(path: &Path) -> Result<String, Error> {
    Ok(minify(&files::read_text(path)?))
}

/// Removes comments and redundant whitespace, except inside strings.
fn minify(css: &str) -> String {
    let mut minified = String::with_capacity(css.len());
    let mut rest = css;
    while let Some(character) = rest.chars().next() {
        if rest.starts_with("/*") {
            rest = rest.split_once("*/").map_or("", |(_, after)| after);
            // A comment separates two words, just like a space.
            push_space(&mut minified);
        } else if character == '"' || character == '\'' {
            let (string, after) = split_after_string(rest, character);
            minified.push_str(string);
            rest = after;
        } else if character.is_whitespace() {
            push_space(&mut minified);
            rest = rest.trim_start();
        } else {
            if matches!(character, '{' | '}' | ';' | ',') {
                trim_space(&mut minified);
                // Older browsers accept an empty custom property only if it has a space.
                if minified.ends_with(':') {
                    minified.push(' ');
                }
            }
            if character == '}' && minified.ends_with(';') {
                minified.pop();
            }
            minified.push(character);
            rest = &rest[character.len_utf8()..];
        }
    }
    trim_space(&mut minified);
    minified
}

/// Splits CSS that starts with `quote` just after the closing quote, or at its end if there is none.
fn split_after_string(css: &str, quote: char) -> (&str, &str) {
    let closing_quote = css.match_indices(quote).nth(1);
    css.split_at(closing_quote.map_or(css.len(), |(index, _)| index + quote.len_utf8()))
}

/// Adds a space unless the previous character makes it redundant. A space before `:` or around `+` can be significant.
fn push_space(css: &mut String) {
    if !css.is_empty() && !css.ends_with([' ', '{', '}', ';', ',', ':']) {
        css.push(' ');
    }
}

fn trim_space(css: &mut String) {
    if css.ends_with(' ') {
        css.pop();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minifying_keeps_significant_spaces() {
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
        for (css, expected) in cases {
            assert_eq!(minify(css), expected);
        }
    }

    #[test]
    fn an_import_becomes_its_layer() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("main.css"), b"@layer a, b;\n@import \"one.css\" layer(a);\n").unwrap();
        files::write(&folder.path().join("one.css"), b"p { margin: 0; }\n").unwrap();
        assert_eq!(inline_imports(folder.path()).unwrap(), "@layer a,b;@layer a{p{margin:0}}");
    }

    #[test]
    fn other_forms_of_import_are_rejected() {
        let folder = tempfile::tempdir().unwrap();
        files::write(&folder.path().join("main.css"), b"@import url(one.css);\n").unwrap();
        assert!(inline_imports(folder.path()).unwrap_err().to_string().contains("is not of the form"));
    }
}
