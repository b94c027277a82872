//! The page that redirects from an old path to the current one.

use maud::{DOCTYPE, html};

use crate::components::context::Context;
use crate::components::document;
use crate::util::files::TextFile;

/// Renders the redirect. `theme.js` preserves the URL's fragment; without JavaScript, only the fragment is lost.
pub(super) fn render(site: &Context, old_path: &str, new_path: &str) -> TextFile {
    let Context { assets, url, links, .. } = site.for_page(old_path);
    let target = links.to(new_path);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { "This page has moved" }
                @if let Some(new_url) = url.join(new_path) { link rel="canonical" href=(new_url); }
                meta http-equiv="refresh" content={ "0; url=" (target) };
                script src=(links.to(&assets.theme_js)) {}
                link rel="stylesheet" href=(links.to(&assets.style_css));
            }
            body {
                main.page {
                    div.lost { h1 { "This page has moved" } p.deck { a href=(target) { "Go to where it is now" } } }
                }
            }
        }
    };
    TextFile::page(old_path, document::with_content_digest(&page.into_string(), url))
}
