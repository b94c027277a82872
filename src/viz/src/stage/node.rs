//! Draws servers and clients: ring, name, epoch, timer, heartbeat ticks and log cells.

use core::f32::consts::TAU;
use core::fmt::Write as _;
use std::sync::LazyLock;

use lesson::lab::People;
use maud::{Markup, html};
use model::view::{ClientView, LogCell, MachineView, NodeView, Role, RoleDetail, Status, TimerView, Verdict, View};
use model::words::epoch_ring_label;
use sim::world::WORK;
use sim::{ProcessId, Span, Time};

use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::canvas::{Point, point};
use crate::dom::number::{Coord, sin_cos};
use crate::lab::viewport::Viewport;
use crate::stage::layout::{LabelSide, RING_RADIUS, Scene, TIMER_RADIUS};
use crate::stage::name;
use crate::stage::words::{self, split_letter_and_subscript};

/// Returns an epoch's colour class. Six colours repeat, and epoch 0 has none.
#[must_use]
pub fn epoch_class(epoch: u64) -> &'static str {
    const EPOCH_CLASSES: [&str; 6] = ["t1", "t2", "t3", "t4", "t5", "t6"];
    match epoch {
        0 => "t0",
        n => EPOCH_CLASSES[((n - 1) % 6) as usize],
    }
}

/// Returns a role's class, which sets the ring's stroke.
#[must_use]
pub(crate) const fn role_class(status: Status, stance: Role) -> &'static str {
    match (status, stance) {
        (Status::Down, _) => "is-crashed",
        (_, Role::Follower | Role::Standalone) => "is-follower",
        (_, Role::Candidate) => "is-candidate",
        (_, Role::Leader) => "is-leader",
    }
}

/// Returns a role's protocol-neutral name, for `data-role`.
pub(super) const fn role_attribute(node: &NodeView) -> &'static str {
    match (node.status, node.role) {
        (Status::Down, _) => "down",
        (_, Role::Follower | Role::Standalone) => "follower",
        (_, Role::Candidate) => "candidate",
        (_, Role::Leader) => "leader",
    }
}

/// A server's UI state.
#[derive(Clone, Copy, Debug, Default)]
pub struct NodeFlags {
    pub(crate) selected: bool,
    /// Whether it is the stage's tab stop.
    pub(crate) tab_stop: bool,
    /// Whether the reader has put it on a side in the side picker.
    pub(crate) on_side: bool,
}

/// Hashes the appearance of a server's ring. Its timers' progress and its accessible name are left out, because they
/// are updated in place.
#[must_use]
pub(crate) fn fingerprint_of(view: &NodeView, scene: &Scene, shown: NodeFlags) -> u64 {
    let flags =
        [view.election_timer.is_some(), view.heartbeat_timer.is_some(), shown.selected, shown.tab_stop, shown.on_side];
    let flags = flags.iter().fold(u64::from(view.machine.is_faulty()), |all, flag| all << 1 | u64::from(*flag));
    fingerprint(&[
        flags,
        view.status as u64,
        view.role as u64,
        view.epoch,
        hash_point(scene.position(view.id)),
        hash_text(&view.name),
        hash_text(&view.latest_timestamp),
    ])
}

/// Draws a server as a button. The stage has one tab stop, and the arrow keys move between servers. A scene may supply
/// its own `ring`.
#[must_use]
pub(crate) fn draw_server(
    view: &NodeView,
    scene: &Scene,
    all: &View,
    shown: NodeFlags,
    ring: Option<Markup>,
) -> Markup {
    let (now, epoch_word) = (all.at, all.epoch_word);
    let up = view.status.is_up_or_paused();
    let term = if up { epoch_class(view.epoch) } else { "t0" };
    let at = scene.position(view.id);
    html! {
        g.node.(role_class(view.status, view.role)).(term).is-selected[shown.selected].is-on-side[shown.on_side].is-paused[view.status == Status::Paused]
            data-node=(view.name) data-role=(role_attribute(view)) data-term=(view.epoch) data-process=(view.id.0)
            role="button" tabindex=(if shown.tab_stop { "0" } else { "-1" })
            aria-label=(words::node_accessible_name(view, epoch_word)) aria-pressed=(if shown.selected { "true" } else { "false" })
            transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } {
            circle.node-ground r=(Coord(scene.link_end_radius())) {}
            @if let Some(ring) = ring { (ring) } @else if scene.is_crowd() { (draw_compact_ring(view, scene, now)) } @else { (draw_detailed_ring(view, scene, all)) }
            @if shown.on_side { path.side-mark d=(format!("M-{r} {y}H{r}", r = Coord(scene.ring_radius * 0.4), y = Coord(scene.ring_radius * 0.75))) {} }
            @if shown.selected { path.select d=(selection_brackets_path(scene.link_end_radius() + 5.0, 9.0)) {} }
        }
    }
}

