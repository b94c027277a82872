//! The note beside a client: its last request and the outcome.

use lesson::lab::People;
use maud::{Markup, html};
use model::view::{ClientView, OpEnd, OpSpan, Verdict};
use sim::Span;

use super::marks::short_label;
use super::{ReplicaScene, truncate};
use crate::canvas::fingerprint::hash_value;
use crate::canvas::{Point, point};
use crate::dom::number::Coord;
use crate::stage::layout::CLIENT_NOTE_HEIGHT;
use crate::stage::name;

/// Operations are frequent if they are closer together than this.
const FREQUENT_OPS_INTERVAL: Span = Span::from_millis(900);

impl ReplicaScene {
    /// Returns the operation that a client's note shows, and its end unless it is pending. Among frequent operations, a
    /// new one replaces the last only after a short wait, so that the note doesn't flicker.
    fn shown_op(&self, client: &ClientView) -> Option<(&OpSpan, Option<&OpEnd>)> {
        let now = self.snapshot.view.at;
        let lane = self.snapshot.overview.client_lanes.iter().find(|lane| lane.process == client.id)?;
        let mut ops = lane.latest_ops(now);
        let mut op = ops.next()?;
        if client.pending_op.is_some() && now.since(op.from) < self.min_visible_wait {
            op = ops.next().filter(|last| op.from.since(last.from) < FREQUENT_OPS_INTERVAL).unwrap_or(op);
        }
        Some((op, op.completion.as_ref().filter(|end| end.at <= now)))
    }

    /// Whether a write was acknowledged and has since been lost.
    fn is_acked_write_lost(&self, op: &OpSpan) -> bool {
        let mut removed = self.logs.replicas.iter().flat_map(|replica| &replica.removed);
        removed.any(|one| one.lost_acked_write == Some(op.invoke_event))
    }

    /// Hashes what [`Self::draw_client_note`] shows.
    pub(crate) fn client_note_fingerprint(&self, client: &ClientView) -> u64 {
        // With another setting, a request that begins at the same moment can end differently.
        let outcome = |end: &OpEnd| hash_value(&(end.at.0, end.verdict, &end.result_label, end.is_stale_read));
        hash_value(&(
            self.shown_op(client)
                .map(|(op, end)| (op.from.0, &op.label, end.map(outcome), self.is_acked_write_lost(op))),
            self.note_position_and_capacity(client).1,
            self.note_position_and_capacity(client).0.y.to_bits(),
        ))
    }

    /// Returns the start of a client's two-line note, and how many characters fit. The outermost clients have it above
    /// or below, clear of their links.
    fn note_position_and_capacity(&self, client: &ClientView) -> (Point, usize) {
        let (at, ground, height) =
            (self.scene.position(client.id), self.scene.link_end_radius(), self.scene.viewport.size().1);
        let is_free = |side: f32| {
            let is_near = |y: f32, reach: f32| (0.0..reach).contains(&((y - at.y) * side));
            let mut others = self.snapshot.view.clients.iter().filter(|other| other.id != client.id);
            (0.0..=height).contains(&(at.y + side * CLIENT_NOTE_HEIGHT))
                && !others.any(|other| is_near(self.scene.position(other.id).y, 2.0 * CLIENT_NOTE_HEIGHT + 4.0))
                && !self.scene.cuts.iter().any(|cut| is_near(cut.from.y, CLIENT_NOTE_HEIGHT + 2.0))
        };
        let start = match at.y < height * 0.6 {
            true if is_free(-1.0) => point(2.0, at.y - 39.0),
            false if is_free(1.0) => point(2.0, at.y + 31.0),
            _ => point(at.x + 17.0, at.y - 4.0),
        };
        let in_the_way = self
            .scene
            .positions
            .iter()
            .filter(|other| other.x > at.x && (other.y - start.y - 4.0).abs() < ground + 12.0);
        let right = in_the_way.map(|other| other.x - ground).fold(self.rows.log_left - 44.0, f32::min);
        (start, self.chars_that_fit(right - start.x + 1.0))
    }

