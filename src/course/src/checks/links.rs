//! Checks that each link to an anchor or to a lab's moment has a target.

use crate::problem::{Diagnostics, Location, ProblemKind, suggest};
use crate::resolve::links::{AnchorKind, AnchorLink, PageLinks};

pub(crate) fn check(pages: &[PageLinks], diagnostics: &Diagnostics) {
    // A stock lesson may link to a section that the author deleted from a copy, and the author can't fix that link.
    for page in pages.iter().filter(|page| !page.file.starts_with("(stock)")) {
        for link in &page.outgoing {
            // A page that is missing here couldn't be parsed, which has been reported.
            if let Some(target) = pages.iter().find(|target| target.id == link.page) {
                check_link(link, target, diagnostics.at(&page.file, link.line));
            }
        }
    }
}

fn check_link(link: &AnchorLink, target: &PageLinks, location: Location<'_>) {
    let Some(anchor) = target.anchors.get(&link.anchor) else {
        let help = suggest(&link.anchor, target.anchors.keys().map(String::as_str));
        location.error(format!("there is no heading or lab `#{}` in {}", link.anchor, target.id), help);
        return;
    };
    let Some(at) = link.moment else { return };
    match anchor.kind {
        AnchorKind::Lab { until } if at > until => {
            location.report(ProblemKind::AfterEnd { subject: "the linked moment", at, until });
        }
        AnchorKind::Lab { .. } | AnchorKind::InvalidBlock => {}
        AnchorKind::Heading | AnchorKind::OtherBlock => {
            location.error(format!("`{}` has no moments: it is not a lab", link.anchor), "remove the time");
        }
    }
}