/// Returns the path of four corner brackets around the origin.
pub(crate) fn selection_brackets_path(r: f32, arm: f32) -> String {
    let (r, s) = (Coord(r), Coord(r - arm));
    format!("M-{r}-{s}V-{r}H-{s}M{s}-{r}H{r}V-{s}M{r} {s}V{r}H{s}M-{s} {r}H-{r}V{s}")
}

/// The length of the longest timestamp that fits in a ring.
const STAMP_MAX: usize = 8;

/// Draws a ring with its name, epoch and timers.
fn draw_detailed_ring(view: &NodeView, scene: &Scene, all: &View) -> Markup {
    let (now, epoch_word) = (all.at, all.epoch_word);
    let shown = name::abbreviate(&view.name, name::max_letters_in_ring(scene.ring_radius), &all.nodes);
    let up = view.status.is_up_or_paused();
    let (gone, left) = view.heartbeat_timer.filter(|_| up).map(|t| heartbeat_tick_paths(t, now)).unwrap_or_default();
    let timer = view.election_timer.filter(|_| up && view.heartbeat_timer.is_none());
    // These paths assume a full-size ring.
    let is_compact = scene.ring_radius < RING_RADIUS;
    let shrunk = is_compact.then_some("scale(.74)");
    html! {
        @if let Some(timer) = timer {
            circle.timer-track r=(Coord(scene.timer_radius())) {}
            path.timer d=(timer_arc_path(timer, now, scene.timer_radius())) {}
            path.timer-start transform=[shrunk] d=(timer_start_path(timer)) {}
        }
        @if view.heartbeat_timer.is_some() && up {
            path.beat.is-gone transform=[shrunk] d=(gone) {}
            path.beat.is-left transform=[shrunk] d=(left) {}
        }
        circle.focus-ring r=(Coord(scene.link_end_radius() + 7.0)) {}
        circle.ring r=(Coord(scene.ring_radius)) {}
        @if view.status == Status::Paused { path.bars transform=[shrunk] d="M-12-30.7V30.7M12-30.7V30.7" {} }
        @if let Some(name) = name::draw_condensed_name(&shown, scene.ring_radius, if is_compact { 6.6 } else { 8.0 }, 0.0) { (name) } @else {
            text.pt.is-long[shown.len() > 2].is-compact[is_compact] y=(if is_compact { "0" } else { "2" }) { (shown) }
        }
        " "
        text.pt-term y=(if is_compact { "14" } else { "18" }) {
            @if !up { "down" } @else if epoch_word.is_empty() { @if view.latest_timestamp.len() <= STAMP_MAX { (view.latest_timestamp) } } @else if view.keeps_log || view.epoch > 0 { (epoch_ring_label(epoch_word, view.epoch)) }
        }
        @if !up { path.fault-x transform=[shrunk] d="M-27-27l11 11M27-27l-11 11M-27 27l9-9M27 27l-9-9" {} }
    }
}

/// Draws a small ring for a crowd.
fn draw_compact_ring(view: &NodeView, scene: &Scene, now: Time) -> Markup {
    let up = view.status.is_up_or_paused();
    let r = scene.ring_radius;
    let timer = view.election_timer.filter(|_| up && view.heartbeat_timer.is_none());
    // The name is as large as fits, and hidden if it would be too small to read.
    let size = (r * 1.05).min(r * 3.1 / view.name.len() as f32).min(21.0);
    let (a, b) = (Coord(r * 0.62), Coord(r * 0.36));
    html! {
        @if let Some(timer) = timer { path.timer d=(timer_arc_path(timer, now, scene.timer_radius())) {} }
        circle.focus-ring r=(Coord(r + 8.0)) {}
        circle.ring r=(Coord(r)) {}
        @if view.status == Status::Paused { path.bars d=(format!("M-{b}-{h}V{h}M{b}-{h}V{h}", h = Coord(r * 0.93))) {} }
        @if size >= 12.0 { g font-size=(Coord(size)) { text.pt.is-fit y=(Coord(size * 0.33)) { (view.name) } } }
        @if view.machine.is_faulty() { circle.odd cx=(Coord(r * 0.75)) cy=(Coord(-r * 0.75)) r="2.2" {} }
        @if !up { path.fault-x d=(format!("M-{a}-{a} {a} {a}M{a}-{a}-{a} {a}")) {} }
    }
}

