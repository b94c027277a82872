//! What a page fetches when it is on a projector.

use super::bundle::Bundle;

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle { stem: "projector", scripts: &[], styles: &[] };

/// What a page with labs says of it in its head.
pub(super) fn head(_: &super::chrome::Context) -> maud::Markup {
    maud::html! {}
}
