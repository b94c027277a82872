//! Checks that each link to an anchor or to a lab's moment has a target.

use crate::problem::{Diagnostics, Location, ProblemKind};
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
        let message = format!("there is no heading or lab `#{}` in {}", link.anchor, target.id);
        let suggestion = location.suggest(&link.anchor, target.anchors.keys());
        if link.has_own_syntax {
            location.error(message, suggestion.to_string());
        } else {
            location.advise(message, suggestion.or_hint("correct the link, or remove it").to_string());
        }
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
