//! The surface that every picture is drawn on. It knows where its marks are, and places labels around them.
//!
//! Words come in two kinds. *Text* belongs to a mark, such as the value in a cell, and is drawn where it is put.
//! A [`Label`] offers wordings and anchors, and gets its place once all marks are known.

mod advances;
mod anchor;
#[cfg(not(target_arch = "wasm32"))]
pub mod audit;
pub mod fingerprint;
mod geometry;
mod label;
mod name;
mod placement;
mod plot;
mod shapes;
pub mod symbols;
#[cfg(test)]
mod tests;
mod text;
mod wording;

use crate::raw_html::RawHtml;
use maud::{Html, html};

pub use self::anchor::Anchor;
use self::fingerprint::fingerprint;
pub use self::geometry::{Point, Rect, closest_on_segment, intersection_fraction, line_path, point, side_of_line};
pub use self::label::{Label, Priority};
pub(crate) use self::name::{split_letter_and_subscript, trailing_digits};
use self::placement::Obstacles;
pub use self::placement::{AnchorMemory, PlacedLabel};
pub use self::plot::{Plot, Scale};
pub(crate) use self::shapes::OpenEnds;
pub use self::text::{Metrics, TextStyle};
pub use self::wording::Wording;

/// A picture while it is drawn. Later marks lie over earlier ones, and words over all marks.
pub struct Canvas {
    pub width: f32,
    pub height: f32,
    pub metrics: Metrics,
    /// Whether it has an axis with figures for the run's time.
    pub(crate) has_time_axis: bool,
    /// Set if the marks that end at the cursor grow.
    pub(crate) open_ends: Option<OpenEnds>,
    shape_markup: String,
    text_markup: String,
    obstacles: Obstacles,
    labels: Vec<Label>,
    #[cfg(not(target_arch = "wasm32"))]
    contents: audit::Contents,
}

impl Canvas {
    pub fn new((width, height): (f32, f32), metrics: Metrics) -> Self {
        Self {
            width,
            height,
            metrics,
            has_time_axis: false,
            open_ends: None,
            shape_markup: String::new(),
            text_markup: String::new(),
            obstacles: Obstacles::default(),
            labels: Vec::new(),
            #[cfg(not(target_arch = "wasm32"))]
            contents: audit::Contents::default(),
        }
    }

    pub(crate) const fn bounds(&self) -> Rect {
        Rect { left: 0.0, top: 0.0, right: self.width, bottom: self.height }
    }

    pub(crate) fn add_markup(&mut self, markup: Html) {
        self.shape_markup.push_str(&markup.into_string());
    }

    /// Records a mark's bounds, which no label may cover.
    pub fn reserve(&mut self, bounds: Rect) {
        self.obstacles.marks.push(bounds);
    }

    /// Records the bounds of a server or a client, which must also lie within the picture and apart from the others.
    pub(crate) fn reserve_process(&mut self, bounds: Rect) {
        self.reserve(bounds);
        #[cfg(not(target_arch = "wasm32"))]
        self.contents.processes.push(bounds);
    }

    /// Reserves the first of a mark's possible places that is inside the picture and clear of all marks and text.
    pub fn reserve_first_free(&mut self, places: &[Rect]) -> Option<Rect> {
        let taken = || self.obstacles.marks.iter().chain(&self.obstacles.texts);
        let free = *places.iter().find(|it| self.bounds().contains(it) && !taken().any(|other| other.overlaps(it)))?;
        self.reserve(free);
        Some(free)
    }

    /// Returns a canvas for a drawing that lies over this one, and keeps clear of its marks and words.
    pub(crate) fn into_overlay(self, placed: &[PlacedLabel]) -> Self {
        let mut overlay = Self::new((self.width, self.height), self.metrics);
        overlay.obstacles.marks = self.obstacles.marks;
        overlay.obstacles.marks.extend(self.obstacles.texts);
        overlay.obstacles.marks.extend(placed.iter().map(|label| label.bounds));
        overlay
    }

    /// Records a line that labels cross only if they have no other place.
    pub(crate) fn avoid_line(&mut self, from: Point, to: Point) {
        self.obstacles.lines.push((from, to));
    }

    pub fn text_width(&self, style: TextStyle, text: &str) -> f32 {
        self.metrics.width(style, text)
    }

    /// Writes text that belongs to a mark.
    pub fn text(&mut self, style: TextStyle, anchor: Anchor, text: &str) {
        self.styled_text(anchor, &Wording::new(style, text));
    }

    /// The same, with several lines or styles.
    pub fn styled_text(&mut self, anchor: Anchor, wording: &Wording) {
        let markup = self.text_in_group(Point::default(), anchor, wording);
        self.text_markup.push_str(&markup.into_string());
    }

    /// Writes the first wording that fits a mark's width, or else the last one with an ellipsis.
    pub(crate) fn fitted_text(&mut self, style: TextStyle, anchor: Anchor, width: f32, wordings: &[impl AsRef<str>]) {
        self.text(style, anchor, &self.metrics.fit(style, width, wordings));
    }

    /// Returns a mark's text, for a group that is translated to `origin`. The anchor is relative to that.
    pub fn text_in_group(&mut self, origin: Point, anchor: Anchor, wording: &Wording) -> Html {
        let mut markup = String::new();
        if !wording.is_empty() {
            let bounds = anchor.bounds(wording.size(self.metrics));
            wording.write(&mut markup, self.metrics, bounds, anchor.pivot.x);
            self.obstacles.texts.push(bounds.translate(origin));
            #[cfg(not(target_arch = "wasm32"))]
            self.contents.texts.push(wording.plain_text());
        }
        Html::from_already_escaped(markup)
    }

    /// Adds a label. Returns its index in the result of [`Self::place_labels`].
    pub fn label(&mut self, mut label: Label) -> usize {
        // Without a key of its own, a label is known by its words.
        if label.key == 0 {
            label.key = label.wordings.first().map_or(0, Wording::hash_words);
        }
        while self.labels.iter().any(|other| other.key == label.key) {
            label.key = label.key.wrapping_add(1);
        }
        self.labels.push(label);
        self.labels.len() - 1
    }

    pub(crate) fn affects_labels(&self) -> bool {
        let Obstacles { marks, texts, lines } = &self.obstacles;
        marks.len() + texts.len() + lines.len() + self.labels.len() > 0
    }

    /// Takes the bounds and the labels of a part of the picture that has its own canvas. `key` identifies the part.
    pub(crate) fn include(&mut self, key: u64, part: &Self) {
        self.obstacles.extend(&part.obstacles);
        for label in &part.labels {
            self.labels.push(label.clone().key(fingerprint(&[key, label.key])));
        }
        #[cfg(not(target_arch = "wasm32"))]
        self.contents.extend(&part.contents);
    }

    /// Places the labels. Those that have no room are `None`.
    pub fn place_labels(&self, memory: &mut AnchorMemory) -> Vec<Option<PlacedLabel>> {
        let placed = placement::place(&self.labels, &self.obstacles, self.bounds(), self.metrics, memory);
        #[cfg(not(target_arch = "wasm32"))]
        audit::record(self, &placed);
        placed
    }

    /// Returns the marks and their text, without the labels.
    pub(crate) fn draw_marks(&self) -> Html {
        html! { g { (RawHtml(&self.shape_markup)) } g { (RawHtml(&self.text_markup)) } }
    }

    /// Returns the whole picture.
    pub fn finish(&self, memory: &mut AnchorMemory) -> Html {
        html! { (self.draw_marks()) g { @for label in self.place_labels(memory).iter().flatten() { (RawHtml(&label.markup)) } } }
    }
}