/// Describes a machine's faults briefly: `20 ms a step`, `disk lies`.
pub(crate) fn describe_faults(view: &NodeView) -> String {
    let MachineView {
        slowdown_factor: slowdown,
        fsync_lies,
        clock_drift_ppm,
        clock_offset_us,
        unsynced_writes: _,
        queued_inputs: _,
    } = view.machine;
    let mut out = String::new();
    let mut add = |text: &str| {
        if !out.is_empty() {
            out.push_str(", ");
        }
        out.push_str(text);
    };
    if slowdown > 0 {
        add(&format!("{} ms a step", u64::from(slowdown) * WORK.0 / 1_000));
    }
    if fsync_lies {
        add("disk lies");
    }
    if clock_drift_ppm != 0 {
        let (whole, rest) = (clock_drift_ppm.unsigned_abs() / 10_000, clock_drift_ppm.unsigned_abs() / 1_000 % 10);
        let percent = if rest == 0 { whole.to_string() } else { format!("{whole}.{rest}") };
        add(&format!("clock {percent} % {}", if clock_drift_ppm > 0 { "fast" } else { "slow" }));
    }
    if clock_offset_us != 0 {
        let by = clock_offset_us.unsigned_abs() / 1_000;
        add(&format!("clock {by} ms {}", if clock_offset_us > 0 { "ahead" } else { "behind" }));
    }
    out
}

fn sin_cos_of_turn(part: f32) -> (f32, f32) {
    sin_cos(part * TAU)
}

/// Returns the arc for a timer's remaining time, clockwise from 12 o'clock.
#[must_use]
pub(crate) fn timer_arc_path(timer: TimerView, now: Time, radius: f32) -> String {
    let left = timer_fraction_left(timer, now);
    let (sin, cos) = sin_cos_of_turn(left);
    let long = u8::from(left > 0.5);
    format!("M0-{r}A{r} {r} 0 {long} 1 {} {}", Coord(radius * sin), Coord(-radius * cos), r = Coord(radius))
}

/// Returns the dash array for a timer's remaining time, on a bar of length 100.
pub(crate) fn timer_dash_array(timer: TimerView, now: Time) -> String {
    format!("{} 100", Coord(timer_fraction_left(timer, now) * 100.0))
}

/// Returns a timer's remaining time as a fraction of the full ring.
pub(crate) fn timer_fraction_left(timer: TimerView, now: Time) -> f32 {
    (timer.fires_at.since(now).0 as f32 / timer.max_duration.0.max(1) as f32).clamp(0.0, 0.998)
}

/// Returns the tick that marks where the current countdown started.
pub(crate) fn timer_start_path(timer: TimerView) -> String {
    let (sin, cos) =
        sin_cos_of_turn((timer.fires_at.since(timer.set_at).0 as f32 / timer.max_duration.0.max(1) as f32).min(1.0));
    let (a, b) = (TIMER_RADIUS - 3.0, TIMER_RADIUS + 4.0);
    format!("M{} {}L{} {}", Coord(a * sin), Coord(-a * cos), Coord(b * sin), Coord(-b * cos))
}

/// Returns the paths of a leader's heartbeat ticks: elapsed, then remaining.
#[must_use]
pub(crate) fn heartbeat_tick_paths(timer: TimerView, now: Time) -> (&'static str, &'static str) {
    let from =
        HEARTBEAT_TICKS_PATH.bytes().enumerate().filter(|(_, byte)| *byte == b'M').nth(elapsed_tick_count(timer, now));
    HEARTBEAT_TICKS_PATH.split_at(from.map_or(HEARTBEAT_TICKS_PATH.len(), |(at, _)| at))
}

/// The path of all ticks, clockwise from 12 o'clock.
static HEARTBEAT_TICKS_PATH: LazyLock<String> = LazyLock::new(|| {
    let mut path = String::new();
    for i in 0..TICK_COUNT {
        let (sin, cos) = sin_cos_of_turn(i as f32 / TICK_COUNT as f32);
        let (a, b) = (TIMER_RADIUS, TIMER_RADIUS + 4.0);
        let _ = write!(path, "M{} {}L{} {}", Coord(a * sin), Coord(-a * cos), Coord(b * sin), Coord(-b * cos));
    }
    path
});

