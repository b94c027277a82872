//! The stage of every lab: after the reader's faults, and while it is animated.

use sim::{Action, ProcessId, Span, Time};

use super::{Picture, narrow_viewport, wide_viewport};
use crate::canvas::{Point, intersection_fraction};
use crate::facts::LabFacts;
use crate::fixture::{TestLab, course_lab, course_labs, start_lab_with_settings};
use crate::illustration::ILLUSTRATE;
use crate::layout::Layout;
use crate::motion::Progress;
use crate::scenes::draw_scene;

fn pictures(state: &TestLab) -> [Picture; 2] {
    let facts = state.facts();
    [wide_viewport(&facts), narrow_viewport(&facts)].map(|frame| Picture::of(&facts, frame, None))
}

/// Returns the place of each server that is drawn, on a desk and on a phone.
fn server_places(state: &TestLab) -> Vec<((usize, ProcessId), Point)> {
    let mut places = Vec::new();
    for (screen, picture) in pictures(state).iter().enumerate() {
        places.extend(picture.visible_servers().map(|node| ((screen, node.id), picture.layout.position(node.id))));
    }
    places
}

#[test]
fn a_crash_and_a_restart_move_no_server() {
    ILLUSTRATE.set(Some(draw_scene));
    let mut moved = Vec::new();
    for block in course_labs() {
        let state = start_lab_with_settings(block, &[]);
        let last_sentence = block.lesson_text.sentences.last().map(|sentence| sentence.at);
        for at in [block.lab.poster].into_iter().chain(last_sentence) {
            state.seek(at);
            let before = server_places(&state);
            for id in (0..block.lab.scenario.nodes.len().min(7) as u8).map(ProcessId) {
                for action in [Action::Crash(id.into()), Action::Restart(id.into())] {
                    let name = format!("{} at {at:?}: {action:?}", block.lab.number);
                    let after = if state.apply_action(action) { server_places(&state) } else { break };
                    let has_moved = |(key, old): &(_, Point)| {
                        after.iter().any(|(other, new)| other == key && old.distance(*new) > 0.5)
                    };
                    moved.extend(before.iter().any(has_moved).then_some(name));
                }
            }
            state.restart_scenario_at(&block.lab.scenario, at);
        }
    }
    assert!(moved.is_empty(), "{moved:#?}");
}

/// Returns the number of working clients' links with a cut between their ends, and asserts that its line crosses none.
fn count_links_past_cuts(layout: &Layout, case: &str) -> usize {
    let mut count = 0;
    for link in layout.links.iter().filter(|link| link.is_client_link && !link.ab_cut && !link.ba_cut) {
        for cut in &layout.cuts {
            let ends = [link.a, link.b].map(|id| layout.position(id));
            if let Some(radius) = cut.loop_radius {
                assert!(ends.iter().all(|end| end.distance(cut.from) > radius), "{case}: a link enters a loop");
                continue;
            }
            count += usize::from(cut.separates(ends[0], ends[1]));
            // The rows don't rely on gaps, which would come and go with each retry.
            let strokes = if layout.has_ring() { cut.strokes_between(&layout.links) } else { vec![(cut.from, cut.to)] };
            for (start, end) in strokes {
                let is_crossed =
                    link.segments().any(|(from, to)| intersection_fraction(start, end, from, to).is_some());
                assert!(!is_crossed, "{case}: {link:?} crosses a cut");
            }
        }
    }
    count
}

#[test]
fn no_working_link_of_a_client_crosses_the_line_of_a_cut() {
    let (mut in_rows, mut on_rings) = (0, 0);
    for block in course_labs().filter(|block| !block.lesson_text.stake.has_scene()) {
        let servers = (0..block.lab.scenario.nodes.len() as u8).map(|id| ProcessId(id).into()).collect::<Vec<_>>();
        for size in [1, 2] {
            let state = start_lab_with_settings(block, &[]);
            state.seek(block.lab.poster);
            state.apply_action(Action::Partition { groups: servers.chunks(size).map(<[_]>::to_vec).collect() });
            for ms in [0, 300, 1_500] {
                state.seek(block.lab.poster + Span::from_millis(ms));
                let (view, case) = (&state.snapshot().view, format!("{}, groups of {size}", block.lab.number));
                in_rows += pictures(&state).iter().map(|it| count_links_past_cuts(&it.layout, &case)).sum::<usize>();
                on_rings += count_links_past_cuts(&Layout::of(view, crate::viewport::Viewport::WIDE), &case);
            }
        }
    }
    assert!(in_rows > 10 && on_rings > 10, "{in_rows}, {on_rings}");
}

