//! What the pages of a room fetch: the presenter's, the projector's, and those of the people in it.

use std::path::Path;

use maud::{Markup, html};

use super::bundle::Bundle;
use super::chrome::Context;
use super::{Problem, files};

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle {
    stem: "room",
    scripts: &[("presenter.js", include_str!("../../../page/presenter.js"))],
    styles: &[("presenter.css", "page")],
};

/// Writes what pages ask about a room. On any host but `cutset serve`, it says that there is none.
pub(super) fn write_none(out: &Path) -> Result<(), Problem> {
    files::write(&out.join("room"), b"{}")
}

/// What a page says of it in its head.
pub(super) fn head(context: &Context) -> Markup {
    html! { meta name="presenter-js" content=(BUNDLE.at(context, "presenter.js")); }
}
