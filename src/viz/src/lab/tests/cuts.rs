//! Cuts and elections that the reader brings about by hand.

use pictures::canvas::point;
use pictures::snapshot::Selection;
use pictures::stroke::Stroke;

use super::*;

fn cut_directions(state: &LabState) -> Vec<(u8, u8)> {
    let links = state.snapshot.get().view.links.clone();
    let of =
        |l: model::view::LinkView| [l.a_to_b_cut.then_some((l.a.0, l.b.0)), l.b_to_a_cut.then_some((l.b.0, l.a.0))];
    links.into_iter().flat_map(of).flatten().collect()
}

#[test]
fn an_arrowhead_cuts_and_heals_its_own_direction_and_a_link_both() {
    let (state, [a, b]) = (begun(quiet()), [0, 1].map(ProcessId));
    state.toggle_direction(b, a);
    assert_eq!(cut_directions(&state), [(1, 0)]);
    state.toggle_direction(b, a);
    assert_eq!(cut_directions(&state), []);
    state.press_link(a, b);
    assert_eq!(cut_directions(&state), [(0, 1), (1, 0)]);
}

#[test]
fn a_stroke_that_crosses_nothing_says_so() {
    let state = begun(quiet());
    state.cut_along(&Stroke::line(point(0.0, 0.0), point(20.0, 0.0)), false);
    assert_eq!(cut_directions(&state), []);
    assert!(state.feedback.notice.get().starts_with("That stroke crossed no working link."));
}

#[test]
fn the_selected_server_is_elected_unless_it_leads_already() {
    let state = begun(quiet());
    state.select(Selection::Process(ProcessId(3)));
    state.force_election();
    state.seek(ms(100));
    assert_eq!(leader(&state), ProcessId(3));
    state.force_election();
    assert_eq!(state.feedback.notice.get(), "D leads already, in term 1.");
}

#[test]
fn a_split_vote_makes_every_waiting_server_a_candidate() {
    let state = begun(quiet());
    state.force_split_vote();
    assert!(state.snapshot.get().view.nodes.iter().all(|node| node.role == Role::Candidate));
}