#[test]
fn a_hub_is_in_the_middle_row_although_a_crashed_server_has_all_its_links() {
    let state =
        start_lab_with_settings(course_labs().find(|block| block.lab.title == "A hub and three spokes").unwrap(), &[]);
    for at in [4_000, 6_000] {
        state.seek(model::testing::ms(at));
        let [picture, _] = pictures(&state);
        let (hub, servers) = picture.layout.positions.split_first().unwrap();
        assert_eq!(servers.iter().filter(|other| other.y < hub.y).count(), 2, "at {at} ms");
    }
}

fn animated_picture(state: &TestLab) -> Picture {
    let facts = LabFacts { is_animated: true, playing: true, ..state.facts() };
    Picture::of(&facts, wide_viewport(&facts), None)
}

#[test]
fn every_messages_sprite_passes_through_its_still_places() {
    ILLUSTRATE.set(Some(draw_scene));
    let mut checked = 0;
    for block in course_labs() {
        let state = start_lab_with_settings(block, &[]);
        for at in block.lesson_text.sentences.iter().map(|sentence| sentence.at).chain([block.lab.poster]) {
            state.seek(at);
            let (picture, mut cued) = (animated_picture(&state), Vec::new());
            for are_masked in [false, true] {
                picture.cue_messages(are_masked, &mut |cue, draw| cued.push((cue, draw())));
            }
            assert!(picture.draw_still_messages().into_string().is_empty());
            for message in picture.visible_messages().filter(|_| !picture.layout.is_crowd()) {
                let (cue, sprite) = cued.iter().find(|(cue, _)| cue.message == Some(message.id)).unwrap();
                let Progress::During(period) = cue.progress else { panic!("{cue:?}") };
                for tenths in 0..=10 {
                    let now = message.sent_at + Span(message.arrives_at.since(message.sent_at).0 * tenths / 10);
                    let moving = sprite.movement.pose_at(period.part_at(now.0 as f64) as f32).at;
                    let gap = moving.distance(picture.layout.message_position(message, now, false));
                    assert!(
                        gap < 3.0 || message.arrives_at == message.sent_at,
                        "{} at {now}: {gap} px",
                        block.lab.number
                    );
                }
                checked += 1;
            }
        }
    }
    assert!(checked > 200, "only {checked} messages");
}

#[test]
fn an_animated_picture_has_the_timers_of_a_still_one_as_sprites() {
    let mut labs_with_timers = 0;
    for block in course_labs().filter(|block| !block.lesson_text.stake.has_scene()) {
        let state = start_lab_with_settings(block, &[]);
        state.seek(block.lab.poster);
        let ([still, _], animated) = (pictures(&state), animated_picture(&state));
        let mut sprites = animated.draw_crowd_at(state.now()).into_string();
        animated.cue_marks(&mut |_, draw| sprites += &draw().markup.into_string());
        let (is_crowd, [still, animated]) =
            (still.layout.is_crowd(), [still, animated].map(|it| it.draw_svg("").into_string()));
        // An arc is two sprites.
        for (class, pieces) in
            [("\"timer\"", 2), ("\"timer-bar ", 1), ("\"timer-start\"", 1)].into_iter().filter(|_| !is_crowd)
        {
            let count = |markup: &str| markup.matches(class).count();
            assert_eq!((count(&still) - count(&animated)) * pieces, count(&sprites), "{} {class}", block.lab.number);
        }
        labs_with_timers += usize::from(sprites.contains("\"timer\""));
    }
    assert!(labs_with_timers > 10, "only {labs_with_timers} labs");
}

#[test]
fn a_traces_open_marks_are_continued_from_where_they_end() {
    ILLUSTRATE.set(Some(draw_scene));
    let state = course_lab("twice");
    state.seek(Time(128_000));
    assert!(pictures(&state).iter().all(|still| still.growth.is_none()));
    let (_, sprite) = animated_picture(&state).growth.unwrap();
    let markup = sprite.markup.into_string();
    assert_eq!(["\"lifeline\"", "trace-wait"].map(|class| markup.matches(class).count()), [2, 2], "{markup}");
    assert!(sprite.movement.pose_at(1.0).at.x <= sprite.window.unwrap().width());
}
