//! Warns about fenced blocks that the site generator leaves out of the home page and the workshops page.

use crate::parse::document::Body;
use crate::parse::fenced::{BlockKind, FencedBlock};
use crate::resolve::links::PageId;

pub(crate) fn check_home(body: &Body<'_>) {
    let mut previous_lab = None;
    for block in body.fenced_blocks() {
        match block.kind {
            BlockKind::History | BlockKind::Predict | BlockKind::Real => {}
            BlockKind::Recall | BlockKind::Notes | BlockKind::Worksheet => warn(block, &PageId::Home),
            BlockKind::Lab => {
                if let Some(fence) = previous_lab.replace(block.toml.at_opening_fence()) {
                    fence.advise("the home page shows only its last lab", "move this one to a lesson");
                }
            }
        }
    }
}

pub(crate) fn check_workshops(body: &Body<'_>) {
    for block in body.fenced_blocks() {
        match block.kind {
            BlockKind::Real => {}
            BlockKind::Lab
            | BlockKind::History
            | BlockKind::Predict
            | BlockKind::Recall
            | BlockKind::Notes
            | BlockKind::Worksheet => warn(block, &PageId::Workshops),
        }
    }
}

fn warn(block: &FencedBlock<'_>, page: &PageId) {
    let message = format!("{page} doesn't show `{}` blocks", block.kind);
    block.toml.at_opening_fence().advise(message, "move this one to a lesson");
}
