//! Marks for outside actions and violations, labelled above the band where there is room. Clicking one seeks to it.

use std::borrow::Cow;

use maud::{Markup, html};
use model::collections::members::Members;
use model::op::Admin;
use model::view::{
    CommandMark, EventKind, InvariantView, LaneView, MarkKind, RoleSpan, RunOverview, Status, TimelineMark,
};
use reactive_graph::prelude::*;
use sim::{Action, By, Target, Time};

use super::lanes::is_leader_span;
use super::{Axis, BAND_TOP, LanesLayout, RULER_Y, guess};
use crate::dom::number::Coord;
use crate::lab::snapshot::SETUP_ENDS_AT;
use crate::lab::state::LabState;
use crate::lab::viewport::TimelineScale;
use crate::stage::node::epoch_class;

/// The width of a character in a label.
const CHAR_WIDTH: f32 = 6.3;

/// A moment on the line.
struct Mark<'a> {
    at: Time,
    verb: Verb,
    /// What follows the verb in its long label, if that has this form.
    object: Option<String>,
    short_label: String,
    long_label: String,
    /// Its label, if that stands before it.
    label_before: Option<String>,
    /// What it says when pointed at; may be empty.
    title: Cow<'a, str>,
    is_harm: bool,
    rank: Rank,
}

/// What happened at a mark: an event, or an operator's command.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Event(MarkKind),
    Add,
    Promote,
    Remove,
    HandOver,
    Refused,
}

impl Verb {
    const fn label(self) -> &'static str {
        match self {
            Self::Event(kind) => kind.label(),
            Self::Add => "add",
            Self::Promote => "promote",
            Self::Remove => "remove",
            Self::HandOver => "hand over to",
            Self::Refused => "refused",
        }
    }
}

/// Decides which mark gets a label where there is room for only one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Minor,
    Cut,
    /// A crash, or a command that changes the members or the leader.
    Major,
}

/// Draws the marks up to `now`, and later ones if the reader has rewound. Labels stop before `free_to`, and the x where
/// they end is returned too. Upcoming scripted actions are left to [`super::scripted`].
#[must_use]
pub(super) fn draw_timeline_marks(
    state: &LabState,
    story: &RunOverview,
    scale: TimelineScale,
    now: Time,
    free_to: f32,
) -> (Markup, f32) {
    let (mut free_from, mut last) = (f32::MIN, f32::MIN);
    // No other label may displace a violation's.
    let violation = story
        .marks
        .iter()
        .find(|mark| mark.event.kind == EventKind::Violation)
        .map(|mark| scale.x_px(mark.event.at) - 6.0);
    let end_for = |x: f32| violation.into_iter().chain([free_to]).filter(|end| x < *end).fold(scale.width_px, f32::min);
    // Of the marks at one moment, a command comes first and gets the label.
    let (mut marks, events) = (membership_marks(story, now), fault_repair_and_violation_marks(state, story, now));
    yield_to_reader_faults(state, &mut marks, &events, scale);
    for mark in events {
        marks.insert(marks.partition_point(|other| other.at <= mark.at), mark);
    }
    separate_close_marks(&mut marks, scale);
    let drawn = html! {
        @for (nth, mark) in marks.iter().enumerate() {
            @let x = scale.x_px(mark.at);
            @let end = |text: &str| x + 4.0 + text.chars().count() as f32 * CHAR_WIDTH;
            // A label gives way to a later mark of a higher rank. A major one shrinks for the next, if that is enough.
            @let next = marks[nth + 1..].iter().find(|next| next.rank > mark.rank || next.rank == Rank::Major).map(|next| scale.x_px(next.at) - 3.0);
            @let next = next.filter(|next| mark.rank < Rank::Major || end(&mark.short_label) <= *next);
            @let limit = end_for(x).min(next.filter(|_| mark.verb != Verb::Event(MarkKind::Violation)).unwrap_or(f32::MAX));
            @let text: &str = if end(&mark.long_label) <= limit { &mark.long_label } else { &mark.short_label };
            @let room = end(text) - x - 4.0;
            @let fits = x + 4.0 >= free_from && end(text) <= limit;
            @let named = fits && !guess::overlaps_guess(state, scale, x + 4.0, x + 4.0 + room);
            // Skip an unlabelled mark that would fall on the same pixel as the last one.
            @if let Some(text) = &mark.label_before {
                (draw_mark(mark, scale, (!guess::overlaps_guess(state, scale, 2.0 * x - end(text), x)).then_some(text), now))
            } @else if named || x - last >= 1.0 {
                ({ last = x; if named { free_from = x + room + 10.0; } html! {} })
                (draw_mark(mark, scale, named.then_some(text), now))
            }
        }
    };
    // Exclude the gap before the next label.
    (drawn, free_from - 7.0)
}

