//! A canvas with a lab's facts, and the marks that the scenes share.
//!
//! A value keeps its colour wherever it goes. Solid is committed, hollow is uncommitted, dashed is absent and hatched is
//! waiting. Red marks harm, once it has happened.

use core::cell::RefCell;
use core::ops::{Deref, DerefMut};
use std::rc::Rc;

use maud::{Html, html};
use model::View;
use model::view::BusinessImpact;
use model::words::{Name, Sentence};
use sim::{ProcessId, Time};

use super::growth::Growth;
use crate::canvas::{Anchor, Canvas, Label, Point, Rect, TextStyle, point};
use crate::facts::LabFacts;
use crate::illustration::{Illustration, OVERLAY};
use crate::layout::{Arrangement, ProcessArea, Route};
use crate::motion::{Cue, Sprite};
use crate::number::Coord;
use crate::viewport::Viewport;
use crate::words::process_names;

/// A scene while it is drawn.
pub(super) struct SceneCanvas<'a> {
    pub facts: &'a LabFacts<'a>,
    pub view: &'a View,
    /// The end of the run.
    pub end: Time,
    pub is_narrow: bool,
    pub(super) arrangement: Arrangement,
    /// The badges of crashes and pauses, which lie over all other marks.
    pub(super) badges: Vec<Html>,
    /// The marks that are left out of an animated picture.
    pub(super) sprites: Vec<(Cue, Sprite)>,
    growth: Option<Growth>,
    /// Whether something moves between events that can't be a sprite. That makes a playing lab several times as costly.
    pub(super) needs_every_frame: bool,
    names: Vec<String>,
    canvas: Canvas,
    legend_entries: Vec<(Html, String)>,
}

/// The style of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fill {
    Solid,
    Hollow,
    Dashed,
    Tinted,
}

/// The height of a cell.
pub(super) const CELL_HEIGHT: f32 = 18.0;
pub(super) const CROSS_PATH: &str = "M-4-4 4 4M4-4-4 4";
const ENVELOPE_PATH: &str = "M-7-5H7V5H-7ZM-7-5 0 1 7-5";

#[derive(Default)]
struct ImpactCache {
    /// The counts of ended requests and of log entries when `impact` was computed.
    progress: (u32, u64),
    impact: Option<Rc<BusinessImpact>>,
}

impl Deref for SceneCanvas<'_> {
    type Target = Canvas;

    fn deref(&self) -> &Canvas {
        &self.canvas
    }
}

impl DerefMut for SceneCanvas<'_> {
    fn deref_mut(&mut self) -> &mut Canvas {
        &mut self.canvas
    }
}

/// Repeats methods of [`Canvas`]. Through `DerefMut`, their arguments couldn't read the canvas.
macro_rules! forward {
    ($($method:ident($($argument:ident: $type:ty),*);)*) => {
        $(pub(super) fn $method(&mut self, $($argument: $type),*) {
            self.canvas.$method($($argument),*);
        })*
    };
}

impl<'a> SceneCanvas<'a> {
    forward! {
        add_markup(markup: Html);
        path(class: &str, d: &str);
        line(class: &str, from: Point, to: Point);
        rect(class: &str, from: Point, to: Point);
        symbol(class: &str, at: Point, d: &str);
        dot(class: &str, at: Point, radius: f32);
        reserve(bounds: Rect);
        text(style: TextStyle, anchor: Anchor, text: &str);
        fitted_text(style: TextStyle, anchor: Anchor, width: f32, wordings: &[impl AsRef<str>]);
        label(label: Label);
    }

    pub(super) fn new(facts: &'a LabFacts<'a>, frame: Viewport) -> Self {
        let snapshot = &facts.snapshot;
        let names = process_names(&snapshot.view);
        let arrangement = Arrangement { bodies: vec![ProcessArea::default(); names.len()], ..Arrangement::default() };
        Self {
            facts,
            view: &snapshot.view,
            end: snapshot.end,
            is_narrow: frame.is_narrow(),
            arrangement,
            badges: Vec::new(),
            sprites: Vec::new(),
            growth: None,
            needs_every_frame: false,
            names,
            canvas: frame.canvas(),
            legend_entries: Vec::new(),
        }
    }

    /// Makes the rectangles and horizontal lines that end at the cursor grow along a time axis. Call it before them.
    pub(super) fn grow_along(&mut self, x_at: &dyn Fn(Time) -> f32) {
        if self.facts.is_animated {
            (self.growth, self.open_ends) = Growth::ahead(self.view.at, self.facts.slowdown, x_at).unzip();
        }
    }

