//! What stands in the table of the third module.

use wasm_bindgen::JsCast;

use super::{Details, heads};
use crate::lab::snapshot::closer;
use crate::live::buttons;
use crate::live::more::Complete;
use crate::live::parts::keep_drawn;
use crate::panels::{HANDLERS, PARTS, logs, share, sheets};
use crate::stage::handle::LabHandle;

static DETAILS: Details =
    Details { complete, handlers: HANDLERS, look: closer, frame: heads::follow, file: share::file_of };

/// The table. This is where the page's code is parted: the function and what only it reaches are the third module.
#[cfg_attr(split, wasm_split_helpers::wasm_split(details))]
pub(super) fn tables() -> &'static Details {
    &DETAILS
}

fn complete(handle: &LabHandle, all: &mut Complete) {
    let (figure, state) = (&handle.figure, &handle.state);
    sheets::unpack(handle);
    all.effects.extend(keep_drawn(figure, state, PARTS));
    if let Some(closer) = figure.query_selector(".closer").ok().flatten().and_then(|el| el.dyn_into().ok()) {
        all.effects.extend(buttons::keep(&closer, state));
    }
    all.listeners.extend(logs::listen(handle));
}
