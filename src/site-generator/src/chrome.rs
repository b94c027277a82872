//! What all pages share: the document's head, the bar, the foot, icons, and small pieces of text.

use super::context::Context;
use std::collections::BTreeSet;

use maud::{DOCTYPE, Markup, PreEscaped, html};

use super::address::SiteUrl;
use super::shell::Shell;
use super::{files, paths};

/// What pages may load, as browsers are told by the page itself. `frame-ancestors` works in headers only.
pub(super) const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; \
    img-src 'self' data:; font-src 'self'; connect-src 'self'; worker-src 'self'; manifest-src 'self'; \
    base-uri 'none'; form-action 'none'";

/// Fonts that the first screen needs.
pub(super) const PRELOADED: [&str; 3] = ["fonts/serif-display.woff2", "fonts/serif-text.woff2", "fonts/sans.woff2"];

/// The icons that pages use, as symbols on a grid of 16.
const ICONS: &str = concat!(
    r#"<symbol id="i-theme" viewBox="0 0 16 16"><circle cx="8" cy="8" r="6"/>"#,
    r#"<path d="M8 2a6 6 0 0 1 0 12z" fill="currentColor" stroke="none"/></symbol>"#,
    r#"<symbol id="i-size" viewBox="0 0 16 16"><path d="M.8 13 5 2.5 9.2 13M2.2 9.5h5.6M10.2 13l2.5-6 2.5 6M11.1 11h3.2"/></symbol>"#,
    r#"<symbol id="i-search" viewBox="0 0 16 16"><circle cx="6.7" cy="6.7" r="4.7"/><path d="m10.2 10.2 4.6 4.6"/></symbol>"#,
);

/// What a page says of itself.
pub(super) struct About<'a> {
    pub(super) title: String,
    pub(super) description: &'a str,
    /// Whether it belongs in search results.
    pub(super) indexed: bool,
    /// Whether it has labs.
    pub(super) live: bool,
    /// The parts of the app that its plates need: those that run its labs' protocols, and the one for histories.
    pub(super) parts: BTreeSet<&'a str>,
    /// A class of its body.
    pub(super) class: Option<&'static str>,
    /// The lesson that it is.
    pub(super) lesson: Option<&'a str>,
}

impl<'a> About<'a> {
    /// Of a page that is text only.
    pub(super) fn text(context: &Context, name: &str, description: &'a str) -> Self {
        Self {
            title: format!("{name} · {}", context.course.title),
            description,
            indexed: true,
            live: false,
            parts: BTreeSet::new(),
            class: None,
            lesson: None,
        }
    }
}

/// A whole document.
pub(super) fn document(context: &Context, about: &About, body: &Markup) -> String {
    let Context { links, url, shell, .. } = context;
    let address = url.of(&context.path);
    let picture = about.lesson.and_then(|lesson| shell.pictures.get(lesson));
    let image = url.of(picture.map_or("social.png", |picture| &picture.file));
    let has_code = about.live || !about.parts.is_empty();
    let markup = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                title { (about.title) }
                // It stands before the script that may need it at once.
                @if !shell.search_js.is_empty() { meta name="search" content=(links.to(&shell.search_js)); }
                // Chromium looks no further than a script before that has come, if a page has a policy of its own.
                link rel="preload" href=(links.to(&shell.style_css)) as="style";
                @if about.lesson.is_none() { link rel="preload" href=(links.to(&shell.pages_css)) as="style"; }
                @if has_code { script type="module" data-boot src=(links.to(&shell.boot_js)) {} }
                script src=(links.to(&shell.page_js)) defer {}
                script src=(links.to(&shell.theme_js)) {}
                // After it: on a slow line they would hold up the styles, and with them the text.
                @for font in PRELOADED {
                    link rel="preload" href=(links.to(font)) as="font" type="font/woff2" crossorigin;
                }
                link rel="stylesheet" href=(links.to(&shell.style_css));
                @if about.lesson.is_none() { link rel="stylesheet" href=(links.to(&shell.pages_css)); }
                link rel="stylesheet" href=(links.to(&shell.print_css)) media="print";
                meta name="description" content=(about.description);
                meta name="theme-color" media="(prefers-color-scheme: light)" content="#F6F4EF";
                meta name="theme-color" media="(prefers-color-scheme: dark)" content="#0E141B";
                meta name="color-scheme" content="light dark";
                @if about.indexed {
                    link rel="canonical" href=(address);
                    meta property="og:url" content=(address);
                } @else {
                    meta name="robots" content="noindex";
                }
                @if context.path == "404.html" { meta name="base" content=(url.base()); }
                meta property="og:type" content=(if about.lesson.is_some() { "article" } else { "website" });
                meta property="og:site_name" content=(context.course.title);
                meta property="og:title" content=(about.title);
                meta property="og:description" content=(about.description);
                meta property="og:image" content=(image);
                meta property="og:image:width" content="1200";
                meta property="og:image:height" content="630";
                meta property="og:image:alt" content=(picture.map_or("Five machines in a ring, cut in two by one line.", |picture| &picture.alt));
                meta name="twitter:card" content="summary_large_image";
                meta name="twitter:title" content=(about.title);
                meta name="twitter:description" content=(about.description);
                meta name="twitter:image" content=(image);
                link rel="icon" href=(links.to("favicon.svg")) type="image/svg+xml";
                link rel="icon" href=(links.to("icons/icon-32.png")) sizes="32x32" type="image/png";
                link rel="apple-touch-icon" href=(links.to("icons/icon-180.png"));
                link rel="manifest" href=(links.to("manifest.webmanifest"));
                @if has_code {
                    (code(context, &about.parts))
                    meta name="site-root" content=(links.to("")) data-edition=(paths::EDITION);
                }
                @if about.live { (super::projector::head(context)) }
                (super::room::head(context))
                script type="module" src=(links.to(&shell.offline_js)) {}
                @if let Some(script) = &shell.building_js { script type="module" src=(links.to(script)) {} }
            }
            body class=[about.class] data-lesson=[about.lesson] {
                (PreEscaped(format!("<svg width=\"0\" height=\"0\" class=\"vh\" aria-hidden=\"true\">{ICONS}{}</svg>", viz::draw_sprite().into_string())))
                @if about.live { (viz::render_shared_templates()) }
                (body)
            }
        }
    };
    with_edition(&markup.into_string(), url)
}

