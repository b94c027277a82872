//! The repairs: their list, and a page for each. `app::components::repair` fills a page's `data-place`s.

use course::repair::Repair;
use labs::attack::to_text;
use maud::{Markup, html};
use registry::scripts::limits;

use super::attack::{BUNDLE, editor_address};
use super::chrome::{self, About, named};
use super::context::Context;
use super::paths;

const DECK: &str = "Each is a short script with a bug. Fix it, and the simulator attacks it with crashes and lost messages. \
    Only what clients see decides, so any right solution passes.";

/// The handlers, and what they can call.
const API: [(&str, &str); 12] = [
    ("fn on_start()", "Runs at first boot, and after every crash."),
    ("fn on_request(req)", "Runs for each request from a client. `req.op` says what it asks."),
    ("fn on_message(from, msg)", "Runs for each message from a node. `from` is that node's number."),
    ("fn on_timer(name)", "Runs when a timer fires."),
    (
        "this.disk",
        "A map that survives crashes. It is saved after each handler, all at once, before any message or reply leaves.",
    ),
    ("this.anything", "Any other field is in memory, and is lost in a crash. Crashes happen between handlers."),
    ("reply(req, value)", "Answers a request, now or from a later handler. In place of `req`, its id will do."),
    ("send(to, msg)", "Sends any value to a node. It may be lost, delayed or duplicated."),
    ("set_timer(name, ms)", "Fires once, and replaces a timer of the same name. A crash cancels it."),
    ("me(), nodes()", "This node's number, and an array of all numbers."),
    ("random(n)", "A number from 0 up to, but not including, `n`."),
    ("print(value)", "Shows a value in the step's sentence."),
];

/// As much of the language as the repairs need.
const LANGUAGE: [(&str, &str); 11] = [
    ("let n = 1;", "A variable. Values are integers, strings, booleans, arrays and maps."),
    ("const N = 2;", "A constant. Outside the functions, it is visible in all of them."),
    (
        "()",
        "Nothing. A field that isn't set reads as `()`, and `a ?? b` is `b` if `a` is. It is neither less nor greater than any number.",
    ),
    ("#{ id: 7 }", "A map. Its keys are strings: `map.id`, `map[key]`, `map[key] = value`."),
    ("key in map", "Whether a map has a key, or an array an item. The opposite is `!in`."),
    ("map.remove(key)", "Also `map.keys()`, `map.values()`, `map.len()` and `map.is_empty()`."),
    ("[1, 2]", "An array: `list[0]`, `list.push(item)`, `list.len()`."),
    ("for item in list { }", "Also `for n in 0..3`, `while`, `if` and `else`, `switch` and `return`."),
    ("a == b && !c", "Also `!=`, `<`, `>=`, `||`, `+=`, and `+` to join strings."),
    ("this.helper(x)", "Calls your own `fn helper(x)`. Without `this.` before it, it can't see `this`."),
    ("let copy = this.map;", "Assignment copies. To change the original, write `this.map[key] = value`."),
];

fn address(context: &Context, repair: &Repair) -> String {
    context.links.to(&format!("{}{}/", paths::REPAIRS, repair.id))
}

fn styles(context: &Context) -> Markup {
    html! { @for file in ["repair.css", "sequence.css"] { link rel="stylesheet" href=(BUNDLE.at(context, file)); } }
}

fn storage_note(context: &Context) -> Markup {
    html! {
        "Your scripts are stored only in this browser, and Safari erases them after seven days of use without a visit. To keep them, "
        a href=(context.links.to("contents/#progress-title")) { "save your progress as a file" } "."
    }
}

/// The home page's list of the repairs. Nothing if the course has none.
pub(super) fn home_section(context: &Context) -> Markup {
    html! {
        @if !context.course.repairs.is_empty() {
            section.home-section id="repairs" aria-labelledby="repairs-title" {
                h2 id="repairs-title" { "Repair a broken protocol" }
                p.section-deck { (DECK) }
                ol.listing.home-repairs {
                    @for (number, repair) in (1..).zip(&context.course.repairs) {
                        li { a.listed href=(address(context, repair)) { b { (number) } " " span { (repair.title) } } }
                    }
                }
            }
        }
    }
}

/// The page that lists them.
pub(super) fn list(context: &Context) -> String {
    let body = html! {
        (styles(context))
        a.skip href="#text" { "Skip to the repairs" }
        (chrome::bar(context))
        main.page.whole id="text" {
            header { h1 { "Repairs" } p.deck { (DECK) } }
            ol.repair-list {
                @for repair in &context.course.repairs {
                    li {
                        a href=(address(context, repair)) data-repair-id=(repair.id) {
                            strong { (repair.title) } span.solved { (chrome::icon("ok")) "Solved" }
                        }
                        p { (named(&repair.task)) }
                    }
                }
            }
            p.see-also {
                "There is nothing to install, and the language takes five minutes. " (storage_note(context))
            }
        }
        (chrome::foot(context))
    };
    chrome::document(context, &About::text(context, "Repairs", DECK), &body)
}

