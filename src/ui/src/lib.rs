//! The page's WASM: the Leptos components around the labs that [`viz`] draws. `README.md` says how to add to them.

#![cfg(feature = "csr")]

mod components;
mod entry;
mod worker;

pub use components::presenter::RoomClient;
pub use entry::*;
pub use viz::live::guard::on_page_error;
pub use viz::live::mount::{mount_lab, unmount_lab};
pub use viz::live::opening::open_lab;