/// Where `boot.js` finds the app, and those of its parts that a page needs. Nothing while the app is not built yet.
pub(super) fn code(context: &Context, parts: &BTreeSet<&str>) -> Markup {
    let Context { links, shell, .. } = context;
    let needs = |part: &str| {
        matches!(part, "controls" | "details" | "menus" | "remote" | "attack_worker")
            || part.starts_with("tab_")
            || parts.contains(part.trim_end_matches("_queries"))
    };
    html! {
        @if !shell.app_js.is_empty() {
            meta name="app-js" content=(links.to(&shell.app_js));
            meta name="app-wasm" content=(links.to(&shell.app_wasm));
            meta name="attack-worker" content=(super::attack::BUNDLE.at(context, "worker.js"));
            @for (part, modules) in shell.parts.iter().filter(|(part, _)| needs(part)) {
                meta name={ "app-" (part) } content=(modules.iter().map(|module| links.to(module)).collect::<Vec<_>>().join(" "));
            }
        }
    }
}

/// A page that says which edition of its text it is. By this it knows whether a newer version has another text for it, and
/// the worker knows it again whatever a proxy adds to it. Where the site is published does not matter.
pub(super) fn with_edition(html: &str, url: &SiteUrl) -> String {
    let edition = files::digest(html.replace(&url.of(""), "").as_bytes());
    html.replacen("</head>", &format!("<meta name=\"edition\" content=\"{edition}\"></head>"), 1)
}

/// An icon by its name.
pub(super) fn icon(name: &str) -> Markup {
    html! { svg.icon aria-hidden="true" { use href=(format!("#i-{name}")) {} } }
}

/// The course's name as a link to its home page. Ours is drawn with a cut.
pub(super) fn wordmark(context: &Context) -> Markup {
    let (home, title) = (context.links.to(""), &context.course.title);
    html! {
        @if context.is_cutset() {
            a.wordmark href=(home) aria-label="Cutset, home" {
                span aria-hidden="true" { "Cut" } span.cut-b aria-hidden="true" { "set" }
            }
        } @else {
            a.wordmark.is-own href=(home) title=(title) { span { (title) } span.vh { ", home" } }
        }
    }
}

/// What every page's bar ends with: the search, the size of the text, the colour of the paper.
pub(super) fn tools(shell: &Shell) -> Markup {
    html! {
        @if !shell.search_js.is_empty() {
            button.btn.is-icon.needs-script type="button" data-search aria-label="Search" title="Search (/)" { (icon("search")) }
        }
        button.btn.is-icon.needs-script type="button" data-size-toggle aria-label="Text size: normal" { (icon("size")) }
        button.btn.is-icon.needs-script type="button" data-theme-toggle aria-label="Theme: follow the system" { (icon("theme")) }
    }
}

/// The head of a page that is no lesson.
pub(super) fn bar(context: &Context) -> Markup {
    html! {
        header.bar {
            (wordmark(context))
            span {}
            div.bar-tools {
                a.btn.opt href=(context.links.to("contents/")) { "Contents" }
                (tools(context.shell))
            }
        }
    }
}