    pub(super) fn into_illustration(mut self) -> Illustration {
        for badge in core::mem::take(&mut self.badges) {
            self.canvas.add_markup(badge);
        }
        let open = self.growth.take().zip(self.open_ends.take());
        let growth = open.and_then(|(growth, ends)| growth.into_sprite(&ends, self.height));
        let (memory, has_time_axis) = (self.facts.anchor_memory("scene"), self.canvas.has_time_axis);
        let markup = html! { g.illustration { (self.finish(&mut memory.borrow_mut())) } }.into_string();
        Illustration {
            arrangement: self.arrangement,
            markup,
            legend_entries: self.legend_entries,
            has_time_axis,
            sprites: self.sprites,
            growth,
            needs_every_frame: self.needs_every_frame,
            overlay: &OVERLAY,
        }
    }

    /// Returns the first value on a desk, and the second on a phone.
    pub(super) const fn desktop_or_phone(&self, desk: f32, phone: f32) -> f32 {
        if self.is_narrow { phone } else { desk }
    }

    /// Returns a process's name, which for a person is the lesson's.
    pub(super) fn process_name(&self, id: ProcessId) -> String {
        self.facts.lesson_text.stake.people.name_of(id).unwrap_or(&self.names[id.index()]).to_owned()
    }

    /// Returns a process as an argument of a label.
    pub(super) fn name(&self, id: ProcessId) -> Name {
        Name::new(id, &self.names[id.index()])
    }

    /// Renders a label in the lab's words.
    pub(super) fn say(&self, label: &Sentence) -> String {
        self.facts.say(label)
    }

    /// Renders each wording of a label.
    pub(super) fn say_each(&self, wordings: &[Sentence]) -> Vec<String> {
        wordings.iter().map(|label| self.say(label)).collect()
    }

    /// Returns the lesson's business figures. They read the whole run, so playback recounts only when they can have changed.
    pub(super) fn business_impact(&self) -> Rc<BusinessImpact> {
        let ended = self.view.clients.iter().map(|it| it.acked_ops + it.failed_ops + it.timed_out_ops).sum();
        let entries = self.view.nodes.iter().map(|node| node.log.last_index + node.log.commit_index).sum();
        let cache = self.facts.memory.get_or_default::<RefCell<ImpactCache>>();
        let mut cache = cache.borrow_mut();
        if cache.progress != (ended, entries) || !self.facts.is_playback_update {
            *cache = ImpactCache { progress: (ended, entries), impact: None };
        }
        Rc::clone(cache.impact.get_or_insert_with(|| Rc::new(self.facts.business_impact())))
    }

    /// Keeps the stage from drawing single messages over this scene.
    pub(super) fn summarise_all_messages(&mut self) {
        self.arrangement.summarised = self.view.nodes.iter().map(|node| node.id).collect();
    }

    pub(super) fn cross(&mut self, at: Point) {
        self.symbol("cross", at, CROSS_PATH);
        self.reserve(Rect::around(at, 4.0, 4.0));
    }

    /// Draws an arrow whose tip is at `to`.
    pub(super) fn arrow(&mut self, hue: &str, from: Point, to: Point) {
        self.line(&["strand ", hue].concat(), from, to.lerp(from, 6.0 / from.distance(to).max(6.0)));
        self.draw_arrowhead(hue, from, to);
    }

    /// Draws the tip of an arrow that comes from the direction of `from`.
    pub(super) fn draw_arrowhead(&mut self, hue: &str, from: Point, to: Point) {
        self.add_markup(html! {
            path.solid.(hue) d="M0 0-8-3.8V3.8Z" transform={ "translate(" (Coord(to.x)) " " (Coord(to.y)) ") rotate(" (Coord(from.direction_degrees(to))) ")" } {}
        });
    }

    /// Draws a number in a disc.
    pub(super) fn draw_number_badge(&mut self, class: &'static str, at: Point, number: usize) {
        self.dot(&["solid ", class].concat(), at, 7.5);
        self.reserve(Rect::around(at, 7.5, 7.5));
        self.text(TextStyle::STRONG.class("on-solid").class(class), Anchor::middle(at), &number.to_string());
    }

