//! The row of labels above the timeline's band, which marks and upcoming actions share.

use sim::Time;

use super::marks::{Mark, Rank, STEM_GAP};
use crate::canvas::{Anchor, AnchorMemory, Label, Metrics, PlacedLabel, Priority, TextStyle, point};
use crate::viewport::TimelineScale;

/// The middle of the row.
const ROW_Y: f32 = 9.5;
/// The extra space at a label's far end, where the stem of the next label would touch it.
const SPARE_WIDTH: f32 = 3.0;

/// The labels that have room, in the order of what they name.
pub(super) struct PlacedRow {
    pub(super) marks: Vec<Option<PlacedLabel>>,
    pub(super) upcoming: Vec<Option<PlacedLabel>>,
}

pub(super) fn place(
    scale: TimelineScale,
    marks: &mut [Mark<'_>],
    upcoming: &[(Time, String)],
    memory: &mut AnchorMemory,
) -> PlacedRow {
    share_labels(marks, scale);
    let mut canvas = scale.canvas();
    // Among labels of one priority, the first that is added wins.
    let (mut of_marks, mut of_upcoming) = (vec![None; marks.len()], Vec::new());
    if let Some(next) = upcoming.first() {
        of_upcoming.push(Some(canvas.label(upcoming_label(scale, next, Priority::High))));
    }
    for rank in [Rank::Violation, Rank::Reader, Rank::Command, Rank::Crash, Rank::Cut, Rank::Minor] {
        for nth in (0..marks.len()).filter(|nth| marks[*nth].rank == rank) {
            let label = match rank {
                Rank::Violation => violation_label(scale, &marks[nth..], upcoming),
                _ => mark_label(scale, marks, nth),
            };
            of_marks[nth] = Some(canvas.label(label.key(marks[nth].at.0)));
        }
    }
    for later in upcoming.iter().skip(1) {
        of_upcoming.push(Some(canvas.label(upcoming_label(scale, later, Priority::Low))));
    }
    let mut placed = canvas.place_labels(memory);
    let mut take = |index: Option<usize>| placed[index?].take();
    PlacedRow {
        marks: of_marks.into_iter().map(&mut take).collect(),
        upcoming: of_upcoming.into_iter().map(&mut take).collect(),
    }
}

/// Returns the anchors after and before a stem.
fn beside_stem(x: f32) -> [Anchor; 2] {
    [Anchor::start(point(x + STEM_GAP, ROW_Y)), Anchor::end(point(x - STEM_GAP, ROW_Y))]
}

impl Mark<'_> {
    const fn style(&self) -> TextStyle {
        let style = match self.rank {
            Rank::Violation => TextStyle::FAULT,
            _ if self.is_harm => TextStyle::PLAIN.class("is-fault"),
            _ => TextStyle::MUTED,
        };
        style.class("halo")
    }

    fn label(&self) -> Label {
        Label::new(self.style(), &[&*self.long_label, &self.short_label]).spare_width(SPARE_WIDTH)
    }

    /// Returns the least room that its label needs after its stem.
    fn least_width(&self) -> f32 {
        Metrics::DESK.width(self.style(), &self.short_label) + 2.0 * STEM_GAP + SPARE_WIDTH
    }
}

