//! Reads a drawn diagram: whether it shows all of its labels, and where it starts.

use course::LostLabel;
use roxmltree::{Document, Node};

use super::labels::{self, Label};
use super::{Kind, escapes};

/// Returns the labels of the protected source of which a word or a sign isn't in the picture's text.
pub(super) fn lost_labels(source: &str, kind: Kind, picture: &Document<'_>) -> Vec<LostLabel> {
    let is_shown = |node: &Node<'_, '_>| node.is_text() && node.ancestors().any(|parent| parent.has_tag_name("text"));
    let lines: Vec<_> = picture.descendants().filter(is_shown).filter_map(|node| node.text()).collect();
    // Wrapping can hyphenate a word.
    let readings = [lines.concat(), lines.iter().map(|line| line.strip_suffix('-').unwrap_or(line)).collect()];
    let is_lost = |label: &Label<'_>| {
        let text = escapes::to_plain_text(label.text);
        let ignored = syntax_in(&text, kind) + "\u{200b}";
        let signs =
            |text: &str| text.replace(r"\n", "").replace(|c: char| c.is_whitespace() || ignored.contains(c), "");
        !readings.iter().any(|shown| signs(shown).contains(&signs(&text)))
    };
    let to_lost = |Label { text, line }| {
        let words: Vec<_> = text.split_whitespace().collect();
        LostLabel { line, text: words.join(" ").chars().map(escapes::from_stand_in).collect() }
    };
    labels::find(source, kind).into_iter().filter(is_lost).map(to_lost).collect()
}

/// Returns the characters that may be syntax in this label, and so don't have to be drawn.
fn syntax_in(text: &str, kind: Kind) -> String {
    let has_markdown = match kind {
        Kind::Flowchart => text.starts_with('`'),
        Kind::State | Kind::Class | Kind::Entities => true,
        _ => false,
    };
    let mut syntax: String = "*_`".chars().filter(|&mark| has_markdown && text.matches(mark).count() > 1).collect();
    if text.contains(r"\\") || text.contains("\\\"") {
        syntax.push('\\');
    }
    if kind == Kind::Class {
        // `List~T~` is drawn as `List<T>`, `<<enum>>` in guillemets, and `f() T$` as an underlined `f() : T`.
        syntax += if text.contains('~') || text.contains("<<") { "~<>«»" } else { "" };
        syntax += if text.contains(')') { ":$*" } else { "" };
        syntax.extend(text.chars().next_back().filter(|last| "$*".contains(*last) && text.len() > 1));
    }
    syntax
}

/// Returns the middle of the first node at the top, in percent of the picture's width.
pub(super) fn top_node_percent(picture: &Document<'_>) -> Option<u8> {
    let is_node =
        |node: &Node<'_, '_>| node.attribute("class").is_some_and(|all| all.split(' ').any(|one| one == "node"));
    let (_, x) = picture
        .descendants()
        .filter(is_node)
        .map(position)
        .min_by(|a, b| a.0.total_cmp(&b.0).then(a.1.total_cmp(&b.1)))?;
    let [left, _, width, _] = numbers(picture.root_element().attribute("viewBox")?)[..] else { return None };
    Some(((x - left) / width * 100.0).round().clamp(0.0, 100.0) as u8)
}

/// Returns an element's distance from the top and from the left.
fn position(element: Node<'_, '_>) -> (f64, f64) {
    let shifts = element.ancestors().filter_map(|node| node.attribute("transform")?.strip_prefix("translate("));
    shifts.fold((0.0, 0.0), |(y, x), shift| match numbers(shift)[..] {
        [right, down] => (y + down, x + right),
        _ => (y, x),
    })
}

fn numbers(list: &str) -> Vec<f64> {
    list.split([' ', ',', ')']).filter_map(|number| number.parse().ok()).collect()
}