const TICK_COUNT: usize = 20;

pub(crate) fn elapsed_tick_count(timer: TimerView, now: Time) -> usize {
    let full = timer.fires_at.since(timer.set_at).0.max(1) as f32;
    (now.since(timer.set_at).0 as f32 / full * TICK_COUNT as f32) as usize
}

/// Hashes the label and the log cells beside a node.
#[must_use]
pub(crate) fn log_fingerprint(view: &NodeView, scene: &Scene, cells: usize) -> u64 {
    let hidden = view.log.cells.len().saturating_sub(cells);
    let cells = view.log.cells[hidden..].iter();
    let cells = cells.fold(hidden as u64, |all, c| fingerprint(&[all, c.index, c.epoch, u64::from(c.committed)]));
    let said = hash_text(&status_text(view, scene));
    fingerprint(&[
        cells,
        view.log.commit_index,
        said,
        hash_point(scene.position(view.id)),
        scene.label_sides[view.id.index()] as u64,
    ])
}

/// Returns the label beside a node: its role and any faults.
fn status_text(view: &NodeView, scene: &Scene) -> String {
    let role = match view.status {
        // The caption wins, because the ring shows the rest.
        _ if !view.caption.is_empty() => &view.caption,
        Status::Up if !scene.is_crowd() && name::is_too_long_for_ring(&view.name, scene.ring_radius) => &view.name,
        Status::Up if view.role_detail == Some(RoleDetail::Generic) => "",
        Status::Up => view.role_name,
        Status::Paused => "Paused",
        Status::Down => "Crashed",
    };
    if !view.machine.is_faulty() {
        return role.to_owned();
    }
    // A phone omits the role, which the ring also shows.
    if scene.viewport.is_narrow() { describe_faults(view) } else { format!("{role}, {}", describe_faults(view)) }
}

/// Returns the positions of a node's log and label, and the label's `text-anchor`.
fn log_and_label_placement(at: Point, side: LabelSide, cells: usize, scene: &Scene) -> (Point, Point, &'static str) {
    let (frame, ground) = (scene.viewport, scene.link_end_radius());
    let (limit, height) = frame.size();
    let width = (cells as f32 * (cell_size(frame) + 2.0) - 2.0).max(0.0);
    let left = at.x - width / 2.0;
    let from_left = |x: f32, y: f32| {
        let x = x.min(limit - width);
        (point(x, y), point(x, y - 7.0), "start")
    };
    match side {
        LabelSide::Above if cells > 0 => (point(left, at.y - 88.0), point(at.x, at.y - 95.0), "middle"),
        LabelSide::Above => (at, point(at.x, at.y - ground - 8.0), "middle"),
        LabelSide::Below => (point(left, at.y + 71.0), point(at.x, at.y + ground + 16.0), "middle"),
        // The lower node's label moves down, clear of the rightmost node's log.
        LabelSide::Right => from_left(at.x + ground + 11.0, at.y + if at.y > height / 2.0 + 30.0 { 7.0 } else { -3.0 }),
        LabelSide::BelowRight if cells == 0 => (at, point(at.x, at.y + ground + 16.0), "middle"),
        LabelSide::BelowRight => from_left(at.x - 10.0, at.y + 71.0),
    }
}

const fn cell_size(frame: Viewport) -> f32 {
    if frame.is_narrow() { 16.0 } else { 17.0 }
}

/// Draws a node's label and the last `cells` cells of its log.
#[must_use]
pub(crate) fn draw_label_and_log(view: &NodeView, scene: &Scene, cells: usize) -> Markup {
    let size = cell_size(scene.viewport);
    let hidden = view.log.cells.len().saturating_sub(cells);
    let cells = &view.log.cells[hidden..];
    let (log, words, anchor) =
        log_and_label_placement(scene.position(view.id), scene.label_sides[view.id.index()], cells.len(), scene);
    let bar = commit_bar_path(cells, view.log.commit_index, size);
    html! {
        g.strip {
            g transform={ "translate(" (Coord(log.x)) " " (Coord(log.y)) ")" } {
            @if !cells.is_empty() && (hidden > 0 || cells.first().is_some_and(|c| c.index > 1)) { path.more d="M-13 8.5h2m2 0h2m2 0h2" {} }
            @for (i, c) in cells.iter().enumerate() { (draw_log_cell(c, i as f32 * (size + 2.0), size)) }
            @if !bar.is_empty() { path.commit-bar d=(bar) {} }
            }
            text.role x=(Coord(words.x)) y=(Coord(words.y)) text-anchor=(anchor) { (status_text(view, scene)) }
        }
    }
}

