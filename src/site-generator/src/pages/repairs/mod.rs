//! The list of repairs, and a page for each. `ui::components::repair` fills the elements with a `data-place`.

mod reference;

use course::repair::Repair;
use labs::attack::encode_message;
use maud::{Markup, html};

use crate::assets::bundles;
use crate::components::context::Context;
use crate::components::document::{self, PageMeta};
use crate::components::icons::icon;
use crate::components::text::inline_markup;
use crate::components::{credit, navigation};
use crate::paths;

const DECK: &str = "Each is a short script with a bug. Fix it, and the simulator attacks it with crashes and lost messages. \
    Only what clients see decides, so any right solution passes.";

fn repair_url(context: &Context, repair: &Repair) -> String {
    context.links.to(&paths::repair(&repair.id))
}

fn stylesheets(context: &Context) -> Markup {
    html! {
        @for file in ["repair.css", "sequence.css"] {
            link rel="stylesheet" href=(context.bundle_url(&bundles::ATTACK, file));
        }
    }
}

/// The home page's list of the repairs. Empty if the course has none.
pub(super) fn home_section(context: &Context) -> Markup {
    html! {
        @if !context.course.repairs.is_empty() {
            section.home-section id="repairs" aria-labelledby="repairs-title" {
                h2 id="repairs-title" { "Repair a broken protocol" }
                p.section-deck { (DECK) }
                ol.listing.home-repairs {
                    @for (number, repair) in (1..).zip(&context.course.repairs) {
                        li {
                            a.listed href=(repair_url(context, repair)) {
                                b { (number) } " " span { (context.title(&repair.title)) }
                            }
                        }
                    }
                }
            }
        }
    }
}

pub(super) fn render_list(context: &Context) -> String {
    let body = html! {
        (stylesheets(context))
        a.skip href="#text" { "Skip to the repairs" }
        (navigation::header(context))
        main.page.whole id="text" {
            header { h1 { "Repairs" } p.deck { (DECK) } }
            ol.repair-list {
                @for repair in &context.course.repairs {
                    li {
                        a href=(repair_url(context, repair)) data-repair-id=(repair.id) {
                            strong { (context.title(&repair.title)) } span.solved { (icon("ok")) "Solved" }
                        }
                        p { (context.text_of(&repair.title, inline_markup(&repair.task))) }
                    }
                }
            }
            p.see-also {
                "There is nothing to install, and the language takes five minutes. " (reference::storage_note(context))
            }
        }
        (navigation::footer(context))
    };
    document::render(context, &PageMeta::new(context, "Repairs", DECK), &body)
}

/// Renders the page of the repair at this index in the course.
pub(super) fn render(context: &Context, index: usize) -> String {
    let repairs = &context.course.repairs;
    let repair = &repairs[index];
    let page_meta = PageMeta {
        chunks: ["repair", "repair_worker", "scripts"].into(),
        body_class: Some("repair-page"),
        ..PageMeta::new(context, &repair.title, &repair.task)
    };
    let body = html! {
        (stylesheets(context))
        @if !context.assets.app_js.is_empty() {
            script type="module" src=(context.bundle_url(&bundles::ATTACK, "repair.js")) {}
        }
        @if let Some(editor) = &context.assets.editor_js { script type="module" src=(context.links.to(editor)) {} }
        a.skip href="#text" { "Skip to the repair" }
        (header(context, repair))
        main.repair id="text" data-repair=(encode_message(&repair.exercise)) {
            header.repair-head {
                h1 { (context.title(&repair.title)) }
                p { (context.text_of(&repair.title, inline_markup(&repair.task))) }
                (credit::for_text(context, "This repair is", &repair.title))
            }
            (script_editor(repair))
            section.repair-attack data-place="attack" aria-label="The attack" {
                p.needs-script { "Loading the simulator…" }
                noscript {
                    "Running a script needs JavaScript. Or run " code { "cutset attack " (repair.id) " FILE" } "."
                }
            }
            div data-place="tabs" {}
            div data-place="run" {}
            section.repair-story aria-label="The result" {
                div data-place="story" {}
                div.repair-debrief {
                    @if !repair.debrief.is_empty() { p { (inline_markup(&repair.debrief)) } }
                    @match repairs.get(index + 1) {
                        Some(next) => a.btn.is-main href=(repair_url(context, next)) { "Next: " (next.title) },
                        None => a.btn href=(context.links.to(paths::REPAIRS)) { "All repairs" },
                    }
                }
            }
            (hints(repair))
            (reference::render(context, repair))
        }
        (navigation::footer(context))
    };
    document::render(context, &page_meta, &body)
}

fn header(context: &Context, current: &Repair) -> Markup {
    html! {
        header.bar {
            (navigation::wordmark(context))
            nav.repair-nav aria-label="Repairs" {
                a href=(context.links.to(paths::REPAIRS)) { "Repairs" }
                @for (number, repair) in (1..).zip(&context.course.repairs) {
                    a href=(repair_url(context, repair)) title=(repair.title) data-repair-id=(repair.id)
                        aria-current=[(repair.id == current.id).then_some("page")] {
                        (number) span.vh { ": " (repair.title) } span.vh.solved { ", solved" }
                    }
                }
            }
            div.bar-tools {
                a.btn.opt href=(context.links.to(paths::CONTENTS)) { "Contents" }
                (navigation::tool_buttons(context.assets))
            }
        }
    }
}

fn script_editor(repair: &Repair) -> Markup {
    html! {
        section.repair-script aria-label="The script" {
            div.repair-editor translate="no" {
                textarea data-source data-saved-as=(repair.id) aria-label="The script" spellcheck="false"
                    autocapitalize="off" autocorrect="off" autocomplete="off" wrap="off" {
                    // Browsers drop the first line break in a `<textarea>`.
                    "\n" (repair.exercise.script)
                }
            }
            textarea hidden data-earlier data-saved-as={ (repair.id) "/earlier" } autocomplete="off" {}
            p.repair-error hidden data-unsaved role="alert" {
                "This browser isn’t saving your script: its storage is full or switched off. Copy it before you leave."
            }
            div data-place="tools" {}
        }
    }
}

fn hints(repair: &Repair) -> Markup {
    html! {
        section.repair-help.repair-hints aria-labelledby="hints-title" {
            h2 id="hints-title" { "Hints" }
            @for (number, hint) in (1..).zip(&repair.hints) {
                details { summary { "Hint " (number) } p { (inline_markup(hint)) } }
            }
            p.needs-script { span data-place="solution" {} " It replaces your script, which you can bring back." }
        }
    }
}
