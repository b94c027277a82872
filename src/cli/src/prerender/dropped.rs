//! What reads the files that are dropped on the playground.

use super::bundle::Bundle;

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle { stem: "dropped", scripts: &[], styles: &[] };

/// What the playground holds for them, after its lab.
pub(super) fn render(_: &super::chrome::Context) -> maud::Markup {
    maud::html! {}
}