/// The foot of every page.
pub(super) fn foot(context: &Context) -> Markup {
    let links = &context.links;
    html! {
        footer.foot {
            a href=(links.to("contents/")) { "Contents" }
            a href=(links.to("playground/")) { "Playground" }
            @if !context.course.repairs.is_empty() { a href=(links.to(paths::REPAIRS)) { "Repairs" } }
            a href=(links.to("glossary/")) { "Glossary" }
            a href=(links.to(paths::WHOLE_COURSE)) { "To print" }
            a href=(links.to(if context.course.workshops.is_some() { paths::WORKSHOPS } else { "#workshops" })) { "For workshops" }
            @if context.is_cutset() {
                span { "Text: CC BY 4.0. Code: MIT." }
            } @else {
                span { "Made with Cutset. Its lessons: CC BY 4.0. Its code: MIT." }
            }
            span { "Set in Source Serif 4 and IBM Plex." }
            span { "Progress is kept in this browser only." }
        }
    }
}

/// A number in Roman numerals, as parts are numbered.
pub(super) fn roman(number: usize) -> String {
    let mut rest = number;
    let mut out = String::new();
    for (value, numeral) in [(10, "X"), (9, "IX"), (5, "V"), (4, "IV"), (1, "I")] {
        while rest >= value {
            out.push_str(numeral);
            rest -= value;
        }
    }
    out
}

/// A small number as a word, for the beginning of a sentence or the flow of one.
pub(super) fn count(number: usize) -> String {
    const WORDS: &str = "no one two three four five six seven eight nine ten eleven twelve thirteen fourteen \
        fifteen sixteen seventeen eighteen nineteen twenty twenty-one twenty-two twenty-three \
        twenty-four twenty-five twenty-six twenty-seven twenty-eight";
    WORDS.split(' ').nth(number).map_or_else(|| number.to_string(), str::to_owned)
}

/// "1 plate", "3 plates".
pub(super) fn plural(number: usize, one: &str) -> String {
    format!("{number} {one}{}", if number == 1 { "" } else { "s" })
}

/// A word with a capital first letter.
pub(super) fn capital(word: &str) -> String {
    let mut chars = word.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().chain(chars).collect())
}

/// "40 min", "3 h", "4 h 06 min".
pub(super) fn duration(minutes: u32) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => format!("{minutes} min"),
        (hours, 0) => format!("{hours} h"),
        (hours, minutes) => format!("{hours} h {minutes:02} min"),
    }
}

/// Plain text in which `*A*` names a node, and backticks hold what stands in a program, as in the lab's own captions.
pub(super) fn named(text: &str) -> Markup {
    html! {
        @for (i, part) in text.split('`').enumerate() {
            @if i % 2 == 1 {
                code { (part) }
            } @else {
                @for (i, piece) in part.split('*').enumerate() {
                    @if i % 2 == 1 { span.nd { (subscripts(piece)) } } @else { (subscripts(piece)) }
                }
            }
        }
    }
}

/// Plain text with its subscript figures as elements: the fonts' Latin subsets do not hold them.
fn subscripts(text: &str) -> Markup {
    raw(&html! { (text) }.into_string())
}

/// A lesson's HTML as markup, with its subscript figures lowered.
pub(super) fn raw(html: &str) -> Markup {
    PreEscaped(lower_figures(html))
}

/// HTML with the subscript figures in it as `<sub>`. They stand in text only, never in attributes.
pub(super) fn lower_figures(html: &str) -> String {
    html.chars().fold(String::with_capacity(html.len()), |mut out, c| {
        match c {
            '₀'..='₉' => {
                let figure = char::from_digit(c as u32 - '₀' as u32, 10).expect("one of ten figures");
                out.push_str(&format!("<sub>{figure}</sub>"));
            }
            c => out.push(c),
        }
        out
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_are_numbered_in_roman() {
        let cases = [(1, "I"), (3, "III"), (4, "IV"), (5, "V"), (9, "IX"), (12, "XII")];
        for (number, numeral) in cases {
            assert_eq!(roman(number), numeral);
        }
    }

    #[test]
    fn durations_have_hours_from_sixty_minutes() {
        assert_eq!([7, 59, 60, 246].map(duration), ["7 min", "59 min", "1 h", "4 h 06 min"]);
    }

    #[test]
    fn names_are_set_apart_and_everything_else_is_escaped() {
        assert_eq!(
            named("*c₁* < *A*").into_string(),
            r#"<span class="nd">c<sub>1</sub></span> &lt; <span class="nd">A</span>"#
        );
        assert_eq!(named("write `a * b`").into_string(), "write <code>a * b</code>");
    }
}