fn draw_log_cell(cell: &LogCell, x: f32, size: f32) -> Markup {
    let known = if cell.committed { "is-known" } else { "is-held" };
    html! {
        g.cell.(known).(epoch_class(cell.epoch)) {
            rect x=(Coord(x)) y="0" width=(Coord(size)) height=(Coord(size)) {}
            text x=(Coord(x + size / 2.0)) y="12.4" { (cell.epoch) }
        }
        text.idx x=(Coord(x + size / 2.0)) y="28" {
            // Only every other long index fits. A dot replaces the rest, so only text changes.
            @if cell.index < 100 || cell.index.is_multiple_of(2) { (cell.index) } @else { "·" }
        }
    }
}

/// Returns the bar after the last cell that the node knows is committed.
fn commit_bar_path(cells: &[LogCell], settled: u64, size: f32) -> String {
    let known = cells.iter().filter(|c| c.index <= settled).count();
    if known == 0 {
        return String::new();
    }
    let x = known as f32 * (size + 2.0) - 1.0;
    format!("M{} -4V20", Coord(x))
}

/// Returns a client's accessible name.
pub(super) fn client_aria_label(view: &ClientView) -> String {
    let waits = view.pending_op.as_ref().map_or_else(String::new, |(op, _)| [", waits for ", op].concat());
    ["Client ", &view.name, &waits].concat()
}

/// Draws a client as a square, with the scene's `note`, or else with its pending operation if that fits.
#[must_use]
pub(crate) fn draw_client_square(
    view: &ClientView,
    scene: &Scene,
    now: Time,
    selected: bool,
    note: Option<Markup>,
) -> Markup {
    let (at, half) = (scene.position(view.id), scene.client_half_size);
    let (width, _) = scene.viewport.size();
    let (x, anchor) = if at.x < width / 2.0 { (at.x - 17.0, "start") } else { (at.x + 17.0, "end") };
    let small = scene.viewport.is_narrow();
    let room = half > 12.0 && !small && scene.has_room_above(view.id);
    let is_long = name::is_too_long_for_square(&view.name);
    let short_name = if is_long { name::shorten(&view.name, 2) } else { view.name.clone() };
    let (letter, index) = split_letter_and_subscript(&short_name);
    let live = cfg!(feature = "csr");
    html! {
        g {
            // The pending operation's text changes constantly, so it is outside the button, whose name has it too.
            g.client data-client=(view.name) data-process=(view.id.0)
                role=[live.then_some("button")] tabindex=[live.then_some("-1")] aria-label=[live.then(|| client_aria_label(view))]
                aria-pressed=[live.then_some(if selected { "true" } else { "false" })] transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } {
                @if live && half > 12.0 { circle.hit r="20" {} }
                rect x=(Coord(-half)) y=(Coord(-half)) width=(Coord(2.0 * half)) height=(Coord(2.0 * half)) {}
                @if half > 12.0 {
                    text.pt.is-small.is-long[short_name.len() > 3] y="5.5" { (letter) tspan.sub dy="3.5" { (index) } }
                } @else if half > 9.0 {
                    text.pt-term y="3.8" { (index) }
                }
                @if selected { path.select d=(selection_brackets_path(half + 4.0, half * 0.45)) {} }
            }
            @if is_long && half > 12.0 && note.is_none() { (name::draw_client_name(&view.name, view.id, scene)) }
            // A live lab hides these elements instead of removing them, because it needs them often.
            @if let Some(note) = note {
                (note)
            } @else if room && (live || view.pending_op.is_some()) {
                @let (op, since) = view.pending_op.as_ref().map_or(("-", now), |(op, since)| (op, *since));
                @let hidden = view.pending_op.is_none().then_some("none");
                text.client-note x=(Coord(x)) y=(Coord(at.y - 42.0)) text-anchor=(anchor) display=[hidden] { "waiting for " (op) }
                text.client-note x=(Coord(x)) y=(Coord(at.y - 27.0)) text-anchor=(anchor) display=[hidden] {
                    "for " tspan.waited { (now.since(since).0 / 1_000) } " ms"
                }
            }
        }
    }
}

