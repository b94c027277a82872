//! Reads each example of the GitHub Flavored Markdown specification as a lesson.
//!
//! The examples are those that pulldown-cmark's package ships, which lacks the two sections on bare URLs and disallowed
//! tags. To run the specification itself, set `GFM_SPEC` to the path of `test/spec.txt` in github/cmark-gfm.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

use html_tokenizer::Token;

use crate::github_markdown::try_read;

struct Example {
    markdown: String,
    html: String,
}

#[test]
fn each_example_reads_as_specified_or_gets_a_warning() {
    let examples = env::var("GFM_SPEC").map_or_else(|_| examples_in_package(), |path| examples_in_spec(&path));
    let mut same_count = 0;
    let mut failures = Vec::new();
    for Example { markdown, html } in &examples {
        // The title keeps the example from being taken for front matter or for a title.
        let read = try_read(&format!("# Title\n\n{markdown}")).unwrap_or_else(|errors| panic!("{markdown}{errors}"));
        let is_explained = read.warnings.iter().any(|warning| warning.contains("HTML is shown as text"))
            || (html.contains("<img") && !read.warnings.is_empty());
        let missing_links = &external_links(html) - &external_links(&read.html);
        if !missing_links.is_empty() {
            failures.push(format!("{markdown:?}\n  lacks links to {missing_links:?}"));
        } else if outline(&read.html) == outline(html) {
            same_count += 1;
        } else if !is_explained {
            failures.push(format!("{markdown:?}\n  expected {}\n  found    {}", outline(html), outline(&read.html)));
        }
    }
    println!("{same_count} of {} examples have the specified text and structure", examples.len());
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(same_count > 580, "only {same_count} examples match");
}

/// Reduces HTML to its text and structure, as a browser would parse it. It leaves out the differences that are intended:
/// curled quotes, the levels of headings, wrappers, and links, most of which lead to missing files.
fn outline(html: &str) -> String {
    const KEPT_TAGS: &str = "blockquote br code del em hr li ol pre strong table td th tr ul";
    let html = ammonia::clean(html);
    let mut outline = String::new();
    for token in html_tokenizer::tokens(&html) {
        let (slash, name) = match &token {
            Token::StartTag(tag) => ("", String::from_utf8_lossy(&tag.name)),
            Token::EndTag(tag) => ("/", String::from_utf8_lossy(&tag.name)),
            Token::String(text) => {
                outline.extend(String::from_utf8_lossy(text).split_whitespace());
                continue;
            }
            _ => continue,
        };
        if KEPT_TAGS.split(' ').any(|kept| kept == name) {
            outline += &format!("<{slash}{name}>");
        }
    }
    outline.replace(['‘', '’'], "'").replace(['“', '”'], "\"")
}

fn external_links(html: &str) -> BTreeSet<String> {
    let addresses = html.split("<a href=\"").skip(1).filter_map(|rest| rest.split('"').next());
    addresses
        .filter(|address| ["http", "ftp", "mailto"].iter().any(|scheme| address.starts_with(scheme)))
        .map(|address| percent_encoding::percent_decode_str(address).decode_utf8_lossy().into_owned())
        .collect()
}

fn examples_in_spec(path: &str) -> Vec<Example> {
    let spec = fs::read_to_string(path).expect("the specification is readable").replace('→', "\t");
    let fence = "`".repeat(32);
    let examples = spec.split(&fence).filter_map(|block| {
        let (_extension, example) = block.strip_prefix(" example")?.split_once('\n')?;
        let (markdown, html) = example.split_once("\n.\n")?;
        Some(Example { markdown: format!("{markdown}\n"), html: html.to_owned() })
    });
    // CommonMark 0.31, which the parser follows, changed these two examples of comments.
    let examples = examples.filter(|example| !example.html.starts_with("<p>foo &lt;!--"));
    // We don't link an address whose top-level domain has one letter.
    examples.filter(|example| !example.markdown.contains("@a.b\n")).collect()
}

fn examples_in_package() -> Vec<Example> {
    let arguments = ["metadata", "--locked", "--format-version=1", "--filter-platform=host-tuple"];
    let output = Command::new(env!("CARGO")).args(arguments).output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let metadata = String::from_utf8_lossy(&output.stdout);
    let manifest = metadata.split('"').find(|text| text.contains("pulldown-cmark-0") && text.ends_with("Cargo.toml"));
    let suite = Path::new(manifest.expect("pulldown-cmark is a dependency")).with_file_name("tests/suite");

    let mut examples = Vec::new();
    for file in ["spec.rs", "gfm_strikethrough.rs", "gfm_table.rs", "gfm_tasklist.rs"] {
        let code = fs::read_to_string(suite.join(file)).expect("the package includes its tests");
        let strings: Vec<_> = code.split("r##\"").filter_map(|rest| Some(rest.split_once("\"##;")?.0)).collect();
        examples.extend(strings.chunks(2).map(|pair| Example { markdown: pair[0].into(), html: pair[1].into() }));
    }
    examples
}