/// Demotes the commands whose labels would hide that of a crash or a cut that the reader has made.
fn yield_to_reader_faults(state: &LabState, commands: &mut [Mark<'_>], events: &[Mark<'_>], scale: TimelineScale) {
    let is_readers = |at| state.with_script(|script| script.iter().any(|step| step.by == By::Reader && step.at == at));
    let extent = |mark: &Mark<'_>| {
        let x = scale.x_px(mark.at);
        (x, x + 14.0 + mark.long_label.chars().count() as f32 * CHAR_WIDTH)
    };
    for command in commands {
        let (left, right) = extent(command);
        let overlaps = |(from, to): (f32, f32)| from < right && left < to;
        if events.iter().any(|fault| fault.rank > Rank::Minor && overlaps(extent(fault)) && is_readers(fault.at)) {
            command.rank = Rank::Minor;
        }
    }
}

/// Makes room between two major marks that are too close for a label. The first gets its label before it if that is
/// free. Otherwise a crash, which the picture shows, gives way to a command, and marks of one kind share a label.
fn separate_close_marks(marks: &mut [Mark<'_>], scale: TimelineScale) {
    let width = |text: &str| 4.0 + text.chars().count() as f32 * CHAR_WIDTH;
    let mut free_from = 0.0_f32;
    for nth in 0..marks.len() {
        let (earlier, rest) = marks.split_at_mut(nth);
        free_from = earlier.last().map_or(0.0, |it| free_from.max(scale.x_px(it.at) + width(&it.long_label) + 6.0));
        let Some((first, later)) = rest.split_first_mut().filter(|(first, _)| first.rank == Rank::Major) else {
            continue;
        };
        let (x, mut last_verb) = (scale.x_px(first.at), first.object.is_some().then_some(first.verb));
        for second in later.iter_mut().filter(|next| next.rank == Rank::Major) {
            if scale.x_px(second.at) >= x + 3.0 + width(&first.short_label)
                || (second.verb, &second.object) == (first.verb, &first.object)
            {
                break;
            }
            if let Some(text) =
                [&first.long_label, &first.short_label].into_iter().find(|it| x - width(it) >= free_from)
            {
                first.label_before = Some(text.clone());
                break;
            }
            if first.is_harm != second.is_harm {
                if first.is_harm {
                    first.rank = Rank::Minor;
                } else {
                    second.rank = Rank::Minor;
                }
                break;
            }
            first.long_label = [&first.long_label, ", ", label_after(last_verb, second)].concat();
            last_verb = Some(second.verb);
            second.rank = Rank::Minor;
            if first.is_harm {
                break;
            }
            // Commands are few, and their order matters, so even the short label keeps them all.
            first.short_label = [&first.short_label, " ", &second.short_label].concat();
        }
    }
}

/// Returns a mark's part of a shared label. A verb that is repeated at once is left out: `crash A, B`.
fn label_after<'a>(last_verb: Option<Verb>, mark: &'a Mark<'_>) -> &'a str {
    mark.object.as_ref().filter(|_| last_verb == Some(mark.verb)).unwrap_or(&mark.long_label)
}

/// Returns the marks of faults, repairs and violations. A lesson's timeouts only choose who acts first, and its crashes
/// at the start only set the scene, so neither is marked. Nor are its outages of servers that have nothing to do.
fn fault_repair_and_violation_marks<'a>(state: &LabState, story: &'a RunOverview, now: Time) -> Vec<Mark<'a>> {
    let lessons = |at: Time| state.with_script(|script| script.iter().any(|act| act.by == By::Lesson && act.at == at));
    let is_setup = |mark: &TimelineMark| {
        let is_unused = mark.event.process.is_some_and(|id| state.snapshot.get().is_unused(id));
        is_unused || mark.kind == MarkKind::Timeout || (mark.kind == MarkKind::Crash && mark.event.at <= SETUP_ENDS_AT)
    };
    let shown = story.marks.iter().filter(|mark| (mark.event.at <= now && !is_setup(mark)) || !lessons(mark.event.at));
    let mark = |mark: &'a TimelineMark| {
        let (long_label, object) = event_label_and_object(mark, story, state);
        Mark {
            at: mark.event.at,
            verb: Verb::Event(mark.kind),
            object,
            short_label: mark.kind.label().to_owned(),
            long_label,
            label_before: None,
            title: Cow::Borrowed(&mark.event.text),
            is_harm: is_fault_or_violation(mark.event.kind),
            rank: match mark.kind {
                MarkKind::Crash => Rank::Major,
                MarkKind::Cut => Rank::Cut,
                _ => Rank::Minor,
            },
        }
    };
    shown.map(mark).collect()
}