/// The page of the course's nth repair.
pub(super) fn render(context: &Context, nth: usize) -> String {
    let repairs = &context.course.repairs;
    let repair = &repairs[nth];
    let about = About {
        parts: ["repair", "repair_worker", "scripts"].into(),
        class: Some("repair-page"),
        ..About::text(context, &repair.title, &repair.task)
    };
    let body = html! {
        (styles(context))
        @if !context.shell.app_js.is_empty() { script type="module" src=(BUNDLE.at(context, "repair.js")) {} }
        @if let Some(editor) = editor_address(context) { script type="module" src=(editor) {} }
        a.skip href="#text" { "Skip to the repair" }
        (bar(context, repair))
        main.repair id="text" data-repair=(to_text(&repair.exercise)) {
            header.repair-head { h1 { (repair.title) } p { (named(&repair.task)) } }
            (script(repair))
            section.repair-attack data-place="attack" aria-label="The attack" {
                p.needs-script { "Loading the simulator…" }
                noscript { "Running a script needs JavaScript. Or run " code { "cutset attack " (repair.id) " FILE" } "." }
            }
            div data-place="tabs" {}
            div data-place="run" {}
            section.repair-story aria-label="The result" {
                div data-place="story" {}
                div.repair-debrief {
                    @if !repair.debrief.is_empty() { p { (named(&repair.debrief)) } }
                    @match repairs.get(nth + 1) {
                        Some(next) => a.btn.is-main href=(address(context, next)) { "Next: " (next.title) },
                        None => a.btn href=(context.links.to(paths::REPAIRS)) { "All repairs" },
                    }
                }
            }
            (hints(repair))
            (reference(context, repair))
        }
        (chrome::foot(context))
    };
    chrome::document(context, &about, &body)
}

fn bar(context: &Context, here: &Repair) -> Markup {
    html! {
        header.bar {
            (chrome::wordmark(context))
            nav.repair-nav aria-label="Repairs" {
                a href=(context.links.to(paths::REPAIRS)) { "Repairs" }
                @for (number, repair) in (1..).zip(&context.course.repairs) {
                    a href=(address(context, repair)) title=(repair.title) data-repair-id=(repair.id) aria-current=[(repair.id == here.id).then_some("page")] {
                        (number) span.vh { ": " (repair.title) } span.vh.solved { ", solved" }
                    }
                }
            }
            div.bar-tools { a.btn.opt href=(context.links.to("contents/")) { "Contents" } (chrome::tools(context.shell)) }
        }
    }
}

fn script(repair: &Repair) -> Markup {
    html! {
        section.repair-script aria-label="The script" {
            div.repair-editor translate="no" {
                textarea data-source data-saved-as=(repair.id) aria-label="The script" spellcheck="false" autocapitalize="off" autocorrect="off" autocomplete="off" wrap="off" {
                    // A parser drops one line break after the tag.
                    "\n" (repair.exercise.script)
                }
            }
            textarea hidden data-earlier data-saved-as={ (repair.id) "/earlier" } autocomplete="off" {}
            p.repair-error hidden data-unsaved role="alert" { "This browser isn’t saving your script: its storage is full or switched off. Copy it before you leave." }
            div data-place="tools" {}
        }
    }
}

fn hints(repair: &Repair) -> Markup {
    html! {
        section.repair-help.repair-hints aria-labelledby="hints-title" {
            h2 id="hints-title" { "Hints" }
            @for (number, hint) in (1..).zip(&repair.hints) {
                details { summary { "Hint " (number) } p { (named(hint)) } }
            }
            p.needs-script { span data-place="solution" {} " It replaces your script, which you can bring back." }
        }
    }
}

fn reference(context: &Context, repair: &Repair) -> Markup {
    let table = |rows: &[(&str, &str)]| {
        html! { dl { @for (name, meaning) in rows { dt { code { (name) } } dd { (named(meaning)) } } } }
    };
    html! {
        section.repair-help.repair-reference aria-label="Reference" tabindex="0" {
            h2 { "What clients ask" }
            ul { @for line in &repair.requests { li { (named(line)) } } }
            p { (named("A client sends one request at a time, and repeats it every second until it is answered. Each has a new `req.id`, \
                such as `\"a1\"`, made of `req.client` and a rising `req.seq`; a retry keeps it. Once the faults stop, every request needs an answer within 20 s.")) }
            h2 { "What a script can do" }
            (table(&API))
            h2 { "The language, " a href="https://rhai.rs/book/language/" rel="noreferrer" { "Rhai" } }
            (table(&LANGUAGE))
            h2 { "Limits" }
            p {
                "A script has up to " (limits::SOURCE_BYTES / 1_000) " KB. A handler takes up to " (model::words::with_commas(limits::STEPS_PER_HANDLER.into()))
                " steps, and sends up to " (limits::OUTPUTS_PER_HANDLER) " messages. A node keeps up to " (model::words::with_commas(limits::ENTRIES as u64))
                " entries, and a timer lasts up to " (limits::TIMER_MS / 1_000) " s. There are no floats, and a function such as " code { "|x| x > 1" } " can’t use the variables around it."
            }
            h2 { "Saving" }
            p { (storage_note(context)) }
        }
    }
}
