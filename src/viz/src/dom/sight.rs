//! Scrolls the answer to a press into sight.

use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};

use super::page::{find, matches_media};

/// Matches a lab's picture: the stage, or the drawing that replaces it.
const PICTURE: &str = ".stage-stack";

/// A picture whose top is at least this far down the window, in px, loses too little under the bar to move the page for.
const PICTURE_TOP_MIN: f64 = 36.0;

/// Whether labs scroll with the text, instead of staying beside it.
fn is_one_column() -> bool {
    matches_media("(max-width: 61rem)")
}

fn scroll_to(figure: &Element, selector: &str) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    if let Some(part) = find(figure, selector) {
        part.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

fn bring_back_picture(figure: &Element) {
    if find(figure, PICTURE).is_some_and(|picture| picture.get_bounding_client_rect().top() < PICTURE_TOP_MIN) {
        scroll_to(figure, PICTURE);
    }
}

/// Scrolls no further than it takes to show a part of a lab, with as much of the picture as fits.
pub(crate) fn show_with_picture(figure: &Element, selector: &str) {
    bring_back_picture(figure);
    scroll_to(figure, selector);
}

/// Shows what an action did: the picture, the sentence and Play, or the side picker if that is open.
pub fn show_result(figure: &Element) {
    if is_one_column() {
        // The home page has its links between the sentence and Play.
        scroll_to(figure, ":scope > .play");
        show_with_picture(figure, if find(figure, ".sides").is_some() { ".sides" } else { ".now" });
    }
}

/// Brings back a picture that has scrolled away, so that it is above a sheet that opens from below.
pub fn show_picture_above_sheet(figure: &Element) {
    if is_one_column() {
        bring_back_picture(figure);
    }
}

/// Scrolls a part of the open sheet up to the tabs, unless it already starts in the sheet's upper half.
pub fn show_in_sheet(figure: &Element, selector: &str) {
    let [Some(panel), Some(head), Some(part)] = [".closer", ".closer-head", selector].map(|it| find(figure, it)) else {
        return;
    };
    let below_tabs = (part.get_bounding_client_rect().top() - head.get_bounding_client_rect().bottom()) as i32;
    if !(0..(panel.client_height() - head.client_height()) / 2).contains(&below_tabs) {
        panel.set_scroll_top(panel.scroll_top() + below_tabs);
    }
}
