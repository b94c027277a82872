//! Scrolls the answer to a press into sight.

use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};

use super::page::{find, matches_media};

/// Matches a lab's picture: the stage, or the drawing that replaces it.
const PICTURE: &str = ".is-drawn > .drawing, .stage-stack";

/// Whether labs scroll with the text, instead of staying beside it.
fn is_one_column() -> bool {
    matches_media("(max-width: 61rem)")
}

fn scroll_to(figure: &Element, selector: &str, position: ScrollLogicalPosition) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(position);
    if let Some(part) = find(figure, selector) {
        part.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Scrolls no further than it takes to show a part of a lab, with as much of the picture as fits.
pub(crate) fn show_with_picture(figure: &Element, selector: &str) {
    scroll_to(figure, PICTURE, ScrollLogicalPosition::Nearest);
    scroll_to(figure, selector, ScrollLogicalPosition::Nearest);
}

/// Shows what an action did: the picture, the sentence and Play, or the side picker if that is open.
pub fn show_result(figure: &Element) {
    if is_one_column() {
        // The home page has its links between the sentence and Play.
        scroll_to(figure, ":scope > .play", ScrollLogicalPosition::Nearest);
        show_with_picture(figure, if find(figure, ".sides").is_some() { ".sides" } else { ".now" });
    }
}

/// Moves the picture to the top of the window, above a sheet that opens from below.
pub fn show_picture_above_sheet(figure: &Element) {
    if is_one_column() && figure.matches(".frame *, .is-docked") == Ok(false) {
        scroll_to(figure, PICTURE, ScrollLogicalPosition::Start);
    }
}
