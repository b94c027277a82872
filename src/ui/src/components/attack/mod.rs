//! What an attack on a lab and an attack on a script have in common: the worker, the tiles, and the shrinking.

mod shrinking;
mod tiles;
mod worker;

use leptos::prelude::*;

pub(super) use self::shrinking::{MarkIcon, ShrinkRows};
pub(super) use self::tiles::Tiles;
pub(super) use self::worker::AttackWorker;

/// Renders text in which backticks hold code.
pub(super) fn inline_code_view(text: &str) -> AnyView {
    let piece = |(nth, piece): (usize, &str)| {
        let piece = piece.to_owned();
        if nth % 2 == 1 { view! { <code>{piece}</code> }.into_any() } else { piece.replace('\'', "’").into_any() }
    };
    text.split('`').enumerate().map(piece).collect_view().into_any()
}