/// Returns the marks of the commands that change the members or the leader.
fn membership_marks(story: &RunOverview, now: Time) -> Vec<Mark<'static>> {
    let mut learners = Members::EMPTY;
    let mark = |step: &CommandMark| {
        let (verb, sign, server, suffix) = match step.command {
            Admin::AddLearner(id) => (Verb::Add, "+", id, " as learner"),
            Admin::AddVoter(id) => (if learners.contains(id) { Verb::Promote } else { Verb::Add }, "+", id, ""),
            Admin::Remove(id) => (Verb::Remove, "−", id, ""),
            Admin::TransferLeader(id) => (Verb::HandOver, "to ", id, ""),
            Admin::Reconfigure(_) | Admin::CompactLog | Admin::TargetedByRole(..) => return None,
        };
        let name = &story.server_lanes.get(server.index())?.name;
        let adds_learner = matches!(step.command, Admin::AddLearner(_));
        let short_label = if adds_learner { "learner".to_owned() } else { [sign, name].concat() };
        let long_label = [verb.label(), " ", name, suffix].concat();
        let (verb, short_label, long_label, rank) = if step.is_refused {
            (Verb::Refused, "refused".to_owned(), ["refused: ", &long_label].concat(), Rank::Minor)
        } else {
            learners = if adds_learner { learners.with(server) } else { learners.without(server) };
            (verb, short_label, long_label, Rank::Major)
        };
        let title = Cow::Owned(long_label.clone());
        Some(Mark {
            at: step.at,
            verb,
            object: Some([name, suffix].concat()),
            short_label,
            long_label,
            label_before: None,
            title,
            is_harm: false,
            rank,
        })
    };
    story.commands.iter().filter(|step| step.at <= now).filter_map(mark).collect()
}

/// Returns the ends of a link between servers, as in `B–D`, if it is all that the script cuts or heals at `at`.
fn single_link_label(state: &LabState, story: &RunOverview, at: Time) -> Option<String> {
    state.with_script(|script| {
        let mut steps = script.iter().filter(|step| step.at == at);
        let (Action::Cut { from, to, .. } | Action::Heal { from, to, .. }) = &steps.next()?.action else { return None };
        let (Target::Process(from), Target::Process(to), None) = (from, to, steps.next()) else { return None };
        Some([&*story.server_lanes.get(from.index())?.name, "–", &story.server_lanes.get(to.index())?.name].concat())
    })
}

fn event_label_and_object(mark: &TimelineMark, story: &RunOverview, state: &LabState) -> (String, Option<String>) {
    // A scene names the harm itself, in plainer words than the invariant's.
    if mark.event.kind == EventKind::Violation && state.lesson_text.stake.has_scene() {
        return ("promise broken".to_owned(), None);
    }
    let is_violated = |one: &&InvariantView| one.violation.as_ref().is_some_and(|first| first.event == mark.event.id);
    if let Some(invariant) = state.snapshot.get().view.invariants.iter().find(is_violated) {
        return ([mark.kind.label(), ": ", invariant.name].concat(), None);
    }
    if matches!(mark.kind, MarkKind::Cut | MarkKind::Heal)
        && let Some(link) = single_link_label(state, story, mark.event.at)
    {
        return ([mark.kind.label(), " ", &link].concat(), Some(link));
    }
    let went_down =
        |lane: &&LaneView| lane.role_spans.iter().any(|span| span.from == mark.event.at && span.status == Status::Down);
    let crashed = story.server_lanes.iter().filter(went_down).count();
    if crashed > 3 && mark.kind == MarkKind::Crash {
        // A scene leaves out machines that aren't in use, so the count wouldn't match it.
        let count = if state.lesson_text.stake.has_scene() { String::new() } else { format!("{crashed} ") };
        return (count + "machines crash", None);
    }
    // A violation belongs to an invariant, not to the machine where it shows up.
    let who = mark.event.process.filter(|_| mark.event.kind != EventKind::Violation);
    let lane = who.and_then(|id| story.server_lanes.iter().find(|lane| lane.process == id));
    let is_first_start = |id| mark.kind == MarkKind::Restart && state.snapshot.get().was_never_up(id, mark.event.at);
    let label = if who.is_some_and(is_first_start) { "start" } else { mark.kind.label() };
    match lane {
        Some(lane) if mark.kind == MarkKind::ClockChange => (["set ", &lane.name, "’s clock"].concat(), None),
        Some(lane) => ([label, " ", &lane.name].concat(), Some(lane.name.clone())),
        None => (label.to_owned(), None),
    }
}

