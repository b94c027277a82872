//! Fits math-core's MathML into a page: without inline styles, and in pieces that a line can break between.

use std::collections::{HashMap, HashSet};
use std::sync::LazyLock;

use ammonia::Builder;

const TAGS: &str = "math menclose mfrac mi mmultiscripts mn mo mover mpadded mphantom mprescripts mroot mrow mspace \
    msqrt mstyle msub msubsup msup mtable mtd mtext mtr munder munderover b code em i s u";
const ATTRIBUTES: &str = "accent accentunder data-ink data-style depth display displaystyle form height largeop \
    linethickness lspace mathvariant maxsize minsize movablelimits notation rspace scriptlevel stretchy symmetric \
    voffset width";

/// Removes the links and ids that `\eqref` and `\label` would add to the page.
static SANITIZER: LazyLock<Builder<'static>> = LazyLock::new(|| {
    let mut builder = Builder::empty();
    builder
        .add_tags(TAGS.split(' '))
        .tag_attributes(HashMap::new())
        .generic_attributes(ATTRIBUTES.split(' ').collect::<HashSet<_>>());
    builder
});

/// math-core has no `\boxed`, so its definition marks the content with a colour that nobody uses.
pub(super) const BOXED_MACRO: &str = r"{\color[RGB]{1,2,3}#1}";
const BOXED_COLOUR: [u8; 3] = [1, 2, 3];

/// A line can end after these operators, as in TeX, and after a comma.
const BREAK_AFTER: &str =
    "= ≠ &lt; &gt; ≤ ≥ ⩽ ⩾ ≈ ≡ ∼ ≪ ≫ ≺ ≻ ≔ ≜ ∈ ∉ ⊂ ⊆ ⊃ ⊇ → ← ↔ ⇒ ⇐ ⇔ ⟶ ⟹ ⟸ ⟺ ↦ ∧ ∨ ∪ ∩ ∖ + − × ⋅ · ∗ ∣ : , ;";
/// Keeps a lone `x =` from ending a line.
const PIECE_SYMBOLS_MIN: usize = 4;

/// The security policy blocks inline styles, so `own-course.css` has rules for those that matter.
pub(super) fn sanitize(mathml: &str) -> String {
    let mut pieces = mathml.split(" style=\"");
    let mut rewritten = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        if let Some(ink) = parse_colour(piece).and_then(ink_for) {
            rewritten += &format!(" data-ink=\"{ink}\"");
        }
        rewritten += " data-style=\"";
        rewritten += piece;
    }
    SANITIZER.clean(&rewritten).to_string()
}

fn parse_colour(style: &str) -> Option<[u8; 3]> {
    let [_, colour @ ..] = u32::from_str_radix(style.strip_prefix("color:#")?.get(..6)?, 16).ok()?.to_be_bytes();
    Some(colour)
}

/// Names the closest of the colours that are legible in both themes.
fn ink_for(colour: [u8; 3]) -> Option<&'static str> {
    if colour == BOXED_COLOUR {
        return Some("boxed");
    }
    let [red, green, blue] = colour.map(f32::from);
    let (x, y) = (red - (green + blue) / 2.0, (green - blue) * 0.866);
    if x.hypot(y) < 30.0 {
        return (60.0..230.0).contains(&red).then_some("grey");
    }
    Some(match y.atan2(x).to_degrees() {
        -12.0..20.0 => "red",
        20.0..65.0 => "orange",
        65.0..165.0 => "green",
        -170.0..-100.0 => "blue",
        -100.0..-12.0 => "purple",
        _ => "teal",
    })
}

pub(super) fn count_symbols(mathml: &str) -> usize {
    mathml.split('>').filter_map(|piece| piece.split('<').next()).map(|text| text.chars().count()).sum()
}

/// Splits a sanitised inline `<math>` into several, after its outermost operators. Browsers don't wrap MathML.
pub(super) fn split(mathml: &str) -> Vec<String> {
    let content = mathml.trim_start_matches("<math>").trim_end_matches("</math>");
    let (mut pieces, mut piece, mut child) = (Vec::new(), String::new(), String::new());
    let mut depth = 0;
    for part in content.split_inclusive('>') {
        child += part;
        depth += if part.contains("</") { -1 } else { 1 };
        if depth > 0 {
            continue;
        }
        let operator = part.strip_suffix("</mo>").filter(|_| !child.contains("lspace=\"0\""));
        let can_break = operator.is_some_and(|operator| BREAK_AFTER.split(' ').any(|known| known == operator));
        if can_break && count_symbols(&piece) >= PIECE_SYMBOLS_MIN {
            // At the end of a piece, the operator would otherwise count as a postfix and lose its spaces.
            piece += &child.replacen("<mo", "<mo form=\"infix\"", usize::from(!child.contains(" form=")));
            pieces.push(core::mem::take(&mut piece));
        } else {
            piece += &child;
        }
        child.clear();
    }
    pieces.extend((!piece.is_empty()).then_some(piece));
    pieces.iter().map(|piece| format!("<math>{piece}</math>")).collect()
}
