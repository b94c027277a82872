//! The playground.

use super::bundle::Bundle;

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle { stem: "playground", scripts: &[], styles: &[] };

/// Its path within the site.
pub(super) const PATH: &str = "playground/";

/// The whole document.
pub(super) fn render(context: &super::chrome::Context) -> Result<String, super::Problem> {
    let body = maud::html! { (super::chrome::bar(context)) main id="text" { h1 { "Playground" } (super::dropped::render(context)) } };
    Ok(super::chrome::document(
        context,
        &super::chrome::About::text(context, "Playground", "A cluster of your own."),
        &body,
    ))
}
