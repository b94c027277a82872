//! Sharing a run: as a link, an embed code or a lesson block, or as a file. Nothing is sent to any server.

mod addresses;
mod export;

use leptos::html::{Input, Textarea};
use leptos::prelude::*;
use leptos::task::spawn_local;
use strum::VariantArray;
use viz::dom::page::{attribute, find_in_page};
use web_sys::Element;

use self::addresses::{SharedRun, use_public_origin};
use crate::components::context::use_lab;
use crate::components::saving;
use crate::components::widgets::{aria_bool, is_embedded};

#[derive(Clone, Copy, PartialEq, Eq, VariantArray)]
enum Format {
    Link,
    Embed,
    LessonBlock,
}

impl Format {
    /// Returns its button's label, its field's label, and its introduction.
    const fn labels_and_introduction(self) -> [&'static str; 3] {
        match self {
            Self::Link => [
                "Link",
                "Link",
                "Everything is in the link: the settings, what was done, and the moment. Nothing is stored on a server.",
            ],
            Self::Embed => [
                "Embed",
                "Embed code",
                "A live lab for a blog, mdBook or reveal.js. It opens this run at this moment, and stores nothing.",
            ],
            Self::LessonBlock => [
                "Lesson block",
                "Lesson block",
                "Paste this into a lesson’s Markdown, and give it its own id, title and caption.",
            ],
        }
    }
}

/// The values of a frame's `?theme=`, with their labels.
const THEMES: [(&str, &str); 3] = [("", "Automatic"), ("light", "Light"), ("dark", "Dark")];

#[component]
pub(super) fn ShareSheet() -> impl IntoView {
    if is_embedded() {
        // `embed/frame.js` adds the current run to links with `data-back`.
        let lesson = find_in_page("a[data-back]");
        let copied = |name| lesson.as_ref().map(|link| attribute(link, name));
        view! { <a class="btn" data-back href=copied("href") target=copied("target") rel=copied("rel")>"Open this run in the course to share it"</a> }.into_any()
    } else {
        view! { <ShareForm/> }.into_any()
    }
}

#[component]
fn ShareForm() -> impl IntoView {
    let (lab, origin) = (use_lab(), use_public_origin());
    let (format, theme, status) = (RwSignal::new(Format::Link), RwSignal::new(""), RwSignal::new(String::new()));
    let run = Memo::new(move |_| {
        let (origin, theme) = (origin.get(), theme.get());
        lab.with(|_| SharedRun::new(&lab.handle(), &origin, theme))
    });
    let text = move || match format.get() {
        Format::Link => run.get().link,
        Format::Embed => run.get().embed_code,
        // Without the file's opening comments, which are about the file.
        Format::LessonBlock => format!(
            "```lab\n{}```\n",
            run.get().scenario_toml.split_inclusive('\n').skip_while(|line| line.starts_with('#')).collect::<String>()
        ),
    };
    let (link_field, text_field) = (NodeRef::<Input>::new(), NodeRef::<Textarea>::new());
    let copy = move |what: &'static str, text: String| {
        let field = if format.get() == Format::Link {
            link_field.get().map(Element::from)
        } else {
            text_field.get().map(Element::from)
        };
        let (copied, opens) = (saving::copy_to_clipboard(text, field), format!("It opens at {} ms.", run.get().at_ms));
        spawn_local(async move {
            let refused = format!(
                "This browser does not let the page copy. The {} is selected: copy it from there.",
                what.to_ascii_lowercase()
            );
            status.try_set(format!("{} {opens}", if copied.await { format!("{what} copied.") } else { refused }));
        });
    };
    let save_file = move |_| {
        status.set(saving::download(
            &format!("{}.toml", run.get().lab_id),
            "application/toml",
            &run.get().scenario_toml,
        ));
    };
    let save_picture = move |_| {
        let SharedRun { lab_id, at_ms, link, .. } = run.get();
        if let Some(svg) = export::stage_as_svg(&lab.handle(), &link) {
            status.set(saving::download(&format!("{lab_id}-{at_ms}ms.svg"), "image/svg+xml", &svg));
        }
    };
    let note = move || match format.get() {
        Format::Link => run.get().link_note,
        Format::Embed => run.get().embed_note,
        Format::LessonBlock => String::new(),
    };
    let formats = Format::VARIANTS
        .iter()
        .map(|&each| toggle_button(format, each, each.labels_and_introduction()[0], status))
        .collect_view();
    let themes = THEMES.into_iter().map(|(each, label)| toggle_button(theme, each, label, status)).collect_view();
    let is_not = move |wanted| move || format.get() != wanted;
    view! {
        <div class="share-more">
            <span class="group" role="group" aria-label="Share as" data-choice="form">{formats}</span>
            <span class="group" role="group" aria-label="Colours" data-choice="theme" hidden=is_not(Format::Embed)>
                <span class="group-label" aria-hidden="true">"Colours"</span>{themes}
            </span>
        </div>
        <p>{move || format.get().labels_and_introduction()[2]}</p>
        <div class="share-link">
            <div data-part="share" hidden=is_not(Format::Link)>
                <input class="share-url" type="text" readonly aria-label="Link to this moment" value=move || run.get().link node_ref=link_field/>
                <p class="share-says">{move || run.get().description}</p>
                <p class="share-printed">"This moment: "{move || run.get().link}</p>
            </div>
            <textarea class="share-text" readonly rows="7" spellcheck="false" translate="no" aria-label=move || format.get().labels_and_introduction()[1]
                hidden=move || format.get() == Format::Link prop:value=text node_ref=text_field></textarea>
            <button class="btn is-main" type="button" data-share="copy" on:click=move |_| copy(format.get().labels_and_introduction()[1], text())>"Copy"</button>
            <button class="btn" type="button" data-share="address" hidden=is_not(Format::Embed)
                on:click=move |_| copy("Address", run.get().embed_url)>"Copy the address alone"</button>
        </div>
        <p class="share-says" data-share-note>{note}</p>
        // Under Copy, because on a phone the end of the sheet is out of sight.
        <p class="share-says" role="status" data-share-said>{status}</p>
        <div class="share-more">
            {move || run.get().playground_url.map(|address| view! { <a class="btn" href=address>"Open it in the playground"</a> })}
            <button class="btn" type="button" data-share="file" on:click=save_file>"Save the run as a scenario file"</button>
            <button class="btn" type="button" data-share="figure" on:click=save_picture>"Save the picture as SVG"</button>
            <button class="btn" type="button" data-share="print" on:click=move |_| _ = window().print()>"Print"</button>
        </div>
    }
}

/// A toggle button that sets a signal to a value, and clears the status of the last export.
fn toggle_button<T: Copy + PartialEq + Send + Sync + 'static>(
    chosen: RwSignal<T>,
    value: T,
    label: &'static str,
    status: RwSignal<String>,
) -> AnyView {
    let choose = move |_| {
        chosen.set(value);
        status.set(String::new());
    };
    view! { <button class="btn" type="button" aria-pressed=move || aria_bool(chosen.get() == value) on:click=choose>{label}</button> }.into_any()
}
