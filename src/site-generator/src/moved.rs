//! The page that is left at an address where a lesson stood once: it leads on, with a script or without.

use course::Moved;
use maud::{DOCTYPE, html};

use super::address::{Links, SiteUrl};
use super::chrome;
use super::shell::Shell;

/// The whole document. The script takes along what stands after the `#`; without it, the browser goes to the page's top.
pub(super) fn render(moved: &Moved, shell: &Shell, url: &SiteUrl) -> String {
    let links = Links::from_page(&moved.from);
    let to = links.to(&moved.to);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { "This page has moved" }
                link rel="canonical" href=(url.of(&moved.to));
                meta http-equiv="refresh" content={ "0; url=" (to) };
                script src=(links.to(&shell.theme_js)) {}
                link rel="stylesheet" href=(links.to(&shell.style_css));
            }
            body {
                main.page { div.lost { h1 { "This page has moved" } p.deck { a href=(to) { "Go to where it is now" } } } }
            }
        }
    };
    chrome::with_edition(&page.into_string(), url)
}