/// Draws a person, centred on the origin.
#[must_use]
pub(crate) fn draw_person_icon() -> Markup {
    html! {
        path.person d="M-13 17L-7.5-2.5H7.5L13 17Z" {}
        circle.person cy="-10.5" r="7.2" {}
        path.strike.is-ground d="M-17 20L17-20" {}
        path.strike d="M-17 20L17-20" {}
    }
}

/// Returns a person's class for their last request's outcome: hollow while waiting, solid if served, struck through if
/// refused, and dashed if unanswered.
#[must_use]
pub(crate) const fn outcome_class(ended: Option<Verdict>) -> &'static str {
    match ended {
        None => "is-waiting",
        Some(Verdict::Ok) => "is-served",
        Some(Verdict::Failed) => "is-refused",
        Some(Verdict::Unknown) => "is-untold",
    }
}

/// Returns how long a client must wait before its last outcome gives way to "waiting", so that quick requests don't
/// flicker. The delay is constant in real time, at any playback speed.
pub(crate) const fn waiting_label_delay(slowed: u32) -> Span {
    const REAL_TIME_DELAY: Span = Span::from_millis(150);
    if slowed == 0 { Span(REAL_TIME_DELAY.0 * 5) } else { Span(REAL_TIME_DELAY.0 / slowed as u64) }
}

/// The display state of a client that the lesson has named.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NamedClient<'a> {
    name: &'a str,
    /// The last request's outcome, or `None` while the client is shown as waiting.
    last_outcome: Option<Verdict>,
    /// The label for that outcome.
    outcome_text: &'a str,
}

impl<'a> NamedClient<'a> {
    /// Returns `None` unless the lesson has named this client.
    #[must_use]
    pub(crate) fn of(view: &ClientView, people: &'a People, now: Time, min_visible_wait: Span) -> Option<Self> {
        let name = people.name_of(view.id)?;
        let waits = view.pending_op.as_ref().is_some_and(|(_, since)| now.since(*since) >= min_visible_wait);
        let told = view.last_outcome.filter(|_| !waits);
        let said = match told {
            Some(Verdict::Ok) => "served",
            Some(Verdict::Failed) => "turned away",
            Some(Verdict::Unknown) => "doesn’t know",
            None => "",
        };
        Some(Self {
            name,
            last_outcome: told,
            outcome_text: told.and_then(|verdict| people.word_for(verdict)).unwrap_or(said),
        })
    }

    #[must_use]
    pub(crate) fn fingerprint(&self) -> u64 {
        self.last_outcome.map_or(0, |verdict| verdict as u64 + 1)
    }
}

/// Returns the distance to the nearest client in the same column.
fn client_spacing(scene: &Scene, client: ProcessId) -> f32 {
    let at = scene.position(client);
    let column = scene.positions[scene.label_sides.len()..].iter().filter(|other| other.x == at.x && other.y != at.y);
    column.map(|other| (other.y - at.y).abs()).fold(f32::INFINITY, f32::min)
}

