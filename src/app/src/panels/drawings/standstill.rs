//! For how long no leader could commit, since the first one did.

use maud::{Markup, html};
use model::view::AvailabilitySpan;

use crate::lab::state::LabState;
use crate::stage::words::caption;

pub(super) fn standstill(state: &LabState, words: &str) -> Markup {
    let shot = state.shot.get();
    let now = shot.view.at;
    let is_stuck = |span: &&AvailabilitySpan| span.sides.iter().all(|side| side.server_able_to_commit.is_none());
    let stuck = shot.story.availability.iter().skip_while(is_stuck).filter(|span| span.from < now && is_stuck(span));
    let stuck: u64 = stuck.map(|span| span.to.min(now).since(span.from).0).sum();
    let seconds = |micros: u64| html! { (micros / 1_000_000) "." (micros / 100_000 % 10) };
    html! {
        div.stakes.standstill {
            p { b { (caption(words)) } " " small { "while no leader could commit" } }
            strong { (seconds(stuck)) " of " (seconds(now.0)) " s" }
        }
    }
}
