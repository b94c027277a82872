//! A lab's pictures, as functions from [`facts::LabFacts`] to markup. `README.md` describes them.
//!
//! It knows no signal, no DOM and no protocol, so the same code draws the posters natively and the live lab in the page.

pub mod canvas;
mod client;
pub mod facts;
pub mod figures;
pub mod fit;
pub mod illustration;
pub mod key;
pub mod layout;
pub mod message;
pub mod motion;
pub mod node;
pub mod number;
mod order;
pub mod raw_html;
pub mod scenes;
pub mod sides;
pub mod snapshot;
pub mod stage;
pub mod stakes;
pub mod stream;
pub mod stroke;
#[cfg(not(target_arch = "wasm32"))]
pub mod testing;
pub mod timeline;
mod timers;
pub mod type_map;
pub mod units;
pub mod viewport;
pub mod words;

#[cfg(test)]
mod fixture;

/// Whether this code runs in the page. A poster is drawn natively, and leaves out what only a live lab responds to.
const IS_IN_PAGE: bool = cfg!(target_arch = "wasm32");