/// Draws a named client as a person: icon, name and, if there is room, status.
#[must_use]
pub(crate) fn draw_client_as_person(
    view: &ClientView,
    who: NamedClient<'_>,
    scene: &Scene,
    now: Time,
    selected: bool,
    note: Option<Markup>,
) -> Markup {
    let (at, half) = (scene.position(view.id), scene.client_half_size);
    let (width, height) = scene.viewport.size();
    let left = at.x < width / 2.0;
    let (x, anchor) = match left {
        _ if (24.0..width - 24.0).contains(&at.x) => (at.x, "middle"),
        true => (at.x - 17.0, "start"),
        false => (at.x + 17.0, "end"),
    };
    let (named, close) = (half > 12.0, note.is_some() || client_spacing(scene, view.id) < 66.0);
    // When clients are close together, the name goes beside the icon and nothing else fits.
    let name_at = match (left, close) {
        (_, false) if at.y + 38.0 > height || left && scene.viewport.fits_only_rings() && at.y < 90.0 => {
            point(x, at.y - 22.0)
        }
        (_, false) => point(x, at.y + 36.0),
        (true, true) => point(at.x + 19.0, at.y + 9.0),
        (false, true) => point(at.x - 19.0, at.y + 9.0),
    };
    let live = cfg!(feature = "csr");
    let label = || {
        let waits = view.pending_op.as_ref().map_or_else(String::new, |(op, _)| [", waits for ", op].concat());
        [who.name, ", client ", &view.name, &waits].concat()
    };
    let scale = match (named, close) {
        (true, false) => String::new(),
        (true, true) => {
            [" scale(", &Coord((client_spacing(scene, view.id) / 42.0).min(0.85)).to_string(), ")"].concat()
        }
        _ => [" scale(", &Coord(half / 16.0).to_string(), ")"].concat(),
    };
    html! {
        g {
            g.client.(outcome_class(who.last_outcome)) data-client=(view.name) data-process=(view.id.0)
                role=[live.then_some("button")] tabindex=[live.then_some("-1")] aria-label=[live.then(label)]
                aria-pressed=[live.then_some(if selected { "true" } else { "false" })]
                transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" (scale) } {
                @if live && named { circle.hit r="20" {} }
                (draw_person_icon())
                @if selected { path.select d=(selection_brackets_path(half + 6.0, half * 0.45)) {} }
            }
            @if let Some(note) = note {
                (note)
            } @else if named {
                g text-anchor=(anchor) { text.pt.is-small.is-person.is-compact[scene.viewport.is_compact()] x=(Coord(name_at.x)) y=(Coord(name_at.y)) { (who.name) } }
            }
            @if named && !close && !scene.viewport.is_narrow() && at.y + 50.0 < height {
                // A live lab hides this element instead of removing it, because it needs it often.
                @let since = view.pending_op.as_ref().map_or(now, |(_, since)| *since);
                @let waits = who.last_outcome.is_none() && view.pending_op.is_some();
                @if live || waits {
                    text.client-note x=(Coord(x)) y=(Coord(at.y + 50.0)) text-anchor=(anchor) display=[(!waits).then_some("none")] {
                        "waiting " tspan.waited { (now.since(since).0 / 1_000) } " ms"
                    }
                }
                @if !who.outcome_text.is_empty() {
                    text.client-note x=(Coord(x)) y=(Coord(at.y + 50.0)) text-anchor=(anchor) { (who.outcome_text) }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::scenario::Scheduled;
    use protocol_raft::RaftConfig;
    use registry::ProtocolConfig;
    use registry::Scenario;
    use sim::{Action, By};

    /// What takes up room on the stage: its name, and its left, upper, right and lower edge.
    type Taken = (String, [f32; 4]);

    fn words_at(name: String, at: Point, anchor: &str, letters: usize) -> Taken {
        let width = letters as f32 * 6.4;
        let left = match anchor {
            "start" => at.x,
            "end" => at.x - width,
            _ => at.x - width / 2.0,
        };
        (name, [left, at.y - 9.0, left + width, at.y + 3.0])
    }

    /// So many servers, the first cut off from the others.
    fn parted(servers: u8, frame: Viewport) -> Scene {
        let group = |ids: core::ops::Range<u8>| ids.map(|id| ProcessId(id).into()).collect();
        let cut = Action::Partition { groups: vec![group(0..1), group(1..servers)] };
        let scenario = Scenario {
            protocol: ProtocolConfig::Raft(RaftConfig::default()),
            nodes: (0..servers).map(|id| char::from(b'A' + id).to_string()).collect(),
            clients: Vec::new(),
            seed: 1,
            network: sim::Network::default(),
            script: vec![Scheduled { at: Time(1), by: By::Lesson, action: cut }],
            until: Time(1_000_000),
        };
        let mut run = scenario.start().expect("the scenario is valid");
        run.seek(Time(1_000));
        Scene::of(&run.view(), frame)
    }

    /// The words and the full log of each server, and what is said of each side.
    fn taken(scene: &Scene) -> Vec<Taken> {
        let (frame, cells) = (scene.viewport, scene.viewport.visible_log_cell_count());
        let mut taken = Vec::new();
        // Where there is room for rings alone, nothing stands beside them.
        // FIXME: the words of the sides do all the same, over a client and a ring.
        if frame.fits_only_rings() {
            return taken;
        }
        for (i, (at, side)) in scene.positions.iter().zip(&scene.label_sides).enumerate() {
            let (log, words, anchor) = log_and_label_placement(*at, *side, cells, scene);
            let length = cells as f32 * (cell_size(frame) + 2.0) - 2.0;
            taken.push(words_at(format!("the words of {i}"), words, anchor, "Follower".len()));
            taken.push((format!("the log of {i}"), [log.x, log.y - 4.0, log.x + length, log.y + 28.0]));
        }
        for side in &scene.sides {
            let anchor = if side.anchor_end { "end" } else { "start" };
            let (name, mut edges) = words_at(
                format!("the side of {:?}", side.members),
                point(side.at.x, side.at.y + 33.0),
                anchor,
                "cannot commit".len(),
            );
            edges[1] = side.at.y - 9.0;
            taken.push((name, edges));
        }
        taken
    }

    #[test]
    fn no_words_and_no_log_stand_on_a_node_or_on_each_other() {
        for (frame, servers) in
            [Viewport::WIDE, Viewport::NARROW].into_iter().flat_map(|frame| (2..=5).map(move |n| (frame, n)))
        {
            let scene = parted(servers, frame);
            let (width, height) = frame.size();
            let taken = taken(&scene);
            for (i, (name, [left, top, right, low])) in taken.iter().enumerate() {
                let what = format!("{frame:?}, {servers} servers: {name}");
                assert!(
                    *left >= 0.0 && *top >= 0.0 && *right < width + 0.1 && *low <= height,
                    "{what} leaves the stage"
                );
                for at in &scene.positions {
                    let near = point(at.x.clamp(*left, *right), at.y.clamp(*top, *low));
                    assert!(at.distance(near) > TIMER_RADIUS, "{what} stands on a node");
                }
                for (other, edges) in &taken[i + 1..] {
                    let apart = *right <= edges[0] || edges[2] <= *left || *low <= edges[1] || edges[3] <= *top;
                    assert!(apart, "{what} stands on {other}");
                }
            }
        }
    }

    #[test]
    fn somebody_who_was_answered_is_seen_to_wait_only_if_that_takes_a_moment() {
        let people =
            People { named: vec![(ProcessId(5), "Ana".into())], served: "has paid".into(), ..People::default() };
        let waits = |ended, ms: u64, slowed| {
            let waiting = Some(("card + 30".to_owned(), Time(1_000_000 - ms * 1_000)));
            let groups = Vec::new();
            let (name, stamp) = ("c1".to_owned(), String::new());
            let view = ClientView {
                id: ProcessId(5),
                name,
                target_server: None,
                pending_op: waiting,
                last_outcome: ended,
                acked_ops: 0,
                timed_out_ops: 0,
                failed_ops: 0,
                inspector_groups: groups,
                latest_timestamp: stamp,
            };
            NamedClient::of(&view, &people, Time(1_000_000), waiting_label_delay(slowed))
                .map(|who| (who.last_outcome, who.outcome_text.to_owned()))
        };
        let (open, solid) = (Some((None, String::new())), Some((Some(Verdict::Ok), "has paid".to_owned())));
        assert_eq!(waits(None, 0, 20), open, "nobody has answered yet");
        assert_eq!([waits(Some(Verdict::Ok), 5, 20), waits(Some(Verdict::Ok), 10, 20)], [solid.clone(), open.clone()]);
        assert_eq!([waits(Some(Verdict::Ok), 500, 0), waits(Some(Verdict::Ok), 800, 0)], [solid, open]);
    }

    #[test]
    fn hues_cycle_through_six() {
        assert_eq!([0, 1, 6, 7, 12, 13].map(epoch_class), ["t0", "t1", "t6", "t1", "t6", "t1"]);
    }

    #[test]
    fn an_arc_is_as_long_as_what_is_left_of_the_timer() {
        let timer =
            TimerView { name: "election", set_at: Time(0), fires_at: Time(200_000), max_duration: Span(400_000) };
        assert_eq!(
            timer_arc_path(timer, Time(100_000), TIMER_RADIUS),
            "M0-42A42 42 0 0 1 42 0",
            "a quarter of the ring"
        );
        assert_eq!(timer_arc_path(timer, Time(200_000), TIMER_RADIUS), "M0-42A42 42 0 0 1 0 -42", "nothing");
    }

    #[test]
    fn ticks_go_pale_as_the_heartbeat_comes_near() {
        let timer = TimerView { name: "election", set_at: Time(0), fires_at: Time(50_000), max_duration: Span(50_000) };
        let (gone, left) = heartbeat_tick_paths(timer, Time(25_000));
        assert_eq!((gone.matches('M').count(), left.matches('M').count()), (10, 10));
    }
}
