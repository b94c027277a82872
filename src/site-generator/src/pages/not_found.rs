//! The 404 page.

use maud::html;

use crate::components::context::Context;
use crate::components::document::{self, PageMeta};
use crate::components::navigation;
use crate::paths;
use crate::urls::Links;
use crate::util::files::TextFile;

pub(super) fn render(site: &Context) -> TextFile {
    // Servers show this page at any URL, so relative links would break.
    let context = &Context { links: Links::root_relative(site.url), ..site.for_page(paths::NOT_FOUND) };
    let page_meta =
        PageMeta { is_indexed: false, ..PageMeta::new(context, "Not found", "This address leads nowhere.") };
    let body = html! {
        header.bar {
            (navigation::wordmark(context))
            span {}
            div.bar-tools { (navigation::tool_buttons(context.assets)) }
        }
        main.page {
            div.lost {
                h1 { "No answer from this address" }
                p.deck {
                    "A page that was never here and a page that is gone look the same from the outside. \
                    The contents list every page that exists."
                }
                a.btn.is-main href=(context.links.to(paths::CONTENTS)) { "Contents" }
            }
        }
        (navigation::footer(context))
    };
    TextFile { path: paths::NOT_FOUND.to_owned(), content: document::render(context, &page_meta, &body) }
}