    pub(crate) fn draw_client_note(&self, client: &ClientView) -> Markup {
        let (at, (start, room)) = (self.scene.position(client.id), self.note_position_and_capacity(client));
        let (x, shown) = (Coord(start.x), self.shown_op(client).filter(|_| room >= 9));
        let long_name = name::is_too_long_for_square(&client.name).then_some(&*client.name);
        let name = self.named_clients.name_of(client.id).or(long_name);
        let label = shown.map(|(op, _)| op_label(&self.named_clients, op));
        // If both fit, the name goes before the request, clear of the client's link.
        let label_length = label.as_ref().map_or(0, |label| label.chars().count());
        let leading = name.filter(|name| room >= 16 && name.len() + 2 + label_length <= room);
        let indent = leading.map_or(0.0, |name| self.text_width(name) * 1.1 + 7.0);
        html! {
            @if let Some(name) = leading {
                text.client-name x=(x) y=(Coord(start.y)) { (name) }
            } @else if let Some(name) = name {
                text.client-name x=(Coord((at.x - name.len() as f32 * 3.3).max(0.0))) y=(Coord(at.y + if start.y > at.y { -19.0 } else { 28.0 })) { (name) }
            }
            @if let Some(((op, end), label)) = shown.zip(label) {
                text.client-note.is-strong data-told=(client.name) x=(Coord(start.x + indent)) y=(Coord(start.y)) { (truncate(&label, room)) }
                @if self.is_acked_write_lost(op) {
                    (self.draw_violation_badge(start.x, start.y + 11.0, if room >= 19 { "confirmed, but lost" } else { "OK, lost" }))
                } @else if let Some(end) = end.filter(|end| end.is_stale_read) {
                    (self.draw_violation_badge(start.x, start.y + 11.0, &outcome_text(op, end, room)))
                } @else { text.client-note.is-fault[end.is_some_and(|end| end.verdict != Verdict::Ok)] x=(x) y=(Coord(start.y + 15.0)) {
                    @if let Some(end) = end {
                        (outcome_text(op, end, room))
                    } @else if room >= 15 {
                        "waiting " tspan.waited { (self.snapshot.view.at.since(op.from).0 / 1_000) } " ms"
                    } @else {
                        "waiting"
                    }
                } }
            }
        }
    }
}

/// Returns an operation's label, in the lesson's words if it has some.
pub(crate) fn op_label(people: &People, op: &OpSpan) -> String {
    let phrase = people.phrases.iter().find(|(label, _)| *label == op.label);
    phrase.map_or_else(|| short_label(&op.label), |(_, phrase)| phrase.clone())
}

/// Describes an operation's outcome and duration, in the longest wording that fits in `letters`.
fn outcome_text(op: &OpSpan, end: &OpEnd, letters: usize) -> String {
    let (long, short) = match end.verdict {
        Verdict::Ok if end.is_stale_read && end.found_nothing => return truncate("got nothing", letters),
        Verdict::Ok if end.is_stale_read => {
            let long = ["got ", &end.result_label, ": stale"].concat();
            return if long.len() <= letters {
                long
            } else {
                truncate(&["stale: ", &end.result_label].concat(), letters)
            };
        }
        Verdict::Ok if end.result_label.is_empty() => ("confirmed".to_owned(), "OK"),
        // Unquoted, a word would run on from the verb: "got paid".
        Verdict::Ok if !end.found_nothing && end.result_label.starts_with(char::is_alphabetic) => {
            (["got “", &end.result_label, "”"].concat(), "")
        }
        Verdict::Ok => (["got ", &end.result_label].concat(), ""),
        Verdict::Failed => return "refused".to_owned(),
        Verdict::Unknown => return "timed out".to_owned(),
    };
    let took = [" in ", &(end.at.since(op.from).0 / 1_000).to_string(), " ms"].concat();
    let mut timed = [Some(&*long), Some(short).filter(|short| !short.is_empty())]
        .into_iter()
        .flatten()
        .map(|words| [words, &took].concat());
    timed.find(|words| words.chars().count() <= letters).unwrap_or_else(|| truncate(&long, letters))
}
