//! The labs in the page, and the Leptos components around them. `README.md` describes the layers.
//!
//! It draws a [`model::View`] and acts through a [`registry::Run`], and never names a protocol. With the feature `csr`
//! it is the page's WASM. With `ssr` it draws the same pictures natively, for the static pages.

#![cfg_attr(
    not(feature = "csr"),
    allow(dead_code, unused_imports, reason = "prerendering uses only the drawing half of most modules")
)]

#[cfg(feature = "csr")]
mod components;
mod dom;
#[cfg(feature = "csr")]
mod entry;
mod forms;
mod lab;
#[cfg(feature = "csr")]
mod live;
mod panels;
mod playground;
mod ssr;
mod stage;
#[cfg(feature = "csr")]
mod worker;

#[cfg(feature = "csr")]
pub use {
    components::presenter::RoomClient,
    entry::*,
    live::guard::on_page_error,
    live::mount::{mount_lab, unmount_lab},
    live::opening::open_lab,
};
#[cfg(feature = "ssr")]
pub use {
    dom::icon::draw_sprite,
    panels::drawings::has_drawings,
    panels::history::{render_history_challenge, render_history_figure},
    playground::poster::{ProtocolPreset, playground_caption, render_playground_poster},
    ssr::poster::{render_poster, stage_svg_and_description},
    ssr::skeleton::{LessonMarkup, render_shared_templates},
};
