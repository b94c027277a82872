//! What the pages of a room fetch: the presenter's, the projector's, and those of the people in it.

use std::path::Path;

use maud::{Markup, html};

use super::bundle::Bundle;
use super::context::Context;
use super::problem::Problem;
use super::{files, paths};

/// Its scripts and styles.
pub(super) const BUNDLE: Bundle = Bundle {
    stem: "room",
    scripts: &[
        ("following.js", include_str!("../../page/room/following.js")),
        ("guest.js", include_str!("../../page/room/guest.js")),
        ("labs.js", include_str!("../../page/room/labs.js")),
        ("lead.js", include_str!("../../page/room/lead.js")),
        ("marks.js", include_str!("../../page/room/marks.js")),
        ("overlays.js", include_str!("../../page/room/overlays.js")),
        ("passed.js", include_str!("../../page/room/passed.js")),
        ("presenter.js", include_str!("../../page/room/presenter.js")),
        ("question.js", include_str!("../../page/room/question.js")),
        ("runs.js", include_str!("../../page/room/runs.js")),
        ("screen.js", include_str!("../../page/room/screen.js")),
        ("seat.js", include_str!("../../page/room/seat.js")),
        ("state.js", include_str!("../../page/room/state.js")),
        ("wire.js", include_str!("../../page/room/wire.js")),
    ],
    styles: &[("room.css", "lab"), ("presenter.css", "lab")],
};

/// Writes what pages ask about a room. On any host but `cutset serve`, it says that there is none.
pub(super) fn write_none(out: &Path) -> Result<(), Problem> {
    files::write(&out.join("room"), b"{}")
}

/// Where a page finds the scripts. The presenter's has its own, and takes no seat.
pub(super) fn head(context: &Context) -> Markup {
    html! { @if context.path != paths::PRESENTER { meta name="room-js" content=(BUNDLE.at(context, "guest.js")); } }
}
