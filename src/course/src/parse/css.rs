//! Finds the places where a stylesheet loads a file.

use core::ops::Range;

use cssparser::{ParseError, Parser, Token};

pub(crate) struct Reference {
    pub(crate) address: String,
    /// The bytes of the `url(…)` or the string.
    pub(crate) range: Range<usize>,
    pub(crate) line: usize,
    /// The bytes of the entire rule, if it is an `@import`.
    pub(crate) import_rule: Option<Range<usize>>,
}

/// Returns the references in order, except embedded pictures and ids on the page.
pub(crate) fn find_references(css: &str) -> Vec<Reference> {
    let mut references = Vec::new();
    visit_block(&mut Parser::new(css), false, &mut references);
    references.retain(|Reference { address, .. }| {
        !address.is_empty() && !address.starts_with('#') && !address.starts_with("data:image/")
    });
    references
}

fn visit_block(parser: &mut Parser<'_>, strings_are_urls: bool, references: &mut Vec<Reference>) {
    loop {
        if let Some(reference) = take_reference(parser, strings_are_urls) {
            references.push(reference);
            continue;
        }
        let start = parser.position().byte_index();
        let Ok(token) = parser.next().cloned() else { return };
        match token {
            Token::AtKeyword(name) if name.eq_ignore_ascii_case("import") => {
                let reference = take_reference(parser, true);
                skip_rule(parser);
                let import_rule = Some(start..parser.position().byte_index());
                references.extend(reference.map(|reference| Reference { import_rule, ..reference }));
            }
            // A namespace's URL is only a name.
            Token::AtKeyword(name) if name.eq_ignore_ascii_case("namespace") => skip_rule(parser),
            Token::Function(name) => visit_nested(parser, name.to_lowercase().ends_with("image-set"), references),
            Token::CurlyBracketBlock | Token::ParenthesisBlock => visit_nested(parser, false, references),
            _ => {}
        }
    }
}

fn visit_nested(parser: &mut Parser<'_>, strings_are_urls: bool, references: &mut Vec<Reference>) {
    // This only fails on absurdly deep nesting. The security policy blocks any remote address in there.
    let _: Result<(), ParseError<()>> = parser.parse_nested_block(|parser| {
        visit_block(parser, strings_are_urls, references);
        Ok(())
    });
}

fn take_reference(parser: &mut Parser<'_>, strings_are_urls: bool) -> Option<Reference> {
    parser.skip_whitespace();
    let start = parser.position().byte_index();
    let line = parser.current_source_location().line as usize + 1;
    let address =
        parser.try_parse(if strings_are_urls { Parser::expect_url_or_string } else { Parser::expect_url }).ok()?;
    Some(Reference {
        address: address.trim().to_owned(),
        range: start..parser.position().byte_index(),
        line,
        import_rule: None,
    })
}

fn skip_rule(parser: &mut Parser<'_>) {
    while parser.next().is_ok_and(|token| *token != Token::Semicolon) {}
}
