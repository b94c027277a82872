//! What has a lab fill the screen. A page fetches it in projector mode, or when a lab goes to full screen.

use maud::{Markup, html};

use super::bundle::Bundle;
use super::context::Context;

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle {
    stem: "projector",
    scripts: &[
        ("projector.js", include_str!("../../page/projector/projector.js")),
        ("filling.js", include_str!("../../page/projector/filling.js")),
        ("fit.js", include_str!("../../page/projector/fit.js")),
        ("tools.js", include_str!("../../page/projector/tools.js")),
    ],
    styles: &[
        ("projector/lesson.css", "projector"),
        ("projector/filling.css", "projector"),
        ("projector/drawings.css", "projector"),
    ],
};

/// Where a page with labs finds it.
pub(super) fn head(context: &Context) -> Markup {
    html! { meta name="projector-js" content=(BUNDLE.at(context, "projector.js")); }
}
