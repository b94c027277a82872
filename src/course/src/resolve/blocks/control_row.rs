//! A lab's `row`: controls that are part of its figure. Each item is one control, with optional text around it.

use pulldown_cmark::{Event, Tag};
use toml::Spanned;

use crate::parse::control::is_control;
use crate::parse::markdown::{Token, single_paragraph, take_content, tokenize};
use crate::resolve::controls::{self, Control};
use crate::resolve::links::Linker;
use crate::resolve::plain_text::reject_values;
use crate::resolve::prose::render_tokens;
use crate::snippet::Snippet;
use crate::types::LabBlock;

const CONTROLS_MAX: usize = 3;

pub(super) fn render(
    items: &[Spanned<String>],
    toml: Snippet<'_>,
    block: &LabBlock,
    linker: &mut Linker<'_>,
) -> String {
    if let Some(extra) = items.get(CONTROLS_MAX) {
        let message = format!("a lab's row can have at most {CONTROLS_MAX} controls");
        toml.at(extra).error(message, "keep those that matter most");
    }
    items.iter().filter_map(|item| render_item(toml.field(item), block, linker)).collect()
}

fn render_item(markdown: Snippet<'_>, block: &LabBlock, linker: &mut Linker<'_>) -> Option<String> {
    let paragraph = tokenize(markdown);
    let tokens = single_paragraph(&paragraph, markdown.location)?;
    let control_starts: Vec<usize> = (0..tokens.len()).filter(|&index| starts_control(&tokens[index])).collect();
    let [start] = control_starts[..] else {
        let help = "write one link to `set:`, `do:` or `play:`, with words before it if you like";
        return markdown.location.fail(format!("there are {} controls here, not one", control_starts.len()), help);
    };

    let before = render_tokens(&tokens[..start], linker);
    let mut rest = &tokens[start + 1..];
    let label = render_tokens(take_content(&mut rest), linker);
    let after = render_tokens(rest, linker);
    let mut control = Control::from_link(&tokens[start], label)?;

    // The text around the control is its name for screen readers.
    let name = strip_tags(&format!("{before}{after}")).trim().replace('"', "&quot;");
    reject_values(&name, markdown.location);
    let mut attributes = String::new();
    if !name.is_empty() {
        attributes = format!(r#" role="group" aria-label="{name}""#);
        control.slider_name = Some(name);
    }

    let control = controls::render_for_lab(&control, block)?;
    let before = if before.is_empty() { before } else { format!("<span>{before}</span>") };
    Some(format!(r#"<div class="row-control"{attributes}>{before}{control}{after}</div>"#))
}

fn starts_control(token: &Token<'_>) -> bool {
    matches!(&token.event, Event::Start(Tag::Link { dest_url, .. }) if is_control(dest_url))
}

fn strip_tags(html: &str) -> String {
    html.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_tag, text)| text)).collect()
}
