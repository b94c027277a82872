//! The page that a preview shows until its course has a valid version. The live reload script adds the errors to it.

use maud::{DOCTYPE, html};

use crate::assets::Assets;
use crate::urls::{Links, SiteUrl};

const TITLE: &str = "This course has errors";

pub(crate) fn render(assets: &Assets, url: &SiteUrl) -> String {
    let links = Links::root_relative(url);
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (TITLE) }
                link rel="stylesheet" href=(links.to(&assets.style_css));
                @if let Some(script) = &assets.live_reload_js { script type="module" src=(links.to(script)) {} }
            }
            body {
                main.lesson {
                    header.lesson-head { div { h1 { (TITLE) } p.deck { "It appears here once they are fixed." } } }
                }
            }
        }
    };
    page.into_string()
}