/// Gives a burst of crashes, or of commands, one label: `crash A, B`.
fn share_labels(marks: &mut [Mark<'_>], scale: TimelineScale) {
    let mut rest = marks;
    while let [first, later @ ..] = rest {
        if first.can_share_label() {
            let mut last_verb = first.object.is_some().then_some(first.verb);
            for next in later.iter_mut().filter(|next| next.can_share_label()) {
                if next.rank != first.rank || scale.x_px(next.at) >= scale.x_px(first.at) + first.least_width() {
                    break;
                }
                first.join(last_verb, next);
                last_verb = Some(next.verb);
            }
        }
        rest = later;
    }
}

fn mark_label(scale: TimelineScale, marks: &[Mark<'_>], nth: usize) -> Label {
    let (mark, x) = (&marks[nth], scale.x_px(marks[nth].at));
    let ([after, before], end) = (beside_stem(x), x + mark.least_width());
    let label = mark.label().priority(match mark.rank {
        Rank::Reader => Priority::High,
        Rank::Minor => Priority::Low,
        _ => Priority::Normal,
    });
    // Before its stem, its label would seem to belong to the previous mark.
    let shares_stem = marks[..nth].last().is_some_and(|last| last.rank >= mark.rank && x - scale.x_px(last.at) < 5.0);
    let next = marks[nth + 1..].iter().find(|next| next.rank > Rank::Minor).filter(|next| scale.x_px(next.at) < end);
    // A minor mark just before a violation is often its cause.
    let is_minor = mark.rank == Rank::Minor && next.is_none_or(|next| next.rank != Rank::Violation);
    if (shares_stem && mark.rank < Rank::Crash) || (is_minor && end < scale.width_px) {
        label.at(after)
    } else if next.is_some() {
        label.at(before).at(after)
    } else {
        label.at(after).at(before)
    }
}

/// Returns the label of the first of `marks`. Its long wording hides neither its causes nor what the reader does next.
fn violation_label(scale: TimelineScale, marks: &[Mark<'_>], upcoming: &[(Time, String)]) -> Label {
    let (mark, x) = (&marks[0], scale.x_px(marks[0].at));
    let readers = marks.iter().filter(|it| it.rank == Rank::Reader).map(|it| it.at);
    let next = readers.chain(upcoming.iter().map(|it| it.0)).filter(|at| *at > mark.at).fold(scale.end, Time::min);
    let ([after, before], least) = (beside_stem(x), mark.least_width());
    mark.label().required().max_width(least.max(scale.x_px(next) - x - STEM_GAP)).at(after).at(before)
}

/// The first word of a button that skips an action.
pub(super) const SKIP: &str = "skip";

/// Returns the words that follow [`SKIP`] in each wording of that button, longest first.
pub(super) fn skip_objects(action: &str) -> [String; 2] {
    [[" this ", action].concat(), [" ", action].concat()]
}

/// Returns the label of a button that skips an action. At the edge it goes before its stem.
fn upcoming_label(scale: TimelineScale, (at, action): &(Time, String), priority: Priority) -> Label {
    let (x, style) = (scale.x_px(*at), TextStyle::MUTED);
    let [whole, brief] = skip_objects(action).map(|object| [SKIP, &object].concat());
    let [after, before] = beside_stem(x);
    let is_at_edge = x + STEM_GAP + Metrics::DESK.width(style, &brief) + SPARE_WIDTH > scale.width_px;
    let label =
        Label::new(style, &[whole, brief]).spare_width(SPARE_WIDTH).priority(priority).key(at.0 | (1 << 62)).at(after);
    if is_at_edge { label.at(before) } else { label }
}

#[cfg(test)]
mod tests {
    use model::view::EventKind;
    use sim::{Action, Span};

    use crate::canvas::audit::audit;
    use crate::fixture::{course_lab, course_labs, deposed_leader_lab, start_lab_with_settings};

    #[test]
    fn a_violation_is_labelled_on_a_phone() {
        let violated = course_labs().find_map(|block| {
            let state = start_lab_with_settings(block, &[]);
            state.seek(block.lesson_text.answer_time?);
            let marks = &state.snapshot().overview.marks;
            marks.iter().any(|mark| mark.event.kind == EventKind::Violation).then_some(state)
        });
        let state = violated.unwrap();
        let (drawn, faults) = audit(|| state.draw_actions_layer(264.0));
        assert!(faults.is_empty() && drawn.contains("broken"), "{faults:?}");
    }

    #[test]
    fn no_label_touches_the_stem_of_the_next() {
        let state = start_lab_with_settings(course_labs().find(|block| block.lab.number == "19-2").unwrap(), &[]);
        state.seek(state.lab().poster);
        for width in (260..640_u16).step_by(10) {
            let facts = state.facts();
            let scale = crate::viewport::TimelineScale::of(&facts, width.into());
            let mut marks = crate::timeline::marks::timeline_marks(&facts, &facts.snapshot.overview, state.now());
            let placed = super::place(scale, &mut marks, &[], &mut crate::canvas::AnchorMemory::default()).marks;
            let labelled: Vec<_> =
                marks.iter().zip(&placed).filter_map(|(mark, label)| Some((mark, label.as_ref()?))).collect();
            for pair in labelled.windows(2) {
                let ((mark, label), stem) = (pair[0], scale.x_px(pair[1].0.at));
                let text = [&mark.long_label, &mark.short_label][label.wording];
                let end = label.bounds.left + crate::canvas::Metrics::DESK.width(mark.style(), text);
                assert!(label.bounds.left < scale.x_px(mark.at) || stem - end > 3.9, "{width} px: {text}");
            }
        }
    }

    #[test]
    fn a_lost_message_is_named_in_plain_words_before_and_after() {
        let state = course_lab("five-browsers");
        for (ms, words) in [(0, "<u>skip</u> this message loss<"), (16_000, ">message lost<")] {
            state.seek(model::testing::ms(ms));
            let drawn = state.draw_actions_layer(900.0);
            assert!(drawn.contains(words), "{drawn}");
        }
    }

    #[test]
    fn a_readers_fault_right_after_the_lessons_is_labelled() {
        let state = deposed_leader_lab();
        let marks = &state.snapshot().overview.marks;
        let cut = marks.iter().find(|mark| mark.kind == model::view::MarkKind::Cut).unwrap().event.at;
        state.seek(cut + Span::from_millis(10));
        assert!(state.apply_action(Action::Pause(model::testing::E.into())));
        let drawn = state.draw_actions_layer(460.0);
        assert!(drawn.contains(">pause E</text>") && drawn.contains(">cut</text>"), "{drawn}");
    }
}
