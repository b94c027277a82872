//! The list of keyboard shortcuts, which `viz::live::input::keys` implements, and the page's switches.

use leptos::prelude::*;
use viz::dom::page::{find_in_page, shortcuts_are_disabled};

use crate::components::context::use_lab;
use crate::components::widgets::is_embedded;

const SHORTCUTS: [(&str, &str); 29] = [
    ("Space", "play or pause; on the picture, first select a node"),
    ("Left, Right", "one event back, on; on the picture, to the next node"),
    ("Shift and Left, Right", "ten events back, on"),
    ("Home, End", "to the start, to the end of what has run"),
    (", .", "one millisecond back, on"),
    ("[ ]", "slower, faster"),
    ("- +", "enlarge more, less of the run"),
    ("1 to 9", "select the first to the ninth node; after the last come the clients"),
    ("Enter, M", "the menu of what is selected"),
    ("Shift M", "the menu of the network, with all messages"),
    ("X, names, Enter", "cut these nodes off from the others; numbers work too, and a semicolon begins another side"),
    ("Shift X, name", "cut or heal the link from the selected node to that one"),
    ("H, Shift H", "heal everything; heal the last cut"),
    ("K, R", "crash, restart the selected node"),
    ("P", "pause or resume the selected node"),
    ("I", "isolate the selected node"),
    ("W, Q", "write, read through the selected or the first client"),
    ("E, Shift E", "to the next, the previous election"),
    ("C, Shift C", "to the next, the previous commit"),
    ("V, Shift V", "to the next, the previous fault"),
    ("B", "what if: begin another run here"),
    ("Shift B", "look at the next run"),
    ("Ctrl Z", "back to just before your last act"),
    ("F", "full screen"),
    ("J", "for a projector, or as before"),
    ("S", "share this moment"),
    ("A", "details and settings"),
    ("?", "this list"),
    ("Escape", "leave the tool, the menu or the details"),
];

#[component]
pub(super) fn KeyboardSheet() -> impl IntoView {
    let (is_playground, is_embedded) = (use_lab().handle().figure.has_attribute("data-opener"), is_embedded());
    let keys = SHORTCUTS.into_iter().filter(|(key, _)| !(is_embedded && *key == "J")).map(|(key, does)| {
        let does = match key {
            "Ctrl Z" if is_playground => "undo your last change".to_owned(),
            "Escape" if is_embedded => format!("{does}; then give the keys back to the page"),
            _ => does.to_owned(),
        };
        view! { <div><dt><kbd>{key}</kbd></dt><dd>{does}</dd></div> }
    });
    let is_projector = find_in_page(":root.is-projector").is_some();
    // `switches.js` hears these boxes, because they apply to the whole page.
    view! {
        <p>"Keys act while the focus is within this lab."</p>
        <dl class="key-list">{keys.collect_view()}</dl>
        <div class="switches">
            <label class="check"><input type="checkbox" data-keys checked=!shortcuts_are_disabled()/>"Letters, digits and signs act as keys"</label>
            {(!is_embedded).then(|| view! {
                <label class="check"><input type="checkbox" data-projector checked=is_projector/>"For a projector: larger, with more contrast"</label>
            })}
        </div>
    }
}