fn draw_mark(mark: &Mark<'_>, scale: TimelineScale, text: Option<&str>, now: Time) -> Markup {
    let (x, is_before) = (scale.x_percent(mark.at), mark.label_before.is_some());
    html! {
        g.mark.is-harm[mark.is_harm].is-ahead[mark.at > now] data-at-us=(mark.at.0) data-mark=(mark.verb.label()) {
            title { (if mark.title.is_empty() { &*mark.long_label } else { &*mark.title }) }
            line.mark-stem x1=(x) x2=(x) y1=(if text.is_some() { "4" } else { "15" }) y2=(Coord(BAND_TOP + 1.0)) {}
            line.mark-hit x1=(x) x2=(x) y1="0" y2=(Coord(RULER_Y)) {}
            @if let Some(text) = text { text.mark-name x=(x) dx=(if is_before { -4 } else { 4 }) y="14" text-anchor=[is_before.then_some("end")] { (text) } }
        }
    }
}

/// Labels each leader's band with its term, where there is room.
#[must_use]
pub(super) fn draw_epoch_labels(story: &RunOverview, axis: Axis, plan: &LanesLayout, word: &str, now: Time) -> Markup {
    html! {
        @for (row, &i) in plan.lane_order.iter().enumerate() {
            @for b in story.server_lanes[i].role_spans.iter().filter(|b| is_leader_span(b)) {
                (draw_epoch_label(b, plan.lane_y(row), axis, word, now))
            }
        }
    }
}

fn draw_epoch_label(b: &RoleSpan, y: f32, axis: Axis, word: &str, now: Time) -> Markup {
    let room = axis.x(b.to) - axis.x(b.from);
    html! {
        @if room > 14.0 {
            text.band-n.{ "on-" (epoch_class(b.epoch)) }.is-dim[b.from > now] x=(Coord(axis.x(b.from) + 5.0)) y=(Coord(y + 4.0)) {
                @if room > 48.0 { (word) " " }
                (b.epoch)
            }
        }
    }
}

#[must_use]
pub(super) const fn is_fault_or_violation(kind: EventKind) -> bool {
    matches!(kind, EventKind::Fault | EventKind::Violation)
}

#[cfg(test)]
mod tests {
    use model::op::{Admin, Op};
    use model::testing::{A, B, E, ms};
    use reactive_graph::prelude::*;
    use sim::Action;

    use super::{Mark, Rank, Verb, label_after, membership_marks};
    use crate::lab::fixture::{course_labs, deposed_leader_lab, solved_challenge_lab, start_lab_with_settings};
    use crate::stage::timeline::line::draw_actions_layer;

    #[test]
    fn a_command_right_after_a_crash_keeps_its_label() {
        let state = solved_challenge_lab("replace-two");
        state.seek(ms(10_000));
        let drawn = |width| {
            state.timeline_px.set(width);
            draw_actions_layer(&state).0
        };
        let (desk, phone) = (drawn(600.0), drawn(290.0));
        assert!(desk.contains("text-anchor=\"end\">crash") && desk.contains(">remove C</text>"), "{desk}");
        assert!(phone.contains(">−C</text>"), "{phone}");
    }

    #[test]
    fn commands_that_are_close_together_keep_their_order_on_a_phone() {
        let state = start_lab_with_settings(course_labs().find(|block| block.lab.id == "remove-first").unwrap(), &[]);
        state.seek(ms(6_650));
        state.timeline_px.set(290.0);
        let phone = draw_actions_layer(&state).0;
        assert!(phone.contains(">−C +D −D</text>") && phone.contains(">learner</text>"), "{phone}");
    }

    #[test]
    fn joined_labels_share_their_verb_only_if_both_have_an_object() {
        let mark = Mark {
            at: ms(0),
            verb: Verb::Remove,
            object: Some("D".to_owned()),
            short_label: String::new(),
            long_label: "remove D".to_owned(),
            label_before: None,
            title: "".into(),
            is_harm: false,
            rank: Rank::Major,
        };
        assert_eq!(label_after(Some(Verb::Remove), &mark), "D");
        assert_eq!(label_after(Some(Verb::Add), &mark), "remove D");
        assert_eq!(label_after(None, &mark), "remove D");
        assert_eq!(label_after(Some(Verb::Remove), &Mark { object: None, ..mark }), "remove D");
    }

    #[test]
    fn a_refused_command_is_marked_as_refused() {
        let state = deposed_leader_lab();
        state.seek(ms(900));
        // Only A leads.
        for server in [B, A] {
            assert!(state.apply_action(Action::Request { to: server.into(), op: Op::Admin(Admin::Remove(E)) }));
        }
        let marks = membership_marks(&state.with_run(|run| run.overview()), ms(900));
        assert_eq!(marks.iter().map(|mark| &*mark.long_label).collect::<Vec<_>>(), ["refused: remove E", "remove E"]);
    }
}