    /// Draws a cell with a value, around `at`.
    pub(super) fn cell(&mut self, hue: &'static str, fill: Fill, at: Point, width: f32, text: &str) {
        let (shape, style) = match fill {
            Fill::Solid => ("solid", TextStyle::STRONG.class("on-solid")),
            Fill::Hollow => ("hollow", TextStyle::STRONG),
            Fill::Dashed => ("hollow absent", TextStyle::MUTED),
            Fill::Tinted => ("tinted", TextStyle::STRONG),
        };
        self.rect(
            &[shape, " ", hue].concat(),
            point(at.x - width / 2.0, at.y - CELL_HEIGHT / 2.0),
            point(at.x + width / 2.0, at.y + CELL_HEIGHT / 2.0),
        );
        self.reserve(Rect::around(at, width / 2.0, CELL_HEIGHT / 2.0));
        let has_number = text.bytes().any(|byte| byte.is_ascii_digit());
        let text = text.replace('-', if has_number { "−" } else { "-" });
        self.fitted_text(style.class(hue), Anchor::middle(at), width - 1.0, &[text]);
    }

    /// Draws the red outline around a cell that has done harm.
    pub(super) fn draw_harm_outline(&mut self, at: Point, width: f32) {
        let half = point(width / 2.0 + 3.0, CELL_HEIGHT / 2.0 + 3.0);
        self.rect("harm", point(at.x - half.x, at.y - half.y), point(at.x + half.x, at.y + half.y));
    }

    /// Draws a parcel.
    pub(super) fn draw_parcel(&mut self, class: &str, at: Point, scale: f32) {
        self.reserve(Rect::around(at, 10.0 * scale, 11.0 * scale));
        self.add_markup(html! {
            path.parcel.(class) d="M0-11 10-6V6L0 11-10 6V-6ZM-10-6 0-1 10-6M0-1V11M-5-8.5 5-3.5V1"
                transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ") scale(" (Coord(scale)) ")" } {}
        });
    }

    /// Draws an envelope: a state that one replica sends to another.
    pub(super) fn draw_envelope(&mut self, hue: &str, at: Point) {
        self.symbol(&["envelope ", hue].concat(), at, ENVELOPE_PATH);
    }

    pub(super) fn explain_envelope(&mut self, words: &str) {
        self.add_to_key(html! { path.envelope.t0 d=(ENVELOPE_PATH) {} }, words);
    }

    /// Routes the link between two processes.
    pub(super) fn route_link(&mut self, caller: ProcessId, callee: ProcessId, from: Point, to: Point, bend: Point) {
        if bend == Point::default() {
            self.avoid_line(from, to);
        }
        self.arrangement.routes.push(Route { caller, callees: vec![callee], from, to, bend });
    }

    /// Routes a link that leaves upright and arrives level, or the other way round, by the corner between its ends.
    pub(super) fn route_with_bend(&mut self, caller: ProcessId, callee: ProcessId, [from, corner, to]: [Point; 3]) {
        let middle = from.lerp(to, 0.5);
        self.route_link(caller, callee, from, to, point((corner.x - middle.x) / 2.0, (corner.y - middle.y) / 2.0));
    }

    /// Routes a straight link between two processes that have been placed. Returns its ends.
    pub(super) fn route_straight(&mut self, caller: ProcessId, callee: ProcessId) -> (Point, Point) {
        let (from, to) = (
            self.edge_point_facing(caller, self.process_area(callee).at),
            self.edge_point_facing(callee, self.process_area(caller).at),
        );
        self.route_link(caller, callee, from, to, Point::default());
        (from, to)
    }

    pub(super) fn process_area(&self, id: ProcessId) -> ProcessArea {
        self.arrangement.bodies[id.index()]
    }

    /// Returns the point just outside a body that faces another point.
    pub(super) fn edge_point_facing(&self, id: ProcessId, toward: Point) -> Point {
        let ProcessArea { at, half_size: half } = self.process_area(id);
        let scaled = point((toward.x - at.x) / (half.x + 3.0), (toward.y - at.y) / (half.y + 3.0));
        at.lerp(toward, 1.0 / scaled.distance(Point::default()).max(1.0))
    }

    /// Adds a mark to the key, unless it is there already.
    pub(super) fn add_to_key(&mut self, symbol: Html, words: &str) {
        if self.legend_entries.iter().all(|(_, other)| other != words) {
            self.legend_entries.push((symbol, words.to_owned()));
        }
    }

    /// Adds a kind of cell to the key.
    pub(super) fn explain_cell(&mut self, class: &str, words: &str) {
        self.add_to_key(html! { rect class=(class) x="-9" y="-7" width="18" height="14" {} }, words);
    }
}
