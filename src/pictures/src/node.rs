//! The parts of a process that all scenes share: its button and its classes.

use maud::{Html, html};
use model::view::{MachineView, NodeView, Role, Status, Verdict, View};
use model::words::Voice;
use sim::Span;
use sim::world::SLOWDOWN_UNIT;

use crate::canvas::fingerprint::{fingerprint, hash_point, hash_text};
use crate::canvas::symbols::PERSON_PATH;
use crate::layout::Layout;
use crate::number::Coord;
use crate::words;

/// Returns an epoch's colour class. Six colours repeat, and epoch 0 has none.
pub fn epoch_class(epoch: u64) -> &'static str {
    const EPOCH_CLASSES: [&str; 6] = ["t1", "t2", "t3", "t4", "t5", "t6"];
    match epoch {
        0 => "t0",
        n => EPOCH_CLASSES[((n - 1) % 6) as usize],
    }
}

/// Returns a role's class, which sets the ring's stroke.
pub const fn role_class(status: Status, stance: Role) -> &'static str {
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

/// Hashes the appearance of a server's ring. Its timers' progress is left out, and so is its accessible name, which
/// is updated in place.
pub(crate) fn fingerprint_of(view: &NodeView, layout: &Layout, shown: NodeFlags) -> u64 {
    let flags =
        [view.election_timer.is_some(), view.heartbeat_timer.is_some(), shown.selected, shown.tab_stop, shown.on_side];
    let flags = flags.iter().fold(u64::from(view.machine.is_faulty()), |all, flag| all << 1 | u64::from(*flag));
    fingerprint(&[
        flags,
        view.status as u64,
        view.role as u64,
        view.epoch,
        view.kind as u64,
        layout.ring_radius.to_bits().into(),
        hash_point(layout.position(view.id)),
        hash_text(&view.name),
        hash_text(&view.latest_timestamp),
    ])
}

/// Draws a server's `ring` as a button. The stage has one tab stop, and the arrow keys move between servers.
pub(crate) fn draw_server(
    view: &NodeView,
    layout: &Layout,
    all: &View,
    shown: NodeFlags,
    ring: &Html,
    voice: Voice<'_>,
) -> Html {
    let epoch_word = all.epoch_word;
    let up = view.status.is_up_or_paused();
    let term = if up { epoch_class(view.epoch) } else { "t0" };
    let at = layout.position(view.id);
    // The brackets stay in the picture, because there is text right above and below it.
    let bracket_reach = (layout.link_end_radius() + 5.0).min(at.y.min(layout.viewport.size().1 - at.y) - 1.0).max(9.0);
    html! {
        g.node.(role_class(view.status, view.role)).(term).is-selected[shown.selected].is-on-side[shown.on_side].is-paused[view.status == Status::Paused]
            data-node=(view.name) data-role=(role_attribute(view)) data-term=(view.epoch) data-process=(view.id.0)
            role="button" tabindex=(if shown.tab_stop { "0" } else { "-1" })
            aria-label=(words::node_accessible_name(view, epoch_word, voice)) aria-pressed=(if shown.selected { "true" } else { "false" })
            transform={ "translate(" (Coord(at.x)) " " (Coord(at.y)) ")" } {
            circle.node-ground r=(Coord(layout.link_end_radius())) {}
            (ring)
            @if shown.on_side { path.side-mark d=(format!("M-{r} {y}H{r}", r = Coord(layout.ring_radius * 0.4), y = Coord(layout.ring_radius * 0.75))) {} }
            @if shown.selected { path.select d=(selection_brackets_path(bracket_reach, 9.0)) {} }
        }
    }
}

/// Returns the path of four corner brackets around the origin.
pub(crate) fn selection_brackets_path(r: f32, arm: f32) -> String {
    let (r, s) = (Coord(r), Coord(r - arm));
    format!("M-{r}-{s}V-{r}H-{s}M{s}-{r}H{r}V-{s}M{r} {s}V{r}H{s}M-{s} {r}H-{r}V{s}")
}

/// Describes a machine's faults briefly: `20 ms a step`, `disk lies`.
pub(crate) fn describe_faults(view: &NodeView) -> String {
    list_faults(view).join(", ")
}

pub(crate) fn list_faults(view: &NodeView) -> Vec<String> {
    let MachineView {
        slowdown_factor: slowdown,
        fsync_lies,
        clock_drift_ppm,
        clock_offset_us,
        unsynced_writes: _,
        queued_inputs: _,
    } = view.machine;
    let mut faults = Vec::new();
    if slowdown > 0 {
        faults.push(format!("{} ms a step", u64::from(slowdown) * SLOWDOWN_UNIT.0 / 1_000));
    }
    if fsync_lies {
        faults.push("disk lies".to_owned());
    }
    if clock_drift_ppm != 0 {
        let (whole, rest) = (clock_drift_ppm.unsigned_abs() / 10_000, clock_drift_ppm.unsigned_abs() / 1_000 % 10);
        let percent = if rest == 0 { whole.to_string() } else { format!("{whole}.{rest}") };
        faults.push(format!("clock {percent} % {}", if clock_drift_ppm > 0 { "fast" } else { "slow" }));
    }
    if clock_offset_us != 0 {
        let by = clock_offset_us.unsigned_abs() / 1_000;
        faults.push(format!("clock {by} ms {}", if clock_offset_us > 0 { "ahead" } else { "behind" }));
    }
    faults
}

/// Draws a person, centred on the origin.
pub(crate) fn draw_person_icon() -> Html {
    html! {
        path.person d=(PERSON_PATH) transform="scale(1.45)" {}
        path.strike.is-ground d="M-17 20L17-20" {}
        path.strike d="M-17 20L17-20" {}
    }
}

/// Returns a person's class for their last request's outcome: hollow while waiting, solid if served, struck through if
/// refused, and dashed if unanswered.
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hues_cycle_through_six() {
        assert_eq!([0, 1, 6, 7, 12, 13].map(epoch_class), ["t0", "t1", "t6", "t1", "t6", "t1"]);
    }
}
